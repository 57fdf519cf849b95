// How the decider keeps a row of a payroll and a single payment from paying one debt twice. A single payment
// that comes second is reviewed. A row that comes second is sent back, and its job leaves it out.
#include "domain/settlements/kinds.hpp"
#include "ledger/commit/order_decider.hpp"
#include "text/catalogue/tries.hpp"

#include <algorithm>

namespace settled {

void OrderDecider::remember_row(const NewSettlement& asked, const Settlement& row) {
  const auto& accounts = book_.facts.core.accounts();
  const PayrollRow its = asked.payroll_row.value_or(PayrollRow());
  const bool is_unexpected =
      row.order.first_try || (its.is_of_staff && !accounts.owner(accounts.find(row.debit_account)).empty());
  if (!is_unexpected && final_status(row.status)) return;
  auto marks = PaymentMarks::of(asked.order, row.debit_account);
  if (marks.reference.empty()) marks.reference = its.own_reference;  // The order of a transfer has none.
  book_.payroll_rows.add(marks, {row.id, row.created_at, is_unexpected});
}

FoundReasons OrderDecider::equal_row(const SettlementOrder& order) {
  if (book_.payroll_rows.empty() || order.job || !is_spending(order)) return {};
  const auto is_open = [](const Try& one) { return !final_status(one.settlement->status); };
  const auto marks = PaymentMarks::of(order, payer_of(order));
  for (const auto& found : book_.payroll_rows.equal_to(marks, book_.settings().clock())) {
    // A row that has ended in this batch is not in the database yet, and counts as on its way.
    const auto row = recorded(found.id);
    if (row && !found.has_same_payee && is_reference_shared(*row)) continue;
    const auto tries = row ? tries_of(first_try_of(*row)) : std::vector<Try>();
    const auto id = found.id.text();
    if (!row || std::ranges::any_of(tries, is_open)) return may_repeat(id, say_try("equal_to_open_row", id));
    if (found.is_unexpected && std::ranges::any_of(tries, may_have_paid))
      return may_repeat(id, say_try("equal_to_paid_row", id));
  }
  return {};
}

void OrderDecider::remember_single(const SettlementOrder& asked, const Settlement& single) {
  if (!book_.singles.is_watched(single.debit_account, single.created_at)) return;
  auto marks = PaymentMarks::of(asked, single.debit_account);
  // An order may name one of our own wallets by its account.
  const auto* payee = book_.facts.core.accounts().find(single.credit_account);
  if (!marks.phone && payee && payee->kind == AccountKind::wallet) marks.phone = payee->phone();
  book_.singles.add(marks, book_.chain().last_seq());
}

bool OrderDecider::needs_new_comparison(const OpenSettlements& request) {
  return std::ranges::any_of(request.items, [&](const OpenSettlements::Item& item) {
    const auto& row = item.order.payroll_row;
    if (!row) return false;
    auto marks = PaymentMarks::of(item.order.order, item.order.order.payer.account);
    marks.reference = row->own_reference;
    book_.singles.watch(marks.payer, book_.chain().last_seq(), book_.settings().clock());
    return book_.singles.may_have_paid(marks, row->compared_up_to);
  });
}

}  // namespace settled
