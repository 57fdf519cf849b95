// What the database knows about the items that matching has left: the settlement whose reference a line has,
// and the account that a credit names.
#include "domain/reconciliation/repeats.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/payer_charge.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/rows/pg_facts.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_matches.hpp"
#include "storage/write/pg_known_orders.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <set>

namespace settled {
namespace {
constexpr const char* has_its_reference =
    "(v.ours and v.keys in (s.reference, left(s.reference, 16)) or "
    " not v.ours and v.takes_back and v.bank_reference <> '' and v.bank_reference = s.bank_reference)";

/// New lines are looked up once among all settlements, and later only among those in flight.
void look_up_payments(StatementWork& work, const std::string& account, const std::string& ids) {
  const auto lines = best_lines_of(asked_lines_sql);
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
      where v.ours and (v.minor < 0 or exists (table restored_accounts))
        and not exists (select from settlement_transactions s where s.id = i.settlement_id
                          and (s.accepted_at is not null or v.minor >= 0 and (s.kind <> 'collection' or s.sent_at is not null)))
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

/// Of the settlement `s`, for `payment_from`. $1 is the account.
std::string payment_columns() {
  return fmt::format(R"(
      s.id as settlement, s.status as settlement_status, posting_of(s, $1) as posting, {} as ended,
      case when s.compensated_by is null and s.kind not in ('collection','repayment') then s.debit_account end as payer,
      (select max(state) from breaks where settlement_id = s.id and kind = 'late_success') as late_break,
      case when s.compensated_by is null and s.flow in ('collection','from_another_house') then s.credit_account end as seller,
      s.amount - s.refunded - s.returned as refundable)",
                     day_number("s.finalized_at::date"));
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
                                         : closed,
          .seller = {uuid_in(row["seller"])},
          .refundable = number_in(row["refundable"])};
}

/// The line `v` has the amount of a refund of `s` whose entry no line has matched.
constexpr const char* is_like_our_refund = R"(
    v.minor < 0 and s.kind = 'collection' and exists (
      select from settlement_transactions back
      where back.parent = s.id and back.amount = -v.minor and back.status not in ('FAILED','ROLLED_BACK')
        and (back.status <> 'COMPLETED' or exists (
              select from reconciliation_open_items
              where account_id = $1 and not is_line and id = entry_of($1, back.id, back.finalized_at))) offset 0))";

/// An operator may book a reversal on another day than it has advised. This finds the other line of the two,
/// if `v` debits the sale `s` and a reversal of it is booked already.
std::string advice_of_the_same_reversal() {
  return fmt::format(R"(
      select w.id from {} w
      where v.minor < 0 and v.ours and s.kind = 'collection' and s.returned > 0
        and w.ours and hashtext(left(w.keys, {size})) = hashtext(left(v.keys, {size})) and w.account_id = $1
        and w.minor = v.minor and w.day <> v.day and not (w.final and v.final)
        and (w.bank_reference = v.bank_reference or '' in (w.bank_reference, v.bank_reference)))",
                     lines_sql, fmt::arg("size", short_reference_size));
}

/// What a payer has written in the line `v`.
constexpr const char* words_of_line = "concat_ws(' ', v.description, v.end_to_end_id, v.reference)";
/// The participant's account that the entry `v` of the account $1 has funded. It may have gone through
/// suspense.
constexpr const char* owner_of_entry = R"(
    coalesce((select account_id from journal_entries where id = v.journal_id and kind = 'funding' and account_id <> $1),
             (select account_id from journal_entries
              where v.is_our_booking and for_break = v.for_break and booked_as = 'owner')))";

AccountId open_account_named(StatementWork& work, const Account& ours, const NamedAccount& named) {
  const auto accounts =
      work.run(std::string("select id from accounts where status = 'open' and currency = $2 and ") +
                   (named.id ? "kind in ('wallet','vostro') and id = $1" : "kind = 'wallet' and msisdn = $1"),
               named.id ? to_string(named.id.uuid) : std::to_string(named.phone.digits()),
               std::string(ours.currency.code()));
  return accounts.empty() ? AccountId{} : AccountId{uuid_in(accounts[0][0])};
}

