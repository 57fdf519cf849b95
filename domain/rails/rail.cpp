#include "domain/rails/rail.hpp"

#include "text/card_numbers.hpp"

#include <array>

namespace settled {
std::string_view to_string(Outcome outcome) {
  constexpr std::array<std::string_view, 6> names{"accepted", "completed", "rejected",
                                                  "not_sent", "not_found", "unknown"};
  return names.at(static_cast<std::size_t>(outcome));
}

std::string_view to_string(Reached reached) {
  constexpr std::array<std::string_view, 4> names{"held_back", "nowhere", "perhaps", "bank"};
  return names.at(static_cast<std::size_t>(reached));
}

Settlement no_payment() {
  Settlement none;
  none.reference = reference_text(none.id.uuid);
  return none;
}

void hide_numbers(RailAnswer& answer, const SettlementOrder& order) {
  answer.detail = without_card_numbers(std::move(answer.detail));
  if (const PartyId& party = order.payee.id) {
    const auto masked = party.masked().substr(to_string(party.type).size() + 1);
    for (std::size_t at = 0; (at = answer.detail.find(party.id, at)) != std::string::npos;
         at += masked.size())
      answer.detail.replace(at, party.id.size(), masked);
  }
  for (const PhoneNumber phone : {order.payer.phone, order.payee.phone}) {
    if (!phone || answer.detail.empty()) continue;
    constexpr std::size_t country = 4;  // "+233"
    const auto national = phone.text().substr(country);
    for (std::size_t at = 0; (at = answer.detail.find(national, at)) != std::string::npos;
         at += national.size())
      answer.detail.replace(at, national.size(), phone.masked().substr(country));
  }
}
}  // namespace settled
