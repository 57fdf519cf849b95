// bulk: a file of payments to wallets of the ledger, against the same number of orders in batches.
// files: the check of such a file, as a workbook and as CSV.
#include "domain/ids.hpp"
#include "formats/sheets/workbook.hpp"
#include "tools/bench/cases.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <stdexcept>

namespace settled::bench {
namespace {
constexpr int wallets = 1'000;
constexpr int rows = 100'000;

std::string phone(int i) { return std::to_string(221'770'000'000 + i % wallets); }

struct SavedPayroll {
  std::string csv, xlsx;
};
/// Each row has its own name and reference, as in a real payroll.
SavedPayroll saved_payroll(int count) {
  constexpr auto number = SheetCell::Kind::number;
  std::vector<std::vector<SheetCell>> table{{{"Matricule"}, {"Nom"}, {"Téléphone"}, {"Montant"}, {"Motif"}}};
  for (int i = 0; i < count; ++i)
    table.push_back({{"M-" + std::to_string(i)},
                     {"Aïssatou Diallo " + std::to_string(i)},
                     {'+' + phone(i)},
                     {std::to_string(50'000 + i), number},
                     {"Salaire"}});
  SavedPayroll saved{.csv = {}, .xlsx = write_workbook("Paie", table)};
  for (const auto& row : table)
    for (const SheetCell& cell : row) saved.csv += cell.text + (&cell == &row.back() ? '\n' : ';');
  return saved;
}

/// Seconds from the upload to the checked job.
double check_s(Stand& stand, const std::string& account, const std::string& file, int count) {
  const auto begun = now_us();
  const auto job = must(stand.server().web()->post("/api/v1/bulk?account=" + account, file), 202);
  const auto took = static_cast<double>(now_us() - begun) / 1e6;
  if (job.text("payments") != std::to_string(count))
    throw std::runtime_error("rows were not read: " + job.body);
  return took;
}
}  // namespace

std::string file_of(int number) {
  std::string text = "msisdn,amount,reference,purpose\n";
  text.reserve(static_cast<std::size_t>(rows) * 50);
  for (int i = 0; i < rows; ++i)
    text += (i % 33 == 7 ? "77" : phone(i)) + ',' + std::to_string(1'000 * number + 1 + i % 997) + ",SAL-" +
            std::to_string(i) + ",Salaire\n";
  return text;
}

std::string open_payroll_accounts(Stand& stand) {
  for (int i = 0; i < wallets; ++i) stand.open_account("wallet", phone(i), "XOF");
  return stand.open_account("vostro", "PAIESNDA", "XOF");
}

PaidFile pay_file(Stand& stand, Cluster& cluster, const std::string& account, const std::string& text) {
  PaidFile out;
  const auto web = stand.server().web();
  const auto before = stand.server().resident_bytes();
  const auto begun = now_us();
  const auto job = must(web->post("/api/v1/bulk?account=" + account, text), 202);
  out.checked_s = static_cast<double>(now_us() - begun) / 1e6;
  out.payments = job.json()["payments"].get<std::int64_t>();
  const double cpu = stand.server().cpu_s() + cluster.cpu_s();
  const auto path = "/api/v1/bulk/" + job.text("id");
  must(web->post(path + "/approve", R"({"digest":")" + job.text("digest") + "\"}"), 200);
  auto most = before;
  while (web->get(path).text("state") != "DONE") {
    if (now_us() - begun > 600'000'000) throw std::runtime_error("the file is not paid after ten minutes");
    most = std::max(most, stand.server().resident_bytes());
    sleep_ms(200);
  }
  out.cpu_us = (stand.server().cpu_s() + cluster.cpu_s() - cpu) * 1e6 / static_cast<double>(out.payments);
  out.grown_mib = static_cast<double>(most - before) / 1'048'576;
  const auto id = BulkId::from(job.text("id"));
  const auto took_us =
      cluster.count(stand.database(),
                    "select (extract(epoch from max(finalized_at) - min(created_at)) * 1000000)::bigint from "
                    "settlement_transactions where job = '" +
                        to_string(id.value().uuid) + "'");
  out.per_s =
      static_cast<double>(out.payments) * 1e6 / static_cast<double>(std::max<std::int64_t>(1, took_us));
  stand.acknowledged += static_cast<std::uint64_t>(out.payments);
  return out;
}

std::vector<Result> files(Lab& lab) {
  Stand stand(lab, "files");
  const auto account = open_payroll_accounts(stand);
  constexpr int few = 25'000, many = 250'000;
  const auto usual = saved_payroll(rows), small = saved_payroll(few), large = saved_payroll(many);
  stand.server().take_peak_mib();
  // First, because the allocator keeps what a check has used.
  const auto before_mib = stand.server().take_peak_mib();
  check_s(stand, account, usual.xlsx, rows);
  auto memory = figure("files.memory", stand.server().take_peak_mib() - before_mib, "MiB", 50, 20);
  memory.note = "the peak of resident memory while a workbook of 100,000 rows is checked, above that before";
  const auto rounds = lab.rounds([&] {
    Round round;
    round["csv"] = check_s(stand, account, usual.csv, rows);
    round["xlsx"] = check_s(stand, account, usual.xlsx, rows);
    round["small"] = check_s(stand, account, small.xlsx, few);
    round["large"] = check_s(stand, account, large.xlsx, many);
    return round;
  });
  return {at_most(compared("files.xlsx", "s", rounds, "xlsx", "csv"), 2,
                  "100,000 rows; reference: the same as CSV"),
          at_most(compared("files.growth", "s", rounds, "large", "small"), 12,
                  "a workbook of 250,000 rows; reference: 25,000"),
          memory};
}

std::vector<Result> bulk(Lab& lab) {
  Stand stand(lab, "bulk");
  const auto account = open_payroll_accounts(stand);
  auto orders = stand.orders();
  int number = 0;
  const auto rounds = lab.rounds([&] {
    Round round;
    round["reference"] = stand.drive(stand.load(4, 2 * lab.options.seconds), orders, 1000).completed_per_s;
    const auto paid = pay_file(stand, lab.cluster(), account, file_of(++number));
    round["ours"] = paid.per_s;
    round["cpu_us"] = paid.cpu_us;
    round["check_s"] = paid.checked_s;
    round["grown_mib"] = paid.grown_mib;
    return round;
  });
  auto result = compared("bulk", "payments/s", rounds);
  result.bar = 0.5;
  result.goal = 1;
  result.broken = stand.faults();
  result.note = "a file of 100,000 rows to wallets here; reference: http-batch";
  std::vector<Result> results{result.settle(),
                              figure("bulk.check", median(column(rounds, "check_s")), "s", 2, 1),
                              figure("bulk.memory", median(column(rounds, "grown_mib")), "MiB", 50, 20)};
  results[1].note = "from the upload to the answer with all errors";
  results[2].note = "more resident memory while it is checked and paid";
  return results;
}

}  // namespace settled::bench
