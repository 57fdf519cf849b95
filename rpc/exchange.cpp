#include "rpc/exchange.hpp"

#include "rpc/wire.hpp"
#include "text/catalogue/access.hpp"

#include <utility>

namespace settled::rpc {

grpc::ByteBuffer buffer_of(const std::string& bytes) {
  const grpc::Slice slice(bytes);
  return {&slice, 1};
}

namespace {
class MessageSink final : public StreamSink {
 public:
  MessageSink(Remote remote, Lang lang, Response head, StreamEvents events)
      : remote_(std::move(remote)), lang_(lang) {
    const auto life = std::make_shared<Life>(std::move(events));
    life_ = life;
    remote_.post([life, head = std::move(head)](Exchange& exchange) {
      exchange.add_metadata(head);
      exchange.open_stream([life](std::size_t written) {
        if ((life->buffered -= written) == 0) life->events.on_drained();
      });
    });
  }

  bool send(std::string text) override {
    const auto life = life_.lock();
    if (!life) return false;
    life->buffered += text.size();
    remote_.post([bytes = buffer_of(text)](Exchange& exchange) { exchange.write(bytes); });
    return true;
  }
  std::size_t buffered() const override {
    const auto life = life_.lock();
    return life ? life->buffered.load() : 0;
  }
  bool closed() const override { return life_.expired(); }
  void close() override {
    remote_.post([why = say_access("rpc_stream_ended").in(lang_)](Exchange& exchange) {
      exchange.end({grpc::UNAVAILABLE, why});
    });
  }

 private:
  /// It lives as long as the call does.
  struct Life {
    explicit Life(StreamEvents to) : events(std::move(to)) {}
    ~Life() { events.on_closed(); }
    Life(const Life&) = delete;
    Life& operator=(const Life&) = delete;
    const StreamEvents events;
    std::atomic<std::size_t> buffered{0};
  };

  const Remote remote_;
  const Lang lang_;
  std::weak_ptr<Life> life_;
};

class WayBack final : public settled::Exchange {
 public:
  WayBack(Remote remote, Lang lang) : remote_(std::move(remote)), lang_(lang) {}

  bool answer(Response response) override {
    remote_.post([response = std::move(response)](rpc::Exchange& exchange) {
      exchange.add_metadata(response);
      if (response.rest)
        return exchange.end({grpc::RESOURCE_EXHAUSTED, "The answer is too large for one message."});
      if (response.status == 200) return exchange.answer(buffer_of(response.body));
      exchange.end(status_of(response));
    });
    return true;
  }
  std::shared_ptr<StreamSink> stream(Response head, StreamEvents events) override {
    return std::make_shared<MessageSink>(remote_, lang_, std::move(head), std::move(events));
  }

 private:
  const Remote remote_;
  const Lang lang_;
};
}  // namespace

Responder responder_for(const Remote& remote, Lang lang) {
  return Responder(std::make_shared<WayBack>(remote, lang));
}

void Exchange::read(Loop::Work then) {
  wire.Read(&request, Loop::tag([self = shared_from_this(), then = std::move(then)](bool) {
    if (!self->ended_) then();
  }));
}

Request Exchange::as_request(std::string_view path) const {
  Request out{.path = std::string(path), .peer = address(), .grpc = true};
  for (const auto& [name, value] : context.client_metadata())
    out.headers.push_back({{name.data(), name.size()}, {value.data(), value.size()}});
  std::vector<grpc::Slice> slices;
  if (!request.Dump(&slices).ok()) out.body = "\xFF";  // there was no message, and this is none either
  for (const auto& slice : slices) out.body.append(slice.begin(), slice.end());
  return out;
}

void Exchange::add_metadata(const Response& answer) {
  if (ended_ || on_written_) return;
  for (const auto& [name, value] : answer.headers) context.AddInitialMetadata(name, value);
}

// gRPC writes "ipv4:10.0.0.5:4711" and "ipv6:%5B::1%5D:4711".
std::string Exchange::address() const {
  auto peer = context.peer();
  peer.erase(0, peer.find(':') + 1);
  peer.resize(std::min(peer.rfind(':'), peer.size()));
  constexpr std::string_view bracket = "%5B";
  return peer.starts_with(bracket) ? peer.substr(bracket.size(), peer.size() - 2 * bracket.size()) : peer;
}

std::string Exchange::connection() const {
  const auto peer = context.peer();
  return address() + ' ' + peer.substr(peer.rfind(':') + 1);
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
  if (mark_ended()) wire.WriteAndFinish(message, {}, grpc::Status::OK, keep_until_done());
}

void Exchange::end(const grpc::Status& status) {
  if (!mark_ended()) return;
  // A status would wait behind the message, for ever if the client does not read.
  if (writing_) return context.TryCancel();
  wire.Finish(status, keep_until_done());
}

void Exchange::open_stream(std::function<void(std::size_t)> on_written) {
  if (ended_) return;
  on_written_ = std::move(on_written);
  wire.SendInitialMetadata(then_write_on(0));
}

void Exchange::write(const grpc::ByteBuffer& message) {
  unwritten_.push_back(message);
  write_next();
}

void Exchange::write_next() {
  if (ended_ || writing_ || unwritten_.empty()) return;
  wire.Write(unwritten_.front(), then_write_on(unwritten_.front().Length()));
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
