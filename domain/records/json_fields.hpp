// Reads a JSON object, such as a record or a request, field by field, and notes everything that is wrong with
// it.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/records/record.hpp"

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// The text of a member of a value that was checked; empty if it is absent.
inline std::string text_of(const JsonValue& value, std::string_view name) {
  const JsonValue* found = value.member(name);
  return found ? found->text : std::string();
}

Refusal wrong_kind(JsonKind found, JsonKind wanted, Text allowed);

class JsonFields {
 public:
  /// Refuses fields that are not `known`. `pointer` is that of the object: empty for the value itself,
  /// "/tiers/0" for an object in it.
  JsonFields(const JsonValue& object, std::string pointer, const std::vector<std::string_view>& known,
             std::vector<Refusal>& problems);

  /// The field; null if it is absent, which is a problem if it is required.
  const JsonValue* find(std::string_view name, bool required);
  /// The field, if it is of this kind.
  const JsonValue* find(std::string_view name, bool required, JsonValue::Kind kind);
  /// A text of 1 to `most` visible characters; empty if it is absent.
  std::string text(std::string_view name, bool required, std::size_t most = 140);
  /// False if it is absent.
  bool flag(std::string_view name);
  /// True if the field is there and is not null.
  bool given(std::string_view name) const;
  std::optional<int> whole(std::string_view name, bool required, int least, int most);
  /// The same for an item of an array. `place` is its name for a problem: "weekdays/0".
  std::optional<int> whole(const JsonValue& item, std::string_view place, int least, int most);
  std::optional<Date> date(std::string_view name, bool required);
  /// One of a list of words.
  template <class Enum>
  std::optional<Enum> choice(std::string_view name, bool required,
                             std::optional<Enum> (*from)(std::string_view), const char* allowed) {
    const JsonValue* word = find(name, required, JsonValue::Kind::text);
    const auto found = word ? from(word->text) : std::nullopt;
    if (word && !found) refuse_word(name, word->text, verbatim(allowed));
    return found;
  }
  /// Notes a problem if the value is of another kind.
  bool is(const JsonValue& value, std::string_view place, JsonValue::Kind kind);
  /// Notes a problem if the field "name" is there and says something else.
  void expect_name(const std::string& name);
  /// Notes a problem with this field.
  void refuse(std::string_view name, Refusal refusal);
  void refuse(std::string_view name, Errc code, Text detail, Text allowed);
  /// Notes that a word is not one of those that are allowed.
  void refuse_word(std::string_view name, std::string_view word, Text allowed);

 protected:
  const JsonValue& object_;
  std::string pointer_;
  std::vector<Refusal>& problems_;
};

}  // namespace settled
