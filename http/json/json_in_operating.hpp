// What operators send: reasons, verdicts, approvals, changes of accounts, banks and calendars, obligations to
// net. Everything that is wrong with a body is told at once.
#pragma once
#include "domain/nettings/netting_run.hpp"
#include "domain/rules/rules.hpp"
#include "domain/settlements/action.hpp"
#include "domain/settlements/netting.hpp"
#include "http/json/json_in.hpp"
#include "messages/operating.hpp"

namespace settled {

/// What one person asks for; `kind` decides which fields there are.
struct ProposalIn {
  std::string verdict, reason, bank_reference;
};
ProposalIn proposal_rows(Body& in, ActionKind kind);
template <ActionKind kind>
ProposalIn proposal_body(Body& in) {
  return proposal_rows(in, kind);
}
/// {"reason": …} of a cancellation or of a break that is closed.
std::string reason_body(Body& in);
/// The reason why a client cancels its own order. It may give none, and send no body.
std::string cancellation_body(Body& in);
Parsed<std::string> parse_cancellation(std::string& body);
/// {"text": …} about a break, an incident or a shift.
std::string note_body(Body& in);
/// {"digest": 64 hex digits}.
Digest approval_body(Body& in);
Digest read_digest(Body& in, Text allowed);

/// Amounts are still text: their currency is the account's.
struct AccountChangeIn {
  std::string status;  // "open", "closed" or empty
  std::optional<std::string> floor;
  std::optional<int> tier;
  bool low_given = false, high_given = false;
  std::optional<std::string> low, high;    // given and nothing: no threshold
  std::optional<std::string> external_id;  // empty: none
};
AccountChangeIn account_change_body(Body& in);

Parsed<BankProfile> parse_bank(std::string& body, std::string bic);
Parsed<BankProfile> parse_bank_profile(std::string& body, std::string bic);
/// Only the form is checked here. The intake checks the rest: overlaps, zones, days that do not exist.
Parsed<WindowDefinition> parse_window(std::string& body, std::string name);
Parsed<Calendar> parse_calendar(std::string& body, std::string name);
/// A holiday on one day.
HolidayRule holiday_body(Body& in);

inline constexpr std::size_t netting_banks_max = 1'000;
struct NettingIn {
  std::vector<Obligation> obligations;
  std::optional<NettingWindow> window;  // instead of them
  bool dry_run = false;
  std::vector<std::string> without;  // of a dry run: compare with these banks left out
  bool partial = false, fair_order = true, decided_on_default = false;
  SettlementBank bank = {};

  bool is_run() const { return partial || decided_on_default || bank.message != NettingMessage::none; }
};
NettingIn netting_body(Body& in);
std::vector<std::string> distinct_bics(Body& in, const std::string& name, const std::vector<JsonValue>& list);

/// A body that says nothing: absent, or an object without fields. What is wrong otherwise.
std::vector<Refusal> check_no_body(std::string& body);

}  // namespace settled
