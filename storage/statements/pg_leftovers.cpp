// What the database knows about the items that matching has left: the settlement whose reference a line has,
// and the account that a credit names.
#include "domain/rules/funding.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/statements/pg_matches.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>

namespace settled {
namespace {
constexpr const char* asked_lines =
    "select * from reconciliation_open_items where account_id = $1 and is_line and id in (select "
    "unnest($2::bigint[]))";
constexpr const char* has_its_reference =
    "(v.ours and v.keys in (s.reference, left(s.reference, 16)) or "
    " not v.ours and v.takes_back and v.bank_reference <> '' and v.bank_reference = s.bank_reference)";

/// New lines are looked up once among all settlements, and later only among those in flight.
void look_up_payments(StatementWork& work, const std::string& account, const std::string& ids) {
  const auto lines = best_lines_of(asked_lines);
  const auto wanted = work.one(
      "select bool_or(v.ours and i.looked_up is distinct from v.id), "
      "bool_or(not v.ours and v.takes_back and i.looked_up is distinct from v.id), bool_or(v.ours)" +
          lines,
      account, ids);
  const auto look = [&](const std::string& among, const char* same) {
    work.run(fmt::format(R"(
        update reconciliation_open_items o set settlement_id = found.settlement
        from (select i.id, s.id as settlement {} join {} s on {} and {}) found
        where o.account_id = $1 and o.is_line and o.id = found.id and o.settlement_id is distinct from found.settlement)",
                         lines, among, same, has_its_reference),
             account, ids);
  };
  constexpr const char* same_beginning = "left(s.reference, 16) = left(v.keys, 16)";
  if (wanted[0].as<bool>(false))
    look(settlements_that_may_have(Searched::reference, "select left(v.keys, 16)" + lines + "where v.ours"),
         same_beginning);
  else if (wanted[2].as<bool>(false))
    look(
        "(select * from settlement_transactions where status in "
        "('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING'))",
        same_beginning);
  if (wanted[2].as<bool>(false))
    work.run(fmt::format(R"(
      insert into unknown_references select left(unnest(string_to_array(v.keys, ' ')), 16) {}
      where v.ours and v.minor < 0 and not exists (select from settlement_transactions s
                                                   where s.id = i.settlement_id and s.accepted_at is not null)
      on conflict do nothing)",
                         lines),
             account, ids);
  if (wanted[1].as<bool>(false))
    look(settlements_that_may_have(Searched::bank_reference,
                                   "select v.bank_reference" + lines + "where v.takes_back"),
         "s.bank_reference = nullif(v.bank_reference, '')");
  work.run(fmt::format(R"(
      update reconciliation_open_items o set looked_up = seen.version from (select i.id, v.id as version {}) seen
      where o.account_id = $1 and o.is_line and o.id = seen.id and o.looked_up is distinct from seen.version)",
                       lines),
           account, ids);
}

PaymentOfLine payment_from(const pqxx::row& row) {
  if (row["settlement"].is_null()) return {};
  using enum PaymentOfLine::LateBreak;
  const std::string_view late = row["late_break"].c_str();
  return {.id = {uuid_in(row["settlement"])},
          .status = status_from(row["settlement_status"].c_str()).value(),
          .posting = number_in(row["posting"]),
          .ended = row["ended"].as<DayNumber>(0),
          .payer = {uuid_in(row["payer"])},
          .late_break = late.empty()     ? never
                        : late == "open" ? open
                                         : closed};
}

