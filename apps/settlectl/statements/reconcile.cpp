// settlectl statement reconcile and match, account proof: our accounts beside their statements.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/statements/statement_commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdio>

namespace settled::ctl {
namespace {
struct CompareFlags {
  std::string account, date, format, lang, state, id;
  std::vector<std::int64_t> lines, entries;
  bool fetch = false;
};

bool is_nothing(const std::string& amount) { return amount.find_first_of("123456789") == std::string::npos; }

bool needs_a_person(const json& report) {
  return report.at("breaks") != 0 || report.at("suggestions") != 0 ||
         !is_nothing(text(report, "unexplained"));
}

int reconcile(const Context& context, const CompareFlags& o) {
  json body{{"fetch", o.fetch}};
  if (!o.account.empty()) body["account"] = o.account;
  ApiClient client(context);
  client.wait_long();
  const auto compared = parsed(client.post("/api/v1/reconciliations", dumped(body)), client.url());
  const json& reports = compared.at("reports");
  if (context.json)
    std::puts(dumped(compared).c_str());
  else if (reports.empty())
    print(say_proof("no_files"));
  else
    print_reports(reports);
  if (const auto trouble = text(compared, "trouble"); !trouble.empty()) throw Stop(exit_try_again, trouble);
  return std::any_of(reports.begin(), reports.end(), needs_a_person) ? exit_pending : exit_ok;
}

void print_sides(const json& both) {
  constexpr std::size_t shown_max = 200;
  Table table({heading("col_kind"), right("id"), say_proof("item_date"), right(say_proof("item_amount")),
               say_proof("item_reference"), say_proof("item_party"), say_proof("item_text")});
  std::size_t shown = 0;
  for (const auto& [side, word] :
       {std::pair("lines", say_proof("item_line")), std::pair("entries", say_proof("item_entry"))})
    for (std::size_t n = 0; n < std::min(both.at(side).size(), shown_max); ++n, ++shown) {
      const json& item = both.at(side).at(n);
      table.add({in_own(word), text(item, "id"), text(item, "date"), grouped(text(item, "amount")),
                 text(item, "reference"), text(item, "party"), text(item, "text")});
    }
  if (shown > 0) table.print();
  const auto all = both.at("line_count").get<std::size_t>() + both.at("entry_count").get<std::size_t>();
  if (all > shown) print(say_proof("more_items", all - shown));
}

void print_proof(const json& proof) {
  print(say_proof("proof_title", text(proof, "date")));
  print(say_proof("proof_account", text(proof, "external_id"), text(proof, "bank"), text(proof, "account")));
  Table table({say_proof("proof_balances"), right(verbatim(text(proof, "currency")))});
  const auto row = [&](const Text& what, const char* member) {
    table.add({in_own(what), grouped(text(proof, member))});
  };
  row(say_proof("proof_books"), "book_balance");
  row(say_proof("proof_plus_lines"), "not_in_books");
  row(say_proof("proof_minus_entries"), "not_at_bank");
  if (!is_nothing(text(proof, "opening_difference"))) row(say_proof("proof_opening"), "opening_difference");
  const bool has_balance = !proof.at("bank_balance").is_null(),
             holds = is_nothing(text(proof, "unexplained"));
  if (has_balance) {
    row(say_proof("proof_unexplained"), "unexplained");
    row(say_proof("proof_bank", text(proof, "bank_balance_date")), "bank_balance");
  }
  table.print();
  print_sides(proof);
  if (!has_balance) return print(say_proof("proof_no_balance"), Colour::yellow);
  if (!holds) return print(say_proof("proof_fails"), Colour::red);
  print(proof.at("evidence") == true ? say_proof("proof_holds") : say_proof("proof_unconfirmed"),
        Colour::green);
}

int show_proof(const Context& context, const CompareFlags& o) {
  ApiClient client(context);
  const auto answer = client.get("/api/v1/accounts/" + percent_encoded(o.account) +
                                 "/proof?format=" + (o.format.empty() ? "json" : o.format) +
                                 filter("date", o.date) + filter("lang", o.lang));
  require(answer, client.url());
  if (!o.format.empty()) {
    std::fwrite(answer.body.data(), 1, answer.body.size(), stdout);
    return exit_ok;
  }
  const auto proof = parsed(answer, client.url());
  if (context.json)
    std::puts(dumped(proof).c_str());
  else
    print_proof(proof);
  return is_nothing(text(proof, "unexplained")) ? exit_ok : exit_failed;
}

int print_matches(const Context& context, const std::vector<json>& matches) {
  if (context.json) {
    print_json(matches);
    return exit_ok;
  }
  for (const json& match : matches) {
    print_line(
        say_proof("match_title", text(match, "id"), text(match, "state"), money(match), text(match, "why")));
    print_sides(match);
    print(verbatim(""));
  }
  if (matches.empty()) print(say_proof("no_matches"));
  return exit_ok;
}

int list_matches(const Context& context, const CompareFlags& o) {
  constexpr std::size_t matches_max = 200;
  ApiClient client(context);
  return print_matches(
      context,
      all_pages(client, "/api/v1/matches?limit=200" + filter("account", o.account) + filter("state", o.state),
                matches_max));
}

int decide_match(const Context& context, const std::string& path, const json& body = json::object()) {
  ApiClient client(context);
  client.wait_long();
  const auto made = parsed(client.post("/api/v1/matches" + path, dumped(body)), client.url());
  if (context.json || !made.contains("proposal")) return print_matches(context, {made});
  print_proposal(made);
  return exit_ok;
}

void add_matches(CLI::App& app, Line& line, const std::shared_ptr<CompareFlags>& o) {
  auto* match = command(app, "statement match",
                        "Matches: the bank's lines and the ledger's entries that are the same money");
  match->require_subcommand(1)->fallthrough();
  auto* list = command(*match, "list", "List the last 200 suggestions or matches, each with its reason",
                       "  settlectl statement match list\n  settlectl statement match list --state matched "
                       "--account acc_01j9…\n");
  list->add_option("--state", o->state, "suggested (default), matched or undone");
  list->add_option("--account", o->account, "Only of this account");
  list->callback([&line, o] { line.run = [&line, o] { return list_matches(line.context, *o); }; });

  for (const auto& [word, what] :
       {std::pair("accept", "Accept a suggested match"),
        std::pair("undo", "Undo a match, or reject a suggestion; it is not made again")}) {
    auto* c = command(*match, word, what,
                      std::string("  settlectl statement match ").append(word).append(" 4711\n"));
    c->add_option("ID", o->id, "As match list shows it")->required();
    c->callback([&line, o, verb = word] {
      line.run = [&line, o, verb] {
        return decide_match(line.context, '/' + percent_encoded(o->id) + '/' + verb);
      };
    });
  }

  auto* make = command(*match, "make", "Match open lines and entries that have the same sum",
                       "  settlectl statement match make acc_01j9… --lines 17 --entries 402,403\n\n"
                       "settlectl account proof lists the open items with their ids.\n");
  make->add_option("ACCOUNT", o->account, "Your account at the bank, acc_…")->required();
  make->add_option("--lines", o->lines, "The ids of the bank's lines")->delimiter(',');
  make->add_option("--entries", o->entries, "The ids of the ledger's entries")->delimiter(',');
  make->callback([&line, o] {
    line.run = [&line, o] {
      return decide_match(line.context, "",
                          {{"account", o->account}, {"lines", o->lines}, {"entries", o->entries}});
    };
  });
}
}  // namespace

void print_reports(const json& reports) {
  if (reports.empty()) return;
  print_table(reports, {{say_proof("col_our_account"), "account"},
                        {heading("col_bank"), "bank"},
                        {say_proof("item_date"), "date"},
                        {right(say_proof("col_in_books")), "book_balance", figure},
                        {right(say_proof("col_at_bank")), "bank_balance", figure},
                        {right(say_proof("col_unexplained")), "unexplained", figure},
                        {heading("col_currency"), "currency"},
                        {right(say_proof("col_open_lines")), "unmatched_lines", figure},
                        {right(say_proof("col_open_entries")), "unmatched_entries", figure},
                        {right("suggestions"), "suggestions"},
                        {right(say_proof("col_breaks")), "breaks"}});
  if (std::any_of(reports.begin(), reports.end(), needs_a_person)) print(say_proof("work_is_left"));
}

void add_reconciliation(CLI::App& app, Line& line) {
  const auto o = std::make_shared<CompareFlags>();
  auto* compare =
      command(app, "statement reconcile", "Compare the books with the banks' statements now",
              "  settlectl statement reconcile\n  settlectl statement reconcile --fetch\n\n"
              "Exit codes: 0 nothing needs a person; 2 there are breaks, suggestions or an unexplained\n"
              "difference; 75 a bank or an account could not be done.\n");
  compare->add_option("--account", o->account, "Only this account");
  compare->add_flag("--fetch", o->fetch,
                    "First ask the banks for the statements that the accounts' rules want");
  compare->callback([&line, o] { line.run = [&line, o] { return reconcile(line.context, *o); }; });

  auto* proof = command(
      app, "account proof", "Show the open items between an account's balance in the books and at the bank",
      "  settlectl account proof acc_01j9…\n"
      "  settlectl account proof acc_01j9… --date 2026-11-20 --format html --lang fr > rapprochement.html\n\n"
      "Exit codes: 0; without --format, 1 if a difference is not explained.\n");
  proof->add_option("ACCOUNT", o->account, "Your account at the bank, acc_…")->required();
  proof->add_option("--date", o->date, "The day (default: the last one that has a statement)");
  proof->add_option("--format", o->format, "csv, or html to print")->check(CLI::IsMember({"csv", "html"}));
  proof->add_option("--lang", o->lang, "The language of --format: en or fr")
      ->check(CLI::IsMember({"en", "fr"}));
  proof->callback([&line, o] { line.run = [&line, o] { return show_proof(line.context, *o); }; });
  add_matches(app, line, o);
}

}  // namespace settled::ctl
