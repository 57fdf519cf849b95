#include "storage/read/pg_reader.hpp"

#include "storage/connectors/pg_exchanges.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/read/pg_daily.hpp"
#include "storage/read/pg_find.hpp"
#include "storage/read/pg_office.hpp"
#include "storage/read/pg_payments.hpp"
#include "storage/read/pg_records.hpp"
#include "storage/read/pg_settlement_search.hpp"
#include "storage/read/pg_shift.hpp"
#include "storage/rows/pg_event.hpp"
#include "storage/rows/pg_incidents.hpp"
#include "storage/rows/pg_names.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "storage/rows/pg_sums.hpp"

#include <pqxx/pqxx>

namespace settled {
namespace {

/// A query asks for one item more than the page has. If it gets one, another page follows.
template <class Item, class Page, class Next>
void cut_page(std::vector<Item>& items, int limit, Page& page, Next next) {
  if (items.size() <= static_cast<std::size_t>(limit)) return;
  items.resize(static_cast<std::size_t>(limit));
  next(page, items.back());
}

SettlementFound read(pqxx::work& tx, const ReadSettlement& q) {
  const auto rows = tx.exec_params(
      "select " + settlement_columns + " from settlement_transactions where id = $1", to_string(q.id.uuid));
  SettlementFound answer{.found = !rows.empty()};
  if (!answer.found && is_archived_id(tx, q.id.uuid)) throw InArchive();
  if (!answer.found) return answer;
  answer.settlement = settlement_from_row(rows[0]);
  answer.after = read_aftermaths(tx, {&*answer.settlement, 1})[q.id];
  return answer;
}

SettlementPage read(pqxx::work& tx, const ListSettlements& q) { return search_settlements(tx, q); }

AccountPage read(pqxx::work& tx, const ReadAccount& q) {
  AccountPage page;
  for (const auto& row :
       tx.exec_params("select " + account_columns + " from accounts where id = $1", to_string(q.id.uuid)))
    page.items.push_back(account_from_row(row));
  return page;
}

AccountPage read(pqxx::work& tx, const ListAccounts& q) {
  AccountPage page;
  for (const auto& row : tx.exec_params("select " + account_columns + R"(
             from accounts
             where ($1 = '' or kind = $1) and ($2 = '' or bank = any(spellings($2))) and ($3 = '' or currency = $3)
               and ($4::uuid is null or id > $4::uuid) and ($6::bigint = 0 or kind = 'wallet' and msisdn = $6::bigint)
               and ($7 = '' or (bank = any(spellings($7)) and kind = 'vostro') or (owner <> '' and owner = $8))
               and ($9 = '' or name <> '' and strpos(lower(translate(name, $11, $12)), lower(translate($9, $11, $12))) > 0)
               and ($10 = '' or owner <> '' and owner = $10)
             order by id limit $5)",
                                        q.kind, q.bank, q.currency, or_null(q.after), q.limit + 1,
                                        q.phone.digits(), q.only_bank, q.only_owner, q.name, q.owner,
                                        "àâäãáçéèêëîïíôöõóùûüúñÀÂÄÃÁÇÉÈÊËÎÏÍÔÖÕÓÙÛÜÚÑ’",
                                        "aaaaaceeeeiiioooouuuunaaaaaceeeeiiioooouuuun'"))
    page.items.push_back(account_from_row(row));
  cut_page(page.items, q.limit, page, [](auto& p, const auto& last) { p.next = last.id.uuid; });
  return page;
}

ImpliedCurrency read(pqxx::work& tx, const ReadImpliedCurrency& q) {
  const auto row = tx.exec_params1(R"(
      select coalesce(
        (select currency from settlement_transactions where id = (select id from settlement_keys where caller = $3 and idem_key = $4)),
        (select min(currency) from accounts where kind = 'wallet' and msisdn in ($1::bigint, $2::bigint)
         having count(*) = 2 and count(distinct currency) = 1 and bool_or(msisdn = $1::bigint and $5::text in ('', owner)))))",
                                   q.sender.digits(), q.receiver.digits(), q.caller, q.key, q.only_owner);
  if (row[0].is_null()) return {};
  return {*currency_from(row[0].c_str())};
}

