#include "ledger/state/break_subject.hpp"

#include "text/words.hpp"

#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, 4> subject_kinds{"settlement", "hub_notice", "statement", "bank_file"};
}  // namespace

BreakSubject subject_of(const Settlement& s) {
  return {.id = s.id.uuid,
          .bank = s.order.payee.bank,
          .reference = s.reference,
          .connector = s.connector,
          .amount = s.order.amount};
}

std::string_view to_string(BreakSubject::Kind kind) {
  return subject_kinds.at(static_cast<std::size_t>(kind));
}

std::optional<BreakSubject::Kind> subject_kind_from(std::string_view text) {
  return named<BreakSubject::Kind>(subject_kinds, text);
}
}  // namespace settled
