#include "storage/statements/pg_hand_bookings.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "domain/rules/funding.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/statements/pg_items.hpp"
#include "storage/statements/pg_undecided.hpp"
#include "text/catalogue/house/merchants.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The account that has got the difference of the closed break `b`, at once or out of suspense, as text.
std::string bearer_sql() {
  return fmt::format(R"(coalesce(
      (select type_id('acc', account_id) from journal_entries where caller = 'settled' and idem_key = 'owner of ' || type_id('brk', b.id)), {}))",
                     booked_to("b"));
}

/// A subquery: from when to when people have booked what a restore has lost. A hold that stands has no end.
std::string recoveries_sql() {
  return fmt::format(R"((
      select began, ended + interval '{} days' as ended
      from (select max(since), max(since) from restored_accounts
            union all
            select min(at), coalesce(max(at) filter (where value is null and state = 'in_force'), now())
            from records where kind = 'merchant_hold' group by name) all_times(began, ended)))",
                     recovery_days);
}

/// A condition: the break `b` is a gap, or a line that may be as old as a lost payment.
std::string is_of_lost_time() {
  return fmt::format(R"(exists (
      select from {} recovery where coalesce(b.closed_at, now()) > began
        and (b.item ~ '^(gap|opening)' and b.opened_at < ended or exists (
          select from bank_statement_lines its join bank_statements told on told.id = its.statement_id
          where its.id = substring(b.item from '^line (\d+)')::bigint
            and coalesce(least(its.booking_date, its.value_date), told.first_day) <= began::date + 7))))",
                     recoveries_sql());
}

/// The breaks of debits without a payment since the first restore.
/// `is_lost`: our reference or its time says that the restore may have lost it.
std::string shown_debits_sql() {
  return fmt::format(
      R"((
      select b.id, b.opened_at, b.lacks_owner, payer.id as payer,
             {lost_time} or exists (select from bank_statement_lines where id = substring(b.item from '^line (\d+)')::bigint and ours)
               or (b.lacks_owner or payer.id is not null) and exists (select from {recoveries} recovery where b.opened_at between began and ended) as is_lost
      from (select *, state = 'open' or in_suspense <> 0 as lacks_owner from breaks
            where (kind = 'unknown_to_us' or item ~ '^(gap|opening)') and posting < 0 and settlement_id is null and closed_by is distinct from 'settled'
              and coalesce(closed_at, now()) > (select min(began) from {recoveries} recovery)) b
      left join lateral (select {bearer} as id offset 0) payer on payer.id like 'acc\_%'))",
      fmt::arg("lost_time", is_of_lost_time()), fmt::arg("recoveries", recoveries_sql()),
      fmt::arg("bearer", bearer_sql()));
}

/// A condition: the settlement `s` has ended since `restore.at`, and its rail had it before.
constexpr const char* was_lost =
    "s.finalized_at > restore.at and (s.attempts = 0 or s.last_sent_at < restore.at)";

/// Selects what a rail may have written, if people have typed $1. A UUID is too long for them, so it lacks
/// its hyphens or its last digit.
constexpr const char* spellings_at_rails = R"(
    select unnest(array[typed, lower(typed), upper(typed)]) from (
      select $1::text union
      select whole::uuid::text from (select left(letters_of($1) || to_hex(digit), 32) from generate_series(0, 15) digit) made(whole)
      where whole ~ '^[0-9a-f]{32}$') all_typed(typed))";

/// As much of it as all formats keep. People may have typed a word before it.
std::string our_reference_in(std::string_view typed) {
  const auto bare = bare_reference(typed);
  auto at = bare.find("ST");
  while (at != std::string::npos && (bare[at + 2] < '0' || bare[at + 2] > '7')) at = bare.find("ST", at + 1);
  return at == std::string::npos ? "" : bare.substr(at, short_reference_size);
}

using Trace = HandBookings::Trace;

/// `names_one` payment by our reference, and so contains no other.
void trace_at_bank(HandBookings& all, JournalId journal, const Posting& made, bool names_one) {
  if (made.amount < 0) all.add_trace(made.account, Trace::paid_out, journal, size_of(made));
  if (!names_one)
    all.add_trace(made.account, made.amount > 0 ? Trace::debit : Trace::credit, journal, size_of(made));
}

/// It may be what is left of payments in both directions.
void trace_sum(HandBookings& all, JournalId journal, const Posting& made) {
  for (const Trace trace : {Trace::debit, Trace::credit})
    all.add_trace(made.account, trace, journal, size_of(made));
}

