#include "storage/webhooks/pg_client_events.hpp"

#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "storage/books/pg_netting_runs.hpp"
#include "storage/bulk/pg_bulk_rows.hpp"
#include "storage/hub/pg_hub.hpp"
#include "storage/payouts/pg_payout_reader.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/read/pg_payments.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/whole_number.hpp"

#include <set>

namespace settled {
namespace {
// A payout ends with the last event that ends one of its slices. One statement sees all of them at one
// moment.
constexpr const char* events_with_facts = R"(
  select e.seq, encode(substr(e.hash, 1, 16), 'hex')::uuid, e.at, e.kind, case when s.id is null then e.payload end,
         coalesce(s.payout, e.subject), s.flow, s.from_bank, s.to_bank, s.owner, s.payee_owner,
         e.kind <> 'settlement.completed'
           and exists (select from settlement_transactions next where next.parent = s.id and next.kind = s.kind offset 0),
         s.failure_code = 'booked_elsewhere', slices.*
  from events e
  left join lateral (select id, payout, flow, kind, from_bank, to_bank, owner, payee_owner, failure_code
                     from settlement_transactions where id = e.subject offset 0) s on true
  cross join lateral (
    select bool_and(o.finalized_at is not null and not exists (
             select from events later where later.subject = o.id and later.seq > e.seq
               and later.kind in ('settlement.completed','settlement.failed','settlement.rolled_back') offset 0)),
           bool_or(paid),
           bool_or(not paid and not exists (select from settlement_transactions next where next.parent = o.id offset 0)),
           bool_or(o.id = s.id and not paid), bool_or(paid and rest < o.amount)
    from (select * from settlement_transactions where payout = s.payout
          union all select * from settlement_transactions
          where id = s.id and s.payout is null and e.kind not in ('settlement.completed','settlement.failed','settlement.rolled_back')) o,
         -- What the payee had after this event. The event of a release's return does not say it.
         lateral (select coalesce((
                    select case told.kind when 'settlement.completed' then o.amount
                                          else (told.payload::json ->> 'rest_minor')::bigint end
                    from (select * from events where subject = o.id offset 0) told
                    where told.seq <= e.seq and told.kind in ('settlement.completed','settlement.returned',
                                                              'settlement.return_undone','settlement.compensated')
                    order by told.seq desc limit 1), 0)) as by_then(rest),
         lateral (select rest > 0) as still(paid)) slices
  where e.stream = 0 and e.seq > $1 and e.seq <= $2
    and (e.kind in ('settlement.completed','settlement.failed','settlement.rolled_back','settlement.compensated','settlement.returned',
                    'settlement.return_undone')
         or e.kind like 'bulk.%' or e.kind like 'hub.%' or e.kind like 'merchant.%' or e.kind like 'netting.%')
  order by e.seq)";
namespace fact {
enum : int {
  seq,
  hash,
  at,
  kind,
  payload,
  subject,
  flow,
  from_bank,
  to_bank,
  owner,
  payee_owner,
  tried_elsewhere,
  booked_elsewhere,
  ends_payout,
  some_paid,
  some_unpaid,
  all_back,
  some_back
};
}

void describe_settlement_event(const pqxx::row& row, LoggedEvent& one) {
  const auto is = [&](int column) { return row[column].as<bool>(false); };
  const auto text = [&](int column) { return row[column].c_str(); };
  const SettlementEnd end{text(fact::kind),          flow_from(text(fact::flow)).value(),
                          is(fact::tried_elsewhere), is(fact::booked_elsewhere),
                          is(fact::ends_payout),     is(fact::some_paid),
                          is(fact::some_unpaid),     is(fact::all_back),
                          is(fact::some_back)};
  const Uuid id = uuid_in(row[int{fact::subject}]);
  one.event.type = client_event_type(end);
  one.event.subject = end.flow == Flow::payout_slice ? PayoutId{id}.text() : SettlementId{id}.text();
  if (row_of(end.flow).carrier == Carrier::banks) {
    one.parties = {std::string(text(fact::from_bank)), std::string(text(fact::to_bank))};
    return;
  }
  one.parties.emplace_back("@").append(text(fact::owner));
  if (end.kind == "settlement.completed") one.parties.emplace_back("@").append(text(fact::payee_owner));
}

/// Of a file of payments, of a merchant, of a netting, or of a settlement of the hub.
void describe_other_event(pqxx::work& tx, const pqxx::row& row, LoggedEvent& one) {
  const std::string kind = row[int{fact::kind}].c_str();
  const bool of_hub = kind.starts_with("hub.");
  const auto type = of_hub ? "hub_settlement" + kind.substr(kind.find('.')) : kind;
  if (!is_event_pattern(type)) return;
  one.event.type = type;
  if (kind.starts_with("netting.")) {
    const JournalId netting{uuid_in(row[int{fact::subject}])};
    one.event.subject = netting.text();
    std::set<std::string> banks;
    for (const auto run = read_any_netting(tx, netting).value_or(NettingRun{});
         const Obligation& owed : run.obligations)
      banks.insert({owed.from, owed.to});
    one.parties.assign(banks.begin(), banks.end());
    return;
  }
  if (kind.starts_with("merchant.")) {
    const auto payload = json_value_from(row[int{fact::payload}].c_str()).value();
    one.event.subject = text_of(payload, "account");
    one.parties = {'@' + text_of(payload, "merchant")};
    return;
  }
  one.event.subject = text_of(json_value_from(row[int{fact::payload}].c_str()).value_or(JsonValue{}),
                              of_hub ? "hub_settlement" : "job");
  if (of_hub)
    for (const auto& name :
         tx.exec_params("select '#' || name from hub_accounts where settlement = $1", one.event.subject))
      one.parties.emplace_back(name[0].c_str());
}

using ObjectsBySubject = std::unordered_map<std::string, EventObject>;

void read_settlement_objects(pqxx::work& tx, PgArray& ids, ObjectsBySubject& found) {
  static const std::string query =
      "select " + settlement_columns + R"(, case when parent is null then id else (
    with recursive up(id, parent) as (select t.id, t.parent union all
                                      select s.id, s.parent from up join settlement_transactions s on s.id = up.parent)
    select id from up where parent is null) end as first
  from settlement_transactions t where id = any($1::uuid[]))";
  std::set<Uuid> payments;
  for (const auto& row : tx.exec_params(query, pqxx::binarystring(ids.bytes()))) {
    Settlement s = settlement_from_row(row);
    if (at_operators(s.order) && s.order.flow != Flow::to_another_house)
      payments.insert(uuid_in(row["first"]));
    else if (auto subject = s.id.text(); !found.contains(subject))
      found.emplace(std::move(subject), std::move(s));
  }
  if (payments.empty()) return;
  for (const PaymentView& payment : whole_payments(tx, {payments.begin(), payments.end()}))
    for (const Settlement& leg : payment.legs) found.emplace(leg.id.text(), payment);
}
}  // namespace

