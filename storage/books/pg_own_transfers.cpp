#include "storage/books/pg_own_transfers.hpp"

#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_planned_once.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_items.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
constexpr const char* with_settlement =
    "own_transfers t, lateral (select * from settlement_transactions where id = t.id offset 0) s";
/// The same as OwnTransfer::committed.
constexpr const char* committed_amount =
    "case when status in ('FAILED','ROLLED_BACK') or compensated_by is not null then 0 else amount - "
    "returned end";

/// The day on which evidence shows the entry of this match. The first opening balance has the entries from
/// before it.
std::string day_shown(const char* match, const char* of_days) {
  return fmt::format(R"((
    select case m.reason when 'opening' then m.last_day else (select {}(v.day) {} having bool_and(v.evidence)) end
    from reconciliation_matches m where m.id = t.{} and m.state = 'matched'))",
                     of_days, best_lines_of("select unnest(m.lines) as id"), match);
}

/// `entry`: the arguments of entry_of.
void note_matches(pqxx::transaction_base& tx, const std::string& account, const char* side, const char* match,
                  const char* entry) {
  tx.exec_params0(fmt::format(R"(
    update own_transfers u set {1} = (select id from reconciliation_matches
                                      where id > u.after_match and account_id = $1 and state = 'matched' and entries @> array[found.version] order by id limit 1)
    from (select t.id, entry_of($1, {2}) as version from {3}
          where t.{0} = $1 and s.status = 'COMPLETED' and not exists (select from reconciliation_matches where id = t.{1} and state = 'matched') offset 0) found
    where u.id = found.id and found.version > (select first_version from reconciled_accounts where account_id = $1)
      and not exists (select from reconciliation_open_items where account_id = $1 and not is_line and id = found.version))",
                              side, match, entry, with_settlement),
                  account);
}

Micros time_or_zero(const pqxx::field& field) { return field.is_null() ? 0 : micros_from(field.c_str()); }

constexpr Micros transfer_stays_recent = 5 * one_week;

/// A condition: the transfer is under way, or was made or has ended after this moment.
std::string is_transfer_since(const std::string& since) {
  return fmt::format(
      "(t.id > first_id_at({0}) or ended_at is null and archived_sum is null or ended_at > {0})", since);
}

std::string own_transfers_query(const std::string& which) {
  return fmt::format(R"(
    select s.*, type, needed_by, ended_at, arrival, {} as debit_shown, {} as credit_shown
    from own_transfers t, lateral (select {} from settlement_transactions where id = t.id offset 0) s where {})",
                     day_shown("debit_match", "max"), day_shown("credit_match", "min"), settlement_columns,
                     which);
}

std::vector<OwnTransfer> own_transfers_in(const pqxx::result& rows) {
  std::vector<OwnTransfer> all;
  for (const auto& row : rows) {
    const Micros ended = time_or_zero(row["ended_at"]);
    const bool arrived = !row["arrival"].is_null();
    all.push_back({.settlement = settlement_from_row(row),
                   .terms = {own_type_from(row["type"].c_str()).value(), time_or_zero(row["needed_by"])},
                   .arrived_at = arrived ? ended : 0,
                   .written_off = ended != 0 && !arrived,
                   .debit_shown = date_from(row["debit_shown"].c_str()),
                   .credit_shown = date_from(row["credit_shown"].c_str())});
  }
  return all;
}
}  // namespace

std::vector<OwnTransfer> read_own_transfers(pqxx::transaction_base& tx, const std::string& which) {
  return own_transfers_in(tx.exec(own_transfers_query(which)));
}

std::vector<OwnTransfer> read_own_transfers_around(pqxx::transaction_base& tx, Currency currency, Micros at) {
  static const auto query = own_transfers_query(
      is_transfer_since("$1") + " and t.id < first_id_at($2) and s.currency = $3 order by t.id");
  return own_transfers_in(exec_planned_once(tx, "transfers_around", query,
                                            rfc3339(at - transfer_stays_recent), rfc3339(at + 2 * one_week),
                                            std::string(currency.code())));
}

std::vector<OwnTransfer> read_own_transfers(pqxx::transaction_base& tx, SettlementId id) {
  return read_own_transfers(
      tx, id ? "t.id = " + tx.quote(to_string(id.uuid))
             : fmt::format("ended_at is null and archived_sum is null and {} > 0 order by t.id",
                           committed_amount));
}

