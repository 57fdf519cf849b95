// books: cover and trial balance after one payroll to 100,000 wallets and after ten, and the journal of all.
#include "text/time.hpp"
#include "tools/bench/cases.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <csignal>

namespace settled::bench {
namespace {
void safeguard_with_statement(Stand& stand, const std::string& first, const std::string& day) {
  const auto in_mt = [](const std::string& date) {
    return date.substr(2, 2) + date.substr(5, 2) + date.substr(8);
  };
  const auto account = stand.open_account("treasury", "SAFESNDA", "XOF");
  const auto web = stand.server().web();
  put_record(stand, "records/own_account/" + account, "own_account/" + account,
             R"({"value":{"safeguarding":true}})");
  const auto statement =
      fmt::format(":20:1\n:25:SAFE\n:28C:1\n:60F:C{0}XOF7,\n:62F:C{1}XOF7,\n-\n", in_mt(first), in_mt(day));
  const auto file =
      must(web->send("POST", "/api/v1/bank-statements?account=" + account,
                     {{"X-API-Key", stand.server().api_key()}, {"Content-Type", "text/plain"}}, statement),
           201)
          .text("id");
  approve_record(stand, "statement_acceptance/" + file,
                 web->post("/api/v1/bank-statements/" + file + "/accept", R"({"reason":"bench"})"));
}

Result journal_memory(Stand& stand, const std::string& day) {
  // A new process has no freed memory in which the export could hide.
  stand.server().end(SIGTERM);
  stand.server().start();
  stand.server().take_peak_mib();
  const double before = stand.server().take_peak_mib();
  const auto began = now_us();
  const auto file =
      must(stand.server().web(std::chrono::minutes(10))->get("/api/v1/journal?from=" + day), 200);
  const auto lines = std::ranges::count(file.body, '\n');
  auto result = figure("books.journal", stand.server().take_peak_mib() - before, "MiB", 95, {});
  result.note = fmt::format("growth of resident memory from {:.0f} MiB, for {} lines of CSV in {} s", before,
                            lines, (now_us() - began) / one_second);
  if (lines < 2 * stand.count("true")) result.broken = "the journal lacks entries";
  return result.settle();
}
}  // namespace

std::vector<Result> own_books(Lab& lab) {
  const auto day = rfc3339(wall_time()).substr(0, 10),
             month_ago = rfc3339(wall_time() - 30 * one_day).substr(0, 10);
  Stand stand(lab, "books");
  open_named_wallets(lab, stand);
  safeguard_with_statement(stand, month_ago, day);
  const auto employer = stand.open_account("vostro", "PAIESNDA", "XOF");
  int month = 0;
  const auto times_after = [&](int payrolls) {
    for (int n = 0; n < payrolls; ++n)
      pay_file(stand, lab.cluster(), employer, named_payroll(++month, named_wallets));
    pay_file(stand, lab.cluster(), employer, named_payroll(++month, 5'000));  // these are not sealed
    const auto web = stand.server().web();
    return lab.rounds([&] {
      return Round{{"cover", ms_of_answer(*web, "cover?date=" + day, R"("held":"7")")},
                   {"cover-month", ms_of_answer(*web, "cover?from=" + month_ago, R"("held":"7")")},
                   {"trial-balance", ms_of_answer(*web, "trial-balance?from=" + day, R"("kind":"wallet")")}};
    });
  };
  const auto early = times_after(1), late = times_after(lab.options.quick ? 0 : 9);
  std::vector<Result> results;
  for (const std::string name : {"cover", "cover-month", "trial-balance"}) {
    results.push_back(figure("books." + name, median(column(late, name)), "ms",
                             name == "cover-month" ? 10'000 : 1'000, {}));
    results.back().note = fmt::format("{:.0f} ms with a tenth of the history", median(column(early, name)));
  }
  results.push_back(journal_memory(stand, day));
  return results;
}
}  // namespace settled::bench