EntryPage read(pqxx::work& tx, const ReadEntries& q) {
  constexpr const char* settlement_of_entry = R"(
      coalesce((select settlement_id from compensation_transactions where id = e.journal_id),
               (select settlement_id from payment_facts where journal_id = e.journal_id limit 1), e.journal_id))";
  EntryPage page;
  for (const auto& row : tx.exec_params(
           R"(
             select e.version, e.journal_id, e.amount, e.balance_after, (extract(epoch from e.at) * 1000000)::bigint,
                    not exists (select from journal_entries where id = e.journal_id union all select from nettings where id = e.journal_id
                                union all select from compensation_transactions where id = e.journal_id),
                    case e.account_id when payer_account then payee when payee_account then payer else payer || ' → ' || payee end,
                    coalesce(obligation_id, (select reference from journal_entries where id = e.journal_id))
             from (select * from ledger_entries where account_id = $1 and ($2::bigint = 0 or version < $2::bigint) order by version desc limit $3) e
             left join lateral ()" +
               parties_of_settlement(settlement_of_entry, q.with_names) +
               ") parties on true order by e.version desc",
           to_string(q.account.uuid), q.before, q.limit + 1)) {
    const Uuid journal = uuid_from(row[1].c_str()).value();
    page.items.push_back(
        {.version = row[0].as<std::int64_t>(),
         .journal = row[5].as<bool>() ? SettlementId{journal}.text() : JournalId{journal}.text(),
         .amount = row[2].as<std::int64_t>(),
         .balance_after = row[3].as<std::int64_t>(),
         .at = row[4].as<std::int64_t>(),
         .counterparty = row[6].c_str(),
         .reference = row[7].c_str()});
  }
  cut_page(page.items, q.limit, page, [](auto& p, const auto& last) { p.next = last.version; });
  return page;
}

EventPage read(pqxx::work& tx, const ReadTimeline& q) {
  EventPage page;
  for (const auto& row :
       tx.exec_params(std::string("select ") + event_columns + R"(
             where subject = $1 and seq > $2 and
               ($4 = '' or kind ~ '^(settlement|account)[.]' and
                 (exists (select from settlement_transactions where id = $1 and
                            (payout is null and spellings($4) && array[from_bank, to_bank] or
                             nullif($5, '') in (owner, case status when 'COMPLETED' then payee_owner end)))
                  or exists (select from accounts where id = $1 and
                               (bank = any(spellings($4)) and accounts.kind = 'vostro' or owner = nullif($5, '')))))
             order by seq limit $3)",
                      to_string(q.subject), q.after, q.limit + 1, q.only_bank, q.only_owner))
    page.items.push_back(event_from_row(row));
  if (page.items.empty() && is_archived_id(tx, q.subject)) throw InArchive();
  if (q.with_exchanges) page.exchanges = exchanges_of(tx, q.subject, false);
  cut_page(page.items, q.limit, page, [](auto& p, const auto& last) { p.next = last.seq; });
  return page;
}

EventPage read(pqxx::work& tx, const ReadEvents& q) {
  EventPage page;
  for (const auto& row :
       tx.exec_params(std::string("select ") + (q.with_banks ? event_columns_with_banks : event_columns) +
                          "where stream = $1 and seq > $2 order by seq limit $3",
                      q.stream, q.after, q.limit))
    page.items.push_back(event_from_row(row));
  return page;
}

EventsCommitted read(pqxx::work& tx, const ReadLastEvent& q, const std::string& owner) {
  const int stream = q.stream;
  const auto rows = tx.exec_params(
      "select last_seq, owner, (extract(epoch from clock_timestamp()) * 1000000)::bigint "
      "from ledger_writers where writer = $1",
      stream);
  if (rows.empty()) return {.stream = stream, .last_seq = 0};
  if (!owner.empty() && owner != rows[0][1].c_str())
    throw std::runtime_error("another settled process writes these books");
  return {
      .stream = stream, .last_seq = rows[0][0].as<std::int64_t>(), .database_time = rows[0][2].as<Micros>()};
}

WorkItemPage read(pqxx::work& tx, const ListWorkItems& q) { return read_records(tx, q); }
IncidentPage read(pqxx::work& tx, const ListIncidents& q) { return read_incidents(tx, q); }
MoneyAtBanks read(pqxx::work& tx, const ReadMoneyAtBanks&) { return read_money_at_banks(tx); }

