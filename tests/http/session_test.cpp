// A browser signs in with a key once, and its cookie stands for the key from then on.
#include "api/access/rates.hpp"
#include "http/front/gate.hpp"
#include "security/access_key.hpp"
#include "security/digest.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

using namespace settled;
using Json = nlohmann::json;

BOOST_AUTO_TEST_SUITE(session_test)

namespace {
constexpr Micros start = 1'795'168'800'000'000, minute = 60'000'000;

struct Port {
  Port() {
    const auto made = make_access_key();
    awa = made.text;
    awa_key = {.id = made.id, .client = "awa", .digest = sha256(made.text), .created_by = {}};
    set("client", "awa", R"({"participant":"house","role":"operator","person":true})");
    set("key", made.id, value_of(awa_key));
  }

  void set(const std::string& kind, const std::string& name, std::string value) {
    const auto version = static_cast<std::int64_t>(records.history(kind, name).size()) + 1;
    records.add({kind, name, version, RecordState::in_force, std::move(value), now, "default", "", "", now});
    keys.know(records);
  }

  using Headers = std::vector<Request::Header>;
  /// The status, and what /api/v1/session answers. Other routes have no actors here.
  Response send(const std::string& method, const std::string& path, Headers headers = {},
                std::string body = {}) {
    Request request{.method = method, .path = path, .headers = std::move(headers), .body = std::move(body)};
    request.headers.push_back({"Host", host});
    request.headers.push_back({"Content-Type", "application/json"});
    request.from_loopback = from_loopback;
    if (const auto problem = pass_gate(request, rules, keys, now)) return problem_response(*problem, {});
    const auto& route = route_of(request);
    if (route.pattern != "/api/v1/session") return {.status = 200, .body = request.caller};
    return route.answer_at_once(request, {false, no_metrics, rules, keys, rates, now}).value();
  }
  static std::string cookie_of(const Response& response) {
    for (const auto& [name, value] : response.headers)
      if (name == "Set-Cookie") return value;
    return {};
  }
  /// The header that the browser sends from now on.
  Request::Header sign_in(const std::string& key) {
    const auto cookie = cookie_of(send("POST", "/api/v1/session", {}, R"({"key":")" + key + "\"}"));
    return {"Cookie", "theme=dark; " + cookie.substr(0, cookie.find(';'))};
  }

