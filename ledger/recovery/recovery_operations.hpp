// What two people decide about the list of a recovery, and its sign-off. Each is carried out in one commit.
#pragma once
#include "domain/recovery/lost_item.hpp"
#include "ledger/commit/batch_view.hpp"
#include "messages/recovery.hpp"

namespace settled {

class RecoveryOperations : BatchView {
 public:
  /// `facts_of` reads what the database knows about a break.
  RecoveryOperations(const BatchView& view, std::function<BreakFacts(BreakId)> facts_of)
      : BatchView(view), facts_of_(std::move(facts_of)) {}

  /// REQUIRES: the batch is empty and all earlier ones are durable, so that the list is current.
  RecoveryDecided decide(const DecideRecord& approval);

 private:
  struct Booking {
    const LostItem* line;
    AccountId to;  // An empty account stands for suspense.
    BreakFacts facts;
  };

  std::optional<Refusal> cannot_sign_off(const Record& request) const;
  /// The payments depend on one another's money, so those that fail are tried again while any other succeeds.
  void carry_out(std::vector<const LostItem*> transfers, std::vector<Booking> bookings);
  std::optional<Refusal> replay(const LostItem& transfer);
  std::optional<Refusal> book(const Booking& booking);
  void cancel(SettlementId id);
  /// Freezes the sums that customers still owe, and removes all holds.
  void sign_off();
  void note_skipped(const Record& decision);

  std::function<BreakFacts(BreakId)> facts_of_;
  LostItems list_;
  Record decided_;
  RecoveryDecided answer_;
  std::set<std::string> done_;
  std::map<std::string, Text> skipped_;
  std::unordered_map<SettlementId, SettlementPtr> replayed_;  // by the id that the transfer had
};

}  // namespace settled
