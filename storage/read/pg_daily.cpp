#include "storage/read/pg_daily.hpp"

#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/rows/pg_kept_sums.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_sums.hpp"
#include "text/json/json_value.hpp"

#include <pqxx/pqxx>

#include <stdexcept>

namespace settled {
namespace {
constexpr int days_max = 31;

/// {sums}: those of the settlements that ended on the day, from {from} to {to}, or are open. A settlement
/// stands under the bank or operator where our money moved, with the amount that moved there. So the sums can
/// be compared with the entries.
constexpr const char* report_as_json = R"(
with sums as (
  select bank, connector, flow, kind::text, currency, case outcome when 'completed' then 'CONFIRMED' else upper(outcome) end as state,
         sum(count) as count, sum(moved) as amount, sum(fees) as fees
  from ({sums}) sums group by 1, 2, 3, 4, 5, 6),
-- Kept sums name only the banks of nostros.
ended as (
  select coalesce(case when flow::text = 'payout_slice' and connector <> '' then (
           select (select bank from accounts where id = s.credit_account) from settlement_transactions s
           where s.payout < {last_id} and s.connector = sums.connector order by s.payout desc limit 1) end, bank) as at,
         kind, currency, state, count, amount, fees
  from sums),
came_back as (
  select coalesce((select bank from accounts where id in (s.debit_account, s.credit_account) and kind in ('nostro','treasury') limit 1), ''),
         s.kind::text, s.currency, back.state, 1, back.amount, case back.state when 'COMPENSATED' then -s.fee else 0 end
  from (select settlement_id, 'RETURNED' as state, sum(amount) as amount from payment_facts
        where kind = 'credited' and at >= {from} and at < {to} group by 1 having sum(amount) <> 0
        union all
        select settlement_id, 'COMPENSATED', amount from compensation_transactions where at >= {from} and at < {to}) back,
       lateral (select * from settlement_transactions where id = back.settlement_id offset 0) s),
payments as (
  select at, kind, currency, state, sum(count) as count, sum(amount) as amount, sum(fees) as fees
  from (table ended union all table came_back) parts group by 1, 2, 3, 4),
days as (
  select *, coalesce((select balance_after from ledger_entries where account_id = a.id and version = before), 0) as opening,
            coalesce((select balance_after from ledger_entries where account_id = a.id and version = last), 0) as closing
  from (select id, bank, currency, version_before(id, version, {from}) as before, version_before(id, version, {to}) as last
        from accounts where kind = 'nostro' or kind = 'treasury' offset 0) a),
kept as (
  select account_id as id, max(last_version) as last, sum(came_in) as came_in, sum(went_out) as went_out, sum(other) as other
  from seal_movements where minute >= {from} and minute < {to} group by 1),
not_kept as (
  select id as account_id, coalesce(kept.last, before) as version_before, days.last as version from days left join kept using (id)),
moved as (
  select id, sum(came_in) as came_in, sum(went_out) as went_out, sum(other) as other
  from (select id, came_in, went_out, other from kept
        union all select account_id, came_in, went_out, other from ({movements}) counted) parts
  group by 1),
money as (
  select days.bank as at, days.currency, sum(opening) as opening, coalesce(sum(came_in), 0) as came_in,
         coalesce(sum(went_out), 0) as went_out, coalesce(sum(other), 0) as other, sum(closing) as closing
  from days left join moved on moved.id = days.id group by 1, 2),
compared as (
  select m.*, m.came_in = coalesce(sum(p.amount) filter (where p.kind = 'collection'), 0)
              and m.went_out = coalesce(sum(p.amount) filter (where p.kind <> 'collection'), 0) as agrees
  from money m
  left join payments p on p.at = m.at and p.currency = m.currency and p.state = 'CONFIRMED'
  group by m.at, m.currency, m.opening, m.came_in, m.went_out, m.other, m.closing)
select json_build_object(
  'payments', coalesce((select json_agg(p order by at, currency, kind, state) from payments p), '[]'),
  'accounts', coalesce((select json_agg(c order by at, currency) from compared c), '[]'))::text)";

constexpr const char* open_on_the_day = R"((
  select * from settlement_transactions
  where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and created_at < {to}))";

void put(std::string& sql, std::string_view slot, const std::string& value) {
  for (auto at = sql.find(slot); at != sql.npos; at = sql.find(slot, at + value.size()))
    sql.replace(at, slot.size(), value);
}

