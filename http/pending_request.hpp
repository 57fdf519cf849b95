// One request on its way through the front actor: what is to be done for it, and how it is answered.
#pragma once
#include "api/front/requester.hpp"
#include "api/front/shared_front.hpp"
#include "http/front/replays.hpp"
#include "http/list_part.hpp"
#include "http/problem.hpp"
#include "http/routes.hpp"
#include "messages/settling.hpp"
#include "port/exchange.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace settled {

/// The orders of one request. `elements` tells which of a batch's orders were well formed, in the batch's
/// order.
struct NewOrders {
  SubmitSettlements orders;
  ReplayKey key;                     // of a single order
  std::shared_ptr<Replays> replays;  // keeps its receipt
  std::optional<std::chrono::seconds> wait;
  bool batch = false;
  std::vector<std::vector<Refusal>> elements;  // of a batch: empty = the next of `orders`
  /// How a single order is answered; null: with the receipt of a settlement.
  Response (*answer)(const Submission& submission, const PendingRequest& asker) = nullptr;
  /// In its place, for an answer that needs other actors.
  void (*reply)(FrontContext context, const PendingPtr& asker, const Submission& submission) = nullptr;
  /// For a client that must not read the ledger's own words.
  Refusal (*reword)(Errc refused) = nullptr;
  /// Asks other actors for what the orders lack, and then calls `begin` again.
  Task complete = nullptr;
};

class PendingRequest final : public Requester, public std::enable_shared_from_this<PendingRequest> {
 public:
  /// REQUIRES: the request passed the gate.
  PendingRequest(const Request& request, Responder responder,
                 std::shared_ptr<std::atomic<std::size_t>> pending, OnRequest on_request);
  /// For the next piece of the answer to `before`.
  PendingRequest(const PendingRequest& before, Responder responder);
  /// Without an answer, the client learns that the outcome is unknown: the front actor has failed.
  ~PendingRequest() override;

  void begin(const FrontContext& context) override;
  void recorded(const FrontContext& context, const Submissions& answer) override;
  void decline(Refusal refusal) override;
  void fail(NoAnswer why) override;

  void answer(Response response);
  /// A Response::rest that runs `next` at the front.
  std::function<void(Responder)> continued(const FrontContext& context, Task next);
  void refuse(const Problem& problem);
  StreamWriter stream(Response head, StreamEvents events);
  void seen(int status) const;

  const Route& route;
  Lang lang = Lang::en;
  ListPart part;                    // of a Route::whole_list
  Task task;                        // either this
  std::optional<NewOrders> orders;  // or these
  /// Sees each refusal, and may return another answer in its place.
  std::function<std::optional<Response>(const Problem&)> on_refusal;

 private:
  Responder responder_;
  std::atomic<bool> answered_{false};
  std::shared_ptr<std::atomic<std::size_t>> pending_;
  OnRequest on_request_;
  std::string method_, request_id_, trace_id_, caller_, peer_, traceparent_;
  std::chrono::steady_clock::time_point received_at_;
};

}  // namespace settled
