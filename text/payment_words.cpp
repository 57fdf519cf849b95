#include "text/payment_words.hpp"

#include "text/catalogue/payments.hpp"

#include <array>
#include <string>
#include <utility>

namespace settled {
namespace {
using Word = std::pair<std::string_view, Text (*)()>;

template <std::size_t n>
Text found_in(const std::array<Word, n>& words, std::string_view name) {
  for (const auto& [known, text] : words)
    if (known == name) return text();
  return verbatim(std::string(name));
}
}  // namespace

Text state_in_words(std::string_view state) {
  static constexpr std::array<Word, 12> words{{
      {"RETURNED", [] { return say_payment("state_returned"); }},
      {"COMPENSATED", [] { return say_payment("state_compensated"); }},
      {"INITIATED", [] { return say_payment("state_initiated"); }},
      {"VALIDATING", [] { return say_payment("state_validating"); }},
      {"PENDING", [] { return say_payment("state_pending"); }},
      {"PROCESSING", [] { return say_payment("state_processing"); }},
      {"CONFIRMED", [] { return say_payment("state_confirmed"); }},
      {"FAILED", [] { return say_payment("state_failed"); }},
      {"EXPIRED", [] { return say_payment("state_expired"); }},
      {"REFUNDED", [] { return say_payment("state_refunded"); }},
      {"CANCELLED", [] { return say_payment("state_cancelled"); }},
      {"IN_DOUBT", [] { return say_payment("state_in_doubt"); }},
  }};
  return found_in(words, state);
}

Text kind_in_words(std::string_view kind) {
  static constexpr std::array<Word, 7> words{{
      {"settlement", [] { return say_payment("kind_settlement"); }},
      {"transfer", [] { return say_payment("kind_transfer"); }},
      {"refund", [] { return say_payment("kind_refund"); }},
      {"collection", [] { return say_payment("kind_collection"); }},
      {"payout", [] { return say_payment("kind_payout"); }},
      {"reversal", [] { return say_payment("kind_reversal"); }},
      {"repayment", [] { return say_payment("kind_repayment"); }},
  }};
  return found_in(words, kind);
}

Text term_in_words(std::string_view term) {
  static constexpr std::array<Word, 5> words{{
      {"number", [] { return say_payment("term_number"); }},
      {"success", [] { return say_payment("term_success"); }},
      {"cost", [] { return say_payment("term_cost"); }},
      {"funds", [] { return say_payment("term_funds"); }},
      {"speed", [] { return say_payment("term_speed"); }},
  }};
  return found_in(words, term);
}

Text exclusion_in_words(std::string_view reason) {
  static constexpr std::array<Word, 10> words{{
      {"currency", [] { return say_payment("way_currency"); }},
      {"country", [] { return say_payment("way_country"); }},
      {"amount", [] { return say_payment("way_amount"); }},
      {"cannot_collect", [] { return say_payment("way_cannot_collect"); }},
      {"id_type", [] { return say_payment("way_id_type"); }},
      {"cannot_pay", [] { return say_payment("way_cannot_pay"); }},
      {"no_account", [] { return say_payment("way_no_account"); }},
      {"suspended", [] { return say_payment("way_suspended"); }},
      {"standby", [] { return say_payment("way_standby"); }},
      {"refused_before", [] { return say_payment("way_refused_before"); }},
  }};
  return found_in(words, reason);
}
}  // namespace settled
