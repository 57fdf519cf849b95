// Settlements as one batch must see them: in the book, in the batches that are not durable yet, and in the
// database.
#pragma once
#include "ledger/commit/request_batch.hpp"
#include "ledger/ledger_book.hpp"

#include <utility>

namespace settled {

class BatchView {
 protected:
  BatchView(LedgerBook& book, LedgerStore& store, std::vector<const RequestBatch*> not_durable,
            RequestBatch& batch)
      : book_(book), store_(store), not_durable_(std::move(not_durable)), batch_(batch) {}

  static bool ended_unpaid(const Settlement& s) {
    return s.status == Status::FAILED || s.status == Status::ROLLED_BACK;
  }
  static std::string key_of(std::string_view client, std::string_view key) {
    return std::string(client).append("\n").append(key);
  }
  /// False if nothing that becomes known about it can matter to a later try.
  static bool matters_later(const Settlement& s);
  /// As they are now: also those that are not durable yet.
  std::vector<Try> tries_of(SettlementId first);
  /// All else that may pay the obligation of one that has ended.
  std::vector<Try> rivals_now(const Try& ended);
  /// Of a settlement that is open, there is nothing to look up.
  PastPayment past_of(const SettlementPtr& s, bool with_rivals = true);
  PastPayment past_for(ActionKind kind, const SettlementPtr& s);
  WasTold was_told(SettlementId id);
  /// Refuses a funding whose reference the account has already: the same money would count twice.
  std::optional<Refusal> funded_before(AccountId account, const std::string& reference);
  /// Refuses a funding whose reference is that of a payment from another house.
  std::optional<Refusal> arrived_before(const std::string& reference);
  /// As this batch leaves it: another refund of the same request may have changed it.
  SettlementPtr as_changed(const SettlementPtr& settlement) const;
  /// A settlement takes one step in a batch, because its row is written once. The database must also have its
  /// last step, because the decision may read the row. False: not in this batch.
  bool may_step(SettlementId id);
  /// The database does not have the last repayment of this collection yet.
  bool repaid_just_now(SettlementId collection) const;
  /// All of a list. Nothing: not in this batch, because one of them has taken a step in it.
  std::optional<std::vector<SettlementPtr>> recorded(const std::vector<SettlementId>& list);
  /// From the book if it is in flight, otherwise from the database.
  std::optional<SettlementPtr> recorded(SettlementId id);
  /// Calls `visit` with this batch, and with each earlier one that is not durable yet.
  void each_pending(const auto& visit) const {
    visit(std::as_const(batch_));
    for (const RequestBatch* earlier : not_durable_) visit(*earlier);
  }

  LedgerBook& book_;
  LedgerStore& store_;
  std::vector<const RequestBatch*> not_durable_;
  RequestBatch& batch_;
};

}  // namespace settled
