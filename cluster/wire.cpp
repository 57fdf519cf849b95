#include "cluster/wire.hpp"

#include "domain/refusal.hpp"

#include <caf/binary_deserializer.hpp>
#include <caf/binary_serializer.hpp>

#include <arpa/inet.h>
#include <cstring>
#include <stdexcept>

namespace settled::wire {
namespace {
constexpr std::size_t head_size = 8;

template <std::size_t place = 0>
std::optional<Message> empty_message(std::size_t type) {
  if constexpr (place == std::variant_size_v<Message>)
    return std::nullopt;
  else
    return type == place ? Message(std::in_place_index<place>) : empty_message<place + 1>(type);
}
}  // namespace

CallId call_of(const Message& message) {
  return std::visit(
      [](const auto& one) -> CallId {
        if constexpr (requires { one.call; }) return one.call;
        return 0;
      },
      message);
}

void append_frame(std::vector<char>& out, Message message) {
  const auto begin = out.size();
  std::uint32_t size = 0;
  auto ours = version;
  auto type = static_cast<std::uint16_t>(message.index());
  caf::binary_serializer sink(nullptr, out);
  ensure(!sink(size, ours, type) && !std::visit([&](auto& one) { return one.fields(sink); }, message),
         "a message can be written");
  size = htonl(static_cast<std::uint32_t>(out.size() - begin - head_size));
  std::memcpy(&out[begin], &size, sizeof size);
}

std::optional<Message> take_message(std::string_view& bytes, std::size_t size_max) {
  while (bytes.size() >= head_size) {
    std::uint32_t size = 0;
    std::uint16_t theirs = 0, type = 0;
    caf::binary_deserializer head(nullptr, bytes.data(), head_size);
    if (head(size, theirs, type) || size > size_max)
      throw std::runtime_error("it announces a message of " + std::to_string(size) + " bytes; the limit is " +
                               std::to_string(size_max));
    if (bytes.size() < head_size + size) break;
    caf::binary_deserializer source(nullptr, bytes.data() + head_size, size);
    bytes.remove_prefix(head_size + size);
    auto message = empty_message(type);
    if (!message && theirs > version) continue;
    if (!message || std::visit([&](auto& one) { return one.fields(source); }, *message))
      throw std::runtime_error("its message of type " + std::to_string(type) + " and version " +
                               std::to_string(theirs) + " cannot be read");
    return message;
  }
  return std::nullopt;
}
}  // namespace settled::wire
