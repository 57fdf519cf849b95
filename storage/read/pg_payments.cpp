#include "storage/read/pg_payments.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "ledger/settlement_events.hpp"
#include "storage/connectors/pg_exchanges.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "storage/rows/pg_event.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_flows.hpp"
#include "storage/rows/pg_search_index.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <pqxx/pqxx>

#include <algorithm>
#include <map>

namespace settled {
namespace {
/// With $1, an id in a chain: the id of its first settlement. A chain has a few.
constexpr const char* first_of_chain = R"(
  with recursive up(id, parent) as (
    select id, parent from settlement_transactions where id = $1::uuid
    union all
    select s.id, s.parent from up join settlement_transactions s on s.id = up.parent)
  select id from up where parent is null)";

/// In the words of the index `payments`.
const std::string begins_a_payment = R"(parent is null and payout is null and
  (payer_msisdn is not null or payee_msisdn is not null or payee_party is not null or kind = 'collection' and flow <> 'bank_collection'))";

std::optional<Uuid> first_leg(pqxx::transaction_base& tx, SettlementId id) {
  const auto rows = tx.exec_params(first_of_chain, to_string(id.uuid));
  return rows.empty() ? std::nullopt : uuid_from(rows[0][0].c_str());
}

/// The ids as PostgreSQL writes an array: "{a,b}".
std::string array_of(const std::vector<Uuid>& ids) {
  std::string out = "{";
  for (const Uuid& id : ids) out += (out.size() > 1 ? "," : "") + to_string(id);
  return out + '}';
}

/// For the first settlement `p` of a payment or a refund. If others follow it, they decide about the outcome.
std::string may_fit(const ListFilter& filter) {
  auto all = ids_around("id", filter.created) + " and " + in_period("created_at", filter.created);
  if (!filter.flows.empty()) all += " and " + flow_in(filter.flows);
  if (filter.outcome)
    all += " and (" + has_outcome(*filter.outcome) +
           " or exists (select from settlement_transactions next where next.parent = p.id offset 0))";
  return all;
}

}  // namespace

std::vector<PaymentView> whole_payments(pqxx::transaction_base& tx, const std::vector<Uuid>& first) {
  std::vector<PaymentView> payments(first.size());
  const auto rows = tx.exec_params(
      "with recursive chain(first, id) as (select id, id from unnest($1::uuid[]) t(id) "
      "union all select chain.first, s.id from chain join settlement_transactions s on "
      "s.parent = chain.id) select " +
          settlement_columns + ", first from chain join settlement_transactions using (id) order by id",
      array_of(first));
  for (const auto& row : rows) {
    const auto at = std::find(first.begin(), first.end(), uuid_from(row["first"].c_str()).value());
    payments[static_cast<std::size_t>(at - first.begin())].legs.push_back(settlement_from_row(row));
  }
  return payments;
}

PaymentPage read_payment(pqxx::transaction_base& tx, const ReadPayment& q) {
  const auto first = first_leg(tx, q.id);
  if (!first && is_archived_id(tx, q.id.uuid)) throw InArchive();
  if (!first) return {};
  PaymentPage page{.items = whole_payments(tx, {*first})};
  if (!at_operators(page.items[0].legs.at(0).order)) return {};
  return page;
}

namespace {
std::vector<PaymentView> payments_before(pqxx::transaction_base& tx, const ListPayments& q, Uuid before,
                                         int most) {
  const auto phone = [](PhoneNumber number) { return static_cast<std::int64_t>(number.digits()); };
  SearchTerms terms;
  if (q.reference.empty() && !q.payer && !q.payee && !q.either) {  // these have indexes of their own
    terms.within(q.filter.created, before);
    terms.any_flow(q.filter.flows);
    terms.add(Searched::account, or_null(q.account.uuid).value_or(""));
    terms.add(Searched::owner, q.only_owner);
  }
  const auto wanted = begins_a_payment + R"(
        and ($1::uuid is null or id < $1::uuid)
        and ($2::bigint = 0 or payer_msisdn = $2::bigint) and ($3::bigint = 0 or payee_msisdn = $3::bigint)
        and ($4::bigint = 0 or $4::bigint in (payer_msisdn, payee_msisdn))
        and ($5 = '' or currency = $5)
        and ($6 = '' or $6 in (from_bank, to_bank) or exists (
          select from settlement_transactions next where next.parent = p.id and $6 in (next.from_bank, next.to_bank)))
        and ($8::uuid is null or own_account = $8::uuid)
        and ($9 = '' or owner = $9) and )" +
                      may_fit(q.filter) + " and ($7 = '' or " + has_obligation("$7") + ')';
  const auto rows = tx.exec_params(terms.newest(tx, "p", wanted, most), or_null(before), phone(q.payer),
                                   phone(q.payee), phone(q.either), q.currency, q.operator_code, q.reference,
                                   or_null(q.account.uuid), q.only_owner);
  std::vector<Uuid> first;
  for (const auto& row : rows) first.push_back(uuid_from(row[0].c_str()).value());
  return whole_payments(tx, first);
}

