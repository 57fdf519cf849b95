#include "text/text.hpp"

#include "text/catalogue/all.hpp"
#include "text/catalogue/controls.hpp"
#include "text/json/json_text.hpp"
#include "text/say.hpp"

namespace settled {
namespace {
constexpr std::string_view phrase_member = "phrase";

/// Null: this version does not have it.
const Phrase* phrase_of(const std::optional<std::string>& id) {
  for (const Catalogue& each : catalogues)
    for (const Phrase& phrase : each.phrases)
      if (phrase.id == id) return &phrase;
  return nullptr;
}

/// Reads what Text::stored has written, and no other JSON.
class StoredReader {
 public:
  explicit StoredReader(std::string_view json) : rest_(json) {}

  std::optional<Text> value() {
    if (!rest_.starts_with('{')) {
      auto words = string();
      return words ? std::optional(verbatim(*std::move(words))) : std::nullopt;
    }
    if (!take('{') || string() != phrase_member || !take(':')) return std::nullopt;
    const Phrase* phrase = phrase_of(string());
    if (!phrase) return std::nullopt;
    const auto slots = slots_of(phrase->words[0]);
    std::vector<std::optional<Text>> values(slots.size());
    while (take(',')) {
      const auto name = string();
      const auto slot = std::find(slots.begin(), slots.end(), name);
      if (slot == slots.end() || !take(':')) return std::nullopt;
      values[static_cast<std::size_t>(slot - slots.begin())] = value();
    }
    std::vector<Text> all;
    for (auto& each : values) {
      if (!each) return std::nullopt;
      all.push_back(*std::move(each));
    }
    return take('}') ? std::optional(Text(*phrase, std::move(all))) : std::nullopt;
  }
  bool at_end() const { return rest_.empty(); }

 private:
  bool take(char c) {
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }
  std::optional<std::string> string() {
    if (!take('"')) return std::nullopt;
    std::string text;
    while (!rest_.empty() && rest_.front() != '"') {
      char c = rest_.front();
      rest_.remove_prefix(1);
      if (c == '\\') {
        if (rest_.empty()) return std::nullopt;
        c = escaped();
      }
      text += c;
    }
    return take('"') ? std::optional(std::move(text)) : std::nullopt;
  }
  /// REQUIRES: something follows the backslash.
  char escaped() {
    const char c = rest_.front();
    const auto digit = [&](std::size_t at) {
      return rest_[at] <= '9' ? rest_[at] - '0' : rest_[at] - 'a' + 10;  // as append_json_escaped writes them
    };
    const bool code = c == 'u' && rest_.size() >= 5;
    const char found = code       ? static_cast<char>(digit(3) * 16 + digit(4))
                       : c == 'n' ? '\n'
                       : c == 'r' ? '\r'
                       : c == 't' ? '\t'
                                  : c;
    rest_.remove_prefix(code ? 5 : 1);
    return found;
  }

  std::string_view rest_;
};
}  // namespace

std::string_view to_string(Lang lang) {
  constexpr std::array<std::string_view, lang_count> tags{"en", "fr"};
  return tags.at(static_cast<std::size_t>(lang));
}

bool Text::empty() const {
  const auto* words = std::get_if<std::string>(&content_);
  return words && words->empty();
}

std::string Text::in(Lang lang) const {
  if (const auto* words = std::get_if<std::string>(&content_)) return *words;
  const auto& [phrase, values] = std::get<Said>(content_);
  const auto slots = slots_of(phrase->words[0]);
  std::string out;
  for (auto rest = phrase->words.at(static_cast<std::size_t>(lang));;) {
    const auto open = rest.find('{');
    out += rest.substr(0, open);
    if (open == rest.npos) return out;
    const auto close = rest.find('}', open);
    const auto slot = std::find(slots.begin(), slots.end(), rest.substr(open + 1, close - open - 1));
    out += values.at(static_cast<std::size_t>(slot - slots.begin())).in(lang);
    rest.remove_prefix(close + 1);
  }
}

std::string Text::stored() const {
  const auto* said = std::get_if<Said>(&content_);
  if (!said) return {};
  JsonObject json;
  json.text(phrase_member, said->phrase->id);
  const auto slots = slots_of(said->phrase->words[0]);
  for (std::size_t i = 0; i < slots.size(); ++i) {
    const Text& value = said->values.at(i);
    if (const auto* words = std::get_if<std::string>(&value.content_))
      json.text(slots[i], *words);
    else
      json.raw(slots[i], value.stored());
  }
  return json.done();
}

std::optional<Text> Text::from_stored(std::string_view json) {
  StoredReader reader(json);
  auto text = reader.value();
  return reader.at_end() ? std::move(text) : std::nullopt;
}

Text verbatim(std::string words) {
  Text text;
  text.content_ = std::move(words);
  return text;
}

Text and_also(Text first, Text second) {
  if (first.empty()) return second;
  if (second.empty()) return first;
  return say_control("and_also", std::move(first), std::move(second));
}
}  // namespace settled
