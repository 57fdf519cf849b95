// With wire.hpp, the only file in port/ that includes Boost.Beast.
//
// A connection lives on one thread. Its coroutine, its timers and the answers that are posted to it all run
// there, so nothing in it needs a lock.
#include "port/connection.hpp"

#include "port/head.hpp"
#include "port/response_text.hpp"
#include "port/trace.hpp"
#include "port/wire.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/requests.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <fmt/format.h>

#include <algorithm>

namespace settled {
namespace {
namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = boost::beast::http;
using asio::ip::tcp;
using boost::system::error_code;

/// Each connection that waits has a buffer of the size of its last read.
constexpr std::size_t first_read = 2 * 1024, small_read = 8 * 1024, large_read = 64 * 1024;

// Keeps a body up to the parser's limit, or drops it as it arrives.
struct CountedBody {
  struct value_type {
    std::string text;
    std::shared_ptr<UploadFile> file;  // null: the body is kept in `text`
    bool discard = false;
    std::size_t kept = 0;

    void keep(std::string_view bytes) {
      kept += bytes.size();
      if (file) return file->append(bytes);
      text += bytes;
    }
  };
  class reader {
   public:
    template <bool is_request, class Fields>
    reader(http::header<is_request, Fields>&, value_type& body) : body_(body) {}
    void init(const boost::optional<std::uint64_t>&, error_code& ec) { ec = {}; }
    template <class Buffers>
    std::size_t put(const Buffers& buffers, error_code& ec) {
      ec = {};
      std::size_t size = 0;
      const auto end = asio::buffer_sequence_end(buffers);
      for (auto at = asio::buffer_sequence_begin(buffers); at != end; ++at) {
        const asio::const_buffer part = *at;
        if (!body_.discard) body_.keep({static_cast<const char*>(part.data()), part.size()});
        size += part.size();
      }
      return size;
    }
    void finish(error_code& ec) { ec = {}; }

   private:
    value_type& body_;
  };
};

class Connection : public PortConnection, public std::enable_shared_from_this<Connection> {
 public:
  Connection(PortSocket socket, Loop& loop, std::shared_ptr<PortShared> shared)
      : loop_(loop),
        shared_(std::move(shared)),
        limits_(shared_->settings.limits),
        stream_(std::move(socket)),
        buffer_(64 * 1024),
        wake_(loop_.io.get_executor()) {}
  ~Connection() override {
    shared_->waiting.leave(guest_);
    if (gives_way_) shared_->waiting.gone();
    shared_->left();
  }

  PortTask<void> run(std::shared_ptr<Connection> self, bool full);

  // Called on the loop's thread:
  void settle(Response response) override {
    answer_ = std::move(response);
    wake_.cancel();
  }
  void begin_stream(std::shared_ptr<Sink> sink, Response head) override {
    sink_ = std::move(sink);
    settle(std::move(head));
  }
  void lost() override { settle(refused(500, say_request("http_lost"))); }
  void wake() override { wake_.cancel(); }
  void end() override { close(); }
  void stop(bool now) override {
    if (now) abandoned_ = true;
    if (now || idle_) close();
    if (now || sink_) wake_.cancel();
  }

 private:
  enum class Body : std::uint8_t { read, too_large, no_room, unreadable, gone };

