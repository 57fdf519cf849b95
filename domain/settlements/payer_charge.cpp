#include "domain/settlements/payer_charge.hpp"

#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {
namespace {
/// What breaks have taken from this account for the payment, and has not been recovered.
std::int64_t borne_by(AccountId account, std::span<const PaymentFact> facts) {
  std::int64_t sum = 0;
  for (const PaymentFact& fact : facts)
    if (fact.kind == FactKind::set_aside && fact.account == account) sum -= fact.amount;
  return std::max<std::int64_t>(0, sum);
}
}  // namespace

std::int64_t given_back(const Settlement& s, std::span<const PaymentFact> facts) {
  return s.compensated_by ? s.order.amount.minor - borne_by(s.debit_account, facts) : s.returned;
}

std::int64_t given_in_vain(const Settlement& s, std::span<const PaymentFact> facts, Reliance reliance) {
  const Position now = position_of(s, facts, reliance);
  const auto owed = std::max<std::int64_t>(0, now.came_back - now.surplus);
  return std::max<std::int64_t>(0, given_back(s, facts) - owed);
}

bool is_charged(const Try& one) {
  const Settlement& s = one.settlement;
  return s.status == Status::COMPLETED && given_back(s, one.history.facts) < s.order.amount.minor;
}

std::optional<Refusal> charged_for_another(std::span<const Try> rivals, std::string field) {
  for (const Try& rival : rivals)
    if (is_charged(rival) || !final_status(rival.settlement->status))
      return Refusal{Errc::illegal_transition, std::move(field),
                     say_try("charged_for_other_try", rival.settlement->id.text()),
                     say_try("recall_or_write_off")};
  return std::nullopt;
}

Posting recovery_of(std::int64_t amount, const Settlement& s, std::span<const PaymentFact> facts) {
  Posting found{{}, amount};
  for (const PaymentFact& fact : facts) {
    const auto borne = fact.kind == FactKind::set_aside ? borne_by(fact.account, facts) : 0;
    if (borne == 0) continue;
    found = {fact.account, std::min(amount, borne)};
    if (fact.account != s.debit_account) break;
  }
  return found;
}

}  // namespace settled
