// names: Find by name, and the sums of a month, after ten payrolls to 100,000 named wallets.
#include "text/encoding/hex.hpp"
#include "tools/bench/cases.hpp"

#include <fmt/format.h>
#include <pqxx/pqxx>

#include <csignal>

namespace settled::bench {

/// 100 first names and 1,000 family names. Each name has an accent, which costs more to compare.
void open_named_wallets(Lab& lab, Stand& stand) {
  stand.server().end(SIGTERM);
  pqxx::connection db(lab.cluster().owner_url(stand.database()));
  pqxx::nontransaction(db).exec_params(R"(
    insert into accounts(id, kind, msisdn, currency, name, owner)
    select ('00000000-0008-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid, 'wallet', 221770000000 + n, 'XOF',
           format('Aïcha%s Koné%s', n % 100, n / 100), 'shop-' || n % 50
    from generate_series(0, $1::int - 1) n)",
                                       named_wallets);
  stand.server().start();
}

std::string named_payroll(int month, int count) {
  std::string text = "msisdn,amount,name\n";
  for (int n = 0; n < count; ++n)
    text += fmt::format("+22177{:07},{},Aïcha{} Koné{}\n", n, 1'000 + month, n % 100, n / 100);
  return text;
}

double ms_of_answer(tools::Web& web, const std::string& path, std::string_view expected) {
  const auto began = now_us();
  const auto answer = web.get("/api/v1/" + path);
  if (answer.body.find(expected) == std::string::npos) throw std::runtime_error(path + ": " + answer.body);
  return static_cast<double>(now_us() - began) / 1e3;
}

std::vector<Result> find_by_name(Lab& lab) {
  Stand stand(lab, "names");
  open_named_wallets(lab, stand);
  const auto employer = stand.open_account("vostro", "PAIESNDA", "XOF");
  for (int month = 1; month <= (lab.options.quick ? 1 : 10); ++month)
    pay_file(stand, lab.cluster(), employer, named_payroll(month, named_wallets));
  pay_file(stand, lab.cluster(), employer, named_payroll(0, 5'000));  // these are not sealed

  const auto web = stand.server().web();
  const auto ms_for = [&](const std::string& path, std::string_view expected) {
    return ms_of_answer(*web, path, expected);
  };
  const auto rounds = lab.rounds([&] {
    return Round{{"whole", ms_for("find?text=" + percent_encoded("kone777 aicha7"), "→ Aïcha7 Koné777")},
                 {"frequent", ms_for("find?text=aicha7", "→ Aïcha7 ")},
                 {"absent", ms_for("find?text=nobody", R"("data":[],"next_cursor":null,"more":false)")},
                 {"number", ms_for("find?text=770077707", "Aïcha7 Koné777")},
                 {"month", ms_for("volumes?by=participant", "shop-7")}};
  });
  const auto broken = stand.miscounted();
  std::vector<Result> results;
  for (const auto& [name, first] : rounds.front()) {
    results.push_back(
        figure("names." + name, median(column(rounds, name)), "ms", name == "month" ? 2'000 : 250, {}));
    results.back().broken = broken;
    results.back().settle();
  }
  return results;
}
}  // namespace settled::bench
