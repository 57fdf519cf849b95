#include "http/call.hpp"

#include "domain/bank.hpp"
#include "domain/written/written_phone.hpp"
#include "http/json/json_in_operating.hpp"
#include "security/digest.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/utf8.hpp"
#include "text/time.hpp"

#include <chrono>

namespace settled {
namespace {
Refusal not_a_name(const Call& call, int n, Text detail) {
  return {Errc::invalid_value, "path:" + std::string(slot_name(call.route.pattern, n)), std::move(detail),
          say_request("name_form")};
}
}  // namespace

int Call::year() const {
  using namespace std::chrono;
  const year_month_day today{floor<days>(sys_time<microseconds>{microseconds{now}})};
  return static_cast<int>(today.year());
}

std::string name_in_path(Call& call, int n) {
  const auto raw = call.slot(n);
  auto name = path_segment(raw).value_or("");
  if (!name.empty() && character_count(name) <= 64) return name;
  call.errors.push_back(not_a_name(call, n, say_request("not_a_name", excerpt(raw))));
  return {};
}

std::string new_name_in_path(Call& call, int n) {
  auto name = name_in_path(call, n);
  auto hidden = hidden_in(name);
  if (hidden.empty()) return name;
  call.errors.push_back(not_a_name(call, n, std::move(hidden)));
  return {};
}

RequestMark Call::mark() const {
  const auto* key = request.header("idempotency-key");
  if (!key || key->empty()) return {};
  return RequestMark(sha256(caller() + '\n' + *key + '\n' + request.path + '\n' + request.body));
}

std::optional<Query> query_of(Call& call, std::vector<std::string_view> known) {
  if (call.route.whole_list) known.insert(known.end(), {"limit", "cursor"});
  auto query = Query::parse(call.request.query, known);
  if (!query) {
    call.errors.push_back(std::move(query.refusal()));
    return std::nullopt;
  }
  if (call.route.whole_list) {
    call.part.cursor = number_cursor_of(call, *query);
    if (!(*query)["limit"].empty()) call.part.limit = limit_of(call, *query);
  }
  return std::move(*query);
}

int limit_of(Call& call, const Query& query, int most) {
  auto limit = query.limit(most);
  if (limit) return *limit;
  call.errors.push_back(std::move(limit.refusal()));
  return 0;
}

Refusal not_allowed(std::string_view name, const std::string& value, Text allowed) {
  return {Errc::invalid_value, '?' + std::string(name), say("not_allowed", excerpt(value)),
          std::move(allowed)};
}

Uuid cursor_of(Call& call, const Query& query) {
  const auto& value = query["cursor"];
  if (value.empty()) return {};
  const auto uuid = uuid_from_base32(value);
  if (!uuid) call.errors.push_back(not_allowed("cursor", value, say_request("next_cursor")));
  return uuid.value_or(Uuid{});
}

std::int64_t number_cursor_of(Call& call, const Query& query) {
  const auto& cursor = query["cursor"];
  if (cursor.empty()) return 0;
  const auto number = event_seq_from(cursor);
  if (!number || *number < 1)
    call.errors.push_back(not_allowed("cursor", cursor, say_request("next_cursor")));
  return number.value_or(0);
}

std::string bank_filter(Call& call, const Query& query, std::string_view name) {
  const auto& value = query[name];
  if (!value.empty() && !bank_or_operator_from(value))
    call.errors.push_back(not_allowed(name, value, say_order("a_bic")));
  return value;
}

std::int64_t time_filter(Call& call, const Query& query, std::string_view name, bool to) {
  constexpr std::size_t size_of_day = std::string_view("2026-12-17").size();
  const auto& value = query[name];
  if (value.empty()) return 0;
  const auto at = time_from(value);
  if (!at) call.errors.push_back(not_allowed(name, value, say_request("day_or_time")));
  // Nothing is recorded before 1970, and 0 would mean that there is no limit.
  return at ? std::max<Micros>(1, *at + (to && value.size() == size_of_day ? one_day : 0)) : 0;
}

std::optional<Date> day_in_query(Call& call, const Query& query, std::string_view name) {
  const auto day = date_from(query[name]);
  if (query[name].empty() || (day && is_book_day(*day))) return day;
  call.errors.push_back(not_allowed(name, query[name], say_books("a_book_day")));
  return std::nullopt;
}

PhoneNumber phone_filter(Call& call, const Query& query, std::string_view name) {
  const auto& text = query[name];
  if (text.empty()) return {};
  const auto phone = phone_from(text, call.plans, {.currency = query["currency"]});
  if (phone) return *phone;
  call.errors.push_back(not_allowed(name, text, phone.refusal().allowed));
  return {};
}

Lang lang_of(Call& call, const Query& query) {
  const auto& tag = query["lang"];
  for (const Lang lang : {Lang::en, Lang::fr})
    if (tag == to_string(lang)) return lang;
  if (!tag.empty()) call.errors.push_back(not_allowed("lang", tag, verbatim("en, fr")));
  return lang_from(call.request);
}

std::string currency_filter(Call& call, const Query& query) {
  const auto& value = query["currency"];
  if (!value.empty() && !currency_from(value))
    call.errors.push_back(not_allowed("currency", value, say_request("a_currency")));
  return value;
}

void expect_no_body(Call& call) {
  for (auto& error : check_no_body(call.request.body)) call.errors.push_back(std::move(error));
}
}  // namespace settled
