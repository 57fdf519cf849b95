#include "formats/statements/sheets/sheet_guesses.hpp"

#include <utility>

namespace settled {

void SheetGuesses::add(About about, const std::function<Refusal()>& question) {
  const auto kind = static_cast<std::size_t>(about);
  if (!proved_.at(kind) && !open_.questions.at(kind)) open_.questions.at(kind) = question();
}

void SheetGuesses::weigh(BankAmount other_sign) { open_.other_sign += other_sign; }

void SheetGuesses::first_balance() { above_ = std::exchange(open_, {}); }

void SheetGuesses::next_balance(bool agrees) { end(open_, agrees); }

void SheetGuesses::end_statement(bool above, bool below) {
  end(above_, above);
  end(open_, below);
}

void SheetGuesses::end(Stretch& stretch, bool is_proved) {
  for (std::size_t kind = 0; kind < kinds; ++kind) {
    const auto about = static_cast<About>(kind);
    const bool holds = is_proved && (about != About::debits || stretch.other_sign != BankAmount());
    auto question = std::exchange(stretch.questions.at(kind), std::nullopt);
    if (holds && about != About::row && (question || about == About::debits)) proved_.at(kind) = true;
    if (!holds && !unproved_.at(kind)) unproved_.at(kind) = std::move(question);
  }
  stretch.other_sign = {};
}

std::optional<Refusal> SheetGuesses::question() const {
  // An answer about the whole sheet may let the balances prove the rows.
  for (std::size_t kind = kinds; kind-- > 0;)
    if (unproved_.at(kind) && !proved_.at(kind)) return unproved_.at(kind);
  return std::nullopt;
}

}  // namespace settled
