#include "messages/transport/local.hpp"

#include <caf/behavior.hpp>
#include <caf/sec.hpp>
#include <caf/send.hpp>

namespace settled {
namespace {

/// A copy of a message. CAF makes one if a handler wants to change a message that has another owner.
class EnvelopeValue final : public caf::type_erased_value {
 public:
  explicit EnvelopeValue(Envelope envelope) : envelope_(std::move(envelope)) {}

  caf::rtti_pair type() const override { return {0, &envelope_.type()}; }
  const void* get() const override { return envelope_.content(); }
  void* get_mutable() override { return envelope_.content(); }
  caf::type_erased_value_ptr copy() const override { return std::make_unique<EnvelopeValue>(envelope_); }
  std::string stringify() const override { return envelope_.type().name(); }
  caf::error save(caf::serializer&) const override { return caf::sec::unknown_type; }
  caf::error load(caf::deserializer&) override { return caf::sec::unknown_type; }

 private:
  Envelope envelope_;
};

/// To CAF, a message is a tuple. Ours have one element.
class EnvelopeTuple final : public caf::detail::message_data {
 public:
  explicit EnvelopeTuple(Envelope content) : envelope(std::move(content)) {}

  using message_data::load;
  using message_data::save;
  std::size_t size() const noexcept override { return 1; }
  // All types that are not CAF's own have the same token.
  std::uint32_t type_token() const noexcept override { return caf::make_type_token<Envelope>(); }
  caf::rtti_pair type(std::size_t) const noexcept override { return {0, &envelope.type()}; }
  const void* get(std::size_t) const noexcept override { return envelope.content(); }
  void* get_mutable(std::size_t) override { return envelope.content(); }
  EnvelopeTuple* copy() const override { return new EnvelopeTuple(envelope); }
  caf::type_erased_value_ptr copy(std::size_t) const override {
    return std::make_unique<EnvelopeValue>(envelope);
  }
  std::string stringify(std::size_t) const override { return envelope.type().name(); }
  caf::error save(std::size_t, caf::serializer&) const override { return caf::sec::unknown_type; }
  caf::error load(std::size_t, caf::deserializer&) override { return caf::sec::unknown_type; }

  Envelope envelope;
};

/// A message in a mailbox.
class EnvelopeElement final : public caf::mailbox_element {
 public:
  EnvelopeElement(caf::strong_actor_ptr&& from, caf::message_id id, forwarding_stack&& next, Envelope content)
      : mailbox_element(std::move(from), id, std::move(next)), tuple_(std::move(content)) {}

  caf::type_erased_tuple& content() override { return tuple_; }
  const caf::type_erased_tuple& content() const override { return tuple_; }
  caf::message move_content_to_message() override { return message_with(std::move(tuple_.envelope)); }
  caf::message copy_content_to_message() const override { return message_with(tuple_.envelope); }

 private:
  EnvelopeTuple tuple_;
};

/// Null for a message that no LocalHandler takes.
const std::type_info* type_of(const caf::type_erased_tuple& message) {
  if (message.size() != 1) return nullptr;
  const auto [number, type] = message.type(0);
  return number == caf::type_nr<caf::error>::value ? &typeid(caf::error) : type;
}

/// The content for a handler that may change it. If the message has another owner, that is a copy in `copy`.
void* own_content(caf::type_erased_tuple& message, caf::message& copy) {
  if (!message.shared()) return message.get_mutable(0);
  copy = caf::message::copy(message);
  return copy.get_mutable(0);
}

class ResponseBehavior final : public caf::detail::behavior_impl {
 public:
  ResponseBehavior(const std::type_info& answer, OnResponse on_response)
      : answer_type_(answer), on_response_(std::move(on_response)) {}

  using behavior_impl::invoke;
  caf::match_case::result invoke(ResultVisitor& visitor, caf::type_erased_tuple& message) override {
    const std::type_info* type = type_of(message);
    caf::message copy;
    if (type && *type == answer_type_)
      on_response_(own_content(message, copy), caf::none);
    else if (type && *type == typeid(caf::error))
      on_response_(nullptr, message.get_as<caf::error>(0));
    else
      return caf::match_case::no_match;
    visitor.visit(caf::unit);
    return caf::match_case::match;
  }

 private:
  const std::type_info& answer_type_;
  OnResponse on_response_;
};
}  // namespace

caf::message message_with(Envelope content) {
  return caf::message(caf::message::data_ptr(caf::make_counted<EnvelopeTuple>(std::move(content))));
}

caf::mailbox_element_ptr mailbox_element_with(caf::strong_actor_ptr&& sender, caf::message_id id,
                                              caf::mailbox_element::forwarding_stack&& stages,
                                              Envelope content) {
  return caf::mailbox_element_ptr(
      new EnvelopeElement(std::move(sender), id, std::move(stages), std::move(content)));
}

caf::match_case::result run_matching_case(std::span<MessageCase* const> cases, ResultVisitor& visitor,
                                          caf::type_erased_tuple& message) {
  const std::type_info* type = type_of(message);
  if (!type) return caf::match_case::no_match;
  for (MessageCase* one : cases) {
    if (one->takes != *type) continue;
    caf::message copy;
    void* content = one->changes_message ? own_content(message, copy) : const_cast<void*>(message.get(0));
    return one->run(*one, visitor, content) ? caf::match_case::match : caf::match_case::skip;
  }
  return caf::match_case::no_match;
}

caf::behavior response_behavior(const std::type_info& answer, OnResponse on_response) {
  return caf::behavior::impl_ptr(caf::make_counted<ResponseBehavior>(answer, std::move(on_response)));
}

AnyActorRef::AnyActorRef(caf::actor actor)
    : actor_(actor ? std::make_shared<const caf::actor>(std::move(actor)) : nullptr) {}

const caf::actor& AnyActorRef::untyped() const {
  static const caf::actor none;
  return actor_ ? *actor_ : none;
}

void AnyActorRef::post(Envelope message) const { caf::anon_send(untyped(), std::move(message)); }

}  // namespace settled
