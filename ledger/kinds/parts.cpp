#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/kinds/kinds.hpp"

namespace settled {

std::vector<PlannedPart> parts_of(const PlanFacts& facts, const Draft& draft, const std::string& key) {
  std::vector<PlannedPart> parts;
  const Settlement &whole = draft.s, &dead = draft.original;
  std::int64_t before = 0;
  for (const SliceCut& cut : draft.slices) {
    // A replay has the key of a next bank's slice. So only one of them exists, whoever asks for it.
    parts.push_back({whole, dead.id ? successor_key(dead) : key});
    auto& [slice, own_key] = parts.back();
    if (dead.id) slice.caller = dead.caller;
    if (before > 0) {
      slice.id = {facts.settings.ids()};
      own_key = slice_key(parts.size(), parts.front().s.reference);
    }
    if (before > 0 || dead.id) slice.reference = bank_reference_of(slice.caller, own_key);
    facts.slicer.apply(cut, slice);
    take_part_of_fee(slice, whole, before, before + cut.amount);
    before += cut.amount;
  }
  return parts;
}

}  // namespace settled