/// Files of two formats may date one credit differently. So a proof needs one format that has both lines.
void read_fundings(StatementWork& work, const LeftItem& line, Beneficiary& of) {
  const auto query = fmt::format(R"(
      select amount, proved and exists (
               select from (select id, statement_id from bank_statement_lines where id in (funded.line, $4)
                            union all select first, statement_id from bank_statement_repeats where first in (funded.line, $4)) told
               join bank_statements s on s.id = told.statement_id group by s.format having count(distinct told.id) = 2)
      from {} funded
      union all select 0, false from records r
      where kind = 'funding' and state = 'proposed' and strpos(value, $3) > 0
        and not exists (select from records later where (later.kind, later.name) = (r.kind, r.name) and later.version > r.version))",
                                 fundings_around(date_of("$2")));
  for (const auto& row :
       work.run(query, to_string(of.account.uuid), line.day, of.account.text(), line.name.id)) {
    of.fundings.push_back(number_in(row[0]));
    of.has_unproved_funding = of.has_unproved_funding || !row[1].as<bool>();
  }
}

/// The account that a debit names, if that has got its amount.
AccountId account_of_undone_credit(StatementWork& work, const Account& ours, const LeftItem& debit,
                                   const NamedAccount& named) {
  Beneficiary found{open_account_named(work, ours, named)};
  if (found.account) read_fundings(work, debit, found);
  return std::ranges::count(found.fundings, -debit.amount) > 0 ? found.account : AccountId{};
}

void read_suspense(StatementWork& work, const std::string& account, Leftovers& left) {
  for (const auto& row : work.run(R"(
         select kind = 'unexplained', -in_suspense, kind = 'returned' from breaks
         where account_id = $1 and in_suspense <> 0 and settlement_id is null and closed_at > now() - interval '31 days'
           and (kind = 'unexplained' or kind in ('unknown_to_us','returned','bank_charge') and in_suspense < 0)
           union all  -- Several that read like charges may have taken one credit back.
           select false, case item_kind when 'fees' then (select unnamed from statement_fees where id = item_id) else -posting end, false
           from breaks b
           where account_id = $1 and kind = 'bank_charge' and in_suspense = 0 and cleared_at is null and closed_by <> 'settled' and posting < 0
             and settlement_id is null and closed_at > now() - interval '31 days' and (select kind from accounts where id = b.book_to) = 'cost')",
                                  account))
    if (row[0].as<bool>())
      left.has_gap_in_suspense = true;
    else
      left.debits_in_suspense.push_back({number_in(row[1]), row[2].as<bool>()});
}

/// Finds the charges that are within a tenth of a stranger's credit of the two months before.
void doubt_charges(StatementWork& work, const std::string& account, Leftovers& left) {
  const auto first = std::ranges::find_if(left.items, &LeftItem::charge);
  if (first == left.items.end()) return;
  std::set<std::int64_t> credits;
  for (const auto& row : work.run(R"(
         select distinct l.minor from bank_statements s join bank_statement_lines l on l.id between s.first_line and s.last_line
         where s.account_id = $1 and l.minor > 0 and not l.ours and s.last_day + 62 >= )" +
                                      date_of("$2"),
                                  account, first->day))
    credits.insert(number_in(row[0]));
  for (LeftItem& charge : left.items) {
    if (!charge.charge) continue;
    const auto size = -charge.line_amount;
    if (credits.lower_bound(size - size / 10) != credits.upper_bound(size + size / 9))
      charge.is_like_a_credit = true;
  }
}

Beneficiary beneficiary_of(StatementWork& work, const Account& ours, const ReconciliationRule& rule,
                           const LeftItem& line, const NamedAccount& named) {
  using enum Beneficiary::Funded;
  Beneficiary found{open_account_named(work, ours, named)};
  if (!found.account) return {};
  const std::string& reference = line.reference;
  for (const auto& row : work.run(
           R"(select reference, caller = 'settled' from journal_entries
              where account_id = $1 and reference <> '' and letters_of(reference) = letters_of($2))",
           to_string(found.account.uuid), reference))
    if (same_reference(row[0].c_str(), reference)) found.funded = row[1].as<bool>() ? by_statement : by_hand;
  if (found.funded != no) return found;
  const auto day = date_of("$3");
  // People may fund an account on a slip, weeks before or after the bank shows the money. A gap that was
  // closed may have been the sign of a credit that counts twice.
  const auto alike = work.run(fmt::format(R"(
      -- What a closed break has funded has no value date, and may have been closed much later.
      select case j.caller when 'settled' then coalesce(j.value_date = {0}, j.at::date >= {0} - $4::int)
                             or exists (select from breaks where account_id = $5 and kind = 'unexplained' and closed_at >= j.at)
                           else coalesce(j.value_date, j.at::date) >= {0} - 31 end
      from ledger_entries e join journal_entries j on j.id = e.journal_id
      where e.account_id = $1 and e.version > (select version_before($1, {0} - 31)) and e.amount = -$2::bigint
      union all select true from archive_end where {0} - $4::int <= last_at::date
      order by 1 desc limit 1)",
                                          day),
                              to_string(found.account.uuid), line.amount, line.day, rule.tolerance_days,
                              to_string(ours.id.uuid));
  found.has_equal_credit = !alike.empty();
  if (found.has_equal_credit && alike[0][0].as<bool>()) found.funded = perhaps;
  if (rule.distrusts_uploads) read_fundings(work, line, found);
  return found;
}

