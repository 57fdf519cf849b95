#include "storage/books/pg_suspense.hpp"

#include "ledger/operations/break_operations.hpp"
#include "storage/pg/pg_planned_once.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_items.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// A condition about the journal `j` of our account at a bank: it is matched, and accepted statements reach
/// as far as the others.
constexpr const char* is_on_a_statement = R"(exists (
  select from reconciled_accounts r, entry_of(j.account_id, j.id, j.at) version
  where r.account_id = j.account_id and version <= r.last_version
    and (j.at < r.first_day and r.opening >= j.amount or not exists (select from reconciliation_open_items where account_id = r.account_id and not is_line and id = version))
    and exists (select from bank_statements s join bank_statements_raw f on f.id = s.file_id
                where s.account_id = r.account_id and f.standing = 'evidence' and s.last_day >= least(j.at::date,
                  (select max(last_day) from bank_statements where account_id = r.account_id and stage = 'compared')))))";

SuspenseFound::Item item_of(const pqxx::row& row, const char* amount, const char* since) {
  return {{uuid_in(row["id"])},
          {number_in(row[amount]), *currency_from(row["currency"].c_str())},
          row["kind"].c_str(),
          row["detail"].c_str(),
          row["bank"].c_str(),
          row["reference"].c_str(),
          {uuid_in(row["settlement_id"])},
          micros_from(row[since].c_str())};
}

/// Returns and compensations take money of a payment out of suspense, and leave its breaks as they are.
void limit_by_facts(pqxx::transaction_base& tx, std::vector<SuspenseFound::Item>& items,
                    const std::vector<OpenBreak>& breaks) {
  std::vector<SettlementId> ids;
  for (const auto& item : items)
    if (item.payment) ids.push_back(item.payment);
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  auto facts = read_facts(tx, ids);
  std::map<SettlementId, PastPayment> payments;
  for (const auto& row : tx.exec_params(
           "select " + settlement_columns + " from settlement_transactions where id = any($1::uuid[])",
           ids_text(ids))) {
    const SettlementPtr s = settlement_from_row(row);
    payments[s->id] = {{s, {.facts = std::move(facts[s->id])}}};
  }
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto past = payments.find(items[i].payment);
    if (past == payments.end() || !keeps_facts(breaks[i], past->second.settlement)) continue;
    auto& amount = items[i].amount.minor;
    amount = FactBook::in_suspense(past->second, {{}, amount});
    past->second.history.facts.push_back(
        {.kind = FactKind::set_aside, .amount = -amount});  // for its next item
  }
}
}  // namespace

// The debit of a lost payment has its owner once that payment is charged. A booking whose file was taken
// back has a break that takes it out of suspense again.
const char* const is_still_in_suspense = R"(in_suspense <> 0 and case
      when kind = 'unknown_to_us' and posting < 0 and left(reference, 16) in (select reference from unknown_references)
      then left(reference, 16) not in (select left(reference, 16) from settlement_transactions
                                       where status = 'COMPLETED' and left(reference, 16) in (table unknown_references))
      else settlement_id is not null or not exists (
        select from breaks back join ledger_entries e on e.account_id = back.account_id and back.item_kind = 'entry' and e.version = back.item_id
        join journal_entries j on j.id = e.journal_id
        where back.account_id = breaks.account_id and (back.state = 'open' or back.in_suspense <> 0)
          and j.for_break = breaks.id and j.booked_as = 'break') end)";