std::vector<FalseArrival> read_false_arrivals(pqxx::transaction_base& tx) {
  const auto query = fmt::format(R"(
      select t.id, to_account, j.amount - gone, case gone when 0 then entry else 0 end
      from (select t.*, {} as gone from {} where arrival is not null and credit_match is null and archived_sum is null) t
      join journal_entries j on j.id = t.arrival and j.amount > gone,
      entry_of(to_account, arrival, ended_at) entry
      where not exists (select from journal_entries where for_settlement = t.id and booked_as = 'false_arrival')
        and not exists (select from breaks b where account_id = to_account and item_kind = 'entry' and item_id = entry and (state = 'open' or closed_by <> 'settled')))",
                                 committed_amount, with_settlement);
  std::vector<FalseArrival> all;
  for (const auto& row : tx.exec(query))
    all.push_back({{uuid_in(row[0])}, {uuid_in(row[1])}, number_in(row[2]), row[3].as<std::int64_t>(0)});
  return all;
}

OwnTransferPage list_own_transfers(pqxx::transaction_base& tx, const ListOwnTransfers& question) {
  if (question.id) return {{read_own_transfers(tx, question.id)}};
  std::string which = "archived_sum is null";
  if (question.before) which += " and t.id < " + tx.quote(to_string(question.before));
  if (question.account)
    which += " and " + tx.quote(to_string(question.account.uuid)) + " in (from_account, to_account)";
  OwnTransferPage page{
      {read_own_transfers(tx, fmt::format("{} order by t.id desc limit {}", which, question.limit + 1))}};
  if (const OwnTransfer* last = cut_to(page.items, question.limit)) page.next = last->settlement->id.uuid;
  return page;
}

std::string is_recent_transfer(Micros at) { return is_transfer_since(moment(at - transfer_stays_recent)); }

Total read_swept_fees(pqxx::transaction_base& tx, Currency currency) {
  const auto query = fmt::format(R"(
    select sum(coalesce(archived_sum, (select {} from settlement_transactions where id = t.id)))
    from own_transfers t join accounts a on a.id = from_account where type = 'sweep' and a.currency = $1)",
                                 committed_amount);
  return total_from(tx.exec_params1(query, std::string(currency.code()))[0].c_str());
}

void write_own_books(pqxx::transaction_base& tx, const LedgerBatch& batch) {
  for (const Settlement& s : batch.own_transfers)
    tx.exec_params0("insert into own_transfers select $1, $2, $3, $4, $5, nullif(" + time_param(6) +
                        ", 'epoch'), coalesce(max(id), 0) from reconciliation_matches",
                    to_string(s.id.uuid), std::string(to_string(s.order.own.type)),
                    to_string(s.credit_account.uuid), to_string(s.order.payee.account.uuid),
                    bare_reference(s.order.obligation_id), s.order.own.needed_by);
  for (const OwnTransferEndRow& end : batch.own_transfer_ends) {
    const auto ended = tx.exec_params("update own_transfers set arrival = $2, ended_at = " + time_param(3) +
                                          " where id = $1 and ended_at is null",
                                      to_string(end.transfer.uuid), or_null(end.arrival.uuid), end.at);
    ensure(ended.affected_rows() == 1, "an own transfer arrives once");
  }
  for (const ManualLineRow& line : batch.manual_lines)
    tx.exec_params0("insert into manual_lines values ($1, $2, $3, $4, $5, " + time_param(6) + ')', line.entry,
                    to_string(line.journal.uuid), to_string(line.account.uuid), line.amount, line.day,
                    line.at);
}

void keep_own_transfers(pqxx::transaction_base& tx, const std::string& leaving) {
  tx.exec0(
      fmt::format("update own_transfers own set archived_sum = (select {} {} and t.id = own.id) where "
                  "archived_sum is null",
                  committed_amount, leaving));
}

void compare_own_transfers(pqxx::transaction_base& tx, AccountId account, Leftovers& left) {
  const auto id = to_string(account.uuid);
  if (tx.exec_params("select from own_transfers where $1 in (from_account, to_account) limit 1", id).empty())
    return;
  note_matches(tx, id, "from_account", "debit_match", "t.id, s.finalized_at");
  note_matches(tx, id, "to_account", "credit_match", "t.arrival, t.ended_at");
  left.awaited = read_own_transfers(tx, SettlementId{});
  std::erase_if(left.awaited, [&](const OwnTransfer& one) { return one.to() != account; });

  // Of several with one reference, the newest is the one that has not failed.
  const auto named =
      fmt::format(R"(
    select i.id, t.id {} join own_transfers t on t.to_account = $1
      and (t.id = i.settlement_id or t.credit_match is null and v.minor > 0 and t.key = any(string_to_array(v.keys, ' '))) order by t.id)",
                  best_lines_of("select * from reconciliation_open_items where account_id = $1 and is_line"));
  for (const auto& row : tx.exec_params(named, id)) {
    const auto line =
        std::ranges::find(left.items, ItemName{ItemName::Of::line, number_in(row[0])}, &LeftItem::name);
    if (line == left.items.end() || line->beneficiary.account) continue;
    line->own_transfer = {uuid_in(row[1])};
    line->payment = {};  // its facts are about the account that pays
  }
}
}  // namespace settled
