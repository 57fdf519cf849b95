// settlectl participant merchant: its page and its settlements.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
std::string path_of_merchant(const std::string& name) { return "/api/v1/merchants/" + percent_encoded(name); }

int print_merchant(const Context& context, const std::string& name) {
  ApiClient api(context);
  const auto merchant = fetch(api, path_of_merchant(name));
  if (context.json) {
    std::puts(dumped(merchant).c_str());
    return exit_ok;
  }
  for (const json& wallet : merchant.at("wallets")) {
    print(say_merchant("ctl_merchant_wallet", text(wallet, "id"), figure(wallet, "balance"),
                       text(wallet, "currency"), moment(wallet, "volume_since"),
                       figure(wallet.at("volume"), "gross")));
    if (!text(wallet, "debt_since").empty())
      print(say_merchant("ctl_merchant_debt", figure(wallet, "debt"), text(wallet, "currency"),
                         moment(wallet, "debt_since")),
            Colour::yellow);
    const json& plan = wallet.at("plan");
    if (plan.is_null()) continue;
    print(say_merchant("ctl_merchant_plan", text(plan, "at"), text(plan, "account_number"),
                       text(plan, "bank")));
    if (time_from(text(plan, "pays_from")) > wall_time())
      print(say_merchant("new_account_waits", moment(plan, "pays_from")), Colour::yellow);
    const json next = wallet.value("next_settlement", json());
    if (next.is_null()) continue;
    if (const auto why = text(next, "overdue_because"); !why.empty()) print(verbatim(why), Colour::yellow);
    if (!text(next, "at").empty())
      print(say_merchant("ctl_next_settlement", moment(next, "at"), figure(next, "amount"),
                         text(wallet, "currency")));
  }
  print_table(merchant.at("people"), {{"client", "id"}, {heading("col_role"), "role"}});
  print_table(merchant.at("prices"),
              {{heading("col_kind"), "kind"}, {"ID", "name"}, {heading("col_detail"), "value"}});
  return exit_ok;
}

struct MerchantReportFlags {
  std::string name, from, to, month, format = "csv";
};

int print_merchants_fees(const Context& context, MerchantReportFlags& o) {
  return print_download(context, path_of_merchant(o.name) +
                                     "/fees?format=" + (context.json ? "json" : o.format) +
                                     (o.month.empty() ? "" : "&month=" + percent_encoded(o.month)));
}

int print_merchants_settlements(const Context& context, MerchantReportFlags& o) {
  ApiClient api(context);
  auto path = (o.name.empty() ? "/api/v1/merchant-settlements" : path_of_merchant(o.name) + "/settlements") +
              "?limit=200";
  if (!o.from.empty()) path += "&created_from=" + percent_encoded(o.from);
  if (!o.to.empty()) path += "&created_to=" + percent_encoded(o.to);
  print_list(context, all_pages(api, path), say_ctl("ctl_empty_list"),
             {{"ID", "id"},
              {"date", "at", moment},
              {heading("col_name"), "merchant"},
              {heading("col_state"), "status"},
              {right(heading("col_gross")), "gross", figure},
              {right(say_merchant("col_merchant_refunds")), "refunds", figure},
              {right(say_merchant("col_merchant_fee")), "fee", figure},
              {right(say_merchant("col_merchant_tax")), "tax", figure},
              {right("net"), "net", figure},
              {right(say_merchant("col_paid_out")), money}});
  return exit_ok;
}

int print_merchants_statement(const Context& context, const std::string& id) {
  return print_download(context, "/api/v1/merchant-settlements/" + percent_encoded(id) + "/statement");
}

int settle_the_merchant(const Context& context, const std::string& name) {
  ApiClient api(context);
  const auto done = parsed(api.post(path_of_merchant(name) + "/settle", "{}"), api.url());
  if (context.json)
    std::puts(dumped(done).c_str());
  else
    print(say_merchant("job_merchants", done.at("settlements").size(), done.at("held_back").size()));
  for (const json& why : done.at("held_back")) print_err(verbatim(text(why, "detail")));
  return done.at("held_back").empty() ? exit_ok : exit_failed;
}
}  // namespace

void add_merchant_settlements(CLI::App& merchant, Line& line) {
  const auto subject = std::make_shared<std::string>();
  const auto verb = [&](const char* name, const char* what, auto run, const char* argument = "NAME",
                        const char* example = "bookshop") {
    run_with(command(merchant, name, what,
                     std::string("  settlectl participant merchant ") + name + ' ' + example + '\n'),
             line, subject, run)
        ->add_option(
            argument, *subject,
            argument == std::string_view("ID") ? "The settlement's id, out_…" : "The merchant's name")
        ->required();
  };
  verb("show", "Show a merchant's wallets, plans, people and prices", print_merchant);
  const auto o = std::make_shared<MerchantReportFlags>();
  auto* list = command(merchant, "settlements", "List what was paid out to a merchant, or to all merchants",
                       "  settlectl participant merchant settlements bookshop\n"
                       "  settlectl participant merchant settlements --from 2027-01-04 --to 2027-01-04\n");
  list->add_option("NAME", o->name, "The merchant's name. Without it, all merchants");
  list->add_option("--from", o->from, "The first day, in UTC");
  list->add_option("--to", o->to, "The last day");
  run_with(list, line, o, print_merchants_settlements);
  auto* fees =
      command(merchant, "fees", "Show a merchant's fees and their VAT in a month",
              "  settlectl participant merchant fees bookshop --month 2027-01 --format html >fees.html\n");
  fees->add_option("NAME", o->name, "The merchant's name")->required();
  fees->add_option("--month", o->month, "Such as 2027-01. Left out: this month");
  fees->add_option("--format", o->format, "csv, or html for a page to print")
      ->check(CLI::IsMember({"csv", "html"}));
  run_with(fees, line, o, print_merchants_fees);
  verb("statement", "Export the statement of one settlement as CSV", print_merchants_statement, "ID",
       "out_01j9… >statement.csv");
  verb("settle", "Pay a merchant out now, by its plans", settle_the_merchant);
}

}  // namespace settled::ctl