SuspenseFound read_suspense_items(pqxx::transaction_base& tx) {
  std::vector<SuspenseFound::Item> items;
  std::vector<OpenBreak> breaks;
  for (const auto& row : tx.exec(fmt::format(
           "select * from breaks where (in_suspense > 0 or in_suspense < 0) and {} order by closed_at",
           is_still_in_suspense))) {
    const auto& item = items.emplace_back(item_of(row, "in_suspense", "closed_at"));
    breaks.push_back({item.id,
                      item.kind,
                      {.kind = BreakSubject::Kind::statement,
                       .difference = {.account = {uuid_in(row["account_id"])},
                                      .posting = item.amount.minor,
                                      .payment = item.payment}}});
  }
  limit_by_facts(tx, items, breaks);
  for (const auto& row :
       tx.exec("select * from breaks where state = 'open' and kind = 'not_credited' order by id"))
    items.push_back(item_of(row, "amount", "opened_at"));
  for (const auto& row : tx.exec_params(
           "select currency, balance from accounts where kind = 'suspense' and floor = $1", no_floor)) {
    Money rest{number_in(row[1]), *currency_from(row[0].c_str())};
    for (const auto& item : items)
      if (item.amount.currency == rest.currency) rest.minor -= item.amount.minor;
    items.push_back({.amount = rest});
  }
  std::erase_if(items, [](const auto& item) { return item.amount.minor == 0; });
  return {std::move(items)};
}

Total read_unclaimed(pqxx::transaction_base& tx, Currency currency, Micros before) {
  static const auto query = fmt::format(R"(
    select coalesce(sum(posting), 0) + (select coalesce(sum(amount), 0) from breaks where kind = 'not_credited' and currency = $1
                                          and opened_at < $2 and (state = 'open' or closed_at >= $2))
    from breaks where currency = $1 and posting > 0 and settlement_id is null and closed_at < $2
      and (in_suspense > 0 and {} or cleared_at >= $2))",
                                        is_still_in_suspense);
  return total_from(
      exec_planned_once(tx, "unclaimed", query, std::string(currency.code()), rfc3339(before))[0][0].c_str());
}

std::vector<ClearingEntry> read_fundings_without_money(pqxx::transaction_base& tx, Currency currency) {
  const auto clearing = tx.exec_params(
      "select id, version from accounts where kind = 'clearing' and bank = '' and currency = $1",
      std::string(currency.code()));
  if (clearing.empty()) return {};
  // A line that has the reference of a funding shows its money before people have booked it.
  const auto query = fmt::format(
      R"(
    select e.version, j.kind = 'funding', j.id, j.account_id, e.amount, (extract(epoch from j.at) * 1e6)::bigint,
           case when j.kind <> 'adjustment' then j.reference else (
             select reference from breaks where id = j.for_break and j.booked_as <> 'owner' and account_id = j.account_id) end,
           case when j.kind = 'funding' and e.amount < 0 then {} else false end
    from ledger_entries e join journal_entries j on j.id = e.journal_id where e.account_id = $1 and e.version > $2::bigint - 100000
    union all
    select null, false, b.id, b.account_id, -posting, (extract(epoch from opened_at) * 1e6)::bigint, reference, false from breaks b
    where state = 'open' and book_to = $1 and posting > 0 and exists (select {} where v.evidence) order by 1)",
      is_on_a_statement, best_lines_of("select b.item_id as id where b.item_kind = 'line'"));
  std::vector<ClearingEntry> entries;
  for (const auto& row : tx.exec_params(query, clearing[0][0].c_str(), number_in(clearing[0][1]))) {
    using enum ClearingEntry::Of;
    const auto amount = number_in(row[4]);
    const auto funded = amount > 0 ? customer : bank_account;
    entries.push_back({row[1].as<bool>() ? funded : booking,
                       {uuid_in(row[2])},
                       {uuid_in(row[3])},
                       amount,
                       row[6].c_str(),
                       number_in(row[5]),
                       row[7].as<bool>()});
  }
  return fundings_without_money(std::move(entries));
}

Total read_unshown(pqxx::transaction_base& tx, AccountId account, Micros now) {
  const auto query = fmt::format(R"(
    select sum(amount) from (
      select * from journal_entries j where id > {} and account_id = $1
        and (kind = 'funding' or booked_as = 'arrival' and for_item_id is null or exists (select from manual_lines where journal_id = j.id and account_id = $1 and amount > 0))
        -- The bank that paid has shown this one.
        and not exists (select from own_transfers where arrival = j.id and debit_match is not null) offset 0) j
    where not {})",
                                 id_at(now - 2 * one_week), is_on_a_statement);
  return total_from(tx.exec_params1(query, to_string(account.uuid))[0].c_str());
}
}  // namespace settled
