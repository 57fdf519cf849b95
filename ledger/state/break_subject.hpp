// What a break is about: a settlement, or something outside that has none.
#pragma once
#include "domain/settlements/settlement.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

struct BreakSubject {
  enum class Kind : std::uint8_t { settlement, hub_notice };
  Kind kind = Kind::settlement;
  Uuid id = {};  // the events of the break belong to it

  // For the people who look at the break.
  std::string bank = {}, reference = {}, connector = {};
  Money amount = {};

  /// None: it is about something else.
  SettlementId settlement() const { return kind == Kind::settlement ? SettlementId{id} : SettlementId{}; }
};

BreakSubject subject_of(const Settlement& s);
std::string_view to_string(BreakSubject::Kind kind);
std::optional<BreakSubject::Kind> subject_kind_from(std::string_view text);

}  // namespace settled
