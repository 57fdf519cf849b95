#include "domain/settlements/flow.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::array<std::string_view, 8> kind_names{"settlement", "transfer", "refund",    "collection",
                                                     "payout",     "reversal", "repayment", "own_transfer"};

constexpr bool takes_out(std::optional<Flow> flow) {
  return flow && row_of(*flow).transit == ViaTransit::out;
}

static_assert(std::ranges::all_of(flow_rows, [](const FlowRow& row) { return &row_of(row.flow) == &row; }),
              "the rows are in the order of the enumeration");
static_assert(std::ranges::all_of(flow_rows,
                                  [](const FlowRow& row) {
                                    return (row.transit != ViaTransit::in || takes_out(row.if_paid)) &&
                                           (row.transit != ViaTransit::out || takes_out(row.if_unpaid));
                                  }),
              "money in transit always has a settlement that takes it out");
}  // namespace

std::optional<Flow> flow_from(std::string_view name) {
  const auto* const at = std::ranges::find(flow_rows, name, &FlowRow::name);
  return at == flow_rows.end() ? std::nullopt : std::optional(at->flow);
}

std::string_view to_string(OrderKind kind) { return kind_names.at(static_cast<std::size_t>(kind)); }
}  // namespace settled
