#include "storage/books/pg_cover.hpp"

#include "domain/books/own_account.hpp"
#include "storage/books/pg_day_sums.hpp"
#include "storage/books/pg_open_money.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/books/pg_suspense.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_planned_once.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/statements/pg_items.hpp"
#include "storage/statements/pg_undecided.hpp"
#include "text/catalogue/house/books.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// An operator's answer stands for the end of a day if it is so near to it.
constexpr Micros near_midnight = one_hour / 4;
constexpr std::chrono::days a_day{1};

/// A condition: between the statements `last` and `next`, our books have no entry that the bank may have
/// booked on those days. Otherwise a statement may be missing whose debits and credits are equal.
constexpr const char* has_no_idle_entry = R"(
    not exists (select from reconciliation_open_items where account_id = $1 and not is_line
                  and id > version_before($1, last.last_day + 1) and id <= version_before($1, next.first_day))
    and not exists (select from reconciliation_matches
                    where account_id = $1 and reason = 'given_back' and state = 'matched'
                      and last_day > last.last_day and first_day < next.first_day))";

/// A statement of several days has the balance of each. Of several for one day, the one counts that no other
/// follows. Two statements whose balances join prove the days between them.
StatedBalance read_stated(pqxx::transaction_base& tx, Account account, Date day, Micros now) {
  static const auto query = fmt::format(R"(
    with compared as not materialized (select * from {} s where account_id = $1 and stage = 'compared'),
    of_day as (select * from compared where last_day >= $2::date and first_day <= $2::date)
    select 1, round(s.scale * (s.closing - coalesce((select sum(v.amount) from {} v where s.last_day > $2::date
                      and v.id between s.first_line and s.last_line and v.status = 'booked' and v.day > $2::date), 0))),
           type_id('bst', f.id), encode(f.file_hash, 'hex'), f.imported_at
    from (select * from of_day s order by exists (select from of_day t where t.opening = s.closing and t.opening <> t.closing), last_day, id desc limit 1) s
    join bank_statements_raw f on f.id = s.file_id
    union all
    select 2, round(next.scale * next.opening), type_id('bst', f.id), encode(f.file_hash, 'hex'), f.imported_at
    from (select * from compared where last_day = (select max(last_day) from compared where last_day < $2::date)) last,
         (select * from compared where first_day = (select min(first_day) from compared where first_day > $2::date)) next
    join bank_statements_raw f on f.id = next.file_id
    where next.opening * next.scale = last.closing * last.scale and not exists (table of_day) and {}
    union all
    select 3, balance, '', encode(sha256(convert_to(answer, 'UTF8')), 'hex'), at from stated_balances
    where account_id = $1 and day = $2::date and at >= $3 order by 1 limit 1)",
                                        balanced_statements_sql, lines_sql, has_no_idle_entry);
  for (const auto& row :
       exec_planned_once(tx, "stated_balance", query, to_string(account.id.uuid), to_string(day),
                         rfc3339(std::min(now, utc_end_of(day)) - near_midnight)))
    return {std::move(account), total_from(row[1].c_str()),  row[2].c_str(),
            row[3].c_str(),     micros_from(row[4].c_str()), row[0].as<int>() == 2};
  return {std::move(account)};
}

/// What has moved on the accounts $1 and $2 for no payment and no customer: the lines of breaks, and what
/// people have put there by hand.
std::string strays_since(Micros since) {
  return fmt::format(R"((
      with funded as materialized (
        select booked_as, for_break, letters_of(reference) as letters from journal_entries j
        where id > {0} and (select kind in ('wallet','vostro') from accounts where id = j.account_id))
      select * from (
        select id, account_id, posting, reference, opened_at as at, state <> 'open' as is_booked, in_suspense,
               item_id as line, null::uuid as journal from breaks b
        where account_id in ($1, $2) and kind = 'unknown_to_us' and (state = 'open' or closed_at > {1} and {2} <> 'nothing')
          and not exists (select from funded where for_break = b.id and booked_as in ('break', 'owner'))
        union all
        select null, account_id, amount, reference, at, true, 0, null, id from journal_entries j
        where id > {0} and account_id in ($1, $2) and (kind = 'funding' or kind = 'entry' and exists (
          select from manual_lines where journal_id = j.id and account_id = j.account_id and amount > 0))) moved
      where posting < 0 or letters_of(reference) not in (select letters from funded where letters <> '')) strays)",
                     id_at(since), moment(since), booked_to("b"));
}

