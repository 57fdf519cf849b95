// settlectl payment: money from and to wallets at operators, such as MTN MoMo.
#include "text/catalogue/payments.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/wallets/payment_route.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/payment_words.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <chrono>
#include <cstdio>
#include <memory>
#include <thread>

namespace settled::ctl {
namespace {
struct PaymentFlags {
  std::string id, amount, currency, from, to, account, reference, description, key;
  std::string payer_operator, payee_operator, payer_provider, payee_provider, reason, type, outcome, since,
      until;
  std::size_t limit = 50;
  bool wait = false;
};

/// 0: the payee got the money. 1: not paid. 2: still open.
int exit_code_of_payment(const json& payment) {
  const auto state = text(payment, "status");
  if (state == "CONFIRMED") return exit_ok;
  if (state == "REFUNDED") return payment.value("failure", json()).is_null() ? exit_ok : exit_failed;
  return state == "FAILED" || state == "EXPIRED" || state == "CANCELLED" ? exit_failed : exit_pending;
}

std::string party(const json& payment, const char* phone) {
  if (const char* id = std::string_view(phone) == "payee_msisdn" ? "payee_id" : "payer_id";
      payment.contains(id))
    return text(payment, id);
  const auto number = text(payment, phone), account = text(payment, "account");
  if (const auto provider =
          text(payment, (std::string_view(phone).starts_with("payer") ? "payer_provider" : "payee_provider"));
      !provider.empty())
    return number + " (" + provider + ')';
  return !number.empty() ? number : account.empty() ? "-" : in_own(say_payment("ctl_our_account", account));
}

/// "set_…  12.50 GHS  +233241234567 → +233201234567  paid"
void print_payment(const json& payment) {
  print_line(text(payment, "id") + "  " + money(payment) + "  " + party(payment, "payer_msisdn") + " → " +
             party(payment, "payee_msisdn") + "  " + shown_status(payment));
  for (const char* why : {"waiting", "failure"}) {
    const auto& found = payment.value(why, json());
    const auto words = found.is_object() ? text(found, "detail") : text(payment, why);
    if (!words.empty()) print_line("  " + words);
  }
}

void print_legs(const json& payment) {
  std::puts("");
  print_line(say_payment("ctl_legs"));
  print_table(
      payment.at("legs"),
      {{say_payment("head_kind"), [&](const json& leg) { return in_own(kind_in_words(text(leg, "kind"))); }},
       {say_payment("head_operator"), "operator"},
       {right(say_payment("head_amount")), money},
       {say_payment("head_state"), [&](const json& leg) { return shown_status(leg); }},
       {"id", "id"},
       {say_payment("head_provider_reference"), "provider_reference"}});
}

/// Each operator with its terms, or the reason why it cannot take the payment.
void print_route(const json& choice) {
  std::puts("");
  print_line(say_payment("ctl_route"));
  std::vector<Column> titles{say_payment("head_operator"), say_ctl("ctl_connector")};
  for (const auto term : route_terms) titles.push_back(right(term_in_words(term)));
  titles.push_back(right(say_payment("ctl_score")));
  titles.emplace_back("");
  Table table(titles);
  for (const auto& way : choice.at("ways")) {
    const auto excluded = text(way, "excluded");
    const bool chosen = text(way, "connector") == text(choice, "connector") &&
                        text(way, "operator") == text(choice, "operator");
    std::vector<std::string> cells{text(way, "operator"), text(way, "connector")};
    for (const auto term : route_terms) cells.push_back(text(way.at("terms"), std::string(term).c_str()));
    cells.push_back(text(way, "score"));
    cells.push_back(!excluded.empty() ? in_own(exclusion_in_words(excluded))
                    : chosen          ? in_own(say_payment("ctl_chosen"))
                                      : "");
    table.add(std::move(cells));
  }
  table.print();
}

int show(const Context& context, const PaymentFlags& o) {
  ApiClient client(context);
  const auto path = "/api/v1/payments/" + percent_encoded(o.id);
  const auto payment = fetch(client, path);
  const auto routing =
      text(payment, "type") == "receive" ? json{{"data", json::array()}} : fetch(client, path + "/routing");
  if (context.json) {
    auto all = payment;
    all["routing"] = routing.at("data");
    std::puts(dumped(all).c_str());
    return exit_code_of_payment(payment);
  }
  print_payment(payment);
  print_legs(payment);
  for (const auto& one : routing.at("data")) print_route(one.at("choice"));
  return exit_code_of_payment(payment);
}

/// Asks until the payment has ended, or nothing has come for the context's time limit.
json followed(const Context& context, ApiClient& client, const std::string& id) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(context.timeout_seconds);
  const auto path = "/api/v1/payments/" + id;
  while (!fetch(client, path + "/status").value("final", false) && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  return fetch(client, path);
}

/// Orders a payment or a refund, and shows it.
int submit_payment(const Context& context, const PaymentFlags& o, const char* path, const json& body) {
  const auto key = o.key.empty() ? fresh_key() : o.key;
  ApiClient client(context);
  const auto answer = with_patience(context, client, [&] { return client.post(path, dumped(body), key); });
  if (answer.transient()) std::fprintf(stderr, "%s\n", in_own(say_payment("ctl_same_key", key)).c_str());
  auto payment = parsed(answer, client.url());
  const auto id = text(payment, "id");
  if (o.wait)
    payment = followed(context, client, id);
  else if (payment.contains("refund_of"))
    payment = fetch(client, "/api/v1/payments/" + id);
  if (context.json) {
    std::puts(dumped(payment).c_str());
    return o.wait ? exit_code_of_payment(payment) : exit_ok;
  }
  print_payment(payment);
  if (o.wait) return exit_code_of_payment(payment);
  const bool approves = !text(payment, "payer_msisdn").empty();
  print_line(approves ? say_payment("ctl_approve_on_phone", id) : say_payment("ctl_follow_payment", id));
  return exit_ok;
}

int pay(const Context& context, const PaymentFlags& o, const char* type) {
  json body{{"type", type}, {"amount", o.amount}, {"currency", o.currency}};
  for (const auto& [name, value] : {std::pair("payer_msisdn", &o.from),
                                    {"payee_msisdn", &o.to},
                                    {"account", &o.account},
                                    {"reference", &o.reference},
                                    {"description", &o.description},
                                    {"payer_operator", &o.payer_operator},
                                    {"payee_operator", &o.payee_operator},
                                    {"payer_provider", &o.payer_provider},
                                    {"payee_provider", &o.payee_provider}})
    if (!value->empty()) body[name] = *value;
  for (const auto& [side, value] : {std::pair<std::string, std::string>("payer", o.from), {"payee", o.to}})
    if (value.starts_with("alias:") || value.starts_with("iban:")) {
      const auto colon = value.find(':');
      body.erase(side + "_msisdn");
      body[side + '_' + value.substr(0, colon)] = value.substr(colon + 1);
    }
  return submit_payment(context, o, "/api/v1/payments/initiate", body);
}

int refund_payment(const Context& context, const PaymentFlags& o, bool in_part) {
  ApiClient client(context);
  fetch(client, "/api/v1/payments/" +
                    percent_encoded(o.id));  // a transfer between our wallets has `settlectl transfer refund`
  json body{{"payment", o.id}};
  if (in_part) body["amount"] = o.amount;
  if (!o.reason.empty()) body["reason"] = o.reason;
  return submit_payment(context, o, "/api/v1/refunds", body);
}

int list_payments(const Context& context, const PaymentFlags& o) {
  ApiClient client(context);
  const auto payments =
      all_pages(client,
                "/api/v1/payments?limit=200" + filter("outcome", o.outcome) + filter("type", o.type) +
                    filter("created_from", o.since) + filter("created_to", o.until),
                o.limit);
  if (context.json)
    print_json(payments);
  else if (payments.empty())
    print(say_ctl("ctl_empty_list"));
  else
    std::ranges::for_each(payments, print_payment);
  return exit_ok;
}

void add_refund_and_list(CLI::App& parent, Line& line, const std::shared_ptr<PaymentFlags>& o) {
  auto* back = command(parent, "refund", "Give a collection or a transfer back, in full or in part",
                       "  settlectl payment refund set_01j9… --amount 10 --wait\n");
  back->add_option("ID", o->id, "The payment's id, set_…")->required();
  const auto* amount =
      back->add_option("--amount", o->amount, "The amount to give back (default: all that is left)");
  back->add_option("--reason", o->reason, "Why, for the audit log");
  back->add_option("--key", o->key, "Idempotency key: the same key never refunds twice");
  back->add_flag("--wait", o->wait, "Wait for the end. Exit codes: 0 paid, 1 not paid, 2 still open");
  back->callback([&line, o, amount] {
    line.run = [&line, o, in_part = amount->count() > 0] {
      return refund_payment(line.context, *o, in_part);
    };
  });

  auto* many = command(parent, "list", "List the newest mobile money payments",
                       "  settlectl payment list --outcome failed --since 2026-12-01\n");
  many->add_option("--outcome", o->outcome, "pending, in_doubt, succeeded, failed or reversed");
  many->add_option("--type", o->type, "collect, disburse or transfer");
  many->add_option("--since", o->since, "Only from this day or time on");
  many->add_option("--until", o->until, "Only until this day or time");
  many->add_option("--limit", o->limit, "The largest number to list")->capture_default_str();
  many->callback([&line, o] { line.run = [&line, o] { return list_payments(line.context, *o); }; });
}

CLI::App* add_way_to_pay(CLI::App& parent, Line& line, const std::shared_ptr<PaymentFlags>& o,
                         const char* name, const char* type, const char* what, const char* example) {
  auto* c = command(parent, name, what, example);
  c->add_option("AMOUNT", o->amount, "The amount, such as 25.50")->required();
  c->add_option("CURRENCY", o->currency, "Its currency, such as GHS")->required();
  c->add_option("--reference", o->reference, "Your own reference for the payment");
  c->add_option("--description", o->description, "A text that the customer reads");
  c->add_option("--key", o->key, "Idempotency key: the same key never pays twice");
  c->add_flag("--wait", o->wait, "Wait for the end. Exit codes: 0 paid, 1 not paid, 2 still open");
  c->callback([&line, o, type] { line.run = [&line, o, type] { return pay(line.context, *o, type); }; });
  return c;
}
}  // namespace

void add_payments(CLI::App& app, Line& line) {
  const auto o = std::make_shared<PaymentFlags>();
  auto* p = command(app, "payment", "Move money from and to wallets at operators, such as MTN MoMo",
                    "  settlectl payment collect 50 GHS +233241234567 --account acc_01j9…\n"
                    "  settlectl payment disburse 50 GHS +233201234567 --account acc_01j9…\n"
                    "  settlectl payment send 50 GHS +233241234567 +233201234567 --wait\n\n"
                    "To send money between two wallets of this ledger: settlectl transfer send\n");
  p->require_subcommand(1);
  auto* collect = add_way_to_pay(*p, line, o, "collect", "collect",
                                 "Collect money from a customer's mobile wallet into an account here",
                                 "  settlectl payment collect 50 GHS +233241234567 --account acc_01j9…\n");
  collect->add_option("FROM", o->from, "The customer's phone number with its country code, or alias:ALIAS")
      ->required();
  collect->add_option("--account", o->account, "Your account here: a wallet or a vostro")->required();
  auto* disburse = add_way_to_pay(*p, line, o, "disburse", "disburse",
                                  "Pay from an account here to a customer's mobile wallet",
                                  "  settlectl payment disburse 50 GHS +233201234567 --account acc_01j9…\n");
  disburse
      ->add_option("TO", o->to, "The customer's phone number with its country code, alias:ALIAS or iban:IBAN")
      ->required();
  disburse->add_option("--account", o->account, "Your account here: a wallet or a vostro")->required();
  auto* send = add_way_to_pay(*p, line, o, "send", "transfer",
                              "Move money from one mobile wallet to another, over their operators",
                              "  settlectl payment send 50 GHS +233241234567 +233201234567\n");
  send->add_option("FROM", o->from, "The payer's phone number with its country code")->required();
  send->add_option("TO", o->to, "The payee's phone number with its country code")->required();
  for (CLI::App* from : {collect, send}) {
    from->add_option("--from-operator", o->payer_operator,
                     "The payer's operator, such as MTN-GH (default: the best one)");
    from->add_option("--from-provider", o->payer_provider,
                     "The provider of the payer's wallet, such as orange (default: by the number's prefix)");
  }
  for (CLI::App* to : {disburse, send}) {
    to->add_option("--to-operator", o->payee_operator,
                   "The payee's operator, such as TELECEL-GH (default: the best one)");
    to->add_option("--to-provider", o->payee_provider,
                   "The provider of the payee's wallet, such as wave (default: by the number's prefix)");
  }

  add_refund_and_list(*p, line, o);

  auto* one =
      command(app, "payment show", "Show a payment's state, where its money went, and why it took that route",
              "  settlectl payment show set_01j9…\n\n"
              "Exit codes: 0 paid or given back, 1 not paid, 2 still open.\n");
  one->add_option("ID", o->id, "The payment's id, set_…")->required();
  one->callback([&line, o] { line.run = [&line, o] { return show(line.context, *o); }; });
}
}  // namespace settled::ctl
