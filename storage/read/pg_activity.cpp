// The lists of what has happened: payments of all kinds, and the audit log.
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payment_legs.hpp"
#include "storage/read/pg_office.hpp"
#include "storage/read/pg_payments.hpp"
#include "storage/read/pg_settlement_search.hpp"
#include "storage/rows/pg_event.hpp"
#include "storage/rows/pg_filter.hpp"
#include "storage/rows/pg_names.hpp"
#include "storage/rows/pg_period.hpp"
#include "storage/rows/pg_settlement_row.hpp"

#include <fmt/format.h>

namespace settled {
namespace {
bool may_be_followed(const Settlement& s) {
  return has_successors(s.order) && final_status(s.status) &&
         (into_transit(s.order) || outcome_of(s) != PaymentOutcome::succeeded);
}

ActivityItem activity_of(Legs legs) {
  ActivityItem item{legs.front(), outcome_of_order(legs)};
  item.stage = stage_of(item.outcome, of_a_refund(item.first.order) ? legs.back() : last_leg(legs));
  if (is_slice(item.first.order))
    item.first.order.payee = legs.back().order.payee;  // a replay may have corrected it
  for (const Settlement& leg : legs)
    if (of_a_refund(leg.order) == of_a_refund(item.first.order) && !leg.compensated_by &&
        outcome_of(leg) != PaymentOutcome::failed)
      item.fee += leg.fee;
  return item;
}

std::vector<ActivityItem> with_outcomes(pqxx::transaction_base& tx, const std::vector<Settlement>& ordered) {
  std::vector<Uuid> followed;
  for (const Settlement& s : ordered)
    if (may_be_followed(s)) followed.push_back(s.id.uuid);
  const auto chains = followed.empty() ? std::vector<PaymentView>() : whole_payments(tx, followed);
  std::vector<ActivityItem> items;
  items.reserve(ordered.size());
  for (auto chain = chains.begin(); const Settlement& s : ordered)
    items.push_back(activity_of(may_be_followed(s) ? Legs(chain++->legs) : Legs(&s, 1)));
  return items;
}
}  // namespace

ActivityPage list_activity(pqxx::transaction_base& tx, const ListActivity& q) {
  ActivityPage page;
  const auto candidates = [&](Uuid before, int most) {
    auto part = q.filters;
    part.before = before;
    part.limit = most;
    return with_outcomes(tx, search_settlements(tx, part).items);
  };
  page.next = fill_page(
      page.items, q.filters.before, q.filters.limit, candidates,
      [](const auto& one) { return one.first.id.uuid; },
      [&](const auto& one) { return !q.filters.outcome || q.filters.outcome == one.outcome; });
  std::string ids;
  for (const auto& one : page.items)
    for (const AccountId id : {one.first.debit_account, one.first.credit_account})
      ids += (ids.empty() ? "" : ",") + to_string(id.uuid);
  for (const auto& row :
       tx.exec_params("select " + account_columns +
                          " from accounts where id = any($1::uuid[]) and kind in ('wallet', 'vostro')",
                      '{' + ids + '}')) {
    const Account account = account_from_row(row);
    page.accounts.emplace(account.id, account);
  }
  return page;
}

EventPage list_audit(pqxx::transaction_base& tx, const ListAudit& q) {
  const auto query = fmt::format(R"(
    select e.*, '' as banks,
           coalesce((select {} from accounts a where id = e.subject), (select payer || ' → ' || payee from ({}) parties),
                    (select value::json ->> 'name' from records where e.kind like 'record.%' and kind in ('namesake', 'refused_party')
                       and (kind, name, version) = (e.payload::json ->> 'kind', e.payload::json ->> 'name', 1))) as about
    from (select {} where stream = 0 and kind not like 'settlement%' and ($1::bigint = 0 or seq < $1) and starts_with(kind, $2)
            and ($3 = '' or payload::json ->> 'client' = $3) and {} order by seq desc limit $4) e
    order by seq desc)",
                                 label_of_account, parties_of_settlement("e.subject", true), event_columns,
                                 in_period("at", q.time));
  EventPage page;
  for (const auto& row : tx.exec_params(query, q.before, q.kind, q.client, q.limit + 1)) {
    if (std::ssize(page.items) == q.limit)
      page.next = page.items.back().seq;
    else
      page.items.emplace_back(event_from_row(row)).about = row["about"].c_str();
  }
  return page;
}
}  // namespace settled
