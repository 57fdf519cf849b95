// The kinds of reasons why an order is not sent. ledger/checks/order_checks.cpp says when each one applies.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <algorithm>
#include <span>

namespace settled {

/// The comments name the subjects. If an order with several reasons is rejected, the kind that stands first
/// here gives the failure code.
enum class ReasonKind : std::uint8_t {
  fraud_rule,                 // the rule's name
  sanctions_match,            // ListHit::subject
  beneficiary_refused,        // the payment that a bank has refused
  merchant_reserve,           // the merchant's wallet
  daily_limit,                // the participant in whose name a client of the institution acts
  beneficiary_changed,        // the payout's owner
  participant_limit,          // the participant
  unspecified,                // none: another release has written a reason that this one does not know
  possible_duplicate,         // the earlier payment
  repeats_refused,            // the earlier payment
  treasury_transfer,          // what needs the approval: refill, daily_limit, open_break or account_number
  return_from_suspense,       // the incoming payment
  maybe_paid_before_restore,  // none
  awaits_statement,           // none
  recovery,                   // the paused connector, if there is one
  window_closed,              // the method
  next_turn,                  // none
  netting_unresolved,         // the obligation
  account_frozen,             // the account
  bank_suspended,             // its BIC
  awaits_funds,               // the account
  bank_busy,                  // the connector
  bank_unavailable,           // the connector
  retry_later,                // the connector
  // An order does not wait for the following kinds. It is refused, or it fails.
  paid_before_restore,
  stopped,
  no_route,
  account_closed,
  refund_to_listed_party,
  sale_in_dispute,
  fraud_refusal,
  insufficient_funds,
  sender_limit,
  receiver_limit,
  treasury_rule,
  count
};

struct ReasonRow {
  enum EndedBy : std::uint8_t { nobody, runtime, approvers, participant };
  /// What a participant sees: nothing, a sentence that does not give the reason away, or all of it.
  enum Shown : std::uint8_t { hidden, sentence, all };

  ReasonKind kind;
  std::string_view name;  // It is stored, and the API shows it.
  EndedBy ended_by = nobody;
  Waiting waiting = Waiting::no;  // The API's `waiting.for`. Every review is shown as `compliance`.
  Shown shown = hidden;
  bool expires = false;  // The order does not wait for this beyond its `next_cut_off`.
  Errc after_rejection = Errc::rejected_in_review;
};

inline constexpr auto reason_rows = [] {
  using enum ReasonKind;
  using enum ReasonRow::EndedBy;
  using enum ReasonRow::Shown;
  constexpr Waiting review = Waiting::compliance, window = Waiting::window, bank = Waiting::bank;
  return std::to_array<ReasonRow>({
      {fraud_rule, "fraud_rule", approvers, review, hidden, true, Errc::risk_refused},
      {sanctions_match, "sanctions_match", approvers, review, hidden, false, Errc::blocked_party},
      {beneficiary_refused, "beneficiary_refused", approvers, review, hidden, false, Errc::blocked_party},
      {merchant_reserve, "merchant_reserve", approvers, review, hidden, false, Errc::insufficient_funds},
      {daily_limit, "daily_limit", approvers, review, hidden, false, Errc::risk_refused},
      {beneficiary_changed, "beneficiary_changed", approvers, review, hidden, false, Errc::risk_refused},
      {participant_limit, "participant_limit", participant, review, all, false, Errc::risk_refused},
      {unspecified, "unspecified", approvers, review, hidden, false, Errc::blocked_party},
      {possible_duplicate, "possible_duplicate", approvers, review},
      {repeats_refused, "repeats_refused", approvers, review},
      {treasury_transfer, "treasury_transfer", approvers, review, hidden, false, Errc::cancelled},
      {return_from_suspense, "return_from_suspense", approvers, review},
      {maybe_paid_before_restore, "maybe_paid_before_restore", approvers, review},
      {awaits_statement, "awaits_statement", runtime, window},
      {recovery, "recovery", runtime, window, all},
      {window_closed, "window_closed", runtime, window, all},
      {next_turn, "next_turn", runtime, window},
      {netting_unresolved, "netting_unresolved", runtime, window, sentence},
      {account_frozen, "account_frozen", runtime, window, sentence},
      {bank_suspended, "bank_suspended", runtime, window, all},
      {awaits_funds, "awaits_funds", runtime, Waiting::liquidity, hidden, true},
      {bank_busy, "bank_busy", runtime, bank, hidden, true},
      {bank_unavailable, "bank_unavailable", runtime, bank, hidden, true},
      {retry_later, "retry_later", runtime, bank, hidden, true},
      {paid_before_restore, "paid_before_restore"},
      {stopped, "stopped"},
      {no_route, "no_route"},
      {account_closed, "account_closed"},
      {refund_to_listed_party, "refund_to_listed_party"},
      {sale_in_dispute, "sale_in_dispute"},
      {fraud_refusal, "fraud_refusal"},
      {insufficient_funds, "insufficient_funds"},
      {sender_limit, "sender_limit"},
      {receiver_limit, "receiver_limit"},
      {treasury_rule, "treasury_rule"},
  });
}();
constexpr const ReasonRow& row_of(ReasonKind kind) { return reason_rows.at(static_cast<std::size_t>(kind)); }
static_assert(reason_rows.size() == static_cast<std::size_t>(ReasonKind::count) &&
                  std::ranges::all_of(reason_rows, [](const auto& row) { return &row_of(row.kind) == &row; }),
              "each kind has its row, in the order of the enumeration");

/// Returns the JSON array that the database stores, or an empty text if there are no reasons.
std::string stored_form_of(const Reasons& reasons);
Reasons stored_reasons(std::string_view json);

/// Returns a reason for which no order is refused, so that it needs only a sentence.
inline FoundReason found_reason(ReasonKind kind, std::string subject, Text sentence) {
  return {{kind, std::move(subject)}, {Errc::ok, "", std::move(sentence)}};
}
inline FoundReason closed_window(const SettlementOrder& order, Text sentence) {
  return found_reason(ReasonKind::window_closed, std::string(to_string(order.method)), std::move(sentence));
}
/// Returns the sentences of all these reasons as one text.
Text sentence_of(const FoundReasons& found);
/// Records what an order waits for, or with no reasons that it does not wait. The first reason gives
/// `waiting`. REQUIRES: the order has its new status.
void set_reasons(Settlement& s, const FoundReasons& found);

/// Returns the first reason of this kind, or null.
const Reason* find_reason(std::span<const Reason> reasons, ReasonKind kind);
inline bool waits_only_for(const Settlement& s, ReasonKind kind) {
  return s.reasons.size() == 1 && s.reasons.front().kind == kind;
}
/// Returns the time at which a waiting order fails, or 0 if it waits as long as it takes.
Micros expiry_of(const Settlement& s);
/// REQUIRES: there is a reason.
Errc code_after_rejection(const Reasons& reasons);

}  // namespace settled
