#include "domain/compliance/name_checks.hpp"

#include "domain/bulk/bulk.hpp"
#include "domain/compliance/likeness.hpp"
#include "domain/compliance/list_entry.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::size_t other_rows_max = 1'000, other_rows_told = 20;
constexpr std::array check_counts{std::pair("same", &NameChecks::same),
                                  std::pair("other", &NameChecks::other),
                                  std::pair("unnamed", &NameChecks::unnamed)};
constexpr std::array check_gaps{std::pair("cannot_tell", &NameChecks::cannot_tell),
                                std::pair("not_told", &NameChecks::not_told)};

/// Here a doubt must not count as a match: Sall is not Fall, and Amadou is not Mamadou.
bool is_same_holder(const NameWords& named, const NameWords& holder) {
  constexpr int with_a_slip_min = 85;
  const auto has_own_given_name = [](const NameWords& one, const NameWords& other) {
    return std::ranges::any_of(one, [&](const NameWord& word) {
      return word.common && std::ranges::count(other, word.sound, &NameWord::sound) == 0;
    });
  };
  const Likeness like = likeness(named, holder);
  return like.score >= (like.slips > 0 ? with_a_slip_min : alike_score) &&
         !(has_own_given_name(named, holder) && has_own_given_name(holder, named));
}
}  // namespace

bool is_its_holder(const std::string& named, const std::string& holder) {
  return named == holder || is_same_holder(name_words(named), name_words(holder));
}

void NameChecks::count(std::int64_t row, const std::string& name, const std::string& operator_code,
                       const Holder& holder) {
  if (name.empty()) {
    ++unnamed;
  } else if (holder.name.empty()) {
    ++(holder.said == Holder::Said::cannot_tell ? cannot_tell : not_told)[operator_code];
  } else if (is_its_holder(name, holder.name)) {
    ++same;
  } else {
    ++other;
    if (other_rows.size() < other_rows_max) other_rows.push_back(row);
  }
}

void NameChecks::count_of_participant(std::int64_t row, const std::string& owner) {
  ++other;
  ++of_participants[owner];
  if (other_rows.size() < other_rows_max) other_rows.push_back(row);
}

std::int64_t NameChecks::unchecked() const {
  auto all = unnamed;
  for (const auto& [name, gaps] : check_gaps)
    for (const auto& [code, rows] : this->*gaps) all += rows;
  return all;
}

std::vector<Text> NameChecks::in_words() const {
  std::vector<Text> all;
  std::string rows;
  for (std::size_t i = 0; i < std::min(other_rows.size(), other_rows_told); ++i)
    rows += (i == 0 ? "" : ", ") + std::to_string(other_rows[i]);
  if (other_rows.size() > other_rows_told) rows += " …";
  if (other > 0)
    all.push_back(other == 1 ? say_compliance("names_one_other", rows)
                             : say_compliance("names_other", other, rows));
  for (const auto& [owner, count] : of_participants)
    all.push_back(say_compliance("names_of_participant", owner, count));
  if (same > 0) all.push_back(say_compliance("names_same", same));
  for (const auto& [code, count] : cannot_tell)
    all.push_back(code == at_a_bank ? say_compliance("names_at_banks", count)
                                    : say_compliance("names_cannot_tell", code, count));
  for (const auto& [code, count] : not_told)
    all.push_back(code == in_house ? say_compliance("names_not_here", count)
                                   : say_compliance("names_not_told", code, count));
  if (unnamed > 0 && !all.empty()) all.push_back(say_compliance("names_unnamed", unnamed));
  return all;
}

std::string json_of(const NameChecks& checks) {
  JsonObject json;
  for (const auto& [name, count] : check_counts) json.number(name, checks.*count);
  for (const auto& [name, gaps] : check_gaps) {
    json.open(name, '{');
    for (const auto& [code, rows] : checks.*gaps) json.number(code, rows);
    json.close('}');
  }
  json.open("of_participants", '{');
  for (const auto& [owner, rows] : checks.of_participants) json.number(owner, rows);
  json.close('}');
  return json
      .raw("other_rows", json_array(checks.other_rows, [](std::int64_t row) { return std::to_string(row); }))
      .done();
}

NameChecks name_checks_from(std::string_view json) {
  NameChecks checks;
  const auto stored = json_value_from(json);
  if (!stored) return checks;
  for (const auto& [name, count] : check_counts) checks.*count = std::stoll(text_of(*stored, name));
  for (const auto& [name, gaps] : check_gaps)
    for (const JsonValue& one : stored->member(name)->below) (checks.*gaps)[one.name] = std::stoll(one.text);
  if (const JsonValue* owners = stored->member("of_participants"))
    for (const JsonValue& one : owners->below) checks.of_participants[one.name] = std::stoll(one.text);
  for (const JsonValue& row : stored->member("other_rows")->below)
    checks.other_rows.push_back(std::stoll(row.text));
  return checks;
}

}  // namespace settled
