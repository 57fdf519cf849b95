// What a break is about: a settlement, a notice to the hub, a bank's file, or a difference that a statement
// shows.
#pragma once
#include "domain/reconciliation/match_terms.hpp"
#include "domain/settlements/settlement.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

struct BreakSubject {
  enum class Kind : std::uint8_t { settlement, hub_notice, statement, bank_file };
  Kind kind = Kind::settlement;
  Uuid id = {};  // the events of the break belong to it

  // For the people who look at the break.
  std::string bank = {}, reference = {}, connector = {};
  Money amount = {};

  /// Of a difference: where it is, and the booking that is proposed.
  struct Difference {
    AccountId account = {};  // ours at the bank
    std::optional<ItemName> item = {};
    std::int64_t posting = 0;
    AccountId book_to = {};     // none: suspense
    std::string booking = {};   // in words
    SettlementId payment = {};  // that has the same reference
  } difference = {};

  /// None: it is about no settlement.
  SettlementId settlement() const { return kind == Kind::settlement ? SettlementId{id} : difference.payment; }
};

BreakSubject subject_of(const Settlement& s);
std::string_view to_string(BreakSubject::Kind kind);
std::optional<BreakSubject::Kind> subject_kind_from(std::string_view text);

}  // namespace settled
