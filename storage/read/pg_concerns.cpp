#include "storage/read/pg_concerns.hpp"

#include "domain/webhooks/webhook.hpp"
#include "storage/books/pg_cover.hpp"
#include "storage/check/pg_seals.hpp"
#include "storage/copies.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/recovery/pg_lost_payments.hpp"
#include "storage/webhooks/pg_webhook_rows.hpp"
#include "text/catalogue/access.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/json/json_text.hpp"

#include <caf/typed_event_based_actor.hpp>
#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {
using ReadSome = std::vector<Concern> (*)(pqxx::transaction_base&, const ConcernLimits&);

/// `things` selects kind, subject, since, currency and amount. Each kind and subject is one concern.
std::vector<Concern> concerns_about(pqxx::transaction_base& tx, const std::string& things) {
  std::vector<Concern> all;
  for (const auto& row : tx.exec(fmt::format(R"(
         select kind, subject, min(min(since)) over (partition by kind, subject), currency, least(sum(amount), 9e18)::bigint, count(*)
         from ({}) t(kind, subject, since, currency, amount) group by kind, subject, currency order by kind, subject, currency)",
                                             things))) {
    const auto kind = std::ranges::find(concern_rows(), row[0].c_str(), &ConcernRow::name)->kind;
    if (all.empty() || all.back().kind != kind || all.back().subject != row[1].c_str())
      all.push_back({.kind = kind,
                     .subject = row[1].c_str(),
                     .cause = verbatim(row[1].c_str()),
                     .since = row[2].is_null() ? 0 : micros_from(row[2].c_str()),
                     .count = 0});
    all.back().count += row[5].as<std::int64_t>();
    if (const auto currency = currency_from(row[3].c_str()))
      all.back().sums.push_back({row[4].as<std::int64_t>(0), *currency});
  }
  return all;
}

// The first kinds are those of the alert SettledMoneyNeedsPeople. A doubt and an order that will fail have
// alerts, too.
std::vector<Concern> concerning_breaks(pqxx::transaction_base& tx, const ConcernLimits& limits) {
  JsonObject large;
  for (const auto& [currency, minor] : limits.large_break) large.number(currency.code(), minor);
  return concerns_about(tx, fmt::format(R"(
      select case when kind in ('stuck_in_transit','late_success','late_refusal','contradiction','no_verdict','payer_owes','not_arrived') then 'stuck_money'
                  when kind in ('unknown_outcome','failure_ahead') then 'open_break'
                  when sum(amount) over (partition by kind, currency) >= coalesce(({}::json ->> currency)::bigint, 1000000)
                    or opened_at < now() - interval '{} days' then 'grave_break'
                  else 'open_break' end, kind, opened_at, currency, amount
      from breaks where state = 'open')",
                                        tx.quote(large.done()), limits.break_age.count()));
}

std::vector<Concern> concerning_work(pqxx::transaction_base& tx, const ConcernLimits&) {
  return concerns_about(tx, R"(
      select 'in_doubt', connector, unknown_since, currency, amount from settlement_transactions where unknown_since is not null
      union all select 'signatures', 'actions', requested_at, null, null from operator_actions where state = 'pending'
      union all select 'signatures', 'files', uploaded_at, null, null from bulk_jobs where state = 'CHECKED'
    union all
    select 'netting', state, at, currency, owed from netting_runs join nettings using (id)
    where state <> 'ended' and state <> 'waiting' and (state <> 'at_bank' or to_timestamp(changed_at / 1e6) < now() - interval '1 hour'))");
}

/// It names the merchants with the largest sums, and counts the others.
std::vector<Concern> concerning_merchants(pqxx::transaction_base& tx, const ConcernLimits&) {
  constexpr const char* overdue = R"(
      (select *, case when needs_a_person then 'merchant_overdue' else 'merchant_waits' end as kind,
              row_number() over (partition by needs_a_person order by amount desc, account) <= 100 as is_named
       from merchant_dues where cause <> '') dues)";
  auto all = concerns_about(
      tx, fmt::format("select kind, 'others'::text, due_since, currency, amount from {} where not is_named",
                      overdue));
  for (Concern& others : all) others.cause = say_merchant("further_merchants", others.count);
  for (const auto& row :
       tx.exec(fmt::format("select * from {} where is_named order by amount desc", overdue)))
    all.push_back(
        {.kind =
             row["needs_a_person"].as<bool>() ? ConcernKind::merchant_overdue : ConcernKind::merchant_waits,
         .subject = AccountId{uuid_in(row["account"])}.text(),
         .cause = Text::from_stored(row["cause"].c_str()).value_or(verbatim(row["merchant"].c_str())),
         .since = micros_from(row["due_since"].c_str()),
         .sums = {{row["amount"].as<std::int64_t>(), *currency_from(row["currency"].c_str())}}});
  return all;
}

