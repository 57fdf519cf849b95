#include "ledger/books/lost_payments.hpp"

#include "domain/settlements/kinds.hpp"
#include "domain/settlements/lost_payment.hpp"

#include <algorithm>

namespace settled {
namespace {
bool includes_fee(const HandBooking& booking, const Settlement& paid) {
  return std::ranges::any_of(postings(paid), [&](const Posting& net) {
    return net.account == bearer_of_fee(paid) && std::ranges::count(booking.postings, net) > 0;
  });
}

bool is_other_side(const HandBooking& other, const HandBooking& first, const Settlement& paid) {
  const auto shares = [&](AccountId account) { return other.touches(account) && first.touches(account); };
  return !other.closed && !first.closed && !shares(paid.debit_account) && !shares(paid.credit_account) &&
         size_of(other.postings.front()) <= must_add(paid.order.amount.minor, std::abs(paid.fee));
}
}  // namespace

void LostPayments::replace_bookings(const Settlement& paid, const std::function<PastPayment()>& its_past,
                                    LedgerBatch& batch) {
  // These two look for their references before they are booked.
  if (comes_unasked(paid.order) || is_own_transfer(paid.order)) return;
  HandBookings& all = restore_.booked.value();
  const HandBooking* named = all.named_after(paid);
  auto said = booked_parts(records_, paid.id);
  if (!named && !said) return;
  const bool is_in_a_sum = named && all.may_be_a_sum(*named, paid);
  // Nobody is asked about a payment that needs no rail. A sum with its reference contains it.
  if (is_in_a_sum && !said && settings_.by_effect())
    said = BookedParts{
        .amount = true,
        .fee = all.traces(bearer_of_fee(paid), HandBookings::Trace::fee).contains(named->journal)};
  if (is_in_a_sum && said) named = nullptr;

  HandBooking booking = named ? *named : HandBooking{};
  if (!named && said && said->amount) booking = in_place_of_booking(paid, batch);
  const bool is_a_fact = booking.closed && all.with_reference_of(paid) && can_come_back(paid);
  const bool corrected = named && is_corrected(booking, paid, said);
  if (corrected) {
    const Posting at_bank = booking.postings.front();
    booking = {booking.journal, {at_bank, {account_of_customer(paid), -at_bank.amount}}};
  }
  all.forget(booking.journal);

  const bool fee_is_apart = said && said->fee && !includes_fee(booking, paid);
  // What the customer gets comes before what it gives. A refund's fee is below zero.
  if (fee_is_apart && paid.fee > 0) give_fee_back(paid, batch);
  if (!is_a_fact) take_back(booking, paid.id, batch);
  // People may have booked the wallet and our account at the rail apart, both through clearing.
  if (const HandBooking* other = named ? all.named_after(paid) : nullptr;
      other && is_other_side(*other, booking, paid)) {
    take_back(*other, paid.id, batch);
    all.forget(other->journal);
  }
  // Facts that this commit has written are settled already.
  if ((is_a_fact || said) && std::ranges::count(batch.facts, paid.id, &FactRow::settlement) == 0) {
    auto past = its_past();
    if (is_a_fact && corrected)
      facts_.set_aside(past,
                       {.channel = FactChannel::people,
                        .amount = size_of(booking.postings.front()),
                        .account = paid.debit_account},
                       FactBook::next_key("recovery", past), batch);
    else
      fact_operations_.settle(past, batch);
  }
  if (fee_is_apart && paid.fee < 0) give_fee_back(paid, batch);
}

// People may have booked it to a wrong account, and moved it since. Then the customer gives it back. Unless
// they were asked, no other customer's balance changes.
bool LostPayments::is_corrected(const HandBooking& booking, const Settlement& paid,
                                const std::optional<BookedParts>& said) const {
  const auto is_customer = [this](AccountId id) { return of_a_customer(core_.accounts().at(id).kind); };
  const AccountId own = account_of_customer(paid);
  if (booking.touches(own) || !is_customer(own)) return false;
  return said ? said->amount : is_customer(booking.postings.back().account);
}

// The booking cannot be told from others, so the payment's own amount is taken back.
HandBooking LostPayments::in_place_of_booking(const Settlement& paid, LedgerBatch& batch) {
  const auto amount = paid.order.amount.minor;
  const AccountId debited = restore_.booked.value().has_funded(paid)
                                ? house_account(AccountKind::clearing, paid, batch)
                                : paid.debit_account;
  return {{paid.id.uuid}, {{debited, amount}, {paid.credit_account, -amount}}};
}

AccountId LostPayments::house_account(AccountKind kind, const Settlement& paid, LedgerBatch& batch) {
  return core_.own_account(kind, paid.order.amount.currency, settings_.ids, settings_.clock(), batch);
}

// People have booked it as income, or have left it in clearing. The payment's own fee stays where a refund
// looks for it.
void LostPayments::give_fee_back(const Settlement& paid, LedgerBatch& batch) {
  const bool was_netted = restore_.booked.value().has_funded_the_net(paid);
  const AccountId source =
      house_account(was_netted ? AccountKind::clearing : AccountKind::income, paid, batch);
  const auto tax = was_netted ? 0 : paid.tax;
  for (const Posting& part : {Posting{source, paid.fee - tax}, {paid.tax_account, tax}})
    if (part.amount > 0 ||
        (part.amount < 0 && available(core_.accounts().at(bearer_of_fee(paid))) >= -part.amount))
      facts_.adjust(part, bearer_of_fee(paid), adjustment_key("fee on " + part.account.text(), paid.id),
                    batch);
}

void LostPayments::note_funding(const FundingRow& funding) {
  if (funding.kind != "funding" || funding.caller == runtime_client || !restore_.is_recovering()) return;
  HandBookings& all = restore_.booked.value();
  const AccountKind kind = core_.accounts().at(funding.account).kind;
  const auto amount = funding.amount.minor;
  if (kind == AccountKind::wallet)
    all.add_trace(funding.account, HandBookings::Trace::funding, funding.journal, amount);
  const auto clearing = core_.house_account(AccountKind::clearing, funding.amount.currency);
  if (!clearing || (kind != AccountKind::wallet && kind != AccountKind::nostro)) return;
  const auto posted = debit_normal(kind) ? amount : -amount;
  all.add_named(funding.reference, {funding.journal, {{funding.account, posted}, {*clearing, -posted}}});
}

// Through suspense, which keeps what an account no longer has.
void LostPayments::take_back(const HandBooking& booking, SettlementId paid, LedgerBatch& batch) {
  for (const Posting& made : booking.postings) {
    const AccountRow& account = core_.accounts().at(made.account);
    auto size = size_of(made);
    if (account.floor != no_floor && (made.amount > 0) == debit_normal(account.kind))
      size = std::min(size, available(account));
    if (size > 0 && account.status == AccountStatus::open)
      facts_.adjust({made.account, made.amount > 0 ? -size : size}, {},
                    take_back_key(booking.journal, made.account, paid), batch);
  }
  if (booking.in_suspense) batch.out_of_suspense.push_back(booking.closed);
}

}  // namespace settled
