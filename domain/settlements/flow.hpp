// Flows: the ways in which money can move. Each settlement stores its flow, and the table says what follows
// from it. States, holds, proofs and recovery are the same for all. ledger/kinds/ has a file for each flow,
// which finds its accounts.
//
//   collection ── paid ──► payout ── not paid ──► reversal ── not paid ──► reversal …
//        └─ paid after we gave it up ──► reversal
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace settled {

enum class Flow : std::uint8_t {
  between_banks,     // the payer's vostro is debited, and our nostro pays the payee's bank
  bank_collection,   // the payer's bank takes the money from its customer, and it goes into transit
  bank_payout,       // pays it on to the payee's bank
  bank_reversal,     // gives back to the payer's bank what could not be paid on
  transfer,          // between two accounts of this ledger
  refund,            // gives back a transfer, or a part of it
  to_another_house,  // a transfer to a number that has no wallet here, over a payment scheme
  collection,        // from a wallet at an operator to an account of this ledger
  late_collection,   // a collection that the customer paid after we gave it up: its money goes into transit
  repayment,         // gives back a collection, or a part of it
  disbursement,      // from an account of this ledger to a wallet at an operator
  operator_collection,  // the first leg of a payment between two wallets at operators: into transit
  operator_payout,      // its second leg
  operator_reversal,    // gives back to a wallet at an operator what is in transit
  payout_slice,         // from an account of this ledger to an account at a bank: a payout, or a part of one
  refund_collection,    // gives back a payment between two wallets at operators: its payee pays into transit
  refund_payout,        // takes that on to the first payer
  refund_reversal,      // gives it back to the payee, who has approved it after we gave it up
  own_transfer,         // from one account of the house at a bank to another (domain/books/own_transfer.hpp)
  own_outside,          // the same, but people have made it at the bank
  from_another_house,   // another house pays one of our wallets, over a payment scheme
  not_credited,         // the same, but no wallet may have the money: it is in suspense
};

/// What the API and the events call a settlement. Several flows share one kind.
enum class OrderKind : std::uint8_t {
  settlement,
  transfer,
  refund,
  collection,
  payout,
  reversal,
  repayment,
  own_transfer
};

/// What carries the money.
enum class Carrier : std::uint8_t {
  ledger,     // one commit settles it
  banks,      // in settlement windows, over the first connector that fits
  operators,  // day and night; the ledger chooses operator and connector (domain/wallets/payment_route.hpp)
  treasury,   // in settlement windows; the ledger chooses our bank and account (ledger/checks/slicer.hpp)
  people,     // it has happened outside, and one commit records it
};

/// What a settlement does with the transit account.
enum class ViaTransit : std::uint8_t { no, in, out };

struct FlowRow {
  Flow flow;
  std::string_view name;  // in the database
  OrderKind kind;
  Carrier carrier;
  ViaTransit transit = ViaTransit::no;
  /// A client orders it for an obligation, which is paid once. It can be sent again when it has ended unpaid.
  bool pays_obligation = false;
  /// Its parent is the payment that it gives back. That payment has passed the limits and the rules.
  bool gives_back = false;
  /// It follows one that gives back. Clients know them together as one refund.
  bool follows_refund = false;
  /// After a refusal another connector may take it. Clients know a refund or a transfer as one settlement, so
  /// these end with their first refusal.
  bool tries_elsewhere = false;
  /// Its payee is a customer of a bank. So its message is a customer transfer, and a bank's refusal for
  /// compliance holds the other payments to that account.
  bool pays_beneficiary = false;
  /// Its review has a time limit only if a rule sets one. It gets a cut-off when it is released.
  bool review_outlasts_window = false;
  /// It is a part of a payout: clients know the whole, and one that has failed can be replayed.
  bool is_slice = false;
  /// Its payer has begun it at another house. We send nothing, and only ask how it has ended.
  bool comes_unasked = false;
  /// The flow of the settlement that its end opens.
  std::optional<Flow> if_paid = {}, if_unpaid = {};
  /// In place of `if_paid`, if it was paid after we gave it up. Its client knows it as failed, and may have
  /// paid in another way since.
  std::optional<Flow> if_paid_late = {};
};

inline constexpr auto flow_rows = std::array{
    FlowRow{.flow = Flow::between_banks,
            .name = "between_banks",
            .kind = OrderKind::settlement,
            .carrier = Carrier::banks,
            .pays_obligation = true},
    FlowRow{.flow = Flow::bank_collection,
            .name = "bank_collection",
            .kind = OrderKind::collection,
            .carrier = Carrier::banks,
            .transit = ViaTransit::in,
            .pays_obligation = true,
            .if_paid = Flow::bank_payout,
            .if_paid_late = Flow::bank_reversal},
    FlowRow{.flow = Flow::bank_payout,
            .name = "bank_payout",
            .kind = OrderKind::payout,
            .carrier = Carrier::banks,
            .transit = ViaTransit::out,
            .if_unpaid = Flow::bank_reversal},
    FlowRow{.flow = Flow::bank_reversal,
            .name = "bank_reversal",
            .kind = OrderKind::reversal,
            .carrier = Carrier::banks,
            .transit = ViaTransit::out,
            .if_unpaid = Flow::bank_reversal},
    FlowRow{
        .flow = Flow::transfer, .name = "transfer", .kind = OrderKind::transfer, .carrier = Carrier::ledger},
    FlowRow{.flow = Flow::refund,
            .name = "refund",
            .kind = OrderKind::refund,
            .carrier = Carrier::ledger,
            .gives_back = true},
    FlowRow{.flow = Flow::to_another_house,
            .name = "to_another_house",
            .kind = OrderKind::payout,
            .carrier = Carrier::operators},
    FlowRow{.flow = Flow::collection,
            .name = "collection",
            .kind = OrderKind::collection,
            .carrier = Carrier::operators,
            .tries_elsewhere = true},
    FlowRow{.flow = Flow::late_collection,
            .name = "late_collection",
            .kind = OrderKind::collection,
            .carrier = Carrier::operators,
            .transit = ViaTransit::in,
            .if_paid = Flow::operator_reversal},
    FlowRow{.flow = Flow::repayment,
            .name = "repayment",
            .kind = OrderKind::repayment,
            .carrier = Carrier::operators,
            .gives_back = true},
    FlowRow{.flow = Flow::disbursement,
            .name = "disbursement",
            .kind = OrderKind::payout,
            .carrier = Carrier::operators,
            .tries_elsewhere = true},
    FlowRow{.flow = Flow::operator_collection,
            .name = "operator_collection",
            .kind = OrderKind::collection,
            .carrier = Carrier::operators,
            .transit = ViaTransit::in,
            .tries_elsewhere = true,
            .if_paid = Flow::operator_payout,
            .if_paid_late = Flow::operator_reversal},
    FlowRow{.flow = Flow::operator_payout,
            .name = "operator_payout",
            .kind = OrderKind::payout,
            .carrier = Carrier::operators,
            .transit = ViaTransit::out,
            .tries_elsewhere = true,
            .if_unpaid = Flow::operator_reversal},
    FlowRow{.flow = Flow::operator_reversal,
            .name = "operator_reversal",
            .kind = OrderKind::reversal,
            .carrier = Carrier::operators,
            .transit = ViaTransit::out,
            .tries_elsewhere = true,
            .if_unpaid = Flow::operator_reversal},
    FlowRow{.flow = Flow::payout_slice,
            .name = "payout_slice",
            .kind = OrderKind::payout,
            .carrier = Carrier::treasury,
            .tries_elsewhere = true,
            .pays_beneficiary = true,
            .review_outlasts_window = true,
            .is_slice = true},
    FlowRow{.flow = Flow::refund_collection,
            .name = "refund_collection",
            .kind = OrderKind::collection,
            .carrier = Carrier::operators,
            .transit = ViaTransit::in,
            .gives_back = true,
            .if_paid = Flow::refund_payout,
            .if_paid_late = Flow::refund_reversal},
    FlowRow{.flow = Flow::refund_payout,
            .name = "refund_payout",
            .kind = OrderKind::reversal,
            .carrier = Carrier::operators,
            .transit = ViaTransit::out,
            .follows_refund = true,
            .tries_elsewhere = true,
            .if_unpaid = Flow::refund_payout},
    FlowRow{.flow = Flow::refund_reversal,
            .name = "refund_reversal",
            .kind = OrderKind::reversal,
            .carrier = Carrier::operators,
            .transit = ViaTransit::out,
            .follows_refund = true,
            .tries_elsewhere = true,
            .if_unpaid = Flow::refund_reversal},
    FlowRow{.flow = Flow::own_transfer,
            .name = "own_transfer",
            .kind = OrderKind::own_transfer,
            .carrier = Carrier::treasury,
            .pays_beneficiary = true,
            .review_outlasts_window = true},
    FlowRow{.flow = Flow::own_outside,
            .name = "own_outside",
            .kind = OrderKind::own_transfer,
            .carrier = Carrier::people},
    FlowRow{.flow = Flow::from_another_house,
            .name = "from_another_house",
            .kind = OrderKind::collection,
            .carrier = Carrier::operators,
            .comes_unasked = true},
    FlowRow{.flow = Flow::not_credited,
            .name = "not_credited",
            .kind = OrderKind::collection,
            .carrier = Carrier::operators,
            .comes_unasked = true},

};

constexpr const FlowRow& row_of(Flow flow) { return flow_rows.at(static_cast<std::size_t>(flow)); }
constexpr std::string_view to_string(Flow flow) { return row_of(flow).name; }
std::optional<Flow> flow_from(std::string_view name);
std::string_view to_string(OrderKind kind);

/// The flows of which `wanted(row)` is true.
template <class Wanted>
std::vector<Flow> flows_where(Wanted wanted) {
  std::vector<Flow> flows;
  for (const FlowRow& row : flow_rows)
    if (wanted(row)) flows.push_back(row.flow);
  return flows;
}

}  // namespace settled
