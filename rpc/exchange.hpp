// One call as gRPC has it: bytes in, bytes and a status out.
#pragma once
#include "port/exchange.hpp"
#include "rpc/loop.hpp"
#include "text/text.hpp"

#include <atomic>
#include <grpcpp/server_context.h>
#include <grpcpp/support/async_stream.h>
#include <list>

namespace settled::rpc {

grpc::ByteBuffer buffer_of(const std::string& bytes);

/// For the loop's thread only.
class Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  /// `then` follows when the one message of the client has come, or will not come. Not if the call has ended.
  void read(Loop::Work then);
  Request as_request(std::string_view path) const;
  /// The client's address, a blank, and its port.
  std::string connection() const;
  void add_metadata(const Response& answer);

  // Only the first end counts.
  void answer(const grpc::ByteBuffer& message);
  void end(const grpc::Status& status);

  /// `on_written` gets the size of each message that has left. It is destroyed with the call.
  void open_stream(std::function<void(std::size_t)> on_written);
  void write(const grpc::ByteBuffer& message);

  grpc::ServerContext context;
  grpc::ByteBuffer request;
  grpc::ServerAsyncReaderWriter<grpc::ByteBuffer, grpc::ByteBuffer> wire{&context};
  Loop::Work on_end;

 private:
  /// Without its port.
  std::string address() const;
  /// False if it had ended before.
  bool mark_ended();
  Loop::Done* keep_until_done();
  Loop::Done* then_write_on(std::size_t written);
  void write_next();

  bool ended_ = false, writing_ = false;
  std::list<grpc::ByteBuffer> unwritten_;
  std::function<void(std::size_t)> on_written_;
};

/// Reaches a call from any thread. It does not keep the call alive, so the server can stop while actors work.
struct Remote {
  std::shared_ptr<Loop> loop;
  std::weak_ptr<Exchange> exchange;

  template <class Work>
  void post(Work work) const {
    loop->post([call = exchange, work = std::move(work)] {
      if (const auto open = call.lock()) work(*open);
    });
  }
};

/// A Response with the status 200 is a message; any other is made by `answer_of`. Each text of a stream is a
/// message.
Responder responder_for(const Remote& remote, Lang lang);
}  // namespace settled::rpc
