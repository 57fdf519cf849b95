#include "text/payment_words.hpp"

#include "text/catalogue/payments.hpp"

#include <array>
#include <string>
#include <utility>

namespace settled {
namespace {
/// Its names, with "|" between them.
using Word = std::pair<std::string_view, Text (*)()>;

template <std::size_t n>
Text found_in(const std::array<Word, n>& words, std::string_view name) {
  for (const auto& [known, text] : words)
    if (('|' + std::string(known) + '|').find('|' + std::string(name) + '|') != std::string::npos)
      return text();
  return verbatim(std::string(name));
}
}  // namespace

Text state_in_words(std::string_view state) {
  static constexpr std::array<Word, 13> words{{
      {"waiting|PENDING|FUNDS_LOCKED", [] { return say_payment("state_pending"); }},
      {"in_review|VALIDATING", [] { return say_payment("state_validating"); }},
      {"in_progress|INITIATED|PROCESSING|EXECUTING|CONFIRMING",
       [] { return say_payment("state_processing"); }},
      {"in_doubt|IN_DOUBT", [] { return say_payment("state_in_doubt"); }},
      {"paid|CONFIRMED|COMPLETED", [] { return say_payment("state_confirmed"); }},
      {"partly_paid", [] { return say_payment("state_partly_paid"); }},
      {"partly_returned", [] { return say_payment("state_partly_returned"); }},
      {"failed|FAILED|ROLLED_BACK", [] { return say_payment("state_failed"); }},
      {"expired|EXPIRED", [] { return say_payment("state_expired"); }},
      {"cancelled|CANCELLED", [] { return say_payment("state_cancelled"); }},
      {"returned|RETURNED", [] { return say_payment("state_returned"); }},
      {"refunded|REFUNDED", [] { return say_payment("state_refunded"); }},
      {"COMPENSATED", [] { return say_payment("state_compensated"); }},
  }};
  return found_in(words, state);
}

Text kind_in_words(std::string_view kind) {
  static constexpr std::array<Word, 8> words{{
      {"settlement", [] { return say_payment("kind_settlement"); }},
      {"transfer", [] { return say_payment("kind_transfer"); }},
      {"refund", [] { return say_payment("kind_refund"); }},
      {"collection", [] { return say_payment("kind_collection"); }},
      {"payout", [] { return say_payment("kind_payout"); }},
      {"reversal", [] { return say_payment("kind_reversal"); }},
      {"own_transfer", [] { return say_payment("kind_own_transfer"); }},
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
  static constexpr std::array<Word, 12> words{{
      {"provider", [] { return say_payment("way_provider"); }},
      {"checkout", [] { return say_payment("way_checkout"); }},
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
