// settlectl treasury.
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
struct TreasuryFlags {
  std::string id, amount, currency, from, to, type, reference, purpose, method, key, reason, refill_from,
      safeguarding;
  Parameters pay_in;
  bool outside = false, again = false;
};

void print_own_transfers(const Context& context, const std::vector<json>& all) {
  const auto state = [](const json& one) {
    return in_own({phrase_in(books_catalogue, "own_is_" + text(one, "state")), {}});
  };
  print_list(context, all, say_ctl("ctl_empty_list"),
             {{"ID", "id"},
              {heading("col_kind"), "type"},
              {heading("col_state"), state},
              {right(heading("col_amount")), money},
              {heading("col_from"), "from"},
              {heading("col_to"), "to"},
              {say_books("col_debit_shown"), "debit_shown_on"},
              {say_books("col_arrived"), "arrived_at", moment},
              {say_books("col_credit_shown"), "credit_shown_on"},
              {heading("col_detail"), "detail"}});
}

int print_own_answer(const Context& context, const json& answer) {
  if (answer.contains("proposal") && !context.json)
    print_proposal(answer);
  else
    print_own_transfers(context, {answer});
  if (answer.contains("action") && !context.json) print_action(answer.at("action"));
  return exit_ok;
}

int send_own_transfer(const Context& context, const TreasuryFlags& o) {
  json body{{"from", o.from},         {"to", o.to},           {"amount", o.amount},
            {"currency", o.currency}, {"outside", o.outside}, {"again", o.again}};
  for (const auto& [name, value] :
       {std::pair("type", o.type), {"reference", o.reference}, {"purpose", o.purpose}, {"method", o.method}})
    if (!value.empty()) body[name] = value;
  ApiClient client(context);
  const auto key = o.key.empty() ? fresh_key() : o.key;
  return print_own_answer(
      context, parsed(with_patience(context, client,
                                    [&] { return client.post("/api/v1/own-transfers", dumped(body), key); }),
                      client.url()));
}

int sweep_fees(const Context& context, TreasuryFlags o) {
  ApiClient client(context);
  o.type = "sweep";
  o.currency = text(fetch(client, "/api/v1/accounts/" + percent_encoded(o.from)), "currency");
  if (o.amount.empty()) {
    const auto covers = fetch(client, "/api/v1/cover?currency=" + o.currency).at("data");
    if (!covers.empty()) o.amount = text(covers.at(0), "fees_not_swept");
    if (o.amount.starts_with('-') || o.amount.find_first_of("123456789") == o.amount.npos)
      throw Stop(exit_data, say_books("fees_left", "0 " + o.currency));
  }
  return send_own_transfer(context, o);
}

int show_own_transfer(const Context& context, const TreasuryFlags& o) {
  ApiClient client(context);
  return print_own_answer(context, fetch(client, "/api/v1/own-transfers/" + percent_encoded(o.id)));
}

int confirm_own_arrival(const Context& context, const TreasuryFlags& o) {
  ApiClient client(context);
  return print_own_answer(context,
                          parsed(client.post("/api/v1/own-transfers/" + percent_encoded(o.id) + "/arrival",
                                             dumped({{"reason", o.reason}})),
                                 client.url()));
}

/// What is not given stays.
int set_own_account(const Context& context, const TreasuryFlags& o) {
  ApiClient client(context);
  const auto path = "/api/v1/records/own_account/" + percent_encoded(o.id);
  const auto known = client.get(path);
  const json current = known.status == 404 ? json() : parsed(known, client.url()).at("current");
  json value = current.is_null() ? json::object() : current.at("value");
  if (!o.safeguarding.empty()) value["safeguarding"] = o.safeguarding == "yes";
  if (!o.refill_from.empty()) value["refill_from"] = o.refill_from;
  if (o.refill_from == "none") value.erase("refill_from");
  for (const auto& [name, given] : o.pay_in)
    if (!given.empty()) value["pay_in"][name] = given;
  const auto story = parsed(client.send("PUT", path, dumped({{"value", value}})), client.url());
  if (context.json || !story.at("proposal").is_null()) return print_own_answer(context, story);
  print(say_books("ctl_so_already"));
  return exit_ok;
}

