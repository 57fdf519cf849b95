// What operators send: reasons, verdicts, approvals, changes of accounts, banks and calendars, obligations to
// net. Everything that is wrong with a body is told at once.
#pragma once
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
Parsed<ProposalIn> parse_proposal(std::string& body, ActionKind kind);
/// {"reason": …} of a cancellation or of a break that is closed.
Parsed<std::string> parse_reason(std::string& body);
/// The reason why a client cancels its own order. It may give none, and send no body.
Parsed<std::string> parse_cancellation(std::string& body);
/// {"text": …} about a break, an incident or a shift.
Parsed<std::string> parse_note(std::string& body);
/// {"digest": 64 hex digits}.
Parsed<Digest> parse_approval(std::string& body);

/// Amounts are still text: their currency is the account's.
struct AccountChangeIn {
  std::string status;  // "open", "closed" or empty
  std::optional<std::string> floor;
  std::optional<int> tier;
  bool low_given = false, high_given = false;
  std::optional<std::string> low, high;    // given and nothing: no threshold
  std::optional<std::string> external_id;  // empty: none
};
Parsed<AccountChangeIn> parse_account_change(std::string& body);

Parsed<BankProfile> parse_bank(std::string& body, std::string bic);
Parsed<BankProfile> parse_bank_profile(std::string& body, std::string bic);
/// Only the form is checked here. The intake checks the rest: overlaps, zones, days that do not exist.
Parsed<WindowDefinition> parse_window(std::string& body, std::string name);
Parsed<Calendar> parse_calendar(std::string& body, std::string name);
/// A holiday on one day.
Parsed<HolidayRule> parse_holiday(std::string& body);

inline constexpr std::size_t netting_banks_max = 1'000;
struct NettingIn {
  std::vector<Obligation> obligations;
  std::optional<NettingWindow> window;  // instead of them
  bool dry_run = false;
  std::vector<std::string> without;  // of a dry run: compare with these banks left out
};
Parsed<NettingIn> parse_netting(std::string& body);

/// A body that says nothing: absent, or an object without fields. What is wrong otherwise.
std::vector<Refusal> check_no_body(std::string& body);

}  // namespace settled