std::string make_report(pqxx::transaction_base& tx, Micros from, Micros to) {
  std::string sql = report_as_json;
  put(sql, "{sums}",
      sums_between(tx, SumsBy::end, from, to) + " union all " + sums_by_minute(open_on_the_day));
  put(sql, "{movements}", movements_by_minute("not_kept"));
  put(sql, "{last_id}", id_at(to + 1'000));
  put(sql, "{to}", moment(to));
  put(sql, "{from}", moment(from));

  return tx.exec1(sql)[0].c_str();
}

/// The report's members without the day. REQUIRES: `make_report` has written the text.
DayReport report_from(const std::string& text) {
  const auto json = json_value_from(text);
  ensure(json && json->member("payments") && json->member("accounts"), "a report has these members");
  const auto word = [](const JsonValue& row, std::string_view name) -> const std::string& {
    const JsonValue* found = row.member(name);
    ensure(found != nullptr, "a row of the report has this member");
    return found->text;
  };
  const auto currency_of = [&](const JsonValue& row) {
    const auto currency = currency_from(word(row, "currency"));
    ensure(static_cast<bool>(currency), "a recorded currency is one that we know");
    return *currency;
  };
  DayReport report;
  for (const JsonValue& row : json->member("payments")->below) {
    const Currency currency = currency_of(row);
    report.payments.push_back({.at = word(row, "at"),
                               .kind = word(row, "kind"),
                               .state = word(row, "state"),
                               .currency = currency,
                               .count = std::stoll(word(row, "count")),
                               .amount = decimal(word(row, "amount"), currency),
                               .fees = decimal(word(row, "fees"), currency)});
  }
  for (const JsonValue& row : json->member("accounts")->below) {
    const Currency currency = currency_of(row);
    const auto amount = [&](std::string_view name) { return decimal(word(row, name), currency); };
    report.accounts.push_back({.at = word(row, "at"),
                               .currency = currency,
                               .opening = amount("opening"),
                               .came_in = amount("came_in"),
                               .went_out = amount("went_out"),
                               .other = amount("other"),
                               .closing = amount("closing"),
                               .agrees = word(row, "agrees") == "true"});
  }
  return report;
}

bool known_zone(pqxx::transaction_base& tx, const std::string& zone) {
  return zone == "UTC" ||
         tx.exec_params1("select exists (select from pg_timezone_names where name = $1)", zone)[0].as<bool>();
}

/// When the day begins in this zone.
Micros midnight(pqxx::transaction_base& tx, const std::string& date, const std::string& zone,
                int days_later = 0) {
  return tx
      .exec_params1(
          "select (extract(epoch from ($1::date + $2::int)::timestamp at time zone $3::text) * "
          "1000000)::bigint",
          date, days_later, zone)[0]
      .as<std::int64_t>();
}

std::int64_t keep_days_of(pqxx::transaction_base& tx, const std::string& zone, Micros until) {
  if (!known_zone(tx, zone)) throw std::runtime_error("there is no time zone \"" + zone + '"');
  // Without a report, it begins with the last day that has ended.
  const auto days = tx.exec_params(R"(
    with today as (select (to_timestamp($2::bigint / 1000000) at time zone $1::text)::date as day)
    select d::date::text from today, generate_series(
      greatest(coalesce((select max(date) + 1 from daily_reports where zone = $1), day - 1), day - $3::int)::timestamp,
      (day - 1)::timestamp, interval '1 day') d)",
                                   zone, until, days_max);
  for (const auto& row : days) {
    const std::string date = row[0].c_str();
    tx.exec_params(
        "insert into daily_reports (zone, date, report) values ($1, $2::date, $3) on conflict do nothing",
        zone, date, make_report(tx, midnight(tx, date, zone), midnight(tx, date, zone, 1)));
  }
  return static_cast<std::int64_t>(days.size());
}
}  // namespace

DayReport read_day(pqxx::transaction_base& tx, const ReadDay& q) {
  if (!known_zone(tx, q.zone)) return {.known_zone = false};
  const Micros from = midnight(tx, q.date, q.zone), to = midnight(tx, q.date, q.zone, 1);
  const auto kept = tx.exec_params(
      "select report, kept_at from daily_reports where zone = $1 and date = $2::date", q.zone, q.date);
  if (kept.empty() && from <= end_of_archive(tx).at) throw InArchive();
  auto report = report_from(kept.empty() ? make_report(tx, from, to) : kept[0][0].c_str());
  report.from = from;
  report.to = to;
  if (!kept.empty()) report.kept_at = micros_from(kept[0][1].c_str());
  return report;
}

Count keep_days(pqxx::transaction_base& tx, const KeepDays& q) {
  Count kept;
  for (const std::string& zone : q.zones) kept.value += keep_days_of(tx, zone, q.until);
  return kept;
}
}  // namespace settled
