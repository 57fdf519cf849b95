// The interface of all connectors. A connector translates. It never decides whether to send again, which the
// settlement's actor does, and it never blocks its caller.
#pragma once
#include "connectors/balance_source.hpp"
#include "connectors/holder_source.hpp"
#include "domain/rails/rail.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct HttpResponse;  // connectors/http_client.hpp

/// One call to a bank, for the logs and the metrics.
struct CallRecord {
  std::string connector;
  std::string_view operation;  // a literal: "send", "inquiry", "quote", "health", "statement"
  std::string reference;
  std::string trace_id;
  int attempt = 0;  // of sends only
  Outcome outcome = Outcome::unknown;
  std::string code;
  int http_status = 0;  // 0: no answer
  std::chrono::microseconds duration{0};
  std::string span_id = {};  // what the bank got as the parent of its own work, 16 hex digits; may be empty
  SettlementId settlement = {};
  /// With both bodies, not redacted. Valid only during the call that gets this record; may be null.
  const HttpResponse* exchange = nullptr;
};

class StatementSource;  // connectors/statement_source.hpp

class RailFeed;      // connectors/rail_feed.hpp
struct FileChannel;  // connectors/bank_files/file_connector.hpp

/// What a certification has found out about a setting on which the rail's documents disagree.
struct TriedSetting {
  std::string name, in_use;
  std::vector<std::string> accepted = {};  // the values that the rail takes
};

class Connector {
 public:
  /// Called exactly once per call, from any thread.
  using Done = std::function<void(RailAnswer)>;

  virtual ~Connector() = default;
  virtual std::string_view name() const = 0;
  virtual Capability capability() const = 0;
  /// Sends the payment. What goes to the bank is a function of the stored settlement, so a resend has the
  /// same bytes. Every outcome but not_found is possible. `attempt` counts from 1 and is for the log; the
  /// bank recognises repeats by the reference. If the payment could not be handed over until `not_after`
  /// (microseconds of the steady clock), because our thread stood still, the outcome is not_sent.
  virtual void send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) = 0;
  /// Asks what became of the payment, by our reference, which the bank need not know yet. The circuit breaker
  /// also asks to find out whether the bank is there. Outcomes: accepted, completed, rejected, not_found,
  /// unknown (also when the bank cannot be reached: an inquiry has no effect that could be "not sent").
  virtual void inquire(const SettlementPtr& settlement, Done done) = 0;

  /// An inquiry that is made to learn whether the bank works. A bank with a call for its health is asked that
  /// first.
  virtual void check(const SettlementPtr& settlement, Done done) { inquire(settlement, std::move(done)); }

  /// Null: its bank gives no statements this way. It lives as long as the connector.
  virtual StatementSource* statements() { return nullptr; }
  /// The same for its balance.
  virtual BalanceSource* balances() { return nullptr; }
  /// And for the holders of wallets.
  virtual HolderSource* holders() { return nullptr; }
  /// For an aggregator: the provider at which it would pay this number, or an empty text if it reaches none.
  virtual std::optional<std::string> provider_of(PhoneNumber) const { return std::nullopt; }
  /// For an aggregator: a sentence for each provider that has lately refused payments as such, by a name.
  virtual std::map<std::string, Text> closed_providers() const { return {}; }
  /// Tries each value of such settings with this test order, and moves no money. It blocks.
  virtual std::vector<TriedSetting> try_settings(const SettlementOrder&) { return {}; }
  /// Null: nothing happens on its rail without an order of ours.
  virtual RailFeed* feed() { return nullptr; }
  /// Null: its bank takes no files. It lives as long as the connector.
  virtual const FileChannel* files() const { return nullptr; }
};

}  // namespace settled
