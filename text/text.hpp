// A text for people: a phrase of the catalogue with the values in it. It becomes a sentence of one language
// only where it is shown. Logs and events show English.
#pragma once
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace settled {

enum class Lang : std::uint8_t { en, fr };
inline constexpr std::size_t lang_count = 2;
/// "en", "fr": the language tag.
std::string_view to_string(Lang lang);

/// A row of a catalogue in text/catalogue/. Its words have slots for values: "{bank} is suspended."
struct Phrase {
  std::string_view id;                             // stored with settlements: never change or reuse one
  std::array<std::string_view, lang_count> words;  // by Lang
};

class Text {
 public:
  /// No text.
  Text() = default;
  /// REQUIRES: one value for each slot, in the order in which the English words name them. `say` checks this.
  Text(const Phrase& phrase, std::vector<Text> values) : content_(Said{&phrase, std::move(values)}) {}

  std::string in(Lang lang) const;
  bool empty() const;

  /// The phrase and its values as JSON, for the database: {"phrase":"bank_suspended","bank":"DAKRSNDA"}.
  /// Empty if the text has no translation.
  std::string stored() const;
  /// Reverses `stored`. Returns nothing if this version does not have that phrase with these slots.
  static std::optional<Text> from_stored(std::string_view json);

  friend Text verbatim(std::string words);

 private:
  struct Said {
    const Phrase* phrase;
    std::vector<Text> values;
  };
  std::variant<std::string, Said> content_;
};

/// Words that are the same in every language: names, amounts, what a client or a bank wrote. Also texts for
/// the people who start the program, whose settings and errors are in English.
Text verbatim(std::string words);
/// Returns both texts as one. Either may be empty.
Text and_also(Text first, Text second);

}  // namespace settled
