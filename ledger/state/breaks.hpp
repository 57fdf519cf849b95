// Open breaks: disagreements between our ledger and a bank, and payments that are in doubt for too long. A
// subject has at most one open break of each kind.
#pragma once
#include "domain/reconciliation/consequences.hpp"
#include "ledger/commit/ledger_store.hpp"
#include "ledger/state/ledger_core.hpp"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace settled {

class Breaks {
 public:
  // Kinds, as the database and the API name them.
  static constexpr const char* unknown_outcome = "unknown_outcome";  // in doubt or in process for too long
  static constexpr const char* late_success = "late_success";        // the bank paid what has ended here
  static constexpr const char* late_refusal = "late_refusal";        // the bank did not pay what is COMPLETED
  static constexpr const char* failure_ahead = "failure_ahead";      // the order will soon expire
  static constexpr const char* contradiction = "contradiction";      // "not found" after "accepted"
  static constexpr const char* stuck_in_transit = "stuck_in_transit";  // collected money arrives nowhere
  static constexpr const char* no_verdict = "no_verdict";  // a customer may have paid what we gave up
  /// Two amounts under one reference at the hub. A notice has no id: that of the break stands for it.
  static constexpr const char* notice_conflict = "notice_conflict";

  static constexpr const char* faulty_file = "faulty_file";  // a bank's file, or a line of it, cannot be used
  static constexpr const char* bank_notice = "bank_notice";  // it has frozen a payment, or refused our recall
  static constexpr const char* payer_owes = "payer_owes";  // a loss in suspense, since another try came back
  static constexpr const char* not_arrived = "not_arrived";    // an own transfer is overdue
  static constexpr const char* not_credited = "not_credited";  // money of another house waits in suspense
  static constexpr std::array<std::string_view, 21> kinds{unknown_outcome,
                                                          late_success,
                                                          late_refusal,
                                                          failure_ahead,
                                                          contradiction,
                                                          stuck_in_transit,
                                                          no_verdict,
                                                          notice_conflict,
                                                          faulty_file,
                                                          difference::unknown_to_us,
                                                          difference::not_at_bank,
                                                          difference::amount_differs,
                                                          difference::paid_twice,
                                                          difference::returned,
                                                          difference::bank_charge,
                                                          difference::opening_differs,
                                                          difference::unexplained,
                                                          bank_notice,
                                                          payer_owes,
                                                          not_arrived,
                                                          not_credited};
  /// True if closing it decides who has the money, or who bears a loss.
  static bool about_money(std::string_view kind) {
    return kind == late_success || kind == late_refusal || kind == stuck_in_transit || kind == no_verdict ||
           kind == difference::returned || kind == payer_owes || kind == not_arrived || kind == not_credited;
  }

  /// A loss at a bank that no payment explains. It may be a credit that the bank has taken back, of which a
  /// customer has the money. Only the bank knows, so production proposes no booking.
  static bool has_no_bearer(const BreakSubject& subject) {
    const auto& difference = subject.difference;
    return difference.posting < 0 && !difference.payment && !difference.book_to;
  }

  /// For a request about a break that is closed, or never was.
  static Refusal not_open(BreakId id);

  explicit Breaks(const std::vector<OpenBreak>& known) {
    for (const OpenBreak& b : known) keep(b);
  }

  std::size_t size() const { return open_.size(); }
  std::size_t count(std::string_view kind) const;
  std::optional<OpenBreak> find(BreakId id) const;
  /// A participant's reference has one open notice_conflict, however many notices use it.
  bool has_conflict(const std::string& participant, const std::string& reference) const;
  /// True if the bank shows more on this account of ours than the books, and a break says so.
  bool has_unbooked_credit(AccountId account, std::optional<std::int64_t> amount = {}) const;
  /// What the bank shows less on it, break by break.
  std::vector<std::int64_t> unbooked_debits(AccountId account) const;
  std::vector<Uuid> subjects_of(const char* kind) const;
  const BreakId* find(const char* kind, const Uuid& subject) const;
  const BreakId* find(const char* kind, SettlementId settlement) const { return find(kind, settlement.uuid); }
  bool contains(const BreakId& id) const { return keys_.contains(id); }
  /// The subjects of the open breaks of this kind that name the settlement.
  std::vector<Uuid> subjects_with(const char* kind, SettlementId settlement) const;
  /// Returns a sale of this wallet whose reversal is a break that was opened at `since` or later, or none.
  SettlementId disputed_sale(AccountId wallet, Micros since) const;

  /// Does nothing if the subject has an open break of this kind.
  void open(BreakId id, std::string kind, BreakSubject subject, std::string detail, Micros at,
            LedgerCore& core, LedgerBatch& batch);
  /// REQUIRES: contains(id).
  void close(BreakId id, const std::string& by, const std::string& reason, Micros at, LedgerCore& core,
             LedgerBatch& batch);
  /// REQUIRES: contains(id).
  void note(BreakId id, const std::string& by, const std::string& text, Micros at, LedgerCore& core,
            LedgerBatch& batch) const;

 private:
  using Open = std::map<std::pair<std::string, Uuid>, OpenBreak>;
  Open::const_iterator place_of(BreakId id) const;

  /// False if the subject has an open break of this kind.
  bool keep(const OpenBreak& one);

  Open open_;
  std::map<BreakId, Open::key_type> keys_;
};

}  // namespace settled
