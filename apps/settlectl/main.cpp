// settlectl lets people and scripts use a running settled. This file reads its command line.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/commands.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "domain/settlements/order_fields.hpp"
#include "telemetry/version.hpp"
#include "text/catalogue/ctl.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <numeric>
#include <poll.h>
#include <string_view>
#include <unistd.h>
#include <utility>

namespace {
using namespace settled::ctl;
using settled::say_ctl;

constexpr const char* about =
    "Settles files of orders, watches, opens accounts, checks the books, and shows operators what waits for\n"
    "them in a running settled.\n"
    "Finds the server by SETTLED_URL and SETTLED_API_KEY, else by endpoint.json of the data folder.\n\n"
    "Examples:\n"
    "  settlectl demo\n"
    "  settlectl settle examples/settlements-2026-11-20.csv --out result.csv\n"
    "  settlectl account fund 5000000 XOF --bank ABIDCIAB --kind vostro\n"
    "  settlectl verify --acknowledged result.csv\n"
    "  settlectl unknowns\n";

constexpr const char* exit_codes =
    "Exit codes:\n"
    "   0  done; every order COMPLETED, the books are right\n"
    "   1  an order FAILED or was refused; verify or invariants found something wrong\n"
    "   2  an order is still open, or got no definite answer (run again: nothing is paid twice)\n"
    "  64  command line        65  file or request refused   69  server or database away\n"
    "  70  fault of ours       73  cannot write              75  try again (429, 503)\n"
    "  77  not allowed         78  configuration\n";

/// The options of the commands in this file. The other commands have their own.
struct MainFlags {
  SettleOptions settle;
  RetryOptions retry;
  WatchOptions watch;
  AccountOpenOptions open;
  AccountFundOptions fund;
  AccountSetOptions set;
  AccountListOptions accounts;
  SettlementListOptions settlements;
  VerifyOptions verify;
  StatementOptions statement;
  std::string id;
};

/// The key itself, or the first line of a file for "@FILE".
std::string key_from(const std::string& given) {
  if (!given.starts_with('@')) return given;
  std::ifstream in(given.substr(1));
  std::string key;
  if (!std::getline(in, key) || key.empty())
    throw Stop(exit_config, say_ctl("ctl_no_key_in_file", given.substr(1)));
  return key;
}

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

void add_settle(CLI::App& app, Line& line, MainFlags& options) {
  auto& o = options.settle;
  auto* c = command(
      app, "settle", "Send a file of orders (.xlsx, CSV or ISO 20022 pain.001) and follow it to the end",
      "  settlectl settle orders.csv\n"
      "  settlectl settle pain001.xml --out result.csv --timeout 60\n"
      "  settlectl settle orders.csv --no-wait --json\n\n"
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
  c->callback([&] { line.run = [&] { return settle(line.context, o); }; });

  auto& r = options.retry;
  auto* retry =
      command(app, "retry", "Send an order again that ended unpaid, or all that expired",
              "  settlectl retry set_01j9…\n"
              "  settlectl retry --dry-run\n"
              "  settlectl retry --bank DAKRSNDA --since 2026-12-17T06:00\n\n"
              "Each expired order is sent again as a new one, with a key made from its id: the list can be\n"
              "sent as often as you like, and pays each order once.\n");
  auto* one = retry->add_option("ID", r.id, "Only this order, whatever it failed with");
  retry->add_option("--bank", r.bank, "Only orders to this bank")->excludes(one);
  retry->add_option("--since", r.since,
                    "Only what expired from this time on (UTC), such as 2026-12-17T06:00");
  retry->add_option("--out", r.out, "Result file (default: retry.result.csv, in this folder)");
  retry->add_flag("--dry-run", r.dry_run, "Show the list and send nothing");
  retry->add_flag("--yes", r.yes, "Send without a question");
  retry->callback([&] {
    line.run = [&] { return r.id.empty() ? retry_expired(line.context, r) : retry_one(line.context, r.id); };
  });
}

void add_watch(CLI::App& app, Line& line, MainFlags& options) {
  auto& o = options.watch;
  auto* c = command(app, "watch", "Follow events, one line each; goes on after a broken connection",
                    "  settlectl watch\n"
                    "  settlectl watch --kind settlement. --after 0-100\n"
                    "  settlectl watch --json | jq .kind\n");
  c->add_option("--kind", o.kind, "Only kinds that begin so, such as settlement.");
  c->add_option("--after", o.after, "Go on after this event's id, such as 0-100 (default: from now on)");
  c->add_option("--count", o.count, "End after so many events")->check(CLI::Range(1, 1'000'000'000));
  c->callback([&] { line.run = [&] { return watch(line.context, o); }; });
}

void add_account(CLI::App& app, Line& line, MainFlags& options) {
  auto* account = app.add_subcommand("account", "Open, fund, change, list and show accounts");
  account->require_subcommand(1)->fallthrough();
  auto& o = options.open;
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
                   "Of a nostro: its number at the bank, as statements give it");
  open->add_flag("--default", o.is_default, "The currency's nostro where we hold none at the payee's bank");
  open->add_flag("--if-missing", o.if_missing, "Do nothing where such an account is there");
  open->callback([&] { line.run = [&] { return account_open(line.context, o); }; });

  auto& f = options.fund;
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
  fund->callback([&] { line.run = [&] { return account_fund(line.context, f); }; });

  auto& s = options.set;
  auto* set = command(*account, "set", "Change an account's floor, thresholds or status",
                      "  settlectl account set acc_01j9… --floor -5000000\n"
                      "  settlectl account set acc_01j9… --low 100000 --high none\n"
                      "  settlectl account set acc_01j9… --close\n\n"
                      "Exit codes: 0 changed, 65 refused (money or holds on an account to close, …).\n");
  set->add_option("ID", s.id)->required();
  set->add_option("--floor", s.floor, "Where available ends: 0, or minus a credit line");
  set->add_option("--low", s.low, "A balance that comes below it is told as an event; none: no threshold");
  set->add_option("--high", s.high, "The same above it");
  set->add_option("--external-id", s.external_id, "Of a nostro: its number at the bank; none: no number");
  auto* close = set->add_flag("--close", s.close, "No orders any more");
  set->add_flag("--open", s.open, "Orders again")->excludes(close);
  set->callback([&] { line.run = [&] { return account_set(line.context, s); }; });

  auto& l = options.accounts;
  auto* list = command(*account, "list", "List accounts", "  settlectl account list --kind vostro\n");
  list->add_option("--kind", l.kind);
  list->add_option("--name", l.name, "A part of it");
  list->add_option("--owner", l.owner, "A participant");
  list->add_option("--bank", l.bank);
  list->add_option("--currency", l.currency);
  list->callback([&] { line.run = [&] { return account_list(line.context, l); }; });
  auto* show =
      command(*account, "show", "One account with its last entries", "  settlectl account show acc_01j9…\n");
  show->add_option("ID", options.id)->required();
  show->callback([&] { line.run = [&] { return account_show(line.context, options.id); }; });
  auto& t = options.statement;
  auto* statement =
      command(*account, "statement", "The entries of a day, with the balances before and after",
              "  settlectl account statement acc_01j9… --date 2026-12-17\n"
              "  settlectl account statement acc_01j9… --date 2026-12-17 --csv > statement.csv\n");
  statement->add_option("ID", t.id)->required();
  auto* date = statement->add_option("--date", t.date, "The day, in UTC (default: today)");
  statement->add_option("--from", t.from, "Instead of a day: from this time on")->excludes(date);
  statement->add_option("--to", t.to, "Instead of a day: before this time")->excludes(date);
  statement->add_flag("--csv", t.csv, "For a spreadsheet, in your language");
  statement->callback([&] { line.run = [&] { return account_statement(line.context, t); }; });
}

void add_settlement(CLI::App& app, Line& line, MainFlags& options) {
  auto* settlement = app.add_subcommand("settlement", "List and show settlements");
  settlement->require_subcommand(1)->fallthrough();
  auto& o = options.settlements;
  auto* list = command(*settlement, "list", "The latest settlements",
                       "  settlectl settlement list --status CONFIRMING\n"
                       "  settlectl settlement list --from ABIDCIAB --limit 200 --json\n");
  list->add_option("--status", o.status);
  list->add_option("--from", o.from_bank);
  list->add_option("--to", o.to_bank);
  list->add_option("--currency", o.currency);
  list->add_option("--obligation", o.obligation_id);
  list->add_option("--connector", o.connector);
  list->add_option("--bank", o.bank, "Payer or payee");
  list->add_option("--amount", o.amount, "Exactly this amount");
  list->add_option("--reference", o.reference, "Ours at the bank");
  list->add_option("--bank-reference", o.bank_reference, "The bank's own");
  list->add_option("--failure", o.failure_code, "Such as expired");
  list->add_option("--since", o.created_from, "Recorded from this day or time on (UTC)");
  list->add_option("--until", o.created_to, "Recorded until this day or time");
  list->add_flag("--in-doubt", o.in_doubt, "Only payments that the bank may have made");
  list->add_option("--limit", o.limit, "How many at most")
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str();
  list->callback([&] { line.run = [&] { return settlement_list(line.context, o); }; });

  const struct {
    CLI::App* parent;
    const char *name, *what;
    int (*run)(const Context&, const std::string&);
  } by_id[] = {{settlement, "show", "One settlement with all its fields", settlement_show},
               {&app, "timeline", "What happened to a settlement, step by step", timeline}};
  for (const auto& entry : by_id) {
    const auto example = std::string("  settlectl ") + (entry.parent == &app ? "" : "settlement ") +
                         entry.name + " set_01j9…\n";
    auto* c = command(*entry.parent, entry.name, entry.what, example.c_str());
    c->add_option("ID", options.id)->required();
    c->callback([&, run = entry.run] { line.run = [&, run] { return run(line.context, options.id); }; });
  }
  auto* status = command(app, "status", "The situation on one screen, or the state of one settlement",
                         "  settlectl status\n"
                         "  settlectl status set_01j9…\n\n"
                         "Exit codes without an id: 0 all is well, 1 something needs attention.\n"
                         "With an id: 0 COMPLETED, 1 failed, 2 open.\n");
  status->add_option("ID", options.id, "A settlement; left out: banks, money in doubt, books, signatures");
  status->callback([&] {
    line.run = [&] {
      return options.id.empty() ? situation(line.context) : settlement_status(line.context, options.id);
    };
  });
}

void add_verify(CLI::App& app, Line& line, MainFlags& options) {
  auto& o = options.verify;
  auto* c = command(
      app, "verify", "Check the books and compare them with the banks' own logs",
      "  settlectl verify\n"
      "  settlectl verify --acknowledged result.csv\n"
      "  settlectl verify --bank-log DAKAR=http://127.0.0.1:9100\n"
      "  settlectl verify --database-url postgresql:///settled --sandbox none --json\n\n"
      "Reads the database and the banks' logs, not the program: a database of your own can be checked\n"
      "while settled is down. Each payment is compared with the log of the bank that its connector leads\n"
      "to. Payments whose bank's log is not there are counted as not compared.\n");
  c->add_option("--database-url", o.database_url, "Default: that of endpoint.json");
  c->add_flag("--replica", o.replica, "The database may be a standby, which lacks the last commits")
      ->needs("--database-url");
  c->add_option("--sandbox", o.sandbox,
                "URL of the bank behind the connector \"sandbox\" (default: that of endpoint.json), or none");
  c->add_flag("--all")->description("Read the sealed periods too, which is the default");
  c->add_option("--bank-log", o.bank_logs,
                "A connector's name and the URL of the settled-sandbox that it leads to; once for each")
      ->type_name("CONNECTOR=URL")
      ->allow_extra_args(false);
  c->add_option("--acknowledged", o.acknowledged,
                "Ids that must be recorded: one per line, or a result file");
  c->callback([&] { line.run = [&] { return verify_books(line.context, o); }; });
}

std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> row(b.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 0; i < a.size(); ++i) {
    auto diagonal = std::exchange(row[0], i + 1);
    for (std::size_t j = 0; j < b.size(); ++j) {
      const auto replaced = diagonal + (a[i] == b[j] ? 0 : 1);
      diagonal = row[j + 1];
      row[j + 1] = std::min({replaced, row[j] + 1, diagonal + 1});
    }
  }
  return row.back();
}

/// If a command is misspelled, suggests the nearest one.
bool unknown_command(const CLI::App& app, int argc, const char* const* argv) {
  int at = 1;
  for (; at < argc && argv[at][0] == '-'; ++at)
    if (const auto* option = app.get_option_no_throw(argv[at]); option && option->get_expected_max() > 0)
      ++at;  // its value
  if (at >= argc) return false;
  const std::string word = argv[at];
  std::string nearest;
  for (const auto* c : app.get_subcommands([](const CLI::App*) { return true; })) {
    if (c->get_name() == word) return false;
    if (nearest.empty() || distance(word, c->get_name()) < distance(word, nearest)) nearest = c->get_name();
  }
  const bool near = distance(word, nearest) <= 3;
  print_err(near ? say_ctl("ctl_misspelled_command", word, nearest) : say_ctl("ctl_unknown_command", word));
  return true;
}

/// `inherited`: the server and the key of the command that runs this one.
int run_line(int argc, const char* const* argv, const Context* inherited) {
  Line line;
  line.run_another = [&line](const std::vector<std::string>& words) {
    std::vector<const char*> all{"settlectl"};
    for (const auto& word : words) all.push_back(word.c_str());
    return run_line(static_cast<int>(all.size()), all.data(), &line.context);
  };
  MainFlags options;
  CLI::App app(about, "settlectl");
  app.footer(exit_codes);
  app.require_subcommand(1);
  app.fallthrough();
  app.set_version_flag("--version", settled::version_line("settlectl"));
  const auto* data_dir = app.add_option("--data-dir", line.context.data_dir, "The server's data folder")
                             ->envname("SETTLED_DATA_DIR")
                             ->capture_default_str();
  app.add_option("--url", line.context.url, "The server's address")->envname("SETTLED_URL");
  app.add_option("--config", line.context.config_file,
                 "The server's configuration, which names its data folder and its database (default: "
                 "settled.toml, else /etc/settled/settled.toml)")
      ->envname("SETTLED_CONFIG");
  app.add_option("--ca-file", line.context.ca_file, "Who signs the server's certificate, or that certificate")
      ->envname("SETTLED_CA_FILE");
  app.add_option("--client-cert", line.context.client_certificate,
                 "Your certificate, if the server asks for one")
      ->envname("SETTLED_CLIENT_CERT");
  app.add_option("--client-key", line.context.client_key, "Its key, if that is another file")
      ->envname("SETTLED_CLIENT_KEY");
  app.add_flag("--json", line.context.json, "Answers as JSON, one object per line");
  app.add_option("--timeout", line.context.timeout_seconds,
                 "Give up when nothing has moved for so many seconds")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str();
  if (const char* own = std::getenv("SETTLED_API_KEY")) line.context.api_key = own;
  std::string key;
  auto* given =
      app.add_option("--api-key", key,
                     "A key, or @FILE with one. Everybody on the machine can read a command line: prefer "
                     "@FILE, or SETTLED_API_KEY");
  app.add_flag("--as-approver", line.context.as_approver,
               "With the second person's key of endpoint.json (development only)")
      ->excludes(given);
  add_settle(app, line, options);
  add_watch(app, line, options);
  add_account(app, line, options);
  add_settlement(app, line, options);
  add_verify(app, line, options);
  add_breaks(app, line);
  add_actions(app, line);
  add_rules(app, line);
  add_records(app, line);
  add_keys(app, line);
  add_approvals(app, line);
  add_netting(app, line);
  add_transfers(app, line);
  add_payments(app, line);
  add_payouts(app, line);
  add_webhooks(app, line);
  add_nats(app, line);
  add_listen(app, line);
  add_merchant(app, line);
  add_bank_files(app, line);
  add_outages(app, line);
  add_checks(app, line);
  add_connectors(app, line);
  add_directory(app, line);
  add_actors(app, line);
  add_cluster(app, line);
  add_office(app, line);
  add_status(app, line);
  add_statements(app, line);
  add_reconciliation(app, line);
  add_hub(app, line);
  add_bulk(app, line);
  add_demo(app, line);
  add_doctor(app, line);
  add_backup(app, line);
  add_load(app, line);
  add_secrets(app, line);
  add_xml(app, line);
  add_evidence(app, line);
  if (unknown_command(app, argc, argv)) return exit_usage;
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? exit_ok : exit_usage;
  }
  if (line.context.as_approver) line.context.api_key.clear();
  if (!key.empty()) line.context.api_key = key_from(key);
  line.context.data_dir_named = data_dir->count() > 0;
  if (inherited)
    line.context = *inherited;
  else
    find_data_folder(line.context);
  return line.run();
}

/// A server may close its connection at any time, which is an error of that request. Only a closed output
/// ends us.
void on_broken_pipe(int signal) {
  pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
  if (::poll(&output, 1, 0) > 0) ::_exit(128 + signal);
}
}  // namespace

int main(int argc, char** argv) {
  std::signal(SIGPIPE, on_broken_pipe);
  try {
    return run_line(argc, argv, nullptr);
  } catch (const Stop& e) {
    std::fprintf(stderr, "%s\n", e.what());
    return e.code;
  } catch (const std::exception& e) {
    print_err(say_ctl("ctl_stopped", e.what()));
    return exit_our_fault;
  }
}
