#include "domain/webhooks/client_event.hpp"

#include <algorithm>
#include <sstream>

namespace settled {
namespace {
bool fits_pattern(std::string_view type, std::string_view pattern) {
  return pattern == "*" || pattern.ends_with(".*") ? type.starts_with(pattern.substr(0, pattern.size() - 1))
                                                   : type == pattern;
}

/// Of a payment over operators or of a refund, whose money may go through several settlements.
std::string chain_event_type(const std::string& family, const SettlementEnd& end, bool paid) {
  const FlowRow& row = row_of(end.flow);
  if (paid && row.transit == ViaTransit::in) return {};
  if (paid) return family + (end.flow == Flow::operator_reversal ? ".refunded" : ".succeeded");
  const bool goes_on = row.transit == ViaTransit::out ? !end.booked_elsewhere : end.tried_elsewhere;
  return goes_on ? "" : family + ".failed";
}

std::string family_of(const FlowRow& row) {
  if (row.carrier == Carrier::banks) return "settlement";
  if (row.carrier == Carrier::treasury) return "payout";
  if (row.gives_back || row.follows_refund) return "refund";
  return row.flow == Flow::transfer || row.flow == Flow::to_another_house ? "transfer" : "payment";
}
}  // namespace

std::span<const std::string_view> client_event_types() {
  static constexpr auto all = std::to_array<std::string_view>({"payment.succeeded",
                                                               "payment.failed",
                                                               "payment.refunded",
                                                               "payment.reversed",
                                                               "payment.partial",
                                                               "refund.succeeded",
                                                               "refund.failed",
                                                               "refund.reversed",
                                                               "transfer.succeeded",
                                                               "transfer.failed",
                                                               "transfer.reversed",
                                                               "transfer.partial",
                                                               "payout.succeeded",
                                                               "payout.partial",
                                                               "payout.failed",
                                                               "payout.reversed",
                                                               "settlement.succeeded",
                                                               "settlement.failed",
                                                               "settlement.reversed",
                                                               "settlement.partial",
                                                               "bulk.approved",
                                                               "bulk.paused",
                                                               "bulk.stopped",
                                                               "bulk.finished",
                                                               "hub_settlement.reminder",
                                                               "hub_settlement.late",
                                                               "hub_settlement.quorum",
                                                               "hub_settlement.settled",
                                                               "hub_settlement.aborted",
                                                               "merchant.bank_account_changed",
                                                               "netting.booked",
                                                               "netting.changed"});
  return all;
}

bool is_event_pattern(std::string_view pattern) {
  return std::ranges::any_of(client_event_types(),
                             [&](std::string_view type) { return fits_pattern(type, pattern); });
}

std::vector<std::string> event_patterns_in(const std::string& list) {
  std::vector<std::string> patterns;
  std::istringstream parts(list);
  for (std::string one; std::getline(parts >> std::ws, one, ',');) patterns.push_back(one);
  return patterns;
}

bool EventChoice::takes(const LoggedEvent& one) const {
  return (parties.empty() || std::ranges::find_first_of(parties, one.parties) != parties.end()) &&
         std::ranges::any_of(
             types, [&](const std::string& pattern) { return fits_pattern(one.event.type, pattern); });
}

std::string client_event_type(const SettlementEnd& end) {
  if (end.flow == Flow::refund_reversal) return {};  // its refund has failed before
  if (row_of(end.flow).kind == OrderKind::own_transfer) return {};
  const auto family = family_of(row_of(end.flow));
  const bool paid = end.kind == "settlement.completed";
  // No client has asked for it, so only a credit is news.
  if (row_of(end.flow).comes_unasked && end.kind != "settlement.compensated" &&
      end.kind != "settlement.returned" && (!paid || end.flow == Flow::not_credited))
    return {};
  if (end.kind == "settlement.return_undone")
    return family + (end.all_back || end.some_back || end.some_unpaid ? ".partial" : ".succeeded");
  if (end.kind == "settlement.compensated") return family + ".reversed";
  if (end.kind == "settlement.returned") return family + (end.all_back ? ".reversed" : ".partial");
  if (family == "payment" || family == "refund") return chain_event_type(family, end, paid);
  if (family != "payout") return family + (paid ? ".succeeded" : ".failed");
  if (!end.ends_payout) return {};
  if (!end.some_paid) return "payout.failed";
  return end.some_unpaid || end.some_back ? "payout.partial" : "payout.succeeded";
}
}  // namespace settled