Beneficiary beneficiary_of(StatementWork& work, const Account& ours, const ReconciliationRule& rule,
                           const LeftItem& line, const NamedAccount& named) {
  const auto accounts =
      work.run(std::string("select id from accounts where status = 'open' and currency = $2 and ") +
                   (named.id ? "kind in ('wallet','vostro') and id = $1" : "kind = 'wallet' and msisdn = $1"),
               named.id ? to_string(named.id.uuid) : std::to_string(named.phone.digits()),
               std::string(ours.currency.code()));
  if (accounts.empty()) return {};
  using enum Beneficiary::Funded;
  Beneficiary found{{uuid_in(accounts[0][0])}};
  const std::string& reference = line.reference;
  for (const auto& row : work.run(
           R"(select reference, caller = 'settled' from journal_entries
              where account_id = $1 and reference <> '' and letters_of(reference) = letters_of($2))",
           to_string(found.account.uuid), reference))
    if (same_reference(row[0].c_str(), reference)) found.funded = row[1].as<bool>() ? by_statement : by_hand;
  if (found.funded != no) return found;
  const auto day = date_of("$3");
  const auto alike = work.run(fmt::format(R"(
      select from ledger_entries e join journal_entries j on j.id = e.journal_id
      where e.account_id = $1 and e.version > (select version_before($1, {0} - $4::int)) and e.amount = -$2::bigint
        -- What a closed break has funded has no value date, and may have been closed much later.
        and case j.caller when 'settled' then coalesce(j.value_date = {0}, true)
                          else abs(coalesce(j.value_date, j.at::date) - {0}) <= $4::int end
      union all select from archive_end where {0} - $4::int <= last_at::date
      limit 1)",
                                          day),
                              to_string(found.account.uuid), line.amount, line.day, rule.tolerance_days);
  if (!alike.empty()) found.funded = perhaps;
  return found;
}

LeftItem& item_named(Leftovers& left, ItemName name) {
  return *std::partition_point(left.items.begin(), left.items.end(),
                               [name](const LeftItem& item) { return item.name < name; });
}

constexpr const char* decided_lines = R"(
    select unnest(lines) from reconciliation_matches where account_id = $1 and state = 'undone'
    union all select split_part(item, ' ', 2)::bigint from breaks
    where account_id = $1 and state = 'closed' and closed_by <> 'settled' and item like 'line %')";

/// The line `w` counts, or speaks for one that does, and has not found a line that it takes back.
constexpr const char* has_cancelled_nothing = R"(
    not exists (select from bank_statement_repeats r where r.line = w.id and not r.speaks)
    and not exists (select from reconciliation_matches m
                    where cardinality(m.lines) > 1 and m.state = 'matched' and m.reason = 'reversed'
                      and m.lines @> array[coalesce((select first from bank_statement_repeats where line = w.id), w.id)]))";

/// A reversal that names no payment, has the amount of the line `v`, and has not found its own line.
std::string may_be_taken_back() {
  return fmt::format(R"(exists (
      select from {} w join bank_statements ws on ws.id = w.statement_id and ws.stage <> 'apart'
      where w.takes_back and not w.ours and w.minor = -v.minor and w.account_id = $1 and w.day >= v.day and {}))",
                     lines_sql, has_cancelled_nothing);
}

/// A line proves no payment whose reference is also in a line of the other direction. That line may be the
/// sum of several returns, or somebody may have matched it by hand.
void dispute_returned_payments(StatementWork& work, const std::string& account, Leftovers& left) {
  const auto cut = [](const LeftItem& line) { return line.reference.substr(0, short_reference_size); };
  std::vector<LeftItem*> proofs;
  std::string references;
  DayNumber first_day = std::numeric_limits<DayNumber>::max();
  for (LeftItem& line : left.items) {
    if (!line.evidence || !line.ours || !line.payment.id || line.payment.status == Status::COMPLETED)
      continue;
    proofs.push_back(&line);
    references.append(cut(line)).append(" ");
    first_day = std::min(first_day, line.day);
  }
  if (proofs.empty()) return;
  std::set<std::pair<std::string, bool>> named;  // a reference, and whether its line is a debit
  for (const auto& row : work.run(fmt::format(R"(
      select left(key, {2}), w.minor < 0
      from bank_statements s join bank_statement_lines w on w.id between s.first_line and s.last_line,
           unnest(string_to_array(w.keys, ' ')) key
      where s.account_id = $1 and s.stage <> 'apart' and s.last_day >= {0} and w.ours and w.minor is not null
        and left(key, {2}) in (select unnest(string_to_array($2, ' '))) and {1})",
                                              date_of("$3"), has_cancelled_nothing, short_reference_size),
                                  account, references, first_day))
    named.emplace(row[0].c_str(), row[1].as<bool>());
  for (LeftItem* line : proofs)
    line->disputed = line->disputed || named.contains({cut(*line), line->amount > 0});
}

