// sheets: the CPU and the memory of `settlectl statement check` for a statement in CSV.
#include "postgres/child_process.hpp"
#include "tools/bench/cases.hpp"

#include <fmt/format.h>

#include <fstream>
#include <sys/resource.h>
#include <thread>

namespace settled::bench {
namespace {
std::filesystem::path sheet_with(const Lab& lab, int lines) {
  auto file = lab.options.folder / fmt::format("sheet-{}.csv", lines);
  std::ofstream out(file);
  out << "Date;Transaction ID;Bénéficiaire;Libellé;Montant;Solde;Statut;Agence\n";
  std::int64_t balance = 0;
  for (int n = 0; n < lines; ++n) {
    const int amount = n % 3 == 0 ? 5'000 + n : -2'000 - n;
    balance += amount;
    out << fmt::format("2026-11-20 10:15;T{0:09};Aminata Sow {0};Facture {0};{1};{2};Succès;Plateau\n", n,
                       amount, balance);
  }
  return file;
}

double cpu_s_of_children() {
  rusage used{};
  getrusage(RUSAGE_CHILDREN, &used);
  return static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
         static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
}

struct SheetCost {
  double cpu_s = 0, peak_mib = 0;
};

SheetCost cost_of_checking(const Lab& lab, const std::filesystem::path& file) {
  const auto log = lab.options.folder / "sheets.log";
  const double before = cpu_s_of_children();
  const pid_t child =
      spawn_child({.command = {lab.options.program_folder / "settlectl", "statement", "check", file},
                   .environment = {},
                   .log = log});
  SheetCost cost;
  auto status = child_ended(child);
  for (; !status; status = child_ended(child)) {
    cost.peak_mib = std::max(cost.peak_mib, take_peak_mib_of(child));
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  if (*status != 0) throw std::runtime_error("settlectl " + describe_end(*status) + ": see " + log.string());
  cost.cpu_s = cpu_s_of_children() - before;
  return cost;
}
}  // namespace

std::vector<Result> statement_sheets(Lab& lab) {
  const auto large = sheet_with(lab, 200'000), small = sheet_with(lab, 20'000);
  const auto rounds = lab.rounds([&] {
    const SheetCost cost = cost_of_checking(lab, large);
    return Round{
        {"ours", cost.cpu_s}, {"memory", cost.peak_mib}, {"reference", cost_of_checking(lab, small).cpu_s}};
  });
  auto memory = figure("sheets.memory", median(column(rounds, "memory")), "MiB", 57, std::nullopt);
  memory.note = "the peak of resident memory for 200,000 lines; the bar is 60 MB";
  return {at_most(compared("sheets.growth", "s of CPU", rounds), 12, "200,000 lines; reference: 20,000"),
          memory};
}

}  // namespace settled::bench