void add_transfer_options(CLI::App& c, TreasuryFlags& o) {
  c.add_option("--from", o.from, "The account that pays, acc_…")->required();
  c.add_option("--to", o.to, "The account that gets it")->required();
  c.add_flag("--outside", o.outside, "You have made it at the bank: record it, and send nothing");
  c.add_option("--reference", o.reference, "With --outside: as the statements will show it");
  c.add_option("--purpose", o.purpose, "A text for the bank and for the approver");
  c.add_option("--method", o.method, "LOCAL_ACH, SEPA or SWIFT");
  c.add_flag("--again", o.again, "Send it although an equal transfer is under way, or was made today");
  c.add_option("--key", o.key, "The idempotency key (default: a new one)");
}
}  // namespace

void add_treasury(CLI::App& app, Line& line) {
  const auto o = std::make_shared<TreasuryFlags>();
  auto* treasury =
      command(app, "treasury", "Treasury transfers between your own accounts at banks and operators");
  treasury->add_option("--account", o->id, "Only transfers to or from this account");
  add_list(*treasury, line, "List the treasury transfers", [&line, o] {
    ApiClient client(line.context);
    print_own_transfers(line.context,
                        all_pages(client, "/api/v1/own-transfers?limit=200" + filter("account", o->id)));
    return exit_ok;
  });

  auto* send = run_with(
      command(*treasury, "send", "Move money between two of your own accounts, or record such a transfer",
              "  settlectl treasury send 5000000 XOF --from acc_01j9… --to acc_01j8…\n"),
      line, o, send_own_transfer);
  send->add_option("AMOUNT", o->amount, "The amount, such as 2000000")->required();
  send->add_option("CURRENCY", o->currency, "Its currency, such as XOF")->required();
  send->add_option("--type", o->type, "transfer (default) or refill");
  add_transfer_options(*send, *o);

  auto* sweep = run_with(command(*treasury, "sweep", "Move earned fees out of a safeguarding account",
                                 "  settlectl treasury sweep --from acc_01j9… --to acc_01j8…\n"),
                         line, o, sweep_fees);
  sweep->add_option("AMOUNT", o->amount, "The amount (default: all fees that are not swept yet)");
  add_transfer_options(*sweep, *o);

  auto* show = run_with(
      command(*treasury, "show", "Show a treasury transfer", "  settlectl treasury show set_01j9…\n"), line,
      o, show_own_transfer);
  auto* confirm =
      run_with(command(*treasury, "confirm", "Book a treasury transfer's arrival before a statement shows it",
                       "  settlectl treasury confirm set_01j9… --reason 'seen in the portal'\n"),
               line, o, confirm_own_arrival);
  for (auto* c : {show, confirm}) c->add_option("ID", o->id, "set_…")->required();
  confirm->add_option("--reason", o->reason, "Where you have seen the money")->required();

  auto* set = run_with(
      command(*treasury, "set", "Mark an account as safeguarding, or say how it is refilled",
              "  settlectl treasury set acc_01j9… --safeguarding yes\n\nAnother person approves it.\n"),
      line, o, set_own_account);
  set->add_option("ACCOUNT", o->id, "A nostro, float or treasury account")->required();
  set->add_option("--safeguarding", o->safeguarding, "Whether the account holds customers' money: yes or no")
      ->check(CLI::IsMember({"yes", "no"}));
  set->add_option("--refill-from", o->refill_from, "The account from which refills are proposed, or none");
  set->add_option("--pay-in-number", o->pay_in["account_number"],
                  "The IBAN or number to which a bank pays money for it");
  for (const std::string part : {"name", "bank", "town", "country"})
    set->add_option("--pay-in-" + part, o->pay_in[part], "The " + part + " that belongs to --pay-in-number");
}
}  // namespace settled::ctl
