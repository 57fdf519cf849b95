// settlectl hub: settlements of a payment scheme's hub. Who has settled, who is missing, and how much time is
// left.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdio>
#include <memory>

namespace settled::ctl {
namespace {
struct HubFlags {
  std::string id;
  bool all = false;
};

/// "cut-off in 2 h 12 min", "cut-off 3 min ago"; empty if there is nothing to wait for.
std::string time_left(const json& one) {
  const auto cut_off = time_from(text(one, "cut_off"));
  if (!cut_off || one.value("quorum", false)) return {};
  const auto left = (*cut_off - wall_time()) / 1'000'000;
  return in_own(left >= 0 ? say_ctl("ctl_cut_off_in", age(left)) : say_ctl("ctl_cut_off_ago", age(-left)));
}

Colour colour_of(const std::string& state) {
  return state == "notified" || state == "SETTLED" ? Colour::green
         : state == "missing"                      ? Colour::yellow
                                                   : Colour::plain;
}

/// Two lines: where the settlement is, and who is missing.
void print_head(const json& one) {
  std::string missing;
  std::size_t notified = 0, all = 0;
  for (const auto& participant : one.at("participants")) {
    const auto state = text(participant, "state");
    notified += state == "notified";
    all += state != "not_needed";
    if (state == "missing") missing += (missing.empty() ? "" : ", ") + text(participant, "name");
  }
  const auto state = text(one, "state"), left = time_left(one);
  std::printf("%s  %s  %s%s%s\n", text(one, "id").c_str(),
              coloured(state.empty() ? in_own(say_ctl("ctl_hub_silent")) : state, colour_of(state)).c_str(),
              in_own(say_ctl("ctl_have_notified", notified, all)).c_str(), left.empty() ? "" : ", ",
              left.c_str());
  if (!missing.empty()) print_line(say_ctl("ctl_hub_missing", missing));
  if (const auto trouble = text(one, "trouble"); !trouble.empty())
    print_line(say_ctl("ctl_hub_says", trouble));
}

void print_whole(const json& one) {
  print_head(one);
  print_line("  " + text(one, "rule"));
  print_table(one.at("participants"), {{"participant", "name"},
                                       {heading("col_pays"), "pays"},
                                       {right(heading("col_amount")), money},
                                       {heading("col_state"), "state"},
                                       {heading("col_reference"), "reference"},
                                       {heading("col_notified"), "notified_at", moment}});
  for (const auto& notice : one.at("open_notices"))
    print_line("  " + text(notice, "state") + "  " + text(notice, "participant") + ' ' + money(notice) + ' ' +
               text(notice, "reference") +
               (text(notice, "reason").empty() ? "" : ": " + text(notice, "reason")));
  for (const auto& step : one.at("steps"))
    print_line("  " + moment(step, "at") + "  " + text(step, "to") + "  " + text(step, "answer"));
}

int show(const Context& context, const HubFlags& o) {
  ApiClient client(context);
  if (!o.id.empty()) {
    const auto one = fetch(client, "/api/v1/hub-settlements/" + percent_encoded(o.id));
    if (context.json)
      std::puts(dumped(one).c_str());
    else
      print_whole(one);
    return exit_ok;
  }
  const auto all =
      all_pages(client, std::string("/api/v1/hub-settlements?limit=50&state=") + (o.all ? "all" : "open"));
  if (context.json) {
    print_json(all);
    return exit_ok;
  }
  if (all.empty()) print(say_ctl("ctl_hub_none_open"));
  for (const auto& one : all) print_head(one);
  return exit_ok;
}
}  // namespace

void add_hub(CLI::App& app, Line& line) {
  const auto o = std::make_shared<HubFlags>();
  auto* list =
      command(app, "hub list", "List the open settlements of the hub", "  settlectl hub list --all\n");
  list->add_flag("--all", o->all, "Also list the settlements that are closed");
  auto* one = command(app, "hub show", "Show who has settled, who is missing, and how much time is left",
                      "  settlectl hub show 32\n");
  one->add_option("ID", o->id, "The settlement's number at the hub")->required();
  for (auto* c : {list, one})
    c->callback([&line, o] { line.run = [&line, o] { return show(line.context, *o); }; });
}
}  // namespace settled::ctl
