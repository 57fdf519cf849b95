#include "tools/drill/status_watch.hpp"

#include "postgres/child_process.hpp"
#include "tools/drill/matrix.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::drill {

StatusWords ask_status(const Site& site) {
  const auto at = site.endpoint();
  if (at.http.empty()) return {};
  const auto run = run_to_end({.command = {site.program_folder() / "settlectl", "--json", "status"},
                               .environment = {"SETTLED_URL=" + at.http, "SETTLED_API_KEY=" + at.api_key}});
  if (run.code == 0) return {"well"};
  const auto answer = nlohmann::json::parse(run.said, nullptr, false);
  if (!answer.contains("concerns")) return {"away"};
  StatusWords words;
  for (const auto& one : answer.at("concerns"))
    if (one.at("severity") != "notice") words.insert(one.at("kind").get<std::string>());
  return words;
}

void await_status(const Site& site, const std::string& word) {
  StatusWords last;
  const auto says_it = [&] {
    if (!last.empty()) std::this_thread::sleep_for(std::chrono::milliseconds(300));
    last = ask_status(site);
    return last.contains(word);
  };
  // A job that has failed runs again within a minute.
  if (!eventually(says_it, std::chrono::seconds(75)))
    throw Broken(fmt::format("status says {}, and not {}", fmt::join(last, " "), word));
}

void StatusWatch::look_at(const Site& site) {
  auto words = ask_status(site);
  const std::lock_guard lock(mutex_);
  if (!said_.empty() || !words.contains("away")) said_.merge(words);
}

std::string StatusWatch::must_have_said(const StatusWords& words) const {
  const std::lock_guard lock(mutex_);
  auto all = fmt::format("status said: {}", fmt::join(said_, " "));
  if (words.contains("well")) {
    must(!said_.empty() && std::ranges::includes(words, said_), all + "; this fault needs no person");
    return all;
  }
  for (const std::string& word : words)
    must(said_.contains(word), fmt::format("{}; but never {}", all, word));
  for (const char* alarm : {"seals", "sends_stopped", "stuck_money", "grave_break"})
    must(!said_.contains(alarm) || words.contains(alarm), fmt::format("{}; {} is a false alarm", all, alarm));
  return all;
}

}  // namespace settled::drill
