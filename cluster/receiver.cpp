#include "cluster/receiver.hpp"

#include <utility>

namespace settled {
namespace {
constexpr HttpLimits as_the_port;
}  // namespace

/// Its text counts as buffered until the client has taken it from the other node.
class Receiver::Stream final : public StreamSink {
 public:
  Stream(Receiver* receiver, decltype(wire::Outlet::post) post, Key key, StreamEvents events)
      : receiver_(receiver), post_(std::move(post)), key_(std::move(key)), events_(std::move(events)) {}

  bool send(std::string text) override {
    if (buffered() + text.size() > as_the_port.stream_buffer_bytes) close();
    if (closed_) return false;
    sent_ += text.size();
    post_([to = receiver_, key = key_, text = std::move(text)]() mutable {
      to->outlet_.send(key.first, wire::Piece{key.second, std::move(text)});
    });
    return true;
  }
  std::size_t buffered() const override {
    const auto taken = taken_.load();
    return sent_ - taken;
  }
  bool closed() const override { return closed_; }
  void close() override {
    if (!closed_.exchange(true))
      post_([to = receiver_, key = key_] { to->end_with(key, wire::Gone{key.second}); });
  }

  // On the actor's thread.
  void note_taken(std::uint64_t bytes) {
    taken_ = std::min(bytes, sent_.load());
    if (buffered() == 0) events_.on_drained();
  }
  void finish() {
    closed_ = true;
    std::exchange(events_, {}).on_closed();
  }

 private:
  Receiver* const receiver_;
  const decltype(wire::Outlet::post) post_;
  const Key key_;
  StreamEvents events_;
  std::atomic<std::uint64_t> sent_{0}, taken_{0};
  std::atomic<bool> closed_{false};
};

class Receiver::WayBack final : public Exchange {
 public:
  WayBack(Receiver* receiver, Key key)
      : receiver_(receiver), post_(receiver->outlet_.post), key_(std::move(key)) {}
  ~WayBack() override { end_with<wire::Gone>(); }

  /// From any thread.
  static void hand_to(OwnerGate& gate, Request& request, const std::shared_ptr<WayBack>& back) {
    if (!gate.take(request, Responder(back))) back->end_with<wire::Returned>();
  }

  bool answer(Response response) override {
    if (answered_.exchange(true)) return false;
    post_([to = receiver_, key = key_, response = std::move(response)]() mutable {
      to->answer(key, std::move(response));
    });
    return true;
  }

  std::shared_ptr<StreamSink> stream(Response head, StreamEvents events) override {
    if (answered_.exchange(true)) return nullptr;
    auto opened = std::make_shared<Stream>(receiver_, post_, key_, std::move(events));
    post_([to = receiver_, key = key_, opened, head = std::move(head)] {
      if (!to->calls_.contains(key)) return opened->finish();
      to->calls_.at(key).stream = opened;
      to->outlet_.send(key.first, wire::Answer{key.second, false, true, head.status, head.content_type,
                                               head.headers, head.body});
    });
    return opened;
  }

 private:
  template <class Last>
  void end_with() {
    if (!answered_.exchange(true))
      post_([to = receiver_, key = key_] { to->end_with(key, Last{key.second}); });
  }

