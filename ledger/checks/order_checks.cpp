#include "ledger/checks/order_checks.hpp"

#include "domain/merchants/merchant_settlement.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/books/own_transfers.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/tries.hpp"

namespace settled {
namespace {
/// Each of these functions returns the reasons of one or two rows of the table.
namespace find {
using Facts = const CheckFacts&;
using enum CheckMoment;

FoundReasons if_refused(ReasonKind kind, std::optional<Refusal> refusal, const std::string& subject = {}) {
  return refusal ? FoundReasons{{{kind, subject}, std::move(*refusal)}} : FoundReasons{};
}

FoundReasons restore(Facts facts, OrderCheck& check) {
  if (check.moment == netting)
    return if_refused(ReasonKind::paid_before_restore, facts.recovery.paid_before(check.s));
  return facts.recovery.reasons_of(check.s, check.draft);
}

// After a restore a second leg may have been paid. So it takes its hold, and its bank is asked.
FoundReasons stopped(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  if (s.stopped == Stop::no || (is_second_leg(s) && (check.moment == turn || facts.settings.recovering())))
    return {};
  return if_refused(ReasonKind::stopped, refusal_of(s.stopped));
}

// Only money that goes back waits without a connector. Its next attempt looks for one again.
FoundReasons route(Facts, OrderCheck& check) {
  return check.s.connector.empty() ? if_refused(ReasonKind::no_route, no_connector(check.s.order))
                                   : FoundReasons{};
}

FoundReasons closed_account(Facts facts, OrderCheck& check) {
  return if_refused(ReasonKind::account_closed, closed_while_waiting(facts.core, check.s));
}

// A recovery must ask the order's bank, and nothing is sent meanwhile.
FoundReasons open_netting(Facts facts, OrderCheck& check) {
  if (check.moment == turn && facts.settings.recovering()) return {};
  return if_refused(ReasonKind::netting_unresolved, facts.screener.may_be_netted(check.s.order),
                    check.s.order.obligation_id);
}

FoundReasons barred_party(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  if (auto found = facts.screener.frozen_or_suspended(s)) return {std::move(*found)};
  if (check.moment != payroll) return {};
  const Posting rows_so_far{s.debit_account, must_add(check.earlier_rows->tried_sum, s.order.amount.minor)};
  return if_refused(ReasonKind::account_frozen, facts.screener.frozen(rows_so_far));
}

FoundReasons refused_beneficiary(Facts facts, OrderCheck& check) {
  FoundReasons all;
  if (!pays_beneficiary(check.s.order)) return all;
  for (const SettlementId id : facts.open.refused_to(check.s.order.payee.id))
    all.push_back(
        found_reason(ReasonKind::beneficiary_refused, id.text(), say_try("beneficiary_refused", id.text())));
  return all;
}

FoundReasons sanctions(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  // The first leg was screened with both parties, and a new list stops the second leg with it.
  if (!facts.screener.has_lists() || (check.moment == next_leg && !reverses(s.order))) return {};
  auto found = facts.screener.matches(s, check.covered);
  if (check.moment != opening) return found;
  if (!found.empty() && gives_back(s.order))
    return if_refused(ReasonKind::refund_to_listed_party,
                      check.caller->participant.empty()
                          ? Refusal{Errc::blocked_party, input::subject, say_payment("refund_blocked")}
                          : account_is_unavailable(true));
  // `s` names the bank of a payout's first part. A listed bank among the others puts all parts in review.
  const auto& parts = check.draft->slices;
  for (std::size_t i = 1; i < parts.size(); ++i) {
    if (parts[i].account == parts[i - 1].account) continue;
    Settlement part = s;
    facts.slicer.apply(parts[i], part);
    std::ranges::move(facts.screener.matches(part), std::back_inserter(found));
  }
  return found;
}

// The customer may have the money already. A merchant's settlement has kept the sums of older breaks back,
// and the one that replaces it does so for this break too.
FoundReasons disputed_sale(Facts facts, OrderCheck& check) {
  const SettlementOrder& order = check.s.order;
  if (check.moment == turn && settles_a_merchant(check.s))
    if (const auto sale = facts.breaks.disputed_sale(check.s.debit_account, time_of_id(check.s.id.uuid)))
      return if_refused(ReasonKind::sale_in_dispute,
                        Refusal{Errc::insufficient_funds, "", say_merchant("sale_in_dispute", sale.text())});
  if (order.flow != Flow::repayment || facts.breaks.subjects_with(difference::returned, order.parent).empty())
    return {};
  return if_refused(ReasonKind::sale_in_dispute, Refusal{Errc::illegal_transition, input::subject,
                                                         say_merchant("sale_in_dispute", order.parent.text()),
                                                         say_merchant("after_its_break")});
}

FoundReasons treasury_review(Facts facts, OrderCheck& check) {
  return is_own_transfer(check.s.order) ? facts.own.reasons_for_review(*check.caller, check.s)
                                        : FoundReasons{};
}

FoundReasons other_beneficiary(Facts facts, OrderCheck& check) {
  const auto whose = facts.on_behalf.whose_beneficiary_changes(*check.caller, check.s, check.draft->original);
  if (whose.empty()) return {};
  return {found_reason(ReasonKind::beneficiary_changed, whose,
                       say_control("other_beneficiary", check.caller->client, whose))};
}

FoundReasons daily_limit(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  const auto whose = facts.on_behalf.in_whose_name(*check.caller, s);
  if (whose.empty()) return {};
  Money& taken = check.on_behalf.emplace(s.order.amount);
  if (facts.settings.two_people && !s.payee_pays_fee && !gives_back(s.order))
    taken.minor = must_add(taken.minor, s.fee);
  auto why = facts.on_behalf.beyond_daily_sum(*check.caller, whose, taken);
  if (why.empty()) return {};
  return {{{ReasonKind::daily_limit, whose},
           {Errc::forbidden, input::subject, std::move(why), say_control("own_key_or_mandate")}}};
}

// The institution's own refund needs no review for this, but a review that it has anyway shall cover it.
FoundReasons reserve(Facts facts, OrderCheck& check) {
  const bool is_ours = check.moment == opening && check.caller->participant.empty();
  if (!facts.funds.takes_a_reserve(check.s) || (is_ours && check.effect != CheckEffect::review)) return {};
  return {{{ReasonKind::merchant_reserve, check.s.debit_account.text()},
           {is_ours ? Errc::ok : Errc::insufficient_funds, input::subject,
            say_merchant("refund_takes_reserve"), say_merchant("house_refunds")}}};
}

FoundReasons fraud(Facts facts, OrderCheck& check) {
  if (check.moment == turn) return facts.risk.assess_at_its_turn(check.s);
  check.risk = check.moment == payroll ? facts.risk.assess_row(check.s, *check.earlier_rows)
                                       : facts.risk.assess_new(check.s);
  return check.risk ? check.risk->found : FoundReasons{};
}

FoundReasons participant_limit(Facts facts, OrderCheck& check) {
  const Caller& caller = *check.caller;
  auto& limit = check.participant_limit = facts.on_behalf.own_limit(caller, check.s);
  if (!limit || !facts.on_behalf.is_beyond(*limit, check.s.order.amount)) return {};
  limit.reset();
  if (check.s.order.flow == Flow::refund)
    return {{{ReasonKind::participant_limit, caller.participant},
             {Errc::forbidden, input::subject, say_control("refund_above_own_sum", caller.participant),
              say_control("send_as_transfer")}}};
  return {found_reason(ReasonKind::participant_limit, caller.participant,
                       say_control("own_second_person", caller.client, caller.participant))};
}

FoundReasons suspense(Facts, OrderCheck& check) {
  const Settlement& paid = check.draft->original;
  if (paid.order.flow != Flow::not_credited) return {};
  return {found_reason(ReasonKind::return_from_suspense, paid.id.text(),
                       say_incoming("return_from_suspense", in_metadata(paid.order, not_credited_member)))};
}

// A new payout's funds are checked when it is cut into parts.
FoundReasons funds(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  if (check.moment == opening && (check.effect != CheckEffect::no || from_treasury(s.order))) return {};
  const AccountRow* lacking = check.lacks_funds =
      check.awaited ? facts.funds.account_to_wait_for(s, *check.awaited) : facts.funds.short_account(s);
  if (!lacking) return {};
  if (!s.queue_if_short && !(check.moment == opening && facts.recovery.may_be_paid(s)))
    return if_refused(ReasonKind::insufficient_funds, facts.funds.insufficient(*lacking, s));
  return {
      found_reason(ReasonKind::awaits_funds, lacking->id.text(), facts.funds.why_to_wait_for(*lacking, s))};
}

// A new order's plan has checked the sender's limits. They may have been lowered while it waited.
FoundReasons sender_limit(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  if (!facts.core.accounts().find(s.debit_account)) return {};
  return if_refused(ReasonKind::sender_limit, check.moment == payroll ? facts.funds.beyond_senders_tier(
                                                                            s, check.earlier_rows->tried_sum)
                                                                      : facts.funds.beyond_ceilings_now(s));
}

// The answer tells something about another's balance, so a new order gets it only if nothing else stops it.
FoundReasons receiver_limit(Facts facts, OrderCheck& check) {
  const Settlement& s = check.s;
  if (check.moment == payroll)
    return if_refused(ReasonKind::receiver_limit,
                      s.credit_account ? facts.funds.beyond_receivers_tier(s, "") : std::nullopt);
  const bool is_paid_now = check.moment == opening ? check.draft->on_us && check.effect == CheckEffect::no &&
                                                         !from_treasury(s.order)
                                                   : on_us(facts.core, s);
  return if_refused(ReasonKind::receiver_limit, is_paid_now ? facts.funds.cannot_receive(s) : std::nullopt);
}

FoundReasons treasury_rule(Facts facts, OrderCheck& check) {
  if (!is_own_transfer(check.s.order)) return {};
  return if_refused(ReasonKind::treasury_rule, check.moment == opening ? facts.own.cannot_open(check.s)
                                                                       : facts.own.cannot_leave(check.s));
}

/// The row has no function, because the caller passes its reasons in `OrderCheck::known`.
constexpr std::nullptr_t known = nullptr;
}  // namespace find

struct CheckRow {
  using Find = FoundReasons (*)(const CheckFacts&, OrderCheck&);
  static constexpr auto moments = static_cast<std::size_t>(CheckMoment::count);

