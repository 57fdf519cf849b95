#include "apps/settlectl/help.hpp"

#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/closest_name.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace settled::ctl {
namespace {
struct Noun {
  std::string_view group;
  const char *name, *what;
};
/// They are commands by themselves.
constexpr std::string_view group_without_verbs = "Every day";
constexpr Noun nouns[] = {
    {"Every day", "status", "what needs attention"},
    {"Every day", "find", "by id, name or number"},
    {"Every day", "verify", "check the books"},
    {"Every day", "cover", "the safeguarding check"},
    {"Every day", "screen", "try names against lists"},
    {"Every day", "doctor", "check the installation"},
    {"Every day", "demo", "fill a trial server"},
    {"Payments", "settlement", "orders between banks"},
    {"Payments", "transfer", "between wallets here"},
    {"Payments", "payment", "over mobile money"},
    {"Payments", "payout", "to bank accounts"},
    {"Payments", "bulk", "payrolls and other files"},
    {"Payments", "hub", "a Mojaloop hub's cycles"},
    {"Approvals", "work", "all that waits for you"},
    {"Approvals", "doubt", "payments in doubt"},
    {"Approvals", "action", "decisions to approve"},
    {"Approvals", "compliance", "lists, matches, freezes"},
    {"Books", "account", "balances and entries"},
    {"Books", "statement", "what the banks booked"},
    {"Books", "break", "where a bank disagrees"},
    {"Books", "treasury", "your own bank accounts"},
    {"Books", "books", "entries, journal, closing"},
    {"Books", "report", "a shift, a day, exports"},
    {"Books", "evidence", "for auditors"},
    {"Setup", "bank", "outages, files, directory"},
    {"Setup", "connector", "the ways to banks"},
    {"Setup", "calendar", "holidays and windows"},
    {"Setup", "participant", "banks and merchants"},
    {"Setup", "customer", "their wallets and tiers"},
    {"Setup", "client", "people and systems"},
    {"Setup", "key", "keys of the API"},
    {"Setup", "record", "fees, limits, rules"},
    {"Setup", "webhook", "events to your systems"},
    {"Setup", "server", "backups, jobs, cluster"},
};

constexpr const char* exit_codes =
    "Exit codes:\n"
    "   0  done; every order COMPLETED, the books are right\n"
    "   1  an order FAILED or was refused; verify or invariants found something wrong\n"
    "   2  an order is still open, or got no definite answer (run again: nothing is paid twice)\n"
    "  64  command line        65  file or request refused   69  server or database away\n"
    "  70  fault of ours       73  cannot write              75  try again (429, 503)\n"
    "  77  not allowed         78  configuration\n";

/// At most 24 lines of 80 columns.
std::string first_screen() {
  std::array<std::vector<std::string>, 2> columns;
  std::size_t column = 0;
  std::string_view group;
  for (const Noun& noun : nouns) {
    if (noun.group != group) {
      if (columns[0].size() > std::size(nouns) / 2) column = 1;
      columns.at(column).emplace_back(group = noun.group);
    }
    columns.at(column).push_back(fmt::format("  {:<12}{}", noun.name, noun.what));
  }
  const auto lines = std::max(columns[0].size(), columns[1].size());
  for (auto& one : columns) one.resize(lines);

  std::string text = "Usage: settlectl [--json] [--url URL] [--api-key @FILE] NOUN VERB ...\n";
  for (std::size_t i = 0; i < lines; ++i) text += fmt::format("{:<40}{}\n", columns[0][i], columns[1][i]);
  return text +
         "The usual verbs are list, show, send, add, set, remove and approve. Examples:\n"
         "  settlectl payout --help               the verbs of a noun\n"
         "  settlectl --help-all                  all options, exit codes and commands\n";
}

std::string first_example(const CLI::App& command) {
  const auto lines = CLI::detail::split(command.get_footer(), '\n');
  return lines.size() > 1 && !lines[1].ends_with('\\') ? lines[1] + '\n' : "";
}

/// Returns the commands below this one, each followed by its own.
std::vector<const CLI::App*> all_commands(const CLI::App& parent) {
  std::vector<const CLI::App*> all;
  for (std::vector left{&parent}; !left.empty();) {
    const auto* one = left.back();
    left.pop_back();
    const auto below = commands_below(*one);
    left.insert(left.end(), below.rbegin(), below.rend());
    if (one != &parent) all.push_back(one);
  }
  return all;
}

/// The options of a noun are those of its list, and a group of options is a command without a name.
std::vector<const CLI::Option*> options_of(const CLI::App& command) {
  std::vector<const CLI::App*> owners =
      command.get_subcommands([](const CLI::App* one) { return one->get_name().empty(); });
  owners.insert(owners.begin(), &command);
  if (command.get_name() == "list") owners.push_back(command.get_parent());
  std::vector<const CLI::Option*> all;
  for (const auto* owner : owners)
    for (const auto* option : owner->get_options())
      if (option != owner->get_help_ptr() && !option->get_group().empty()) all.push_back(option);
  return all;
}

class HelpPages : public CLI::Formatter {
 public:
  std::string make_help(const CLI::App* app, std::string name, CLI::AppFormatMode mode) const override {
    if (!app->get_parent()) return first_screen();
    return Formatter::make_help(app, name, mode);
  }

