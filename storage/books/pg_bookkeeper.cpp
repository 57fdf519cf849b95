#include "storage/books/pg_bookkeeper.hpp"

#include "domain/books/journal_entry.hpp"
#include "domain/books/own_account.hpp"
#include "storage/books/pg_cover.hpp"
#include "storage/books/pg_day_sums.hpp"
#include "storage/books/pg_journal.hpp"
#include "storage/books/pg_margins.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/books/pg_suspense.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/recovery/pg_lost_items.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/statements/pg_items.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/words.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
/// The work for one question.
class Bookkeeping {
 public:
  Bookkeeping(pqxx::work& tx, const BookkeeperSettings& settings) : tx_(tx), settings_(settings) {}

  OwnTransferPage answer(const ListOwnTransfers& question) { return list_own_transfers(tx_, question); }
  JournalPage answer(const ReadJournal& question) { return read_journal(tx_, question); }
  SuspenseFound answer(const ReadSuspense&) { return read_suspense_items(tx_); }
  LostFound answer(const ReadLostPayments&) { return {read_lost_payments(tx_), read_lost_items(tx_)}; }

  CustomerBalances answer(const ReadCustomerBalances& question) {
    return read_customer_balances(tx_, question);
  }
  Margins answer(const ReadMargins& question) { return read_margins(tx_, question); }

  HistoryDone answer(const KeepBalance& said) {
    keep_balance(tx_, said, now_);
    return {true, {}};
  }

  CoversFound answer(const ReadCover& question) {
    const Date day = question.period ? question.period->first : question.day.value_or(today_);
    expect_sums_of(tx_, day);
    const auto is_wanted = [&](Currency currency) {
      return question.currency.empty() || question.currency == currency.code();
    };
    CoversFound found;
    if (question.period) {
      for (Cover& one : covers_.covers(*question.period))
        if (is_wanted(one.currency)) found.all.push_back(covers_.view(std::move(one)));
      return found;
    }
    for (const Currency currency : covers_.currencies(day))
      if (is_wanted(currency))
        found.all.push_back(
            covers_.view(covers_.cover(currency, question.day ? day : covers_.newest_day(currency))));
    return found;
  }

