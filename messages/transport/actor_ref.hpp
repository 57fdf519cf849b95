// The handle of an actor, for code that does not include CAF: use cases and the handlers of the API.
#pragma once
#include "messages/transport/envelope.hpp"
#include "messages/transport/interface.hpp"

#include <functional>
#include <memory>

namespace settled {

/// Gets the response to a request: the address of the answer, or null and the error.
using OnResponse = std::move_only_function<void(void* answer, const caf::error& why)>;

/// What is the same for all interfaces.
class AnyActorRef {
 public:
  explicit operator bool() const { return actor_ != nullptr; }
  /// The handle without its interface. It is null if this reference is.
  const caf::actor& untyped() const;

 protected:
  AnyActorRef() = default;
  explicit AnyActorRef(caf::actor actor);
  void post(Envelope message) const;

 private:
  std::shared_ptr<const caf::actor> actor_;
};

/// Converts from and to the typed handles that `Handle` does. messages/transport/local.hpp defines how.
template <class Handle>
class ActorRef : public AnyActorRef {
 public:
  ActorRef() = default;
  template <class... Signatures>
  ActorRef(const caf::typed_actor<Signatures...>& actor);
  template <class... Signatures>
  operator caf::typed_actor<Signatures...>() const;
  Handle handle() const;

  /// Sends the message from any thread, and drops the answer. A null reference drops the message.
  template <class Message>
  void tell(Message message) const {
    static_assert(InterfaceOf<Handle>::template takes<Message>, "the actor does not take this message");
    post(Envelope::of(std::move(message)));
  }
};

}  // namespace settled
