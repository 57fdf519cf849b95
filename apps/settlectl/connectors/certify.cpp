// settlectl connector certify.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/connectors/connector_commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/connectors.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct CertifyFlags {
  std::string name;
  std::map<std::string, std::string> payment;  // by the fields of the API
  bool last = false;
};

std::string calls_of(const json& one) {
  std::string words;
  for (const json& call : one.at("sent")) {
    const auto outcome = text(call, "outcome"), code = text(call, "code");
    words.append(words.empty() ? "" : "; ").append(text(call, "call")).append(": ").append(outcome);
    if (!code.empty() && code != outcome) words += " (" + code + ')';
    if (call.at("times") != 1) words += " ×" + text(call, "times");
  }
  return words;
}

void print_certification(const json& report) {
  print_table(report.at("cases"),
              {{say_connector("head_case"), "name"},
               {say_connector("head_result"),
                [](const json& one) {
                  return one.contains("finding") ? coloured("failed: " + text(one, "finding"), Colour::red)
                                                 : text(one, "result");
                }},
               {say_connector("head_believed"), "believed"},
               {say_connector("head_true"),
                [](const json& one) {
                  return one.contains("executions")
                             ? in_own(say_connector("paid_times", text(one, "executions")))
                             : "";
                }},
               {say_connector("head_sent"), calls_of}});
  std::puts("");
  for (const json& one : report.at("capabilities")) {
    const auto declared = text(one, "name") + " = " + text(one, "declared");
    const json& holds = one.at("holds");
    print(holds.is_null() ? say_connector("capability_untried", declared)
          : holds == true ? say_connector("capability_holds", declared)
                          : say_connector("capability_fails", declared));
  }
  for (const json& one : report.value("settings", json::array())) {
    const auto name = text(one, "name"), in_use = one.at("in_use").dump();
    const json& accepted = one.at("accepted");
    if (accepted.empty())
      print(say_connector("setting_untried", name));
    else if (std::ranges::count(accepted, one.at("in_use")) > 0)
      print(say_connector("setting_is_right", name, in_use));
    else
      print(say_connector("setting_is_wrong", name, in_use, accepted.front().dump()), Colour::red);
  }
  if (text(report, "truth") != "sandbox") {
    print_line(say_connector("truth_of_answers"));
    for (const json& one : report.at("cases"))
      if (one.contains("reference")) print_line("  " + text(one, "reference") + "  " + text(one, "name"));
  }
  print(say_connector("certification_of", text(report, "address"), moment(report, "at")));
  if (report.at("passed") == true)
    print(say_connector("certification_passed", text(report, "connector")), Colour::green);
  else
    print(say_connector("certification_failed", text(report, "connector")), Colour::red);
}

int certify_connector(const Context& context, CertifyFlags o) {
  ApiClient client(context);
  client.wait_long();
  std::erase_if(o.payment, [](const auto& field) { return field.second.empty(); });
  const auto path = connector_path(o.name) + "/certification";
  const auto report = parsed(o.last ? client.get(path) : client.post(path, dumped(o.payment)), client.url());
  if (context.json)
    print(verbatim(dumped(report)));
  else
    print_certification(report);
  return report.at("passed") == true ? exit_ok : exit_failed;
}
}  // namespace

void add_certify(CLI::App& connector, Line& line) {
  const auto o = std::make_shared<CertifyFlags>();
  auto* c =
      command(connector, "certify",
              "Try a connector in the status testing with duplicates, lost answers and late effects",
              "  settlectl connector certify dakar-test\n\nExit codes: 0 it has passed, 1 it has not.\n");
  c->add_option("NAME", o->name, "The connector's name")->required();
  c->add_option("--bank", o->payment["bank"],
                "The payee's bank or operator (default: the connector's first)");
  c->add_option("--from-bank", o->payment["from_bank"], "The payer's bank");
  c->add_option("--payee", o->payment["payee"], "A test number, alias or account");
  c->add_option("--account", o->payment["account"], "Our account, at a bank that takes files");
  c->add_option("--amount", o->payment["amount"],
                "The amount of each of the six test payments (default: 100)");
  c->add_option("--currency", o->payment["currency"], "The currency of the test payments");
  c->add_flag("--last", o->last, "Show the last report, and send nothing");
  c->callback([&line, o] { line.run = [&line, o] { return certify_connector(line.context, *o); }; });
}
}  // namespace settled::ctl
