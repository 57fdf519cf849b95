// What keeps a house from "all is well". `status`, `doctor`, the inbox and the alerts show one list of these.
#pragma once
#include "domain/money.hpp"
#include "text/text.hpp"
#include "text/time.hpp"

#include <span>
#include <string>
#include <vector>

namespace settled {

enum class Urgency : std::uint8_t {
  page,       // wakes a person
  attention,  // needs a person now, and wakes none
  notice,     // can wait
};
std::string_view to_string(Urgency urgency);

/// The gravest first.
enum class ConcernKind : std::uint8_t {
  not_ready,
  database,
  sends_stopped,
  seals,
  disk,
  secrets,
  stopped_keys,
  unusable_connector,
  rehearsal,
  no_standby,
  no_replica,
  part,
  front,
  stuck_money,
  grave_break,
  shortfall,
  open_break,
  connector,
  in_doubt,
  signatures,
  screening,
  restore_hold,
  lost_transfers,
  webhook_paused,
  netting,
  merchant_overdue,
  hub,
  clock,
  job,
  unread,
  dead_letters,
  merchant_waits,
  suspense,
  funded_by_hand,
  no_cover,
  no_list,
  no_statement,
  one_copy,
  no_backup,
  unsealed,
  renewal,
  delivery,
  calendar
};

struct ConcernRow {
  ConcernKind kind;
  std::string_view name;
  Urgency severity;
  std::string_view section;  // of docs/operate/runbook.md
  Text title, remedy;
};
std::span<const ConcernRow> concern_rows();
const ConcernRow& row_of(ConcernKind kind);

struct Concern {
  ConcernKind kind = ConcernKind::part;
  std::string subject = {};  // tells those of one kind apart
  Text cause = {};
  Micros since = 0;  // 0: its source does not know
  std::int64_t count = 1;
  std::vector<Money> sums = {};

  bool needs_a_person() const { return row_of(kind).severity != Urgency::notice; }
};

}  // namespace settled
