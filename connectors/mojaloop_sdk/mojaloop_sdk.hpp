// The connector "mojaloop_sdk": payments over a Mojaloop scheme, to wallets at every house that takes part.
// It speaks to our own SDK scheme adapter (outbound API v2), which runs beside us.
//
// The SDK makes the id of a transfer, and finds a transfer by this id only. It has no idempotency key. So the
// ledger records the id before money can move, and each settlement is sent twice:
//
//   send 1    POST /transfers ──► found: not_sent, with the id as bank_reference, which the ledger records
//
//   send 2    PUT acceptParty ──► quoted ──► PUT acceptQuote ──► COMMITTED: completed
//                                   │                     │
//                                   ▼                     ▼
//              other amount, fee too high: rejected     no clear answer: unknown
//                                                         │
//   inquiry   GET /transfers/{id} ◄───────────────────────┘
//               COMMITTED, SETTLED: completed   RESERVED: accepted   ABORTED: rejected   3208: not_found
//
// After `kill -9`:
//   before send 2 is recorded   Nothing has moved. The next process does not know the found transfer, never
//                               accepts it, and begins a new one.
//   after that                  The quote may have been accepted. The hub is asked by the recorded id.
//
// A transfer is dead, so that the settlement may get a new one, if the hub does not know its id (3208), and
// still does not know it when the transfer would have expired. An SDK that accepts quotes by itself works as
// well, but a payment whose first answer is lost then needs a person.
// docs/decisions/rails.md has the reasons.
#pragma once
#include "connectors/connector_type.hpp"
#include "connectors/mojaloop_sdk/sdk_answer.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct MojaloopSdkSettings {
  std::string name = "mojaloop_sdk";
  std::string base_url;  // without a slash at its end
  QuoteRules quotes;
  bool waits_for_acceptance = false;  // known from the start; otherwise its first answer shows it
  std::chrono::seconds expiry{60};
  /// For a whole send. The SDK waits 30 s for each answer of the scheme, and a send may need two.
  std::chrono::milliseconds send_max{70'000};
  std::chrono::milliseconds inquiry_max{35'000};
  Capability capability{false, true, std::chrono::milliseconds(90'000)};
  std::function<void(const CallRecord&)> on_call;  // may be empty; called on the client's thread
  Secret inbound_token = {}, cache_url = {};
};

class MojaloopSdk final : public Connector, public HolderSource {
 public:
  MojaloopSdk(MojaloopSdkSettings settings, std::shared_ptr<HttpClient> client);
  ~MojaloopSdk() override;

  std::string_view name() const override;
  Capability capability() const override;
  void send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) override;
  void inquire(const SettlementPtr& settlement, Done done) override;
  HolderSource* holders() override { return this; }
  void ask_holder(const Party& wallet, Told told) override;

  /// The body of POST /transfers: a function of the order alone.
  static std::string encode_order(const Settlement& settlement);

 private:
  struct Line;
  std::shared_ptr<Line> line_;  // shared with calls that outlive the connector
  std::shared_ptr<HttpClient> client_;
};

/// For connectors/registry.cpp.
ConnectorType mojaloop_sdk_type();

}  // namespace settled