std::int64_t read_end_of_log(pqxx::work& tx) {
  return tx.exec1("select coalesce(max(last_seq), 0) from ledger_writers")[0].as<std::int64_t>();
}

std::vector<LoggedEvent> read_client_events(pqxx::work& tx, std::int64_t after, std::int64_t until) {
  std::vector<LoggedEvent> events;
  for (const auto& row : tx.exec_params(events_with_facts, after, until)) {
    const auto field = [&](int column) { return row[column]; };
    LoggedEvent one{{.id = {uuid_in(field(fact::hash))}, .at = micros_from(field(fact::at).c_str())},
                    field(fact::seq).as<std::int64_t>()};
    if (field(fact::flow).is_null())
      describe_other_event(tx, row, one);
    else
      describe_settlement_event(row, one);
    if (!one.event.type.empty()) events.push_back(std::move(one));
  }
  return events;
}

std::vector<EventObject> read_event_objects(pqxx::work& tx, const std::vector<ClientEvent>& events,
                                            const HubPolicy& policy) {
  ObjectsBySubject found;
  PgArray settlements(PgArray::Of::uuid);
  std::vector<Uuid> payouts;
  for (const ClientEvent& event : events) {
    if (const auto id = SettlementId::from(event.subject)) settlements.uuid(id->uuid);
    if (const auto id = PayoutId::from(event.subject)) payouts.push_back(id->uuid);
    if (const auto id = BulkId::from(event.subject); id && !found.contains(event.subject))
      if (auto job = read_bulk_job(tx, *id)) found.emplace(event.subject, view_bulk_job(tx, std::move(*job)));
    if (const auto id = JournalId::from(event.subject); id && !found.contains(event.subject))
      if (auto run = read_any_netting(tx, *id)) found.emplace(event.subject, std::move(*run));
    if (const auto number = whole_number_in<std::int64_t>(event.subject))
      if (auto one = read_hub_case(tx, *number))
        found.emplace(event.subject, HubCaseView{std::move(*one), policy});
  }
  if (settlements.size() > 0) read_settlement_objects(tx, settlements, found);
  if (!payouts.empty())
    for (const PayoutView& payout : read_payouts(tx, payouts))
      found.emplace(payout.front().settlement().order.payout.id.text(), payout);

  std::vector<EventObject> objects;
  objects.reserve(events.size());
  for (const ClientEvent& event : events) objects.push_back(found[event.subject]);
  return objects;
}
}  // namespace settled