/// Nobody replays a merchant's settlement, because its next one pays that money.
std::vector<Concern> concerning_dead_letters(pqxx::transaction_base& tx) {
  return concerns_about(tx, R"(
      select 'dead_letters'::text, ''::text, finalized_at, currency, amount from payout_dead_letters
      where not exists (select from merchant_settlements where payout = payout_id))");
}

std::vector<Concern> concerning_lost_transfers(pqxx::transaction_base& tx) {
  auto missing = read_lost_transfers(tx);
  std::erase_if(missing, [](const LostPayment& one) { return one.state != LostState::missing; });
  if (missing.empty()) return {};
  std::map<Currency, std::int64_t> sums;
  for (const LostPayment& one : missing) {
    if (one.seen.kind == SeenAs::gap) continue;
    std::int64_t& sum = sums[one.seen.amount.currency];
    sum = std::min(largest_balance, sum + one.seen.amount.minor);
  }
  Concern all{
      .kind = ConcernKind::lost_transfers, .since = missing.front().lost_in, .count = std::ssize(missing)};
  for (const auto& [currency, sum] : sums) all.sums.push_back({sum, currency});
  return {all};
}

// Each funding by hand passes the clearing account. That of a customer is answered by a later credit that
// people book to clearing, or by a funding of a bank account with its reference, which statements must then
// show. The house's own money hides it in the balance, so the newer entries are also added up without that.
std::vector<Concern> concerning_fundings(pqxx::transaction_base& tx) {
  return concerns_about(tx, R"(
      select 'funded_by_hand'::text, type_id('acc', c.id), null::timestamptz, c.currency, greatest(c.balance, newer.missing)
      from accounts c, lateral (
        with entries as (
          select e.version, e.amount, upper(case when j.kind = 'funding' then j.reference else (
                   select undone.reference from ledger_entries its join journal_entries undone on undone.id = its.journal_id
                   where its.account_id = j.account_id and j.for_break is not null and j.for_item_kind = 'entry' and its.version = j.for_item_id
                     and undone.kind = 'funding') end) as reference
          from ledger_entries e join journal_entries j on j.id = e.journal_id
          where e.account_id = c.id and e.version > (select greatest(version_before(c.id, current_date - 366), c.version - 100000))),
        funded as (select max(version) as version, sum(amount) as amount from entries where reference is not null group by reference having sum(amount) > 0)
        select least(max(since_then), (select coalesce(sum(amount), 0) from funded)) as missing from (
          select sum(amount) over (order by version desc) as since_then
          from (table funded union all select version, amount from entries where reference is null) both_ways) sums) newer
      where c.kind = 'clearing' and c.bank = '' and greatest(c.balance, newer.missing) > 0)");
}

// A stranger's credit in suspense does not make up for a loss there.
std::vector<Concern> concerning_suspense(pqxx::transaction_base& tx, const ConcernLimits&) {
  return concerns_about(tx, R"(
      select 'suspense'::text, ''::text, null::timestamptz, currency, max(amount) from (
        select currency, sum(abs(balance)) as amount from accounts where kind = 'suspense' and balance <> 0 group by currency
        union all select currency, -sum(in_suspense) from breaks
                  where in_suspense < 0 and settlement_id is null and kind <> 'not_at_bank'
                    and left(reference, 16) not in (table unknown_references) group by currency) sums
      group by currency)");
}

// A trial installation is not asked for statements before it has imported one.
std::vector<Concern> concerning_statements(pqxx::transaction_base& tx, const ConcernLimits& limits) {
  std::vector<Concern> all;
  for (const auto& row : tx.exec_params(R"(
         select type_id('acc', a.id), bank, currency, balance, last_day, coalesce(last_day + 1, created_at)
         from accounts a left join lateral (
           select last_day from bank_statements s join bank_statements_raw f on f.id = s.file_id
           where account_id = a.id and stage = 'compared' and final and standing = 'evidence' order by last_day desc limit 1) newest on true
         where (kind = 'nostro' or kind = 'treasury') and status = 'open' and version > 0
           and coalesce(last_day < current_date - $1::int, $2 or exists (select from bank_statements))
         order by bank, currency)",
                                        limits.statement_age.count(), limits.production)) {
    const std::string bank = row[1].c_str(), currency = row[2].c_str(), day = row[4].c_str();
    all.push_back({.kind = ConcernKind::no_statement,
                   .subject = row[0].c_str(),
                   .cause = day.empty() ? say_concern("never_a_statement", bank, currency)
                                        : say_concern("last_statement", bank, currency, day),
                   .since = micros_from(row[5].c_str()),
                   .sums = {{row[3].as<std::int64_t>(), *currency_from(currency)}}});
  }
  return all;
}