LeftItem& item_named(Leftovers& left, ItemName name) {
  return *std::partition_point(left.items.begin(), left.items.end(),
                               [name](const LeftItem& item) { return item.name < name; });
}

constexpr const char* decided_lines = R"(
    select unnest(lines) from reconciliation_matches where account_id = $1 and state = 'undone'
    union all select item_id from breaks
    where account_id = $1 and state = 'closed' and closed_by <> 'settled' and item_kind = 'line')";

/// Their break was open when people closed a gap of their size. That has taken the sign of a copy away.
constexpr const char* lines_beside_closed_gaps = R"(
    union all select b.item_id from breaks b join breaks gap using (account_id)
    where account_id = $1 and b.state = 'open' and b.item_kind = 'line' and b.settlement_id is null and b.posting > 0
      and gap.item_kind in ('gap', 'opening') and gap.closed_by <> 'settled' and gap.closed_at > b.opened_at and -gap.posting >= b.posting / 2)";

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

/// Gives each payment of a sum an item of its own. The line keeps what they do not explain.
void split_sums(StatementWork& work, const std::string& account, const std::string& ids, Leftovers& left) {
  struct Sum {
    std::vector<LeftItem> parts;
    std::int64_t expected = 0;
    bool has_open_payment = false;
  };
  std::map<std::int64_t, Sum> sums;
  for (const auto& row : work.run(fmt::format(R"(
         select i.id, p.minor, p.reference, {} {} join bank_statement_parts p on p.line = v.id and p.entry is null,
           lateral (select * from settlement_transactions where id = p.settlement_id offset 0) s
         where s.credit_account = $1 order by i.id, p.n)",
                                              payment_columns(), best_lines_of(asked_lines_sql)),
                                  account, ids)) {
    Sum& sum = sums[number_in(row["id"])];
    LeftItem part = item_named(left, {ItemName::Of::line, number_in(row["id"])});
    part.payment = payment_from(row);
    sum.has_open_payment = sum.has_open_payment || !final_status(part.payment.status);
    sum.expected += row["minor"].is_null() ? part.payment.posting : number_in(row["minor"]);
    if (row["minor"].is_null() || part.standing == ItemStanding::parted) continue;
    part.amount = part.line_amount = number_in(row["minor"]);
    part.reference = row["reference"].c_str();
    part.standing = ItemStanding::alone;
    part.is_part = part.ours = true;
    part.charge = false;
    part.charges = 0;
    sum.parts.push_back(std::move(part));
  }
  if (sums.empty()) return;

  std::vector<LeftItem> items;
  for (LeftItem& item : left.items) {
    const auto sum = item.name.of == ItemName::Of::line ? sums.find(item.name.id) : sums.end();
    if (sum != sums.end() && item.standing != ItemStanding::parted &&
        (!sum->second.parts.empty() || sum->second.has_open_payment)) {
      std::ranges::move(sum->second.parts, std::back_inserter(items));
      item.amount = item.line_amount - sum->second.expected;
      item.standing = ItemStanding::differs;
      item.payment = {};
      if (item.amount == 0) continue;
    }
    items.push_back(std::move(item));
  }
  left.items = std::move(items);
}

std::string other_charged_try(StatementWork& work, const Settlement& s) {
  for (const Try& rival : read_rivals(work.transaction(), s))
    if (charge_for(rival) > 0) return rival.name();
  return {};
}

