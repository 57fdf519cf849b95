#include "tests/json_schema.hpp"

#include "text/encoding/utf8.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <mutex>
#include <optional>
#include <regex>
#include <set>

namespace settled::tests {
namespace {
using Value = nlohmann::json;

bool has_pattern(const std::string& text, const std::string& pattern) {
  static std::mutex mutex;
  static std::map<std::string, std::regex> compiled;
  const std::lock_guard lock(mutex);
  return std::regex_search(text, compiled.try_emplace(pattern, pattern).first->second);
}

bool has_format(const std::string& text, const std::string& format) {
  static const std::map<std::string, std::string> patterns{
      {"date", R"(^\d{4}-\d\d-\d\d$)"},
      {"date-time", R"(^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$)"},
      {"uuid", "^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$"},
      {"binary", ""}};
  return patterns.contains(format) && has_pattern(text, patterns.at(format));
}

bool has_type(const Value& value, const Value& type) {
  if (type.is_array())
    return std::any_of(type.begin(), type.end(), [&](const Value& one) { return has_type(value, one); });
  const auto& name = type.get_ref<const std::string&>();
  return name == "integer" ? value.is_number_integer() : name == value.type_name();
}

std::size_t length_of(const Value& text) { return character_count(text.get_ref<const std::string&>()); }

/// The keywords that look at one value, and at nothing below it.
using Holds = bool (*)(const Value& value, const Value& rule);
const std::map<std::string, Holds> assertions{
    {"type", has_type},
    {"const", [](const Value& v, const Value& rule) { return v == rule; }},
    {"enum", [](const Value& v, const Value& rule) { return std::count(rule.begin(), rule.end(), v) > 0; }},
    {"pattern", [](const Value& v, const Value& rule) { return !v.is_string() || has_pattern(v, rule); }},
    {"format", [](const Value& v, const Value& rule) { return !v.is_string() || has_format(v, rule); }},
    {"minLength", [](const Value& v, const Value& rule) { return !v.is_string() || length_of(v) >= rule; }},
    {"maxLength", [](const Value& v, const Value& rule) { return !v.is_string() || length_of(v) <= rule; }},
    {"minimum", [](const Value& v, const Value& rule) { return !v.is_number() || v >= rule; }},
    {"maximum", [](const Value& v, const Value& rule) { return !v.is_number() || v <= rule; }},
    {"exclusiveMinimum", [](const Value& v, const Value& rule) { return !v.is_number() || v > rule; }},
    {"minItems", [](const Value& v, const Value& rule) { return !v.is_array() || v.size() >= rule; }},
    {"maxItems", [](const Value& v, const Value& rule) { return !v.is_array() || v.size() <= rule; }},
    {"minProperties", [](const Value& v, const Value& rule) { return !v.is_object() || v.size() >= rule; }},
    {"maxProperties", [](const Value& v, const Value& rule) { return !v.is_object() || v.size() <= rule; }},
    {"uniqueItems", [](const Value& v, const Value& rule) {
       return !v.is_array() || rule == false || std::set<Value>(v.begin(), v.end()).size() == v.size();
     }}};
const std::set<std::string> annotations{"description", "examples", "deprecated"};
const std::set<std::string> applicators{"$ref",  "allOf",    "anyOf",      "oneOf",
                                        "items", "required", "properties", "additionalProperties"};

/// The comparison of one value with all the schemas that apply to it.
class Comparison {
 public:
  Comparison(const Value& document, const Value& value, std::string place)
      : document_(document), value_(value), place_(std::move(place)) {}

  std::vector<std::string> with(const Value& schema) && {
    apply(schema);
    if (named_)
      for (const auto& member : value_.items())
        if (!named_->contains(member.key())) note("the member " + member.key() + " is not described");
    return std::move(found_);
  }

 private:
  void note(const std::string& what) { found_.push_back((place_.empty() ? "/" : place_) + ": " + what); }

  void apply(const Value& schema) {
    if (schema.is_boolean()) {
      if (schema == false) note("it must not be there");
      return;
    }
    for (const auto& [keyword, rule] : schema.items()) {
      if (const auto assertion = assertions.find(keyword); assertion != assertions.end()) {
        if (!assertion->second(value_, rule))
          note(excerpt(value_.dump()) + " breaks " + keyword + ' ' + rule.dump());
      } else if (!annotations.contains(keyword) && !applicators.contains(keyword)) {
        note("the keyword " + keyword + " is not known");
      } else if (keyword == "$ref") {
        apply(document_.at(Value::json_pointer(rule.get<std::string>().substr(1))));
      } else if (keyword == "allOf") {
        for (const Value& part : rule) apply(part);
      } else if (keyword == "anyOf" || keyword == "oneOf") {
        choose(rule, keyword == "oneOf");
      } else if (keyword == "items" && value_.is_array()) {
        for (const Value& item : value_) descend(item, "*", rule);
      }
    }
    if (value_.is_object()) apply_to_members(schema);
  }

  void apply_to_members(const Value& schema) {
    if (const auto required = schema.find("required"); required != schema.end())
      for (const Value& name : *required)
        if (!value_.contains(name.get<std::string>())) note("the member " + name.dump() + " is missing");
    const auto properties = schema.find("properties"), others = schema.find("additionalProperties");
    if (properties == schema.end() && others == schema.end()) return;
    if (!named_) named_.emplace();
    for (const auto& [name, member] : value_.items()) {
      const bool is_property = properties != schema.end() && properties->contains(name);
      if (!is_property && others == schema.end()) continue;
      descend(member, name, is_property ? properties->at(name) : *others);
      named_->insert(name);
    }
  }

  void descend(const Value& below, const std::string& name, const Value& schema) {
    for (auto& one : Comparison(document_, below, place_ + '/' + name).with(schema))
      found_.push_back(std::move(one));
  }

  /// If no alternative fits, the mismatches of the nearest one are noted.
  void choose(const Value& alternatives, bool only_one) {
    int fitting = 0;
    std::vector<std::string> nearest;
    for (const Value& alternative : alternatives) {
      Comparison one(document_, value_, place_);
      one.apply(alternative);
      if (one.found_.empty()) {
        ++fitting;
        if (one.named_ && !named_) named_.emplace();
        if (one.named_) named_->merge(*one.named_);
      } else if (nearest.empty() || one.found_.size() < nearest.size()) {
        nearest = std::move(one.found_);
      }
    }
    if (fitting == 0) found_.insert(found_.end(), nearest.begin(), nearest.end());
    if (fitting > 1 && only_one) note("several alternatives of oneOf fit");
  }

  const Value& document_;
  const Value& value_;
  std::string place_;
  std::optional<std::set<std::string>> named_;  // the members with a schema; nothing: any member may be there
  std::vector<std::string> found_;
};
}  // namespace

std::vector<std::string> mismatches(const nlohmann::json& value, const nlohmann::json& schema,
                                    const nlohmann::json& document) {
  return Comparison(document, value, "").with(schema);
}
}  // namespace settled::tests
