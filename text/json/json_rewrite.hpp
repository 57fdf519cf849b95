// Changes the values of a JSON text, and keeps its structure.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace settled {
/// Gets each string and number, with the name of its member or of the array that it is in. In
/// {"account":{"number":…}} the name is "account".
using ChangeJsonValue = std::function<void(std::string_view name, std::string& value)>;

/// A number that was changed becomes a string. Nothing: the text is no JSON object or array.
std::optional<std::string> rewritten_json(std::string json, const ChangeJsonValue& change);
}  // namespace settled
