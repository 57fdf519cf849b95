#include "domain/payouts/payout.hpp"

#include "domain/merchants/merchant_settlement.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {

/// As many as `most` slices, which may leave a rest.
std::vector<SliceCut> cut_in_order(std::int64_t& rest, const std::vector<PayoutSource>& sources,
                                   std::size_t most) {
  std::vector<SliceCut> slices;
  std::map<AccountId, std::int64_t> used;
  for (const PayoutSource& source : sources)
    while (rest > 0 && used[source.account] < source.funds && slices.size() < most) {
      const auto part = std::min({rest, source.slice_max, source.funds - used[source.account]});
      slices.push_back({source.connector, source.account, part});
      used[source.account] += part;
      rest -= part;
    }
  return slices;
}

Refusal row_of_a_file(const Settlement& s) {
  return {Errc::illegal_transition, input::subject, say_payout("slice_of_a_file", s.id.text()),
          say_payout("rerun_the_file", s.order.job.text())};
}

std::int64_t largest_slice(const PayoutSource& source) { return std::min(source.funds, source.slice_max); }

}  // namespace

Result<std::vector<SliceCut>> cut_into_slices(const Money& amount, std::vector<PayoutSource> sources,
                                              std::size_t most) {
  for (const PayoutSource& source : sources)
    if (source.working && largest_slice(source) >= amount.minor)
      return std::vector<SliceCut>{{source.connector, source.account, amount.minor}};

  std::stable_sort(sources.begin(), sources.end(),
                   [](const auto& a, const auto& b) { return a.working && !b.working; });
  auto rest = amount.minor;
  if (auto slices = cut_in_order(rest, sources, most); rest == 0) return slices;

  // A bank with a low limit may have used up the slices.
  std::stable_sort(sources.begin(), sources.end(),
                   [](const auto& a, const auto& b) { return largest_slice(a) > largest_slice(b); });
  rest = amount.minor;
  if (auto slices = cut_in_order(rest, sources, most); rest == 0) return slices;

  std::int64_t limit = 0;
  for (const PayoutSource& source : sources) limit = std::max(limit, source.slice_max);
  const auto count = static_cast<std::int64_t>(most);
  const auto asked = format_for_people(amount.minor, amount.currency);
  if ((amount.minor - 1) / count >= limit)
    return Refusal{Errc::amount_above_max, "/amount", say_payout("above_all_limits", asked, slices_max),
                   say("at_most", format_for_people(limit * count, amount.currency))};
  return Refusal{Errc::operator_funds, "/amount", say_payout("treasury_short", asked),
                 say_payout("less_or_funded")};
}

bool is_dead_letter(const Settlement& s) { return !cannot_dismiss(s); }

std::optional<Refusal> cannot_dismiss(const Settlement& s) {
  if (s.stopped == Stop::dismissed)
    return Refusal{Errc::already_resolved, input::subject, say_try("was_dismissed", s.id.text()),
                   say_try("a_new_order")};
  if (s.stopped == Stop::recalled)
    return Refusal{Errc::illegal_transition, input::subject, say_try("was_recalled", s.id.text()),
                   say_try("a_new_order")};
  const bool unpaid = s.status == Status::FAILED || s.status == Status::ROLLED_BACK || s.returned != 0;
  // Its client knows that it was never accepted, and may have ordered it again.
  const bool refused_at_once = s.opened_as == Status::FAILED && !s.order.parent;
  if (!is_slice(s.order) || !unpaid || refused_at_once || s.failure_code == to_string(Errc::cancelled))
    return Refusal{Errc::illegal_transition, input::subject, say_payout("no_dead_letter", s.id.text()),
                   say_payout("a_dead_letter")};
  if (s.order.job && s.returned == 0) return row_of_a_file(s);
  return std::nullopt;
}

std::optional<Refusal> cannot_replay(const Settlement& s) {
  if (auto refusal = cannot_dismiss(s)) return refusal;
  if (s.order.job) return row_of_a_file(s);
  if (settles_a_merchant(s))
    return Refusal{Errc::illegal_transition, input::subject, say_merchant("next_settlement_pays")};
  if (s.returned == 0 || came_back_whole(s)) return std::nullopt;
  return Refusal{
      Errc::illegal_transition, input::subject,
      say_try("part_stays_paid", format_for_people(s.returned, s.order.amount.currency), s.id.text()),
      say_try("pay_what_is_owed")};
}

bool failed_for_compliance(const Settlement& s) {
  return s.decline == Decline::compliance || s.failure_code == to_string(Errc::blocked_party) ||
         s.failure_code == to_string(Errc::risk_refused) ||
         s.failure_code == to_string(Errc::rejected_in_review) ||
         (s.status == Status::FAILED && s.opened_as == Status::VALIDATING &&
          s.failure_code != to_string(Errc::insufficient_funds));
}

Text return_in_words(const Settlement& s) {
  if (s.return_reason == advanced_by_house)
    return say_payout("given_back_by_house", format_for_people(s.returned, s.order.amount.currency));
  return say_payout("came_back", format_for_people(s.returned, s.order.amount.currency),
                    reason_in_words(s.return_reason));
}
}  // namespace settled
