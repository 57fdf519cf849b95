// The slices of a new payout. One commit records all of them.
#include "domain/wallets/fees.hpp"
#include "ledger/bank_reference.hpp"
#include "ledger/operations/order_opener.hpp"

namespace settled {

void OrderOpener::screen_further_banks(const Draft& whole, Checked& found) const {
  for (std::size_t i = 1; settings_.listed && i < whole.slices.size(); ++i) {
    if (whole.slices[i].account == whole.slices[i - 1].account) continue;
    Settlement slice = whole.s;
    facts_.slicer.apply(whole.slices[i], slice);
    found.hold(screener_.held_because(slice, found.admission.waiting_detail.in(Lang::en)));
  }
}

Submission OrderOpener::open_slices(const Draft& whole, const OpenSettlements::Item& item,
                                    const Checked& found, LedgerBatch& batch) {
  const Settlement &payout = whole.s, &dead = whole.original;
  const auto amount = payout.order.amount.minor;
  auto cuts = whole.slices;
  if (found.risk && found.risk->refusal) cuts = {{cuts.front().connector, cuts.front().account, amount}};

  Submission opened{.kind = Submission::Kind::accepted};
  std::int64_t before = 0;
  for (const SliceCut& cut : cuts) {
    Settlement slice = payout;
    // A replay has the key of a next bank's slice. So only one of them exists, whoever asks for it.
    auto key = dead.id ? successor_key(dead) : item.order.idempotency_key;
    if (dead.id) slice.caller = dead.caller;
    if (before > 0) {
      slice.id = {settings_.ids()};
      key = slice_key(opened.other_slices.size() + 2, opened.settlement->reference);
    }
    if (before > 0 || dead.id) slice.reference = bank_reference_of(slice.caller, key);
    facts_.slicer.apply(cut, slice);
    slice.fee = refunded_fee(payout.fee, amount, before, before + cut.amount);
    if (slice.fee == 0) slice.fee_account = {};
    begin(slice, found, batch);
    auto row = record(std::move(slice), std::move(key), item.order.request_digest, batch);
    (before == 0 ? opened.settlement : opened.other_slices.emplace_back()) = std::move(row);
    before += cut.amount;
  }
  return opened;
}
}  // namespace settled
