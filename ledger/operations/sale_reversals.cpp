#include "ledger/operations/sale_reversals.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/payments.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Returns the debits of the fee account and the tax account that go back with this amount.
std::array<Posting, 2> fee_and_tax_back(const Settlement& sale, std::int64_t amount) {
  const auto before = sale.order.amount.minor - refundable(sale);
  Settlement part;
  take_part_of_fee(part, sale, before, before + std::min(amount, refundable(sale)));
  return {{{part.fee_account, part.fee - part.tax}, {part.tax_account, part.tax}}};
}
}  // namespace

std::optional<Refusal> SaleReversals::cannot_note(const Settlement& sale) const {
  if (sale.status != Status::COMPLETED || sale.compensated_by)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_merchant("sale_is_not_paid", sale.id.text())};
  if (const auto refund = open_.opened_after(sale.id); refund->id)
    return Refusal{Errc::illegal_transition, input::subject,
                   say_payment("refund_under_way", refund->id.text()), say_payment("after_that_refund")};
  return std::nullopt;
}

std::optional<Refusal> SaleReversals::cannot_charge(const Settlement& sale, std::int64_t amount) const {
  if (auto refusal = cannot_note(sale)) return refusal;
  for (const AccountId id : {sale.debit_account, sale.credit_account})
    if (core_.accounts().at(id).status != AccountStatus::open)
      return Refusal{Errc::account_closed, input::subject, say_account("this_account_closed", id.text())};
  Postings ours;
  ours.add({sale.debit_account, -amount});
  for (const Posting& back : fee_and_tax_back(sale, amount)) ours.add(back);
  return funds_.cannot_post(ours);
}

void SaleReversals::charge(PastPayment& sale, std::int64_t amount, const BookedFor& cause,
                           LedgerBatch& batch) {
  const SettlementPtr s = sale.settlement;
  const AccountId wallet = s->credit_account;
  const auto give_back = [&](const Posting& back, std::string_view as) {
    if (back.amount != 0)
      facts_.adjust(back, wallet, {.as = as, .key = std::string(as) + " of " + cause.key, .payment = s->id},
                    batch);
  };
  const auto [fee, tax] = fee_and_tax_back(s, amount);
  give_back(fee, BookedFor::As::reversal_fee);
  give_back(tax, BookedFor::As::reversal_tax);
  lend(wallet, amount - payable(wallet, amount), s->id, batch);
  BookedFor reversal = cause;
  reversal.as = BookedFor::As::reversal;
  note(sale, amount, facts_.adjust({s->debit_account, -amount}, wallet, reversal, batch), cause, batch);
}

void SaleReversals::note(PastPayment& sale, std::int64_t amount, JournalId journal, const BookedFor& cause,
                         LedgerBatch& batch) {
  const auto counted = std::min(amount, refundable(sale.settlement));
  if (counted == 0) return;
  facts_.give_back(sale,
                   {.channel = cause.of_break ? FactChannel::people : FactChannel::statement,
                    .amount = counted,
                    .bank_id = cause.item.value().text(),
                    .code = reversed_by_operator,
                    .journal = journal},
                   {}, batch);
  if (came_back_whole(sale.settlement))
    steps_.end_break(Breaks::late_refusal, sale.settlement->id.uuid, std::string(runtime_client),
                     "its reversal was booked", batch);
}

void SaleReversals::collect_debts(LedgerBatch& batch) {
  std::vector<Posting> repayments;
  for (const AccountId wallet : core_.debtors())
    if (const auto amount = payable(wallet, core_.debt_of(wallet)); amount > 0)
      repayments.push_back({wallet, amount});
  for (const auto& [wallet, amount] : repayments) lend(wallet, -amount, {}, batch);
}

std::int64_t SaleReversals::payable(AccountId wallet, std::int64_t wanted) const {
  const auto amount = std::min(wanted, available(core_.accounts().at(wallet)));
  return funds_.customers().frozen({wallet, amount}, false) ? 0 : amount;
}

void SaleReversals::lend(AccountId wallet, std::int64_t amount, SettlementId sale, LedgerBatch& batch) {
  if (amount == 0) return;
  const AccountId debt = core_.debt_account(wallet, settings_.ids, settings_.clock(), batch);
  const auto key = "entry " + std::to_string(core_.accounts().at(debt).version + 1) + " of " + debt.text();
  facts_.adjust({debt, amount}, wallet, {.as = BookedFor::As::debt, .key = key, .payment = sale}, batch);
}

}  // namespace settled