  std::string make_description(const CLI::App* app) const override {
    auto text = Formatter::make_description(app);
    if (!text.empty()) text[0] = static_cast<char>(std::toupper(text[0]));
    return text;
  }

  std::string make_positionals(const CLI::App* app) const override {
    auto text = Formatter::make_positionals(app);
    // The options of a noun are those of its list.
    if (app->get_name() != "list") return text;
    const auto* noun = app->get_parent();
    const auto filters =
        noun->get_options([&](const CLI::Option* one) { return one != noun->get_help_ptr(); });
    return filters.empty() ? text : text + make_group("Filters", false, filters);
  }

  std::string make_footer(const CLI::App* app) const override {
    if (!app->get_footer().empty()) return Formatter::make_footer(app);
    std::string text = "Examples:\n";
    for (const auto* verb : commands_below(*app)) text += first_example(*verb);
    return text;
  }
};

/// The place of the first word from `at` on that belongs to no option of this command, or of one above it.
std::size_t after_options(const CLI::App& command, const std::vector<std::string>& words, std::size_t at) {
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

/// Returns the name of the command right below `parent` that is most like `word`. Empty if none is close.
std::string nearest_below(const CLI::App& parent, const std::string& word) {
  std::vector<std::string> names;
  for (const auto* one : commands_below(parent)) names.push_back(one->get_name());
  return closest_name(word, names);
}

/// The word may be misspelt, or a verb that lacks its noun.
Text no_such_command(const CLI::App& parent, const std::string& word) {
  auto nearest = nearest_below(parent, word);
  const auto below = commands_below(parent);
  const auto suggest_verb = [&](const auto& verb_of) {
    for (const auto* noun : below)
      if (const std::string verb = verb_of(*noun); nearest.empty() && !verb.empty())
        nearest = noun->get_name() + ' ' + verb;
  };
  suggest_verb([&](const CLI::App& noun) { return command_named(noun, word) ? word : ""; });
  suggest_verb([&](const CLI::App& noun) { return nearest_below(noun, word); });
  if (nearest.empty()) return say_ctl("ctl_unknown_command", word, full_name(parent));
  return say_ctl("ctl_misspelled_command", word, nearest, full_name(parent));
}
}  // namespace

void add_nouns(CLI::App& app) {
  app.formatter(std::make_shared<HelpPages>())->get_formatter()->label("SUBCOMMAND", "VERB");
  app.group("Verbs");
  for (const Noun& noun : nouns) {
    auto* added = command(app, noun.name, noun.what);
    if (noun.group != group_without_verbs) added->require_subcommand(1);
  }
}

std::string whole_help(const CLI::App& app) {
  auto text =
      "Finds the server by SETTLED_URL and SETTLED_API_KEY, else by endpoint.json of the data folder.\n" +
      CLI::Formatter().make_groups(&app, CLI::AppFormatMode::Normal) + '\n' + exit_codes + "\nCommands:\n";
  for (const auto* one : all_commands(app))
    text += fmt::format("  {:<40}  {}\n", full_name(*one), one->get_description());
  return text;
}

std::string help_as_markdown(const CLI::App& app) {
  std::string text;
  for (const auto* one : all_commands(app)) {
    auto what = one->get_description();
    what[0] = static_cast<char>(std::toupper(what[0]));
    text += fmt::format("{} {}\n\n{}.\n\n", one->get_parent() == &app ? "##" : "###", full_name(*one), what);
    if (const auto options = options_of(*one); !options.empty() && !command_named(*one, "list")) {
      text += "| Argument | Meaning |\n|---|---|\n";
      for (const auto* option : options)
        text += fmt::format("| `{}` | {} |\n", option->get_name(), option->get_description());
      text += '\n';
    }
    if (!one->get_footer().empty())
      text += fmt::format("```text\n{}\n```\n\n", CLI::detail::trim_copy(one->get_footer()));
  }
  return text;
}

void refuse_unknown_command(const CLI::App& app, const std::vector<std::string>& words) {
  const CLI::App* parent = &app;
  for (auto at = after_options(app, words, 0);
       at < words.size() && !words[at].starts_with('-') && !commands_below(*parent).empty();
       at = after_options(*parent, words, at + 1)) {
    const auto* named = command_named(*parent, words[at]);
    if (!named) throw Stop(exit_usage, no_such_command(*parent, words[at]));
    parent = named;
  }
}

void suggest_flags(const CLI::App& app) {
  std::vector<std::string> flags;
  for (const auto* one = &app; one;
       one = one->get_subcommands().empty() ? nullptr : one->get_subcommands().front())
    for (const auto* option : one->get_options()) flags.push_back(option->get_name());
  for (const auto& word : app.remaining(true))
    if (const auto near = closest_name(word, flags); word.starts_with("--") && !near.empty())
      fmt::print(stderr, "Did you mean {}?\n", near);
}
}  // namespace settled::ctl
