#include "ledger/state/hand_bookings.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "domain/reconciliation/repeats.hpp"
#include "domain/rules/funding.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Its line may include charges. A charge alone, or a return, has the payment's reference too.
bool stands_for(const HandBooking& booking, const Settlement& paid) {
  const Posting& main = booking.postings.front();
  const auto amount = paid.order.amount.minor;
  return main.account == (main.amount > 0 ? paid.debit_account : paid.credit_account) &&
         size_of(main) > amount / 2 && size_of(main) / 2 < amount;
}
}  // namespace

bool HandBooking::touches(AccountId account) const {
  return std::ranges::count(postings, account, &Posting::account) > 0;
}

void HandBookings::add_named(std::string_view reference, HandBooking booking) {
  auto bare = bare_reference(reference);
  if (bare.starts_with("ST") && bare.size() == reference_text({}).size()) bare.resize(short_reference_size);
  if (bare.empty()) return;
  keys_[booking.journal].references.push_back(bare);
  named_.emplace(std::move(bare), std::move(booking));
}

void HandBookings::add_trace(AccountId account, Trace trace, JournalId journal, std::int64_t size) {
  if (traces_[{account, trace}].emplace(journal, size).second)
    keys_[journal].places.emplace_back(account, trace);
}

void HandBookings::forget(JournalId journal) {
  const auto kept = keys_.extract(journal);
  if (!kept) return;
  for (const std::string& reference : kept.mapped().references)
    for (auto [at, end] = named_.equal_range(reference); at != end;)
      at = at->second.journal == journal ? named_.erase(at) : std::next(at);
  for (const Place& place : kept.mapped().places) traces_.at(place).erase(journal);
}

const HandBooking* HandBookings::find(const std::string& reference, const Settlement& s) const {
  const auto [first, end] = named_.equal_range(reference);
  const auto found = std::find_if(first, end, [&s](const auto& one) { return stands_for(one.second, s); });
  return found == end ? nullptr : &found->second;
}

const HandBooking* HandBookings::with_reference_of(const Settlement& s) const {
  return find(s.reference.substr(0, short_reference_size), s);
}

const HandBooking* HandBookings::named_after(const Settlement& s) const {
  if (named_.empty()) return nullptr;
  const HandBooking* found = with_reference_of(s);
  if (found || !identifies_a_payment(s.bank_reference)) return found;
  found = find(bare_reference(s.bank_reference), s);
  return found ? found : find(bare_reference(s.bank_reference.substr(0, funding_reference_max)), s);
}

const std::map<JournalId, std::int64_t>& HandBookings::traces(AccountId account, Trace trace) const {
  static const std::map<JournalId, std::int64_t> none;
  const auto found = traces_.find({account, trace});
  return found == traces_.end() ? none : found->second;
}

bool HandBookings::may_contain(const Settlement& s) const {
  const HandBooking* own = named_after(s);
  const auto& fees = traces(bearer_of_fee(s), Trace::fee);
  if (s.fee != 0 && !fees.empty() && !(own && fees.contains(own->journal))) return true;
  const AccountId customer = account_of_customer(s);
  if (own && own->touches(customer)) return false;
  const auto [first, end] = named_.equal_range(s.reference.substr(0, short_reference_size));
  const auto is_on_other_accounts = [&s](const auto& one) {
    const HandBooking& booking = one.second;
    return !booking.closed && !booking.touches(s.debit_account) && !booking.touches(s.credit_account);
  };
  if (std::any_of(first, end, is_on_other_accounts)) return true;
  if (collects(s.order) && !traces(customer, Trace::funding).empty()) return true;
  const bool is_debited = !traces(s.debit_account, Trace::debit).empty(),
             is_credited = !traces(s.credit_account, Trace::credit).empty();
  if (own) return collects(s.order) ? is_credited : is_debited;  // people may have corrected its account
  return is_debited || is_credited;
}

bool HandBookings::may_be_a_sum(const HandBooking& named, const Settlement& s) const {
  const auto differs = [&s](const Posting& made) {
    const auto more = size_of(made) - s.order.amount.minor;
    const bool may_have_fee = s.order.flow != Flow::transfer || made.account == bearer_of_fee(s);
    return more != 0 && !(may_have_fee && std::abs(more) == std::abs(s.fee));
  };
  const auto is_asked_about = [&](const Posting& made) {
    return std::ranges::any_of(keys_.at(named.journal).places, [&made](const Place& place) {
      return place.first == made.account && place.second != Trace::fee && place.second != Trace::paid_out;
    });
  };
  return std::ranges::count_if(named.postings, is_asked_about) > 2 ||
         std::ranges::any_of(named.postings, [&](const Posting& made) {
           return is_asked_about(made) && (differs(named.postings.front()) || differs(made));
         });
}

bool HandBookings::has_funded(const Settlement& s) const {
  const auto fits = [&s](const auto& one) {
    return one.second == s.order.amount.minor || one.second == s.order.amount.minor - s.fee;
  };
  return collects(s.order) && (traces(s.debit_account, Trace::debit).empty() ||
                               std::ranges::any_of(traces(s.credit_account, Trace::funding), fits));
}

bool HandBookings::has_funded_the_net(const Settlement& s) const {
  const auto has = [&](Trace trace, std::int64_t size) {
    return std::ranges::any_of(traces(s.credit_account, trace),
                               [size](const auto& one) { return one.second == size; });
  };
  std::int64_t fees = 0;
  for (const auto& [journal, size] : traces(s.credit_account, Trace::fee)) fees = must_add(fees, size);
  return has_funded(s) &&
         (fees < s.fee || (has(Trace::funding, s.order.amount.minor - s.fee) && !has(Trace::fee, s.fee)));
}

}  // namespace settled
