// reconcile: a statement is imported, and matched with as many payments that were really made.
// readers: `settlectl statement check` against other programs that read the same files.
#include "postgres/child_process.hpp"
#include "tools/bench/cases.hpp"
#include "tools/sandbox/statements/day_statement.hpp"

#include <nlohmann/json.hpp>

#include <fstream>
#include <future>
#include <sstream>

namespace settled::bench {
namespace {
sandbox::DayStatement statement_of_today(std::string account, const char* currency) {
  return {std::move(account), *currency_from(currency),
          std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now())};
}

double seconds_since(std::int64_t begun_us) { return static_cast<double>(now_us() - begun_us) / 1e6; }

/// Each statement is of another nostro.
class Statements {
 public:
  Statements(Lab& lab, Stand& stand) : lab_(lab), stand_(stand) {}

  /// Makes so many payments to a bank, and returns its MT940. The bank adds `fee` to each debit.
  std::string after_paying(std::uint64_t count, std::int64_t fee = 0) {
    const int bank = --next_bank_;
    const std::string bic(bank_bic(static_cast<std::uint32_t>(bank)).data(), 8);
    const auto web = stand_.server().web();
    const auto nostro = must(web->get("/api/v1/accounts?kind=nostro&bank=" + bic), 200);
    must(web->send("PATCH", "/api/v1/accounts/" + nostro.text("data/0/id"),
                   {{"X-API-Key", stand_.server().api_key()}, {"Content-Type", "application/json"}},
                   R"({"external_id":")" + bic + "\"}"),
         200);
    auto orders = to_banks(bank, 1);
    auto load = stand_.load(2, 3'600);
    load.stop_after = count;
    stand_.drive(load, orders, 500);

    auto statement = statement_of_today(bic, "XOF");
    std::istringstream paid(
        lab_.cluster().ask(stand_.database(),
                           "select string_agg(reference || ' ' || amount, ' ' order by finalized_at) from "
                           "settlement_transactions where status = 'COMPLETED' and to_bank = '" +
                               bic + "'"));
    for (sandbox::BookedLine line{.bank = bic}; paid >> line.reference >> line.amount;
         statement.lines.push_back(line)) {
      line.amount = -line.amount - fee;
      line.fee = fee;
      line.bank_reference = 'B' + std::to_string(statement.lines.size());
    }
    const auto balance = must(web->get("/api/v1/accounts/" + nostro.text("data/0/id")), 200).text("balance");
    statement.opening = std::stoll(balance) - fee * std::ssize(statement.lines) - statement.closing();
    return written_as(StatementFormat::mt940, statement);
  }

  /// Seconds from the upload until all is matched.
  double import_s(const std::string& file) const {
    const auto begun = now_us();
    const auto done =
        must(stand_.server().web(std::chrono::minutes(15))->post("/api/v1/bank-statements", file), 201);
    const auto took = seconds_since(begun);
    // One entry is left: the funding of the nostro, which is in the opening balance.
    for (const auto& [left, count] :
         {std::pair("unmatched_lines", "0"), {"unmatched_entries", "1"}, {"unexplained", "0"}})
      if (done.text(std::string("reports/0/") + left) != count)
        throw std::runtime_error("not matched: " + done.body);
    return took;
  }

  /// Seconds from the upload until the file is accepted and compared again, which books its agreed fees.
  double import_and_accept_s(const std::string& file) const {
    const auto begun = now_us();
    const auto web = stand_.server().web(std::chrono::minutes(15));
    const auto done = must(web->post("/api/v1/bank-statements", file), 201);
    const auto id = done.text("id");
    approve_record(stand_, "statement_acceptance/" + id,
                   web->post("/api/v1/bank-statements/" + id + "/accept", R"({"reason":"bench"})"));
    const auto compared =
        must(web->post("/api/v1/reconciliations", R"({"account":")" + done.text("reports/0/account") + "\"}"),
             200);
    if (compared.text("reports/0/not_in_books") != "0" || compared.text("reports/0/unexplained") != "0")
      throw std::runtime_error("not matched and booked: " + compared.body);
    return seconds_since(begun);
  }

  Orders to_banks(int first, int count) const {
    return Orders({.seed = 1'000'000 + static_cast<std::uint64_t>(first),
                   .counterparties = lab_.town.counterparties,
                   .banks = count,
                   .first_bank = first});
  }

 private:
  Lab& lab_;
  Stand& stand_;
  int next_bank_ = lab_.town.banks;
};

double run_s(const Lab& lab, std::vector<std::string> command) {
  const auto begun = now_us();
  const auto name = command.front();
  const auto ran = run_to_end(
      {.command = std::move(command), .environment = {"HOME=" + lab.options.folder.string()}, .log = {}});
  if (ran.code != 0) throw std::runtime_error(name + " has failed: " + ran.said.substr(0, 500));
  return seconds_since(begun);
}
}  // namespace

