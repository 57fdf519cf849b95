// Messages about connections to banks and their outages. The API asks actors/rails/bank_watch, which asks the
// circuit breakers, the database and the ledger writer.
#pragma once
#include "domain/access/caller.hpp"
#include "domain/rails/breaker.hpp"
#include "domain/rails/connector_hold.hpp"
#include "domain/rails/connector_setup.hpp"
#include "domain/rails/incident.hpp"
#include "domain/settlements/settlement.hpp"
#include "messages/page.hpp"

#include <optional>

namespace settled {

/// Asks for the state of one connection. Answered by actors/rails/circuit_breaker with RailStatus.
struct ReadRail {};
struct RailStatus {
  BreakerState breaker = BreakerState::CLOSED;
  Micros since = 0;  // the breaker has this state; of OPEN: the begin of the outage. 0: since its start
  Micros last_answer_at = 0, failed_at = 0, next_check_at = 0;
  Text failure;                   // what went wrong at `failed_at`
  std::int64_t in_progress = 0;   // payments
  std::int64_t failed_calls = 0;  // of the last minute
  /// Half of the payments of the last minutes were answered within p50_ms, 95 of 100 within p95_ms.
  struct AnswerTimes {
    std::int64_t p50_ms = 0, p95_ms = 0;
  };
  std::optional<AnswerTimes> answer_times;  // nothing: there was no answer
  /// Since then the bank refuses our account, or the TLS handshake fails. 0: it does not.
  Micros locked_out_since = 0;
  std::string lock_out;  // the cause, in the words of the connector
  /// Since then the bank answers inquiries, and takes no payment for `unpaid_banks`. 0: it takes them.
  Micros unpaid_since = 0;
  std::vector<std::string> unpaid_banks;
  /// A CheckRail of that time has no answer, and the bank has answered nothing since. 0: there is none.
  Micros unreached_since = 0;
  bool inquiries_paused = false;  // their own breaker is open
};
/// Asks the bank about this payment now, even if the breaker would wait. Answered by
/// actors/rails/circuit_breaker with RailAnswer.
struct CheckRail {
  SettlementPtr settlement;
};

/// Asks what each bank has of our money. Answered by storage/read/pg_reader with MoneyAtBanks.
struct ReadMoneyAtBanks {};
struct MoneyAtBank {
  std::string connector;
  Sums in_doubt;         // the bank may have paid these
  Micros oldest_at = 0;  // the oldest of them
  Sums waiting;          // the money is held, and nothing is on its way
  Micros first_cut_off = 0;
};
struct MoneyAtBanks {
  std::vector<MoneyAtBank> banks;  // without those that have nothing
  const MoneyAtBank* find(std::string_view connector) const {
    for (const MoneyAtBank& one : banks)
      if (one.connector == connector) return &one;
    return nullptr;
  }
};
/// Asks for a payment about which the bank can be asked: the one that has been in doubt the longest, or else
/// the newest. Answered by storage/read/pg_reader with SettlementFound.
struct ReadPaymentToAsk {
  std::string connector;
};

/// Asks for a page of incidents, newest first. Empty members match everything. Answered by
/// storage/read/pg_reader with IncidentPage.
struct ListIncidents {
  std::string state;  // "open" or "closed"
  std::string connector;
  IncidentId id;
  Uuid before;
  int limit = 50;
};
struct IncidentView {
  Incident incident;
  Sums in_doubt, waiting;  // now; nothing if it is closed
};
using IncidentPage = Page<IncidentView>;

/// A connection has another state, or an outage begins or ends. Each is an event. An outage that begins opens
/// an incident, unless one is open. Sent by actors/rails/bank_watch to ledger/commit/ledger_writer. Answered
/// with IncidentFound: the open incident of this connector; without an id there is none.
struct ReportConnector {
  enum class Outage : std::uint8_t { no_change, begins, ends };
  std::string connector;
  std::string state;  // the new one; empty: no change
  Micros since = 0;
  Outage outage = Outage::no_change;
  Text cause;  // for the incident; empty: no change
};
inline std::string to_string(ReportConnector::Outage outage) {
  return outage == ReportConnector::Outage::begins ? "begins"
         : outage == ReportConnector::Outage::ends ? "ends"
                                                   : "no_change";
}
/// Gives an open incident another owner, or adds a note. Sent by the API to ledger/commit/ledger_writer.
/// Answered with IncidentFound. Refusal: already_resolved.
struct ChangeIncident {
  Caller caller;
  IncidentId id;
  std::optional<std::string> owner;  // empty: nobody
  std::string note;                  // empty: none
};
struct IncidentFound {
  Incident incident;
  Refusal refusal;
};

enum class ConnectorState : std::uint8_t {
  working,
  silent,      // the bank does not answer
  recovering,  // it answers again, and gets payments one by one
  held,        // by people
  not_paying,  // it answers inquiries, but takes no payment: at all, or for some banks behind it
  locked_out,  // it refuses our account, or the TLS handshake fails
};
std::string_view to_string(ConnectorState state);
/// A connection to a bank, as the API shows it.
struct ConnectorView {
  std::string name, type;
  std::vector<std::string> banks;  // those that are paid over it; empty: all others
  std::int64_t room = 0;           // payments that the bank takes at once
  ConnectorState state = ConnectorState::working;
  Micros since = 0;  // 0: since the start
  Text text;         // what people should know; empty if it works
  RailStatus rail;
  MoneyAtBank money;
  Micros first_fails_at = 0;  // when the first order of `money.waiting` expires; 0: none will
  ConnectorHold hold;
  IncidentId incident;  // the open one
  ConnectorSetup setup = {};
};
/// Each of these is answered by actors/rails/bank_watch with ConnectorsFound. Refusal: not_found, which names
/// the connectors that there are.
struct ReadConnectors {
  std::string name;  // empty: all
};
/// Asks the bank at once. The answer comes when the bank has answered, or after two seconds.
struct CheckConnector {
  std::string name;
};
/// Holds or releases a connector. The answer comes when this is durable. Refusals: already_held, not_held.
struct HoldConnector {
  Caller caller;
  std::string name, reason;
  bool hold = true;
};
struct ConnectorsFound {
  std::vector<ConnectorView> connectors;
  Refusal refusal;
};

}  // namespace settled
