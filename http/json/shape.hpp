// A shape is a function with one row for each member of a JSON object:
//
//   void bank_shape(Shape out, const BankProfile& bank) {
//     out.named("Bank");
//     out.text("bic", bank.bic, {.as = "Bic"});
//     out.text_or_null("name", bank.name, {"As people know it."});
//   }
//
// For an answer, the rows write their values. For the OpenAPI document, the function runs once on a blank
// value, and the rows write their schemas. So a row never stands behind an `if`: see `only_if`.
#pragma once
#include "domain/money.hpp"
#include "text/json/json_text.hpp"

#include <functional>
#include <optional>
#include <ranges>
#include <span>

namespace settled {

/// What the schema says beyond the row's type. In a row of `texts`, all but `says` are about the items.
struct About {
  const char* says = nullptr;
  /// The name of its schema. An object or a list defines it; another row refers to it.
  const char* as = nullptr;
  const char *one_of = nullptr, *like = nullptr;  // all values, and examples: "paid|failed" or "paid, failed"
  const char* format = nullptr;
  const char* more = nullptr;  // further keywords, as a JSON object
};

/// The value on which a shape is described. Specialise it for a type that is never empty.
template <class T>
T blank() {
  return T{};
}

class SchemaBuilder;

class Shape {
 public:
  using Name = std::string_view;

  Shape() = default;  // its rows do nothing
  explicit Shape(JsonObject& json) : json_(&json) {}
  explicit Shape(SchemaBuilder& schema) : schema_(&schema) {}

  /// Gives the object a schema of its own. Shapes of one name share it. The first name of an object counts.
  void named(const char* schema, const char* says = nullptr) const;
  /// Further keywords for the schema of the object, or of one member, as a JSON object.
  void keywords(const char* more, Name member = {}) const;
  /// Its rows are left out unless `present`. It is false if they need not run.
  Shape only_if(bool present) const;
  explicit operator bool() const { return json_ || schema_; }

  void text(Name name, std::string_view value, const About& about = {}) const;
  void number(Name name, std::int64_t value, const About& about = {}) const;
  void flag(Name name, bool value, const About& about = {}) const;
  void amount(Name name, std::int64_t minor, Currency in, const About& about = {}) const;
  void currency(Currency value) const { text("currency", value.code(), {.as = "Currency"}); }
  /// "amount" and "currency".
  void money(Money value, const About& about = {}) const;
  /// An object that is JSON already.
  void json(Name name, std::string_view value, const About& about = {}) const;
  /// Members that were stored as JSON. Other rows describe them.
  void stored_members(std::string_view members) const;

  // An empty text, the time 0 and an id that is not set are null.
  void text_or_null(Name name, std::string_view value, const About& about = {}) const;
  void time(Name name, Micros value, const About& about = {}) const;
  void id_or_null(Name name, const auto& id, const About& about = {}) const {
    text_or_null(name, id ? id.text() : std::string(), about);
  }
  void number_or_null(Name name, bool known, std::int64_t value, const About& about = {}) const;
  void flag_or_null(Name name, bool known, bool value, const About& about = {}) const;

  // `rows` is a shape, or a lambda that writes to this one.
  void object(Name name, const auto& rows, const About& about = {}) const {
    if (begin(name, '{')) run(rows);
    end(name, Nested::object, about);
  }
  void object_or_null(Name name, bool present, const auto& rows, const About& about = {}) const {
    if (!present && !schema_) return json(name, "null");
    if (begin(name, '{')) run(rows);
    end(name, Nested::object_or_null, about);
  }
  template <class Items>
  void list(Name name, Items&& items, const auto& rows, const About& about = {}) const {
    if (json_) json_->list(name, items, [&](const auto& item) { this->run(rows, item); });
    if (!schema_) return;
    begin(name, '[');
    run(rows, blank<std::ranges::range_value_t<Items>>());
    end(name, Nested::list, about);
  }
  void texts(Name name, auto&& items, const About& about = {}) const {
    if (begin(name, '[') && json_)
      for (const auto& item : items) {
        if constexpr (requires { item.text(); })
          json_->next(json_string(item.text()));
        else
          json_->next(json_string(item));
      }
    end(name, Nested::texts, about);
  }
  /// The rows of another named shape, as members of this object.
  void extends(const auto& rows) const {
    if (schema_) begin("", '{');
    run(rows);
    if (schema_) end("", Nested::base, {});
  }

 private:
  friend class Body;
  enum class Nested : std::uint8_t { object, object_or_null, list, texts, base };

  /// True: the value must be written. `type` is one of JSON Schema, or a schema's name.
  bool row(Name name, const char* type, bool or_null, const About& about) const;
  bool begin(Name name, char bracket) const;
  void end(Name name, Nested what, const About& about) const;
  void run(const auto& rows, const auto&... item) const {
    if constexpr (std::is_invocable_v<decltype(rows), Shape, decltype(item)...>)
      rows(schema_ ? Shape(*schema_) : *this, item...);
    else
      rows(item...);
  }

  JsonObject* json_ = nullptr;
  SchemaBuilder* schema_ = nullptr;
  bool required_ = true;
};

/// A shape with its last arguments. It must not outlive them.
auto with(const auto& shape, const auto&... last) {
  return [&](Shape out, const auto&... first) -> void { shape(out, first..., last...); };
}

std::string shaped(const auto& shape, const auto&... values) {
  JsonObject json(1'000);
  shape(Shape(json), values...);
  return std::move(json).done();
}

template <class... Values>
void run_on_blanks(Shape out, void (*shape)(Shape, Values...)) {
  shape(out, blank<std::remove_cvref_t<Values>>()...);
}
/// For Resource::shapes.
template <auto shape>
void described(Shape out) {
  run_on_blanks(out, shape);
}
using Described = void (*)(Shape);

/// A JSON object with the schemas of these named shapes, and of those inside them.
std::string schemas_of(std::span<const Described> shapes);

}  // namespace settled