SettlementFound read(pqxx::work& tx, const ReadPaymentToAsk& q) {
  for (const char* which :
       {"settlement_transactions where connector = $1 and unknown_since is not null order by unknown_since",
        // The newest of this connector may be old, and there is no index for it.
        "(select * from settlement_transactions order by id desc limit 10000) newest "
        "where connector = $1 and attempts > 0 order by id desc"}) {
    const auto rows =
        tx.exec_params("select " + settlement_columns + " from " + which + " limit 1", q.connector);
    if (!rows.empty()) return {.found = true, .settlement = settlement_from_row(rows[0])};
  }
  return {};
}
GroupSums read(pqxx::work& tx, const SumSettlements& q) { return sum_settlements(tx, q.filters); }
GroupSums read(pqxx::work& tx, const SumRecords& q) { return sum_records(tx, q.list); }
// Before the first row of `environments`, only a test key shows where the ledger ran.
GroupSums read(pqxx::work& tx, const SumPlayMoney&) {
  return sums_of(tx.exec(sum_up("''", "''", R"(
      (select since, lead(since, 1, 'infinity') over (order by since) as until, name from environments
       union all select '-infinity', min(since), (select name from environments order by since limit 1) from environments
       union all select '-infinity', max(at), 'test' from records where kind = 'key' and version = 1 and value like '%"test":true%'
         and at < (select min(since) from environments where since = (select min(since) from environments) and name = 'production')
      ) period join journal_entries on at >= since and at < until where name <> 'production' and kind = 'funding')")));
}
FoundThings read(pqxx::work& tx, const FindText& q) { return find_text(tx, q); }
ShiftReport read(pqxx::work& tx, const ReadShift& q) { return read_shift(tx, q); }
DayReport read(pqxx::work& tx, const ReadDay& q) { return read_day(tx, q); }
StatementFound read(pqxx::work& tx, const ReadStatement& q) { return read_statement(tx, q); }

PaymentPage read(pqxx::work& tx, const ReadPayment& q) { return read_payment(tx, q); }
PaymentPage read(pqxx::work& tx, const ListPayments& q) { return list_payments(tx, q); }
RefundPage read(pqxx::work& tx, const ListRefunds& q) { return list_refunds(tx, q); }
EventPage read(pqxx::work& tx, const ReadPaymentTimeline& q) { return read_payment_timeline(tx, q); }
RoutesFound read(pqxx::work& tx, const ReadRoutes& q) { return read_routes(tx, q); }
ActivityPage read(pqxx::work& tx, const ListActivity& q) { return list_activity(tx, q); }
Overview read(pqxx::work& tx, const ReadOverview& q) { return read_overview(tx, q); }
Volumes read(pqxx::work& tx, const ReadVolumes& q) { return read_volumes(tx, q); }
BalanceCourse read(pqxx::work& tx, const ReadBalances& q) { return read_balances(tx, q); }
EventPage read(pqxx::work& tx, const ListAudit& q) { return list_audit(tx, q); }
LiquidityFound read(pqxx::work& tx, const ReadLiquidity& q) { return read_liquidity(tx, q); }

template <class Question>
constexpr PgPolicy reader_policy =
    OneOf<Question, ListSettlements, ListAccounts, ListWorkItems, SumSettlements, SumRecords, FindText,
          ReadShift, ReadDay, ReadStatement, ListPayments, ListRefunds, ReadRoutes, ListActivity,
          ReadOverview, ReadVolumes, ReadBalances, ListAudit, ReadLiquidity, SumPlayMoney, ListIncidents,
          ReadEntries>
        ? pg_policy::list
        : pg_policy::read;
}  // namespace

ReaderActor::behavior_type pg_reader(DatabaseUrl database_url, const std::string& owner) {
  const auto answer = [owner]<class Question>(ActorSession& session, const Question& q) {
    return answer_in(session, reader_policy<Question>, [&](pqxx::work& tx) {
      if constexpr (std::same_as<Question, ReadLastEvent>)
        return read(tx, q, owner);
      else
        return read(tx, q);
    });
  };
  return database_actor<ReaderActor>(ActorSession(std::move(database_url)), answer);
}
}  // namespace settled
