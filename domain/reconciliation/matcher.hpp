// The state that the passes of matching share. For the files of this folder only.
#pragma once
#include "domain/reconciliation/matching.hpp"

namespace settled {

struct Matcher {
  using Places = ItemGroups::Places;
  using List = std::vector<std::uint32_t>;
  __extension__ using Sum = __int128;

  /// Lines or entries.
  struct Side {
    const std::vector<OpenItem>& items;
    std::vector<ItemStanding>& standings;

    const OpenItem& operator[](std::uint32_t place) const { return items[place]; }
    std::uint32_t size() const { return static_cast<std::uint32_t>(items.size()); }
    bool alone(std::uint32_t place) const { return standings[place] == ItemStanding::alone; }
    void mark(Places places, ItemStanding standing) const;
    Sum sum(Places places) const;
    std::optional<std::uint32_t> place_of(std::int64_t id) const;
  };

  explicit Matcher(const MatchInput& input);

  bool awaits_evidence(Places of_lines, Places of_entries) const;
  /// True if uploads are distrusted, and one of them would end a break, add to evidence, cancel a line,
  /// or put an entry off to a day for which no evidence comes soon.
  bool rests_on_upload(Places of_lines, Places of_entries) const;
  /// The entry is taken back, and the line would not have led to it.
  bool has_other_owner(std::uint32_t line, std::uint32_t entry) const;
  /// False if a person has parted them, if they await evidence, or if they have other owners.
  bool allowed(Places of_lines, Places of_entries) const;
  /// These lines open no break of their own before their file is accepted.
  void let_uploads_wait(Places of_lines) const;
  /// Each returns false unless they are allowed.
  bool match(MatchReason reason, Places of_lines, Places of_entries);
  bool suggest(MatchReason reason, Places of_lines, Places of_entries);

  const MatchInput& in;
  Matching out;
  const Side lines{in.lines.items, out.lines}, entries{in.entries.items, out.entries};
};

inline Matcher::Places only(const std::uint32_t& place) { return {&place, 1}; }

// The passes, in their order.
void match_by_reference(Matcher& m);
/// A part of the first pass: all that is open of one payment, and of those that share a line with it.
void match_by_payment(Matcher& m);
void match_by_amount(Matcher& m);
void match_by_total(Matcher& m);

/// A line that can be matched without a reference.
inline bool is_plain(const OpenItem& line) { return !line.ours && !line.reversal && !line.charge; }

}  // namespace settled
