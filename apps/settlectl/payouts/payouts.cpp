// settlectl payout: money to accounts at banks, and dead letters.
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/payouts/slices.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/payments.hpp"
#include "text/catalogue/titles.hpp"
#include "text/catalogue/tries.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <map>
#include <thread>

namespace settled::ctl {
namespace {

struct PayoutFlags {
  std::string id, key;
  std::map<std::string, std::string> fields, beneficiary;  // by their names in the API
  std::size_t limit = 50;
  bool wait = false, again = false;

  std::string path() const { return "/api/v1/payouts/" + percent_encoded(id); }
  std::string body() const {
    json all = json::object();
    for (const auto& [name, value] : fields) all[name] = value;
    if (!beneficiary.empty()) all["beneficiary"] = beneficiary;
    if (again) all["again"] = true;
    return dumped(all);
  }
};

std::string beneficiary_of(const json& one) {
  const json& who = one.at("beneficiary");
  return text(who, who.contains("name") ? "name" : "bank");
}

int exit_code_of_payout(const json& payout) {
  return !payout.value("final", false)           ? exit_pending
         : text(payout, "status") == "COMPLETED" ? exit_ok
                                                 : exit_failed;
}

void print_payout(const Context& context, const json& payout) {
  if (context.json) return print_json({&payout, &payout + 1});
  const json& who = payout.at("beneficiary");
  print_line(text(payout, "id") + "  " + money(payout) + " → " + beneficiary_of(payout) + ", " +
             text(who, "iban") + text(who, "account_number") + ", " + text(who, "bank") + "  " +
             shown_status(payout));
  if (const auto equal = text(payout, "repeats"); !equal.empty()) print_err(say_try("equal_payout", equal));
  if (payout.contains("slices")) print_slices(payout.at("slices"));
}

/// With --wait it asks until the payout has ended, or the context's time limit.
int follow_payout(const Context& context, ApiClient& client, const PayoutFlags& o, json payout) {
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(context.timeout_seconds);
  const auto path = "/api/v1/payouts/" + text(payout, "id");
  while (o.wait && exit_code_of_payout(payout) == exit_pending && std::chrono::steady_clock::now() < until) {
    std::this_thread::sleep_for(std::chrono::milliseconds(300));
    if (const auto now = client.get(path); now.transient())
      client.look_again();
    else
      payout = parsed(now, client.url());
  }
  print_payout(context, payout);
  return o.wait ? exit_code_of_payout(payout) : exit_ok;
}

int send_payout(const Context& context, ApiClient& client, const PayoutFlags& o) {
  const auto key = o.key.empty() ? fresh_key() : o.key;
  const auto answer =
      with_patience(context, client, [&] { return client.post("/api/v1/payouts", o.body(), key); });
  if (answer.transient()) print_err(say_payment("ctl_same_key", key));
  return follow_payout(context, client, o, parsed(answer, client.url()));
}

int replay_payout(const Context& context, ApiClient& client, const PayoutFlags& o) {
  const auto answer = with_patience(context, client, [&] {
    return client.post("/api/v1/dead-letters/" + percent_encoded(o.id) + "/replay", o.body());
  });
  return follow_payout(context, client, o, parsed(answer, client.url()));
}

int dismiss_payout(const Context& context, ApiClient& client, const PayoutFlags& o) {
  print_payout(context,
               parsed(client.post("/api/v1/dead-letters/" + percent_encoded(o.id) + "/dismiss", o.body()),
                      client.url()));
  return exit_ok;
}

int show_payout(const Context& context, ApiClient& client, const PayoutFlags& o) {
  const auto payout = fetch(client, o.path());
  print_payout(context, payout);
  return exit_code_of_payout(payout);
}

int cancel_payout(const Context& context, ApiClient& client, const PayoutFlags& o) {
  const auto payout = parsed(client.post(o.path() + "/cancel", o.body()), client.url());
  print_payout(context, payout);
  return text(payout, "status") == "CANCELLED" ? exit_ok : exit_failed;
}

int print_with(const Context& context, const std::vector<json>& items,
               void (*print_all)(const std::vector<json>&)) {
  if (context.json)
    print_json(items);
  else if (items.empty())
    print(say_ctl("ctl_empty_list"));
  else
    print_all(items);
  return exit_ok;
}

int payout_timeline(const Context& context, ApiClient& client, const PayoutFlags& o) {
  return print_with(context, all_pages(client, o.path() + "/timeline?limit=200"),
                    [](const std::vector<json>& events) { std::ranges::for_each(events, print_event); });
}

int list_payouts(const Context& context, ApiClient& client, const PayoutFlags& o) {
  std::string path = "/api/v1/payouts?limit=200";
  for (const auto& [name, value] : o.fields) path += filter(name, value);
  return print_with(context, all_pages(client, path, o.limit), [](const std::vector<json>& payouts) {
    print_table(payouts, {{"id", "id"},
                          {right(heading("col_amount")), money},
                          {heading("col_to"), [&](const json& one) { return beneficiary_of(one); }},
                          {heading("col_status"), shown_status},
                          {heading("col_reference"), "reference"},
                          {heading("col_created"), "created_at", moment}});
  });
}

int list_dead_letters(const Context& context, ApiClient& client, const PayoutFlags& o) {
  return print_with(context, all_pages(client, "/api/v1/dead-letters?limit=200", o.limit), print_slices);
}

CLI::Option* add_field(CLI::App* c, const char* flag, std::map<std::string, std::string>& into,
                       const char* field, const char* what = "") {
  return c->add_option_function<std::string>(
      flag, [&into, field](const std::string& value) { into[field] = value; }, what);
}

void add_beneficiary(CLI::App* c, PayoutFlags& o) {
  add_field(c, "--name", o.beneficiary, "name", "The beneficiary's name");
  add_field(c, "--iban", o.beneficiary, "iban", "The beneficiary's IBAN, or a RIB of the UEMOA");
  add_field(c, "--account-number", o.beneficiary, "account_number",
            "The beneficiary's account number, in place of an IBAN");
  add_field(c, "--bank", o.beneficiary, "bank",
            "The BIC of the beneficiary's bank (default: from the directory of banks)");
  add_field(c, "--clearing-number", o.beneficiary, "clearing_number", "The bank's national code");
  add_field(c, "--street", o.beneficiary, "street", "The beneficiary's street");
  add_field(c, "--postcode", o.beneficiary, "postcode", "The beneficiary's postcode");
  add_field(c, "--town", o.beneficiary, "town", "The beneficiary's town. SWIFT needs it, and the country");
  add_field(c, "--country", o.beneficiary, "country", "The beneficiary's country, such as FR");
  add_field(c, "--purpose", o.fields, "purpose", "A text that the beneficiary reads");
  add_field(c, "--method", o.fields, "method",
            "LOCAL_ACH, SEPA or SWIFT; without it, by currency and country");
  c->add_flag("--wait", o.wait, "Wait for the end. Exit codes: 0 paid, 1 not all paid, 2 still open");
}

}  // namespace

void print_slices(const std::vector<json>& slices) {
  print_table(slices, {{heading("col_settlement"), "id"},
                       {right(heading("col_amount")), money},
                       {heading("col_to"), [&](const json& one) { return beneficiary_of(one); }},
                       {say_ctl("ctl_connector"), "connector"},
                       {heading("col_status"),
                        [&](const json& one) {
                          return one.at("status").is_null() ? text(one, "at_bank") : shown_status(one);
                        }},
                       {say_proof("col_file"), "file"}});
  for (const json& one : slices)
    for (const char* remark : {"detail", "bank_words", "recall", "recall_reason"})
      if (const auto words = text(one, remark); !words.empty())
        print_line(text(one, "id").append("  ").append(remark).append(": ").append(words));
}

void add_payouts(CLI::App& app, Line& line) {
  constexpr const char* example =
      "  settlectl payout send 250000 XOF --account acc_01j9… --name 'Awa Diop' \\\n"
      "    --iban SN08SN0100152000048500003035 --bank DAKRSNDA --wait\n";
  const auto o = std::make_shared<PayoutFlags>();
  auto* payout = command(app, "payout", "Pay to an account at a bank", example)->require_subcommand(1);
  const auto add = [&](const char* name, const char* what, const char* examples, auto run) {
    return command(*payout, name, what, examples)->callback([&line, o, run] {
      line.run = [&line, o, run] {
        ApiClient client(line.context);
        return run(line.context, client, *o);
      };
    });
  };
  auto* send = add("send", "Order a payout", example, send_payout);
  add_field(send, "AMOUNT", o->fields, "amount", "The amount, such as 250000")->required();
  add_field(send, "CURRENCY", o->fields, "currency", "Its currency, such as XOF")->required();
  add_field(send, "--account", o->fields, "account", "The wallet or vostro that pays")->required();
  add_beneficiary(send, *o);
  add_field(send, "--reference", o->fields, "reference", "Your own reference for the payout");
  add_field(send, "--priority", o->fields, "priority", "NORMAL, HIGH or URGENT");
  add_field(send, "--date", o->fields, "settlement_date", "Do not send it before this day");
  send->add_option("--key", o->key, "Idempotency key: the same key never pays twice");
  send->add_flag("--again", o->again, "Pay it although an equal payout is open or paid");

  auto* list =
      add("list", "List the newest payouts", "  settlectl payout list --reference INV-17\n", list_payouts);
  add_field(list, "--account", o->fields, "account", "Only payouts from this account");
  add_field(list, "--reference", o->fields, "reference", "Only with this reference");
  auto* show = add("show", "Show a payout with its parts",
                   "  settlectl payout show out_01j9…\n\nExit codes: 0 paid, 1 not all paid, 2 still open.\n",
                   show_payout);
  auto* events = add("timeline", "Show what happened to a payout, step by step",
                     "  settlectl payout timeline out_01j9…\n", payout_timeline);
  auto* cancel =
      add("cancel", "Cancel the parts of a payout that have not been sent",
          "  settlectl payout cancel out_01j9…\n\nExit codes: 0 all are cancelled, 1 some, 65 none.\n",
          cancel_payout);
  add_field(cancel, "--reason", o->fields, "reason", "Why, for the audit log");
  auto* dead = add("dead-letters",
                   "List the failed payouts, which no bank has paid or which came back, with their reasons",
                   "  settlectl payout dead-letters\n", list_dead_letters);
  auto* replay = add(
      "replay", "Send a failed payout again. To correct the beneficiary, give all of its details",
      "  settlectl payout replay set_01j9… --name 'Awa Diop' --iban SN08… --bank DAKRSNDA\n", replay_payout);
  add_beneficiary(replay, *o);
  auto* dismiss = add("dismiss", "Take a failed payout off the list, so that it can never be sent again",
                      "  settlectl payout dismiss set_01j9… --reason 'paid in cash'\n", dismiss_payout);
  add_field(dismiss, "--reason", o->fields, "reason", "Why, for the audit log");
  for (CLI::App* one : {show, events, cancel, replay, dismiss})
    one->add_option("ID", o->id, "The id of the payout, out_…, or of a failed part, set_…")->required();
  for (CLI::App* many : {list, dead})
    many->add_option("--limit", o->limit, "The largest number to list")->capture_default_str();
}
}  // namespace settled::ctl