/// The payments whose facts explain their items, and those that wait for a statement.
void read_left_payments(StatementWork& work, const Account& account, Leftovers& left) {
  const auto id = to_string(account.id.uuid);
  std::vector<SettlementId> ids;
  for (const LeftItem& item : left.items)
    if (item.payment.id) ids.push_back(item.payment.id);
  const auto rows = work.run(fmt::format(R"(
      select {}, exists (select from breaks where settlement_id = s.id and kind = 'late_success' and state = 'open') as has_late_break,
             bool_or as awaits_statement
      from (select id as wanted, bool_or(waits) from (
              select unnest($2::uuid[]), false union all
              select subject_id, true from breaks where state = 'open' and subject_kind = 'settlement' and kind in ('late_success','returned')
            ) named(id, waits) group by id) wanted,
           lateral (select * from settlement_transactions where id = wanted offset 0) s
      where s.credit_account = $1 and s.finalized_at is not null
        and (s.status = 'COMPLETED' or exists (select from breaks where settlement_id = s.id and kind = 'late_success')))",
                                         settlement_columns),
                             id, ids_text(ids));
  ids.clear();
  for (const auto& row : rows)
    if (const SettlementPtr s = settlement_from_row(row); can_come_back(s))
      left.payments[ids.emplace_back(s->id)] = {
          s, {}, row["has_late_break"].as<bool>(), row["awaits_statement"].as<bool>()};
  for (auto& [payment, facts] : read_facts(work.transaction(), ids))
    left.payments.at(payment).facts = std::move(facts);
  for (auto& [payment_id, payment] : left.payments)
    if (const Settlement& s = payment.settlement;
        has_tries(s.order) && given_in_vain(s, payment.facts, Reliance::lines_alone) > 0)
      payment.charged_for = other_charged_try(work, s);

  // Its debit and its return may have cancelled one another, so no line of it is left.
  for (const auto& row : work.run(fmt::format(R"(
         select id from settlement_transactions s
         where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and status = 'CONFIRMING' and credit_account = $1
           and (exists (select from bank_statement_lines l where {} and l.minor > 0 and l.return_reason <> '' offset 0)
                or exists (select from bank_statement_parts p where p.settlement_id = s.id and p.minor > 0 offset 0)))",
                                              line_names_payment),
                                  id))
    left.returned_in_flight.push_back({uuid_in(row[0])});
}

void describe_lines(StatementWork& work, const Account& account, const ReconciliationRule& rule,
                    Leftovers& left, const std::string& ids) {
  const auto id = to_string(account.id.uuid);
  look_up_payments(work, id, ids);
  const auto query = fmt::format(
      R"(
      select i.id, v.file_id, v.final, v.evidence, v.ours and strpos(v.keys, ' ') = 0 as ours, v.takes_back, v.charge, v.minor,
             {1} as charges, v.counterparty_name, {7} as words,
             case when v.ours then split_part(v.keys, ' ', 1)
                  else left(coalesce(nullif(v.end_to_end_id, ''), v.reference), {0}) end as shown,
             case when not v.ours then left(v.bank_reference, {0}) end as of_bank, twin.id as may_repeat,
             exists (select from hub_evidence h where h.line = i.id) as of_hub_notice,
             v.evidence and (twin.id is not null or i.id in ({2}) or {3}) as disputed,
             exists (select {8} offset 0) as has_failed, not v.ours and {9} as beside_balance, {10} as is_like_our_refund,
             {4}
      {5} left join settlement_transactions s on s.id = i.settlement_id and {6}
      left join lateral (select t.id from bank_statement_lines own
                         join bank_statement_lines t on t.id = own.may_repeat and t.minor is not null
                         join bank_statements ts on ts.id = t.statement_id and ts.stage <> 'apart'
                         where own.id = i.id
                         union all {11} limit 1) twin on true)",
      funding_reference_max, bounded("v.charges * v.scale"),
      decided_lines + std::string(rule.distrusts_uploads ? lines_beside_closed_gaps : ""),
      may_be_taken_back(), payment_columns(), best_lines_of(asked_lines_sql), has_its_reference,
      words_of_line, failures_of_line(), stands_beside_a_balance(), is_like_our_refund,
      advice_of_the_same_reversal());
  std::set<ItemName> early;
  for (const auto& row : work.run(query, id, ids)) {
    LeftItem& line = item_named(left, {ItemName::Of::line, number_in(row["id"])});
    line.reference = row[identifies_a_payment(row["of_bank"].c_str()) ? "of_bank" : "shown"].c_str();
    line.may_repeat = number_in(row["may_repeat"]);
    line.payment = payment_from(row);
    line.file = uuid_in(row["file_id"]);
    line.evidence = row["evidence"].as<bool>();
    line.ours = row["ours"].as<bool>();
    line.reversal = row["takes_back"].as<bool>();
    line.charge = row["charge"].as<bool>();
    line.of_hub_notice = row["of_hub_notice"].as<bool>();
    line.has_failed_elsewhere = row["has_failed"].as<bool>();
    line.beside_balance = row["beside_balance"].as<bool>(false);
    line.is_like_our_refund = row["is_like_our_refund"].as<bool>(false);
    line.disputed = row["disputed"].as<bool>() || line.has_failed_elsewhere;
    line.line_amount = number_in(row["minor"]);
    line.charges = number_in(row["charges"]);
    line.payer = row["counterparty_name"].c_str();
    if (!row["final"].as<bool>() && returns_an_unseen_debit(line)) early.insert(line.name);
    if (line.ours) continue;
    const auto named = account_named_in(row["words"].c_str());
    if (named && line.line_amount >= 0)
      line.beneficiary = beneficiary_of(work, account, rule, line, named);
    else if (named && rule.distrusts_uploads)
      line.undoes_funding_of = account_of_undone_credit(work, account, line, named);
    line.is_like_a_credit = rule.distrusts_uploads && (named || line.reversal);
  }
  if (rule.distrusts_uploads) {
    read_suspense(work, id, left);
    doubt_charges(work, id, left);
  }
  split_sums(work, id, ids, left);
  dispute_returned_payments(work, id, left);
  std::erase_if(left.items, [&](const LeftItem& item) { return early.contains(item.name); });
}
}  // namespace

