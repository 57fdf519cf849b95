#include "apps/settlectl/released_names.hpp"

#include "apps/settlectl/command_line.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/closest_name.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>

namespace settled::ctl {
namespace {
using CommandWords = std::vector<std::string>;

struct ReleasedName {
  std::string_view released, today;
};
/// The first row that fits counts.
constexpr ReleasedName released_names[] = {
    {"settle", "settlement send"},
    {"timeline", "settlement timeline"},
    {"retry", "settlement retry"},
    {"cancel", "settlement cancel"},
    {"recall", "settlement recall"},
    {"compensate", "settlement compensate"},
    {"held", "settlement held"},
    {"decide", "settlement decide"},
    {"net", "settlement net"},
    {"send", "transfer send"},
    {"refund", "transfer refund"},
    {"transfers", "transfer list"},
    {"pay", "payment"},
    {"payment", "payment show"},
    {"preview", "payment preview"},
    {"bulk", "bulk send"},
    {"hub", "hub list"},
    {"balances", "account balances"},
    {"locks", "account holds"},
    {"liquidity", "account liquidity"},
    {"proof", "account proof"},
    {"reconcile", "statement reconcile"},
    {"match", "statement match"},
    {"breaks", "break"},
    {"report", "report shift"},
    {"overview", "report day"},
    {"activity", "report activity"},
    {"audit", "report audit"},
    {"evidence", "evidence export"},
    {"unknowns", "doubt"},
    {"resolve", "doubt resolve-all"},
    {"actions", "action"},
    {"banks", "bank status"},
    {"bank-files", "bank file list"},
    {"incidents", "bank incident"},
    {"directory", "bank directory"},
    {"secret put", "connector secret set"},
    {"secret", "connector secret"},
    {"xml", "connector xml"},
    {"calendars put", "calendar set"},
    {"calendars drop", "calendar remove"},
    {"calendars", "calendar"},
    {"windows drop", "calendar window remove"},
    {"windows", "calendar window"},
    {"merchant", "participant merchant"},
    {"approvals", "participant approval"},
    {"key create", "key add"},
    {"listen", "webhook listen"},
    {"watch", "server watch"},
    {"nats", "server nats"},
    {"ready", "server ready"},
    {"backup", "server backup"},
    {"restore", "server restore"},
    {"quarantine", "server quarantine"},
    {"load", "server load"},
    {"actors", "server actor"},
    {"cluster", "server cluster"},
    {"jobs", "server job"},
    {"invariants", "server invariants"},
    {"recovery", "server recovery"},
};

/// The place of the first word from `at` on that belongs to no option of this command, or of one above it.
std::size_t after_options(const CLI::App& command, const CommandWords& words, std::size_t at) {
  while (at < words.size() && words[at].starts_with('-')) {
    const auto equals = words[at].find('=');
    const CLI::Option* option = nullptr;
    for (const auto* one = &command; one && !option; one = one->get_parent())
      option = one->get_option_no_throw(words[at].substr(0, equals));
    if (!option) break;
    at += equals == std::string::npos && option->get_expected_max() > 0 ? 2U : 1U;
  }
  return std::min(at, words.size());
}

CommandWords verbs_of(const CLI::App& noun) {
  CommandWords names;
  for (const auto* verb : commands_below(noun)) names.push_back(verb->get_name());
  return names;
}

/// "payment set_…" has a released name. "payment list", "payment lsit" and "payment --help" have today's.
bool is_meant_as_noun(const CLI::App& noun, const CommandWords& words, const std::string& next) {
  if (next.empty()) return std::ranges::count(words, "--help") + std::ranges::count(words, "-h") > 0;
  const auto verb = closest_name(next, verbs_of(noun));
  return verb == next || (!verb.empty() && !next.starts_with('-') && !std::filesystem::exists(next));
}

void replace_released_name(const CLI::App& app, CommandWords& words) {
  const auto first = after_options(app, words, 0);
  if (first == words.size()) return;
  if (words[first] == "help") words[first] = "--help";
  const auto* alone = std::ranges::find(released_names, words[first], &ReleasedName::released);
  if (alone == std::end(released_names) && !command_named(app, words[first])) return;
  const std::string_view name_today =
      alone == std::end(released_names) ? std::string_view(words[first]) : alone->today;
  const auto second = after_options(
      *command_named(app, std::string(name_today.substr(0, name_today.find(' ')))), words, first + 1);
  const auto next = second < words.size() ? words[second] : std::string();
  const auto* row = std::ranges::find_if(released_names, [&](const ReleasedName& name) {
    return name.released == words[first] || name.released == words[first] + ' ' + next;
  });
  if (row == std::end(released_names)) return;

  const auto place = [&](std::size_t at) { return words.begin() + static_cast<std::ptrdiff_t>(at); };
  if (row->released != words[first])
    words.erase(place(second));
  else if (const auto* noun = command_named(app, words[first]); noun && is_meant_as_noun(*noun, words, next))
    return;
  const auto today = CLI::detail::split(std::string(row->today), ' ');
  words.insert(words.erase(place(first)), today.begin(), today.end());
}

Text no_such_command(const CLI::App& parent, const std::string& word) {
  auto names = verbs_of(parent);
  if (!parent.get_parent())
    for (const auto& name : released_names) names.emplace_back(name.released);
  auto nearest = closest_name(word, names);
  if (nearest.empty()) return say_ctl("ctl_unknown_command", word, full_name(parent));
  if (!command_named(parent, nearest))
    nearest = std::ranges::find(released_names, nearest, &ReleasedName::released)->today;
  return say_ctl("ctl_misspelled_command", word, nearest, full_name(parent));
}
}  // namespace

CommandWords with_todays_name(const CLI::App& app, CommandWords words) {
  replace_released_name(app, words);
  const CLI::App* parent = &app;
  for (auto at = after_options(app, words, 0);
       at < words.size() && !words[at].starts_with('-') && !commands_below(*parent).empty();
       at = after_options(*parent, words, at + 1)) {
    const auto* named = command_named(*parent, words[at]);
    if (!named) throw Stop(exit_usage, no_such_command(*parent, words[at]));
    parent = named;
  }
  return words;
}
}  // namespace settled::ctl
