// settlectl bank file: what we have written for banks, and what they have sent.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/payouts/slices.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>

namespace settled::ctl {
namespace {

struct BankFileFlags {
  std::string id, connector, state;
  std::size_t limit = 50;
  bool content = false;
};

void print_bank_files(const std::vector<json>& files) {
  if (files.empty()) return print(say_ctl("ctl_empty_list"));
  print_table(files, {{say_proof("col_file"), "id"},
                      {say_ctl("ctl_connector"),
                       [&](const json& one) {
                         return (text(one, "direction") == "in" ? "← " : "→ ") + text(one, "connector");
                       }},
                      {heading("col_kind"), "format"},
                      {heading("col_state"), "state"},
                      {right(say_ctl("ctl_payments")),
                       [&](const json& one) { return one.at("payments") == 0 ? "" : text(one, "payments"); }},
                      {heading("col_created"), "created_at", moment}});
  for (const json& one : files)
    if (const auto why = text(one, "problem"); !why.empty())
      print_line(text(one, "name").append(": ").append(why));
}

int show_bank_files(const Context& context, const BankFileFlags& o) {
  ApiClient client(context);
  const auto path = "/api/v1/bank-files/" + percent_encoded(o.id);
  if (o.content) {
    const auto answer = client.get(path + "/content");
    require(answer, client.url());
    const bool whole = std::fwrite(answer.body.data(), 1, answer.body.size(), stdout) == answer.body.size();
    return whole && std::fflush(stdout) == 0 ? exit_ok : exit_cannot_write;
  }
  auto files = all_pages(client,
                         "/api/v1/bank-files?limit=200" + filter("related_to", o.id) +
                             filter("connector", o.connector) + filter("state", o.state),
                         o.limit);
  if (!o.id.empty()) files.insert(files.begin(), fetch(client, path));
  if (context.json)
    print_json(files);
  else
    print_bank_files(files);
  if (o.id.empty() || files.front().at("payments") == 0) return exit_ok;
  const auto payments = all_pages(client, path + "/payments?limit=200");
  if (!context.json) std::puts("");
  if (context.json)
    print_json(payments);
  else
    print_slices(payments);
  return exit_ok;
}

}  // namespace

void add_bank_files(CLI::App& app, Line& line) {
  const auto o = std::make_shared<BankFileFlags>();
  auto* noun = command(app, "bank file", "Files to and from banks")->require_subcommand(1);
  auto* c = command(*noun, "list", "List the newest files to and from banks",
                    "  settlectl bank file list --state quarantined\n");
  auto* one = command(*noun, "show", "Show a file, with the bank's answers and its payments",
                      "  settlectl bank file show fil_01j9… --content >pain001.xml\n");
  one->add_option("ID", o->id, "The file's id, as the list shows it")->required();
  one->add_flag("--content", o->content, "Print the file itself");
  run_with(one, line, o, show_bank_files);
  c->add_option("--connector", o->connector, "Only of this connector");
  c->add_option("--state", o->state, "written, in_doubt, delivered, withdrawn, read or quarantined");
  c->add_option("--limit", o->limit, "The largest number of files to list")->capture_default_str();
  c->callback([&line, o] { line.run = [&line, o] { return show_bank_files(line.context, *o); }; });
}
}  // namespace settled::ctl
