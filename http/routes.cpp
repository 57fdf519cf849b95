#include "http/routes.hpp"

#include "http/resources/resources.hpp"

#include <algorithm>
#include <map>

namespace settled {
namespace {
enum class Fit : std::uint8_t { none, by_slot, literal };

/// Takes the text up to the next '/' away from `rest`.
std::string_view next_segment(std::string_view& rest) {
  const auto segment = rest.substr(0, rest.find('/'));
  rest.remove_prefix(std::min(segment.size() + 1, rest.size()));
  return segment;
}

Fit fit(std::string_view pattern, std::string_view path) {
  if (pattern.find('{') == std::string_view::npos) return pattern == path ? Fit::literal : Fit::none;
  if (std::count(pattern.begin(), pattern.end(), '/') != std::count(path.begin(), path.end(), '/'))
    return Fit::none;
  while (!pattern.empty()) {
    const auto wanted = next_segment(pattern), given = next_segment(path);
    if (wanted.starts_with('{') ? given.empty() : wanted != given) return Fit::none;
  }
  return Fit::by_slot;
}

bool takes(const Route& r, std::string_view method) {
  return r.method == method || (method == "HEAD" && r.takes_head());
}

std::vector<Errc> joined(std::vector<Errc> first, const std::vector<Errc>& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}
}  // namespace

const std::vector<Resource>& resources() {
  static const auto all = std::apply([](auto... make) { return std::vector{make()...}; }, resource_files);
  return all;
}

std::span<const Route> routes() {
  static const std::vector<Route> all = [] {
    std::vector<Route> rows;
    for (const Resource& resource : resources())
      rows.insert(rows.end(), resource.routes.begin(), resource.routes.end());
    return rows;
  }();
  return all;
}

std::vector<Errc> with_amount(const std::vector<Errc>& own) {
  return joined(
      {Errc::amount_decimals, Errc::amount_overflow, Errc::amount_not_positive, Errc::unknown_currency}, own);
}

std::vector<Errc> with_key(const std::vector<Errc>& own) {
  return joined({Errc::idempotency_key_missing, Errc::idempotency_mismatch, Errc::archived}, own);
}

std::string_view slot_name(std::string_view pattern, int n) {
  while (!pattern.empty())
    if (const auto segment = next_segment(pattern); segment.starts_with('{') && n-- == 0)
      return segment.substr(1, segment.size() - 2);
  return {};
}

std::string_view slot_in(std::string_view pattern, std::string_view path, int n) {
  while (!pattern.empty()) {
    const auto given = next_segment(path);
    if (next_segment(pattern).starts_with('{') && n-- == 0) return given;
  }
  return {};
}

RouteMatch match_route(std::string_view method, std::string_view path) {
  Fit best = Fit::none;
  for (const Route& r : routes()) {
    const Fit found = fit(r.pattern, path);
    if (found == Fit::literal && takes(r, method)) return {&r, ""};
    best = std::max(best, found);
  }
  RouteMatch match;
  if (best == Fit::none) return match;
  for (const Route& r : routes()) {
    if (fit(r.pattern, path) != best) continue;
    if (takes(r, method)) return {&r, ""};
    match.allow.append(match.allow.empty() ? "" : ", ").append(r.method);
    if (r.takes_head()) match.allow += ", HEAD";
  }
  return match;
}
}  // namespace settled