  PortTask<bool> read_more(std::size_t most);
  PortTask<std::size_t> wait_for_head(std::optional<HeadRefusal>& refusal);
  PortTask<bool> serve_one();
  PortTask<Body> read_body(http::request_parser<CountedBody>& parser, std::string_view share);
  /// From now on the connection counts for the request's share, and does not give way. Otherwise the refusal.
  std::optional<Response> take_place(const Request& request);
  PortTask<bool> answer_request(Request request, bool keep_alive, bool reads_chunks);
  void ask_for_answer(const std::function<void(Responder)>& ask);
  PortTask<void> wait_for_answer();
  bool has_answer() const { return answer_.has_value(); }
  /// Without one, an error.
  Response take_answer() { return std::move(answer_).value_or(Response{.status = 500}); }
  PortTask<void> write_in_pieces(Response piece, bool with_body, bool chunked);
  PortTask<bool> write(Response response, bool keep_alive, bool with_body);
  PortTask<void> write_last(Response response, bool with_body);
  PortTask<void> run_stream(Response head);
  /// Reads so many bytes, and keeps none. Returns false if the client has gone or is too slow.
  PortTask<bool> drop(std::size_t size);
  PortTask<bool> let_in();
  PortTask<void> serve();
  void watch_for_close();
  Response refused(int status, Text detail, const Request* request = nullptr) const {
    return shared_->settings.refuse(status, std::move(detail), request);
  }
  std::string head_of(Response& response, bool keep_alive, bool has_length) {
    for (auto& [name, value] : std::exchange(answer_headers_, {}))
      response.headers.emplace_back(std::move(name), std::move(value));
    return head_text(response, request_id_, keep_alive, has_length);
  }
  void give_way() {
    if (has_request_ || gives_way_) return shared_->waiting.gone();
    gives_way_ = true;
    close();
  }
  void has_request(bool yes) {
    has_request_ = yes;
    if (yes)
      shared_->waiting.leave(guest_);
    else
      wait_as(was_let_in_       ? WaitingRoom::As::client
              : wire_.has_tls() ? WaitingRoom::As::costly
                                : WaitingRoom::As::stranger);
  }
  /// One that came to a full port has no place to give up.
  void wait_as(WaitingRoom::As as) {
    has_request_ = false;
    if (share_ == share_of_strangers) place_.reset();
    if (has_room_) shared_->waiting.enter(guest_, as);
  }
  std::chrono::seconds first_head_max() const { return has_room_ ? limits_.head_max : limits_.linger_max; }
  void close() {
    error_code ignored;
    stream_.socket().close(ignored);
  }
  std::string_view bytes() const { return {static_cast<const char*>(buffer_.data().data()), buffer_.size()}; }

