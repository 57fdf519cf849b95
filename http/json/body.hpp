// The shape of a request is a function with one row for each field:
//
//   NewKey key_body(Body& in) {
//     in.named("NewKey");
//     return {in.line("client", true, 1, 64).value_or(""), in.flag("two_people", {"Both must agree."})};
//   }
//
// For a request, the rows read their values, and note all that is wrong. For the schema and for the list of
// known fields, the function runs once on an empty object. So each row must run then, and only once.
#pragma once
#include "domain/ids.hpp"
#include "domain/phone.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/shape.hpp"

namespace settled {

template <class T>
struct Parsed {
  std::optional<T> value;
  std::vector<Refusal> errors;  // empty exactly when there is a value
  explicit operator bool() const { return value.has_value(); }
};

class Body;
using FieldNames = std::vector<std::string_view>;
template <auto shape>
const FieldNames& fields_of_shape();

/// A row returns nothing, or an empty value, if its field is absent or wrong. An optional null is absent.
class Body : JsonFields {
 public:
  using Name = std::string_view;
  using JsonFields::given, JsonFields::JsonFields, JsonFields::refuse, JsonFields::refuse_word;

  /// Runs the rows on an empty object. Returns the names of their fields.
  static FieldNames describe(Shape schema, const std::function<void(Body&)>& rows);
  bool is_described() const { return names_ != nullptr; }
  void named(const char* schema, const About& about = {}) const;

  /// True if the object has this field, also as null.
  bool names(Name name) const { return object_.member(name) != nullptr; }
  /// A second look at a field that has its row elsewhere.
  std::string peek(Name name) const { return text_of(object_, name); }
  std::size_t error_count() const { return problems_.size(); }
  void refuse_whole(Refusal refusal);
  /// The value, or nothing with the refusal noted for this field.
  template <class T>
  std::optional<T> checked(Name name, Result<T> result) {
    if (result) return std::move(*result);
    refuse(name, std::move(result.refusal()));
    return std::nullopt;
  }

  /// Of any kind. Its schema is that of an object.
  const JsonValue* json(Name name, bool required, const About& about = {});
  std::optional<std::string_view> text(Name name, bool required, const About& about = {});
  /// A text, or the digits of a number exactly as written.
  std::optional<std::string_view> digits(Name name, bool required, const About& about = {});
  /// A text of `least` to `most` characters that can be seen.
  std::optional<std::string> line(Name name, bool required, std::size_t least, std::size_t most,
                                  const About& about = {});
  std::optional<bool> boolean(Name name, const About& about = {});
  bool flag(Name name, const About& about = {}) { return boolean(name, about).value_or(false); }
  std::optional<int> whole(Name name, bool required, int least, int most, const About& about = {});
  std::optional<Date> date(Name name, bool required, About about = {});
  /// `allowed` is "paid, received".
  std::string word(Name name, bool required, const char* allowed, About about = {});
  template <class Enum>
  std::optional<Enum> choice(Name name, bool required, std::optional<Enum> (*from)(std::string_view),
                             const char* allowed, About about = {}) {
    about.one_of = allowed;
    row(name, required, "string", about);
    return JsonFields::choice(name, required, from, allowed);
  }

  std::string reason(bool required);
  std::string bic(Name name, bool required, const char* says = nullptr);
  AccountId account(Name name, bool required, const About& about = {});
  std::optional<Currency> currency(bool required = true, const char* says = nullptr);
  /// "amount", which is more than zero, and "currency". One of them requires the other.
  Money money(bool required = true, const char* says = nullptr);
  /// The field "currency" may say which country a number without a code is of.
  PhoneNumber phone(Name name, bool required, const NumberPlans& plans, const char* says = nullptr);
  /// The same for a wallet of this ledger, which may be older than the plan of its country.
  PhoneNumber wallet_number(Name name, bool required, const NumberPlans& plans, const char* says = nullptr);

  /// `allowed` says what it holds. Its items are described as texts, or by `about.as` or `item`.
  const std::vector<JsonValue>* array(Name name, bool required, Text allowed, const About& about = {},
                                      Described item = nullptr);
  template <auto shape>
  auto object(Name name, bool required) {
    if (is_described()) describe_row(name, required).object(name, described<shape>);
    return below<shape>(find(name, required), name);
  }
  /// Reads an object that stands at `place` in this one, such as "rows/0".
  template <auto shape>
  auto below(const JsonValue* value, Name place, const auto&... facts) {
    return read<shape>(value, pointer_ + '/' + std::string(place), problems_, facts...);
  }
  template <auto shape>
  static auto read(const JsonValue* value, std::string pointer, std::vector<Refusal>& errors,
                   const auto&... facts) {
    std::optional<decltype(shape(std::declval<Body&>(), facts...))> result;
    if (!value || !is_object(*value, pointer, errors)) return result;
    const auto before = errors.size();
    Body in(*value, std::move(pointer), fields_of_shape<shape>(), errors);
    result = shape(in, facts...);
    if (errors.size() > before) result.reset();
    return result;
  }

 private:
  Shape describe_row(Name name, bool required);
  void row(Name name, bool required, const char* type, const About& about, const std::string& limits = {});
  std::optional<std::string_view> digits_of(Name name, bool required);
  static bool is_object(const JsonValue& value, const std::string& pointer, std::vector<Refusal>& errors);

  // Only while it is described.
  Shape schema_;
  FieldNames* names_ = nullptr;
};

template <class T, class... Facts>
FieldNames run_on_blanks(Shape out, T (*shape)(Body&, Facts...)) {
  return Body::describe(out, [shape](Body& in) { shape(in, blank<std::remove_cvref_t<Facts>>()...); });
}
template <auto shape>
const FieldNames& fields_of_shape() {
  static const FieldNames names = run_on_blanks(Shape(), shape);
  return names;
}

Refusal not_an_object(JsonKind kind, std::string pointer);
/// An object or an array, or nothing with what is wrong in `errors`. `body` may move in memory.
std::optional<JsonValue> parse_json(std::string& body, std::vector<Refusal>& errors);

/// `facts` are the further arguments of the shape.
template <auto shape>
auto parse(std::string& body, const auto&... facts) {
  Parsed<decltype(shape(std::declval<Body&>(), facts...))> parsed;
  if (const auto value = parse_json(body, parsed.errors))
    parsed.value = Body::read<shape>(&*value, "", parsed.errors, facts...);
  return parsed;
}

}  // namespace settled
