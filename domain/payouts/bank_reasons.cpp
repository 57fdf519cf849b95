#include "domain/payouts/bank_reasons.hpp"

#include "text/catalogue/banks/bank_reasons.hpp"
#include "text/catalogue/payouts.hpp"

#include <algorithm>
#include <cctype>

namespace settled {

ReasonClass class_of_reason(std::string_view code) {
  const auto among = [&](std::string_view codes) {
    return code.size() == 4 && code.find(' ') == code.npos && codes.find(code) != codes.npos;
  };
  if (among("AM05 DU01 DU02 DU03 DU04 DU05 DUPL RF01")) return ReasonClass::duplicate;
  if (among("NOOR AG09")) return ReasonClass::not_received;
  if (code.starts_with("RR") || among("AC06 AG01 AM07 FR01 FRAD LEGL")) return ReasonClass::compliance;
  if (among("AC02 AG02 AGNT AM02 AM03 AM04 AM06 AM10 AM14 CH03 CNOR DNOR DT01 ED01 ED05 FF01 TM01"))
    return ReasonClass::this_bank;
  return ReasonClass::for_people;
}

Text reason_in_words(std::string_view code) {
  std::string id = "reason_";
  for (const char c : code.empty() ? "MS03" : code)
    id += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  const auto* const known = std::ranges::find(reason_catalogue, std::string_view(id), &Phrase::id);
  if (known == reason_catalogue.end()) return verbatim(std::string(code));
  return code.empty() ? Text(*known, {}) : say_payout("reason_with_code", Text(*known, {}), code);
}
}  // namespace settled
