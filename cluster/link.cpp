#include "cluster/link.hpp"

#include <fmt/format.h>

namespace settled {

NodeLink::NodeLink(TlsChannel tls, wire::Hello ours) : tls_(std::move(tls)), ours_(std::move(ours)) {
  wire::append_frame(unsent_, ours_);
}

std::vector<wire::Message> NodeLink::receive(std::string_view bytes) {
  tls_.receive(bytes, unread_);
  std::vector<wire::Message> messages;
  std::string_view rest = unread_;
  while (auto message = wire::take_message(rest, trusted_ ? wire::frame_max : wire::hello_max)) {
    if (!trusted_) check(std::get_if<wire::Hello>(&*message));
    trusted_ = true;
    messages.push_back(std::move(*message));
  }
  unread_.erase(0, unread_.size() - rest.size());
  return messages;
}

void NodeLink::check(const wire::Hello* theirs) const {
  if (!theirs) throw std::runtime_error("its first message is no Hello");
  if (theirs->oldest > ours_.speaks || theirs->speaks < ours_.oldest)
    throw std::runtime_error(fmt::format(
        "{} speaks the wire versions {} to {}, and this node {} to {}. Upgrade one release at a time",
        theirs->node, theirs->oldest, theirs->speaks, ours_.oldest, ours_.speaks));
  if (theirs->installation != ours_.installation)
    throw std::runtime_error(
        fmt::format("{} belongs to the installation {}, and this node to {}. Compare their database.url",
                    theirs->node, theirs->installation, ours_.installation));
}

std::string NodeLink::take_output() {
  if (tls_.is_open()) {
    tls_.send({unsent_.data(), unsent_.size()});
    unsent_.clear();
  }
  return tls_.take_output();
}
}  // namespace settled
