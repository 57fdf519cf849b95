#include "tests/e2e/documented_answers.hpp"

#include "http/openapi/openapi.hpp"
#include "http/routes.hpp"
#include "tests/json_schema.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

namespace settled::tests {
namespace {
const std::thread::id thread_of_the_tests = std::this_thread::get_id();
std::mutex undocumented_mutex;
std::set<std::string> undocumented;

const nlohmann::json& api_document() {
  static const auto document = nlohmann::json::parse(openapi_document());
  return document;
}

std::string media_type_of(const tools::Reply& reply) {
  const auto type = reply.header("content-type");
  return type.substr(0, type.find(';'));
}

std::vector<std::string> mismatches_of_body(const tools::Reply& reply, const nlohmann::json& schema) {
  const auto body = reply.json();
  if (body.is_discarded()) return {"the body is not JSON"};
  return mismatches(body, schema, api_document());
}

std::vector<std::string> mismatches_of_answer(const Route& route, const tools::Reply& reply) {
  std::string method(route.method);
  std::ranges::transform(method, method.begin(), [](unsigned char c) { return std::tolower(c); });
  const auto& responses =
      api_document().at("paths").at(std::string(route.pattern)).at(method).at("responses");
  const auto response = responses.find(std::to_string(reply.status));
  if (response == responses.end()) return {"the status is not described (" + reply.text("code") + ')'};
  if (reply.body.empty() && !response->contains("content")) return {};
  const auto type = media_type_of(reply);
  if (!response->contains("content") || !response->at("content").contains(type))
    return {"the media type " + type + " is not described"};
  if (!type.ends_with("json")) return {};
  return mismatches_of_body(reply, response->at("content").at(type).at("schema"));
}
}  // namespace

void compare_with_document(const std::string& method, const std::string& target, const tools::Reply& reply) {
  const auto path = target.substr(0, target.find('?'));
  if (reply.status == 0 || method == "HEAD" || path.starts_with("/sandbox/")) return;
  const Route* route = match_route(method, path).route;
  std::vector<std::string> found;
  if (route)
    found = mismatches_of_answer(*route, reply);
  else if (media_type_of(reply) == "application/problem+json")
    found = mismatches_of_body(reply, api_document().at("components").at("schemas").at("Problem"));
  const auto request =
      method + ' ' + (route ? std::string(route->pattern) : path) + ' ' + std::to_string(reply.status) + ' ';
  const std::lock_guard lock(undocumented_mutex);
  for (const auto& one : found) undocumented.insert(request + one);
}

void report_undocumented_answers() {
  if (std::this_thread::get_id() != thread_of_the_tests) return;
  const std::lock_guard lock(undocumented_mutex);
  for (const auto& one : std::exchange(undocumented, {})) {
    if (const char* file = std::getenv("SETTLED_OPENAPI_MISMATCHES"))
      std::ofstream(file, std::ios::app) << one << '\n';
    else
      BOOST_ERROR("/openapi.json disagrees with an answer: " << one);
  }
}
}  // namespace settled::tests
