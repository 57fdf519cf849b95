// How a setting is described: its name, which values are allowed, where the value goes. Checks, error texts,
// the table of `settled config check` and `settlectl connector types` all follow from the description.
//
// config/schema.cpp describes the settings of the program. The folder of a connector describes the settings
// that only this type of connector has.
#pragma once
#include "security/secret.hpp"
#include "text/reference.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace settled {

/// The environment of the process.
using Variables = std::map<std::string, std::string>;

/// A value as its source wrote it. The environment and flags only know text. TOML knows types, and a number
/// in quotes is an error there.
struct RawValue {
  std::variant<std::monostate, std::string, std::int64_t, bool, std::vector<std::string>> value;
  bool typed = false;
  std::string written{};                   // as it stands in its source, for the error text
  const Variables* environment = nullptr;  // where "env:NAME" is looked up
  /// Where a path in this value leads. Not set: it counts from the working folder.
  std::function<std::string(const std::string& path)> locate{};
  /// Reads "vault:PATH#KEY" and "file:PATH" so that they can rotate. Not set: only files are read, and once.
  std::function<Secret(const std::string& reference)> open{};
};

/// What a form shows for a setting, and which JSON type its value has.
enum class SettingKind : std::uint8_t { text, number, on_off, list, secret };
std::string_view to_string(SettingKind kind);

/// One setting of a Target, which is the struct that holds the value.
template <class Target>
struct Setting {
  std::string name;                      // "breaker.timeout_ms"
  std::string allowed;                   // "1000–600000 (milliseconds)"
  std::vector<std::string> variables{};  // further names in the environment: "HTTP_PORT"
  std::string flag{};                    // "--http-port"
  bool secret = false;                   // an error text does not repeat the value
  std::string meaning{};                 // for operators, in `settlectl connector types`
  /// Stores the value, or returns what is wrong with it, to follow `name = value `.
  std::function<std::optional<std::string>(Target&, const RawValue&)> set{};
  std::function<std::string(const Target&)> show{};
  SettingKind kind = SettingKind::text;
  std::vector<std::string> choices{};  // empty: any text
  bool required = false;
  std::function<Secret&(Target&)> secret_in{};  // set if the value is a Secret

  Setting needed() && {
    required = true;
    return std::move(*this);
  }

  Setting means(std::string text) && {
    meaning = std::move(text);
    return std::move(*this);
  }
};

/// "env:NAME", "file:PATH" and "vault:PATH#KEY" become their secret. Returns what is wrong, without a value
/// that could be a secret itself.
std::optional<std::string> resolve_secret(std::string_view reference, const RawValue& source, Secret& out);

