#include "http/json/shape.hpp"

#include <nlohmann/json.hpp>

#include <sstream>

namespace settled {

class SchemaBuilder {
 public:
  using Schema = nlohmann::ordered_json;

  static Schema of_value(const char* type, bool or_null, const About& about) {
    Schema schema;
    if (about.as || std::isupper(*type))
      schema = reference_to(about.as ? about.as : type);
    else if (about.one_of)
      schema["enum"] = words_in(about.one_of);
    else
      schema["type"] = or_null ? Schema::array({type, "null"}) : Schema(type);
    if (about.one_of && or_null) schema["enum"].push_back(nullptr);
    if (about.like) schema["examples"] = words_in(about.like);
    if (about.format) schema["format"] = about.format;
    if (about.more) add_keywords(schema, about.more);
    return schema;
  }
  static void add_keywords(Schema& schema, const char* text) {
    const auto more = Schema::parse(text);
    if (more.contains("$ref") || more.contains("enum")) schema.erase("type");
    schema.merge_patch(more);
  }
  static Schema list_of(Schema item) { return {{"type", "array"}, {"items", std::move(item)}}; }
  static Schema or_null(Schema object) {
    if (!object.contains("type")) return {{"anyOf", Schema::array({object, Schema{{"type", "null"}}})}};
    object["type"] = Schema::array({"object", "null"});
    return object;
  }

  void open() { open_.emplace_back(); }
  void name(const char* own, const char* says) {
    if (open_.back().name) return;
    open_.back().name = own;
    if (says) open_.back().schema["description"] = says;
  }
  Schema& schema_of(std::string_view member) {
    return member.empty() ? open_.back().schema : open_.back().schema["properties"][std::string(member)];
  }
  void add_base(Schema base) { open_.back().bases.push_back(std::move(base)); }
  void add_member(std::string_view member, Schema schema, const char* says, bool required) {
    if (says) schema["description"] = says;
    Schema& object = open_.back().schema;
    object["properties"][std::string(member)] = std::move(schema);
    if (required) object["required"].push_back(member);
  }
  Schema close() {
    Open object = std::move(open_.back());
    open_.pop_back();
    if (!object.bases.empty()) {
      if (object.schema.contains("properties")) object.bases.push_back(std::move(object.schema));
      object.schema = {{"allOf", object.bases}};
    }
    return define(object.name, std::move(object.schema));
  }

  /// Of two shapes with one name, the schema has all members, and requires those that both do.
  Schema define(const char* own, Schema schema) {
    if (!own) return schema;
    Schema& known = named_.emplace(std::string(own), Schema(schema)).first.value();
    if (!known.contains("required")) return reference_to(own);
    for (const auto& member : schema["properties"].items())
      known["properties"].emplace(member.key(), Schema(member.value()));
    const Schema& required = schema["required"];
    std::erase_if(known["required"].get_ref<Schema::array_t&>(), [&](const Schema& member) {
      return std::find(required.begin(), required.end(), member) == required.end();
    });
    return reference_to(own);
  }
  std::string text() const { return named_.dump(); }

 private:
  struct Open {
    const char* name = nullptr;
    Schema schema = {{"type", "object"}}, bases;
  };
  static Schema reference_to(const std::string& own) { return {{"$ref", "#/components/schemas/" + own}}; }
  static Schema words_in(const char* list) {
    Schema words;
    std::istringstream in(list);
    const char between = std::string_view(list).find('|') == std::string_view::npos ? ',' : '|';
    for (std::string word; std::getline(in >> std::ws, word, between);) words.push_back(word);
    return words;
  }

  std::vector<Open> open_;
  Schema named_ = Schema::object();
};

std::string schemas_of(std::span<const Described> shapes) {
  SchemaBuilder builder;
  for (const Described shape : shapes) {
    builder.open();
    shape(Shape(builder));
    builder.close();
  }
  return builder.text();
}

void Shape::named(const char* schema, const char* says) const {
  if (schema_) schema_->name(schema, says);
}

void Shape::keywords(const char* more, Name member) const {
  if (schema_ && more) SchemaBuilder::add_keywords(schema_->schema_of(member), more);
}

Shape Shape::only_if(bool present) const {
  Shape part = *this;
  part.required_ = false;
  if (!present) part.json_ = nullptr;
  return part;
}

bool Shape::row(Name name, const char* type, bool or_null, const About& about) const {
  if (schema_)
    schema_->add_member(name, SchemaBuilder::of_value(type, or_null, about), about.says, required_);
  return json_ != nullptr;
}

bool Shape::begin(Name name, char bracket) const {
  if (schema_) schema_->open();
  if (json_) json_->open(name, bracket);
  return static_cast<bool>(*this);
}

void Shape::end(Name name, Nested what, const About& about) const {
  if (json_) json_->close(what == Nested::texts ? ']' : '}');
  if (!schema_) return;
  auto schema = schema_->close();
  if (what == Nested::base) return schema_->add_base(std::move(schema));
  if (what == Nested::texts) schema = SchemaBuilder::of_value("string", false, about);
  if (what == Nested::texts || what == Nested::list) schema = SchemaBuilder::list_of(std::move(schema));
  if (what == Nested::object_or_null) schema = SchemaBuilder::or_null(std::move(schema));
  if (about.says) schema["description"] = about.says;
  if (what != Nested::texts) schema = schema_->define(about.as, std::move(schema));
  schema_->add_member(name, std::move(schema), nullptr, required_);
}

void Shape::text(Name name, std::string_view value, const About& about) const {
  if (row(name, "string", false, about)) json_->text(name, value);
}

void Shape::text_or_null(Name name, std::string_view value, const About& about) const {
  if (row(name, "string", true, about)) json_->text_or_null(name, value);
}

void Shape::number(Name name, std::int64_t value, const About& about) const {
  if (row(name, "integer", false, about)) json_->number(name, value);
}

void Shape::number_or_null(Name name, bool known, std::int64_t value, const About& about) const {
  if (row(name, "integer", true, about)) json_->raw(name, known ? std::to_string(value) : "null");
}

void Shape::flag(Name name, bool value, const About& about) const {
  if (row(name, "boolean", false, about)) json_->flag(name, value);
}

void Shape::flag_or_null(Name name, bool known, bool value, const About& about) const {
  if (row(name, "boolean", true, about)) json_->raw(name, !known ? "null" : value ? "true" : "false");
}

void Shape::time(Name name, Micros value, const About& about) const {
  if (row(name, "Time", false, about)) json_->time(name, value);
}

void Shape::amount(Name name, std::int64_t minor, Currency in, const About& about) const {
  if (row(name, "AmountText", false, about)) json_->text(name, format_amount(minor, in));
}

void Shape::money(Money value, const About& about) const {
  amount("amount", value.minor, value.currency, about);
  currency(value.currency);
}

void Shape::json(Name name, std::string_view value, const About& about) const {
  if (!row(name, "object", false, about)) return;
  // A foreign writer may have put line ends between the values. They would break a stream of events.
  std::string line(value.empty() ? "{}" : value);
  std::ranges::replace_if(
      line, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  json_->raw(name, line);
}

void Shape::stored_members(std::string_view members) const {
  if (json_ && !members.empty()) json_->next(members);
}

}  // namespace settled
