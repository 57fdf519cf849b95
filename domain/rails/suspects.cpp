#include "domain/rails/suspects.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/wallets/operators.hpp"
#include "domain/wallets/providers.hpp"

namespace settled {

std::string far_bank(const SettlementOrder& order) {
  const Party& party = outer_party(order);
  const WalletNetwork* network =
      is_aggregator(party.bank) ? network_of(party.phone, party.provider) : nullptr;
  return network && !network->at_pawapay.empty() ? std::string(network->at_pawapay) : party.bank;
}

bool Suspects::count(std::unordered_map<SettlementId, Failures>& failures, const Settlement& payment,
                     Time now) {
  Failures& own = failures[payment.id];
  own.last = now;
  return ++own.count == 1;
}

Blame Suspects::payment_failed(const Settlement& payment, Time now) {
  const bool known = stalled(payment), first = count(unpaid_, payment, now);
  if (first)
    unpaid_.at(payment.id).answered_before =
        answered_by_[{far_bank(payment.order), direction_of(payment.order)}];
  if (!first && !known) return Blame::payment;
  Bank& bank = banks_.try_emplace(far_bank(payment.order), Bank{.since = now}).first->second;
  bank.last = now;
  bank.next_trial = now + settings_.timeout;
  if (known) return Blame::payment;
  return ++bank.payments < settings_.failure_threshold ? Blame::bank : Blame::unclear;
}

Blame Suspects::access_refused(const Settlement& payment, Time now) {
  const bool first = count(unpaid_, payment, now);
  auto& refused_after = unpaid_.at(payment.id).refused_after;
  if (!refused_after) refused_after = answered_.at(direction_of(payment.order));
  return first ? Blame::bank : Blame::unclear;
}

bool Suspects::refused_alone(const Settlement& payment) const {
  const auto at = unpaid_.find(payment.id);
  const auto answered = answered_.at(direction_of(payment.order));
  return at != unpaid_.end() && at->second.refused_after.value_or(answered) < answered;
}

bool Suspects::is_in_outage(const Settlement& payment, bool unavailable) const {
  const auto own = unpaid_.find(payment.id);
  const auto answered = answered_by_.find({far_bank(payment.order), direction_of(payment.order)});
  // A payment that failed while the breaker opened is not noted.
  if (own == unpaid_.end() || answered == answered_by_.end()) return true;
  if (answered->second > own->second.answered_before) return false;
  const auto bank = banks_.find(far_bank(payment.order));
  return unavailable || (bank != banks_.end() && bank->second.payments > 1);
}

void Suspects::payment_answered(const Settlement& payment) {
  if (!answered_by_.empty())
    if (const auto at = answered_by_.find({far_bank(payment.order), direction_of(payment.order)});
        at != answered_by_.end())
      ++at->second;
  ++answered_.at(direction_of(payment.order));
  unpaid_.erase(payment.id);
  banks_.erase(far_bank(payment.order));
}

Blame Suspects::inquiry_failed(const Settlement& payment, Time now) {
  return count(unanswered_, payment, now) ? Blame::bank : Blame::payment;
}

void Suspects::forget_old(Time now) {
  const Time before = now - settings_.remembers();
  const auto old = [before](const auto& one) { return one.second.last < before; };
  std::erase_if(unpaid_, old);
  std::erase_if(unanswered_, old);
  std::erase_if(banks_, old);
  if (unpaid_.empty()) answered_by_.clear();
}

int Suspects::failures_of(const Settlement& payment) const {
  const auto at = unpaid_.find(payment.id);
  return at == unpaid_.end() ? 0 : at->second.count;
}

const Suspects::Bank* Suspects::stalled_bank(const Settlement& payment) const {
  const auto at = banks_.find(far_bank(payment.order));
  return at != banks_.end() && at->second.payments >= settings_.failure_threshold ? &at->second : nullptr;
}

bool Suspects::may_send(const Settlement& payment, Time now) const {
  const Bank* bank = stalled_bank(payment);
  return !bank || now >= bank->next_trial;
}

void Suspects::next_trial_at(const Settlement& payment, Time at) {
  if (stalled(payment)) banks_.at(far_bank(payment.order)).next_trial = at;
}

std::vector<Suspects::FailingBank> Suspects::failing_banks() const {
  std::vector<FailingBank> all;
  all.reserve(banks_.size());
  for (const auto& [name, bank] : banks_)
    all.push_back({name, bank.since, bank.payments >= settings_.failure_threshold});
  return all;
}
}  // namespace settled
