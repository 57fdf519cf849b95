#include "tools/drill/world/house.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace settled::drill::world {
namespace {
using namespace std::chrono_literals;

constexpr const char* by_the_books = "the books of the bank show it";

std::string key_in(const std::filesystem::path& file) {
  const auto all = content_of(file);
  return all.substr(0, all.find('\n'));
}

json granted(const Reply& reply, const std::string& path) {
  if (!accepted(reply)) throw Broken(path + " is " + answer_in_words(reply));
  return reply.json();
}
}  // namespace

std::string text_in(const json& object, const char* name) {
  const auto at = object.find(name);
  return at != object.end() && at->is_string() ? at->get<std::string>() : "";
}

std::int64_t francs_in(const json& object, const char* name) {
  const auto text = text_in(object, name);
  return text.empty() ? 0 : std::stoll(text);
}

bool accepted(const Reply& reply) { return reply.status / 100 == 2; }

std::string answer_in_words(const Reply& reply) {
  return accepted(reply) ? "accepted" : "refused: " + reply.text("detail");
}

House::House(const Site& site, std::string name)
    : site_(site),
      name_(std::move(name)),
      clerk_key_(key_in(site.data() / "api_key")),
      approver_key_(key_in(site.data() / "approver_key")) {}

Reply House::call(const char* method, const std::string& path, const std::string& body,
                  const std::string& key, const char* type) {
  const tools::Headers headers{
      {"X-API-Key", key}, {"Content-Type", type}, {"Idempotency-Key", fmt::format("{}-{}", name_, ++calls_)}};
  const auto until = std::chrono::steady_clock::now() + 120s;
  for (;; std::this_thread::sleep_for(200ms)) {
    // The port of a killed process may belong to another program by now.
    if (!site_.serves() && std::chrono::steady_clock::now() < until) continue;
    if (const auto url = site_.endpoint().http; !web_ || web_->url() != url)
      web_ = std::make_unique<Web>(url, "", 60s);
    auto reply = web_->send(method, "/api/v1" + path, headers, body);
    if (!reply.indefinite()) return reply;
    if (reply.status == 500 || std::chrono::steady_clock::now() > until)
      throw Broken(
          fmt::format("{} {} gets no definite answer: {} {}", method, path, reply.status, reply.body));
  }
}

Reply House::post(const std::string& path, const json& body) {
  return call("POST", path, body.dump(), clerk_key_);
}

Reply House::post(const std::string& path) { return post(path, json::object()); }

Reply House::post_as_approver(const std::string& path, const json& body) {
  return call("POST", path, body.dump(), approver_key_);
}

Reply House::upload(const std::string& path, const std::string& csv) {
  return call("POST", path, csv, clerk_key_, "text/csv");
}

json House::get(const std::string& path) { return granted(call("GET", path, "", clerk_key_), path); }

std::string House::download(const std::string& path) {
  const auto reply = call("GET", path, "", clerk_key_);
  if (!accepted(reply)) throw Broken(path + " is " + answer_in_words(reply));
  return reply.body;
}

json House::insist(const std::string& path, const json& body) { return granted(post(path, body), path); }

std::vector<json> House::list(const std::string& path) {
  std::vector<json> items;
  std::string cursor;
  do {
    auto page = get(fmt::format("{}&limit=200{}{}", path, cursor.empty() ? "" : "&cursor=", cursor));
    for (json& item : page.at("data")) items.push_back(std::move(item));
    cursor = text_in(page, "next_cursor");
  } while (!cursor.empty());
  return items;
}

void House::set_record(const std::string& kind_and_name, const json& value) {
  const auto path = "/records/" + kind_and_name;
  const json body{{"value", value}, {"reason", "for the drill"}};
  approve_proposal(path, granted(call("PUT", path, body.dump(), clerk_key_), path));
}

void House::set_window(const std::string& name, const json& window) {
  const auto route = "/windows/" + name, path = "/records/window/" + name;
  granted(call("PUT", route, window.dump(), clerk_key_), route);
  approve_proposal(path, granted(call("GET", path, "", clerk_key_), path));
}

void House::approve_proposal(const std::string& path, const json& record) {
  if (!record.at("proposal").is_null())
    granted(post_as_approver(path + "/approve", {{"digest", record.at("proposal").at("digest")}}), path);
}

House::Decision House::act(const std::string& path, json body) {
  body["reason"] = by_the_books;
  const auto asked = post(path, body);
  return accepted(asked) ? approve(asked) : Decision{false, answer_in_words(asked)};
}

House::Decision House::approve(const Reply& asked) {
  const auto id = asked.text("id");
  const auto approved = post_as_approver("/actions/" + id + "/approve", {{"digest", asked.text("digest")}});
  if (accepted(approved)) return {true, "done"};
  // A kill may have taken the answer to the first approval.
  for (const json& action : list("/actions?state=approved"))
    if (action.at("id") == id) return {true, "done"};
  return {false, answer_in_words(approved)};
}

House::Decision House::close_break(const std::string& id, const std::string& book_to) {
  json body{{"reason", by_the_books}};
  if (!book_to.empty()) body["book_to"] = book_to;
  const auto asked = post("/breaks/" + id + "/close", body);
  if (!accepted(asked)) return {false, answer_in_words(asked)};
  if (asked.text("kind") == "compensate") return approve(asked);
  const auto digest = asked.text("proposal/digest");
  if (digest.empty()) return {true, "closed"};

  const auto record = "/records/break_closing/" + id;
  const auto approved = post_as_approver(record + "/approve", {{"digest", digest}});
  const auto in_force = (accepted(approved) ? approved.json() : get(record)).at("current");
  if (in_force.is_null()) return {false, answer_in_words(approved)};
  return {true, text_in(in_force.at("value"), "booking")};
}

std::string House::funded_account(const char* kind, const char* member, const std::string& holder,
                                  std::int64_t francs) {
  auto id = text_in(insist("/accounts", {{"kind", kind}, {member, holder}, {"currency", "XOF"}}), "id");
  fund(id, francs);
  return id;
}

void House::fund(const std::string& account, std::int64_t francs) {
  insist("/accounts/" + account + "/fund", {{"amount", std::to_string(francs)}, {"currency", "XOF"}});
}

std::string lasting_difference(const std::function<std::string()>& difference) {
  std::string wrong;
  for (int second = 0, right = 0; second < 120 && right < 4; ++second) {
    std::this_thread::sleep_for(1s);
    wrong = difference();
    right = wrong.empty() ? right + 1 : 0;
  }
  return wrong;
}

}  // namespace settled::drill::world
