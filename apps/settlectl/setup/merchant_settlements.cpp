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
    const json& plan = wallet.at("plan");
    if (plan.is_null()) continue;
    print(say_merchant("ctl_merchant_plan", text(plan, "at"), text(plan, "account_number"),
                       text(plan, "bank")));
    if (time_from(text(plan, "pays_from")) > wall_time())
      print(say_merchant("new_account_waits", moment(plan, "pays_from")), Colour::yellow);
  }
  print_table(merchant.at("people"), {{"client", "id"}, {heading("col_role"), "role"}});
  print_table(merchant.at("prices"),
              {{heading("col_kind"), "kind"}, {"ID", "name"}, {heading("col_detail"), "value"}});
  return exit_ok;
}

int print_merchants_settlements(const Context& context, const std::string& name) {
  ApiClient api(context);
  print_list(context, all_pages(api, path_of_merchant(name) + "/settlements?limit=200"),
             say_ctl("ctl_empty_list"),
             {{"ID", "id"},
              {"date", "at", moment},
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
        ->add_option(argument, *subject)
        ->required();
  };
  verb("show", "Its wallets, plans, people and prices", print_merchant);
  verb("settlements", "What was paid out to it", print_merchants_settlements);
  verb("statement", "What one settlement covers, as CSV", print_merchants_statement, "ID",
       "out_01j9… >statement.csv");
  verb("settle", "Settle it now, by its plans", settle_the_merchant);
}

}  // namespace settled::ctl