std::vector<Result> reconcile(Lab& lab) {
  const Bank bank(lab.options.program_folder, lab.options.folder / "statement-bank");
  Stand stand(lab, "reconcile", bank.connector("bank", 1'000));
  Statements statements(lab, stand);
  const auto small = lab.rounds([&] {
    return Round{{"ours", statements.import_s(statements.after_paying(10'000))}};
  });
  auto ten_thousand = figure("reconcile", median(column(small, "ours")), "s", 2, 1);
  ten_thousand.note = "10,000 lines of MT940, from the upload until all are matched";

  put_record(stand, "records/connector_price/bank", "connector_price/bank",
             R"({"value":{"prices":[{"currency":"XOF","flat":"10"}]}})");
  const auto with_and_without = lab.rounds([&] {
    const auto with_fees = statements.after_paying(10'000, 10), without = statements.after_paying(10'000);
    return Round{{"ours", statements.import_and_accept_s(with_fees)},
                 {"reference", statements.import_and_accept_s(without)}};
  });
  const auto fees =
      at_most(compared("reconcile.fees", "s", with_and_without), 1.5,
              "10,000 lines with a fee in each, until the fees are booked; reference: without fees");
  if (lab.options.quick) return {ten_thousand, fees};

  const auto large = statements.after_paying(1'000'000);
  const double medium_s = statements.import_s(statements.after_paying(100'000));
  stand.server().take_peak_mib();
  const auto before_mib = stand.server().take_peak_mib();
  const double large_s = statements.import_s(large);
  auto memory = figure("reconcile.memory", stand.server().take_peak_mib() - before_mib, "MiB", 286, 150);
  memory.note = "the peak of resident memory for 1,000,000 lines, above that before; the bar is 300 MB";
  const auto growth =
      at_most(compared("reconcile.growth", "s", {Round{{"ours", large_s}, {"reference", medium_s}}}), 12,
              "1,000,000 lines; reference: 100,000");

  auto orders = statements.to_banks(0, lab.town.banks / 2);
  const auto rounds = lab.rounds([&] {
    const auto file = statements.after_paying(100'000);
    const auto rate = [&] { return stand.drive(stand.load(64, medium_s), orders).completed_per_s; };
    const double alone = rate();
    auto import = std::async(std::launch::async, [&] { return statements.import_s(file); });
    const double beside = rate();
    import.get();
    return Round{{"ours", beside}, {"reference", alone}};
  });
  auto payments = compared("reconcile.payments", "settlements/s", rounds);
  payments.bar = 0.7;
  payments.note = "single orders to a bank while 100,000 lines are imported; reference: without the import";
  payments.broken = stand.miscounted();
  return {ten_thousand, fees, growth, memory, payments.settle()};
}

std::vector<Result> statement_readers(Lab& lab) {
  auto statement = statement_of_today("SN0123456789", "EUR");
  for (int n = 0; n < 20'000; ++n) {
    const auto number = std::to_string(100'000 + n);
    statement.lines.push_back({n % 3 == 0 ? 5'000 + n : -2'000 - n, "FAC-" + number, 'B' + number,
                               "Aminata Sow " + number, "SN08SN0100152000048500" + number, "DAKRSNDA",
                               "Facture " + number});
  }
  const auto& folder = lab.options.folder;
  const std::string mt940 = folder / "lines.sta", camt = folder / "lines.xml";
  std::ofstream(mt940) << written_as(StatementFormat::mt940, statement);
  const auto mt940_lines = statement.lines.size();
  statement.lines.resize(1'000);  // aqbanking-cli takes many minutes for 20,000 entries of camt
  std::ofstream(camt) << written_as(StatementFormat::camt053, statement);
  const auto aqbanking = [&](const char* importer, const char* profile, const std::string& file) {
    return std::vector<std::string>{"/usr/bin/aqbanking-cli",
                                    "-n",
                                    "-D",
                                    folder / "aqbanking",
                                    "import",
                                    importer,
                                    profile,
                                    "-f",
                                    file,
                                    "-c",
                                    folder / "lines.ctx"};
  };
  const auto mt940js = lab.options.program_folder / "../../tools/mt940js/node_modules/mt940js";
  struct Rival {
    const char* name;
    std::filesystem::path needs;
    std::string file;
    std::vector<std::string> command;
  };
  std::vector<Result> results;
  for (const Rival& rival : std::vector<Rival>{
           {"readers.mt940.aqbanking", "/usr/bin/aqbanking-cli", mt940,
            aqbanking("--importer=swift", "--profile=SWIFT-MT940", mt940)},
           {"readers.camt.aqbanking", "/usr/bin/aqbanking-cli", camt,
            aqbanking("--importer=xml", "--profile=camt_053_001_04", camt)},
           {"readers.mt940.mt940js",
            mt940js,
            mt940,
            {"/usr/bin/node", "-e",
             "new (require(process.argv[1]).Parser)().parse(fs.readFileSync(process.argv[2], 'utf8'))",
             mt940js, mt940}}}) {
    if (!std::filesystem::exists(rival.needs)) {
      lab.say(std::string(rival.name).append(" is not measured without ").append(rival.needs));
      continue;
    }
    const auto count = rival.file == camt ? statement.lines.size() : mt940_lines;
    const auto lines = static_cast<double>(count);
    const auto rounds = lab.rounds([&] {
      return Round{{"ours", lines / run_s(lab, {lab.options.program_folder / "settlectl", "statement",
                                                "check", rival.file})},
                   {"reference", lines / run_s(lab, rival.command)}};
    });
    results.push_back(compared(rival.name, "lines/s", rounds));
    results.back().bar = 5;
    results.back().note =
        "a file of " + std::to_string(count) + " lines, from the start of each program to its end";
  }
  return results;
}

}  // namespace settled::bench
