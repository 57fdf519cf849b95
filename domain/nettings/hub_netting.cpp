#include "domain/nettings/hub_netting.hpp"

#include "domain/bank.hpp"

namespace settled {
std::optional<std::pair<NettingRun, Funds>> netting_of(const HubProgress& progress, Currency currency) {
  __extension__ using Wide = __int128;
  NetAmounts claims;
  std::int64_t all_claims = 0;
  for (const HubDue& due : progress.dues)
    if (due.net.currency == currency && due.net.minor < 0)
      all_claims = must_add(all_claims, claims[due.participant] = -due.net.minor);
  std::vector<Obligation> owed;
  Funds funds;
  for (const HubDue& due : progress.dues) {
    if (due.net.currency != currency || due.net.minor <= 0) continue;
    funds.emplace(short_bic(due.participant), due.notified_at != 0 ? due.net.minor : 0);
    auto debt = std::min(due.net.minor, all_claims), later_claims = all_claims;
    for (auto& [creditor, claim] : claims) {
      const auto part = claim == 0 ? 0 : static_cast<std::int64_t>(Wide{debt} * claim / later_claims);
      later_claims -= claim;
      for (std::int64_t* sum : {&debt, &claim, &all_claims}) *sum -= part;
      if (part > 0)
        owed.push_back({due.participant + " > " + creditor, due.participant, creditor, {part, currency}});
    }
  }
  NettingRun run;
  if (run.take(std::move(owed))) return std::nullopt;
  return std::pair(std::move(run), std::move(funds));
}

}  // namespace settled
