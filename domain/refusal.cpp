#include "domain/refusal.hpp"

#include <array>
#include <stdexcept>

namespace settled {
namespace {
struct ErrcName {
  Errc code;
  std::string_view text;
  bool transient;
};
constexpr std::array names{
    ErrcName{Errc::ok, "ok", false},
    ErrcName{Errc::malformed_body, "malformed_body", false},
    ErrcName{Errc::unknown_field, "unknown_field", false},
    ErrcName{Errc::missing_field, "missing_field", false},
    ErrcName{Errc::wrong_type, "wrong_type", false},
    ErrcName{Errc::invalid_value, "invalid_value", false},
    ErrcName{Errc::amount_decimals, "amount_decimals", false},
    ErrcName{Errc::amount_overflow, "amount_overflow", false},
    ErrcName{Errc::amount_not_positive, "amount_not_positive", false},
    ErrcName{Errc::unknown_currency, "unknown_currency", false},
    ErrcName{Errc::currency_mismatch, "currency_mismatch", false},
    ErrcName{Errc::unknown_bank, "unknown_bank", false},
    ErrcName{Errc::unknown_account, "unknown_account", false},
    ErrcName{Errc::account_exists, "account_exists", false},
    ErrcName{Errc::account_closed, "account_closed", false},
    ErrcName{Errc::insufficient_funds, "insufficient_funds", false},
    ErrcName{Errc::idempotency_key_missing, "idempotency_key_missing", false},
    ErrcName{Errc::idempotency_mismatch, "idempotency_mismatch", false},
    ErrcName{Errc::idempotency_in_progress, "idempotency_in_progress", true},
    ErrcName{Errc::same_bank, "same_bank", false},
    ErrcName{Errc::not_found, "not_found", false},
    ErrcName{Errc::unauthorized, "unauthorized", false},
    ErrcName{Errc::method_not_allowed, "method_not_allowed", false},
    ErrcName{Errc::unsupported_media_type, "unsupported_media_type", false},
    ErrcName{Errc::body_too_large, "body_too_large", false},
    ErrcName{Errc::too_many_requests, "too_many_requests", true},
    ErrcName{Errc::overloaded, "overloaded", true},
    ErrcName{Errc::database_unavailable, "database_unavailable", true},
    ErrcName{Errc::internal, "internal", true},
    ErrcName{Errc::bank_refused, "bank_refused", false},
    ErrcName{Errc::expired, "expired", false},
    ErrcName{Errc::not_allowed_here, "not_allowed_here", false},
    ErrcName{Errc::shutting_down, "shutting_down", true},
    ErrcName{Errc::no_rail, "no_rail", false},
    ErrcName{Errc::illegal_transition, "illegal_transition", false},
    ErrcName{Errc::amount_below_min, "amount_below_min", false},
    ErrcName{Errc::amount_above_max, "amount_above_max", false},
    ErrcName{Errc::window_closed, "window_closed", false},
    ErrcName{Errc::date_past, "date_past", false},
    ErrcName{Errc::blocked_party, "blocked_party", false},
    ErrcName{Errc::cancelled, "cancelled", false},
    ErrcName{Errc::already_resolved, "already_resolved", false},
    ErrcName{Errc::same_person, "same_person", false},
    ErrcName{Errc::digest_mismatch, "digest_mismatch", false},
    ErrcName{Errc::resolved_not_executed, "resolved_not_executed", false},
    ErrcName{Errc::bank_suspended, "bank_suspended", false},
    ErrcName{Errc::netting_infeasible, "netting_infeasible", false},
    ErrcName{Errc::nothing_to_net, "nothing_to_net", false},
    ErrcName{Errc::search_too_long, "search_too_long", false},
    ErrcName{Errc::forbidden, "forbidden", false},
    ErrcName{Errc::obligation_exists, "obligation_exists", false},
    ErrcName{Errc::reference_exists, "reference_exists", false},
    ErrcName{Errc::already_held, "already_held", false},
    ErrcName{Errc::not_held, "not_held", false},
    ErrcName{Errc::risk_refused, "risk_refused", false},
    ErrcName{Errc::no_operator, "no_operator", false},
    ErrcName{Errc::file_refused, "file_refused", false},
    ErrcName{Errc::hub_mismatch, "hub_mismatch", false},
    ErrcName{Errc::operator_funds, "operator_funds", false},
    ErrcName{Errc::booked_elsewhere, "booked_elsewhere", false},
    ErrcName{Errc::peer_unavailable, "peer_unavailable", true},
    ErrcName{Errc::connector_exists, "connector_exists", false},
    ErrcName{Errc::connector_in_use, "connector_in_use", false},
    ErrcName{Errc::archived, "archived", false},
    ErrcName{Errc::no_owner, "no_owner", true},
    ErrcName{Errc::owner_lost, "owner_lost", true},
    ErrcName{Errc::changed_meanwhile, "changed_meanwhile", false},
    ErrcName{Errc::unbalanced, "unbalanced", false},
    ErrcName{Errc::period_closed, "period_closed", false},
    ErrcName{Errc::cover_short, "cover_short", false},
    ErrcName{Errc::chart_gap, "chart_gap", false},
    ErrcName{Errc::account_unavailable, "account_unavailable", false},
    ErrcName{Errc::still_working, "still_working", true},
    ErrcName{Errc::rejected_in_review, "rejected_in_review", false},
    ErrcName{Errc::invitation_invalid, "invitation_invalid", false},
    ErrcName{Errc::passkey_refused, "passkey_refused", false},
    ErrcName{Errc::wrong_code, "wrong_code", false},
    ErrcName{Errc::sent_twice, "sent_twice", false},
};
constexpr bool in_order() {
  for (std::size_t i = 0; i < names.size(); ++i)
    if (static_cast<std::size_t>(names[i].code) != i) return false;
  return true;
}
static_assert(in_order(), "the table is indexed by the code");
}  // namespace

std::string_view to_string(Errc e) { return names.at(static_cast<std::size_t>(e)).text; }

std::optional<Errc> errc_from(std::string_view text) {
  for (const ErrcName& n : names)
    if (n.text == text) return n.code;
  return std::nullopt;
}

bool transient(Errc e) { return names.at(static_cast<std::size_t>(e)).transient; }

void ensure(bool holds, std::string_view what) {
  if (!holds) throw std::logic_error("invariant broken: " + std::string(what));
}
}  // namespace settled