/// Without a booking that was taken back with its file.
void read_closed_breaks(pqxx::transaction_base& tx, HandBookings& all) {
  const auto query = fmt::format(R"(
      select b.id, j.id as journal, b.account_id, b.posting, b.in_suspense <> 0 as in_suspense, b.line, {} as bearer,
             {} as of_lost_time, coalesce(bool_or(l.ours) over (partition by b.id), false) as names_one, named.reference
      from (select *, substring(item from '^line (\d+)')::bigint as line from breaks
            where (kind = 'unknown_to_us' or item ~ '^(gap|opening)') and state = 'closed' and closed_by <> 'settled' and settlement_id is null) b
      join journal_entries j on j.caller = 'settled' and j.idem_key = b.item || ' of ' || type_id('brk', b.id)
      left join bank_statement_lines l on l.id = any(b.line || array(select line from bank_statement_repeats where first = b.line))
                                      and not (l.ours and (strpos(l.keys, ' ') > 0 or l.keys !~ '^ST'))
      left join unnest(string_to_array(l.keys, ' ')) named(reference) on true
      where not exists (select from breaks back where back.account_id = b.account_id and back.state = 'closed' and back.closed_by <> 'settled'
                          and back.posting = -b.posting and back.item = 'entry ' || entry_of(b.account_id, j.id, j.at)))",
                                 bearer_sql(), is_of_lost_time());
  for (const auto& row : tx.exec(query)) {
    const Posting at_bank{{uuid_in(row["account_id"])}, number_in(row["posting"])};
    HandBooking booking{.journal = {uuid_in(row["journal"])},
                        .postings = {at_bank},
                        .closed = {uuid_in(row["id"])},
                        .in_suspense = row["in_suspense"].as<bool>()};
    if (const auto bearer = AccountId::from(row["bearer"].c_str()); bearer && !booking.in_suspense)
      booking.postings.push_back({*bearer, -at_bank.amount});
    if (row["of_lost_time"].as<bool>()) {
      const bool names_one = row["names_one"].as<bool>();
      trace_at_bank(all, booking.journal, at_bank, names_one);
      if (row["line"].is_null())
        trace_at_bank(all, booking.journal, {at_bank.account, -at_bank.amount}, false);
      const Posting& borne = booking.postings.back();
      if (!names_one)
        trace_sum(all, booking.journal, borne);
      else if (at_bank.amount < 0)
        all.add_trace(borne.account, Trace::paid_out, booking.journal, size_of(borne));
    }
    all.add_named(row["reference"].c_str(), std::move(booking));
  }
}

/// One posting of a funding or an entry. The house's own costs and fundings leave no trace.
void trace_posting(HandBookings& all, const pqxx::row& row, const Posting& made) {
  const JournalId journal{uuid_in(row["id"])};
  const auto is = [&row](const char* column) { return row[column].as<bool>(); };
  if (is("at_bank") && !is("is_funding") && (is("with_customer") || !is("with_house")))
    trace_at_bank(all, journal, made, is("names_one"));
  if (!is("of_customer")) return;
  if (is("with_house")) all.add_trace(made.account, Trace::fee, journal, size_of(made));

  if (is("is_funding"))
    all.add_trace(made.account, Trace::funding, journal, size_of(made));
  else
    trace_sum(all, journal, made);
}

