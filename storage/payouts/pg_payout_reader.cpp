#include "storage/payouts/pg_payout_reader.hpp"

#include "domain/settlements/kinds.hpp"
#include "security/secret.hpp"
#include "security/secrets/file_cipher.hpp"
#include "storage/bank_files/pg_bank_file_rows.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/database_actor.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_columns.hpp"
#include "storage/pg/pg_connect.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/pg/pg_results.hpp"
#include "storage/rows/pg_event.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_settlement_row.hpp"
#include "text/catalogue/banks/bank_files.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

namespace settled {
namespace {

/// `ids` is a query for ids of settlements.
std::vector<SliceView> slices_with(pqxx::work& tx, const std::string& ids, const char* order,
                                   const auto&... values) {
  const auto query = "select " + filed_payment_columns() + R"(,
             (select status from payout_slices v where v.id = s.id) as slice_status,
             exists (select from settlement_transactions next where next.parent = s.id offset 0) as followed
      from ()" + ids +
                     R"() wanted(id)
      cross join lateral (select * from settlement_transactions where id = wanted.id offset 0) s
      left join bank_file_payments p on p.reference = s.reference collate "C" order by )" +
                     order;
  std::vector<SliceView> slices;
  for (const pqxx::row& row : tx.exec_params(query, values...))
    slices.push_back({filed_payment_from(row),
                      named<SliceState>(slice_states, row["slice_status"].c_str()).value(),
                      row["followed"].as<bool>()});
  return slices;
}

SlicePage page_of(std::vector<SliceView> slices, int limit) {
  SlicePage page{std::move(slices)};
  if (cut_to(page.items, limit)) page.next = page.items.back().settlement().id.uuid;
  return page;
}

/// `ids` is a query for all slices of some payouts.
std::vector<PayoutView> payouts_with(pqxx::work& tx, const std::string& ids, const auto&... values) {
  std::vector<PayoutView> payouts;
  for (SliceView& slice : slices_with(tx, ids, "s.payout desc, s.id <> s.payout, s.id", values...)) {
    if (slice.settlement().id.uuid == slice.settlement().order.payout.id.uuid) payouts.emplace_back();
    payouts.back().push_back(std::move(slice));
  }
  return payouts;
}

PayoutPage looked_up(pqxx::work& tx, const ListPayouts& q, FileCipher&) {
  auto may_fit = ids_around("payout", q.filter.created) + " and " +
                 in_period("created_at", q.filter.created) + " and ($4 = '' or " + has_obligation("$4") + ')';
  if (!q.filter.takes(PaymentOutcome::succeeded))
    may_fit += " and exists (select from settlement_transactions where payout = first.id and not (" +
               has_outcome(PaymentOutcome::succeeded) + ") offset 0)";
  const auto slices_of_page = R"(
      select id from settlement_transactions where payout = any(array(
        select payout from settlement_transactions first where payout = id and ($1::uuid is null or payout = (select payout from settlement_transactions where id = $1))
          and ($2 = '' or owner = $2) and ($3::uuid is null or own_account = $3)
          and ($5::uuid is null or payout < $5)
        and )" + may_fit + " order by payout desc limit $6))";
  const auto read = [&](const Uuid& before, int most) {
    return payouts_with(tx, slices_of_page, or_null(q.with_slice), q.only_owner, or_null(q.account.uuid),
                        q.reference, or_null(before), most);
  };
  PayoutPage page;
  page.next = fill_page(
      page.items, q.before, q.limit, read,
      [](const PayoutView& one) { return one.front().settlement().id.uuid; },
      [&](const PayoutView& one) { return q.filter.takes(outcome_of(one)); });
  if (page.items.empty() && q.with_slice && is_archived_id(tx, q.with_slice)) throw InArchive();
  return page;
}

