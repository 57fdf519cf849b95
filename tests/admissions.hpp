// For tests that let a new order wait, without the rules that would make it wait.
#pragma once
#include "domain/settlements/reasons.hpp"

namespace settled::tests {

/// Returns one reason of this group.
inline FoundReasons reasons_for(Waiting waiting, const std::string& sentence) {
  if (waiting == Waiting::no) return {};
  const auto kind = waiting == Waiting::compliance  ? ReasonKind::possible_duplicate
                    : waiting == Waiting::liquidity ? ReasonKind::awaits_funds
                                                    : ReasonKind::window_closed;
  return {found_reason(kind, "", verbatim(sentence))};
}

}  // namespace settled::tests