void read_fundings_and_entries(pqxx::transaction_base& tx, HandBookings& all) {
  const auto query = fmt::format(R"(
      select j.id, j.reference, bool_or(at_bank and exists (
               select from breaks where account_id = a.id and state = 'closed' and closed_by <> 'settled' and posting = -posted.amount
                                    and item = 'entry ' || entry_of(a.id, j.id, j.at))) over journal as was_undone,
             posted.account_id, posted.amount, j.at > began as is_later, j.kind = 'funding' as is_funding,
             j.reference ~ '^ST[0-7][0-9A-Z]{{25}}$' as names_one, a.kind = 'suspense' as of_suspense, at_bank, of_customer,
             bool_or(of_customer) over journal as with_customer, bool_or(of_house) over journal as with_house
      from (select distinct on (j.id) j.*, began from {} recovery
            join journal_entries j on j.id between first_id_at(began - interval '7 days') and first_id_at(ended) order by j.id, began) j,
           lateral (select account_id, amount from manual_lines where journal_id = j.id
                    union all
                    select unnest(array[funded.id, clearing.id]), unnest(array[-j.amount, j.amount]) * case funded.kind when 'wallet' then 1 else -1 end
                    from accounts funded, (select id from accounts where kind = 'clearing' and bank = '' and currency = j.currency) clearing
                    where j.kind = 'funding' and j.caller <> 'settled' and funded.id = j.account_id and funded.kind in ('wallet','nostro')) posted
      join accounts a on a.id = posted.account_id,
           lateral (values (a.kind in ('nostro','treasury'), a.kind in ('wallet','vostro'), a.kind in ('fee','tax','income','cost','equity'))) role(at_bank, of_customer, of_house)
      window journal as (partition by j.id) order by at_bank desc, of_customer desc, abs(posted.amount) desc, posted.amount desc, a.id)",
                                 recoveries_sql());
  std::map<std::pair<JournalId, std::string>, std::vector<Posting>> journals;
  for (const auto& row : tx.exec(query)) {
    const Posting made{{uuid_in(row["account_id"])}, number_in(row["amount"])};
    if (row["is_later"].as<bool>()) trace_posting(all, row, made);
    // Its break has undone it at the bank. Only people know whether its wallet has got the money back.
    if (!row["of_suspense"].as<bool>() && !row["was_undone"].as<bool>())
      journals[{{uuid_in(row["id"])}, row["reference"].c_str()}].push_back(made);
  }
  for (auto& [name, posted] : journals) all.add_named(name.second, {name.first, std::move(posted)});
}
}  // namespace

HandBookings read_hand_bookings(pqxx::transaction_base& tx) {
  HandBookings all;
  read_closed_breaks(tx, all);
  read_fundings_and_entries(tx, all);
  constexpr const char* taken_back_or_reversed = R"(
      select split_part(idem_key, ' ', 1) from journal_entries where caller = 'settled' and idem_key between 'jrn_0' and 'jrn_8'
      union
      select type_id('jrn', journal_id) from records join manual_lines on entry in (name, value::json ->> 'reverses')
      where kind = 'journal_entry' and state = 'in_force' and value::json ->> 'reverses' <> '')";
  for (const auto& gone : tx.exec(taken_back_or_reversed))
    all.forget(JournalId::from(gone[0].c_str()).value_or(JournalId{}));
  return all;
}

void read_shown_debits(pqxx::transaction_base& tx, AfterRestore& known) {
  constexpr const char* changes_with_them = R"(
      select concat_ws(' ', (select id from breaks order by id desc limit 1), (select count(*) from breaks where state = 'open'),
                       (select count(*) from breaks where in_suspense < 0)))";
  auto as_of = tx.exec1(changes_with_them)[0].as<std::string>();
  if (as_of == known.debits_as_of) return;
  std::vector<ShownDebit> debits;
  for (const auto& row : tx.exec(fmt::format(
           "select id, opened_at, payer from {} debit where is_lost or payer is not null order by 2 desc, 1",
           shown_debits_sql())))
    debits.push_back({.id = {uuid_in(row[0])},
                      .shown_at = micros_from(row[1].c_str()),
                      .payer = AccountId::from(row[2].c_str()).value_or(AccountId{})});
  known.debits = std::move(debits);
  known.debits_as_of = std::move(as_of);
}

std::string day_of_lost_payments(pqxx::transaction_base& tx, AccountId account) {
  const auto restored = tx.exec1("select (max(since) at time zone 'UTC')::date from restored_accounts")[0];
  if (restored.is_null()) return "";
  const auto query =
      fmt::format(R"(
      select from {recoveries} recovery where now() < ended
      union all
      select from {debits} debit
      where payer = type_id('acc', $1::uuid) or is_lost and (lacks_owner or exists (
        select from manual_lines made, {recoveries} recovery where account_id = $1::uuid and amount > 0 and made.at > began))
      limit 1)",
                  fmt::arg("debits", shown_debits_sql()), fmt::arg("recoveries", recoveries_sql()));
  const bool may_have_lost =
      !tx.exec_params(query, to_string(account.uuid)).empty() || read_hand_bookings(tx).has_debited(account);
  return may_have_lost ? restored.c_str() : "";
}