/// A condition: the bank's balance of that day has the row of `strays`. A match that spans the day's end
/// tells by its lines. Any other entry is at the bank if we had booked it by then, and it does not wait for
/// its line.
std::string is_at_bank_by(Date day) {
  return fmt::format(R"((
      exists (select from {0} v where v.id = strays.line and v.day <= '{1}')
      or strays.journal is not null and (select coalesce(
          (select bool_or(v.day <= '{1}') from reconciliation_matches m join {0} v on v.id = any(m.lines)
           where m.account_id = strays.account_id and e.version = any(m.entries)
             and (m.state = 'matched' and m.first_day < m.last_day and m.first_day <= '{1}' and m.last_day > '{1}'
                  or m.state = 'suggested' and strays.at < {2})),
          strays.at < {2} and not exists (select from reconciliation_open_items o
                                          where o.account_id = strays.account_id and not o.is_line and o.id = e.version))
        from entry_of(strays.account_id, strays.journal, strays.at) e(version))))",
                     lines_sql, to_string(day), moment(utc_end_of(day)));
}

/// Returns the credits that may be this transfer and that make the house richer on this day, until a
/// statement shows the transfer by itself. A credit that is still open needs no such care, because it counts
/// as owed.
Total read_booked_credits(pqxx::transaction_base& tx, const OwnTransfer& transfer, Date day) {
  if (transfer.credit_shown) return 0;
  const Settlement& s = transfer.settlement;
  const Date first = transfer.debit_shown.value() - 3 * a_day;
  const auto query = fmt::format(R"(
      select sum(posting) from (
        select posting from {0} where is_booked and posting > 0 and in_suspense = 0
                                  and (at > {1} or id is not null or posting between $3::bigint - $3 / 10 and $3)
          and {3}
        union all  -- it has reached another account of ours
        select posting from breaks where id > {2} and account_id not in ($1, $2) and posting > 0 and (state = 'open' or closed_by <> 'settled')
                                     and nullif(letters_of(reference), '') in (letters_of($4), letters_of($5))) credits)",
                                 strays_since(utc_start_of(first)), moment(s.created_at),
                                 id_at(utc_start_of(first)), is_at_bank_by(day));
  return total_from(tx.exec_params1(query, to_string(transfer.from().uuid), to_string(transfer.to().uuid),
                                    transfer.committed(), s.reference, s.order.obligation_id)[0]
                        .c_str());
}

std::vector<StrayLine> read_strays(pqxx::transaction_base& tx, const SettlementOrder& transfer, Micros now) {
  std::vector<StrayLine> all;
  for (const auto& row :
       tx.exec_params("select * from " + strays_since(now - 2 * one_week),
                      to_string(transfer.payer.account.uuid), to_string(transfer.payee.account.uuid)))
    all.push_back({{uuid_in(row[0])},
                   {uuid_in(row[1])},
                   number_in(row[2]),
                   row[3].c_str(),
                   micros_from(row[4].c_str()),
                   row[5].as<bool>()});
  return all;
}
}  // namespace

const DaySums& CoverReader::sums_until(Date day) {
  if (!sums_.contains(day)) sums_[day] = read_day_sums(tx_, {day + a_day, day}, DayOf::posting);
  return sums_.at(day);
}

std::vector<Account> CoverReader::marked_at(Micros at) {
  std::vector<Account> all;
  for (const AccountId id : safeguarding_accounts(records_, at)) {
    if (!accounts_.contains(id))
      accounts_[id] = account_from_row(
          tx_.exec_params1("select " + account_columns + " from accounts where id = $1", to_string(id.uuid)));
    all.push_back(accounts_.at(id));
  }
  return all;
}

