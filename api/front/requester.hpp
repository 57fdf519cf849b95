// One request of a client, as the use cases see it. Each front derives its own class, which writes the
// answers in its protocol.
#pragma once
#include "api/access/viewer.hpp"
#include "api/front/backlog.hpp"
#include "messages/settling.hpp"

#include <chrono>
#include <exception>
#include <memory>

namespace settled {

class FrontContext;

/// A client waits for the end of its payment at most so long.
inline constexpr std::chrono::seconds patience_max{60};

/// Why a request has no answer. After each but `busy`, a change may have been recorded.
enum class NoAnswer : std::uint8_t {
  away,          // the actor that knows is not there
  silent,        // it did not answer in time
  unfinished,    // the same for work that may take long, and goes on
  not_recorded,  // the database has refused the change
  busy,          // the request has waited too long for its turn
  fault,         // making the answer threw something
};

class Requester {
 public:
  explicit Requester(Viewer client) : viewer(std::move(client)) {}
  virtual ~Requester() = default;
  Requester(const Requester&) = delete;
  Requester& operator=(const Requester&) = delete;

  /// The front actor calls it, on its own thread.
  virtual void begin(const FrontContext& context) = 0;
  /// The answer to FrontContext::submit: a result for each order.
  virtual void recorded(const FrontContext& context, const Submissions& answer) = 0;
  virtual void decline(Refusal refusal) = 0;
  virtual void fail(NoAnswer why) = 0;

  const Viewer viewer;
  std::shared_ptr<Backlog::Place> place;  // where its orders wait; given up when they are handed on
  Shares::Place of_share;                 // among the waiting requests
};
using RequesterPtr = std::shared_ptr<Requester>;

/// If `make` throws, the client learns of the fault and the actor continues.
template <class Asker, class Make>
void guarded(const std::shared_ptr<Asker>& asker, Make make) {
  try {
    make();
  } catch (const std::exception&) {
    asker->fail(NoAnswer::fault);
  }
}

/// An id that the client may not see is answered like one that does not exist.
inline Refusal not_found(Text detail, Text allowed = {}) {
  return {Errc::not_found, "path:id", std::move(detail), std::move(allowed)};
}

}  // namespace settled
