#include "storage/rows/pg_event.hpp"

#include "domain/ids.hpp"

#include <pqxx/pqxx>

namespace settled {
const char* const event_columns =
    "stream, seq, (extract(epoch from at) * 1000000)::bigint, kind, subject, payload from events ";

/// Of the event's subject, with a blank before and after each.
const char* const event_columns_with_banks = R"(
    stream, seq, (extract(epoch from at) * 1000000)::bigint, kind, subject, payload,
    coalesce((select format(' %s %s @%s @%s ', from_bank, case when payout is null then to_bank end, owner,
                            case when events.kind = 'settlement.completed' then payee_owner end)
              from settlement_transactions s where s.id = subject),
             (select case when a.kind = 'vostro' then ' ' || bank || ' ' when owner <> '' then ' @' || owner || ' ' end
              from accounts a where a.id = subject), '')
    from events )";

EventView event_from_row(const pqxx::row& row) {
  EventView event{.stream = row[0].as<int>(),
                  .seq = row[1].as<std::int64_t>(),
                  .at = row[2].as<std::int64_t>(),
                  .kind = row[3].c_str(),
                  .payload = row[5].c_str()};
  const bool of_operators = !event.kind.starts_with("settlement.") && !event.kind.starts_with("account.");
  if (row.size() > 6 && !of_operators) event.banks = row[6].c_str();
  // Old versions wrote this kind. The hash covers it, so it stays.
  if (event.kind == "settlement->waiting") event.kind = "settlement.waiting";
  const Uuid subject = uuid_from(row[4].c_str()).value();
  event.subject = event.kind.starts_with("account.")   ? AccountId{subject}.text()
                  : event.kind.starts_with("netting.") ? JournalId{subject}.text()
                  : subject                            ? SettlementId{subject}.text()
                                                       : std::string();
  return event;
}
}  // namespace settled