std::set<Currency> CoverReader::currencies(Date day) {
  std::set<Currency> all;
  for (const Account& account : marked_at(now_)) all.insert(account.currency);
  for (const auto& [key, sum] : sums_until(day))
    if (of_a_customer(key.second.kind) && sum.credits + sum.overdrawn != sum.debits)
      all.insert(key.second.currency);
  return all;
}

// A later mark must not mend a past shortfall. Only the days before a currency's first mark take those of
// today.
std::vector<StatedBalance> CoverReader::stated_balances(Currency currency, Date day) {
  std::vector<StatedBalance> all;
  for (const Micros at : {std::min(now_, utc_end_of(day) - 1), now_}) {
    for (Account& account : marked_at(at))
      if (account.currency == currency) all.push_back(read_stated(tx_, std::move(account), day, now_));
    if (!all.empty()) break;
  }
  return all;
}

Cover CoverReader::cover(Currency currency, Date day) {
  const Micros end = std::min(now_ + 1, utc_end_of(day));
  Cover cover{.currency = currency,
              .day = day,
              .accounts = stated_balances(currency, day),
              .transit_days = transit_days(records_, currency, end - 1)};
  cover.count_debts(sums_until(day), read_unclaimed(tx_, currency, end));
  cover.in_transit_from = first_day_in_transit(
      day, cover.transit_days, [&](Date one) { return is_business_day_(records_, currency, one); });
  for (const StatedBalance& one : cover.accounts)
    if (!one.statement.empty())
      for (const OpenMoney& items : read_open_money(tx_, one.account.id, day))
        cover.correct(one.account.id, items);
  for (const OwnTransfer& transfer : read_own_transfers_around(tx_, currency, end))
    if (cover.may_count(transfer))
      cover.count_in_transit(transfer, read_booked_credits(tx_, transfer, day));
    else
      cover.count_once(transfer);
  return cover;
}

std::vector<Cover> CoverReader::covers(Days days) {
  const DaySums sums = read_day_sums(tx_, days, DayOf::posting);
  std::vector<Cover> all;
  for (Date day = days.first; day <= days.last; day += a_day) {
    DaySums& until_then = sums_[day];
    until_then = {sums.begin(),
                  std::ranges::find_if(sums, [&](const auto& one) { return one.first.first > day; })};
    for (const Currency currency : currencies(day))
      if (Cover one = cover(currency, day);
          one.state() != CoverState::missing ||
          (one.lacks_a_statement() && is_business_day_(records_, currency, day)))
        all.push_back(std::move(one));
    sums_.erase(day);
  }
  return all;
}

bool CoverReader::has_statements_of(Currency currency, Date day) {
  const Cover stated{.accounts = stated_balances(currency, day)};
  // What an operator has said some minutes ago does not end a day.
  const auto is_statement = [](const StatedBalance& one) { return !one.statement.empty(); };
  return stated.state() != CoverState::missing &&
         (day < utc_day_of(now_) || std::ranges::any_of(stated.accounts, is_statement));
}

Date CoverReader::newest_day(Currency currency) {
  const Date today = utc_day_of(now_);
  for (Date day = today; day > today - 10 * a_day; day -= a_day)
    if (has_statements_of(currency, day) || (day < today && is_business_day_(records_, currency, day)))
      return day;
  return today - a_day;
}

std::optional<Cover> CoverReader::last_proved(Currency currency) {
  for (Date day = utc_day_of(now_); day >= utc_day_of(now_) - cover_age_max; day -= a_day)
    if (has_statements_of(currency, day)) return cover(currency, day);
  return std::nullopt;
}

CoverView CoverReader::view(Cover cover) {
  const Currency currency = cover.currency;
  if (!views_.contains(currency)) views_[currency] = view_of_now(currency);
  CoverView view = views_.at(currency);
  view.day_has_ended = utc_end_of(cover.day) <= now_;
  view.cover = std::move(cover);
  return view;
}