EventPage looked_up(pqxx::work& tx, const ReadPayoutTimeline& q, FileCipher&) {
  EventPage page;
  for (const auto& row : tx.exec_params(std::string("select * from (select ") + event_columns + R"(
        where subject = any(array(select id from settlement_transactions where payout = $1)) offset 0) e
      where seq > $2 order by seq limit $3)",
                                        to_string(q.id.uuid), q.after, q.limit + 1))
    page.items.push_back(event_from_row(row));
  if (cut_to(page.items, q.limit)) page.next = page.items.back().seq;
  return page;
}

SlicePage looked_up(pqxx::work& tx, const ListBeneficiaries& q, FileCipher&) {
  constexpr const char* ids = R"(
      select id from (
        select distinct on (payee_party, to_bank) * from (
          select id, payee_party, to_bank, payee_name, returned = 0 and stopped = '' and compensated_by is null as stands
          from settlement_transactions
          where own_account = $1 and payout is not null and job is null and status = 'COMPLETED' and $5::text in ('', owner)
          order by id desc limit 5000) paid
        order by payee_party, to_bank, id desc) newest
      where stands and ($2 = '' or strpos(array_to_string(name_words(payee_name), ''), array_to_string(name_words(translate($2, '''’', '')), '')) > 0)
        and ($3::uuid is null or id < $3)
      order by id desc limit $4)";
  return page_of(slices_with(tx, ids, "s.id desc", to_string(q.account.uuid), q.name, or_null(q.before),
                             q.limit + 1, q.only_owner),
                 q.limit);
}

SlicePage looked_up(pqxx::work& tx, const ListDeadLetters& q, FileCipher&) {
  constexpr const char* ids = R"(
      select id from payout_dead_letters where ($1 = '' or owner = $1) and ($2::uuid is null or id < $2)
      order by id desc limit $3)";
  return page_of(slices_with(tx, ids, "s.id desc", q.only_owner, or_null(q.before), q.limit + 1), q.limit);
}

// A replay has the client of its dead letter, so only its first event names its author.
HandledOrders looked_up(pqxx::work& tx, const FindHandledOrders& q, FileCipher&) {
  constexpr const char* handled = R"(
      with recursive payable as (
        select id, caller, created_at, parent, payout, job, false as paid from settlement_transactions
        where status in ('PENDING','VALIDATING','FUNDS_LOCKED','EXECUTING','CONFIRMING')
        union all
        select id, caller, created_at, parent, payout, job, status = 'COMPLETED' and returned < amount
        from settlement_transactions
        where job is null and (stopped not in ('recalled','dismissed') or status = 'COMPLETED' and returned < amount) and id in (
          select id from settlement_transactions
          where status in ('FAILED','ROLLED_BACK') and finalized_at >= $2 and (payout is not null or {})
          union all
          select id from settlement_transactions
          where id >= first_id_at($2) and status = 'COMPLETED' and (payout is not null or flow = 'bank_collection')
          union all
          select slice.id from operator_actions a join settlement_transactions named on named.id = a.settlement_id
          join settlement_transactions slice on slice.payout = named.payout and slice.status = 'COMPLETED'
          where a.kind = 'decide' and a.approved_at >= $2)),
      hands(id, client, at) as (
        select id, caller, created_at from payable where parent is null and job is null
        union all
        select id, payload::json ->> 'client', created_at from payable,
          lateral (select payload from events where subject = id order by seq limit 1) first
        where payout is not null and parent is not null
        union all
        select coalesce(slice.id, named.id), signer.* from operator_actions a
        cross join lateral (values (a.requested_by, a.requested_at), (a.approved_by, a.approved_at)) signer
        join settlement_transactions named on named.id = a.settlement_id
        left join settlement_transactions slice on slice.payout = named.payout
        where a.kind = 'decide' and a.state = 'approved' and a.approved_at >= $2),
      followed as (
        select * from hands where client = any($1::text[]) and at >= $2
        union select next.id, client, at from followed join payable next on next.parent = followed.id)
      select id, client, at, paid from followed join payable using (id))";
  PgArray clients(PgArray::Of::text);
  for (const std::string& one : q.clients) clients.text(one);
  HandledOrders found;
  for (const auto& row : tx.exec_params(fmt::format(handled, has_an_obligation()),
                                        pqxx::binarystring(clients.bytes()), rfc3339(q.since)))
    found.all.push_back({{uuid_in(row[0])}, row[1].c_str(), micros_from(row[2].c_str()), row[3].as<bool>()});
  return found;
}

SlicePage looked_up(pqxx::work& tx, const ListFiledPayments& q, FileCipher&) {
  constexpr const char* ids = R"(
      select settlement_id from bank_file_payments where file_id = $1 and ($2::uuid is null or settlement_id < $2)
      order by 1 desc limit $3)";
  return page_of(slices_with(tx, ids, "s.id desc", to_string(q.file.uuid), or_null(q.before), q.limit + 1),
                 q.limit);
}

BankFilePage looked_up(pqxx::work& tx, const ListBankFiles& q, FileCipher&) {
  constexpr const char* which = R"(
      where ($1::uuid is null or id = $1) and ($3 = '' or connector = $3) and ($4 = '' or state = $4)
        and ($2::uuid is null or id = any(array(
          select file_id from bank_file_links where about = $2 union select about from bank_file_links where file_id = $2)))
        and ($5::uuid is null or id < $5)
      order by id desc limit $6)";
  BankFilePage page{bank_files_from(tx.exec_params(select_bank_files + which, or_null(q.id.uuid),
                                                   or_null(q.related_to.uuid), q.connector, q.state,
                                                   or_null(q.before), q.limit + 1))};
  if (cut_to(page.items, q.limit)) page.next = page.items.back().id.uuid;
  return page;
}

BankFileBytes looked_up(pqxx::work& tx, const ReadBankFileBytes& q, FileCipher& cipher) {
  const auto files = looked_up(tx, ListBankFiles{q.id}, cipher).items;
  if (!q.id || files.empty())
    return {.refusal = {Errc::not_found, input::subject, say_bank_file("no_such_bank_file")}};
  try {
    if (auto bytes = bytes_of_bank_file(tx, files.front(), cipher)) return {std::move(*bytes)};
  } catch (const SecurityError& e) {
    return {.refusal = {Errc::peer_unavailable, "", e.text}};
  }
  return {.refusal = {Errc::not_found, input::subject, say_bank_file("bytes_not_kept")}};
}

PgPolicy payout_policy(const ListPayouts& q) { return q.with_slice ? pg_policy::read : pg_policy::list; }
PgPolicy payout_policy(const ListBankFiles& q) { return q.id ? pg_policy::read : pg_policy::list; }
PgPolicy payout_policy(const OneOf<ListBeneficiaries, ListDeadLetters, ListFiledPayments> auto&) {
  return pg_policy::list;
}
PgPolicy payout_policy(const OneOf<ReadPayoutTimeline, ReadBankFileBytes> auto&) { return pg_policy::read; }
PgPolicy payout_policy(const FindHandledOrders&) { return pg_policy::long_read; }
}  // namespace

PayoutReaderActor::behavior_type pg_payout_reader(DatabaseUrl database_url,
                                                  const std::shared_ptr<FileCipher>& cipher) {
  const auto answer = [cipher](ActorSession& session, const auto& q) {
    return answer_in(session, payout_policy(q), [&](pqxx::work& tx) { return looked_up(tx, q, *cipher); });
  };
  // Each query has an index, and the tables may grow faster than they are analysed.
  return database_actor<PayoutReaderActor>(ActorSession(std::move(database_url), "set enable_seqscan = off"),
                                           answer);
}

std::vector<PayoutView> read_payouts(pqxx::work& tx, const std::vector<Uuid>& ids) {
  PgArray wanted(PgArray::Of::uuid);
  for (const Uuid& id : ids) wanted.uuid(id);
  return payouts_with(tx, "select id from settlement_transactions where payout = any($1::uuid[])",
                      pqxx::binarystring(wanted.bytes()));
}

}  // namespace settled
