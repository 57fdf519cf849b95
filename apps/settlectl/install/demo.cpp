// settlectl demo: fills a development server with accounts and payments of each kind, and checks its books.
// It may be run again, also after it was interrupted: all that moves money has a key.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/install/demo_bakery.hpp"
#include "apps/settlectl/install/demo_days.hpp"
#include "apps/settlectl/install/practice.hpp"
#include "apps/settlectl/terminal.hpp"
#include "config/places.hpp"
#include "formats/sheets/csv.hpp"
#include "text/catalogue/install.hpp"
#include "text/catalogue/office.hpp"
#include "text/time.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <cstdio>
#include <ctime>
#include <fstream>
#include <thread>

namespace settled::ctl {
namespace {
using Words = std::vector<std::string>;
constexpr const char *treasury_number = "SBX-SANDSNDA-XOF", *treasury_funds = "100000000";

/// The rows of a CSV file, without its titles.
std::vector<Words> rows_of(const std::filesystem::path& file) {
  std::ifstream in(file, std::ios::binary);
  CsvReader csv(in, {}, ',');
  std::vector<Words> rows;
  for (csv.next(); auto row = csv.next();) rows.push_back(std::move(row->fields));
  return rows;
}

void wait_for_a_server(const Context& context) {
  using namespace std::chrono_literals;
  if (!context.url.empty() || read_endpoint(context)) return;
  print_err(say_install("demo_waits", context.data_dir));
  const auto until =
      std::chrono::steady_clock::now() + std::chrono::seconds(std::min(context.timeout_seconds, 60));
  while (!read_endpoint(context) && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(100ms);
}

class Demo {
 public:
  explicit Demo(const Line& line) : line_(line), context_(line.context), client_(context_) {}

  int run() {
    if (const auto environment = environment_of(context_, client_); environment != "development")
      throw Stop(exit_not_allowed, say_install("demo_refused", client_.url(), environment));
    expect_examples();
    std::filesystem::create_directories(results_);
    open_banks();
    open_reconciled_nostro();
    step(say_install("demo_csv"));
    settle("settlements-2026-11-20.csv", "settlements.result.csv");
    step(say_install("demo_pain"));
    settle("pain001-2026-11-20.xml", "pain001.result.csv");
    use_wallets();
    pay_over_two_operators();
    pay_salaries();
    resolve_a_gridlock();
    settle_a_merchant();
    pay_a_bank_account();
    step(say_install("demo_balances"));
    show({"account", "list"});
    step(say_install("demo_timeline"));
    if (!completed_.empty()) show({"settlement", "timeline", completed_});
    const int code = check_the_books();
    reconcile_one_nostro();
    print(say_install("demo_console", client_.url() + "/console"));
    return code;
  }

  int run_days(PastServer& server, Micros first_day) {
    expect_examples();
    open_banks();
    open_treasury();  // Merchants are paid from it.
    live_through_days(context_, server, first_day);
    pay_a_bank_account();
    const int code = check_the_books();
    reconcile_one_nostro();
    return code;
  }

 private:
  void expect_examples() const {
    if (!std::filesystem::exists(examples_))
      throw Stop(exit_away, say_install("no_examples", examples_.string()));
  }

  void step(const Text& title) { std::printf("\n%d. %s\n", ++steps_, in_own(title).c_str()); }

  /// Runs a command as a user would type it. Exit codes up to `tolerated` belong to the show.
  int show(const Words& words, int tolerated = exit_ok) const {
    std::string typed = "$ settlectl";
    for (const auto& word : words)
      typed += word.find(' ') == std::string::npos ? ' ' + word : " '" + word + '\'';
    print(verbatim(typed), Colour::dim);
    std::fflush(stdout);
    const int code = line_.run_another(words);
    if (code > tolerated) throw Stop(code, say_install("demo_stopped", steps_));
    return code;
  }

  std::string open(const PracticeAccount& account) {
    return open_and_fund(context_, client_, account,
                         "demo-1-" + account.kind + '-' + account.holder + '-' + account.currency);
  }

  /// Its funds must be of the day of its statement.
  std::string open_reconciled_nostro() {
    return open({"nostro", "ACCRGHAC", "GHS", "5000000.00", "Nostro Black Star, Accra"});
  }

  // The banks are invented. One of them is poor on purpose.
  void open_banks() {
    step(say_install("demo_banks"));
    for (const PracticeAccount& account : std::vector<PracticeAccount>{
             {"vostro", "ABIDCIAB", "XOF", "1000000000", "Banque Lagune, Abidjan"},
             {"vostro", "DAKRSNDA", "XOF", "1000000000", "Crédit Teranga, Dakar"},
             {"vostro", "COTOBJBJ", "XOF", "1000000000", "Banque du Littoral, Cotonou"},
             {"vostro", "BAMKMLBA", "XOF", "1000000000", "Banque Djoliba, Bamako"},
             {"vostro", "OUAGBFBF", "XOF", "1000000000", "Crédit Mossi, Ouagadougou"},
             {"vostro", "LOMETGTG", "XOF", "2500000", "Caisse du Golfe, Lomé"},
             {"vostro", "ACCRGHAC", "GHS", "5000000.00", "Black Star Bank, Accra"},
             {"vostro", "KUMAGHKU", "GHS", "5000000.00", "Ashanti Trust, Kumasi"},
             {"nostro", "DAKRSNDA", "XOF", "2000000000", "Nostro Teranga, Dakar", true},
             {"nostro", "ABIDCIAB", "XOF", "2000000000", "Nostro Lagune, Abidjan"},
             {"nostro", "KUMAGHKU", "GHS", "5000000.00", "Nostro Ashanti, Kumasi", true}})
      open(account);
    show({"account", "list", "--kind", "vostro"});
  }

  void settle(const char* example, const char* result) {
    show({"settlement", "send", examples_ / example, "--yes", "--out", results_ / result}, exit_pending);
    constexpr std::size_t id = 2, status = 3;
    for (const Words& row : rows_of(results_ / result)) {
      if (row.size() <= status || row[id].empty()) continue;
      acknowledged_ += row[id] + '\n';
      if (completed_.empty() && row[status] == "COMPLETED") completed_ = row[id];
    }
  }

  void use_wallets() {
    step(say_install("demo_wallets"));
    for (const char* number : {"+221785550202", "+2250755500303", "+22890550404"})
      open({"wallet", number, "XOF"});
    open_and_fund(context_, client_, {"wallet", "+221775550101", "XOF", "100000"}, "demo-1-wallet");
    for (const Words& row : rows_of(examples_ / "transfers-2026-11-20.csv"))
      show({"transfer", "send", row.at(1), row.at(2), row.at(3), row.at(4), "--purpose", row.at(5), "--key",
            row.at(0)});
  }

  void pay_over_two_operators() {
    step(say_install("demo_operators"));
    open({"nostro", "MTN-GH", "GHS", "100000.00", "our cedis at MTN"});
    open({"nostro", "TELECEL-GH", "GHS", "100000.00", "our cedis at Telecel"});
    show({"payment", "send", "120", "GHS", "+233245550505", "+233205550606", "--wait", "--key",
          "demo-1-operators"});
  }

  void pay_salaries() {
    step(say_install("demo_payroll"));
    open({"nostro", "MTN-CI", "XOF", "50000000", "our francs at MTN"});
    const auto employer = open({"wallet", "+2250755500909", "XOF", "5000000", "Cacao du Bandama"});
    constexpr const char* name = "payroll-2026-11.csv";
    // A second upload would be a second file, whose approval is refused.
    for (const json& job : all_pages(client_, "/api/v1/bulk?limit=200"))
      if (const auto state = text(job, "state");
          text(job, "file_name") == name && (state == "DONE" || state == "RUNNING")) {
        show({"bulk", "show", text(job, "id"), "--watch"});
        return;
      }
    show({"bulk", "send", examples_ / name, "--account", employer, "--approve"});
  }

  void resolve_a_gridlock() {
    step(say_install("demo_gridlock"));
    open({"vostro", "ZINDNENI", "XOF", "100000", "Caisse du Damagaram, Zinder"});
    open({"vostro", "BAFAGWGW", "XOF", "100000", "Banco do Geba, Bafatá"});
    open({"vostro", "KARATGTG", "XOF", "100000", "Crédit de la Kozah, Kara"});

    if (show({"settlement", "net", examples_ / "gridlock.csv", "--partial"}, exit_pending) == exit_ok) return;
    print(say_install("demo_pays_in", "ZINDNENI"));
    open_and_fund(context_, client_, {"vostro", "ZINDNENI", "XOF", "500000"}, "demo-1-pay-in");
    show({"settlement", "netting", "retry",
          text(all_pages(client_, "/api/v1/netting-runs?open=true").at(0), "id")});
  }

  bool is_compared(const std::string& account) {
    return !fetch(client_, "/api/v1/reconciliations?account=" + account).at("data").empty();
  }

  /// Our account at the sandbox's bank that takes files. Empty: this server has no such bank.
  std::string open_treasury() {
    const auto local = read_endpoint(context_);
    if (!local || local->http != client_.url() ||
        client_.get("/api/v1/connectors/sandbox_files").status == 404)
      return {};
    auto treasury = open({"treasury", "SANDSNDA", "XOF", treasury_funds, "Sandbox Bank, Dakar"});
    require(client_.send("PATCH", "/api/v1/accounts/" + treasury, dumped({{"external_id", treasury_number}})),
            client_.url());
    // The bank books the deposit on the same day as we do.
    const json deposit{{"id", "demo-1-treasury"},
                       {"account", treasury_number},
                       {"amount", treasury_funds},
                       {"text", "Deposit"}};
    if (!is_compared(treasury))
      require(call_url(context_, local->sandbox, "/sandbox/statement-lines", dumped(deposit)),
              local->sandbox);
    return treasury;
  }

  void settle_a_merchant() {
    step(say_install("demo_merchant"));
    if (open_treasury().empty()) return print(say_install("demo_no_sandbox"));
    open_bakery_with_takings(context_);
    show({"participant", "merchant", "settle", demo_bakery});
    show({"participant", "merchant", "statement", await_bakerys_payout(context_)});
    show({"participant", "merchant", "settlements", demo_bakery});
  }

  /// The whole circle: payout, file, status report, statement, reconciled.
  void pay_a_bank_account() {
    step(say_install("demo_payout"));
    const auto treasury = open_treasury();
    if (treasury.empty()) return print(say_install("demo_no_sandbox"));
    const std::string sandbox = read_endpoint(context_).value().sandbox;
    show({"payout", "send", "750000", "XOF", "--account", open({"vostro", "ABIDCIAB", "XOF"}), "--name",
          "Pêcheries de Mbour", "--iban", "SN08SN0100152000048500003035", "--bank", "DAKRSNDA", "--purpose",
          "Facture 2026-117", "--wait", "--key", "demo-1-payout"});
    if (!is_compared(treasury))
      require(call_url(context_, sandbox, std::string("/sandbox/files/statements?account=") + treasury_number,
                       "{}"),
              sandbox);
    for (int waited = 0; waited < context_.timeout_seconds && !is_compared(treasury); ++waited)
      std::this_thread::sleep_for(std::chrono::seconds(1));
    show({"bank", "file", "list"});
    show({"account", "proof", treasury}, exit_failed);
  }

  int check_the_books() {
    step(say_install("demo_verify"));
    // From another machine, the server checks them itself.
    if (const auto local = read_endpoint(context_); !local || local->http != client_.url())
      return show({"server", "job", "run", "check_invariants"}, exit_failed);
    const auto file = results_ / "acknowledged.txt";
    std::ofstream(file) << acknowledged_;
    return show({"verify", "--acknowledged", file}, exit_pending);
  }

  /// The sandbox's bank learns of our deposit, and takes a charge that our books do not have.
  void reconcile_one_nostro() {
    step(say_install("demo_reconcile"));
    const auto local = read_endpoint(context_);
    if (!local || local->http != client_.url() || local->sandbox.empty())
      return print(say_install("demo_no_sandbox"));
    const auto nostro = open_reconciled_nostro();
    if (!is_compared(nostro)) {
      constexpr const char* number = "SBX-ACCRGHAC-GHS";
      const json deposit{
          {"id", "demo-1-deposit"}, {"account", number}, {"amount", "5000000.00"}, {"text", "Deposit"}};
      const json charge{{"id", "demo-1-charge"},
                        {"account", number},
                        {"amount", "-35.00"},
                        {"kind", "charge"},
                        {"text", "Account maintenance"}};
      for (const json& line : {deposit, charge})
        require(call_url(context_, local->sandbox, "/sandbox/statement-lines", dumped(line)), local->sandbox);
      require(client_.send("PATCH", "/api/v1/accounts/" + nostro, dumped({{"external_id", number}})),
              client_.url());
      const auto now = rfc3339(Micros{std::time(nullptr)} * 1'000'000);
      show({"statement", "fetch", nostro, "--date", now.substr(0, now.find('T'))});
    }
    show({"account", "proof", nostro}, exit_failed);
    show({"break", "list"});
  }

  const Line& line_;
  const Context& context_;
  ApiClient client_;
  const std::filesystem::path examples_ = share_folder() / "examples";
  const std::filesystem::path results_ =
      std::filesystem::path(read_endpoint(context_) ? context_.data_dir : ".") / "demo";
  int steps_ = 0;
  std::string acknowledged_ = "id\n", completed_;
};

int demo_of_days(Line& line, int days) {
  Context& context = line.context;
  const auto is_new = [&] {
    return !std::filesystem::exists(context.data_dir) || std::filesystem::is_empty(context.data_dir);
  };
  if (!is_new()) {
    const auto used =
        std::exchange(context.data_dir, std::filesystem::canonical(context.data_dir).string() + "-demo");
    print(say_office("month_elsewhere", used, context.data_dir));
  }
  if (!is_new()) throw Stop(exit_usage, say_office("month_needs_folder", context.data_dir));
  context = {.data_dir = context.data_dir,
             .data_dir_named = true};  // and no address or key of another server
  const Micros first_day = (wall_time() / one_day - days) * one_day;
  PastServer server(context, first_day - one_hour);
  const int code = Demo(line).run_days(server, first_day);
  print(
      say_office("month_done", (program_folder() / "settled").string() + " --data-dir " + context.data_dir));
  return code;
}
}  // namespace

void add_demo(CLI::App& app, Line& line) {
  auto* c = command(app, "demo", "Fill a development server with accounts and payments, and check its books",
                    "  settled           in one terminal\n"
                    "  settlectl demo    in another one, in the same folder\n\n"
                    "It pays nothing twice when it is run again. Staging and production are refused.\n");
  const auto days = std::make_shared<int>(0);
  c->add_option(
       "--days", *days,
       "Generate so many past days in a new data folder, with a server of its own. Start settled afterwards")
      ->check(CLI::Range(1, 90));
  c->callback([&line, days] {
    line.run = [&line, days] {
      if (*days > 0) return demo_of_days(line, *days);
      wait_for_a_server(line.context);
      return Demo(line).run();
    };
  });
}
}  // namespace settled::ctl
