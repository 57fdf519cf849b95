#include "apps/settlectl/money/netting_runs.hpp"

#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/client/parameters.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"
#include "text/words.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct RunFlags {
  std::string id;
  std::map<std::string, std::string> choice;
  std::vector<std::string> without, funds;
  bool only_open = false;

  bool is_of_hub() const { return id.find_first_not_of("0123456789") == id.npos; }
  std::string path() const {
    return (is_of_hub() ? "/api/v1/hub-settlements/" : "/api/v1/netting-runs/") + percent_encoded(id);
  }
};

json choice_body(const RunFlags& o) {
  auto body = json::object();
  if (!o.without.empty()) body["without"] = o.without;
  for (const std::string& one : o.funds)
    body["funds"].push_back(
        {{"bank", one.substr(0, one.find('='))}, {"amount", one.substr(one.find('=') + 1)}});
  for (const auto& [name, value] : o.choice)
    if (!value.empty()) body[name] = value;
  return body;
}

void print_netting_option(const json& option) {
  const auto name = text(option, "option");
  if (name == "wait" || name == "release") return;
  std::puts("");
  print(say_netting("ctl_netting_option",
                    name + (option.at("without").empty() ? "" : " ") +
                        comma_list(option.at("without").get<std::vector<std::string>>()),
                    figure(option, "settles"), figure(option, "left")),
        option.at("feasible") == true ? Colour::green : Colour::red);
  print_table(option.at("positions"), {{heading("col_bank"), "bank"},
                                       {right(say_netting("col_funds_before")), "before", figure},
                                       {right("net"), "net", figure},
                                       {right(say_netting("col_funds_after")), "after", figure},
                                       {right(heading("col_short_by")), "short_by", figure}});
}

int show_netting_run(const Context& context, const RunFlags& o) {
  ApiClient client(context);
  const auto path = o.path() + "/options";
  return print_netting_run(
      context,
      parsed(o.is_of_hub() ? client.get(path) : client.post(path, dumped(choice_body(o))), client.url()));
}

int retry_netting_run(const Context& context, const RunFlags& o) {
  ApiClient client(context);
  return print_netting_run(context, parsed(client.post(o.path() + "/retry", "{}"), client.url()));
}

int decide_netting_run(const Context& context, const RunFlags& o) {
  ApiClient client(context);
  const auto story = parsed(client.post(o.path() + "/decide", dumped(choice_body(o))), client.url());
  if (context.json)
    std::puts(dumped(story).c_str());
  else
    print_proposal(story);
  return exit_ok;
}

int print_netting_sheet(const Context& context, const RunFlags& o) {
  return print_download(context, o.path() + "/sheet");
}

int list_own_obligations(const Context& context, Parameters& given) {
  ApiClient client(context);
  const std::vector<json> all = fetch(client, "/api/v1/netting-positions" + query_from(given)).at("data");
  if (context.json || all.empty()) {
    print_list(context, all, say_ctl("ctl_empty_list"), {});
    return exit_ok;
  }
  for (const json& netting : all) {
    for (const json& sum : netting.at("positions"))
      print(say_netting("ctl_position", text(netting, "id"), text(sum, "currency"), grouped(text(sum, "net")),
                        grouped(text(sum, "unsettled"))));
    print_table(netting.at("obligations"), {{heading("col_reference"), "obligation_id"},
                                            {heading("col_from"), "from_bank"},
                                            {heading("col_to"), "to_bank"},
                                            {right(heading("col_amount")), money},
                                            {heading("col_state"), "state"}});
  }
  return exit_ok;
}
}  // namespace

