#include "config/setting.hpp"

#include "security/secrets/secret_cache.hpp"
#include "security/signing/signer.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

namespace settled {
namespace {

/// "60 s" meant for a key in milliseconds is 60000. For the hint only, never for the value.
std::optional<std::int64_t> with_unit(std::string_view text, std::string_view key_unit) {
  std::int64_t number = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || key_unit.empty()) return std::nullopt;
  std::string_view unit(end, static_cast<std::size_t>(text.data() + text.size() - end));
  while (unit.starts_with(' ')) unit.remove_prefix(1);
  struct Unit {
    std::string_view name;
    std::int64_t ms;
  };
  constexpr std::array<Unit, 7> units{{{"ms", 1},
                                       {"s", 1000},
                                       {"sec", 1000},
                                       {"seconds", 1000},
                                       {"m", 60'000},
                                       {"min", 60'000},
                                       {"h", 3'600'000}}};
  for (const auto& u : units) {
    if (u.name != unit) continue;
    std::int64_t ms = 0;
    if (__builtin_mul_overflow(number, u.ms, &ms)) return std::nullopt;
    return key_unit == "seconds" ? ms / 1000 : ms;
  }
  return std::nullopt;
}

}  // namespace

std::string_view to_string(SettingKind kind) {
  constexpr std::array<std::string_view, 5> names{"text", "number", "on_off", "list", "secret"};
  return names.at(static_cast<std::size_t>(kind));
}

std::optional<std::string> resolve_secret(std::string_view reference, const RawValue& source, Secret& out) {
  auto colon = reference.find(':');
  if (!is_reference(reference))
    return "is not a reference. A secret does not stand in the configuration: write \"env:NAME\" or "
           "\"file:PATH\".";
  auto name = std::string(reference.substr(colon + 1));
  if (reference.starts_with("env:")) {
    if (!source.environment || !source.environment->contains(name))
      return "names the environment variable " + name + ", which is not set.";
    out = Secret(std::string(reference), source.environment->at(name));
    return std::nullopt;
  }
  const bool in_file = reference.starts_with("file:");
  if (!in_file && !source.open) return R"(cannot come from Vault. Write "env:NAME" or "file:PATH".)";
  if (in_file && source.locate) name = source.locate(name);
  const auto located = std::string(reference.substr(0, colon + 1)) + name;
  try {
    out = source.open ? source.open(located) : Secret(located, read_secret_file(name).value);
  } catch (const SecurityError& wrong) {
    return in_file ? "names the file " + name + ", which is missing, empty or not readable."
                   : "cannot be read: " + std::string(wrong.what()) + '.';
  }
  return std::nullopt;
}

namespace setting {

std::string Range::text() const {
  const auto range = std::to_string(min) + "–" + std::to_string(max);
  return unit.empty() ? range : range + " (" + unit + ")";
}

std::string joined(const std::vector<std::string>& words, std::string_view between) {
  std::string out;
  for (const auto& word : words) out.append(out.empty() ? "" : between).append(word);
  return out;
}

std::optional<std::int64_t> whole_number(std::string_view text) {
  std::int64_t value = 0;
  auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

std::optional<std::string> read_number(const RawValue& raw, const Range& range, std::int64_t& out) {
  std::optional<std::int64_t> value;
  std::string_view text;
  if (const auto* n = std::get_if<std::int64_t>(&raw.value)) value = *n;
  if (const auto* s = std::get_if<std::string>(&raw.value)) {
    text = *s;
    if (!raw.typed) value = whole_number(*s);
  }
  if (!value) {
    auto meant = whole_number(text);
    if (!meant) meant = with_unit(text, range.unit);
    if (!meant || *meant < range.min || *meant > range.max) meant = out;
    return "is not a whole number" + (range.unit.empty() ? "" : " of " + range.unit) + " (" +
           Range{range.min, range.max}.text() + "). Write " + std::to_string(*meant) + ".";
  }
  if (*value < range.min || *value > range.max) return "is outside " + range.text() + ".";
  out = *value;
  return std::nullopt;
}

std::optional<std::string> read_text(const RawValue& raw, std::string& out) {
  const auto* s = std::get_if<std::string>(&raw.value);
  if (!s) return "is not a text. Put it in quotes.";
  out = *s;
  return std::nullopt;
}

std::optional<std::string> read_path(const RawValue& raw, std::string& out) {
  auto wrong = read_text(raw, out);
  if (!wrong && raw.locate && !out.empty()) out = raw.locate(out);
  return wrong;
}

std::optional<std::string> read_on_off(const RawValue& raw, bool& out) {
  if (const auto* b = std::get_if<bool>(&raw.value)) {
    out = *b;
    return std::nullopt;
  }
  const auto* s = std::get_if<std::string>(&raw.value);
  if (!s || raw.typed) return "is neither true nor false (without quotes).";
  const bool on = *s == "on" || *s == "true" || *s == "1";
  if (!on && *s != "off" && *s != "false" && *s != "0") return "is neither on nor off.";
  out = on;
  return std::nullopt;
}

std::optional<std::string> read_list(const RawValue& raw, const std::vector<std::string>& only,
                                     std::vector<std::string>& out) {
  std::vector<std::string> values;
  if (const auto* list = std::get_if<std::vector<std::string>>(&raw.value)) values = *list;
  if (const auto* line = std::get_if<std::string>(&raw.value); line && !raw.typed) {
    std::istringstream parts(*line);  // an environment variable has commas between them
    for (std::string part; std::getline(parts >> std::ws, part, ',');) values.push_back(part);
  }
  if (values.empty()) return R"(is not a list of texts. Write ["…", "…"].)";
  for (const auto& value : values)
    if (!only.empty() && std::find(only.begin(), only.end(), value) == only.end())
      return "names \"" + value + "\", which is not one of " + joined(only, ", ") + ".";
  out = std::move(values);
  return std::nullopt;
}

std::optional<std::string> read_secret(const RawValue& raw, Secret& out) {
  const auto* s = std::get_if<std::string>(&raw.value);
  if (!s) return "is not a reference. Write \"env:NAME\" or \"file:PATH\".";
  return resolve_secret(*s, raw, out);
}

std::optional<std::string> read_signing_key(const RawValue& raw, Secret& out) {
  const auto* name = std::get_if<std::string>(&raw.value);
  if (!name || !name->starts_with(hsm_scheme)) return read_secret(raw, out);
  out = Secret(*name, *name);
  return std::nullopt;
}

}  // namespace setting
}  // namespace settled
