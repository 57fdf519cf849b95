// settlectl books.
#include "text/catalogue/house/books.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/client/parameters.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/banks/proof.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/titles.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

namespace settled::ctl {
namespace {
struct EntryFlags {
  std::vector<std::string> debits, credits;
  Parameters fields;
  std::string id, to, key;
  bool preview = false, unrelated = false;
};

json given_fields(const Parameters& fields) {
  json body = json::object();
  for (const auto& [name, value] : fields)
    if (!value.empty()) body[name] = value;
  return body;
}

int print_entry(const Context& context, const json& entry) {
  if (context.json) {
    print_json({entry});
    return exit_ok;
  }
  std::vector<ListColumn> columns{{heading("col_account"), "account"},
                                  {heading("col_kind"), "kind"},
                                  {right(say_books("col_debits")), "debit", figure},
                                  {right(say_books("col_credits")), "credit", figure}};
  if (entry.contains("id"))
    print(verbatim(text(entry, "id") + "  " + text(entry, "state") + "  " + text(entry, "date") + "  " +
                   text(entry, "reason")));
  else
    columns.emplace_back(right(heading("col_balance_after")), "balance_after", figure);
  print_table(entry.at("lines"), columns);
  if (const auto proposal = entry.value("proposal", json()); !proposal.is_null())
    print(say_ctl("ctl_change_waits", text(proposal, "shown"), text(proposal, "digest"), "journal_entry",
                  text(entry, "id")));
  return exit_ok;
}

int add_entry(const Context& context, const EntryFlags& o) {
  json body = given_fields(o.fields);
  for (const auto& [side, lines] : {std::pair("debit", o.debits), {"credit", o.credits}})
    for (const std::string& line : lines) {
      const auto equals = line.find('=');
      if (equals == line.npos) throw Stop(exit_usage, say_books("ctl_line_form", line));
      body["lines"].push_back({{"account", line.substr(0, equals)}, {side, line.substr(equals + 1)}});
    }
  body["unrelated"] = o.unrelated;
  ApiClient client(context);
  const auto path = std::string("/api/v1/journal-entries") + (o.preview ? "/preview" : ""),
             key = o.key.empty() ? fresh_key() : o.key;
  return print_entry(
      context, parsed(with_patience(context, client, [&] { return client.post(path, dumped(body), key); }),
                      client.url()));
}

std::vector<json> suspense_items(const Context& context) {
  ApiClient client(context);
  return all_pages(client, "/api/v1/suspense?limit=200");
}

int clear_item(const Context& context, EntryFlags o) {
  const auto items = suspense_items(context);
  const auto item = std::ranges::find(items, o.id, [](const json& one) { return text(one, "item"); });
  if (item == items.end()) throw Stop(exit_data, say_ctl("ctl_nothing_found", o.id));
  o.fields["item"] = o.id;
  o.fields["currency"] = text(*item, "currency");
  o.debits = {"suspense=" + text(*item, "amount")};
  o.credits = {o.to + '=' + text(*item, "amount")};
  if (item->at("side") == "debit") std::swap(o.debits, o.credits);
  return add_entry(context, o);
}

int reverse_entry(const Context& context, const EntryFlags& o) {
  ApiClient client(context);
  return print_entry(context,
                     parsed(client.post("/api/v1/journal-entries/" + percent_encoded(o.id) + "/reverse",
                                        dumped(given_fields(o.fields))),
                            client.url()));
}

int show_entry(const Context& context, Parameters& given) {
  ApiClient client(context);
  return print_entry(context, fetch(client, "/api/v1/journal-entries/" + percent_encoded(given["ID"])));
}

int list_manual_entries(const Context& context) {
  ApiClient client(context);
  print_list(context, all_pages(client, "/api/v1/journal-entries?limit=200"), say_ctl("ctl_empty_list"),
             {{"ID", "id"},
              {heading("col_state"), "state"},
              {"DATE", "date"},
              {right(heading("col_amount")), money},
              {heading("col_why"), "reason"},
              {say_books("col_reverses"), "reverses"}});
  return exit_ok;
}

int list_suspense(const Context& context, Parameters&) {
  const auto on = [](const char* side) {
    return [side](const json& one) { return one.at("side") == side ? money(one) : ""; };
  };
  print_list(context, suspense_items(context), say_books("ctl_suspense_empty"),
             {{heading("col_break"), "item"},
              {right(heading("col_days")), "age_days"},
              {right(say_books("col_debits")), on("debit")},
              {right(say_books("col_credits")), on("credit")},
              {"BIC", "bank"},
              {heading("col_detail"), "detail"}});
  return exit_ok;
}

int show_trial_balance(const Context& context, Parameters& given) {
  const auto path = "/api/v1/trial-balance" + query_from(given);
  if (context.json || !given["format"].empty()) return download(context, path);
  ApiClient client(context);
  const auto balance = fetch(client, path);
  print(balance.at("closed") == true
            ? say_books("ctl_balance_closed", text(balance, "from"), text(balance, "to"))
            : say_books("ctl_balance_open", text(balance, "from"), text(balance, "to")));
  for (json total : balance.at("totals")) {
    std::vector<json> rows = balance.at("accounts");
    std::erase_if(rows, [&](const json& one) { return one.at("currency") != total.at("currency"); });
    total["name"] = "Total";
    rows.push_back(total);
    std::puts("");
    print_table(rows, {{text(total, "currency").c_str(), "number"},
                       {heading("col_account"), "name"},
                       {right(say_proof("col_opening")), "opening", figure},
                       {right(say_books("col_debits")), "debits", figure},
                       {right(say_books("col_credits")), "credits", figure},
                       {right(say_proof("col_closing")), "closing", figure}});
  }
  for (const json& gap : balance.at("chart_gaps"))
    print(say_books("chart_lacks", gap.get<std::string>()), Colour::yellow);
  return exit_ok;
}

int show_income(const Context& context, Parameters& given) {
  const auto path = "/api/v1/income-statement" + query_from(given);
  if (context.json || !given["format"].empty()) return download(context, path);
  ApiClient client(context);
  const auto statement = fetch(client, path);
  print(say_books("income_title", text(statement, "from"), text(statement, "to")));
  for (const json& income : statement.at("currencies")) {
    std::vector<json> rows;
    for (const char* side : {"revenue", "expenses"})
      for (json line : income.at(side)) {
        line[side] = line.at("amount");
        rows.push_back(std::move(line));
      }
    rows.push_back({{"name", in_own(say_books("income_result"))}, {"revenue", income.at("result")}});
    std::puts("");
    print_table(rows, {{text(income, "currency").c_str(), "number"},
                       {heading("col_account"), "name"},
                       {right(say_books("income_revenue")), "revenue", figure},
                       {right(say_books("ledger_cost")), "expenses", figure}});
  }
  return exit_ok;
}

int show_margins(const Context& context, Parameters& given) {
  const auto path = "/api/v1/margins" + query_from(given);
  if (context.json || !given["format"].empty()) return download(context, path);
  ApiClient client(context);
  const auto margins = fetch(client, path);
  const auto whose = [](const json& one) {
    return one.at("of").is_null() ? in_own(say_books("margin_other")) : text(one, "of");
  };
  print(say_books("margin_title", text(margins, "from"), text(margins, "to")));
  print_table(margins.at("rows"), {{"", whose},
                                   {heading("col_currency"), "currency"},
                                   {right(say_books("margin_earned")), "earned", figure},
                                   {right(say_books("margin_paid")), "paid", figure},
                                   {right(say_books("margin_margin")), "margin", figure}});
  return exit_ok;
}

int export_customers(const Context& context, Parameters& given) {
  return download(context, "/api/v1/cover/balances" + query_from(given));
}

int export_journal(const Context& context, Parameters& given) {
  return download(context, "/api/v1/journal" + query_from(given));
}

int close_books(const Context& context, Parameters& given) {
  ApiClient client(context);
  const auto path = "/api/v1/closings/" + percent_encoded(given["PERIOD"]);
  const auto asked = given["reason"].empty()
                         ? json()
                         : parsed(client.post(path, dumped({{"reason", given["reason"]}})), client.url());
  const auto closing = fetch(client, path);
  if (context.json) {
    print_json({asked.is_null() ? closing : asked});
    return exit_ok;
  }
  print(Text(phrase_in(books_catalogue, "period_is_" + text(closing, "state")),
             {verbatim(text(closing, "period"))}));
  for (const json& open : closing.at("open")) print(verbatim("  " + text(open, "sentence")), Colour::yellow);
  if (!asked.is_null()) print_proposal(asked);
  return exit_ok;
}

void add_entry_commands(CLI::App& books, Line& line) {
  const auto o = std::make_shared<EntryFlags>();
  auto* add =
      run_with(command(books, "add", "Request a journal entry; needs dual approval",
                       "  settlectl books add XOF --debit cost=2500 --credit acc_01j9…=2500 --reason rent\n\n"
                       "An account is its id, or cost, income, tax, equity or clearing.\nA second "
                       "person approves the entry.\n"),
               line, o, add_entry);
  add->add_option("CURRENCY", o->fields["currency"], "The currency of all its lines, such as XOF")
      ->required();
  add->add_option("--debit", o->debits, "ACCOUNT=AMOUNT; may be repeated")
      ->required()
      ->allow_extra_args(false);
  add->add_option("--credit", o->credits, "The same for an account that is credited")
      ->required()
      ->allow_extra_args(false);
  add->add_option("--reference", o->fields["reference"],
                  "The reference of its voucher, or the one that a statement shows");
  add->add_option("--item", o->fields["item"], "The item that it takes out of suspense");
  auto* clear =
      run_with(command(books, "clear", "Book an item in suspense to its owner; needs dual approval",
                       "  settlectl books clear brk_01j9… --to acc_01j9… --reason 'deposit slip 4471'\n"),
               line, o, clear_item);
  clear->add_option("ITEM", o->id, "brk_…")->required();
  clear->add_option("--to", o->to, "An account, or cost, income, equity or clearing")->required();
  auto* reverse = run_with(command(books, "reverse", "Reverse a journal entry; needs dual approval",
                                   "  settlectl books reverse ent_01j9… --reason 'wrong account'\n"),
                           line, o, reverse_entry);
  reverse->add_option("ID", o->id, "ent_…")->required();
  for (auto* c : {add, clear, reverse}) {
    c->add_option("--reason", o->fields["reason"], "Why, for the journal and the approver")->required();
    c->add_option("--date", o->fields["date"], "The accounting date, which must be in an open period");
  }
  for (auto* c : {add, clear}) {
    c->add_option("--value-date", o->fields["value_date"], "The value date, which changes no figure");
    c->add_option("--payment", o->fields["payment"], "The payment of which it gives money back");
    c->add_flag("--unrelated", o->unrelated,
                "Confirm that it is no refund, although it equals a recent payment");
    c->add_flag("--preview", o->preview, "Show the balances after it, and ask for nothing");
    c->add_option("--key", o->key, "The idempotency key (default: a new one)");
  }
}
}  // namespace

void add_books(CLI::App& app, Line& line) {
  auto& books = *command(app, "books", "Journal entries, suspense, trial balance and closing");
  add_list(books, line, "List the journal entries that people have requested",
           [&line] { return list_manual_entries(line.context); });
  with_options(command(books, "show", "Show a journal entry", "  settlectl books show ent_01j9…\n"), line,
               show_entry, {{"ID", "ent_…"}});
  add_entry_commands(books, line);
  with_options(command(books, "suspense", "List the open items in suspense, with their age",
                       "  settlectl books suspense\n"),
               line, list_suspense);

  std::vector<std::pair<std::string, std::string>> options{
      {"period", "A day or a month (default: this month)"},
      {"from", "The first day, in place of --period"},
      {"to", "The last day"},
      {"format", "csv, xlsx or hledger, to standard output"}};
  with_options(command(books, "balance", "Show or export the trial balance",
                       "  settlectl books balance --period 2026-12\n"),
               line, show_trial_balance, options);
  auto of_report = options;
  of_report.back().second = "csv, or html to print, to standard output";
  with_options(command(books, "income", "Show or export the income statement",
                       "  settlectl books income --period 2026-12\n"),
               line, show_income, of_report);
  of_report.emplace_back("by", "operator (default) or merchant");
  with_options(command(books, "margin", "Show the fees earned, the fees paid and the margin",
                       "  settlectl books margin --period 2026-12 --by merchant\n"),
               line, show_margins, of_report);
  with_options(
      command(books, "customers", "Export the customers' balances of a past day as CSV",
              "  settlectl books customers --date 2026-12-31 --currency XOF > balances.csv\n"),
      line, export_customers,
      {{"date", "The day, in UTC (default: yesterday)"}, {"currency", "The currency, which is required"}});
  options.emplace_back("by", "entry (default) or day");
  with_options(command(books, "journal", "Export the journal",
                       "  settlectl books journal --period 2026-12 --format hledger > december.journal\n"),
               line, export_journal, options);
  with_options(
      command(books, "close", "Show what is open in a day or a month, or close it with dual approval",
              "  settlectl books close 2026-12 --reason 'month end'\n\nAnother person approves it.\n"),
      line, close_books,
      {{"PERIOD", "2026-12-31 or 2026-12"},
       {"reason", "Request the closing, for this reason. Without it, the command only shows what is open"}});
}
}  // namespace settled::ctl
