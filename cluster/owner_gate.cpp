#include "cluster/owner_gate.hpp"

#include <mutex>

namespace settled {

/// What a port may call after the first answer.
struct OwnerGate::Tie {
  std::recursive_mutex mutex;
  StreamEvents events;
  std::function<void(Responder)> rest;
  std::weak_ptr<StreamSink> sink;

  void tell(std::function<void()> StreamEvents::*event) {
    const std::lock_guard lock(mutex);
    if (events.*event) (events.*event)();
  }
  void cut() {
    std::unique_lock lock(mutex);
    events = {};
    rest = nullptr;
    lock.unlock();
    if (const auto open = sink.lock()) open->close();
  }
};

struct OwnerGate::Tenure {
  std::atomic<int> unanswered{0}, transfers{0};
  const std::shared_ptr<void> download = std::make_shared<bool>();  // each one has a copy
  std::mutex mutex;
  std::vector<std::weak_ptr<Tie>> ties;
  bool over = false;

  void keep(const std::shared_ptr<Tie>& tie) {
    std::unique_lock lock(mutex);
    std::erase_if(ties, [](const auto& one) { return one.expired(); });
    if (!over) return ties.push_back(tie);
    lock.unlock();
    tie->cut();
  }
};

class OwnerGate::Watched final : public Exchange {
 public:
  Watched(std::shared_ptr<Tenure> tenure, const Responder& responder, bool transfer)
      : tenure_(std::move(tenure)), next_(responder.exchange()), transfer_(transfer) {
    ++tenure_->unanswered;
    if (transfer_) ++tenure_->transfers;
  }
  ~Watched() override { count_answer(); }

  bool answer(Response response) override {
    if (response.rest) response.rest = tied(std::move(response.rest));
    count_answer();
    return next_->answer(std::move(response));
  }

  std::shared_ptr<StreamSink> stream(Response head, StreamEvents events) override {
    const auto tie = std::make_shared<Tie>();
    tie->events = std::move(events);
    auto sink = next_->stream(std::move(head), {[tie] { tie->tell(&StreamEvents::on_drained); },
                                                [tie] { tie->tell(&StreamEvents::on_closed); }});
    tie->sink = sink;
    tenure_->keep(tie);
    count_answer();
    return sink;
  }

 private:
  std::function<void(Responder)> tied(std::function<void(Responder)> rest) {
    const auto tie = std::make_shared<Tie>();
    tie->rest = std::move(rest);
    tenure_->keep(tie);
    return [tie, tenure = tenure_, counted = tenure_->download](const Responder& responder) {
      const std::lock_guard lock(tie->mutex);
      if (tie->rest) tie->rest(Responder(std::make_shared<Watched>(tenure, responder, true)));
    };
  }

  void count_answer() {
    if (answered_.exchange(true)) return;
    --tenure_->unanswered;
    if (transfer_) --tenure_->transfers;
  }

  const std::shared_ptr<Tenure> tenure_;
  const std::shared_ptr<Exchange> next_;
  const bool transfer_;
  std::atomic<bool> answered_{false};
};

void OwnerGate::open(std::int64_t term, RequestHandler handle) {
  const std::lock_guard lock(mutex_);
  handle_ = std::move(handle);
  tenure_ = std::make_shared<Tenure>();
  term_ = term;
}

bool OwnerGate::take(Request& request, const Responder& responder) {
  if (term_ == 0) return false;  // so that new requests cannot keep `close` from its lock
  const std::shared_lock lock(mutex_);
  if (!handle_) return false;
  Responder watched(std::make_shared<Watched>(tenure_, responder, request.takes_file));
  try {
    handle_(std::move(request), std::move(watched));
  } catch (const std::exception&) {
    // The responder is dropped, which gives its client an error.
  }
  return true;
}

void OwnerGate::close() {
  term_ = 0;
  const std::lock_guard lock(mutex_);
  handle_ = nullptr;
}

int OwnerGate::unanswered() const { return tenure_->unanswered; }
int OwnerGate::open_transfers() const {
  return tenure_->transfers + static_cast<int>(tenure_->download.use_count()) - 1;
}

void OwnerGate::cut_ties() {
  std::unique_lock lock(tenure_->mutex);
  tenure_->over = true;
  const auto ties = std::move(tenure_->ties);
  lock.unlock();
  for (const auto& one : ties)
    if (const auto tie = one.lock()) tie->cut();
}
}  // namespace settled
