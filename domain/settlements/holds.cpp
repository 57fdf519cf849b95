#include "domain/settlements/holds.hpp"

#include "domain/records/json_fields.hpp"
#include "text/catalogue/controls.hpp"

namespace settled {
namespace {
std::string without_line_numbers(std::string_view text) {
  constexpr std::string_view before = "line ";
  std::string out;
  for (const char c : text)
    if (c < '0' || c > '9' || !out.ends_with(before)) out += c;
  return out;
}
}  // namespace

Text and_also(Text first, Text second) {
  if (first.empty()) return second;
  if (second.empty()) return first;
  return say_control("and_also", std::move(first), std::move(second));
}

// A client's text cannot look like this, because its quotes are escaped.
bool is_held_for(const Settlement& s, std::string_view phrase) {
  return s.waiting == Waiting::compliance &&
         s.phrase.find(R"({"phrase":")" + std::string(phrase) + '"') != std::string::npos;
}

bool is_held_only_for(const Settlement& s, std::string_view phrase) {
  return s.waiting == Waiting::compliance &&
         s.phrase.starts_with(R"({"phrase":")" + std::string(phrase) + '"');
}

// It follows the line of the status (TwoPeople::shown_text).
std::string_view reasons_in(std::string_view shown) {
  const auto status = shown.find("\nstatus VALIDATING, sent ");
  const auto begin = status == shown.npos ? shown.npos : shown.find('\n', status + 1);
  const auto end = shown.find("\nreason: ", begin);
  return end == shown.npos ? std::string_view() : shown.substr(begin, end - begin);
}

bool was_shown(const Text& hit, std::string_view approved) {
  return !approved.empty() &&
         without_line_numbers(approved).find(without_line_numbers(hit.in(Lang::en))) != std::string::npos;
}

Text for_own_second_person(const std::string& client, const std::string& participant, Text of_house) {
  if (of_house.empty()) return say_control("own_second_person", client, participant);
  return say_control("then_own_second_person", std::move(of_house), client, participant);
}

bool awaits_own_second_person(const Settlement& s) { return is_held_for(s, "own_second_person"); }

std::optional<OwnRequest> own_request_of(const Settlement& s) {
  if (!awaits_own_second_person(s) && !is_held_for(s, "then_own_second_person")) return std::nullopt;
  const auto reason = json_value_from(s.phrase).value_or(JsonValue{});
  return OwnRequest{text_of(reason, "client"), text_of(reason, "participant")};
}
}  // namespace settled
