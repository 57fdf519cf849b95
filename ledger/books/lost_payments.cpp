#include "ledger/books/lost_payments.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/lost_payment.hpp"

#include <algorithm>

namespace settled {
namespace {
/// In place of a booking that cannot be told from others, the payment's own amount is taken back.
HandBooking amount_of(const Settlement& paid) {
  const auto amount = paid.order.amount.minor;
  return {{paid.id.uuid}, {{paid.debit_account, amount}, {paid.credit_account, -amount}}};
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
  // These two look for their references before they are booked.
  if (comes_unasked(paid.order) || is_own_transfer(paid.order)) return;
  HandBookings& all = restore_.booked.value();
  const HandBooking* named = all.named_after(paid);
  const auto said = booked_parts(records_, paid.id);
  if (!named && !said) return;

  const bool is_booked = named || said->amount;
  HandBooking booking = named ? *named : amount_of(paid);
  // Takings that were paid out whole have left nothing to pay the fee with.
  const bool lacks_fee =
      is_booked && paid.payee_pays_fee && booking.postings.size() == 2 &&
      available(core_.accounts().at(paid.credit_account)) < size_of(booking.postings.back());
  const bool has_no_fee = lacks_fee || (said && said->fee);
  if (has_no_fee && paid.fee > 0) give_fee_back(paid, batch);

  const bool is_a_fact = booking.closed && all.with_reference_of(paid) && can_come_back(paid);
  if (is_booked && !is_a_fact) {
    move_to_own_account(booking, paid, core_.accounts());
    take_back(booking, paid.id, batch);
  }
  // A refund has returned a fee. Only now can its wallet do without that.
  if (has_no_fee && paid.fee < 0 && available(core_.accounts().at(bearer_of_fee(paid))) >= -paid.fee)
    give_fee_back(paid, batch);
  all.forget(booking.journal);
  // Facts that this commit has written are settled already.
  if ((is_a_fact || said) && std::ranges::count(batch.facts, paid.id, &FactRow::settlement) == 0)
    settle_facts(std::move(booking), its_past(), batch);
}

void LostPayments::settle_facts(HandBooking booking, PastPayment past, LedgerBatch& batch) {
  if (!move_to_own_account(booking, past.settlement, core_.accounts()))
    return fact_operations_.settle(past, batch);
  facts_.set_aside(past,
                   {.channel = FactChannel::people,
                    .amount = size_of(booking.postings.front()),
                    .account = past.settlement->debit_account},
                   FactBook::next_key("recovery", past), batch);
}

void LostPayments::give_fee_back(const Settlement& paid, LedgerBatch& batch) {
  for (const Posting& part : {Posting{paid.fee_account, paid.fee - paid.tax}, {paid.tax_account, paid.tax}})
    if (part.amount != 0)
      facts_.adjust(part, bearer_of_fee(paid), adjustment_key("fee on " + part.account.text(), paid.id),
                    batch);
}

void LostPayments::note_funding(const FundingRow& funding) {
  if (funding.kind == "funding" && funding.caller != runtime_client && restore_.is_recovering() &&
      core_.accounts().at(funding.account).kind == AccountKind::wallet)
    restore_.booked.value().add_trace(funding.account, HandBookings::Trace::credit, funding.journal,
                                      funding.amount.minor);
}

// Through suspense, which keeps what an account no longer has.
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
