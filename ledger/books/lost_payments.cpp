#include "ledger/books/lost_payments.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "domain/reconciliation/repeats.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/kinds.hpp"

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

/// People may have booked it to the wrong customer, and corrected that since. So the order's own account
/// gives it back, and no other customer's balance changes. False: there is no other customer.
bool move_to_own_account(HandBooking& booking, const Settlement& paid, const AccountTable& accounts) {
  const AccountId own = collects(paid.order) ? paid.credit_account : paid.debit_account;
  AccountId& bearer = booking.postings.back().account;
  if (!booking.closed || bearer == own || !of_a_customer(accounts.at(bearer).kind) ||
      !of_a_customer(accounts.at(own).kind))
    return false;
  bearer = own;
  return true;
}
}  // namespace

void LostPayments::replace_bookings(const Settlement& paid, const std::function<PastPayment()>& its_past,
                                    LedgerBatch& batch) {
  HandBookings& all = booked.value();
  // These two look for their references before they are booked.
  if (all.empty() || comes_unasked(paid.order) || is_own_transfer(paid.order)) return;
  const auto ours = paid.reference.substr(0, short_reference_size);
  const auto theirs = identifies_a_payment(paid.bank_reference) ? paid.bank_reference : "";
  for (const std::string& reference :
       {ours, bare_reference(theirs), bare_reference(theirs.substr(0, funding_reference_max))}) {
    const auto [first, end] = all.equal_range(reference);
    const auto found =
        std::find_if(first, end, [&](const auto& one) { return stands_for(one.second, paid); });
    if (found == end) continue;
    HandBooking& booking = found->second;
    const bool was_moved = move_to_own_account(booking, paid, core_.accounts());
    const bool is_a_fact = booking.closed && reference == ours && can_come_back(paid);
    if (!is_a_fact) {
      take_back(booking, paid.id, batch);
    } else if (std::ranges::count(batch.facts, paid.id, &FactRow::settlement) == 0) {  // or they are settled
      auto past = its_past();
      if (was_moved)
        facts_.set_aside(past,
                         {.channel = FactChannel::people,
                          .amount = size_of(booking.postings.front()),
                          .account = paid.debit_account},
                         FactBook::next_key("recovery", past), batch);
      else
        fact_operations_.settle(past, batch);
    }
    std::erase_if(all,
                  [journal = booking.journal](const auto& one) { return one.second.journal == journal; });
    return;
  }
}

// Through suspense, which keeps what an account no longer has, such as the fee of takings that were paid out.
void LostPayments::take_back(const HandBooking& booking, SettlementId paid, LedgerBatch& batch) {
  for (const Posting& made : booking.postings) {
    const AccountRow& account = core_.accounts().at(made.account);
    auto size = size_of(made);
    if (account.floor != no_floor && (made.amount > 0) == debit_normal(account.kind))
      size = std::min(size, available(account));
    if (size > 0 && account.status == AccountStatus::open)
      facts_.adjust(
          {made.account, made.amount > 0 ? -size : size}, {},
          adjustment_key(booking.journal.text() + " on " + made.account.text() + " taken back because", paid),
          batch);
  }
  if (booking.in_suspense) batch.out_of_suspense.push_back(booking.closed);
}

}  // namespace settled
