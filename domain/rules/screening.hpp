// The list of blocked parties. Names are compared without case, accents, punctuation, legal forms and order
// of words, because these are easy to change. A hit does not refuse an order. The order waits for people, who
// see the entry, its line in the file and why it matched.
#pragma once
#include "domain/refusal.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace settled {

/// "SOCIÉTÉ N'Guessan & Frères S.A.R.L." has the words {"freres", "nguessan", "societe"}.
struct NormalName {
  std::vector<std::string> words;  // sorted, each once; legal forms only if the name has no other words
  std::string joined;              // the same words in the order as written, without blanks
};
/// Errors: invalid_value if the name is not UTF-8. Overlong forms, surrogates and cut-off characters are
/// errors.
Result<NormalName> normal_name(std::string_view name);
/// The same words in the order as written. None if the name is not UTF-8.
std::vector<std::string> words_of_name(std::string_view name);

/// Returns every text value of a JSON object, at any depth, but no keys. Clients name their fields in many
/// languages, so all texts are compared with the blocked list. REQUIRES: well-formed JSON.
std::vector<std::string> texts_in(std::string_view json);
/// Returns those of the texts whose key passes this test. An item of an array has the key of the array.
std::vector<std::string> texts_under(std::string_view json, bool (*is_wanted)(std::string_view key));
/// True for "name", "creditor" and "nomClient".
bool is_key_of_a_name(std::string_view key);

struct BlockedParty {
  std::string name;  // as written in the list
  std::string reason;
  std::string source;
  int line = 0;  // in the file, from 1
};

enum class MatchKind : std::uint8_t {
  exact,         // the same words
  joined,        // the same letters, but other blanks: "Al Qaida", "Alqaida"
  contains,      // the name has all words of the entry, and more
  contained_in,  // the name has two or more words, and the entry has them all and more
};
std::string_view to_string(MatchKind kind);

struct ScreeningHit {
  BlockedParty entry;
  std::size_t place = 0;  // of the entry
  MatchKind kind = MatchKind::exact;
  Text why;  // for the person who decides
};

class BlockedList {
 public:
  /// Reads lines of the form "name; reason; source". Skips empty lines and lines that begin with #. If any
  /// line is wrong, the whole file is refused and the old list stays in use, because half a list would let
  /// blocked parties pass. `field` names each wrong line ("line 7").
  std::vector<Refusal> load(std::string_view file);
  /// Takes over the entries whose names this list lacks.
  void add_new(const BlockedList& other);
  std::size_t size() const { return entries_.size(); }
  const BlockedParty& at(std::size_t place) const { return entries_.at(place).party; }
  /// Returns all hits, the surest kind first, then by line. Errors: invalid_value (not UTF-8).
  Result<std::vector<ScreeningHit>> screen(std::string_view name) const;

 private:
  struct Entry {
    BlockedParty party;
    NormalName normal;
  };
  void add(Entry entry);

  std::vector<Entry> entries_;
  std::unordered_map<std::string, std::vector<std::size_t>> by_word_;
  std::unordered_map<std::string, std::vector<std::size_t>> by_joined_;
};

}  // namespace settled
