// What the decider looks up about the other tries of an obligation, and about the facts of a payment.
#include "domain/payouts/payout.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/checks/merchant_check.hpp"
#include "ledger/commit/decider.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/recovery.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/tries.hpp"
#include "text/time.hpp"

#include <algorithm>
#include <set>

namespace settled {
namespace {
/// Returns true if both are attempts at one payment, or if each was ordered before the other had ended.
bool were_open_together(const Settlement& a, const Settlement& b) {
  const auto ordered_at = [](const Settlement& s) { return time_of_id(first_try_of(s).uuid); };
  return first_try_of(a) == first_try_of(b) ||
         (ordered_at(a) < b.finalized_at && ordered_at(b) < a.finalized_at);
}

Submission paid_before(const SettlementPtr& first) {
  const Settlement& s = first;
  const auto& order = s.order;
  if (s.archived)
    return {
        .refusal = {Errc::obligation_exists, input::obligation_id,
                    say_history("obligation_of_archived", order.obligation_id, order.payer.bank, s.id.text()),
                    say_order("or_allow_repeat")}};
  return {.kind = Submission::Kind::refused,
          .settlement = first,
          .refusal = {
              Errc::obligation_exists, input::obligation_id,
              say_order("obligation_exists", order.obligation_id, order.payer.bank, s.id.text(),
                        rfc3339(s.created_at).substr(0, 10),
                        format_for_people(order.amount.minor, order.amount.currency), to_string(s.status)),
              say_order("or_allow_repeat")}};
}

}  // namespace

KnownPayment OrderDecider::earlier_payment(const NewSettlement& fresh) const {
  const SettlementOrder& order = fresh.order;
  KnownPayment found;
  const auto take = [&found](const KnownPayment& one) {
    if (!found.pays && (one.pays || !found.settlement->id)) found = one;
  };
  if (pays_obligation(order) && !order.allow_repeat) {
    const auto obligation = obligation_of(order);
    each_pending([&](const RequestBatch& pending) {
      if (const auto* row = pending.payment_for(obligation)) take({row->settlement, true});
    });
    if (const auto at = payments_.find(obligation); at != payments_.end()) take(at->second);
  }
  if (const auto asked = new_order(order, fresh.of_order_file); may_have_equal(asked)) {
    each_pending([&](const RequestBatch& pending) {
      for (auto [at, end] = pending.may_be_equal.equal_range(order.obligation_id); at != end; ++at)
        if (const auto& s = pending.rows.opened[at->second].settlement; is_equal(asked, s->order))
          take({s, true});
    });
    if (const auto at = equal_.find(&order); at != equal_.end()) take(at->second);
  }
  return found;
}

bool OrderDecider::may_open_tries(const OpenSettlements& request) {
  bool has_news = false;
  each_pending([&](const RequestBatch& pending) {
    has_news = has_news || !pending.rows.facts.empty() || !pending.rows.stopped.empty() ||
               !pending.rows.nettings.empty();
  });
  return !has_news || std::ranges::none_of(request.items, [&](const OpenSettlements::Item& item) {
    const NewSettlement& one = item.order;
    return one.earlier_try || one.covers || is_replay(one.order) || earlier_payment(one).settlement->id;
  });
}

std::optional<Submission> OrderDecider::refuse_repeat(const SettlementOrder& order,
                                                      const SettlementPtr& paying) const {
  if (order.job && is_slice(paying->order)) return std::nullopt;  // the approval of its file has decided that
  if (pays_obligation(order) && (paying->archived || pays_obligation(paying->order)))
    return paid_before(paying);
  if (!is_slice(order) || !is_slice(paying->order))
    return Submission{.refusal = {Errc::obligation_exists,
                                  order.job ? input::reference : input::obligation_id,
                                  say_try("paid_by_other_door", paying->id.text(), order.obligation_id),
                                  say_try("other_end_to_end_id")}};
  if (order.allow_repeat) return std::nullopt;
  return Submission{.refusal = {Errc::obligation_exists, input::reference,
                                say_try("equal_payout", paying->order.payout.id.text()),
                                say_try("say_again")}};
}

Submission OrderDecider::open_cleared(const Caller& caller, OpenSettlements::Item item, SettlementId first,
                                      const Clearance& clearance, const SettlementPtr& original) {
  if (clearance.refusal) return {.refusal = *clearance.refusal};
  item.order.order.first_try = first;
  std::ranges::copy(clearance.review, std::back_inserter(item.admission.reasons));
  return record(caller, item, original);
}

Submission OrderDecider::settle_merchant(const Caller& caller, const OpenSettlements::Item& item) {
  MerchantSettlement made = *item.order.covers;
  const Record* plan = book_.records().records().in_force(merchant_plan_type.name, made.wallet.text(),
                                                          book_.settings().clock());
  if (!plan || plan->version != made.plan_version)
    return {.refusal = {Errc::changed_meanwhile, "", say_merchant("plan_has_changed")}};
  if (book_.settings().has_recovery_hold())
    return {.refusal = {Errc::illegal_transition, "", say_recovery("waits_for_sign_off")}};
  Clearance clearance;
  for (const SettlementId id : made.carries)
    if (const auto slice = recorded(id))
      std::ranges::move(doubt_about_carried(past_of(*slice, false), item.order.order),
                        std::back_inserter(clearance.review));
  auto opened = open_cleared(caller, item, {}, clearance, {});
  if (opened.kind != Submission::Kind::accepted) return opened;
  made.payout = opened.settlement->order.payout.id;
  made.at = opened.settlement->created_at;
  batch_.rows.merchant_settlements.push_back(std::move(made));
  return opened;
}

bool OrderDecider::is_reference_shared(const Settlement& of) {
  if (of.order.obligation_id.empty()) return false;
  std::set<std::pair<std::uint64_t, std::string>> payees;
  each_pending([&](const RequestBatch& pending) {
    for (const OpenedRow& row : pending.rows.opened) {
      if (payees.size() > payees_of_one_debt_max) return;
      if (const Settlement& s = row.settlement;
          s.debit_account == of.debit_account && s.order.obligation_id == of.order.obligation_id)
        payees.emplace(s.order.payee.phone.digits(), s.order.payee.id.text());
    }
  });
  return payees.size() > payees_of_one_debt_max || store_.is_reference_shared(of);
}

FoundReasons OrderDecider::payment_of_debt(Settlement unpaid) {
  if (is_reference_shared(unpaid)) unpaid.order.obligation_id.clear();
  const SettlementId first = first_try_of(unpaid);
  // Retries are left to equal_retry, and the payouts that are equal to a payout to `replay`.
  const auto counts = [&](const Settlement& s) {
    return s.status != Status::FAILED && first_try_of(s) != first && !is_retried_disbursement(s.order) &&
           !(is_slice(s.order) && is_slice(unpaid.order));
  };
  SettlementPtr found;
  each_pending([&](const RequestBatch& pending) {
    for (const OpenedRow& row : pending.rows.opened)
      if (const Settlement& s = row.settlement; counts(s) && may_pay_debt_of(s, unpaid))
        found = row.settlement;
  });
  if (!found->id) found = store_.payment_of_debt(unpaid).value_or(SettlementPtr());
  if (!found->id) return {};
  const auto id = is_slice(found->order) ? found->order.payout.id.text() : found->id.text();
  return may_repeat(id, say_try("may_be_same_payment", id));
}

AccountId OrderDecider::payer_of(const SettlementOrder& order) const {
  if (order.payer.account) return order.payer.account;
  const auto* wallet = book_.facts.core.accounts().wallet(order.payer.phone, order.amount.currency);
  return wallet ? wallet->id : AccountId();
}

FoundReasons OrderDecider::equal_retry(const SettlementOrder& order, const Settlement& unpaid) {
  if (book_.retries.empty() || !is_spending(order)) return {};
  auto retries = book_.retries.equal_to(order, payer_of(order), book_.settings().clock());
  // Those that pay somebody else all have the reference of this order.
  const auto pays_another = [&](const Settlement& retry) { return !have_same_payee(order, retry.order); };
  if (const auto one = std::ranges::find_if(retries, pays_another);
      one != retries.end() && is_reference_shared(*one))
    std::erase_if(retries, pays_another);
  for (const SettlementPtr& retry : retries) {
    // A replay is compared with payments of other kinds only, because equal payouts are tries of it.
    if (is_slice(retry->order) && is_slice(order)) continue;
    // Two payments that were open at the same time are two debts, however alike they are.
    const auto other = recorded(first_try_of(retry));
    if (other && unpaid.id && were_open_together(*other, unpaid)) continue;
    if (std::ranges::any_of(tries_of(first_try_of(retry)), may_have_paid))
      return may_repeat(retry->id.text(), say_try("equal_to_retry", retry->id.text()));
  }
  return {};
}

Submission OrderDecider::open_try(const Caller& caller, const OpenSettlements::Item& asked,
                                  const SettlementPtr& original) {
  if (asked.order.covers) return settle_merchant(caller, asked);
  const SettlementOrder& order = asked.order.order;
  const KnownPayment known = earlier_payment(asked.order);
  // An order that was netted in its window says itself whether it still pays.
  if (auto refusal = netted_before(order);
      refusal && !known.pays && known.settlement->connector != netting_connector)
    return {.refusal = std::move(*refusal)};
  const auto earlier = asked.order.earlier_try ? recorded(asked.order.earlier_try) : std::nullopt;
  SettlementId first = earlier ? first_try_of(*earlier) : SettlementId();
  FoundReasons likeness = equal_retry(order, earlier.value_or(SettlementPtr()));
  if (likeness.empty()) likeness = equal_row(order);
  if (!known.settlement->id && !asked.order.earlier_try && likeness.empty())
    return record(caller, asked, original);

  if (earlier && order.flow == Flow::disbursement && !order.job && likeness.empty())
    likeness = payment_of_debt(*earlier);
  OpenSettlements::Item item = asked;
  std::ranges::move(likeness, std::back_inserter(item.admission.reasons));
  // The facts say whether one that has ended unpaid is still paid at its bank.
  SettlementPtr paying = known.pays && !ended_unpaid(known.settlement) ? known.settlement : SettlementPtr();
  Clearance clearance;
  if (earlier) {
    auto tries = tries_of(first);
    const auto own =
        std::ranges::find(tries, (*earlier)->id, [](const Try& one) { return one.settlement->id; });
    clearance = clearance_to_repeat(*own, rivals_of(*own, tries));
  }
  if (known.settlement->id && !paying->id && (known.pays || matters_later(known.settlement)) &&
      first_try_of(known.settlement) != first) {
    const auto of_equal = clearance_of_new_order(tries_of(first_try_of(known.settlement)));
    paying = of_equal.payer;
    if (!paying->id && !first) first = first_try_of(known.settlement);
    if (!paying->id && clearance.is_clear()) clearance = of_equal;
  }
  // A collection that has gone back is no try any more.
  if (!known.pays && known.settlement->stopped == Stop::recalled && clearance.is_clear())
    clearance.review = doubt_about({known.settlement});
  if (!paying->id && pays_obligation(order) && !order.allow_repeat) paying = clearance.payer;
  if (paying->id) {
    if (auto refused = refuse_repeat(order, paying)) return std::move(*refused);
    item.order.order.repeats = paying->order.payout.id;
  }
  return open_cleared(caller, std::move(item), first, clearance, original);
}

Submission OrderDecider::replay(const Caller& caller, const OpenSettlements::Item& item,
                                const SettlementPtr& dead) {
  const auto key = successor_key(dead);
  const std::string_view keys[] = {key};
  if (const auto known = store_.find_keys(dead->caller, keys); !known.empty()) {
    const KnownSettlement& next = known.front();
    if (next.request_digest == item.order.request_digest)
      return {.kind = Submission::Kind::replayed, .settlement = next.settlement};
    return {.refusal = {Errc::already_resolved, input::subject,
                        say_payout("slice_followed", dead->id.text(), next.settlement->id.text())}};
  }
  if (auto refusal = cannot_replay(dead)) return {.refusal = std::move(*refusal)};

  const SettlementId first = first_try_of(dead);
  const auto tries = tries_of(first);
  auto clearance = clearance_to_repeat(past_of(dead, false), rivals_of({dead}, tries));
  // The recall of any slice may mean the whole payout.
  for (const Try& one : tries)
    if (clearance.is_clear() && one.settlement->stopped == Stop::recalled)
      clearance.review = doubt_about(one);
  if (!clearance.refusal) {
    const KnownPayment just_now = earlier_payment(item.order);
    const SettlementPtr since =
        just_now.pays ? just_now.settlement
                      : store_.payout_since(dead, item.order.order.payee.id).value_or(SettlementPtr());
    if (const PayoutId other = since->order.payout.id; since->id && other != dead->order.payout.id)
      clearance.review = may_repeat(other.text(), say_try("equal_payout_since", other.text()));
  }
  // Its sender may have paid in another way, such as by mobile money.
  if (clearance.is_clear()) {
    clearance.review = equal_retry(item.order.order, dead);
    if (clearance.review.empty()) clearance.review = payment_of_debt(dead);
  }
  return open_cleared(caller, item, first, clearance, dead);
}

ActionAnswered Decider::dismiss(const CancelSettlement& request) {
  const auto dead = recorded(request.id);
  if (!dead)
    return {.refusal = {Errc::not_found, input::subject, say_decision("no_settlement", request.id.text())}};
  const auto key = successor_key(*dead);
  const std::string_view keys[] = {key};
  if (const auto next = store_.find_keys((*dead)->caller, keys); !next.empty())
    return {.refusal = {Errc::already_resolved, input::subject,
                        say_payout("slice_followed", request.id.text(), next.front().settlement->id.text())}};
  return book_.queue.dismiss(request, *dead, batch_.rows);
}

std::optional<ActionAnswered> Decider::tell_facts(const TellFacts& request) {
  // This batch may have booked the same money by a break or a rule, and the database does not show that yet.
  if (!batch_.rows.breaks.empty() || !batch_.rows.fundings.empty()) return std::nullopt;
  std::vector<SettlementId> ids(request.payments.size());
  std::ranges::transform(request.payments, ids.begin(), &ToldFacts::settlement);
  const auto rows = recorded(ids);
  if (!rows) return std::nullopt;

  ActionAnswered answer;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const SettlementPtr& s = (*rows)[i];
    if (!s->id) {
      answer.parts.push_back({s, {Errc::archived, "", say_history("in_archive")}});
      continue;
    }
    PastPayment past = final_status(s->status) ? past_of(s) : PastPayment{{s, store_.history_of(s->id)}};
    const auto is_return = [](const PaymentFact& fact) { return fact.kind == FactKind::returned; };
    if (std::ranges::any_of(request.payments[i].facts, is_return) || undecided(past.history.facts) > 0)
      past.unnamed_credits = store_.unnamed_credits(s);
    answer.parts.push_back(
        book_.fact_operations.take(request.payments[i], std::move(past), was_told(s->id), batch_.rows));
  }
  return answer;
}

}  // namespace settled
