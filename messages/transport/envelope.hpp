// One message of any type. Code that only passes messages on takes envelopes, so it is compiled once and not
// for each type of message.
#pragma once

#include <any>
#include <typeinfo>
#include <utility>

namespace settled {

class Envelope {
 public:
  template <class Message>
  static Envelope of(Message&& message) {
    using Content = std::remove_cvref_t<Message>;
    return {std::any(std::forward<Message>(message)), typeid(Content), &address_in<Content>};
  }
  static Envelope of(Envelope&& sealed) { return std::move(sealed); }

  const std::type_info& type() const { return *type_; }
  /// The address of the message, which is an object of `type()`.
  void* content() { return address_(content_); }
  const void* content() const { return const_cast<Envelope&>(*this).content(); }

 private:
  using Address = void* (*)(std::any&);
  Envelope(std::any content, const std::type_info& type, Address address)
      : content_(std::move(content)), type_(&type), address_(address) {}

  template <class Content>
  static void* address_in(std::any& content) {
    return std::any_cast<Content>(&content);
  }

  std::any content_;
  const std::type_info* type_;
  Address address_;
};

}  // namespace settled
