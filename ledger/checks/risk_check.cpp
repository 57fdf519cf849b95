#include "ledger/checks/risk_check.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "domain/settlements/tries.hpp"

namespace settled {
namespace {
FoundReasons refusal_or_reviews(const RiskVerdict& verdict, Micros at, bool can_refuse) {
  auto found = reasons_of(verdict, at);
  if (verdict.action != RiskRule::Action::refuse || !can_refuse) return found;
  return {{{ReasonKind::fraud_refusal}, {Errc::risk_refused, "", sentence_of(found)}}};
}
}  // namespace

std::optional<RiskCheck::Assessed> RiskCheck::assess_new(const Settlement& s) {
  const bool refunds = gives_back(s.order);
  if (!(has_risk(s.order) || refunds) || !risk_.has_rules(records_.records(), s.created_at))
    return std::nullopt;
  Assessed assessed{.payment = risk_payment(s.order, s.created_at, phone_of(named_account(s.order)))};
  if (refunds && !assessed.payment.payee) assessed.payment.payee = phone_of(s.credit_account);
  const auto verdict = risk_.judge(assessed.payment, tier_of_payer(assessed.payment));
  if (verdict.fired.empty()) return assessed;
  assessed.event = explained(verdict);
  // During a recovery it may have been paid already.
  assessed.found = refusal_or_reviews(verdict, s.created_at, !settings_.recovering());
  return assessed;
}

void RiskCheck::begin_rows(RiskBook& earlier_rows, std::vector<RiskPair> new_pairs) {
  rows_checked_at_ = settings_.clock();
  for (RiskBook* book : {&risk_, &earlier_rows}) {
    book->rules_may_change();
    book->has_rules(records_.records(), rows_checked_at_);
  }
  earlier_rows.set_new_pairs(std::move(new_pairs));
}

std::optional<RiskCheck::Assessed> RiskCheck::assess_row(const Settlement& s, RiskBook& earlier_rows) {
  if (!has_risk(s.order) || !risk_.has_rules(records_.records(), rows_checked_at_)) return std::nullopt;
  auto payment = risk_payment(s.order, rows_checked_at_, phone_of(named_account(s.order)));
  payment.asker = asker_of(core_.accounts().owner(core_.accounts().find(s.debit_account)));
  const auto verdict = risk_.try_after(earlier_rows, payment, tier_of_payer(payment));
  return Assessed{payment, refusal_or_reviews(verdict, payment.at, true)};
}

bool RiskCheck::is_added_up_at_its_turn(const Settlement& s) {
  return has_risk(s.order) && !needs_approval(s.order) && !settings_.recovering() &&
         risk_.has_rules(records_.records(), settings_.clock());
}

RiskPayment RiskCheck::payment_at_its_turn(const Settlement& s) const {
  auto payment = as_counted(risk_payment(s.order, s.created_at, phone_of(named_account(s.order))), s);
  payment.at = settings_.clock();
  payment.amount.minor = whole_amount(s.order);
  payment.asker = 0;
  return payment;
}

FoundReasons RiskCheck::assess_at_its_turn(const Settlement& s) {
  if (!is_added_up_at_its_turn(s)) return {};
  const auto payment = payment_at_its_turn(s);
  auto verdict = risk_.judge_again(payment, tier_of_payer(payment));
  std::erase_if(verdict.fired, [](const auto& fired) { return !fired.rule->looks_back(); });
  return reasons_of(verdict, payment.at);
}

void RiskCheck::count_at_its_turn(const Settlement& s) {
  if (is_added_up_at_its_turn(s))
    risk_.note_again(payment_at_its_turn(s));
  else
    risk_.agreed(s);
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