/// The usual kinds of settings. `at` leads from a Target to its member: &RestBankSettings::key_id, or a
/// function.
namespace setting {

struct Range {
  std::int64_t min = 0, max = 0;
  std::string unit{};
  std::string text() const;  // "1000–600000 (milliseconds)"
};

// Each stores the value in `out`, or returns what is wrong with it.
std::optional<std::string> read_text(const RawValue& raw, std::string& out);
std::optional<std::string> read_path(const RawValue& raw, std::string& out);
std::optional<std::string> read_on_off(const RawValue& raw, bool& out);
std::optional<std::string> read_secret(const RawValue& raw, Secret& out);
std::optional<std::string> read_signing_key(const RawValue& raw, Secret& out);
/// `only`: the texts that are allowed; empty: all.
std::optional<std::string> read_list(const RawValue& raw, const std::vector<std::string>& only,
                                     std::vector<std::string>& out);
/// The error text suggests the old value of `out` if it cannot guess what was meant.
std::optional<std::string> read_number(const RawValue& raw, const Range& range, std::int64_t& out);
std::optional<std::int64_t> whole_number(std::string_view text);
std::string joined(const std::vector<std::string>& words, std::string_view between);

// In a template, clang-tidy 14 does not see a move into a designated initialiser.
// NOLINTBEGIN(performance-unnecessary-value-param)

/// A whole number, or a duration in the unit of its type.
template <class Target, class At>
Setting<Target> number(std::string name, At at, std::int64_t min, std::int64_t max, std::string unit = "") {
  using Field = std::remove_cvref_t<std::invoke_result_t<At, Target&>>;
  const auto value_at = [at](const Target& target) {
    if constexpr (std::is_integral_v<Field>)
      return static_cast<std::int64_t>(std::invoke(at, target));
    else
      return static_cast<std::int64_t>(std::invoke(at, target).count());
  };
  const Range range{min, max, std::move(unit)};
  return {.name = std::move(name),
          .allowed = range.text(),
          .set = [=](Target& target, const RawValue& raw) -> std::optional<std::string> {
            auto value = value_at(target);
            if (auto wrong = read_number(raw, range, value)) return wrong;
            std::invoke(at, target) = static_cast<Field>(value);
            return std::nullopt;
          },
          .show = [=](const Target& target) { return std::to_string(value_at(target)); },
          .kind = SettingKind::number};
}

template <class Target, class At>
Setting<Target> text(std::string name, At at, std::string allowed) {
  return {
      .name = std::move(name),
      .allowed = std::move(allowed),
      .set = [at](Target& target, const RawValue& raw) { return read_text(raw, std::invoke(at, target)); },
      .show = [at](const Target& target) -> std::string { return std::invoke(at, target); }};
}

/// A file or a folder. In settled.toml it is relative to that file.
template <class Target, class At>
Setting<Target> path(std::string name, At at, std::string allowed) {
  auto one = text<Target>(std::move(name), at, std::move(allowed));
  one.set = [at](Target& target, const RawValue& raw) { return read_path(raw, std::invoke(at, target)); };
  return one;
}

template <class Target, class At>
Setting<Target> on_off(std::string name, At at) {
  return {
      .name = std::move(name),
      .allowed = "true | false (flags: on | off)",
      .set = [at](Target& target, const RawValue& raw) { return read_on_off(raw, std::invoke(at, target)); },
      .show = [at](const Target& target) { return std::invoke(at, target) ? "true" : "false"; },
      .kind = SettingKind::on_off};
}

template <class Target, class At>
Setting<Target> list(std::string name, At at, std::string allowed, std::vector<std::string> only = {}) {
  return {.name = std::move(name),
          .allowed = std::move(allowed),
          .set = [at, only](Target& target,
                            const RawValue& raw) { return read_list(raw, only, std::invoke(at, target)); },
          .show = [at](const Target& target) { return joined(std::invoke(at, target), ","); },
          .kind = SettingKind::list,
          .choices = only};
}

template <class Target, class At>
Setting<Target> secret(std::string name, At at) {
  return {
      .name = std::move(name),
      .allowed = "env:NAME | file:PATH | vault:PATH#KEY",
      .secret = true,
      .set = [at](Target& target, const RawValue& raw) { return read_secret(raw, std::invoke(at, target)); },
      .show = [at](const Target& target) -> std::string {
        const Secret& value = std::invoke(at, target);
        return value.reference().empty() ? "" : "*** (" + value.reference() + ")";
      },
      .kind = SettingKind::secret,
      .secret_in = [at](Target& target) -> Secret& { return std::invoke(at, target); }};
}

/// As Signers::open takes it.
template <class Target, class At>
Setting<Target> signing_key(std::string name, At at) {
  auto one = secret<Target>(std::move(name), at);
  one.allowed = "hsm:LABEL; in development also " + one.allowed;
  one.set = [at](Target& target, const RawValue& raw) {
    return read_signing_key(raw, std::invoke(at, target));
  };
  return one;
}

/// One of an enum's values, which to_string names.
template <class Target, class At, class Enum, std::size_t n>
Setting<Target> choice(std::string name, At at, const std::array<Enum, n>& values) {
  std::vector<std::string> names;
  names.reserve(n);
  for (const auto value : values) names.emplace_back(to_string(value));
  const auto allowed = joined(names, " | ");
  return {.name = std::move(name),
          .allowed = allowed,
          .set = [=](Target& target, const RawValue& raw) -> std::optional<std::string> {
            if (const auto* text = std::get_if<std::string>(&raw.value))
              for (const auto value : values)
                if (to_string(value) == *text) {
                  std::invoke(at, target) = value;
                  return std::nullopt;
                }
            return "is not one of " + allowed + ".";
          },
          .show = [at](const Target& target) { return std::string(to_string(std::invoke(at, target))); },
          .choices = names};
}

// NOLINTEND(performance-unnecessary-value-param)

/// The same setting, seen from the struct around its Target.
template <class Outer, class Inner, class At>
Setting<Outer> inside(const Setting<Inner>& inner, At at) {
  std::function<Secret&(Outer&)> secret_in;
  if (inner.secret_in)
    secret_in = [at, in = inner.secret_in](Outer& outer) -> Secret& { return in(std::invoke(at, outer)); };
  return {.name = inner.name,
          .allowed = inner.allowed,
          .variables = inner.variables,
          .flag = inner.flag,
          .secret = inner.secret,
          .meaning = inner.meaning,
          .set = [at, set = inner.set](Outer& outer,
                                       const RawValue& raw) { return set(std::invoke(at, outer), raw); },
          .show = [at, show = inner.show](const Outer& outer) { return show(std::invoke(at, outer)); },
          .kind = inner.kind,
          .choices = inner.choices,
          .required = inner.required,
          .secret_in = secret_in};
}

}  // namespace setting
}  // namespace settled
