#include "domain/rails/rail.hpp"

#include "text/card_numbers.hpp"
#include "text/catalogue/banks/rails.hpp"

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
  if (const PartyId& party = order.payee.id ? order.payee.id : order.payer.id) {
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

RailAnswer own_answer(Outcome outcome, std::string code, Text why) {
  return {.outcome = outcome, .code = std::move(code), .detail = why.in(Lang::en), .said = std::move(why)};
}

Text cause_of(const RailAnswer& answer) {
  if (!answer.said.empty()) return answer.said;
  const std::string& words = answer.detail.empty() ? answer.code : answer.detail;
  if (answer.code == "timeout" || answer.code == "connect_timeout") return say_rail("call_timed_out", words);
  if (answer.code == "connection_refused") return say_rail("call_unreachable", words);
  if (answer.code == "dns") return say_rail("call_unknown_host", words);
  return answer.code == "connection_lost" ? say_rail("call_cut_off", words) : verbatim(words);
}
}  // namespace settled
