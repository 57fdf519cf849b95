// settlectl account open | fund | list | show.
#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/controls.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/titles.hpp"

#include <nlohmann/json.hpp>

#include <cstdio>

namespace settled::ctl {
namespace {
std::vector<json> find_accounts(ApiClient& client, const std::string& kind, const std::string& bank,
                                const std::string& currency, const std::string& msisdn = "") {
  std::string path = "/api/v1/accounts?limit=200";
  if (!kind.empty()) path += "&kind=" + percent_encoded(kind);
  if (!bank.empty()) path += "&bank=" + percent_encoded(bank);
  if (!currency.empty()) path += "&currency=" + percent_encoded(currency);
  return all_pages(client, path + filter("msisdn", msisdn));
}

void print_accounts(const std::vector<json>& accounts) {
  print_table(accounts,
              {{"id", "id"},
               {heading("col_kind"), "kind"},
               {heading("col_holder"), [&](const json& a) { return text(a, "msisdn") + text(a, "bank"); }},
               {heading("col_currency"),
                [&](const json& a) {
                  return a.value("default", false)
                             ? in_own(say_ctl("ctl_default_account", text(a, "currency")))
                             : text(a, "currency");
                }},
               {right(heading("col_balance")), "balance", figure},
               {right(heading("col_held")), "held", figure},
               {right(heading("col_available")), "available", figure},
               {heading("col_name"), "name"}});
}

/// True if a credit line or a tier waits for a second person. Then it has said so.
bool told_of_proposal(const json& answer) {
  if (!answer.contains("waits_for")) return false;
  print_accounts({answer.at("account")});
  std::puts(text(answer, "shown").c_str());
  print_line(say_control("terms_wait", text(answer, "record")));
  return true;
}
}  // namespace

int account_open(const Context& context, const AccountOpenOptions& o) {
  ApiClient client(context);
  if (o.if_missing)
    for (const auto& a : find_accounts(client, o.kind, o.bank, o.currency, o.msisdn)) {
      print(context.json ? verbatim(a.dump()) : say_ctl("ctl_account_exists", text(a, "id")));
      return exit_ok;
    }
  json body{{"kind", o.kind}, {"currency", o.currency}};
  if (!o.bank.empty()) body["bank"] = o.bank;
  if (!o.msisdn.empty()) body["msisdn"] = o.msisdn;
  if (!o.owner.empty()) body["owner"] = o.owner;
  if (!o.name.empty()) body["name"] = o.name;
  if (!o.floor.empty()) body["floor"] = o.floor;
  if (!o.external_id.empty()) body["external_id"] = o.external_id;
  if (o.is_default) body["default"] = true;
  // Sent only once, even if the connection breaks: an account has no idempotency key, so a second request
  // could open a second account.
  const auto account = parsed(client.post("/api/v1/accounts", dumped(body)), client.url());
  if (context.json)
    std::puts(account.dump().c_str());
  else if (!told_of_proposal(account))
    print_accounts({account});
  return exit_ok;
}

int account_fund(const Context& context, const AccountFundOptions& o) {
  const bool by_id = o.words.size() == 3;
  if (by_id != (o.bank.empty() && o.kind.empty())) throw Stop(exit_usage, say_ctl("ctl_name_the_account"));
  const auto& amount = o.words[o.words.size() - 2];
  const auto& currency = o.words.back();
  ApiClient client(context);
  auto id = by_id ? o.words.front() : std::string{};
  if (!by_id) {
    auto found = find_accounts(client, o.kind, o.bank, currency);
    if (found.empty() && o.open)
      found.push_back(
          parsed(client.post("/api/v1/accounts",
                             dumped({{"kind", o.kind}, {"bank", o.bank}, {"currency", currency}})),
                 client.url()));
    if (found.size() != 1)
      throw Stop(exit_data, say_ctl("ctl_accounts_match", found.size(), o.kind, o.bank, currency));
    id = text(found[0], "id");
  }
  const auto key = o.key.empty() ? fresh_key() : o.key;
  json funding{{"amount", amount}, {"currency", currency}};
  if (!o.reference.empty()) funding["reference"] = o.reference;
  if (!o.value_date.empty()) funding["value_date"] = o.value_date;
  const auto body = dumped(funding);
  const auto answer = with_patience(context, client, [&] {
    return client.post("/api/v1/accounts/" + percent_encoded(id) + "/fund", body, key);
  });
  if (answer.transient()) print_err(say_ctl("ctl_fund_same_key", key));
  const auto funded = parsed(answer, client.url());
  if (context.json) {
    std::puts(funded.dump().c_str());
  } else if (const auto record = text(funded, "record"); !record.empty()) {
    std::puts(text(funded, "shown").c_str());
    print_line(say_ctl("ctl_funding_waits", record));
  } else {
    const auto journal = text(funded, "journal"), sum = grouped(amount) + ' ' + currency;
    print(answer.replayed ? say_ctl("ctl_funded_before", journal, sum, id)
                          : say_ctl("ctl_funded", journal, sum, id));
  }
  return exit_ok;
}

int account_set(const Context& context, const AccountSetOptions& o) {
  json body = json::object();
  const auto set_or_remove = [&](const char* name, const std::string& value) {
    if (value.empty()) return;
    body[name] = value == "none" ? json() : json(value);
  };
  if (o.close) body["status"] = "closed";
  if (o.open) body["status"] = "open";
  if (!o.floor.empty()) body["floor"] = o.floor;
  set_or_remove("low_threshold", o.low);
  set_or_remove("high_threshold", o.high);
  set_or_remove("external_id", o.external_id);
  if (body.empty()) throw Stop(exit_usage, say_ctl("ctl_nothing_to_change"));
  ApiClient client(context);
  const auto account =
      parsed(client.send("PATCH", "/api/v1/accounts/" + percent_encoded(o.id), dumped(body)), client.url());
  if (context.json) {
    std::puts(dumped(account).c_str());
    return exit_ok;
  }
  if (told_of_proposal(account)) return exit_ok;
  print_accounts({account});
  const auto or_none = [&](const char* key) {
    return text(account, key).empty() ? in_own(say_ctl("ctl_none")) : grouped(text(account, key));
  };
  print(say_ctl("ctl_account_limits", text(account, "status"), or_none("floor"), or_none("low_threshold"),
                or_none("high_threshold")));
  return exit_ok;
}

int account_list(const Context& context, const AccountListOptions& o) {
  ApiClient client(context);
  const auto accounts = all_pages(client, "/api/v1/accounts?limit=200" + filter("kind", o.kind) +
                                              filter("bank", o.bank) + filter("currency", o.currency) +
                                              filter("name", o.name) + filter("owner", o.owner));
  if (context.json)
    for (const auto& a : accounts) std::puts(a.dump().c_str());
  else if (accounts.empty())
    print(say_ctl("ctl_no_accounts"));
  else
    print_accounts(accounts);
  return exit_ok;
}

int account_show(const Context& context, const std::string& id) {
  ApiClient client(context);
  const auto path = "/api/v1/accounts/" + percent_encoded(id);
  const auto account = parsed(client.get(path), client.url());
  const auto entries =
      parsed(client.get(path + "/entries?limit=20"), client.url()).value("data", json::array());
  if (context.json) {
    std::puts(json{{"account", account}, {"entries", entries}}.dump().c_str());
    return exit_ok;
  }
  print_accounts({account});
  if (entries.empty()) {
    std::puts("");
    print(say_ctl("ctl_no_entries"));
    return exit_ok;
  }
  std::puts("");
  print_table(entries, {{right(heading("col_entry")), "version"},
                        {heading("col_at"), "at"},
                        {heading("col_journal"), "journal"},
                        {heading("col_side"), "direction"},
                        {right(heading("col_amount")), "amount", figure},
                        {right(heading("col_balance_after")), "balance_after", figure}});
  return exit_ok;
}

int account_statement(const Context& context, const StatementOptions& o) {
  ApiClient client(context);
  const auto path = "/api/v1/accounts/" + percent_encoded(o.id) + "/statement?" + filter("date", o.date) +
                    filter("from", o.from) + filter("to", o.to);
  if (o.csv) {
    const auto answer = client.stream(path + "&format=csv", "", [](std::string_view bytes) {
      return std::fwrite(bytes.data(), 1, bytes.size(), stdout) == bytes.size();
    });
    require(answer, client.url());
    if (!answer.error.empty()) throw Stop(exit_away, say_history("download_cut"));
    return exit_ok;
  }
  const auto statement = fetch(client, path);
  if (context.json) {
    std::puts(dumped(statement).c_str());
    return exit_ok;
  }
  const auto own = own_lang();
  const auto& account = statement.at("account");
  print_line(text(account, "kind") + ' ' + text(account, "msisdn") + text(account, "bank") + ' ' +
             text(account, "currency") + "  " + moment(statement, "from") + " - " + moment(statement, "to") +
             " UTC");
  Table table({say_account("column_time"), say_account("column_counterparty"),
               say_account("column_obligation"), right(say_account("column_debit")),
               right(say_account("column_credit")), right(say_account("column_balance"))});
  table.add(
      {"", say_account("opening_balance").in(own), "", "", "", grouped(text(statement, "opening_balance"))});
  for (const auto& e : statement.at("entries")) {
    const bool debit = text(e, "direction") == "debit";
    const auto amount = grouped(text(e, "amount"));
    const auto other = text(e, "counterparty"), what = text(e, "obligation_id");
    table.add({moment(e, "at").substr(11), other.empty() ? text(e, "kind") : other,
               what.empty() ? text(e, "reference") : what, debit ? amount : "", debit ? "" : amount,
               grouped(text(e, "balance_after"))});
  }
  table.add(
      {"", say_account("closing_balance").in(own), "", "", "", grouped(text(statement, "closing_balance"))});
  table.print();
  return exit_ok;
}
}  // namespace settled::ctl
