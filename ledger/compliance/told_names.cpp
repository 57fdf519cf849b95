// Some rails tell us a party's name before we confirm a payment or accept it. Such a name is screened like
// those of the order.
#include "domain/compliance/compliance_records.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"
#include "ledger/operations/settlement_steps.hpp"
#include "text/catalogue/payments.hpp"

namespace settled {

// An order that holds money cannot go back into review. So a further attempt goes there in its place, as one
// would go to another operator.
SettlementFound SettlementSteps::keep_for_review(AdvanceSettlement step, LedgerBatch& batch) {
  Settlement named = open_.at(step.id);
  outer_party(named.order).name = step.attempt.answer.holder;
  const bool has_further_attempts = row_of(named.order.flow).tries_elsewhere;
  step.path.push_back(Event::cancel);
  if (!has_further_attempts) {
    note_refused_parties(named, batch);
    step.failure_code = to_string(Errc::blocked_party);
    step.failure_detail = sentence_of(checks_.screener.matches(named));
    return take_steps(step, batch);
  }
  step.failure_code = to_string(Errc::cancelled);
  step.failure_detail = say_payment("confirmed_after_review");
  const SettlementPtr ended = record_steps(step, batch);
  SettlementOrder order = next_try_of(named);
  order.tried = named.order.tried;  // Its rail has not refused it.
  return {true, ended, true, open_after(ended, std::move(order), batch, true)};
}

std::int64_t SettlementSteps::note_refused_parties(const Settlement& refused, LedgerBatch& batch) {
  // Strangers can offer any number of payments, and records are kept in memory.
  constexpr std::int64_t open_max = 1'000;
  const auto before = std::ssize(refused_parties(records_.records()));
  std::int64_t added = 0;
  for (const PartyHit& one : checks_.screener.hits_of(refused).hits) {
    if (!one.holds() || before + added >= open_max ||
        records_.records().in_force(refused_party_type.name, one.id, at_any_time))
      continue;
    records_.change_alone({.caller = std::string(runtime_client),
                           .kind = std::string(refused_party_type.name),
                           .name = one.id,
                           .value = value_of(one.name)},
                          "screening.party_refused", settings_.clock(), core_, batch);
    ++added;
  }
  return added;
}

}  // namespace settled
