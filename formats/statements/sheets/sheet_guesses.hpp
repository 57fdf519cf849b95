// A sheet is read in one pass, so the reader has to guess where a row has two meanings. No guess stands
// unless balances on both sides of its row agree with it. The first one that is left is a question, and the
// file is refused.
#pragma once
#include "domain/refusal.hpp"
#include "domain/statements/bank_amount.hpp"

#include <array>
#include <functional>

namespace settled {

class SheetGuesses {
 public:
  /// All but the first are about the whole sheet, so one proof is enough for them.
  enum class About : std::uint8_t { row, debits, fees, empty_status };

  void add(About about, const std::function<Refusal()>& question);
  /// By so much the balance would differ if debits had the other sign. Rows that cancel prove no sign.
  void weigh(BankAmount other_sign);

  /// The first balance of the column. Only a row of a balance can prove what stands above it.
  void first_balance();
  /// A further balance of the column.
  void next_balance(bool agrees);
  /// Whether the rows above the first balance of the column are proved, and those below its last one.
  void end_statement(bool above, bool below);

  /// REQUIRES: the last statement has ended.
  std::optional<Refusal> question() const;

 private:
  static constexpr std::size_t kinds = 4;
  /// The rows between two balances.
  struct Stretch {
    std::array<std::optional<Refusal>, kinds> questions;
    BankAmount other_sign;
  };
  void end(Stretch& stretch, bool is_proved);

  Stretch above_, open_;
  std::array<std::optional<Refusal>, kinds> unproved_;
  std::array<bool, kinds> proved_{};
};

}  // namespace settled