CoverView CoverReader::view_of_now(Currency currency) {
  CoverView view{.fundings = read_fundings_without_money(tx_, currency)};
  for (const auto& row : tx_.exec_params("select balance from accounts where kind = 'fee' and bank = '' and "
                                         "currency = $1 order by id limit 1",
                                         std::string(currency.code())))
    view.fees_not_swept = number_in(row[0]) - read_swept_fees(tx_, currency);
  view.funding_count = std::ssize(view.fundings);
  for (const ClearingEntry& one : view.fundings) view.funding_sum += one.amount;
  std::reverse(view.fundings.begin(), view.fundings.end());
  view.fundings.resize(std::min(view.fundings.size(), CoverView::fundings_max));
  return view;
}

TreasuryFacts CoverReader::treasury_facts(const SettlementOrder& transfer) {
  const Currency currency = transfer.amount.currency;
  TreasuryFacts known{
      .transfers = read_own_transfers(
          tx_, fmt::format("s.currency = '{}' and ({} or key = nullif({}, ''))", currency.code(),
                           is_recent_transfer(now_), tx_.quote(bare_reference(transfer.obligation_id)))),
      .strays = read_strays(tx_, transfer, now_),
      .swept = read_swept_fees(tx_, currency)};
  if (own_account_at(records_, transfer.payee.account, now_).safeguarding)
    return known;  // the cover cannot fall
  known.proved = last_proved(currency);
  known.unclaimed = read_unclaimed(tx_, currency, now_ + 1);
  for (const Account& account : marked_at(now_))
    if (account.currency == currency) known.unshown += read_unshown(tx_, account.id, now_);
  return known;
}

std::vector<Concern> CoverReader::concerns(bool required) {
  std::vector<Concern> all;
  if (!required && safeguarding_accounts(records_, now_).empty()) return all;
  for (const Currency currency : currencies(utc_day_of(now_) - a_day)) {
    const std::string code(currency.code());
    std::optional<Cover> newest = cover(currency, newest_day(currency));
    if (newest->state() == CoverState::missing) {
      if (required || !newest->accounts.empty())
        all.push_back({ConcernKind::no_cover, code,
                       newest->accounts.empty()
                           ? say_books("none_marked", code)
                           : say_books("cover_lacks_statement", code, to_string(newest->day))});
      newest = last_proved(currency);
    }
    if (newest && newest->state() == CoverState::shortfall)
      all.push_back({ConcernKind::shortfall,
                     code,
                     say_books("cover_of_day", code, to_string(newest->day)),
                     0,
                     1,
                     {{as_balance(-newest->surplus()), currency}}});
  }
  return all;
}

// The balance is taken from the first entry after the day, because earlier ones may be in the archive.
CustomerBalances read_customer_balances(pqxx::transaction_base& tx, const ReadCustomerBalances& question) {
  constexpr int page = 5'000;
  const Micros end = utc_end_of(question.day);
  if (end <= end_of_archive(tx).at) throw InArchive();
  const auto rows =
      tx.exec_params(fmt::format(R"(
      select {}, coalesce((select balance_after + amount from ledger_entries
                           where account_id = a.id and version = (select version_before(a.id, a.version, $2::timestamptz) + 1)),
                          balance) as balance_then
      from accounts a where kind in ('wallet','vostro') and currency = $1 and id > $3 order by id limit {})",
                                 account_columns, page),
                     std::string(question.currency.code()), rfc3339(end), to_string(question.after.uuid));
  CustomerBalances found;
  for (const auto& row : rows) {
    Account account = account_from_row(row);
    if (rows.size() == page) found.next = account.id;
    account.balance = number_in(row["balance_then"]);
    if (account.balance != 0) found.accounts.push_back(std::move(account));
  }
  return found;
}

void keep_balance(pqxx::transaction_base& tx, const KeepBalance& said, Micros now) {
  for (const Micros of_day : {now - near_midnight, now})
    tx.exec_params0(R"(
      insert into stated_balances as k values ($1, $2, $3, $4, $5) on conflict (account_id, day)
      do update set at = excluded.at, balance = excluded.balance, answer = excluded.answer where excluded.at - $6::timestamptz < $6::timestamptz - k.at)",
                    to_string(said.account.uuid), to_string(utc_day_of(of_day)), rfc3339(now), said.balance,
                    said.answer, rfc3339(utc_end_of(utc_day_of(of_day))));
}
}  // namespace settled
