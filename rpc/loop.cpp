#include "rpc/loop.hpp"

namespace settled::rpc {

void Loop::start(const Work& look) {
  thread_ = std::thread([this, look] { run(look); });
}

void Loop::run(const Work& look) {
  for (auto look_at = gpr_now(GPR_CLOCK_MONOTONIC);;) {
    if (const auto now = gpr_now(GPR_CLOCK_MONOTONIC); gpr_time_cmp(now, look_at) >= 0) {
      look();
      look_at = gpr_time_add(now, gpr_time_from_seconds(2, GPR_TIMESPAN));
    }
    void* ended = nullptr;
    bool ok = false;
    const auto status = queue_->AsyncNext(&ended, &ok, look_at);
    if (status == grpc::CompletionQueue::SHUTDOWN) return;
    if (status != grpc::CompletionQueue::GOT_EVENT) continue;
    if (ended == &wake_)
      do_posted();
    else
      (*std::unique_ptr<Done>(static_cast<Done*>(ended)))(ok && !stopped_);
  }
}

void Loop::post(Work work) {
  const std::lock_guard lock(mutex_);
  if (stopped_) return;
  posted_.push_back(std::move(work));
  if (posted_.size() == 1) wake_.Set(queue(), gpr_inf_past(GPR_CLOCK_MONOTONIC), &wake_);
}

void Loop::do_posted() {
  std::vector<Work> all;
  {
    const std::lock_guard lock(mutex_);
    all.swap(posted_);
  }
  for (const Work& work : all)
    if (!stopped_) work();  // a queue that is shut down takes no operation
}

void Loop::stop() {
  post([this] {
    const std::lock_guard lock(mutex_);
    stopped_ = true;
    queue_->Shutdown();
  });
  thread_.join();
}
}  // namespace settled::rpc