int print_netting_run(const Context& context, const json& run) {
  constexpr std::size_t shown_max = 50;
  if (context.json) {
    std::puts(dumped(run).c_str());
    return exit_ok;
  }
  if (run.contains("id"))
    print(say_netting("ctl_netting_run", text(run, "id"), text(run, "state"), text(run, "currency"),
                      figure(run, "settled"), figure(run, "at_bank"), figure(run, "owed")));
  if (has_released(run))
    print(run.at("state") == "ended" || run.at("settlement_bank").is_null()
              ? say_netting("ctl_run_released", figure(run, "released"))
              : say_netting("ctl_run_reopened", figure(run, "released")));
  if (!text(run, "waits_until").empty()) print(say_netting("ctl_run_waits", moment(run, "waits_until")));
  const auto legs_of = [](const json& instruction) {
    std::vector<std::string> legs;
    for (const json& leg : instruction.at("legs"))
      legs.push_back(text(leg, "bank") + ' ' + figure(leg, "net"));
    return comma_list(legs);
  };
  if (const auto sent = run.value("instructions", json::array()); !sent.empty())
    print_table(
        sent,
        {{"ID", "id"}, {heading("col_state"), "state"}, {"net", legs_of}, {heading("col_detail"), "note"}});
  if (std::vector<json> left = run.at("left_over"); !left.empty()) {
    print(say_netting("ctl_left_over", left.size(), shown_max));
    left.resize(std::min(left.size(), shown_max));
    print_table(left, {{"ID", "obligation_id"},
                       {heading("col_from"), "from_bank"},
                       {heading("col_to"), "to_bank"},
                       {right(heading("col_amount")), "amount", figure},
                       {say_netting("col_held_up_by"), "held_up_by"},
                       {say_netting("col_owed_since"), "owed_since", moment}});
  }
  for (const json& option : run.at("options")) print_netting_option(option);
  if (run.contains("id") && run.at("state") != "ended")
    print(run.at("options").empty() ? say_netting("ctl_record_word", text(run, "id"))
                                    : say_netting("ctl_decide_with", text(run, "id")));
  return exit_ok;
}

void add_netting_runs(CLI::App& app, Line& line) {
  const auto o = std::make_shared<RunFlags>();
  auto* runs = command(app, "settlement netting",
                       "Follow the nettings that a bank cannot pay, or that go to a settlement bank");
  runs->add_flag("--open", o->only_open, "Only those that have not ended");
  add_list(*runs, line, "List the netting runs", [&line, o] {
    ApiClient client(line.context);
    print_list(
        line.context,
        all_pages(client, "/api/v1/netting-runs?limit=200" + filter("open", o->only_open ? "true" : "")),
        say_ctl("ctl_empty_list"),
        {{"ID", "id"},
         {heading("col_state"), "state"},
         {right(heading("col_amount")), "unsettled", figure},
         {heading("col_currency"), "currency"},
         {say_netting("col_owed_since"), "at", moment}});
    return exit_ok;
  });
  with_options(command(*runs, "positions", "Show one bank's obligations in its last ten nettings",
                       "  settlectl settlement netting positions --bank DAKRSNDA\n"),
               line, list_own_obligations, {{"bank", "The bank's BIC. A bank's own key needs none"}});
  const auto verb = [&](const char* name, const char* what, const char* more, auto run) {
    auto* c =
        run_with(command(*runs, name, what,
                         std::string("  settlectl settlement netting ") + name + " jrn_01j9…" + more + '\n'),
                 line, o, run);
    c->add_option("ID", o->id, "jrn_…; for show and sheet also the number of a hub's settlement")->required();
    return c;
  };
  auto* show = verb("show", "Show which bank blocks a netting, and what each option would settle", "",
                    show_netting_run);
  auto* decide = verb("decide", "Choose how a netting goes on; needs dual approval",
                      " partial --reason 'the cut-off is near'", decide_netting_run);
  verb("retry", "Try a netting again with the funds that the banks have now", "", retry_netting_run);
  verb("sheet", "Export a netting's instruction to the settlement bank as CSV", " >netting.csv",
       print_netting_sheet);
  for (auto* c : {show, decide}) {
    c->add_option("--without", o->without, "A bank to leave out; default: those that are short");
    c->add_option("--funds", o->funds, "BIC=AMOUNT: what it can pay at the settlement bank");
  }
  decide
      ->add_option("OPTION", o->choice["option"],
                   "all, wait, partial, without, release, executed or not_executed")
      ->required();
  decide->add_option("--reason", o->choice["reason"], "Why, for the approver")->required();
  decide->add_option("--until", o->choice["until"], "With wait: a time, such as 2027-01-04T16:00Z");
  decide->add_option("--instruction", o->choice["instruction"], "With executed or not_executed: SN…");
  decide->add_option("--bank-reference", o->choice["bank_reference"],
                     "The bank's letter or message that says so");
}

bool has_released(const json& run) {
  return text(run, "released").find_first_not_of("0.") != std::string::npos;
}

}  // namespace settled::ctl
