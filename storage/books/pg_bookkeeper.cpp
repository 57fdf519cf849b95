#include "storage/books/pg_bookkeeper.hpp"

#include "domain/books/own_account.hpp"
#include "storage/books/pg_cover.hpp"
#include "storage/books/pg_day_sums.hpp"
#include "storage/books/pg_journal.hpp"
#include "storage/books/pg_own_transfers.hpp"
#include "storage/books/pg_suspense.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/recovery/pg_lost_items.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/statements/pg_items.hpp"
#include "text/catalogue/house/books.hpp"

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

  HistoryDone answer(const KeepBalance& said) {
    keep_balance(tx_, said, now_);
    return {true, {}};
  }

  CoversFound answer(const ReadCover& question) {
    expect_sums_of(tx_, question.day.value_or(today_));
    CoversFound found;
    for (const Currency currency : covers_.currencies(question.day.value_or(today_)))
      if (question.currency.empty() || question.currency == currency.code())
        found.all.push_back(
            covers_.view(covers_.cover(currency, question.day ? *question.day : newest_day(currency))));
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
    for (auto& [account, row] : balance.rows)
      if (account.id)
        row.name = tx_.exec_params1("select coalesce(nullif(name, ''), bank) from accounts where id = $1",
                                    to_string(account.id.uuid))[0]
                       .c_str();
    std::erase_if(sums, [&](const auto& one) { return one.first.first < days.first; });
    return {std::move(balance), std::move(sums), now_};
  }

  Closing answer(const ReadClosing& question) {
    const Days days = days_of_period(question.period).value();
    Closing closing{question.period, read_figures(tx_, days.last)};
    for (const auto& [currency, total] : answer(ReadTrialBalance{days}).balance.totals())
      closing.turnover.push_back({currency, format_total(total.debits, currency)});
    closing.open = open_at_end_of(std::min(days.last, today_));
    std::erase_if(closing.open, [](const Closing::Open& one) { return one.count == 0; });
    return closing;
  }

 private:
  Date newest_day(Currency currency) {
    return covers_.newest_day(currency, settings_.sources.is_business_day);
  }

  Date newest_day_of_all() {
    std::set<Date> days;
    for (const Currency currency : covers_.currencies(today_)) days.insert(newest_day(currency));
    return days.empty() ? today_ : *days.rbegin();
  }

  std::string prove(Date day) {
    std::vector<Cover> all;
    for (const Currency currency : covers_.currencies(day)) all.push_back(covers_.cover(currency, day));
    return keep_cover_proof(tx_, day, all, settings_.key, now_);
  }

  /// A break or an item in suspense is found later than its day, so all of them count.
  std::vector<Closing::Open> open_at_end_of(Date day) {
    const Micros end = utc_end_of(day);
    std::int64_t uncovered = 0, fundings = 0;
    for (const Currency currency : covers_.currencies(day)) {
      Date last = day;
      while (last > day - std::chrono::weeks(1) &&
             !settings_.sources.is_business_day(*records_, currency, last))
        last -= std::chrono::days(1);
      uncovered += covers_.cover(currency, last).state() != CoverState::covered ? 1 : 0;
      fundings += std::ranges::count_if(read_fundings_without_money(tx_, currency),
                                        [&](const auto& one) { return one.at < end; });
    }
    const auto counted =
        tx_.exec1(fmt::format(R"(
      select (select count(*) from breaks where state = 'open'),
             (select count(*) from settlement_transactions
              where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING') and kind <> 'own_transfer' and created_at < {0}),
             (select count(*) from accounts a where (kind = 'nostro' or kind = 'treasury') and status = 'open' and version > 0 and id < {1}
                and not exists (select from {2} s where account_id = a.id and last_day >= '{3}')))",
                              moment(end), id_at(end), balanced_statements_sql, to_string(day)));
    const auto is_earlier = [&](const OwnTransfer& one) { return one.settlement->created_at < end; };
    return {{"cover", uncovered},
            {"statements", number_in(counted[2])},
            {"breaks", number_in(counted[0])},
            {"suspense", std::ssize(read_suspense_items(tx_).items)},
            {"fundings", fundings},
            {"own_transfers", std::ranges::count_if(read_own_transfers(tx_, SettlementId{}), is_earlier)},
            {"payments", number_in(counted[1])},
            {"entries", std::ranges::count(records_->proposals(), journal_entry_type.name, &Record::kind)}};
  }

  pqxx::work& tx_;
  const BookkeeperSettings& settings_;
  const std::shared_ptr<const Records> records_ = settings_.sources.records();
  const Micros now_ = settings_.sources.clock();
  const Date today_ = utc_day_of(now_);
  CoverReader covers_{tx_, *records_, now_};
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
  return database_actor<BookkeeperActor>(ActorSession(settings.database_url, "set work_mem = '32MB'"),
                                         answer);
}
}  // namespace settled
