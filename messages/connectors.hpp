// Messages about the settings of connectors, their exchanges and their certification. The API sends them.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/rails/exchange.hpp"
#include "domain/refusal.hpp"
#include "messages/page.hpp"
#include "messages/transport/interface.hpp"

namespace settled {

/// Finds everything that is wrong with a change, before it is proposed. It reads the secrets, and calls no
/// bank.
struct CheckConnectorChange {
  enum class Kind : std::uint8_t { add, replace, remove };
  Kind kind = Kind::add;
  std::string name;
  std::string value = {};  // of its record
};
/// The answer comes when the rails are as the records say.
struct FollowRecords {};
/// Closes the breakers of a connector, after an event has recorded it.
struct ResetCircuit {
  Caller caller;
  std::string name;  // empty: all
  std::string reason;
};
struct ManagerAnswer {
  std::vector<Refusal> refusals;  // empty: it was done
};

/// Checks a new connector, and logs in at its bank without moving money.
struct TestConnector {
  std::string name, value;
};
struct ConnectorTested {
  enum class Outcome : std::uint8_t { works, fails, untested };
  Outcome outcome = Outcome::untested;
  Text text = {};
  std::vector<Refusal> refusals = {};  // of its settings
};

struct ReadConnectorTypes {};
/// A document that the API shows as it is.
struct ConnectorDocument {
  std::string json;
  Refusal refusal = {};
};

/// runtime/rails/connector_manager: starts, replaces and drains the rails.
using ConnectorManagerActor = caf::typed_actor<caf::replies_to<CheckConnectorChange>::with<ManagerAnswer>,
                                               caf::replies_to<TestConnector>::with<ConnectorTested>,
                                               caf::replies_to<FollowRecords>::with<ManagerAnswer>,
                                               caf::replies_to<ResetCircuit>::with<ManagerAnswer>,
                                               caf::replies_to<ReadConnectorTypes>::with<ConnectorDocument>>;

/// The answer is the report. Empty members are chosen to fit the connector.
struct CertifyConnector {
  Caller caller;
  std::string name;
  std::string bank, from_bank, payee, amount, currency;
  std::string account = {};  // ours, at a bank that takes files
};

/// runtime/rails/certifier: makes test payments over one connector at a time.
using CertifierActor = caf::typed_actor<caf::replies_to<CertifyConnector>::with<ConnectorDocument>>;

/// Newest first. Refusal: not_found. A removed connector still has its exchanges.
struct ListExchanges {
  std::string connector;
  std::int64_t before = 0;  // 0: from the newest on
  int limit = 50;
};
struct ExchangePage : Page<BankExchange, std::int64_t> {
  Refusal refusal = {};
};

/// Of the last day, and of at most `calls_max` calls.
struct SumExchanges {
  static constexpr int calls_max = 10'000;
  std::string connector;
};
struct ExchangeSums {
  struct Operation {
    std::string name;
    std::int64_t calls = 0, failures = 0;
    Micros since = 0, p50 = 0, p95 = 0;
  };
  std::vector<Operation> operations;
};

/// The newest report. Refusal: not_found.
struct ReadCertification {
  std::string connector;
};

/// storage/connectors/pg_exchange_log: writes and reads the log of exchanges.
using ExchangeLogActor = caf::typed_actor<caf::replies_to<ListExchanges>::with<ExchangePage>,
                                          caf::replies_to<SumExchanges>::with<ExchangeSums>,
                                          caf::replies_to<ReadCertification>::with<ConnectorDocument>>;
}  // namespace settled
