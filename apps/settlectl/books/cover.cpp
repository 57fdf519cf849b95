// settlectl cover, evidence cover.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/client/parameters.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
void print_unbacked(const json& fundings, const std::string& currency) {
  constexpr std::size_t shown_max = 10;
  if (fundings.at("count") == 0) return;
  print(say_books("ctl_unbacked", text(fundings, "count"), figure(fundings, "amount") + ' ' + currency),
        Colour::yellow);
  std::vector<json> newest = fundings.at("newest");
  newest.resize(std::min(newest.size(), shown_max));
  print_table(newest, {{heading("col_since"), "at", moment},
                       {heading("col_account"), "account"},
                       {right(heading("col_amount")), "amount", figure},
                       {heading("col_reference"), "reference"}});
}

void print_cover(const json& cover) {
  const auto state = text(cover, "state"), currency = text(cover, "currency");
  const Colour wrong = state == "shortfall" ? Colour::red : Colour::yellow;
  print(verbatim(text(cover, "sentence")), state == "covered" ? Colour::green : wrong);
  Table table({"", right(currency.c_str()), ""});
  table.add({in_own(say_books("ctl_owed")), figure(cover, "owed"), ""});
  for (const auto& [member, kind] : {std::pair("wallets", "wallet"),
                                     {"vostros", "vostro"},
                                     {"payments_in_transit", "transit"},
                                     {"suspense", "suspense"}})
    table.add({"  " + in_own({phrase_in(books_catalogue, std::string("ledger_") + kind), {}}),
               figure(cover.at("owed_in"), member), ""});
  for (const json& one : cover.at("corrections"))
    table.add({"  " + in_own(say_books("check_of_which", text(one, "sentence"))), figure(one, "amount"),
               text(one, "account")});
  table.add({in_own(say_books("ctl_held")), figure(cover, "held"), ""});
  for (const json& one : cover.at("accounts"))
    table.add({"  " + text(one, text(one, "name").empty() ? "bank" : "name"),
               one.at("balance").is_null() ? in_own(say_books("ctl_missing")) : figure(one, "balance"),
               text(one, "account") + (one.at("idle") == true ? "  " + in_own(say_books("ctl_idle")) : "")});
  for (const json& one : cover.at("in_transit"))
    table.add({"  " + in_own(say_books("ledger_own_transit")), figure(one, "amount"), text(one, "transfer")});
  table.add({in_own(say_books("ctl_fees_not_swept")), figure(cover, "fees_not_swept"), ""});
  table.print();
  print_unbacked(cover.at("unbacked_fundings"), currency);
  std::puts("");
}

void print_days(const std::vector<json>& all) {
  const auto result = [](const json& one) {
    return in_own({phrase_in(books_catalogue, "cover_is_" + text(one, "state")), {}});
  };
  const auto held = [](const json& one) { return one.at("surplus").is_null() ? "" : figure(one, "held"); };
  print_table(all, {{"DATE", "date"},
                    {heading("col_currency"), "currency"},
                    {say_books("check_result"), result},
                    {right(say_books("ctl_owed")), "owed", figure},
                    {right(say_books("ctl_held")), held},
                    {right(say_books("check_surplus")), "surplus", figure}});
}

int show_cover(const Context& context, Parameters& given) {
  if (!given["format"].empty()) return download(context, "/api/v1/cover" + query_from(given));
  given["limit"] = "200";
  ApiClient client(context);
  const std::vector<json> all = all_pages(client, "/api/v1/cover" + query_from(given));
  if (context.json)
    print_json(all);
  else if (all.empty())
    print(say_books("ctl_nothing_owed"));
  else if (given["period"].empty() && given["from"].empty() && given["to"].empty())
    std::ranges::for_each(all, print_cover);
  else
    print_days(all);
  const auto any = [&](const char* state) {
    return std::ranges::any_of(all, [&](const json& one) { return one.at("state") == state; });
  };
  if (any("shortfall")) return exit_failed;
  return any("missing") ? exit_pending : exit_ok;
}

int export_cover(const Context& context, Parameters& given) {
  return download(context, "/api/v1/cover/proof" + query_from(given));
}
}  // namespace

void add_cover(CLI::App& app, Line& line) {
  constexpr auto about_date = "The day to check, in UTC (default: the last business day)";
  with_options(
      command(app, "cover",
              "Run the safeguarding check: compare what you owe customers with what banks hold for them",
              "  settlectl cover\n  settlectl cover --date 2026-12-31 --currency XOF\n"
              "  settlectl cover --period 2026-12 --format html > december.html\n\n"
              "settlectl evidence cover writes the signed proof.\nExit codes: 0 covered, 1 a "
              "shortfall, 2 a statement is missing.\n"),
      line, show_cover,
      {{"date", about_date},
       {"period", "Check each day of this month, such as 2026-12"},
       {"from", "Check each day from this one on"},
       {"to", "The last day to check"},
       {"currency", "Only this currency"},
       {"format", "csv, or html to print, to standard output"}});
  with_options(command(app, "evidence cover", "Write a day's signed safeguarding check to standard output",
                       "  settlectl evidence cover --date 2026-12-31 > cover.evidence\n"),
               line, export_cover,
               {{"date", about_date}, {"version", "The number of an earlier version of that day's check"}});
}
}  // namespace settled::ctl