Text lost_payment_without_line(pqxx::transaction_base& tx, AccountId ours, BreakId to_book) {
  if (tx.exec("table restored_accounts limit 1").empty()) return {};
  const auto query = fmt::format(R"(
      with restore as (select max(since) as at from restored_accounts),
      unproved(version) as (
        select id from reconciliation_open_items where account_id = $1 and not is_line
        union all
        select version from ledger_entries where account_id = $1 and version > (select last_version from reconciled_accounts where account_id = $1)
        union all
        select unnest(entries) from reconciliation_matches, restore
        where account_id = $1 and state = 'matched' and reason in ('amount','amount_and_party') and first_day > restore.at::date + 1),
      booking as (
        select sign(b.posting) as side, l.id as line from breaks b left join bank_statement_lines l on l.id = substring(b.item from '^line (\d+)')::bigint
        where b.id = $2 and (l.id is null or b.kind = 'unknown_to_us' and not l.ours) and {})
      select s.id from restore, unproved join ledger_entries e on e.account_id = $1 and e.version = unproved.version
      join settlement_transactions s on s.id = e.journal_id
      where ($2::uuid is null or exists (table booking)) and not exists (select from booking where line is not null and side <> sign(e.amount))
        and {} and s.last_outcome = 'completed'
        and exists (select from settlement_attempts where settlement_id = s.id)
      limit 1)",
                                 is_of_lost_time(), was_lost);
  const auto found = tx.exec_params(query, to_string(ours.uuid),
                                    to_book ? std::optional(to_string(to_book.uuid)) : std::nullopt);
  return found.empty() ? Text()
                       : say_merchant("lost_payment_lacks_line", SettlementId{uuid_in(found[0][0])}.text());
}

SettlementId read_found_payment(pqxx::transaction_base& tx, const std::string& reference,
                                const Posting& made) {
  const auto query = fmt::format(R"(
      select s.id from (select max(since) as at from restored_accounts) restore, (select * from {} ours union all select * from {} at_rail) s
      where s.status = 'COMPLETED' and s.returned = 0
        and (left(s.reference, 16) = $4 or letters_of($1) in (letters_of(s.bank_reference), letters_of(left(s.bank_reference, {}))))
        and ({} or left(s.reference, 16) in (select reference from unknown_references))
        and $2 = case when $3::bigint > 0 then s.debit_account else s.credit_account end and abs($3) > s.amount / 2 limit 1)",
                                 settlements_that_may_have(Searched::reference, "select $4::text"),
                                 settlements_that_may_have(Searched::bank_reference, spellings_at_rails),
                                 funding_reference_max, was_lost);
  const auto found = tx.exec_params(query, reference, to_string(made.account.uuid), made.amount,
                                    our_reference_in(reference));
  return found.empty() ? SettlementId{} : SettlementId{uuid_in(found[0][0])};
}

SettlementId read_found_since(pqxx::transaction_base& tx, AccountId account, Micros since) {
  const auto query = fmt::format(R"(
      select s.id from (select max(since) as at from restored_accounts) restore,
           (select version_before(id, version, $2::timestamptz) as version from accounts where id = $1 offset 0) earlier,
           lateral (select journal_id from ledger_entries where account_id = $1 and version > earlier.version offset 0) e,
           lateral (select * from settlement_transactions where id = e.journal_id offset 0) s
      where s.last_outcome = 'completed' and {} or left(s.reference, 16) in (select reference from unknown_references)
      limit 1)",
                                 was_lost);
  const auto found = tx.exec_params(query, to_string(account.uuid), rfc3339(since));
  return found.empty() ? SettlementId{} : SettlementId{uuid_in(found[0][0])};
}

EntryId read_entry_of_break(pqxx::transaction_base& tx, BreakId id) {
  const auto entries = tx.exec_params(R"(
      select made.entry from breaks b
      join ledger_entries e on e.account_id = b.account_id and e.version = substring(b.item from '^entry (\d+)')::bigint
      join manual_lines made on made.journal_id = e.journal_id
      where b.id = $1 and b.kind = 'not_at_bank' limit 1)",
                                      to_string(id.uuid));
  return entries.empty() ? EntryId{} : EntryId::from(entries[0][0].c_str()).value_or(EntryId{});
}

