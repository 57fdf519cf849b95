#include "rpc/exchange.hpp"

#include <utility>

namespace settled::rpc {

std::string_view Exchange::metadata(const char* name) const {
  const auto& all = context.client_metadata();
  const auto at = all.find(name);
  return at == all.end() ? std::string_view() : std::string_view(at->second.data(), at->second.size());
}

// gRPC writes "ipv4:10.0.0.5:4711" and "ipv6:%5B::1%5D:4711".
std::string Exchange::address() const {
  auto peer = context.peer();
  peer.erase(0, peer.find(':') + 1);
  peer.resize(std::min(peer.rfind(':'), peer.size()));
  constexpr std::string_view bracket = "%5B";
  return peer.starts_with(bracket) ? peer.substr(bracket.size(), peer.size() - 2 * bracket.size()) : peer;
}

bool Exchange::mark_ended() {
  if (std::exchange(ended_, true)) return false;
  if (on_end) on_end();
  return true;
}

Loop::Done* Exchange::keep_until_done() {
  return Loop::tag([self = shared_from_this()](bool) {});
}

void Exchange::answer(const grpc::ByteBuffer& message) {
  if (mark_ended()) one.Finish(message, grpc::Status::OK, keep_until_done());
}

void Exchange::end(const grpc::Status& status) {
  if (!mark_ended()) return;
  // A status would wait behind the message, for ever if the client does not read.
  if (writing_) return context.TryCancel();
  streams_ ? many.Finish(status, keep_until_done()) : one.FinishWithError(status, keep_until_done());
}

void Exchange::open_stream(std::function<void(std::size_t)> on_written) {
  if (ended_) return;
  on_written_ = std::move(on_written);
  many.SendInitialMetadata(then_write_on(0));
}

void Exchange::write(const grpc::ByteBuffer& message) {
  unwritten_.push_back(message);
  write_next();
}

void Exchange::write_next() {
  if (ended_ || writing_ || unwritten_.empty()) return;
  many.Write(unwritten_.front(), then_write_on(unwritten_.front().Length()));
  unwritten_.pop_front();
}

Loop::Done* Exchange::then_write_on(std::size_t written) {
  writing_ = true;
  return Loop::tag([self = shared_from_this(), written](bool ok) {
    self->writing_ = false;
    if (!ok) return self->end(grpc::Status::CANCELLED);
    self->on_written_(written);
    self->write_next();
  });
}
}  // namespace settled::rpc
