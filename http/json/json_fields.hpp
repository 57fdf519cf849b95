// One JSON object read field by field: collects what is wrong with each.
#pragma once
#include "domain/refusal.hpp"
#include "text/json/json_tree.hpp"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// Errors: malformed_body, wrong_type for a single value, and invalid_value for a NUL character, with the
/// JSON pointer in `field`.
Result<const JsonTree*> parse_json(std::string& body);

class JsonFields {
 public:
  /// Refuses every field that is not in `known`. `pointer` is the object's own.
  JsonFields(const JsonTree& tree, std::uint32_t object, std::string pointer,
             const std::vector<std::string_view>& known, std::vector<Refusal>& errors);

  /// The field's node index, or nothing when it is absent (an error when required). An optional field that is
  /// null is absent.
  std::optional<std::uint32_t> find(std::string_view name, bool required);
  /// True if the object has this field, also as null.
  bool names(std::string_view name) const;
  /// A text, or nothing with the error noted.
  std::optional<std::string_view> text(std::string_view name, bool required);
  /// A text, or the digits of a number exactly as written.
  std::optional<std::string_view> digits(std::string_view name, bool required);
  std::optional<bool> boolean(std::string_view name);
  /// Notes a refusal of this field; the refusal's own `field` is replaced.
  void refuse(std::string_view name, Refusal refusal);

  /// A text of `least` to `most` characters that can be seen.
  std::optional<std::string> line(std::string_view name, bool required, std::size_t least, std::size_t most);

  const JsonNode& node(std::uint32_t index) const { return tree_[index]; }

 private:
  const JsonTree& tree_;
  std::uint32_t object_;
  std::string pointer_;
  std::vector<Refusal>& errors_;
};

/// "a string", for an error text.
Text name_of(JsonKind kind);

}  // namespace settled