std::string entry_for_late_line(pqxx::transaction_base& tx, BreakId id) {
  const auto query = fmt::format(R"(
      select made.entry from breaks b
      join bank_statement_lines l on l.id = substring(b.item from '^line (\d+)')::bigint
      cross join lateral (select id from reconciliation_open_items where account_id = b.account_id and not is_line
                          union all
                          select version from ledger_entries join reconciled_accounts using (account_id)
                          where account_id = b.account_id and version > last_version) unmatched
      join ledger_entries e on e.account_id = b.account_id and e.version = unmatched.id and sign(e.amount) = sign(b.posting)
      join manual_lines made on made.journal_id = e.journal_id and made.account_id = e.account_id
      where b.id = $1 and exists (select from {} recovery where e.at between began and ended) and (l.ours or {})
      order by abs(e.amount - b.posting) limit 1)",
                                 recoveries_sql(), is_of_lost_time());
  const auto entries = tx.exec_params(query, to_string(id.uuid));
  return entries.empty() ? "" : entries[0][0].c_str();
}

std::optional<Refusal> read_entry_left_standing(pqxx::transaction_base& tx, BreakId id, AccountId to) {
  const auto query = fmt::format(R"(
      select made.entry from breaks b
      join ledger_entries e on e.account_id = b.account_id and e.version = substring(b.item from '^entry (\d+)')::bigint
      join manual_lines made on made.journal_id = e.journal_id join accounts a on a.id = made.account_id
      where b.id = $1 and b.kind = 'not_at_bank' and a.kind in ('wallet','vostro') and not (a.id = $2 and made.amount = b.posting)
        and exists (select from {} recovery where e.at between began and ended) limit 1)",
                                 recoveries_sql());
  const auto entries = tx.exec_params(query, to_string(id.uuid), to_string(to.uuid));
  if (entries.empty()) return std::nullopt;
  return Refusal{Errc::illegal_transition, input::book_to,
                 say_merchant("entry_must_be_undone", entries[0][0].c_str())};
}

void name_bearers_of_entries(pqxx::transaction_base& tx, AccountId ours, Leftovers& left) {
  constexpr const char* query = R"(
      select e.version, (select account_id from manual_lines other join accounts a on a.id = account_id
                         where other.journal_id = e.journal_id and other.amount = -made.amount and a.kind in ('wallet','vostro') limit 1)
      from reconciliation_open_items o join ledger_entries e on e.account_id = o.account_id and e.version = o.id
      join manual_lines made on made.journal_id = e.journal_id and made.account_id = e.account_id
      where o.account_id = $1 and not o.is_line)";
  std::map<std::int64_t, AccountId> bearers;
  for (const auto& row : tx.exec_params(query, to_string(ours.uuid)))
    bearers.emplace(number_in(row[0]), AccountId{uuid_in(row[1])});
  for (LeftItem& item : left.items)
    if (const auto at = bearers.find(item.name.id);
        at != bearers.end() && item.name.of == ItemName::Of::entry) {
      item.by_hand = true;
      item.beneficiary.account = at->second;
    }
}

void name_bearers_of_late_lines(pqxx::transaction_base& tx, AccountId ours, Leftovers& left) {
  constexpr const char* query = R"(
      select case debit_account when $1 then credit_account else debit_account end from settlement_transactions
      where id = $2 and exists (select from journal_entries where caller = 'settled' and idem_key = $3))";
  if (tx.exec("table restored_accounts limit 1").empty()) return;
  for (LeftItem& item : left.items) {
    const SettlementId paid = item.payment.id;
    if (item.name.of != ItemName::Of::line || item.payment.status != Status::COMPLETED ||
        item.amount != item.payment.posting)
      continue;
    for (const auto& row : tx.exec_params(query, to_string(ours.uuid), to_string(paid.uuid),
                                          take_back_key({paid.uuid}, ours, paid))) {
      item.taken_back = true;
      item.beneficiary.account = {uuid_in(row[0])};
    }
  }
}

void name_bearers_of_gaps(pqxx::transaction_base& tx, AccountId ours, Leftovers& left) {
  const auto query = fmt::format(R"(
      select {} from breaks b where account_id = $1 and item ~ '^(gap|opening)' and posting = -$2::bigint and closed_by <> 'settled'
        and closed_at > (select since from restored_accounts where account_id = $1) order by id desc limit 1)",
                                 bearer_sql());
  for (LeftItem& item : left.items)
    if (item.name.of == ItemName::Of::gap || item.was_opening)
      for (const auto& row : tx.exec_params(query, to_string(ours.uuid), item.amount))
        item.beneficiary.account = AccountId::from(row[0].c_str()).value_or(AccountId{});
}

}  // namespace settled
