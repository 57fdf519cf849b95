// A request that passed the gate, and how the functions of a route read it: ids in paths, parameters,
// cursors, bodies. What is wrong goes to the call's errors; the client gets all of them in one answer.
#pragma once
#include "api/access/viewer.hpp"
#include "domain/access/access.hpp"
#include "domain/calendars/calendar.hpp"
#include "domain/request_mark.hpp"
#include "domain/written/number_plan.hpp"
#include "http/json/body.hpp"
#include "http/json/json_in.hpp"
#include "http/list_part.hpp"
#include "http/problem.hpp"
#include "http/query.hpp"
#include "http/routes.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/requests.hpp"
#include "text/encoding/utf8.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct Call {
  Request& request;
  const Route& route;
  std::int64_t now = 0;  // microseconds since 1970
  const NumberPlans& plans = known_number_plans();
  const GateRules& gate;
  std::vector<Refusal> errors = {};
  ListPart part = {};  // of a Route::whole_list; query_of reads it

  const std::string& caller() const { return request.caller; }
  /// REQUIRES: the route needs a key.
  const Client& client() const { return *request.client; }
  /// For a request to change something. REQUIRES: the route needs a key.
  const Caller& acting() const { return client().acting; }
  /// REQUIRES: the route needs a key.
  Viewer viewer() const { return {client(), lang_from(request)}; }
  /// What stands in the path where the route's pattern has its n-th braces, as sent.
  std::string_view slot(int n = 0) const { return slot_in(route.pattern, request.path, n); }
  /// Of this client's Idempotency-Key, path and body. Empty without that header.
  RequestMark mark() const;
  /// The year of `now`, in UTC.
  int year() const;
};

template <class Id>
std::optional<Id> id_in_path(Call& call) {
  const auto text = call.slot();
  auto id = Id::from(text);
  // An id that cannot exist does not exist.
  if (!id)
    call.errors.push_back({Errc::not_found, "path:id",
                           std::is_same_v<Id, SettlementId>
                               ? say_request("not_a_settlement_id", excerpt(text))
                               : say_request("not_an_id", excerpt(text), Id{}.text().substr(0, 4)),
                           say_request("id_form")});
  return id;
}

/// 1 to 64 printable characters, percent-encoded where the path wants it; empty with the error noted.
std::string name_in_path(Call& call, int n = 0);
/// The same for a name that is to be set. Invisible characters are refused, because they make two names look
/// equal. (An older name that has them can still be removed.)
std::string new_name_in_path(Call& call, int n = 0);

/// Refuses parameters that are not `known`. Every `read` of a GET route calls it.
std::optional<Query> query_of(Call& call, std::vector<std::string_view> known = {});
int limit_of(Call& call, const Query& query, int most = 200);
/// Of a page whose cursor is an id; zero when absent.
Uuid cursor_of(Call& call, const Query& query);
/// Of a page whose cursor is a number; 0 when absent.
std::int64_t number_cursor_of(Call& call, const Query& query);
/// A BIC, or an ISO 4217 code; empty when absent.
std::string bank_filter(Call& call, const Query& query, std::string_view name);
std::string currency_filter(Call& call, const Query& query);
/// A number without its country is read with the parameter `currency`. Empty when absent.
PhoneNumber phone_filter(Call& call, const Query& query, std::string_view name);
/// From the parameter `lang`, or else from Accept-Language, which a link in a browser cannot set.
Lang lang_of(Call& call, const Query& query);
/// No ledger has entries outside these years.
constexpr bool is_book_day(Date day) {
  return day >= Date(std::chrono::year(2000) / 1 / 1) && day < Date(std::chrono::year(3000) / 1 / 1);
}
/// Returns nothing if the parameter is absent, or if it is no such day. Then its error is noted.
std::optional<Date> day_in_query(Call& call, const Query& query, std::string_view name);
/// A moment, or the beginning of a day; 0 when absent. `to`: a day is then meant to its end.
std::int64_t time_filter(Call& call, const Query& query, std::string_view name, bool to = false);
Refusal not_allowed(std::string_view name, const std::string& value, Text allowed);

template <class Id>
Uuid id_in_query(Call& call, const Query& query, std::string_view name, Text form) {
  const auto& text = query[name];
  if (text.empty()) return {};
  const auto id = Id::from(text);
  if (!id) call.errors.push_back(not_allowed(name, text, std::move(form)));
  return id ? id->uuid : Uuid{};
}

/// The value of a parsed body, or nothing with its errors noted.
template <class T>
std::optional<T> body_of(Call& call, Parsed<T> parsed) {
  for (auto& error : parsed.errors) call.errors.push_back(std::move(error));
  return std::move(parsed.value);
}

template <auto shape>
auto read_body(Call& call, const auto&... facts) {
  return body_of(call, parse<shape>(call.request.body, facts...));
}
/// The body must be absent, or an object without fields.
void expect_no_body(Call& call);

}  // namespace settled
