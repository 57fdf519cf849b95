#include "domain/reconciliation/break_evidence.hpp"

#include "domain/input.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/tries.hpp"

namespace settled {

std::optional<Refusal> refusal_if_unsettled(const BreakEvidence& evidence, bool in_production) {
  const auto refusal = [](Text why, Text remedy = say_try("compare_again")) {
    return Refusal{Errc::illegal_transition, input::subject, std::move(why), std::move(remedy)};
  };
  if (const auto file = evidence.own_upload.text(); in_production && evidence.own_upload)
    return refusal(say_reconciliation("break_of_upload", file), say_reconciliation("decide_the_file", file));
  if (const auto file = evidence.later_upload.text(); in_production && evidence.later_upload)
    return refusal(say_reconciliation("upload_may_explain", file),
                   say_reconciliation("decide_the_file", file));
  if (in_production && evidence.was_deposited) return refusal(say_reconciliation("funded_since_comparison"));
  if (const auto match = evidence.suggestion; in_production && match != 0)
    return refusal(say_reconciliation("suggestion_may_explain", match),
                   say_reconciliation("decide_the_suggestion", match));
  if (evidence.sent_again) return refusal(say_merchant("lost_order_is_booked", evidence.sent_again.text()));
  if (evidence.was_booked_by_hand) return refusal(say_books("booked_by_hand_since"));
  return std::nullopt;
}

std::optional<Refusal> refusal_if_not_at_bank(const CreditEvidence& evidence, bool in_production) {
  const auto refusal = [](Text why, Text remedy) {
    return Refusal{Errc::illegal_transition, input::book_to, std::move(why), std::move(remedy)};
  };
  if (evidence.undone_by)
    return refusal(say_books("credit_is_undone", evidence.undone_by.text()), say_books("book_both_to_cost"));
  if (in_production && evidence.awaits_balance)
    return refusal(say_reconciliation("credit_has_no_balance"), say_reconciliation("await_the_statement"));
  if (in_production && evidence.gap)
    return refusal(say_reconciliation("credit_may_count_twice", evidence.gap.text()),
                   say_reconciliation("explain_the_gap"));
  return std::nullopt;
}

}  // namespace settled