  CoverProof answer(const ReadCoverProof& question) {
    const Date day = question.day ? *question.day : newest_day_of_all();
    // Of an archived day, the own transfers are gone. So what was signed stays its last word.
    const auto kept = tx_.exec_params(R"(
      select content from cover_proofs where day = $1::date and (version = $2 or $2 = 0 and day <= (select last_at::date + 10 from archive_end))
      order by version desc limit 1)",
                                      to_string(day), question.version);
    if (!kept.empty()) return {day, kept[0][0].c_str()};
    expect_sums_of(tx_, day);
    return {day, question.version == 0 ? prove(day) : ""};
  }

  HistoryDone answer(const KeepProofs&) {
    int days = 0;
    for (Date day = today_ - std::chrono::weeks(1); day < today_; day += std::chrono::days(1)) {
      const auto works = [&](Currency currency) {
        return settings_.sources.is_business_day(*records_, currency, day);
      };
      if (safeguarding_accounts(*records_, utc_end_of(day)).empty() ||
          std::ranges::none_of(covers_.currencies(day), works))
        continue;
      prove(day);
      ++days;
    }
    if (const Record* last = last_closing(*records_);
        last && closing_from(*last).figures != read_figures(tx_, days_of_period(last->name).value().last))
      return {false, say_books("closed_has_changed", last->name)};
    return {true, say_books("job_proofs", days)};
  }

  TrialBalanceFound answer(const ReadTrialBalance& question) {
    const Days days = question.days;
    expect_sums_of(tx_, days.first);
    auto sums = read_day_sums(tx_, days, DayOf::figures);
    TrialBalance balance = trial_balance_of(sums, days);
    balance.chart = Chart(*records_, now_);
    balance.closed = is_closed(*records_, days.last);
    name_accounts(balance);
    std::erase_if(sums, [&](const auto& one) { return one.first.first < days.first; });
    return {std::move(balance), std::move(sums), now_};
  }

  Closing answer(const ReadClosing& question) {
    const Days days = days_of_period(question.period).value();
    Closing closing{question.period, read_figures(tx_, days.last)};
    for (const auto& [currency, total] : answer(ReadTrialBalance{days}).balance.totals())
      closing.turnover.push_back({currency, format_total(total.debits, currency)});
    closing.open = open_at_end_of(std::min(days.last, today_));
    std::ranges::move(days_without_cover(days_fixed_by(days)), std::back_inserter(closing.open));
    std::erase_if(closing.open, [](const Closing::Open& one) { return one.count == 0; });
    return closing;
  }

 private:
  void name_accounts(TrialBalance& balance) {
    std::vector<std::string> ids;
    ids.reserve(balance.rows.size());
    for (const auto& [account, row] : balance.rows) ids.push_back(to_string(account.id.uuid));
    std::map<AccountId, std::string> names;
    for (const auto& row : tx_.exec_params(
             "select id, coalesce(nullif(name, ''), bank) from accounts where id = any($1::uuid[])",
             '{' + comma_list(ids) + '}'))
      names[{uuid_in(row[0])}] = row[1].c_str();
    for (auto& [account, row] : balance.rows)
      if (account.id) row.name = names.at(account.id);
  }

  Date newest_day_of_all() {
    std::set<Date> days;
    for (const Currency currency : covers_.currencies(today_)) days.insert(covers_.newest_day(currency));
    return days.empty() ? today_ : *days.rbegin();
  }

  std::string prove(Date day) {
    std::vector<Cover> all;
    for (const Currency currency : covers_.currencies(day)) all.push_back(covers_.cover(currency, day));
    return keep_cover_proof(tx_, day, all, settings_.key, now_);
  }

  /// A closing also fixes the days since the last one. Returns a year of them at most, as far as they have
  /// ended. The first closing goes back to the beginning of its month.
  Days days_fixed_by(Days period) const {
    constexpr std::chrono::days a_day{1}, a_year{366};
    const Record* last = last_closing(*records_);
    const Date since = last ? days_of_period(last->name).value().last + a_day
                            : days_of_period(to_string(period.first).substr(0, 7)).value().first;
    return {std::clamp(since, period.first - a_year, period.first), std::min(period.last, today_ - a_day)};
  }

  std::array<Closing::Open, 2> days_without_cover(Days days) {
    std::array<Closing::Open, 2> all{{{"short_days"}, {"unproved_days"}}};
    for (const Cover& cover : covers_.covers(days)) {
      if (cover.state() == CoverState::covered) continue;
      Closing::Open& open = all.at(cover.state() == CoverState::shortfall ? 0 : 1);
      ++open.count;
      open.days.push_back(to_string(cover.day) + ' ' + std::string(cover.currency.code()));
    }
    return all;
  }

  /// A break is found later than it has happened, so it counts on the day of its item or of its payment.
  std::int64_t count_breaks_until(Date day, const std::string& which) {
    return number_in(tx_.exec_params1(fmt::format(R"(
      select count(*) from breaks b where {} and $1::date >= coalesce(case item_kind
        when 'line' then (select day from {} v where v.id = item_id)
        when 'entry' then (select at::date from ledger_entries where account_id = b.account_id and version = item_id)
        when 'fees' then (select first_day from statement_fees g join bank_statements s on s.id = statement_id where g.id = item_id)
        when '' then least(opened_at, (select created_at from settlement_transactions where id = b.settlement_id))::date end, $1::date))",
                                                  which, lines_sql),
                                      to_string(day))[0]);
  }

  std::int64_t count_suspense_until(Date day) {
    std::int64_t rests = 0;
    std::string breaks;
    for (const SuspenseFound::Item& item : read_suspense_items(tx_).items)
      if (item.id)
        breaks.append(breaks.empty() ? "" : ",").append(to_string(item.id.uuid));
      else
        ++rests;
    return rests + count_breaks_until(day, "id = any('{" + breaks + "}'::uuid[])");
  }

  std::vector<Closing::Open> open_at_end_of(Date day) {
    const Micros end = utc_end_of(day);
    std::int64_t uncovered = 0, fundings = 0;
    for (const Currency currency : covers_.currencies(day)) {
      Date last = day;
      while (last > day - std::chrono::weeks(1) &&
             !settings_.sources.is_business_day(*records_, currency, last))
        last -= std::chrono::days(1);
      const Cover cover = covers_.cover(currency, last);
      if (cover.state() == CoverState::shortfall || cover.lacks_a_statement()) ++uncovered;
      fundings += std::ranges::count_if(read_fundings_without_money(tx_, currency),
                                        [&](const auto& one) { return one.at < end; });
    }
    const auto counted =
        tx_.exec1(fmt::format(R"(
      select (select count(*) from settlement_transactions
              where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and kind <> 'own_transfer' and created_at < {0}),
             (select count(*) from accounts a where (kind = 'nostro' or kind = 'treasury') and status = 'open' and version > 0 and id < {1}
                and not exists (select from {2} s where account_id = a.id and last_day >= '{3}')))",
                              moment(end), id_at(end), balanced_statements_sql, to_string(day)));
    const auto is_earlier = [&](const OwnTransfer& one) { return one.settlement->created_at < end; };
    const auto is_entry_until_then = [day](const Record* one) {
      return one->kind == journal_entry_type.name &&
             (one->removed() || journal_entry_from(*one).date.value_or(day) <= day);
    };
    return {{"cover", uncovered},
            {"statements", number_in(counted[1])},
            {"breaks", count_breaks_until(day, "state = 'open'")},
            {"suspense", count_suspense_until(day)},
            {"fundings", fundings},
            {"own_transfers", std::ranges::count_if(read_own_transfers(tx_, SettlementId{}), is_earlier)},
            {"payments", number_in(counted[0])},
            {"entries", std::ranges::count_if(records_->proposals(), is_entry_until_then)}};
  }

  pqxx::work& tx_;
  const BookkeeperSettings& settings_;
  const std::shared_ptr<const Records> records_ = settings_.sources.records();
  const Micros now_ = settings_.sources.clock();
  const Date today_ = utc_day_of(now_);
  CoverReader covers_{tx_, *records_, settings_.sources.is_business_day, now_};
};
}  // namespace

BookkeeperActor::behavior_type pg_bookkeeper(const BookkeeperSettings& settings) {
  const auto answer = [settings]<class Question>(ActorSession& session, const Question& question) {
    PgPolicy policy = pg_policy::long_read;
    policy.durable = OneOf<Question, ReadCoverProof, KeepProofs, KeepBalance>;
    return answer_in(session, policy, [&](pqxx::work& tx) {
      keep_partitions_in_place(tx);
      return Bookkeeping(tx, settings).answer(question);
    });
  };
  return database_actor<BookkeeperActor>(
      ActorSession(settings.database_url, "set work_mem = '32MB'; set jit = off"), answer);
}
}  // namespace settled