  Loop& loop_;
  std::shared_ptr<PortShared> shared_;
  const HttpLimits& limits_;
  Wire::Stream stream_;
  Wire wire_{stream_};
  beast::flat_buffer buffer_;
  PortTimer wake_;
  std::string peer_;
  bool from_loopback_ = false;
  std::string request_id_;
  std::vector<Request::Header> answer_headers_;
  std::optional<Response> answer_;
  std::shared_ptr<Sink> sink_;
  WaitingRoom::Guest guest_;
  bool had_a_head_ = false;
  bool has_room_ = true;
  std::string share_;  // of `place_`
  Shares::Place place_;
  std::vector<Shares::Place> body_places_;
  bool of_stranger_ = false;  // its present request
  bool was_let_in_ = false;   // one of its requests has passed the screen with a key
  bool has_request_ = false;  // a request that was let in is in progress
  bool gives_way_ = false;
  bool idle_ = false;
  bool abandoned_ = false;
};

PortTask<bool> Connection::read_more(std::size_t most) {
  error_code ec;
  const auto room = buffer_.prepare(std::min(most, buffer_.max_size() - buffer_.size()));
  const auto n = co_await wire_.read_some(room, ec);
  buffer_.commit(n);
  co_return !ec && n > 0;
}

PortTask<bool> Connection::drop(std::size_t size) {
  // Nobody reads it, so all connections of a thread can share it.
  thread_local std::vector<char> bin(4 * large_read);
  size -= std::min(size, buffer_.size());
  buffer_.clear();
  buffer_.shrink_to_fit();
  for (error_code ec; size > 0;) {
    const auto n = co_await wire_.read_some(asio::buffer(bin, size), ec);
    if (ec || n == 0) co_return false;
    size -= n;
  }
  co_return true;
}

// Returns the size of the head, or 0. With `refusal` set: answer, then close. Without: the client is gone or
// too slow; close without an answer, because a client that sends very slowly may be an attacker.
PortTask<std::size_t> Connection::wait_for_head(std::optional<HeadRefusal>& refusal) {
  HeadScanner scanner;
  // The time limit of the first head began with the connection.
  if (had_a_head_) stream_.expires_after(limits_.head_max);
  for (;;) {
    const auto end = scanner.end_of_head(bytes().substr(0, limits_.head_bytes), refusal);
    if (end > 0 || refusal) co_return end;
    if (buffer_.size() >= limits_.head_bytes) {
      refusal = HeadRefusal{431, say_request("http_head_size", limits_.head_bytes)};
      co_return 0;
    }
    if (buffer_.size() >= small_read && !was_let_in_) wait_as(WaitingRoom::As::burden);
    const auto step = std::min(small_read, limits_.head_bytes - buffer_.size());
    if (!co_await read_more(step)) co_return 0;
  }
}

std::optional<Response> Connection::take_place(const Request& request) {
  if (request.is_probe) {
    place_.reset();
  } else if (!place_ || share_ != request.share) {
    place_.reset();
    if (!shared_->places.has_room(request.share))
      return refused(503, say_request("http_share_of_connections"), &request);
    share_ = request.share;
    place_ = shared_->places.take(share_);
  }
  was_let_in_ = was_let_in_ || !of_stranger_;
  has_request(true);
  return std::nullopt;
}

PortTask<Connection::Body> Connection::read_body(http::request_parser<CountedBody>& parser,
                                                 std::string_view share) {
  auto& body = parser.get().body();
  std::size_t more_time_at = 0, counted = of_stranger_ ? limits_.stranger_body_bytes : small_read;
  while (!parser.is_done()) {
    if (body.text.size() > counted) {
      const auto more = body.text.size() - std::exchange(counted, body.text.size());
      if (!shared_->bytes.has_room(share, more)) co_return Body::no_room;
      body_places_.push_back(shared_->bytes.take(share, more));
      // A text that grows by doubling needs twice its share. A length that is only declared gets no memory.
      if (const auto whole = parser.content_length().value_or(0); counted >= whole / 16)
        body.text.reserve(whole);
    }
    const auto step = std::clamp(body.kept, small_read, large_read);
    // Each MiB has its own time limit, because a file comes over slow lines, too.
    if (body.kept >= more_time_at) {
      stream_.expires_after(limits_.body_max);
      more_time_at += limits_.body_bytes;
    }
    if (buffer_.size() == 0 && !co_await read_more(step)) co_return Body::gone;
    error_code ec;
    const auto used = parser.put(buffer_.data(), ec);
    buffer_.consume(used);
    if (ec == http::error::body_limit) co_return Body::too_large;
    if (ec && ec != http::error::need_more) co_return Body::unreadable;
    if (parser.is_done() || used > 0) continue;
    // The header of a chunk is short. If it has not ended by now, the body is not well formed.
    if (buffer_.size() >= limits_.head_bytes) co_return Body::unreadable;
    if (!co_await read_more(step)) co_return Body::gone;
  }
  co_return Body::read;
}

PortTask<bool> Connection::write(Response response, bool keep_alive, bool with_body) {
  const auto text = head_of(response, keep_alive, true);
  if (!with_body) response.body.clear();
  if (of_stranger_ && response.body.size() > limits_.stranger_body_bytes) wait_as(WaitingRoom::As::burden);
  error_code ec;
  stream_.expires_after(limits_.write_max);
  co_await wire_.write(text, response.body, ec);
  co_return !ec;
}

// Writes the last answer of a connection. Nothing that the client sends after it is read as a request. But it
// is read and dropped for a moment. Without that, the kernel would reset the connection, and the client could
// lose the answer.
PortTask<void> Connection::write_last(Response response, bool with_body) {
  if (!co_await write(std::move(response), false, with_body)) co_return;
  if (of_stranger_) has_request(false);
  co_await wire_.end_tls();
  error_code ignored;
  stream_.socket().shutdown(PortSocket::shutdown_send, ignored);
  stream_.expires_after(limits_.linger_max);
  co_await drop(limits_.discard_undeclared_bytes);
}

void Connection::ask_for_answer(const std::function<void(Responder)>& ask) {
  answer_.reset();
  const auto exchange =
      std::make_shared<PortExchange>(loop_.weak_from_this(), weak_from_this(), limits_.stream_buffer_bytes);
  try {
    ask(Responder(exchange));
  } catch (const std::exception&) {
    exchange->answer(refused(500, say_request("http_fault")));
  }
}

PortTask<void> Connection::wait_for_answer() {
  while (!has_answer() && !abandoned_) {
    error_code ignored;
    wake_.expires_at(std::chrono::steady_clock::time_point::max());
    co_await wake_.async_wait(asio::redirect_error(use_task, ignored));
  }
}

// Unless all is written, the connection is reset. So no client takes a part for the whole.
PortTask<void> Connection::write_in_pieces(Response piece, bool with_body, bool chunked) {
  if (chunked) piece.headers.emplace_back("Transfer-Encoding", "chunked");
  auto before = head_of(piece, false, false);
  if (!with_body) piece = {};
  error_code ec;
  stream_.socket().set_option(asio::socket_base::linger(true, 0), ec);
  for (;;) {
    if (chunked && !piece.body.empty()) {
      before += fmt::format("{:x}\r\n", piece.body.size());
      piece.body += "\r\n";
    }
    if (chunked && with_body && !piece.rest) piece.body += "0\r\n\r\n";
    stream_.expires_after(limits_.write_max);
    co_await wire_.write(before, piece.body, ec);
    if (ec) co_return;
    if (!piece.rest) break;
    ask_for_answer(piece.rest);
    co_await wait_for_answer();
    piece = take_answer();
    if (piece.status != 200) co_return;
    before.clear();
  }
  stream_.socket().set_option(asio::socket_base::linger(false, 0), ec);
  co_await wire_.end_tls();
}

PortTask<bool> Connection::answer_request(Request request, bool keep_alive, bool reads_chunks) {
  const bool with_body = request.method != "HEAD";
  ask_for_answer(
      [&](Responder responder) { shared_->settings.handle(std::move(request), std::move(responder)); });
  co_await wait_for_answer();
  if (!has_answer()) co_return false;
  Response answer = take_answer();
  if (answer.rest) {
    co_await write_in_pieces(std::move(answer), with_body, reads_chunks);
    co_return false;
  }
  if (sink_) {
    co_await run_stream(std::move(answer));
    co_return false;
  }
  keep_alive = keep_alive && !loop_.stopping;
  if (!keep_alive) {
    co_await write_last(std::move(answer), with_body);
    co_return false;
  }
  co_return co_await write(std::move(answer), true, with_body);
}

// Reads one request and answers it. Returns false to end the connection.
PortTask<bool> Connection::serve_one() {
  request_id_ = make_request_id();
  std::optional<HeadRefusal> refusal;
  const auto head_size = co_await wait_for_head(refusal);
  Head head;
  if (head_size > 0) refusal = read_head(bytes().substr(0, head_size), limits_, head);
  if (head_size == 0 && !refusal) co_return false;

  http::request_parser<CountedBody> parser;
  if (!refusal) {
    // Our parser and Beast's must agree. A head that only one of them accepts is refused.
    error_code ec;
    parser.eager(true);
    parser.header_limit(static_cast<std::uint32_t>(limits_.head_bytes));
    parser.body_limit(boost::none);
    const auto used = parser.put(asio::const_buffer(bytes().data(), head_size), ec);
    const auto announced = parser.is_header_done() ? parser.content_length() : boost::none;
    if ((ec && ec != http::error::need_more) || used != head_size || !parser.is_header_done() ||
        parser.chunked() != head.chunked || announced.value_or(0) != head.content_length.value_or(0))
      refusal = HeadRefusal{400, say_request("http_head")};
  }
  if (refusal) {
    const auto client = language_of(bytes().substr(0, limits_.head_bytes));
    auto answer = refused(refusal->status, refusal->detail, &client);
    co_await write_last(std::move(answer), true);
    co_return false;
  }
  buffer_.consume(head_size);
  had_a_head_ = true;

  Request& request = head.request;
  request.peer = peer_;
  request.from_loopback = from_loopback_;
  request.request_id = request_id_;
  request.received_at = std::chrono::steady_clock::now();
  const ServerSettings& settings = shared_->settings;
  const auto length = head.content_length.value_or(0);
  const bool has_body = head.chunked || length > 0;
  const bool with_body = request.method != "HEAD";
  auto screened = settings.screen ? settings.screen(request) : std::nullopt;
  const auto most = settings.body_max ? settings.body_max(request) : limits_.body_bytes;
  of_stranger_ = request.share == share_of_strangers;
  answer_headers_ = std::move(request.answer_headers);
  const auto too_large = [&] { return refused(413, say_request("http_body_size", most), &request); };
  if (!screened && length > most) screened = refused(413, say_file("body_size", most, length), &request);
  if (!has_room_) {
    head.keep_alive = false;
    if (!request.is_probe || has_body) {
      auto full = refused(503, say_request("http_full"), &request);
      co_await write_last(std::move(full), with_body);
      co_return false;
    }
  }
  const auto let_request_in = [&] {
    screened = take_place(request);
    if (screened) head.keep_alive = false;
  };
  if (!screened && !of_stranger_) let_request_in();

  if (has_body) {
    if (of_stranger_ && (head.chunked || buffer_.size() < length)) wait_as(WaitingRoom::As::burden);
    const bool waits = head.expects_continue && buffer_.size() == 0;
    auto& body = parser.get().body();
    if (!screened && request.takes_file && (head.chunked || length > limits_.body_bytes))
      body.file = std::make_shared<UploadFile>(settings.upload_folder, head.chunked ? most : length, limits_,
                                               shared_->uploads);
    const auto check_file = [&] {
      if (body.file && !body.file->trouble().empty()) screened = refused(503, body.file->trouble(), &request);
    };
    // A client that does not wait reads the answer only after it has sent its whole file.
    if (waits) check_file();
    if (screened && (waits || length > limits_.discard_declared_bytes)) {
      co_await write_last(std::move(*screened), with_body);
      co_return false;
    }
    if (waits) {
      error_code ec;
      stream_.expires_after(limits_.write_max);
      co_await wire_.write("HTTP/1.1 100 Continue\r\n\r\n", "", ec);
      if (ec) co_return false;
    }
    body.discard = screened.has_value();
    parser.body_limit(!screened ? most : length > 0 ? length : limits_.discard_undeclared_bytes);
    // A client that never ends its body still learns why it is refused.
    if (screened && length > buffer_.size()) {
      const bool goes_on = head.keep_alive && !loop_.stopping;
      if (!co_await write(std::move(*screened), goes_on, with_body)) co_return false;
      stream_.expires_after(limits_.body_max);
      if (!co_await drop(length)) co_return false;
      co_return goes_on;
    }
    const auto outcome = co_await read_body(parser, request.share);
    if (outcome == Body::gone) co_return false;
    if (outcome == Body::unreadable) screened = refused(400, say_request("http_chunks"), &request);
    if (outcome == Body::too_large && !screened) screened = too_large();
    if (outcome == Body::no_room) screened = refused(503, say_request("http_share_of_bytes"), &request);
    if (outcome != Body::read) {
      std::string().swap(body.text);
      body_places_.clear();
      buffer_.clear();
      buffer_.shrink_to_fit();
      co_await write_last(std::move(*screened), with_body);
      co_return false;
    }
    check_file();
    if (!request.takes_file)
      request.body = std::move(body.text);
    else if (!screened)
      request.file = body.file ? body.file->content() : FileBytes(std::move(body.text));
  }
  if (!screened && of_stranger_) let_request_in();
  if (screened) {
    if (head.keep_alive && !loop_.stopping) co_return co_await write(std::move(*screened), true, with_body);
    co_await write_last(std::move(*screened), with_body);
    co_return false;
  }
  co_return co_await answer_request(std::move(request), head.keep_alive, head.reads_chunks);
}

// Ends the stream as soon as the client closes the connection, and not only at the next write.
void Connection::watch_for_close() {
  stream_.socket().async_wait(PortSocket::wait_read,
                              [sink = std::weak_ptr<Sink>(sink_), self = weak_from_this()](error_code) {
                                if (const auto here = sink.lock()) here->close();
                              });
}

PortTask<void> Connection::run_stream(Response head) {
  const auto sink = sink_;
  auto text = head_of(head, false, false) + head.body;
  // Limits what the kernel keeps for a slow reader.
  error_code ec;
  stream_.socket().set_option(asio::socket_base::send_buffer_size(64 * 1024), ec);
  // If the reader takes nothing, the connection is reset. The kernel then drops the text that waits for it.
  stream_.socket().set_option(asio::socket_base::linger(true, 0), ec);
  watch_for_close();
  std::size_t counted = 0;
  while (!abandoned_ && !loop_.stopping) {
    stream_.expires_after(limits_.write_max);
    co_await wire_.write(text, "", ec);
    if (ec) break;
    if (counted > 0) sink->wrote(counted);
    while ((text = sink->take()).empty() && !sink->closed() && !abandoned_ && !loop_.stopping) {
      stream_.expires_never();
      wake_.expires_at(std::chrono::steady_clock::time_point::max());
      co_await wake_.async_wait(asio::redirect_error(use_task, ec));
    }
    counted = text.size();
    if (text.empty() || sink->closed()) break;
  }
  const bool in_order = ec != beast::error::timeout && !sink->cut();
  if (in_order) stream_.socket().set_option(asio::socket_base::linger(false, 0), ec);
  sink->finish();
  stream_.expires_after(limits_.linger_max);
  if (in_order) co_await wire_.end_tls();
}

// All that comes before the first request. Returns false to end the connection.
PortTask<bool> Connection::let_in() {
  const PortAccess& access = shared_->settings.access;
  std::optional<Response> refusal;
  if (access.tls) {
    has_request(false);  // a client that never ends its handshake gives way, too
    idle_ = true;
    stream_.expires_after(first_head_max());
    // A session takes 90 KB, so a silent connection gets none.
    if (!co_await read_more(small_read)) co_return false;
    wait_as(WaitingRoom::As::costly);
    const auto context = access.tls();
    const auto handshake = co_await wire_.begin_tls(context, buffer_.data());
    buffer_.clear();
    idle_ = false;
    if (handshake == Wire::Handshake::failed) co_return false;
    if (handshake == Wire::Handshake::plain_http) refusal = refused(400, say_request("http_wants_tls"));
  }
  if (access.admits && !access.admits(peer_)) refusal = refused(403, say_request("http_not_a_proxy", peer_));
  if (!refusal) co_return true;
  request_id_ = make_request_id();
  co_await write_last(std::move(*refusal), true);
  co_return false;
}

PortTask<void> Connection::serve() {
  error_code ec;
  stream_.socket().set_option(tcp::no_delay(true), ec);
  if (const auto peer = stream_.socket().remote_endpoint(ec); !ec) {
    peer_ = peer.address().to_string();
    from_loopback_ = peer.address().is_loopback();
  }
  guest_.give_way = [&loop = loop_, connection = weak_from_this(), shared = shared_.get()] {
    asio::post(loop.io, [connection, shared] {
      if (const auto here = connection.lock())
        here->give_way();
      else
        shared->waiting.gone();
    });
  };
  bool open = co_await let_in();
  while (open && !loop_.stopping) {
    has_request(false);
    body_places_.clear();
    if (buffer_.size() == 0) {
      if (buffer_.capacity() > small_read) buffer_.shrink_to_fit();
      idle_ = true;
      stream_.expires_after(had_a_head_ ? limits_.idle_max : first_head_max());
      const bool more = co_await read_more(first_read);
      idle_ = false;
      if (!more) break;
    }
    open = co_await serve_one();
  }
}

PortTask<void> Connection::run([[maybe_unused]] std::shared_ptr<Connection> self, bool full) {
  loop_.connections.insert(this);
  try {
    has_room_ = !full || shared_->waiting.make_room();
    co_await serve();
  } catch (const std::exception&) {
    // Out of memory, for example: only this connection ends.
  }
  if (sink_) sink_->finish();
  close();
  loop_.connections.erase(this);
}
}  // namespace

void serve_connection(PortSocket socket, Loop& loop, std::shared_ptr<PortShared> shared, bool full) {
  auto connection = std::make_shared<Connection>(std::move(socket), loop, std::move(shared));
  auto* raw = connection.get();
  asio::co_spawn(loop.io.get_executor(), raw->run(std::move(connection), full), asio::detached);
}
}  // namespace settled