  Micros now = start;
  std::string host = "settled.example:8086";
  bool from_loopback = false;
  GateRules rules{.keys = {{"default", sha256("first")}}};
  Records records;
  KeyRing keys{rules.keys, false};
  Rates rates;
  std::string awa;
  AccessKey awa_key;
  std::function<std::string()> no_metrics;
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(the_cookie_of_a_session_counts_as_its_key, Port) {
  BOOST_TEST(send("GET", "/api/v1/session").status == 401);
  BOOST_TEST(send("GET", "/api/v1/banks").status == 401);
  const auto cookie = sign_in(awa);
  const auto session = Json::parse(send("GET", "/api/v1/session", {cookie}).body);
  BOOST_TEST(session.at("client") == "awa");
  BOOST_TEST(session.at("person") == true);
  BOOST_TEST(session.at("production") == true);
  BOOST_TEST(session.at("scopes").at(0) == "settlements:read");
  BOOST_TEST(send("GET", "/api/v1/banks", {cookie}).body == "awa");
  BOOST_TEST(send("GET", "/api/v1/keys", {cookie}).status == 403);  // as with her key
}

BOOST_FIXTURE_TEST_CASE(a_wrong_key_opens_no_session, Port) {
  const auto refused = send("POST", "/api/v1/session", {}, R"({"key":"sk_live_somebody"})");
  BOOST_TEST(refused.status == 401);
  BOOST_TEST(cookie_of(refused).empty());
  BOOST_TEST(send("POST", "/api/v1/session", {}, "{}").status == 422);
}

BOOST_FIXTURE_TEST_CASE(a_session_ends_with_its_key, Port) {
  const auto cookie = sign_in(awa);
  BOOST_TEST(send("GET", "/api/v1/banks", {cookie}).status == 200);
  set("key", awa_key.id, "");
  BOOST_TEST(send("GET", "/api/v1/banks", {cookie}).status == 401);
  BOOST_TEST(send("GET", "/api/v1/session", {cookie}).status == 401);
}

BOOST_FIXTURE_TEST_CASE(a_session_ends_after_half_an_hour_without_use_and_after_eight_hours, Port) {
  const auto idle = sign_in(awa);
  now += 29 * minute;
  BOOST_TEST(send("GET", "/api/v1/banks", {idle}).status == 200);
  now += 30 * minute;
  BOOST_TEST(send("GET", "/api/v1/banks", {idle}).status == 401);

  const auto busy = sign_in(awa);
  const auto signed_in_at = now;
  for (; now < signed_in_at + 8 * 60 * minute; now += 10 * minute)
    BOOST_TEST(send("GET", "/api/v1/banks", {busy}).status == 200);
  BOOST_TEST(send("GET", "/api/v1/banks", {busy}).status == 401);
}

BOOST_FIXTURE_TEST_CASE(who_signs_out_cannot_use_the_cookie_again, Port) {
  const auto cookie = sign_in(awa);
  BOOST_TEST(send("DELETE", "/api/v1/session", {cookie, {"Origin", "http://" + host}}).status == 204);
  BOOST_TEST(send("GET", "/api/v1/banks", {cookie}).status == 401);
}

BOOST_FIXTURE_TEST_CASE(a_page_of_another_site_can_change_nothing_with_the_cookie, Port) {
  const auto cookie = sign_in(awa);
  const auto run = [&](const Headers& headers) {
    return send("POST", "/api/v1/jobs/retry/run", headers).status;
  };
  BOOST_TEST(run({cookie, {"Origin", "http://settled.example:8086"}}) == 200);
  BOOST_TEST(run({cookie, {"Origin", "https://settled.example:8086"}}) == 200);
  for (const char* origin :
       {"http://settled.example", "http://settled.example:9000", "http://evil.example", "null"})
    BOOST_TEST(run({cookie, {"Origin", origin}}) == 403, origin);
  BOOST_TEST(run({cookie}) == 403);
  BOOST_TEST(run({{"X-API-Key", awa}}) == 200);  // a program has no origin
}

BOOST_FIXTURE_TEST_CASE(in_development_a_browser_on_this_machine_needs_no_login, Port) {
  const auto opens = [&] { return !cookie_of(send("GET", "/api/v1/session")).empty(); };
  from_loopback = true;
  host = "127.0.0.1:8086";
  BOOST_TEST(!opens());  // production
  rules.development = true;
  BOOST_TEST(opens());
  host = "[::1]:8086";
  BOOST_TEST(opens());
  // A name of somebody else's that leads to this machine: the page that asks is his.
  host = "evil.example:8086";
  BOOST_TEST(!opens());
  host = "localhost";
  BOOST_TEST(opens());
  from_loopback = false;
  BOOST_TEST(!opens());
}

BOOST_FIXTURE_TEST_CASE(scripts_cannot_read_the_cookie_and_other_sites_do_not_send_it, Port) {
  const auto body = R"({"key":")" + awa + "\"}";
  const auto plain = cookie_of(send("POST", "/api/v1/session", {{"Origin", "http://" + host}}, body));
  BOOST_TEST(plain.starts_with("settled_session8086="), plain);
  BOOST_TEST(plain.find("; HttpOnly; SameSite=Strict; ") != std::string::npos, plain);
  BOOST_TEST(plain.find("Secure") == std::string::npos, plain);
  const auto secure = cookie_of(send("POST", "/api/v1/session", {{"Origin", "https://" + host}}, body));
  BOOST_TEST(secure.ends_with("; Secure"), secure);
}

BOOST_AUTO_TEST_SUITE_END()
