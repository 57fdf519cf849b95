// What a wayward bank will do with one payment. Times are in turns of that bank.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace settled::sandbox {

/// Money that comes back. The statement always has it; a report and an advice may tell it, too.
struct ComingBack {
  enum class Line : std::uint8_t {
    coded,    // our reference, and the reason
    bare,     // our reference alone
    unnamed,  // only `text`. REQUIRES: there is a report
  };
  std::int64_t amount = 0;
  std::string code = "AC04";
  Line line = Line::coded;
  std::string text = {};
  int booked_after = 0;
  std::optional<int> reported_after = {};  // the pacs.004, which may come before the booking
  std::optional<int> advised_after = {};   // the camt.054, counted from the booking
};

struct Fate {
  enum class End : std::uint8_t { paid, refused, lost };
  /// An advice of a line that the bank never books.
  enum class Phantom : std::uint8_t { none, debit, returned, funding };

  End end = End::paid;
  std::string code = {};  // of the refusal
  int ends_after = 0;
  bool receipt = false;                   // it says at once that it has the payment
  std::optional<int> reported_after = 0;  // counted from the end, as all that follows
  std::optional<int> advised_after = {};  // of the debit
  bool twice = false;
  std::vector<ComingBack> returns = {};
  Phantom phantom = Phantom::none;
  std::string phantom_text = {};  // of a funding

  /// What a recall of the paid payment brings, as far as the payee has it. None: the recall is refused.
  std::optional<ComingBack> recalled = {};
  /// The code with which a recall ends the payment while it waits. Empty: it goes on.
  std::string recalled_early = {};
};

}  // namespace settled::sandbox