std::vector<RefundView> refunds_before(pqxx::transaction_base& tx, const ListRefunds& q, Uuid before,
                                       int most) {
  const auto rows =
      tx.exec_params(R"(
      select id, (with recursive up(id, parent) as (
                    select p.id, p.parent union all select s.id, s.parent from up join settlement_transactions s on s.id = up.parent)
                  select id from up where parent is null) as first
      from settlement_transactions p
      where parent is not null and kind in ('refund','repayment','collection')
        and ($1::uuid is null or id < $1) and ($2::uuid is null or id = $2)
        and ($3::uuid is null or parent = any(array(
          with recursive chain(id) as (select $3 union all select s.id from chain join settlement_transactions s on s.parent = chain.id)
          select id from chain)))
        and ($4 = '' or owner = $4 or payee_owner = $4 and status = 'COMPLETED') and )" +
                         flow_where([](const FlowRow& row) { return row.gives_back; }) + " and " +
                         may_fit(q.filter) + " order by id desc limit $5",
                     or_null(before), or_null(q.id.uuid), or_null(q.of.uuid), q.only_owner, most);
  const auto id_in = [](const pqxx::field& field) { return uuid_from(field.c_str()).value(); };
  std::map<Uuid, std::shared_ptr<const PaymentView>> payments;
  std::vector<Uuid> first;
  for (const auto& row : rows)
    if (payments.emplace(id_in(row[1]), nullptr).second) first.push_back(id_in(row[1]));
  auto whole = whole_payments(tx, first);
  for (std::size_t i = 0; i < first.size(); ++i)
    payments[first[i]] = std::make_shared<const PaymentView>(std::move(whole[i]));
  std::vector<RefundView> refunds;
  for (const auto& row : rows) refunds.push_back({{id_in(row[0])}, payments[id_in(row[1])]});
  return refunds;
}
}  // namespace

PaymentPage list_payments(pqxx::transaction_base& tx, const ListPayments& q) {
  PaymentPage page;
  page.next = fill_page(
      page.items, q.before, q.limit,
      [&](Uuid before, int most) { return payments_before(tx, q, before, most); },
      [](const PaymentView& one) { return one.legs.at(0).id.uuid; },
      [&](const PaymentView& one) { return q.filter.takes(payment_outcome(one.legs)); });
  return page;
}

RefundPage list_refunds(pqxx::transaction_base& tx, const ListRefunds& q) {
  RefundPage page;
  page.next = fill_page(
      page.items, q.before, q.limit,
      [&](Uuid before, int most) { return refunds_before(tx, q, before, most); },
      [](const RefundView& one) { return one.id.uuid; },
      [&](const RefundView& one) {
        return q.filter.takes(refund_in(one.payment->legs, one.id).value().outcome());
      });
  return page;
}

EventPage read_payment_timeline(pqxx::transaction_base& tx, const ReadPaymentTimeline& q) {
  const auto first = first_leg(tx, q.id);
  if (!first && is_archived_id(tx, q.id.uuid)) throw InArchive();
  EventPage page;
  if (!first) return page;
  if (q.with_exchanges) page.exchanges = exchanges_of(tx, *first, true);
  for (const auto& row : tx.exec_params(std::string("select ") + event_columns + R"(
             where subject in (
               with recursive chain(id) as (
                 select $1::uuid union all
                 select s.id from chain join settlement_transactions s on s.parent = chain.id)
               select id from chain)
             and seq > $2 order by seq limit $3)",
                                        to_string(*first), q.after, q.limit + 1))
    page.items.push_back(event_from_row(row));
  if (page.items.size() > static_cast<std::size_t>(q.limit)) {
    page.items.resize(static_cast<std::size_t>(q.limit));
    page.next = page.items.back().seq;
  }
  return page;
}

RoutesFound read_routes(pqxx::transaction_base& tx, const ReadRoutes& q) {
  const std::string kind(routed_event);
  pqxx::result rows;
  if (!q.payment) {
    rows = tx.exec_params(R"(
      select s.id, e.payload
      from (select id from settlement_transactions
            where )" + begins_a_payment +
                              R"(
            order by id desc limit $1) s
      join events e on e.subject = s.id and e.kind = $2
      order by s.id desc)",
                          q.limit, kind);
  } else if (const auto first = first_leg(tx, q.payment)) {
    rows = tx.exec_params(R"(
      with recursive chain(id) as (
        select $1::uuid union all
        select s.id from chain join settlement_transactions s on s.parent = chain.id)
      select e.subject, e.payload from events e
      where e.subject in (select id from chain) and e.kind = $2 order by e.seq limit $3)",
                          to_string(*first), kind, q.limit);
  }
  RoutesFound found;
  for (const auto& row : rows) found.choices.push_back({{uuid_from(row[0].c_str()).value()}, row[1].c_str()});
  return found;
}
}  // namespace settled
