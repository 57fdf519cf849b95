// settlectl transfer: money between wallets.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <memory>

namespace settled::ctl {
namespace {
struct TransferFlags {
  std::string id, amount, currency, from, to, purpose, key, reason;
  bool quote = false;
};

void print_transfers(const std::vector<json>& transfers) {
  print_table(transfers, {{heading("col_transfer"), "id"},
                          {heading("col_status"), shown_status},
                          {right(heading("col_amount")), money},
                          {right(heading("col_fee")), "fee", figure},
                          {heading("col_from"), "sender_msisdn"},
                          {heading("col_to"), "receiver_msisdn"},
                          {heading("col_created"), "created_at", moment}});
}

/// Sends a request that moves money, and shows the transfer that it made.
int move(const Context& context, const std::string& path, const json& body, const std::string& given_key) {
  const auto key = given_key.empty() ? fresh_key() : given_key;
  ApiClient client(context);
  const auto answer = with_patience(context, client, [&] { return client.post(path, dumped(body), key); });
  if (answer.transient()) print_err(say_ctl("ctl_pay_same_key", key));
  const auto transfer = parsed(answer, client.url());
  if (context.json)
    std::puts(dumped(transfer).c_str());
  else
    print_transfers({transfer});
  return exit_ok;
}

int quote(const Context& context, const TransferFlags& o) {
  ApiClient client(context);
  const auto found =
      parsed(client.post("/api/v1/fees/quote", dumped({{"amount", o.amount}, {"currency", o.currency}})),
             client.url());
  if (context.json)
    std::puts(dumped(found).c_str());
  else
    print(say_ctl("ctl_quote", grouped(text(found, "sender_pays")), grouped(text(found, "receiver_gets")),
                  grouped(text(found, "fee")), o.currency));
  return exit_ok;
}

int send(const Context& context, const TransferFlags& o) {
  if (o.quote) return quote(context, o);
  json body{
      {"sender_msisdn", o.from}, {"receiver_msisdn", o.to}, {"amount", o.amount}, {"currency", o.currency}};
  if (!o.purpose.empty()) body["purpose"] = o.purpose;
  return move(context, "/api/v1/transfers", body, o.key);
}

int refund(const Context& context, const TransferFlags& o) {
  json body = json::object();
  if (!o.amount.empty()) body["amount"] = o.amount;
  if (!o.currency.empty()) body["currency"] = o.currency;
  if (!o.reason.empty()) body["reason"] = o.reason;
  return move(context, "/api/v1/transfers/" + percent_encoded(o.id) + "/refund", body, o.key);
}

int list(const Context& context, const TransferFlags& o) {
  ApiClient client(context);
  const auto transfers =
      all_pages(client, "/api/v1/transfers?limit=200" + filter("sender_msisdn", o.from) +
                            filter("receiver_msisdn", o.to) + filter("currency", o.currency));
  if (context.json)
    print_json(transfers);
  else if (transfers.empty())
    print(say_ctl("ctl_no_transfers"));
  else
    print_transfers(transfers);
  return exit_ok;
}
}  // namespace

void add_transfers(CLI::App& app, Line& line) {
  const auto o = std::make_shared<TransferFlags>();
  const auto does = [&line, o](CLI::App* c, int (*run)(const Context&, const TransferFlags&)) {
    c->callback([&line, o, run] { line.run = [&line, o, run] { return run(line.context, *o); }; });
  };
  auto* s = command(app, "transfer send", "Send money from one wallet to another",
                    "  settlectl transfer send 5000 XOF +221771234567 +2250701020304\n"
                    "  settlectl transfer send 5000 XOF +221771234567 +2250701020304 --quote\n");
  s->add_option("AMOUNT", o->amount, "The amount, such as 2500")->required();
  s->add_option("CURRENCY", o->currency, "Its currency, such as XOF")->required();
  s->add_option("FROM", o->from, "The sender's phone number with its country code")->required();
  s->add_option("TO", o->to, "The receiver's phone number with its country code")->required();
  s->add_option("--purpose", o->purpose, "Why it is paid");
  s->add_option("--key", o->key, "Idempotency key: the same key never pays twice");
  s->add_flag("--quote", o->quote, "Only say what it would cost");
  does(s, send);

  auto* r =
      command(app, "transfer refund", "Give a transfer back, in full or in part",
              "  settlectl transfer refund set_01j9…\n"
              "  settlectl transfer refund set_01j9… --amount 1000 --currency XOF --reason 'wrong number'\n");
  r->add_option("ID", o->id, "The transfer: its id, or its transfer_id")->required();
  r->add_option("--amount", o->amount, "The amount to give back (default: all that is left)")
      ->needs(r->add_option("--currency", o->currency, "The currency of --amount"));
  r->add_option("--reason", o->reason, "Why, for the audit log");
  r->add_option("--key", o->key, "Idempotency key: the same key never refunds twice");
  does(r, refund);

  auto* l = command(app, "transfer list", "List transfers between wallets, newest first",
                    "  settlectl transfer list --from +221771234567\n");
  l->add_option("--from", o->from, "Only of this sender");
  l->add_option("--to", o->to, "Only to this receiver");
  l->add_option("--currency", o->currency, "Only transfers in this currency");
  does(l, list);
}
}  // namespace settled::ctl
