#include "tools/sandbox/hub/hub.hpp"

#include "tools/sandbox/hub/hub_books.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace settled::sandbox {
namespace {
using Json = nlohmann::ordered_json;

struct Target {
  std::vector<std::string> path;
  HubBooks::Query query;
};
Target target_from(std::string_view text) {
  Target target;
  const auto split = [](std::string_view all, char at, auto each) {
    while (!all.empty()) {
      const auto part = all.substr(0, all.find(at));
      all.remove_prefix(std::min(part.size() + 1, all.size()));
      if (!part.empty()) each(part);
    }
  };
  const auto path = text.substr(0, text.find('?'));
  split(path, '/', [&](std::string_view part) { target.path.emplace_back(part); });
  split(text.substr(std::min(path.size() + 1, text.size())), '&', [&](std::string_view part) {
    const auto name = part.substr(0, part.find('='));
    target.query[std::string(name)] = part.substr(std::min(name.size() + 1, part.size()));
  });
  return target;
}

struct HubRequest {
  HubBooks& hub;
  HubBooks::Query query;
  std::vector<std::int64_t> numbers;  // in the path
  Json body;
};

/// PUT of a part of a settlement is PUT of the settlement with this part.
Json change_part(const HubRequest& in, Json accounts) {
  Json participant{{"id", in.numbers.at(1)}, {"accounts", std::move(accounts)}};
  return in.hub.change(in.numbers.at(0), {{"participants", Json::array({std::move(participant)})}});
}
Json change_account(const HubRequest& in) {
  must_have(in.body, {"state", "reason"});
  Json account = in.body;
  account["id"] = in.numbers.at(2);
  return change_part(in, Json::array({std::move(account)}));
}

struct HubRoute {
  std::string_view method, path;  // '#' stands for a number
  Json (*answer)(const HubRequest& in);
};
constexpr std::string_view settlement = "v2/settlements/#", participant = "v2/settlements/#/participants/#",
                           account = "v2/settlements/#/participants/#/accounts/#";
constexpr HubRoute routes[] = {
    {"GET", "v2/health",
     [](const HubRequest&) {
       return Json{{"status", "OK"}};
     }},
    {"GET", "v2/settlementWindows", [](const HubRequest& in) { return in.hub.find_windows(in.query); }},
    {"GET", "v2/settlementWindows/#", [](const HubRequest& in) { return in.hub.read_window(in.numbers[0]); }},
    {"POST", "v2/settlementWindows/#",
     [](const HubRequest& in) { return in.hub.close_window(in.numbers[0], in.body); }},
    {"GET", "v2/settlements", [](const HubRequest& in) { return in.hub.find_settlements(in.query); }},
    {"POST", "v2/settlements", [](const HubRequest& in) { return in.hub.create(in.body); }},
    {"GET", settlement, [](const HubRequest& in) { return in.hub.read_settlement(in.numbers[0]); }},
    {"PUT", settlement, [](const HubRequest& in) { return in.hub.change(in.numbers[0], in.body); }},
    {"GET", participant,
     [](const HubRequest& in) { return in.hub.read_part(in.numbers[0], in.numbers[1], 0); }},
    {"PUT", participant, [](const HubRequest& in) { return change_part(in, in.body.at("accounts")); }},
    {"GET", account,
     [](const HubRequest& in) { return in.hub.read_part(in.numbers[0], in.numbers[1], in.numbers[2]); }},
    {"PUT", account, change_account},
    {"GET", "participants", [](const HubRequest&) { return all_participants(); }},
    {"POST", "sandbox/transfers", [](const HubRequest& in) { return in.hub.add_transfer(in.body); }},
    {"POST", "sandbox/settlements", [](const HubRequest& in) { return in.hub.make_settlement(in.body); }},
    {"POST", "sandbox/words", [](const HubRequest& in) { return in.hub.choose_words(in.body); }},
};

/// The texts in the place of '#'; nothing if the path is another one.
std::optional<std::vector<std::string>> slots_of(std::string_view pattern,
                                                 const std::vector<std::string>& path) {
  std::vector<std::string> slots;
  for (const auto& segment : path) {
    const auto wanted = pattern.substr(0, pattern.find('/'));
    pattern.remove_prefix(std::min(wanted.size() + 1, pattern.size()));
    if (wanted == "#")
      slots.push_back(segment);
    else if (wanted != segment)
      return std::nullopt;
  }
  return pattern.empty() ? std::optional(std::move(slots)) : std::nullopt;
}

Json answer(HubBooks& hub, const std::string& method, const Target& target, const std::string& body) {
  bool known = false;
  for (const HubRoute& route : routes) {
    const auto slots = slots_of(route.path, target.path);
    known = known || slots;
    if (!slots || route.method != method) continue;
    HubRequest in{.hub = hub,
                  .query = target.query,
                  .numbers = {},
                  .body = body.empty() ? Json::object() : Json::parse(body)};
    for (const auto& slot : *slots) in.numbers.push_back(number_from(slot));
    return route.answer(in);
  }
  if (known) throw HubError{405, "3000", "Method Not Allowed"};
  throw HubError{404, "3002", "Not Found"};
}
}  // namespace

Hub::Hub(Micros now) : books_(std::make_unique<HubBooks>()) {
  books_->now = now;
  books_->open_window("initial window");
}
Hub::~Hub() = default;

HubReply Hub::handle(const std::string& method, const std::string& target, const std::string& body,
                     Micros now) {
  books_->now = now;
  books_->effect = false;
  books_->finish_closing();
  const auto refused = [](const HubError& error) {
    return HubReply{error.status, Json{{"errorInformation", information(error.code, error.detail)}}.dump()};
  };
  try {
    auto text = answer(*books_, method, target_from(target), body).dump();
    return {200, std::move(text), books_->effect};
  } catch (const HubError& error) {
    return refused(error);
  } catch (const Json::exception& wrong) {
    return refused({400, "3101", wrong.what()});
  }
}
}  // namespace settled::sandbox
