// One line or two? A bank tells of one booking several times: in an advice, during the day, in the statement,
// and in exports whose periods overlap. But round amounts are the rule, so amount and day prove nothing.
// docs/guides/reconciliation.md has the rules for users.
#pragma once
#include "domain/reconciliation/open_items.hpp"
#include "domain/statements/bank_statement.hpp"

#include <map>

namespace settled {

/// A statement of the account whose lines are compared.
struct StatementSpan {
  StatementFormat format = StatementFormat::mt940;
  DayNumber first_day = 0, last_day = 0;
  std::string opening = {}, closing = {};  // empty: it has none
  std::map<DayNumber, std::size_t> lines_of_day = {};
};

struct ComparedLine {
  std::int64_t id = 0, amount = 0;
  const StatementSpan* statement = nullptr;
  DayNumber booking_day = 0, value_day = 0;  // each stands for the other one, if that is missing
  std::string ours = {};                     // its references of ours, as LineClues has them
  std::string reference = {}, end_to_end = {}, bank_reference = {};
  std::string party = {}, party_account = {}, text = {}, time = {};
  bool is_reversal = false;
};

struct LinePair {
  std::int64_t later = 0, earlier = 0;
  bool is_certain = false;  // otherwise they may be one booking or two
};

/// False for a word, and for a number that may only count the lines of a file.
bool identifies_a_payment(std::string_view reference);

/// Finds the lines of a new statement in earlier ones. Equal lines are paired in their order, so two of them
/// stay two.
class RepeatFinder {
 public:
  /// REQUIRES: all lines have one amount, and no other call has one of them. Their statements outlive this
  /// object.
  void compare(std::span<const ComparedLine> fresh, std::span<const ComparedLine> earlier);
  std::vector<LinePair> pairs() const;

 private:
  /// The lines that two statements have in common on one day.
  struct Overlap {
    std::size_t lines = 0;
    std::int64_t amount = 0;
    bool has_several_amounts = false;
  };
  struct Meeting {
    const StatementSpan *later, *earlier;
    DayNumber day;
    friend auto operator<=>(const Meeting&, const Meeting&) = default;
  };
  void add(const ComparedLine& later, const ComparedLine& earlier, bool is_certain, bool looks_the_same);

  std::vector<LinePair> pairs_;
  std::map<Meeting, Overlap> overlaps_;
  std::vector<std::pair<std::size_t, Meeting>> alike_;  // places in `pairs_` that an overlap can make certain
};

}  // namespace settled
