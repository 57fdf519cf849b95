// How CAF carries our messages. Include it wherever an actor is defined, spawned or sent a message.
//
// Messages never leave this process, so CAF need not write them as bytes or as text. Left alone, it compiles
// about thirty functions to do so for each type of message, and as many for each handler. This header gives
// it one class for all messages instead, and one function for each handler. An actor is written as usual, and
// CAF checks its messages against its typed interface as usual.
#pragma once
#include "messages/transport/actor_ref.hpp"
#include "messages/transport/envelope.hpp"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/typed_actor.hpp>

#include <array>
#include <concepts>
#include <span>
#include <type_traits>
#include <utility>

// Which types are messages.

namespace settled {
/// The compiler finds this function only for types of this namespace.
template <class T>
std::is_aggregate<T> is_local_message(const T&);

template <class T>
concept LocalMessage = caf::allowed_unsafe_message_type<std::remove_cvref_t<T>>::value;
}  // namespace settled

/// So every plain struct of `settled` can be a message, without a declaration of its own.
template <class T>
requires(decltype(is_local_message(
    std::declval<const T&>()))::value) struct caf::allowed_unsafe_message_type<T> : std::true_type {
};
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(settled::Envelope)

namespace settled {

// Sending. CAF calls `make_message` and `make_mailbox_element` without a namespace, so for our messages it
// finds these two overloads.

caf::message message_with(Envelope content);
caf::mailbox_element_ptr mailbox_element_with(caf::strong_actor_ptr&& sender, caf::message_id id,
                                              caf::mailbox_element::forwarding_stack&& stages,
                                              Envelope content);

template <LocalMessage Message>
caf::message make_message(Message&& message) {
  return message_with(Envelope::of(std::forward<Message>(message)));
}
template <LocalMessage Message>
caf::mailbox_element_ptr make_mailbox_element(caf::strong_actor_ptr sender, caf::message_id id,
                                              caf::mailbox_element::forwarding_stack stages,
                                              Message&& message) {
  return mailbox_element_with(std::move(sender), id, std::move(stages),
                              Envelope::of(std::forward<Message>(message)));
}

// Receiving.

/// Takes what a handler returns, and sends it as the answer.
using ResultVisitor = caf::detail::invoke_result_visitor;

/// One handler of a behaviour.
struct MessageCase {
  const std::type_info& takes;
  bool changes_message;
  /// Returns false if the handler leaves the message in the mailbox.
  bool (*run)(MessageCase& self, ResultVisitor& visitor, void* message);
};
/// Runs the first case that takes the type of the message.
caf::match_case::result run_matching_case(std::span<MessageCase* const> cases, ResultVisitor& visitor,
                                          caf::type_erased_tuple& message);

template <class Handler>
using TraitsOf = caf::detail::get_callable_trait<Handler>;
template <class Handler>
using ParameterOf = caf::detail::tl_head_t<typename TraitsOf<Handler>::arg_types>;

template <class Handler>
concept LocalHandler = TraitsOf<Handler>::num_args == 1 &&
                       (LocalMessage<ParameterOf<Handler>> ||
                        std::same_as<std::remove_cvref_t<ParameterOf<Handler>>, caf::error>);

template <class Handler>
class HandlerCase : public MessageCase {
 public:
  explicit HandlerCase(Handler&& handler)
      : MessageCase{typeid(Message), std::is_same_v<ParameterOf<Handler>, Message&>, &run_handler},
        handler_(std::move(handler)) {}

 private:
  using Message = std::remove_cvref_t<ParameterOf<Handler>>;

  static bool run_handler(MessageCase& self, ResultVisitor& visitor, void* message) {
    Handler& handler = static_cast<HandlerCase&>(self).handler_;
    if constexpr (std::is_void_v<typename TraitsOf<Handler>::result_type>) {
      handler(*static_cast<Message*>(message));
      return visitor.visit(caf::unit);
    } else {
      auto result = handler(*static_cast<Message*>(message));
      return visitor.visit(result);
    }
  }

  Handler handler_;
};

/// The behaviour that waits for the response to a request, if the answer's type is known only at run time.
caf::behavior response_behavior(const std::type_info& answer, OnResponse on_response);

// What messages/transport/actor_ref.hpp has only declared.

template <class Handle>
template <class... Signatures>
ActorRef<Handle>::ActorRef(const caf::typed_actor<Signatures...>& actor)
    : AnyActorRef(caf::actor_cast<caf::actor>(Handle(actor))) {}

template <class Handle>
template <class... Signatures>
ActorRef<Handle>::operator caf::typed_actor<Signatures...>() const {
  return handle();
}

template <class Handle>
Handle ActorRef<Handle>::handle() const {
  return caf::actor_cast<Handle>(untyped());
}

}  // namespace settled

/// CAF makes this class of the handlers that an actor returns, and of the two that `then` or `receive` gets.
template <settled::LocalHandler... Handlers>
class caf::detail::default_behavior_impl<std::tuple<caf::trivial_match_case<Handlers>...>> final
    : public behavior_impl,
      settled::HandlerCase<Handlers>... {
 public:
  explicit default_behavior_impl(Handlers&&... handlers)
      : settled::HandlerCase<Handlers>(std::move(handlers))... {}

  using behavior_impl::invoke;
  match_case::result invoke(invoke_result_visitor& visitor, type_erased_tuple& message) override {
    return settled::run_matching_case(cases_, visitor, message);
  }

 private:
  const std::array<settled::MessageCase*, sizeof...(Handlers)> cases_{
      static_cast<settled::HandlerCase<Handlers>*>(this)...};
};

/// The text that describes one message of an interface. Only an actor in another process would read it.
template <settled::LocalMessage Message, class Answer>
struct caf::typed_mpi_access<caf::typed_mpi<caf::detail::type_list<Message>, caf::output_tuple<Answer>>> {
  const char* operator()(const uniform_type_info_map&) const { return typeid(Message).name(); }
};
