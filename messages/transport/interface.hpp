// Declares an actor's interface: which messages it takes, and how it answers them. That needs only the names
// of CAF's templates. To spawn an actor, or to hold its handle, include messages/transport/local.hpp.
#pragma once

#include <caf/fwd.hpp>
#include <caf/replies_to.hpp>

#include <type_traits>

namespace settled {

template <class Handle>
struct InterfaceOf;

template <class... Inputs, class... Outputs>
struct InterfaceOf<caf::typed_actor<caf::typed_mpi<Inputs, Outputs>...>> {
  template <class Message>
  static constexpr bool takes = (std::is_same_v<Inputs, caf::detail::type_list<Message>> || ...);
  template <class Question, class Answer>
  static constexpr bool answers = ((std::is_same_v<Inputs, caf::detail::type_list<Question>> &&
                                    std::is_same_v<Outputs, caf::output_tuple<Answer>>) ||
                                   ...);

  template <class... More>
  using With = caf::typed_actor<caf::typed_mpi<Inputs, Outputs>..., More...>;
  /// The same type as `Handle::stateful_pointer<State>`.
  template <class State>
  using Self = caf::stateful_actor<State, caf::typed_event_based_actor<caf::typed_mpi<Inputs, Outputs>...>>*;
};

/// The handle of an actor that takes the messages of `Handle`, and more.
template <class Handle, class... More>
using Extended = typename InterfaceOf<Handle>::template With<More...>;

}  // namespace settled
