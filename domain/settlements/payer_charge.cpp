#include "domain/settlements/payer_charge.hpp"

#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {
namespace {
/// What breaks have taken from this account for the payment, and has not been recovered.
std::int64_t borne_by(AccountId account, std::span<const PaymentFact> facts,
                      FactKind also = FactKind::set_aside) {
  std::int64_t sum = 0;
  for (const PaymentFact& fact : facts)
    if ((fact.kind == FactKind::set_aside || fact.kind == also) && fact.account == account)
      sum -= fact.amount;
  return std::max<std::int64_t>(0, sum);
}

/// What breaks have given to the payer for debits of too little, less what it has paid for those of too much.
std::int64_t differences_to_payer(const Try& one) {
  std::int64_t sum = 0;
  for (const PaymentFact& fact : one.history.facts)
    if (fact.kind == FactKind::differed && fact.account == one.settlement->debit_account) sum += fact.amount;
  return sum;
}

std::int64_t net_charge_for(const Try& one) {
  return std::max<std::int64_t>(0, charge_for(one) - std::max<std::int64_t>(0, differences_to_payer(one)));
}

std::int64_t part_of(AccountId account, std::span<const Posting> parts) {
  const auto part = std::ranges::find(parts, account, &Posting::account);
  return part == parts.end() ? 0 : part->amount;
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

std::int64_t charge_for(const Try& one) {
  const Settlement& s = one.settlement;
  return s.status == Status::COMPLETED ? s.order.amount.minor - given_back(s, one.history.facts)
                                       : borne_by(s.debit_account, one.history.facts);
}

std::int64_t fee_given_back(const Settlement& s, std::span<const PaymentFact> facts) {
  const auto charges_again = [&](const PaymentFact& fact) {
    return fact.kind == FactKind::set_aside && fact.account == s.debit_account && fact.amount < 0;
  };
  return s.compensated_by && can_come_back(s) && std::ranges::none_of(facts, charges_again) ? s.fee : 0;
}

bool may_be_passed_on(std::int64_t too_much, const Try& one) {
  const Settlement& s = one.settlement;
  if (final_status(s.status) && s.status != Status::COMPLETED) return false;
  return too_much - differences_to_payer(one) < s.order.amount.minor;
}

bool is_debited(std::span<const PaymentFact> facts) {
  return std::ranges::any_of(facts, [](const PaymentFact& fact) {
    return fact.kind == FactKind::debited && fact.channel == FactChannel::statement;
  });
}

std::int64_t never_debited(const Try& one) {
  auto rest = one.settlement->order.amount.minor;
  for (const PaymentFact& fact : one.history.facts)
    if (fact.kind == FactKind::debited && fact.channel == FactChannel::statement) rest -= fact.amount;
  return is_debited(one.history.facts) && rest > 0
             ? std::max<std::int64_t>(0, rest - differences_to_payer(one))
             : 0;
}

std::int64_t kept_for_free(const Try& one) {
  const Settlement& s = one.settlement;
  if (s.status == Status::COMPLETED) return given_in_vain(s, one.history.facts, Reliance::with_lines);
  const Position now = position_of(s, one.history.facts, Reliance::with_lines);
  return now.surplus - now.came_back - charge_for(one);
}

bool is_charged_by_resolving(const Try& one, std::span<const Try> rivals) {
  const Status status = one.settlement->status;
  return status != Status::COMPLETED && status != Status::FAILED && charge_for(one) == 0 &&
         !charged_for_another(rivals, "");
}

std::int64_t uncharged(const Try& one, std::span<const Try> rivals) {
  auto rest = one.settlement->order.amount.minor - net_charge_for(one);
  for (const Try& rival : rivals) {
    if (!final_status(rival.settlement->status)) return 0;
    rest -= net_charge_for(rival);
  }
  return std::max<std::int64_t>(0, rest);
}

std::optional<Refusal> charged_for_another(std::span<const Try> rivals, std::string field) {
  for (const Try& rival : rivals)
    if (charge_for(rival) > 0 || !final_status(rival.settlement->status))
      return Refusal{Errc::illegal_transition, std::move(field),
                     say_try("charged_for_other_try", rival.name()), say_try("recall_or_write_off")};
  return std::nullopt;
}

std::vector<Posting> recoveries_of(std::int64_t amount, const Settlement& s,
                                   std::span<const PaymentFact> facts) {
  std::vector<Posting> parts;
  const auto give = [&](AccountId bearer, std::int64_t most) {
    const auto part = std::min(amount, most);
    if (part <= 0) return;
    amount -= part;
    const auto known = std::ranges::find(parts, bearer, &Posting::account);
    (known == parts.end() ? parts.emplace_back(Posting{bearer, 0}) : *known).amount += part;
  };
  for (const bool to_payer : {false, true})
    for (const FactKind kind : {FactKind::set_aside, FactKind::differed})
      for (const PaymentFact& fact : facts)
        if (fact.kind == kind && (fact.account == s.debit_account) == to_payer)
          give(fact.account, borne_by(fact.account, facts, kind) - part_of(fact.account, parts));
  give({}, amount);
  return parts;
}

std::int64_t payers_part(std::span<const Posting> recoveries, const Settlement& s) {
  return part_of(s.debit_account, recoveries);
}

}  // namespace settled
