#include "ledger/checks/risk_check.hpp"

#include "domain/settlements/holds.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/tries.hpp"
#include "text/catalogue/risk.hpp"

namespace settled {
namespace {
RiskVerdict of_listed_numbers(RiskVerdict verdict) {
  std::erase_if(verdict.fired,
                [](const auto& fired) { return fired.rule->check != RiskRule::Check::number; });
  verdict.action = RiskRule::Action::pass;
  for (const auto& fired : verdict.fired) verdict.action = std::max(verdict.action, fired.rule->action);
  return verdict;
}
}  // namespace

std::optional<RiskCheck::Assessed> RiskCheck::assess_risk(Settlement& s, const Admission& admission) {
  const bool refunds = gives_back(s.order);
  if (!(has_risk(s.order) || refunds) || !risk_.has_rules(records_.records(), s.created_at))
    return std::nullopt;
  Assessed found{.payment = risk_payment(s.order, s.created_at, phone_of(named_account(s.order)))};
  if (refunds && !found.payment.payee) found.payment.payee = phone_of(s.credit_account);
  auto verdict = risk_.judge(found.payment, tier_of_payer(found.payment));
  if (refunds && settings_.controls < 2) verdict = of_listed_numbers(std::move(verdict));
  if (verdict.fired.empty()) return found;
  found.event = explained(verdict);
  // During a recovery it may have been paid already.
  if (verdict.action == RiskRule::Action::refuse && !settings_.recovering()) {
    found.refusal = Refusal{Errc::risk_refused, "", why(verdict)};
    return found;
  }
  found.admission = admission;
  found.admission->waiting_detail = admission.waiting == Waiting::compliance
                                        ? say_risk("risk_and", admission.waiting_detail, why(verdict))
                                        : why(verdict);
  found.admission->waiting = Waiting::compliance;
  s.next_cut_off = s.created_at + decide_within(verdict);
  return found;
}

bool RiskCheck::is_added_up_at_its_turn(const Settlement& s) {
  return has_risk(s.order) && settings_.controls >= 2 && !needs_approval(s.order) &&
         !settings_.recovering() && risk_.has_rules(records_.records(), settings_.clock());
}

RiskPayment RiskCheck::payment_at_its_turn(const Settlement& s) const {
  auto payment = as_counted(risk_payment(s.order, s.created_at, phone_of(named_account(s.order))), s);
  payment.at = settings_.clock();
  payment.amount.minor = whole_amount(s.order);
  payment.asker = 0;
  return payment;
}

std::optional<RiskCheck::Held> RiskCheck::held_at_its_turn(const Settlement& s, std::string_view approved) {
  if (!is_added_up_at_its_turn(s)) return std::nullopt;
  const auto payment = payment_at_its_turn(s);
  auto verdict = risk_.judge_again(payment, tier_of_payer(payment));
  std::erase_if(verdict.fired, [&](const auto& fired) {
    const RiskRule& rule = *fired.rule;
    return !rule.looks_back() || was_shown(say_risk("risk_rule", Text(), rule.name, rule.text), approved);
  });
  if (verdict.fired.empty()) return std::nullopt;
  return Held{why(verdict), payment.at + decide_within(verdict)};
}

void RiskCheck::count_at_its_turn(const Settlement& s) {
  if (is_added_up_at_its_turn(s))
    risk_.note_again(payment_at_its_turn(s));
  else
    risk_.agreed(s);
}

std::optional<Refusal> RiskCheck::barred_row(const Settlement& s, std::int64_t before) const {
  if (auto refusal = screener_.barred_party(s)) return refusal;
  if (!core_.accounts().find(s.debit_account)) return std::nullopt;
  if (auto refusal = screener_.frozen({s.debit_account, must_add(before, s.order.amount.minor)}))
    return refusal;
  if (auto refusal = funds_.beyond_senders_tier(s, before)) return refusal;
  return s.credit_account ? funds_.beyond_receivers_tier(s, "") : std::nullopt;
}

OrdersTried RiskCheck::try_orders(const TryOrders& request, std::vector<RiskPair> new_pairs) {
  const Micros now = settings_.clock();
  OrdersTried answer{.verdicts = {}, .tried = request.tried ? request.tried : std::make_shared<RiskBook>()};
  RiskBook& tried = *answer.tried;
  risk_.rules_may_change();
  tried.rules_may_change();
  const bool has_rules = risk_.has_rules(records_.records(), now) && tried.has_rules(records_.records(), now);
  tried.set_new_pairs(std::move(new_pairs));
  answer.verdicts.reserve(request.orders.size());
  for (const SettlementOrder& order : request.orders) {
    auto& said = answer.verdicts.emplace_back();
    const Settlement s = screener_.with_known_accounts(order);
    said.held = screener_.held_because(s);
    if (auto refusal = barred_row(s, tried.tried_sum)) {
      said.refusal = std::move(*refusal);
    } else if (has_rules && has_risk(order)) {
      auto payment = risk_payment(order, now, phone_of(named_account(order)));
      payment.asker = asker_of(core_.accounts().owner(core_.accounts().find(s.debit_account)));
      const auto verdict = risk_.try_after(tried, payment, tier_of_payer(payment));
      if (verdict.action == RiskRule::Action::refuse)
        said.refusal = {Errc::risk_refused, "", why(verdict)};
      else if (verdict.action != RiskRule::Action::pass && said.held.empty())
        said.held = why(verdict);
    }
    if (said.refusal.code == Errc::ok)
      tried.tried_sum += std::min(order.amount.minor, largest_balance - tried.tried_sum);
  }
  return answer;
}

std::int64_t RiskCheck::tier_of_payer(const RiskPayment& payment) const {
  const AccountRow* wallet =
      payment.payer ? core_.accounts().wallet(payment.payer, payment.amount.currency) : nullptr;
  return wallet ? wallet->tier() : 0;
}

std::optional<RiskPair> RiskCheck::perhaps_new_pair(const SettlementOrder& order) {
  if (!has_risk(order)) return std::nullopt;
  const Micros now = settings_.clock();
  if (!risk_.has_rules(records_.records(), now) || !risk_.asks_for_new_payee(order.amount))
    return std::nullopt;
  const auto payment = risk_payment(order, now, phone_of(named_account(order)));
  if (!payment.payer || !payment.payee) return std::nullopt;
  return RiskPair{payment.payer, payment.payee};
}

PhoneNumber RiskCheck::phone_of(AccountId account) const {
  const AccountRow* row = account ? core_.accounts().find(account) : nullptr;
  return row && row->kind == AccountKind::wallet ? row->phone() : PhoneNumber();
}
}  // namespace settled