  Receiver* const receiver_;
  const decltype(wire::Outlet::post) post_;
  const Key key_;
  std::atomic<bool> answered_{false};
};

void Receiver::receive(wire::LinkId link, wire::Message& message) {
  const Key key{link, wire::call_of(message)};
  const auto at = calls_.find(key);
  if (auto* forward = std::get_if<wire::Forward>(&message); forward && at == calls_.end())
    return begin(key, *forward);
  if (at == calls_.end()) return;
  Call& call = at->second;
  if (const auto* piece = std::get_if<wire::Piece>(&message); piece && call.upload)
    return add_piece(key, *call.upload, piece->bytes);
  if (const auto* more = std::get_if<wire::More>(&message)) return go_on(key, call, more->taken);
  end(key);
}

void Receiver::begin(Key key, wire::Forward& forward) {
  Call& call = calls_[key];
  Request request{.method = std::move(forward.method),
                  .path = std::move(forward.path),
                  .query = std::move(forward.query),
                  .body = std::move(forward.body),
                  .peer = std::move(forward.peer),
                  .from_loopback = false,
                  .grpc = forward.grpc,
                  .request_id = std::move(forward.request_id),
                  .received_at = std::chrono::steady_clock::now(),
                  .takes_file = forward.takes_file};
  request.headers.reserve(forward.headers.size());
  for (auto& [name, value] : forward.headers) request.headers.push_back({std::move(name), std::move(value)});
  if (!forward.takes_file) return WayBack::hand_to(gate_, request, std::make_shared<WayBack>(this, key));
  if (forward.file_size > as_the_port.statement_body_bytes) return end_with(key, wire::Gone{key.second});
  call.upload = std::make_unique<Upload>(Upload{std::move(request), forward.file_size});
  if (forward.file_size > as_the_port.body_bytes)
    call.upload->file =
        std::make_shared<UploadFile>(rules_.upload_folder, forward.file_size, as_the_port, files_);
  add_piece(key, *call.upload, "");
}

void Receiver::add_piece(Key key, Upload& upload, std::string_view bytes) {
  if (gate_.term() == 0) return end_with(key, wire::Returned{key.second});
  upload.taken += bytes.size();
  if (upload.file)
    upload.file->append(bytes);
  else
    upload.request.body += bytes;
  if (upload.file && !upload.file->trouble().empty())
    return answer(key, rules_.refusal(upload.request, upload.file->trouble()));
  if (upload.taken < upload.size) return outlet_.send(key.first, wire::More{key.second, upload.taken});
  upload.request.file =
      upload.file ? upload.file->content() : FileBytes(std::exchange(upload.request.body, {}));
  // The search for the parts of a large form would hold up the heartbeats.
  aside_([&gate = gate_, request = std::move(upload.request),
          back = std::make_shared<WayBack>(this, key)]() mutable { WayBack::hand_to(gate, request, back); });
  calls_.at(key).upload.reset();
}

void Receiver::answer(Key key, Response response) {
  const auto at = calls_.find(key);
  if (at == calls_.end()) return;
  at->second = {.unsent = std::move(response)};
  send_next_piece(key, at->second);
}

void Receiver::send_next_piece(Key key, Call& call) {
  Response& r = call.unsent;
  const bool whole = r.body.size() <= wire::body_max;
  auto piece = whole ? std::exchange(r.body, {}) : r.body.substr(call.sent, wire::piece_size);
  call.sent += piece.size();
  const bool has_rest = call.sent < r.body.size() || r.rest;
  outlet_.send(key.first, wire::Answer{key.second, has_rest, false, std::exchange(r.status, 200),
                                       std::exchange(r.content_type, {}), std::exchange(r.headers, {}),
                                       std::move(piece)});
  if (!has_rest) end(key);
}

void Receiver::go_on(Key key, Call& call, std::uint64_t taken) {
  if (call.stream) return call.stream->note_taken(taken);
  if (call.sent < call.unsent.body.size()) return send_next_piece(key, call);
  if (const auto rest = std::exchange(call.unsent.rest, nullptr))
    rest(Responder(std::make_shared<WayBack>(this, key)));
}

void Receiver::end(Key key) {
  if (const auto call = calls_.extract(key); call && call.mapped().stream) call.mapped().stream->finish();
}

void Receiver::end_with(Key key, wire::Message last) {
  outlet_.send(key.first, std::move(last));
  end(key);
}

void Receiver::link_lost(wire::LinkId link) {
  for (auto at = calls_.lower_bound({link, 0}); at != calls_.end() && at->first.first == link;)
    end((at++)->first);
}
}  // namespace settled