std::vector<Concern> concerning_history(pqxx::transaction_base& tx, const ConcernLimits& limits) {
  std::vector<Concern> all;
  for (const auto& row : tx.exec_params(R"(
         select at, last_seq - seq + 1 from ledger_writers, events
         where writer = 0 and stream = 0
           and seq = 1 + coalesce((select last_seq from seals where sealed_at is not null order by number desc limit 1), 0)
           and (last_seq - seq >= 30000 or at < now() - make_interval(secs => 2 * $1 + 600)))",
                                        limits.seal_every.count()))
    all.push_back({.kind = ConcernKind::unsealed,
                   .since = micros_from(row[0].c_str()),
                   .count = row[1].as<std::int64_t>()});
  for (const auto& row : tx.exec("select id from webhooks, archive_end where state not in "
                                 "('enabled','removed') and after_seq < last_seq")) {
    const auto webhook = WebhookId{uuid_in(row[0])}.text();
    all.push_back({ConcernKind::delivery, webhook, say_concern("webhook_missed_month", webhook)});
  }
  if (!limits.production || limits.backup_age.count() == 0) return all;
  for (const auto& row : tx.exec_params("select coalesce(backed_up_at, created_at) from installation where "
                                        "(backed_up_at > now() - make_interval(hours => $1)) is not true",
                                        limits.backup_age.count()))
    all.push_back({.kind = ConcernKind::no_backup, .since = micros_from(row[0].c_str())});
  return all;
}

std::vector<Concern> concerning_webhooks(pqxx::transaction_base& tx, const ConcernLimits& limits) {
  const auto records = limits.cover.records();
  std::vector<Concern> all;
  for (Webhook& stored : webhooks_from(tx.exec("select * from webhooks where state = 'enabled' order by id")))
    if (const Webhook one = with_pause(std::move(stored), *records); one.state == WebhookState::paused)
      all.push_back({ConcernKind::webhook_paused, one.id.text(),
                     say_access("webhook_of_leaver", one.paused_by, one.id.text(), one.participant),
                     last_departure(one, *records).at});
  return all;
}

std::vector<Concern> concerning_copies(pqxx::transaction_base& tx, const ConcernLimits& limits) {
  const Copies copies = read_copies(tx);
  if (copies == Copies::standby_missing && !limits.in_cluster) return {{ConcernKind::no_replica}};
  if (copies == Copies::one && limits.expects_standby) return {{ConcernKind::one_copy}};
  return {};
}

class ConcernReader {
 public:
  ConcernReader(DatabaseUrl url, ConcernLimits limits)
      : session_(std::move(url), "set enable_seqscan = off"), limits_(std::move(limits)) {}

  caf::result<StoredConcerns> answer(const ReadStoredConcerns& question) {
    if (Steady::now() > question.awaited_until) return caf::make_error(caf::sec::request_timeout);
    return answer_in(session_, {.statement_max = std::chrono::seconds(8)},
                     [this](pqxx::work& tx) { return read(tx); });
  }

 private:
  using Steady = std::chrono::steady_clock;

  StoredConcerns read(pqxx::work& tx) {
    if (const auto began = Steady::now(); began >= slow_ones_due_) {
      slow_ones_ = concerning_dead_letters(tx);
      std::ranges::move(concerning_lost_transfers(tx), std::back_inserter(slow_ones_));
      const CoverSources& cover = limits_.cover;
      std::ranges::move(CoverReader(tx, *cover.records(), cover.is_business_day, cover.clock())
                            .concerns(limits_.production),
                        std::back_inserter(slow_ones_));
      if (limits_.production) std::ranges::move(concerning_fundings(tx), std::back_inserter(slow_ones_));
      if (const auto took = Steady::now() - began;
          took > std::chrono::milliseconds(50) && last_event_number(tx) > 10'000)
        slow_ones_due_ = began + std::min<Steady::duration>(500 * took, std::chrono::minutes(10));
    }
    StoredConcerns found{slow_ones_};
    for (const ReadSome some :
         {concerning_breaks, concerning_work, concerning_merchants, concerning_suspense,
          concerning_statements, concerning_history, concerning_webhooks, concerning_copies})
      std::ranges::move(some(tx, limits_), std::back_inserter(found.all));
    return found;
  }

  ActorSession session_;
  const ConcernLimits limits_;
  std::vector<Concern> slow_ones_;
  Steady::time_point slow_ones_due_;
};
}  // namespace

ConcernReaderActor::behavior_type pg_concern_reader(const DatabaseUrl& url, const ConcernLimits& limits) {
  return {[reader = std::make_shared<ConcernReader>(url, limits)](const ReadStoredConcerns& question) {
    return reader->answer(question);
  }};
}
}  // namespace settled
