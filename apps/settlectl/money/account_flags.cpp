// The command line of settlectl account.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"

#include <CLI/CLI.hpp>

namespace settled::ctl {
namespace {
struct AccountFlags {
  AccountOpenOptions open;
  AccountFundOptions fund;
  AccountSetOptions set;
  AccountListOptions accounts;
  StatementOptions statement;
  std::string id;
};
}  // namespace

void add_accounts(CLI::App& app, Line& line) {
  const auto options = std::make_shared<AccountFlags>();
  auto* account = command(app, "account", "Open, fund, change, list and show accounts");
  account->require_subcommand(1)->fallthrough();
  auto& o = options->open;
  auto* open = command(*account, "open", "Open an account",
                       "  settlectl account open --kind vostro --bank ABIDCIAB --currency XOF\n"
                       "  settlectl account open --kind nostro --bank DAKRSNDA --currency XOF --default\n"
                       "  settlectl account open --kind wallet --msisdn +221771234567 --currency XOF\n");
  open->add_option("--kind", o.kind, "nostro, vostro, wallet, treasury, fee, suspense or clearing")
      ->required();
  open->add_option("--bank", o.bank, "BIC; required for nostro and vostro");
  open->add_option("--msisdn", o.msisdn, "Phone number with its country code; required for a wallet");
  open->add_option("--owner", o.owner, "Of a wallet: the participant whose clients use it");
  open->add_option("--currency", o.currency, "Such as XOF")->required();
  open->add_option("--name", o.name, "For people");
  open->add_option("--floor", o.floor, "Where available ends: 0, or minus a credit line");
  open->add_option("--external-id", o.external_id,
                   "Of a nostro or a treasury account: its number at the bank, as statements give it");
  open->add_flag("--default", o.is_default, "The currency's nostro where we hold none at the payee's bank");
  open->add_flag("--if-missing", o.if_missing, "Do nothing where such an account is there");
  open->callback([&, options] { line.run = [&] { return account_open(line.context, o); }; });

  auto& f = options->fund;
  auto* fund =
      command(*account, "fund", "Record money that has come in for an account",
              "  settlectl account fund acc_01j9… 5000000 XOF\n"
              "  settlectl account fund 5000000 XOF --bank ABIDCIAB --kind vostro --key first-funding\n");
  fund->add_option("[ID] AMOUNT CURRENCY", f.words, "The account's id, or --bank and --kind instead")
      ->required()
      ->expected(2, 3);
  fund->add_option("--bank", f.bank, "Instead of the id");
  fund->add_option("--kind", f.kind, "Instead of the id");
  fund->add_flag("--open", f.open, "With --bank and --kind: open the account if there is none");
  fund->add_option("--reference", f.reference,
                   "Of the payment, as in the bank's statement. It counts once. Required in production");
  fund->add_option("--value-date", f.value_date, "Such as 2026-12-17");
  fund->add_option("--key", f.key, "Idempotency key: the same key funds once");
  fund->callback([&, options] { line.run = [&] { return account_fund(line.context, f); }; });

  auto& s = options->set;
  auto* set = command(*account, "set", "Change an account's floor, thresholds or status",
                      "  settlectl account set acc_01j9… --floor -5000000\n"
                      "  settlectl account set acc_01j9… --low 100000 --high none\n"
                      "  settlectl account set acc_01j9… --close\n\n"
                      "Exit codes: 0 changed, 65 refused (money or holds on an account to close, …).\n");
  set->add_option("ID", s.id)->required();
  set->add_option("--floor", s.floor, "Where available ends: 0, or minus a credit line");
  set->add_option("--low", s.low, "A balance that comes below it is told as an event; none: no threshold");
  set->add_option("--high", s.high, "The same above it");
  set->add_option("--external-id", s.external_id,
                  "Of a nostro or a treasury account: its number at the bank; none: no number");
  auto* close = set->add_flag("--close", s.close, "No orders any more");
  set->add_flag("--open", s.open, "Orders again")->excludes(close);
  set->callback([&, options] { line.run = [&] { return account_set(line.context, s); }; });

  auto& l = options->accounts;
  auto* list = command(*account, "list", "List accounts", "  settlectl account list --kind vostro\n");
  list->add_option("--kind", l.kind);
  list->add_option("--name", l.name, "A part of it");
  list->add_option("--owner", l.owner, "A participant");
  list->add_option("--bank", l.bank);
  list->add_option("--currency", l.currency);
  list->callback([&, options] { line.run = [&] { return account_list(line.context, l); }; });
  auto* show =
      command(*account, "show", "One account with its last entries", "  settlectl account show acc_01j9…\n");
  show->add_option("ID", options->id)->required();
  show->callback([&, options] { line.run = [&] { return account_show(line.context, options->id); }; });
  auto& t = options->statement;
  auto* statement =
      command(*account, "statement", "The entries of a day, with the balances before and after",
              "  settlectl account statement acc_01j9… --date 2026-12-17\n"
              "  settlectl account statement acc_01j9… --date 2026-12-17 --csv > statement.csv\n");
  statement->add_option("ID", t.id)->required();
  auto* date = statement->add_option("--date", t.date, "The day, in UTC (default: today)");
  statement->add_option("--from", t.from, "Instead of a day: from this time on")->excludes(date);
  statement->add_option("--to", t.to, "Instead of a day: before this time")->excludes(date);
  statement->add_flag("--csv", t.csv, "For a spreadsheet, in your language");
  statement->callback([&, options] { line.run = [&] { return account_statement(line.context, t); }; });
}

}  // namespace settled::ctl
