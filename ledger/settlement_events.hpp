// The events of a settlement: their kinds, and their payloads as JSON. Clients, operators and auditors read
// them.
#pragma once
#include "domain/settlements/settlement.hpp"
#include "messages/settling.hpp"

#include <string>
#include <string_view>

namespace settled {

/// "settlement.completed".
std::string event_kind(Status status);
/// The way of a payment over operators, with its reasons (domain/wallets/payment_route.hpp).
inline constexpr std::string_view routed_event = "settlement.routed";
/// The rules against fraud that have fired: `explained` in domain/rules/risk.hpp.
inline constexpr std::string_view assessed_event = "settlement.assessed";

/// A new order, in the state that its first commit records.
std::string opened_payload(const Settlement& s);
/// One commit's steps; `steps` is a JSON array of states.
std::string advanced_payload(const Settlement& s, const AdvanceSettlement& step, const std::string& steps);
/// The order waits on, for another reason or longer.
std::string waiting_payload(const Settlement& s);
/// The order has waited, and is sent now or settled here.
std::string released_payload(const Settlement& s, Waiting waited_for);
std::string netted_payload(const Settlement& s, Waiting waited_for, JournalId netting);
/// Two people must decide on the order.
std::string review_payload(const Settlement& s);
/// The order has waited and FAILED.
std::string failed_payload(const Settlement& s);

}  // namespace settled
