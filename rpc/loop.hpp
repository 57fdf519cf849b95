// The one thread that touches gRPC's calls. Other threads post their work to it.
#pragma once
#include <functional>
#include <grpcpp/alarm.h>
#include <grpcpp/completion_queue.h>
#include <memory>
#include <mutex>
#include <thread>
#include <vector>

namespace settled::rpc {

class Loop {
 public:
  using Work = std::function<void()>;
  using Done = std::function<void(bool ok)>;

  explicit Loop(std::unique_ptr<grpc::ServerCompletionQueue> queue) : queue_(std::move(queue)) {}

  grpc::ServerCompletionQueue* queue() const { return queue_.get(); }
  /// For an operation of gRPC. The loop calls `done` at its end, and frees the tag.
  static Done* tag(Done done) { return new Done(std::move(done)); }

  /// `look` runs at once, and then every two seconds.
  void start(const Work& look);
  /// From any thread. After `stop`, the work is dropped.
  void post(Work work);
  /// REQUIRES: it was started, and the server is shut down.
  void stop();

 private:
  void run(const Work& look);
  void do_posted();

  const std::unique_ptr<grpc::ServerCompletionQueue> queue_;
  grpc::Alarm wake_;  // set while `posted_` has work
  std::mutex mutex_;
  std::vector<Work> posted_;
  bool stopped_ = false;
  std::thread thread_;
};
}  // namespace settled::rpc
