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
  open->add_option(
          "--kind", o.kind,
          "wallet, vostro, nostro or treasury; or one of your own, such as cost, income, tax or equity")
      ->required();
  open->add_option("--bank", o.bank, "BIC; required for nostro and vostro");
  open->add_option("--msisdn", o.msisdn, "Phone number with its country code; required for a wallet");
  open->add_option("--owner", o.owner, "For a wallet: the participant that owns it");
  open->add_option("--currency", o.currency, "The currency, such as XOF")->required();
  open->add_option("--name", o.name, "A name that lists and statements show");
  open->add_option("--floor", o.floor,
                   "The lowest allowed balance: 0, or a negative amount for an overdraft");
  open->add_option("--external-id", o.external_id,
                   "Of a nostro or a treasury account: its number at the bank, as statements give it");
  open->add_flag("--default", o.is_default, "Pay from this nostro if there is none at the payee's bank");
  open->add_flag("--if-missing", o.if_missing, "Do nothing if such an account exists");
  open->callback([&, options] { line.run = [&] { return account_open(line.context, o); }; });

  auto& f = options->fund;
  auto* fund =
      command(*account, "fund", "Record a deposit into a customer's account, or the top-up of one of yours",
              "  settlectl account fund acc_01j9… 5000000 XOF\n"
              "  settlectl account fund 5000000 XOF --bank ABIDCIAB --kind vostro --key first-funding\n");
  fund->add_option("[ID] AMOUNT CURRENCY", f.words, "The account's id, or --bank and --kind instead")
      ->required()
      ->expected(2, 3);
  fund->add_option("--bank", f.bank, "The account's bank, in place of its id");
  fund->add_option("--kind", f.kind, "The account's kind, with --bank");
  fund->add_flag("--open", f.open, "With --bank and --kind: open the account if there is none");
  fund->add_option(
      "--reference", f.reference,
      "The reference on the bank's statement. An account accepts it once. Required in production");
  fund->add_option("--value-date", f.value_date, "The value date, such as 2026-12-17");
  fund->add_option("--key", f.key, "Idempotency key: the same key funds once");
  fund->callback([&, options] { line.run = [&] { return account_fund(line.context, f); }; });

  auto& s = options->set;
  auto* set = command(*account, "set", "Change an account's floor, thresholds or status",
                      "  settlectl account set acc_01j9… --floor -5000000\n"
                      "  settlectl account set acc_01j9… --low 100000 --high none\n"
                      "  settlectl account set acc_01j9… --close\n\n"
                      "Exit codes: 0 changed, 65 refused (money or holds on an account to close, …).\n");
  set->add_option("ID", s.id, "The account's id, acc_…")->required();
  set->add_option("--floor", s.floor, "The lowest allowed balance: 0, or a negative amount for an overdraft");
  set->add_option("--low", s.low, "Raise an event when the balance falls below this amount, or none");
  set->add_option("--high", s.high, "Raise an event when the balance rises above this amount, or none");
  set->add_option("--external-id", s.external_id,
                  "Of a nostro or a treasury account: its number at the bank; none: no number");
  auto* close = set->add_flag("--close", s.close, "Close the account, which must be empty");
  set->add_flag("--open", s.open, "Open a closed account again")->excludes(close);
  set->callback([&, options] { line.run = [&] { return account_set(line.context, s); }; });

  auto& l = options->accounts;
  auto* list = command(*account, "list", "List accounts", "  settlectl account list --kind vostro\n");
  list->add_option("--kind", l.kind, "Only accounts of this kind, such as wallet or nostro");
  list->add_option("--name", l.name, "Only accounts whose name contains this text");
  list->add_option("--owner", l.owner, "Only accounts of this participant");
  list->add_option("--bank", l.bank, "Only accounts of this bank or operator, by its BIC or code");
  list->add_option("--currency", l.currency, "Only accounts in this currency");
  list->callback([&, options] { line.run = [&] { return account_list(line.context, l); }; });
  auto* show = command(*account, "show", "Show an account with its last entries",
                       "  settlectl account show acc_01j9…\n");
  show->add_option("ID", options->id, "The account's id, acc_…")->required();
  show->callback([&, options] { line.run = [&] { return account_show(line.context, options->id); }; });
  auto& t = options->statement;
  auto* statement =
      command(*account, "statement", "Show an account's entries of a day, with the balances before and after",
              "  settlectl account statement acc_01j9… --date 2026-12-17\n"
              "  settlectl account statement acc_01j9… --date 2026-12-17 --csv > statement.csv\n");
  statement->add_option("ID", t.id, "The account's id, acc_…")->required();
  auto* date = statement->add_option("--date", t.date, "The day, in UTC (default: today)");
  statement
      ->add_option("--from", t.from, "For a longer period: its first day, or the time at which it begins")
      ->excludes(date);
  statement
      ->add_option("--to", t.to,
                   "The last day of that period, which is included, or the time at which it ends")
      ->excludes(date);
  statement->add_flag("--csv", t.csv, "Write CSV for a spreadsheet, in your language");
  statement->callback([&, options] { line.run = [&] { return account_statement(line.context, t); }; });
}

}  // namespace settled::ctl