void read_owners(StatementWork& work, const Account& account, MatchInput& in) {
  std::vector<std::int64_t> entries, lines;
  std::set<std::int64_t> amounts;
  for (const OpenItem& entry : in.entries.items)
    if (entry.taken_back && entry.amount > 0) {
      entries.push_back(entry.id);
      amounts.insert(entry.amount);
    }
  if (entries.empty()) return;
  for (const auto& row : work.run(
           fmt::format("select version, {} from {} v where account_id = $1 and version = any($2::bigint[])",
                       owner_of_entry, entries_sql),
           to_string(account.id.uuid), array_text(entries)))
    if (!row[1].is_null()) in.owners_of_entries[number_in(row[0])] = {uuid_in(row[1])};
  for (const OpenItem& line : in.lines.items)
    if (!line.ours && amounts.contains(line.amount)) lines.push_back(line.id);
  for (const auto& row : work.run(fmt::format("select i.id, {} {}", words_of_line,
                                              best_lines_of("select unnest($1::bigint[]) as id")),
                                  array_text(lines)))
    if (const auto named = account_named_in(row[1].c_str()))
      if (const AccountId owner = open_account_named(work, account, named))
        in.owners_of_lines[number_in(row[0])] = owner;
}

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
  find_rival_credits(work, account, rule, left);
  std::vector<LeftItem*> corrections;
  for (const auto& row : work.run(fmt::format(R"(
         select version, reference, settlement_id, case when is_our_booking then corrects end, {}
         from {} v where account_id = $1 and version = any($2::bigint[]))",
                                              owner_of_entry, entries_sql),
                                  to_string(account.id.uuid), array_text(ids_of(ItemName::Of::entry)))) {
    LeftItem& entry = item_named(left, {ItemName::Of::entry, number_in(row[0])});
    entry.reference = row[1].c_str();
    entry.payment.id = {uuid_in(row[2])};
    entry.beneficiary.account = {uuid_in(row[4])};
    if (const SettlementId payment{uuid_in(row[3])}) {
      entry.payment.id = payment;
      corrections.push_back(&entry);
    }
  }
  read_left_payments(work, account, left);
  for (LeftItem* entry : corrections)
    if (!left.payments.contains(entry->payment.id)) entry->payment.id = {};
  for (const auto& row :
       work.run("select id from accounts where kind = 'clearing' and bank = '' and currency = $1",
                std::string(account.currency.code())))
    left.clearing = {uuid_in(row[0])};
  for (const auto& row : work.run("select id from accounts where kind = 'cost' and name = 'cost' and bank = "
                                  "'' and currency = $1 order by id limit 1",
                                  std::string(account.currency.code())))
    left.cost = {uuid_in(row[0])};
  compare_own_transfers(work.transaction(), account.id, left);
}
}  // namespace settled
