#include "domain/settlements/action.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
struct KindRow {
  std::string_view name, allowed;
};
constexpr std::array<KindRow, 4> action_kinds{{
    {"resolve", "executed, not_executed"},
    {"compensate", ""},
    {"decide", "release, reject"},
    {"recall", "CUST, DUPL, TECH, FRAD, AC03, AM09"},
}};
constexpr std::array<std::string_view, 4> states{"pending", "approved", "superseded", "rejected"};
const KindRow& row(ActionKind kind) { return action_kinds.at(static_cast<std::size_t>(kind)); }
}  // namespace

std::string_view to_string(ActionKind kind) { return row(kind).name; }
std::string_view to_string(ActionState state) { return states.at(static_cast<std::size_t>(state)); }
std::string_view allowed_verdicts(ActionKind kind) { return row(kind).allowed; }
bool verdict_allowed(ActionKind kind, std::string_view verdict) {
  const auto framed = [](std::string_view words) { return ' ' + std::string(words) + ','; };
  return verdict.find(',') == verdict.npos &&
         framed(row(kind).allowed).find(framed(verdict)) != std::string::npos;
}

std::optional<ActionKind> action_kind_from(std::string_view text) {
  const auto* const at = std::ranges::find(action_kinds, text, &KindRow::name);
  if (at == action_kinds.end()) return std::nullopt;
  return static_cast<ActionKind>(at - action_kinds.begin());
}
}  // namespace settled
