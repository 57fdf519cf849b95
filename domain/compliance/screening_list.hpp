// One version of a sanctions list, with the index that finds the few names worth comparing.
//
// Two words that differ by a slip are equal once a letter is left out of one or both. So the index has each
// word with each letter left out.
#pragma once

#include "domain/compliance/likeness.hpp"
#include "domain/compliance/list_entry.hpp"

#include <memory>
#include <span>

namespace settled {

/// The birth date of a screened party.
struct Birth {
  std::optional<Date> known = {};   // from the institution's own file of the customer
  std::optional<Date> stated = {};  // by the uploader of a payroll, so it never lowers a score
};

/// A text, prepared once for all lists. A long one is read in overlapping parts.
struct ScreenedText {
  /// REQUIRES: the text outlives this object.
  ScreenedText(std::string_view text, TextKind of_kind);

  struct Key {
    std::uint32_t hash;
    std::uint16_t words;  // a bit for each word that it stands for
    auto operator<=>(const Key&) const = default;
  };
  struct Part {
    NameWords words;
    std::vector<Key> keys;
  };
  std::string_view written;
  TextKind kind;
  std::vector<Part> parts;
};

struct NameMatch {
  std::size_t entry = 0;    // its place in the list
  std::string_view listed;  // its name or alias
  Likeness like;
  bool weak = false;  // a weak alias, an alias of one word, or one that is a title with a common name
  BirthFit birth = BirthFit::unknown;
  int score = 0;

  bool holds() const { return score >= alike_score; }
  Text reason() const;
};

/// It never changes, so any thread may use it.
class ScreeningList {
 public:
  explicit ScreeningList(ListEntries entries);
  ScreeningList(const ScreeningList&) = delete;
  ScreeningList& operator=(const ScreeningList&) = delete;

  const ListEntries& entries() const { return entries_; }
  /// The best one of each entry, also if a weak alias or a birth date keeps it from holding.
  std::vector<NameMatch> matches(const ScreenedText& text, const Birth& birth) const;

 private:
  struct Name {
    NameWords words;
    std::string_view text;
    std::uint32_t entry;
    bool weak;
    bool is_bic;  // an alias that has the form of one
  };
  struct Place {
    std::uint32_t hash, name;
    std::uint16_t words, all_words;
  };
  void add(std::string_view text, std::size_t entry, bool is_alias, bool weak);
  std::span<const Place> bucket_of(std::uint32_t hash) const;
  std::vector<std::uint32_t> candidates(const ScreenedText::Part& part, TextKind kind) const;
  std::optional<Likeness> compare(const ScreenedText& text, const NameWords& words, const Name& name) const;

  ListEntries entries_;
  std::vector<Name> names_;
  std::vector<Place> places_;           // by hash
  std::vector<std::uint32_t> buckets_;  // where the hashes with the same first bits begin
  unsigned shift_ = 0;
};

}  // namespace settled
