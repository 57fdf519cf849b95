// The command line of settlectl settlement and settlectl status.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"
#include "domain/settlements/order_fields.hpp"

#include <CLI/CLI.hpp>

namespace settled::ctl {
namespace {
struct SettlementFlags {
  SettleOptions settle;
  RetryOptions retry;
  SettlementListOptions settlements;
  std::string id;
};

/// The columns of an order file, in lines of at most 80 characters.
std::string csv_columns() {
  std::string text, line = " ";
  for (const settled::OrderField& field : settled::order_fields()) {
    const auto name = ' ' + std::string(field.name) + (field.required ? "" : " (optional)") + ',';
    if (line.size() + name.size() > 80) text += std::exchange(line, " ") + '\n';
    line += name;
  }
  line.back() = '\n';
  return text + line;
}

void add_sending(CLI::App& app, Line& line, const std::shared_ptr<SettlementFlags>& options) {
  auto& o = options->settle;
  auto* c = command(
      app, "settlement send",
      "Send a file of orders (.xlsx, CSV or ISO 20022 pain.001) and follow it to the end",
      "  settlectl settlement send orders.csv\n"
      "  settlectl settlement send pain001.xml --out result.csv --timeout 60\n"
      "  settlectl settlement send orders.csv --no-wait --json\n\n"
      "An order is known by its payer's bank and its obligation: a file that is sent again pays nothing\n"
      "twice. The result file has one row per order. A file from a spreadsheet can have its titles and\n"
      "numbers in English or in French: Montant, 1 250,50, 17/12/2026. Columns:\n" +
          csv_columns());
  c->add_option("FILE", o.file, ".xlsx, CSV or pain.001; at most 250,000 orders and 128 MiB")->required();
  c->add_option("--out", o.out, "Result file (default: FILE's name with .result.csv, in this folder)");
  c->add_option("--batch", o.batch, "Orders per request")->check(CLI::Range(1, 1000))->capture_default_str();
  c->add_option("--connections", o.connections, "Requests at a time")
      ->check(CLI::Range(1, 64))
      ->capture_default_str();
  c->add_flag("--dry-run", o.dry_run, "Show what the file has, and what is wrong with it; send nothing");
  c->add_flag("--yes", o.yes, "Send without a question");
  c->add_flag("--no-wait", o.no_wait, "End when every order is accepted or refused");
  c->add_flag("--ignore-totals", o.ignore_totals,
              "Send a pain.001 whose NbOfTxs or CtrlSum are not those of its transfers");
  add_reading_flags(*c, o.reading, true);
  c->callback([&, options] { line.run = [&] { return settle(line.context, o); }; });

  auto& r = options->retry;
  auto* retry =
      command(app, "settlement retry", "Send an order again that ended unpaid, or all that expired",
              "  settlectl settlement retry set_01j9…\n"
              "  settlectl settlement retry --dry-run\n"
              "  settlectl settlement retry --bank DAKRSNDA --since 2026-12-17T06:00\n\n"
              "Each expired order is sent again as a new one, with a key made from its id: the list can be\n"
              "sent as often as you like, and pays each order once.\n");
  auto* one = retry->add_option("ID", r.id, "Only this order, whatever it failed with");
  retry->add_option("--bank", r.bank, "Only orders to this bank")->excludes(one);
  retry->add_option("--since", r.since,
                    "Only what expired from this time on (UTC), such as 2026-12-17T06:00");
  retry->add_option("--out", r.out, "Result file (default: retry.result.csv, in this folder)");
  retry->add_flag("--dry-run", r.dry_run, "Show the list and send nothing");
  retry->add_flag("--yes", r.yes, "Send without a question");
  retry->callback([&, options] {
    line.run = [&] { return r.id.empty() ? retry_expired(line.context, r) : retry_one(line.context, r.id); };
  });
}

void add_reading(CLI::App& app, Line& line, const std::shared_ptr<SettlementFlags>& options) {
  auto* settlement = command(app, "settlement", "Orders between banks, and any payment by its set_ id");
  settlement->require_subcommand(1)->fallthrough();
  auto& o = options->settlements;
  auto* list = command(*settlement, "list", "List the latest settlements",
                       "  settlectl settlement list --status CONFIRMING\n"
                       "  settlectl settlement list --from ABIDCIAB --limit 200 --json\n");
  list->add_option("--status", o.status, "Only these statuses, such as FAILED,ROLLED_BACK");
  list->add_option("--from", o.from_bank,
                   "Only orders that this bank pays, by its BIC. For a day, see --since");
  list->add_option("--to", o.to_bank, "Only orders to this bank, by its BIC. For a day, see --until");
  list->add_option("--currency", o.currency, "Only orders in this currency");
  list->add_option("--obligation", o.obligation_id, "Only orders with this obligation_id");
  list->add_option("--connector", o.connector, "Only orders that this connector sends");
  list->add_option("--bank", o.bank, "Only orders from or to this bank");
  list->add_option("--amount", o.amount, "Exactly this amount");
  list->add_option("--reference", o.reference, "Only the order that has this reference of ours, ST…");
  list->add_option("--bank-reference", o.bank_reference,
                   "Only the order that has this reference of the bank");
  list->add_option("--failure", o.failure_code, "Only orders that failed with this code, such as expired");
  list->add_option("--since", o.created_from, "Recorded from this day or time on (UTC)");
  list->add_option("--until", o.created_to, "Recorded until this day or time");
  list->add_flag("--in-doubt", o.in_doubt, "Only payments that the bank may have made");
  list->add_option("--limit", o.limit, "The largest number to list")
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str();
  list->callback([&, options] { line.run = [&] { return settlement_list(line.context, o); }; });

  const struct {
    const char *name, *what;
    int (*run)(const Context&, const std::string&);
  } by_id[] = {{"show", "Show all fields of a settlement", settlement_show},
               {"timeline", "Show what happened to a settlement, step by step", timeline}};
  for (const auto& entry : by_id) {
    const auto example = std::string("  settlectl settlement ") + entry.name + " set_01j9…\n";
    auto* c = command(*settlement, entry.name, entry.what, example);
    c->add_option("ID", options->id, "The settlement's id, set_…")->required();
    c->callback(
        [&, options, run = entry.run] { line.run = [&, run] { return run(line.context, options->id); }; });
  }
  auto* status = command(app, "status", "Show what needs attention, or the state of one settlement",
                         "  settlectl status\n"
                         "  settlectl status set_01j9…\n\n"
                         "Exit codes without an id: 0 all is well, 1 something needs attention.\n"
                         "With an id: 0 COMPLETED, 1 failed, 2 open.\n");
  status->add_option("ID", options->id,
                     "A settlement's id. Without it: banks, payments in doubt, books and approvals");
  status->callback([&, options] {
    line.run = [&] {
      return options->id.empty() ? situation(line.context) : settlement_status(line.context, options->id);
    };
  });
}

}  // namespace

void add_settlements(CLI::App& app, Line& line) {
  const auto options = std::make_shared<SettlementFlags>();
  add_reading(app, line, options);
  add_sending(app, line, options);
}
}  // namespace settled::ctl
