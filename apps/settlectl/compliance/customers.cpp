// settlectl customer.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct CustomerFlags {
  std::string id, reference, name, born, account;
  std::optional<int> tier;
  std::vector<std::string> wallets, removed;
  bool anonymous = false;
};

void print_customers(const Context& context, const std::vector<json>& all) {
  print_list(context, all, say_ctl("ctl_empty_list"),
             {{"ID", "id"},
              {say_compliance("col_own_file"), "reference"},
              {heading("col_name"), "name"},
              {say_compliance("col_born"), "birth_date"},
              {say_compliance("col_customer_tier"), "tier"}});
}

int print_customer(const Context& context, const json& customer) {
  print_customers(context, {customer});
  if (context.json) return exit_ok;
  print_line(say_compliance("ctl_customer_wallets",
                            CLI::detail::join(customer.at("wallets").get<std::vector<std::string>>(), " ")));
  for (const json& name : customer.at("former_names"))
    print_line(say_compliance("ctl_former_name", name.get<std::string>()));
  for (const json& one : customer.at("ceilings")) {
    const auto used = [&](const char* name, const char* most) {
      return figure(one, name) + (one.at(most).is_null() ? "" : " / " + figure(one, most));
    };
    print_line(say_compliance("ctl_ceilings", text(one, "currency"), used("balance", "balance_max"),
                              used("sent_today", "day_max"), used("sent_this_month", "month_max"),
                              used("received_this_month", "month_in_max")));
  }
  if (customer.at("frozen") == true) print(say_compliance("customer_is_frozen"), Colour::yellow);
  if (customer.at("waits_for_approval") == true)
    print(say_compliance("ctl_terms_wait", "customer_terms", text(customer, "id")), Colour::yellow);
  return exit_ok;
}

int show_customer(const Context& context, const CustomerFlags& o) {
  ApiClient client(context);
  return print_customer(context, fetch(client, "/api/v1/customers/" + percent_encoded(o.id)));
}

int send_customer(const Context& context, const CustomerFlags& o) {
  json body = json::object();
  for (const auto& [name, value] :
       {std::pair("reference", o.reference), {"name", o.name}, {"birth_date", o.born}})
    if (!value.empty()) body[name] = value;
  if (o.born == "none") body["birth_date"] = nullptr;
  if (o.tier) body["tier"] = *o.tier;
  if (!o.wallets.empty()) body[o.id.empty() ? "wallets" : "add_wallets"] = o.wallets;
  if (!o.removed.empty()) body["remove_wallets"] = o.removed;
  if (o.anonymous) body["anonymous"] = true;
  ApiClient client(context);
  return print_customer(
      context,
      parsed(o.id.empty() ? client.post("/api/v1/customers", dumped(body))
                          : client.send("PATCH", "/api/v1/customers/" + percent_encoded(o.id), dumped(body)),
             client.url()));
}
}  // namespace

void add_customers(CLI::App& app, Line& line) {
  const auto o = std::make_shared<CustomerFlags>();
  auto* noun =
      command(app, "customer", "Customers: limits and freezes apply to all wallets of a customer together");
  noun->add_option("--reference", o->reference, "Only with this reference");
  noun->add_option("--account", o->account, "Only with this wallet");
  add_list(*noun, line, "List the customers", [&line, o] {
    ApiClient client(line.context);
    print_customers(line.context,
                    all_pages(client, "/api/v1/customers?limit=200" + filter("reference", o->reference) +
                                          filter("account", o->account)));
    return exit_ok;
  });
  auto* add = run_with(command(*noun, "add", "Record a customer",
                               "  settlectl customer add KYC-20481 'Awa Diop' --wallet acc_01j9…\n"),
                       line, o, send_customer);
  add->add_option("REFERENCE", o->reference, "The customer's id in your own KYC system")->required();
  add->add_option("NAME", o->name, "The customer's full name, which is screened")->required();
  auto* show = run_with(command(*noun, "show", "Show a customer, and what it has used of its limits",
                                "  settlectl customer show cus_01j9…\n"),
                        line, o, show_customer);
  auto* set = run_with(command(*noun, "set", "Correct a customer, or change its tier or its wallets",
                               "  settlectl customer set cus_01j9… --tier 2\n"),
                       line, o, send_customer);
  for (auto* c : {show, set}) c->add_option("ID", o->id, "cus_…")->required();
  set->add_option("--name", o->name, "The corrected name. The former one is kept, and still screened");
  set->add_option("--reference", o->reference, "The customer's id in your own KYC system");
  for (auto* c : {add, set}) {
    c->add_option("--born", o->born, "YYYY-MM-DD, or none");
    c->add_option("--tier", o->tier, "The tier, 0 to 9, which chooses the limits");
    c->add_option("--wallet", o->wallets, "A wallet that belongs to the customer; may be repeated")
        ->allow_extra_args(false);
  }
  set->add_option("--remove-wallet", o->removed, "A wallet that does not belong to the customer")
      ->allow_extra_args(false);
  set->add_flag("--anonymous", o->anonymous, "After the retention: erase its name and numbers for good");
}

}  // namespace settled::ctl
