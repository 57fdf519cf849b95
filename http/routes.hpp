// The API's routes. A resource, such as breaks.cpp, is one file of this folder. It holds the rows of its
// routes, the functions that read their requests and make their answers, and the JSON Schema of their bodies.
// Requests are routed by these rows, and the OpenAPI document is made of them.
#pragma once
#include "api/access/admission.hpp"
#include "api/problem.hpp"
#include "domain/access/scope.hpp"
#include "domain/refusal.hpp"
#include "http/json/shape.hpp"
#include "port/exchange.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

struct Call;           // http/call.hpp
struct NewOrders;      // http/pending_request.hpp
class FrontContext;    // api/front/front_context.hpp
class PendingRequest;  // http/pending_request.hpp
class Rates;           // api/access/rates.hpp
struct GateRules;      // http/front/gate.hpp
using PendingPtr = std::shared_ptr<PendingRequest>;

/// What the front actor does for a request that was read: it asks an actor and answers the client.
/// http/tasks.hpp makes the usual ones.
using Task = std::function<void(FrontContext, const PendingPtr&)>;

/// What is known without an actor.
struct FrontStatus {
  bool draining = false;
  const std::function<std::string()>& metrics_text;
  const GateRules& gate;
  const KeyRing& keys;
  Rates& rates;
  std::int64_t now = 0;  // microseconds since 1970
};

/// What one client can do alone with a route that changes something. The ledger applies the rule; the class
/// says which one to expect.
enum class Control : std::uint8_t {
  none,        // it changes nothing
  free,        // it moves no money and widens no right
  own_money,   // it moves the client's own money, within limits. Another's needs two people above a daily sum
  two_people,  // in production a second person approves what moves money or widens a right
};

/// Which node of a cluster answers.
enum class AnsweredBy : std::uint8_t {
  owner,
  any_node,        // it needs only the readers of the database, and may be a moment old
  owner_if_there,  // it must not wait for one
  this_node,
};

struct Route {
  std::string_view method;
  std::string_view pattern;  // "{id}" (or another name in braces) stands for a segment
  std::string_view summary;
  Needs needs;  // what the client of the API key must be allowed to do
  Control control = Control::none;
  bool moves_money = false;  // needs an Idempotency-Key
  bool key_in_body = false;  // or a name of the client's own in its body, which takes the key's place

  // For the OpenAPI document.
  std::string_view body;  // schema of the JSON body; empty: none; no_body: none, or an empty object
  int status = 200;
  // A schema; "[X]" is a page of X, "text/…" a media type, "X|Y" one of two; empty: no body.
  std::string_view answer;
  std::vector<std::string_view> parameters;  // beyond the path's, the Idempotency-Key, and those of pages
  std::vector<Errc> refusals;                // beyond those of the API key, the body's form, and overload
  struct OtherAnswer {
    int status;
    std::string_view description, answer;
  };
  std::vector<OtherAnswer> other_answers;  // may describe `status` again

  // What the route does: one of these, or `answer_at_once` and `read`. They run on a thread of the port.
  /// Makes the task, or notes in `call.errors` what is wrong with the request. The body may be moved.
  Task (*read)(Call& call) = nullptr;
  /// The same for orders. The front actor gathers them and hands them to the intake
  /// (api/front/front_actor.cpp).
  void (*read_orders)(Call& call, NewOrders& orders) = nullptr;
  /// Answers without an actor. If it returns nothing, `read` is next.
  std::optional<Response> (*answer_at_once)(const Request& request, const FrontStatus& status) = nullptr;

  // What the gate and the front treat in a special way.
  bool keeps_receipt = false;     // a repeated request is answered from memory (http/front/replays.hpp)
  bool large_body = false;        // up to HttpLimits::batch_body_bytes
  bool file_body = false;         // a file of any type, alone or in a form; up to HttpLimits::file_body_bytes
  bool statement_body = false;    // with file_body: up to HttpLimits::statement_body_bytes
  bool about_health = false;      // answered while the service is full or stops
  bool by_person = false;         // one of the two people who decide: a system cannot be one
  bool open_on_loopback = false;  // see GateRules::metrics_open_on_loopback
  bool for_payment_token = false;  // such a token is refused on all others
  bool whole_list = false;         // it answers with answer_list: all items, unless the query has a limit
  bool reads_mark = false;         // it creates something, and recognises a repeat (domain/request_mark.hpp)
  bool calls_provider = false;     // for anybody, so it has a limit for each address
  AnsweredBy answered_by = AnsweredBy::owner;
  /// The route is deprecated, and new programs call this one instead. It keeps working.
  std::string_view replaced_by = {};

  static constexpr std::string_view no_body = "{}";
  static constexpr std::string_view workbook = "file/xlsx";  // in `answer`, short for its media type
  /// The two bodies that a client may leave out.
  static constexpr std::string_view cancellation = "Cancellation", resumption = "BulkResumption";

  bool needs_key() const { return needs.scope != Scope::open; }
  bool is_probe() const { return about_health && !needs_key(); }
  /// Its body has the digest that an approver signs.
  bool approves() const { return pattern.ends_with("/approve"); }
  /// Something is different afterwards: a doubt about the answer is a doubt about what is recorded.
  bool changes() const { return method != "GET"; }
  /// How sure we are when the answer to a change does not come.
  MoneyState doubt() const {
    return !changes() ? MoneyState::none : moves_money ? MoneyState::doubt : MoneyState::unsure;
  }
  /// Needs a body: JSON, or a file.
  bool takes_body() const { return !body.empty() && body != no_body; }
  bool may_omit_body() const { return body == cancellation || body == resumption; }
  /// `read` reads the query. For all others the gate refuses any parameter.
  bool reads_query() const { return read && !about_health && (!changes() || !parameters.empty()); }
  /// Also by the method HEAD: as GET, without the body. A stream has no end, so its body cannot be left out.
  bool takes_head() const { return method == "GET" && answer != "text/event-stream"; }
};

/// What a resource file gives.
struct Resource {
  /// JSON Schemas by name, as a JSON object: of forms, of records, and of answers that are stored as JSON.
  std::string_view schemas = "{}";
  std::vector<Described> shapes = {};  // of the other answers and requests
  /// An answer of answer_list: its schema, and the schema of an item.
  struct List {
    const char *schema, *item;
  };
  std::vector<List> lists = {};
  std::vector<Route> routes;
};
const std::vector<Resource>& resources();

/// `Request::route` is an index into them.
std::span<const Route> routes();
/// REQUIRES: the request passed the gate.
inline const Route& route_of(const Request& request) {
  return routes()[static_cast<std::size_t>(request.route)];
}

/// The refusals of every body with an amount, of every route with an Idempotency-Key, and `own`.
std::vector<Errc> with_amount(const std::vector<Errc>& own);
std::vector<Errc> with_key(const std::vector<Errc>& own);

struct RouteMatch {
  const Route* route = nullptr;
  std::string allow;  // without a route: the methods that this path has; empty when there is no such path
};
/// A written segment wins over braces: GET on …/settlements/batch is no settlement.
RouteMatch match_route(std::string_view method, std::string_view path);

/// "id", "name", "bic": what a pattern calls its n-th segment in braces; empty where it has none.
std::string_view slot_name(std::string_view pattern, int n = 0);
/// What stands in the path where the pattern has its n-th braces, as sent.
/// REQUIRES: the path fits the pattern.
std::string_view slot_in(std::string_view pattern, std::string_view path, int n = 0);

}  // namespace settled