void describe_lines(StatementWork& work, const Account& account, const ReconciliationRule& rule,
                    Leftovers& left, const std::string& ids) {
  const auto id = to_string(account.id.uuid);
  look_up_payments(work, id, ids);
  const auto query =
      fmt::format(R"(
      select i.id, v.file_id, v.evidence, v.ours and strpos(v.keys, ' ') = 0 as ours, v.takes_back, v.charge, v.minor,
             {} as charges, v.counterparty_name, concat_ws(' ', v.description, v.end_to_end_id, v.reference) as words,
             case when v.ours then split_part(v.keys, ' ', 1)
                  else left(coalesce(nullif(v.bank_reference, ''), nullif(v.end_to_end_id, ''), v.reference), {}) end as shown,
             exists (select from hub_evidence h where h.line = i.id) as of_hub_notice,
             v.evidence and (i.id in ({}) or {}) as disputed,
             s.id as settlement, s.status as settlement_status, posting_of(s, $1) as posting, {} as ended,
             case when s.compensated_by is null and s.kind not in ('collection','repayment') then s.debit_account end as payer,
             (select max(state) from breaks where settlement_id = s.id and kind = 'late_success') as late_break
      {} left join settlement_transactions s on s.id = i.settlement_id and {})",
                  bounded("v.charges * v.scale"), funding_reference_max, decided_lines, may_be_taken_back(),
                  day_number("s.finalized_at::date"), best_lines_of(asked_lines), has_its_reference);
  for (const auto& row : work.run(query, id, ids)) {
    LeftItem& line = item_named(left, {ItemName::Of::line, number_in(row["id"])});
    line.reference = row["shown"].c_str();
    line.payment = payment_from(row);
    line.file = uuid_in(row["file_id"]);
    line.evidence = row["evidence"].as<bool>();
    line.ours = row["ours"].as<bool>();
    line.reversal = row["takes_back"].as<bool>();
    line.charge = row["charge"].as<bool>();
    line.of_hub_notice = row["of_hub_notice"].as<bool>();
    line.disputed = row["disputed"].as<bool>();
    line.charges = number_in(row["charges"]);
    line.payer = row["counterparty_name"].c_str();
    if (number_in(row["minor"]) < 0 || line.ours) continue;
    if (const auto named = account_named_in(row["words"].c_str()))
      line.beneficiary = beneficiary_of(work, account, rule, line, named);
  }
  dispute_returned_payments(work, id, left);
}
}  // namespace

void describe_leftovers(StatementWork& work, const Account& account, const ReconciliationRule& rule,
                        Leftovers& left) {
  const auto ids_of = [&](ItemName::Of side) {
    std::vector<std::int64_t> ids;
    for (const LeftItem& item : left.items)
      if (item.name.of == side) ids.push_back(item.name.id);
    return ids;
  };
  if (const auto lines = ids_of(ItemName::Of::line); !lines.empty())
    describe_lines(work, account, rule, left, array_text(lines));
  for (const auto& row : work.run("select version, reference, settlement_id from " + entries_sql +
                                      " v where account_id = $1 and version = any($2::bigint[])",
                                  to_string(account.id.uuid), array_text(ids_of(ItemName::Of::entry)))) {
    LeftItem& entry = item_named(left, {ItemName::Of::entry, number_in(row[0])});
    entry.reference = row[1].c_str();
    entry.payment.id = {uuid_in(row[2])};
  }
  for (const auto& row :
       work.run("select id from accounts where kind = 'clearing' and bank = '' and currency = $1",
                std::string(account.currency.code())))
    left.clearing = {uuid_in(row[0])};
}
}  // namespace settled
