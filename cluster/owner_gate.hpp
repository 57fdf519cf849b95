// The way to this node's own ledger, while it owns it. The ports live longer than the owner's actors. So the
// gate knows each request that it has let through, and can cut all ties between the two.
#pragma once
#include "port/exchange.hpp"

#include <atomic>
#include <shared_mutex>

namespace settled {

/// Thread-safe.
class OwnerGate {
 public:
  void open(std::int64_t term, RequestHandler handle);
  /// False if the gate is closed. Then the request is as it was.
  bool take(Request& request, const Responder& responder);
  /// When it returns, no thread is in `handle`.
  void close();
  /// 0: it is closed.
  std::int64_t term() const { return term_; }

  // For the thread that opens it, about the requests since then.
  int unanswered() const;
  /// Uploads without an answer, and answers that have a rest.
  int open_transfers() const;
  /// Ends streams and long answers, and forgets all that leads to the owner's actors.
  void cut_ties();

 private:
  struct Tie;
  struct Tenure;
  class Watched;

  std::shared_mutex mutex_;
  std::atomic<std::int64_t> term_{0};
  RequestHandler handle_;
  std::shared_ptr<Tenure> tenure_;
};
}  // namespace settled
