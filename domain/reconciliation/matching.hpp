// Matching: which lines of the bank and which entries of ours are the same money. A pure function. A wrong
// match is worse than none, so what has two readings is only a suggestion. docs/guides/reconciliation.md has
// the rules for users.
#pragma once
#include "domain/reconciliation/match_terms.hpp"
#include "domain/reconciliation/open_items.hpp"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <utility>

namespace settled {

struct MatchInput {
  OpenItems lines, entries;  // each in the order of the ids
  /// Entries that were posted to settle an item: the place of each, and the item.
  std::vector<std::pair<std::uint32_t, ItemName>> bookings = {};
  /// The fee that a line says it includes, by the line's place. The list ends with the last line that has
  /// one.
  std::vector<std::int64_t> fees_in_lines = {};
  /// The first line and the first entry of what a person has undone or rejected.
  std::set<std::pair<std::int64_t, std::int64_t>> barred = {};
  /// By id: the participant's account that an entry which is taken back has funded, and the one that a line
  /// of such an amount names.
  std::map<std::int64_t, AccountId> owners_of_entries = {}, owners_of_lines = {};
  DayNumber tolerance_days = 3, due_days = 2;
  bool distrusts_uploads = false;  // see ReconciliationRule
  /// The first day of the first statement, and the last day of the last final one.
  DayNumber first_day = 0, last_day = 0;
  /// The first opening balance, less what our books had before these entries. Nothing: there is none.
  std::optional<std::int64_t> opening_gap = {};

  /// The bank should have booked it by now.
  bool overdue(const OpenItem& entry) const { return entry.lacks_line || entry.day + due_days <= last_day; }
};

/// Lines and entries that belong together, by their places in the input. In a match they have the same sum,
/// except for the fee that a line includes.
class ItemGroups {
 public:
  using Places = std::span<const std::uint32_t>;
  struct Group {
    MatchReason reason;
    Places lines, entries;
  };
  void add(MatchReason reason, Places lines, Places entries);
  std::size_t size() const { return heads_.size(); }
  Group operator[](std::size_t n) const;

 private:
  struct Head {
    MatchReason reason;
    std::uint32_t first, lines, entries;
  };
  std::vector<Head> heads_;
  std::vector<std::uint32_t> places_;
};

enum class ItemStanding : std::uint8_t {
  alone,      // nothing on the other side fits
  parted,     // its reference fits, but a person has undone that match
  suggested,  // a person decides
  differs,    // its reference fits, and its amount does not
  matched,
};

struct Matching {
  static constexpr std::size_t suggestions_max = 2'000;

  ItemGroups matches, suggestions, differences;
  std::vector<ItemStanding> lines, entries;  // one for each item
  std::int64_t opening_difference = 0;       // what is left of the opening gap
};

/// Sorts the keys of the entries.
Matching match_items(MatchInput& input);

}  // namespace settled
