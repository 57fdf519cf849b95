// One call as gRPC has it: bytes in, bytes and a status out.
#pragma once
#include "rpc/loop.hpp"

#include <atomic>
#include <grpcpp/server_context.h>
#include <grpcpp/support/async_stream.h>
#include <grpcpp/support/async_unary_call.h>
#include <list>

namespace settled::rpc {

/// For the loop's thread only.
class Exchange : public std::enable_shared_from_this<Exchange> {
 public:
  explicit Exchange(bool streams) : streams_(streams) {}

  /// Empty if the client has not sent it.
  std::string_view metadata(const char* name) const;
  /// Without its port.
  std::string address() const;

  // Only the first end counts.
  void answer(const grpc::ByteBuffer& message);
  void end(const grpc::Status& status);

  /// `on_written` gets the size of each message that has left. It is destroyed with the call.
  void open_stream(std::function<void(std::size_t)> on_written);
  void write(const grpc::ByteBuffer& message);

  grpc::ServerContext context;
  grpc::ByteBuffer request;
  grpc::ServerAsyncResponseWriter<grpc::ByteBuffer> one{&context};
  grpc::ServerAsyncWriter<grpc::ByteBuffer> many{&context};
  Loop::Work on_end;

 private:
  /// False if it had ended before.
  bool mark_ended();
  Loop::Done* keep_until_done();
  Loop::Done* then_write_on(std::size_t written);
  void write_next();

  const bool streams_;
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
}  // namespace settled::rpc