  template <class... Cells>
  requires(sizeof...(Cells) == moments) constexpr CheckRow(ReasonKind reason, Find function, Cells... cells)
      : kind(reason), find(function), effects{cells...} {}

  ReasonKind kind;
  Find find;
  std::array<CheckEffect, moments> effects;
};

// The rows are asked from the top. A new order has passed its plan before (ledger/kinds/), which finds its
// accounts and its route. An order that waits at a netting is left out of it. Money in transit that goes back
// is never stopped: it waits instead. The last four rows arise elsewhere, from a decision or a bank's answer.
constexpr auto check_rows = [] {
  using enum ReasonKind;
  using enum CheckEffect;
  // clang-format off
  return std::to_array<CheckRow>({
      // reason                   found by                   opening turn    netting next    next    new     payroll
      //                                                                             bank    leg     list
      {paid_before_restore,       find::restore,             refuse, stop,   wait,   no,     no,     no,     no},
      {maybe_paid_before_restore, find::restore,             review, review, no,     no,     no,     no,     no},
      {stopped,                   find::stopped,             no,     stop,   wait,   no,     stop,   no,     no},
      {window_closed,             find::known,               wait,   wait,   no,     no,     no,     no,     no},
      {awaits_statement,          find::restore,             wait,   review, no,     no,     no,     no,     no},
      {recovery,                  find::restore,             wait,   wait,   no,     no,     no,     no,     no},
      {no_route,                  find::route,               no,     stop,   no,     no,     stop,   no,     no},
      {account_closed,            find::closed_account,      no,     stop,   no,     no,     stop,   no,     no},
      {sale_in_dispute,           find::disputed_sale,       refuse, stop,   no,     no,     no,     no,     no},
      {netting_unresolved,        find::open_netting,        refuse, wait,   wait,   refuse, stop,   no,     refuse},
      {account_frozen,            find::barred_party,        refuse, wait,   wait,   refuse, stop,   stop,   refuse},
      {bank_suspended,            find::barred_party,        refuse, wait,   wait,   refuse, stop,   no,     refuse},
      {possible_duplicate,        find::known,               review, no,     no,     no,     no,     no,     no},
      {repeats_refused,           find::known,               review, no,     no,     no,     no,     no,     no},
      {beneficiary_refused,       find::refused_beneficiary, review, review, no,     refuse, no,     no,     no},
      {refund_to_listed_party,    find::sanctions,           refuse, no,     no,     no,     no,     no,     no},
      {sanctions_match,           find::sanctions,           review, review, wait,   refuse, wait,   stop,   review},
      {treasury_transfer,         find::treasury_review,     review, no,     no,     no,     no,     no,     no},
      {beneficiary_changed,       find::other_beneficiary,   review, no,     no,     no,     no,     no,     no},
      {daily_limit,               find::daily_limit,         review, no,     no,     no,     no,     no,     no},
      {merchant_reserve,          find::reserve,             review, review, no,     no,     no,     no,     no},
      {fraud_refusal,             find::fraud,               stop,   no,     no,     no,     no,     no,     refuse},
      {fraud_rule,                find::fraud,               review, review, no,     no,     no,     no,     review},
      {return_from_suspense,      find::suspense,            review, no,     no,     no,     no,     no,     no},
      {participant_limit,         find::participant_limit,   review, no,     no,     no,     no,     no,     no},
      {awaits_funds,              find::funds,               wait,   wait,   no,     no,     wait,   no,     no},
      {insufficient_funds,        find::funds,               stop,   stop,   no,     no,     stop,   no,     no},
      {sender_limit,              find::sender_limit,        no,     stop,   no,     no,     no,     no,     refuse},
      {receiver_limit,            find::receiver_limit,      refuse, stop,   no,     no,     no,     no,     refuse},
      {bank_busy,                 find::known,               no,     wait,   no,     no,     no,     no,     no},
      {treasury_rule,             find::treasury_rule,       refuse, stop,   no,     no,     no,     no,     no},
      {unspecified,               find::known,               no,     no,     no,     no,     no,     no,     no},
      {next_turn,                 find::known,               no,     no,     no,     no,     no,     no,     no},
      {bank_unavailable,          find::known,               no,     no,     no,     no,     no,     no,     no},
      {retry_later,               find::known,               no,     no,     no,     no,     no,     no,     no},
  });
  // clang-format on
}();
static_assert(std::ranges::all_of(reason_rows,
                                  [](const ReasonRow& one) {
                                    return std::ranges::count(check_rows, one.kind, &CheckRow::kind) == 1;
                                  }),
              "each kind of reason has its cells");
}  // namespace

// A new order and a payroll's row are checked until a reason refuses them, and the strongest effect wins. At
// the other moments the first reason decides. Only a review goes on, so that the approvers read all reasons.
OrderCheck apply_checks(const CheckFacts& facts, OrderCheck check) {
  const bool is_new = check.moment == CheckMoment::opening || check.moment == CheckMoment::payroll;
  if (!is_new) std::ranges::copy(facts.open.approved_of(check.s.id), std::back_inserter(check.covered));
  CheckRow::Find asked = nullptr;
  for (const CheckRow& row : check_rows) {
    const CheckEffect effect = row.effects.at(static_cast<std::size_t>(check.moment));
    const bool adds_to_review = effect == CheckEffect::review && check.effect == effect;
    if (effect == CheckEffect::no || (check.effect != CheckEffect::no && !is_new && !adds_to_review))
      continue;
    if (row.find && std::exchange(asked, row.find) != row.find)
      std::ranges::move(row.find(facts, check), std::back_inserter(check.known));
    for (const FoundReason& one : check.known) {
      if (one.reason.kind != row.kind || std::ranges::count(check.covered, one.reason) > 0) continue;
      if (effect > check.effect) {
        check.effect = effect;
        check.found = {one};
      } else if (effect == CheckEffect::review && check.effect == effect &&
                 std::ranges::count(check.found, one.reason, &FoundReason::reason) == 0) {
        check.found.push_back(one);
      }
    }
    if (check.effect == CheckEffect::refuse) break;
  }
  return check;
}

void keep_back(Settlement& s, const OrderCheck& checked) {
  if (checked.effect == CheckEffect::review) {
    s.status = *next(s.status, Event::validate);
    if (review_outlasts_window(s.order)) s.next_cut_off = 0;
    for (const FoundReason& one : checked.found)
      if (one.review_until != 0) s.next_cut_off = one.review_until;
  }
  set_reasons(s, checked.found);
}

OrdersTried check_payroll(const CheckFacts& facts, const TryOrders& request,
                          std::vector<RiskPair> new_pairs) {
  OrdersTried answer{.verdicts = {}, .tried = request.tried ? request.tried : std::make_shared<RiskBook>()};
  RiskBook& earlier = *answer.tried;
  facts.risk.begin_rows(earlier, std::move(new_pairs));
  answer.verdicts.reserve(request.orders.size());
  for (const SettlementOrder& order : request.orders) {
    Settlement s = facts.screener.with_known_accounts(order);
    const AccountTable& accounts = facts.core.accounts();
    if (!request.shown_to.empty() && accounts.owner(accounts.find(s.credit_account)) != request.shown_to)
      s.credit_account = {};
    auto checked = apply_checks(facts, {.moment = CheckMoment::payroll, .s = s, .earlier_rows = &earlier});
    auto& verdict = answer.verdicts.emplace_back();
    if (checked.effect == CheckEffect::refuse) {
      verdict.refusal = std::move(checked.refusal());
      continue;
    }
    verdict.held = sentence_of(checked.found);
    if (checked.risk) earlier.note(checked.risk->payment);
    earlier.tried_sum += std::min(order.amount.minor, largest_balance - earlier.tried_sum);
  }
  return answer;
}

}  // namespace settled
