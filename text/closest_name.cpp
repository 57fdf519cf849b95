#include "text/closest_name.hpp"

#include <algorithm>
#include <numeric>

namespace settled {
namespace {
/// What other systems call a setting, and its name here.
constexpr std::pair<std::string_view, std::string_view> synonyms[] = {
    {"endpoint", "url"}, {"vault_secret_key", "bearer_token"}, {"vault_hmac_key", "secret"}};

std::size_t edit_distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const auto above = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, diagonal + (a[i - 1] == b[j - 1] ? 0U : 1U)});
      diagonal = above;
    }
  }
  return row[b.size()];
}
}  // namespace

std::string closest_name(std::string_view name, const std::vector<std::string_view>& candidates) {
  for (const auto& [theirs, ours] : synonyms)
    if (name == theirs && std::ranges::count(candidates, ours) > 0) return std::string(ours);
  std::string best;
  if (name.size() > 64) return best;  // too long for a name
  auto best_distance = std::max<std::size_t>(2, name.size() / 3) + 1;
  for (const auto candidate : candidates) {
    const auto distance = edit_distance(name, candidate);
    if (distance < best_distance) {
      best = candidate;
      best_distance = distance;
    }
  }
  return best;
}

std::string closest_name(std::string_view name, const std::vector<std::string>& candidates) {
  return closest_name(name, std::vector<std::string_view>(candidates.begin(), candidates.end()));
}

std::string listed(const std::vector<std::string_view>& names) {
  std::string text;
  for (const auto name : names) text.append(text.empty() ? "" : ", ").append(name);
  return text;
}
}  // namespace settled
