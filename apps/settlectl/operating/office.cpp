// The questions of the back office.
#include "text/catalogue/office.hpp"

#include "apps/settlectl/client/api_json.hpp"
#include "apps/settlectl/client/lists.hpp"
#include "apps/settlectl/client/parameters.hpp"
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <iostream>
#include <map>

namespace settled::ctl {
namespace {

std::vector<json> first_page(const Context& context, const std::string& path, const Parameters& given) {
  ApiClient client(context);
  return fetch(client, path + query_from(given)).at("data");
}

int print_items(const Context& context, const std::vector<json>& items,
                const std::vector<ListColumn>& columns) {
  if (context.json)
    print_json(items);
  else
    print_table(items, columns);
  return exit_ok;
}

std::string name_or(const json& thing, const char* code) {
  return text(thing, text(thing, "name").empty() ? code : "name");
}

int show_activity(const Context& context, Parameters& given) {
  if (given["format"].empty())
    return print_items(
        context, first_page(context, "/api/v1/activity", given),
        {{say_office("export_time"), "created_at", moment},
         {say_office("export_type"), "type"},
         {say_office("export_payer"), [](const json& one) { return name_or(one.at("payer"), "id"); }},
         {say_office("export_payee"), [](const json& one) { return name_or(one.at("payee"), "id"); }},
         {right(say_office("export_amount")), money},
         {say_office("export_outcome"), shown_status},
         {"ID", "id"}});
  return download(context, "/api/v1/activity/export" + query_from(given));
}

std::vector<ListColumn> with_figures(std::vector<ListColumn> columns) {
  columns.insert(columns.end(), {{right(say_office("export_amount")), money},
                                 {right(say_office("export_fee")), "fees", figure},
                                 {right(say_office("activity_succeeded")), "succeeded"},
                                 {right(say_office("activity_failed")), "failed"},
                                 {right(say_office("activity_pending")), "open"}});
  return columns;
}

int show_overview(const Context& context, Parameters& given) {
  return print_items(context, first_page(context, "/api/v1/overview", given), with_figures({}));
}

int show_volumes(const Context& context, Parameters& given) {
  return print_items(context, first_page(context, "/api/v1/volumes", given),
                     with_figures({ListColumn("", "of")}));
}

int show_liquidity(const Context& context, Parameters&) {
  ApiClient client(context);
  const auto all = all_pages(client, "/api/v1/liquidity?limit=200");
  print_items(
      context, all,
      {{say_office("outlook_account"), [](const json& one) { return name_or(one.at("account"), "bank"); }},
       {right(say_office("outlook_available")),
        [](const json& one) {
          const json& account = one.at("account");
          return grouped(text(account, "available")) + ' ' + text(account, "currency");
        }},
       {right(say_office("outlook_queued")), "queued", figure},
       {right(say_office("outlook_scheduled")), "scheduled", figure},
       {say_office("outlook_dry"), "runs_dry_at", moment},
       {right(say_office("outlook_incoming")), "incoming", figure},
       {right(say_books("col_refill")), "recommended", figure},
       {say_office("outlook_by"), [](const json& one) {
          return coloured(moment(one, "recommended_by"),
                          one.at("state") == "urgent" ? Colour::red : Colour::plain);
        }}});
  return !all.empty() && all.front().at("state") == "urgent" ? exit_failed : exit_ok;
}

int show_balances(const Context& context, Parameters& given) {
  const auto path = "/api/v1/accounts/" + percent_encoded(given.extract("ACCOUNT").mapped()) + "/balances";
  return print_items(
      context, first_page(context, path, given),
      {{say_office("export_time"), "at", moment}, {right(say_office("export_amount")), "balance", figure}});
}

int show_beneficiaries(const Context& context, Parameters& given) {
  const auto path =
      "/api/v1/accounts/" + percent_encoded(given.extract("ACCOUNT").mapped()) + "/beneficiaries";
  ApiClient client(context);
  auto all = all_pages(client, path + query_from(given));
  for (json& slice : all) slice = json(slice.at("beneficiary"));
  return print_items(context, all,
                     {{say_office("export_payee"), "name"},
                      {say_office("outlook_account"),
                       [](const json& one) { return text(one, "iban") + text(one, "account_number"); }},
                      {"BIC", "bank"}});
}

int show_audit(const Context& context, Parameters& given) {
  const auto events = first_page(context, "/api/v1/audit", given);
  if (context.json)
    print_json(events);
  else
    std::ranges::for_each(events, print_event);
  return exit_ok;
}

int show_preview(const Context& context, Parameters&) {
  const std::string order(std::istreambuf_iterator<char>(std::cin), {});
  const bool is_payout = json::parse(order, nullptr, false).contains("beneficiary");
  ApiClient client(context);
  const auto found = parsed(
      client.post(is_payout ? "/api/v1/payouts/preview" : "/api/v1/payments/preview", order), client.url());
  return print_items(
      context, found.at("route"),
      {{say_office("preview_route"),
        [](const json& one) { return text(one, "bank") + " (" + text(one, "connector") + ')'; }},
       {right(say_office("export_amount")), "amount", figure}});
}

}  // namespace

void add_office(CLI::App& app, Line& line) {
  with_options(
      command(app, "report activity", "List or export payments of all kinds",
              "  settlectl report activity --outcome failed\n"
              "  settlectl report activity --created-from 2026-12-01 --format xlsx > december.xlsx\n"),
      line, show_activity,
      {{"type", "Such as collect, payout or refund"},
       {"outcome", "Such as pending, succeeded or failed"},
       {"created_from", "Only from this day or time on"},
       {"created_to", "Only until this day or time"},
       {"currency", "Only payments in this currency"},
       {"amount_min", "Only payments of at least this amount"},
       {"amount_max", "Only payments of at most this amount"},
       {"msisdn", "Only payments from or to this phone number"},
       {"bank", "Only payments from or to this bank"},
       {"reference", "Only payments with this reference of yours"},
       {"limit", "The largest number to list, 1 to 200"},
       {"format", "csv or xlsx: write all that match to standard output"}});
  with_options(command(app, "report day", "Show the volume, the fees and the success rate of a day",
                       "  settlectl report day --date 2026-12-17\n"),
               line, show_overview, {{"date", "The day, in UTC (default: today)"}});
  with_options(
      command(app, "account beneficiaries", "List the bank accounts that an account has paid",
              "  settlectl account beneficiaries acc_01j9… --name mbour\n"),
      line, show_beneficiaries,
      {{"ACCOUNT", "The account's id, acc_…"}, {"name", "Only beneficiaries whose name contains this text"}});
  with_options(
      command(app, "report volume", "Show the volume, the fees and the success rate of a week or a month",
              "  settlectl report volume --days 7 --by participant\n"),
      line, show_volumes,
      {{"by", "day (default), bank or participant"},
       {"days", "The number of days, 1 to 366 (default: 30)"},
       {"date", "The last day, in UTC (default: today)"}});
  with_options(
      command(app, "account liquidity",
              "Forecast when each of your accounts at a bank or an operator will run dry",
              "  settlectl account liquidity\n\nExit code 1: an account needs money within two hours.\n"),
      line, show_liquidity);
  with_options(
      command(app, "account balances", "Show the balance of an account over the last days",
              "  settlectl account balances acc_01j9… --days 7\n"),
      line, show_balances,
      {{"ACCOUNT", "The account's id, acc_…"}, {"days", "The number of days, 1 to 366 (default: 30)"}});
  with_options(command(app, "report audit", "Show the audit log: who has changed or decided what",
                       "  settlectl report audit --kind record.\n"),
               line, show_audit,
               {{"kind", "Only kinds that begin so"},
                {"client", "Only what this client did"},
                {"created_from", "Only from this day or time on"},
                {"created_to", "Only until this day or time"},
                {"limit", "The largest number to list, 1 to 200"}});
  with_options(
      command(app, "payment preview", "Show which route a payment or a payout would take, and send nothing",
              "  settlectl payment preview < order.json\n"),
      line, show_preview);
}
}  // namespace settled::ctl
