// A refusal: which rule said no, about which field, and a sentence for the client.
#pragma once
#include "domain/input.hpp"
#include "text/text.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace settled {

/// Why a request was refused. The names are stored with failed settlements and sent as `code` in
/// problem+json. So append only: never renumber, never reuse. http/problem.cpp gives each its HTTP status and
/// title.
enum class Errc : std::uint8_t {
  ok = 0,
  malformed_body = 1,  // not JSON, not UTF-8, a key given twice, or nested too deep
  unknown_field = 2,
  missing_field = 3,
  wrong_type = 4,
  invalid_value = 5,    // the right form, but not an allowed value
  amount_decimals = 6,  // more decimals than the currency has
  amount_overflow = 7,
  amount_not_positive = 8,
  unknown_currency = 9,
  currency_mismatch = 10,
  unknown_bank = 11,  // we have no account for this bank in this currency
  unknown_account = 12,
  account_exists = 13,
  account_closed = 14,
  insufficient_funds = 15,
  idempotency_key_missing = 16,
  idempotency_mismatch = 17,
  idempotency_in_progress = 18,
  same_bank = 19,
  not_found = 20,
  unauthorized = 21,
  method_not_allowed = 22,
  unsupported_media_type = 23,
  body_too_large = 24,
  too_many_requests = 25,
  overloaded = 26,
  database_unavailable = 27,
  internal = 28,
  bank_refused = 29,      // the bank refused the payment; its reason is in the detail
  expired = 30,           // the bank did not take the payment before the cut-off or the time limit
  not_allowed_here = 31,  // reserved: a route for development, called in production
  shutting_down = 32,
  no_rail = 33,  // no connector serves this bank with this method
  illegal_transition = 34,
  amount_below_min = 35,       // below the smallest amount that the currency allows
  amount_above_max = 36,       // above the largest amount that the currency allows
  window_closed = 37,          // the settlement window is closed, and the order does not wait
  date_past = 38,              // the settlement date is in the past
  blocked_party = 39,          // a party is blocked; for an order, two people have confirmed it
  cancelled = 40,              // the client cancelled the order before money was held
  already_resolved = 41,       // the case is closed: there is nothing left to decide
  same_person = 42,            // the person who proposed a decision cannot approve it
  digest_mismatch = 43,        // the approved text is not the text that was shown
  resolved_not_executed = 44,  // two people decided that the bank has not paid
  bank_suspended = 45,         // a bank of the order is suspended
  netting_infeasible = 46,     // a participant lacks liquidity, or would go beyond its cap
  nothing_to_net = 47,         // no waiting order matches the selection
  search_too_long = 48,        // the filters of a list leave too many rows to read
  forbidden = 49,              // the client may not do this, or not with this bank
  obligation_exists = 50,      // the obligation has a payment that is open or was made
  reference_exists = 51,       // the account was funded with this reference
  already_held = 52,           // people hold this connector already
  not_held = 53,               // nobody holds this connector
  risk_refused = 54,           // a rule against fraud refused the payment
  no_operator = 55,            // no operator can take this payment, and each one is named with its reason
  file_refused = 56,           // a file has errors, and they are listed
  hub_mismatch = 57,           // what a participant says of a settlement is not what the hub says
  operator_funds = 58,         // our own account at the operator cannot pay it, or not for this participant
  booked_elsewhere = 59,       // two people have taken its money out of transit
  peer_unavailable = 60,       // a bank or a store that the request needs has not answered as it should
  connector_exists = 61,       // the name is taken
  connector_in_use = 62,       // payments or the configuration need it
  archived = 63,               // it has left the database
  no_owner = 64,               // this node reaches no owner of the ledger
  owner_lost = 65,             // during the request
  changed_meanwhile = 66,
  unbalanced = 67,  // debits and credits differ
  period_closed = 68,
  cover_short = 69,          // customers' money would not be covered, or no statement shows that it is
  chart_gap = 70,            // the chart has no number for an account
  account_unavailable = 71,  // it is frozen, which only the house may learn
  still_working = 72,        // a long piece of work has outlasted its request, and goes on
  rejected_in_review = 73,   // two people rejected the order, for a reason that has no code of its own
  invitation_invalid = 74,   // it is unknown, was used or has expired
  passkey_refused = 75,
  wrong_code = 76,  // that a new person reads out to the approver
  sent_twice = 77,  // a form whose first answer had a secret, which is not shown again
};
std::string_view to_string(Errc e);
std::optional<Errc> errc_from(std::string_view text);
/// True if the same request, unchanged, may succeed later.
bool transient(Errc e);

struct Refusal {
  Errc code = Errc::ok;  // ok: not refused
  std::string field;     // JSON pointer or column ("/amount"); empty if no single field is wrong
  Text detail;           // what is wrong, with the value
  Text allowed = {};     // the allowed values or their form; may be empty
};

/// The same refusal, about this field.
inline Refusal about_field(std::string field, Refusal refusal) {
  refusal.field = std::move(field);
  return refusal;
}

/// A value, or the refusal that explains why there is none.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : v_(std::move(value)) {}
  Result(Refusal refusal) : v_(std::move(refusal)) {}
  explicit operator bool() const { return v_.index() == 0; }
  T& operator*() { return std::get<0>(v_); }
  const T& operator*() const { return std::get<0>(v_); }
  T* operator->() { return &std::get<0>(v_); }
  const T* operator->() const { return &std::get<0>(v_); }
  const Refusal& refusal() const { return std::get<1>(v_); }
  Refusal& refusal() { return std::get<1>(v_); }

 private:
  std::variant<T, Refusal> v_;
};

/// Throws if `holds` is false: an invariant of our own code is broken. This stops the actor before money
/// moves, in release builds too.
void ensure(bool holds, std::string_view what);

}  // namespace settled
