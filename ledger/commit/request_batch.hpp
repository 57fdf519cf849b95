// Requests on their way through the ledger writer: they are decided together, become durable together, and
// are answered then.
#pragma once
#include "ledger/commit/ledger_store.hpp"
#include "ledger/state/ledger_batch.hpp"
#include "messages/operating.hpp"

#include <boost/unordered/unordered_flat_map.hpp>
#include <caf/error.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace settled {
class Decider;

/// One request and where its answer goes. Its client waits without a time limit, so it always gets an answer:
/// at the latest an error, when the request is destroyed.
class QueuedRequest {
 public:
  QueuedRequest() = default;
  QueuedRequest(const QueuedRequest&) = delete;
  QueuedRequest& operator=(const QueuedRequest&) = delete;
  virtual ~QueuedRequest() = default;

  /// Keeps the answer for later. Returns false if the request has to wait for the next batch.
  virtual bool decide(Decider& decider) = 0;
  /// Sends the answer of the last decision.
  /// REQUIRES: the decision is durable.
  virtual void answer() = 0;
  virtual void fail(const caf::error& why) = 0;

  const std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
  /// The orders that it brings; null: it is a request of another kind.
  OpenSettlements* orders = nullptr;
  /// Can it be decided while earlier batches are being written? Most requests cannot: they look up rows that
  /// may still be on their way to the database.
  bool decided_while_writing = false;
};
using QueuedRequests = std::vector<std::unique_ptr<QueuedRequest>>;

/// The idempotency key of an order. Refers to the text of its request.
struct ClientKey {
  std::string_view client, key;
  bool operator==(const ClientKey&) const = default;
};
struct ClientKeyHash {
  std::size_t operator()(const ClientKey& x) const noexcept {
    return std::hash<std::string_view>{}(x.client) * 31 + std::hash<std::string_view>{}(x.key);
  }
};

struct RequestBatch {
  explicit RequestBatch(QueuedRequests taken = {}) : requests(std::move(taken)) {
    if (!requests.empty()) oldest = requests.front()->since;
  }

  QueuedRequests requests;
  LedgerBatch rows;  // of all decisions

  // What the decisions on later batches need until this one is durable.
  boost::unordered_flat_map<ClientKey, std::size_t, ClientKeyHash> opened;        // place in `rows.opened`
  boost::unordered_flat_map<ObligationKey, std::size_t, ObligationKeyHash> paid;  // the same, by obligation
  std::unordered_multimap<std::string_view, std::size_t> may_be_equal;            // the same, by reference
  std::unordered_set<SettlementId> stepped;                                       // settlements that it moves

  const std::chrono::steady_clock::time_point started = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point oldest = started;  // when its oldest request came in

  /// Orders and steps.
  std::size_t size() const { return rows.opened.size() + rows.changed.size(); }
  const OpenedRow* opened_under(const ClientKey& key) const {
    const auto at = opened.find(key);
    return at == opened.end() ? nullptr : &rows.opened.at(at->second);
  }
  const OpenedRow* payment_for(const ObligationKey& obligation) const {
    const auto at = paid.find(obligation);
    return at == paid.end() ? nullptr : &rows.opened.at(at->second);
  }
};

}  // namespace settled
