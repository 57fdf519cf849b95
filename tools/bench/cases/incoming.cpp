// incoming: the bench plays the SDK, and the sandbox its hub.
#include "tools/bench/cases.hpp"

#include <fmt/format.h>

#include <fstream>

namespace settled::bench {
std::vector<Result> incoming(Lab& lab) {
  const auto &programs = lab.options.program_folder, &folder = lab.options.folder;
  const Bank bank(programs, folder / "bank-two-phase", {"--response-delay-ms", "50"}),
      hub(programs, folder / "hub-incoming");
  const std::string token(32, 't'), in_flight = "[settlement]\nmax_in_flight = 20000\n";
  std::ofstream(folder / "inbound.token") << token;
  std::filesystem::permissions(folder / "inbound.token", std::filesystem::perms::owner_read);
  Stand calls(lab, "calls", bank.connector("bank", 1'000) + in_flight);
  const int port = tools::free_port();
  Stand stand(lab, "incoming",
              fmt::format(R"([[connector]]
name = "scheme"
type = "mojaloop_sdk"
url = "{}/sdk"
inbound_token = "file:{}/inbound.token"
in_flight_max = 1000
[server]
inbound_port = {}
{})",
                          hub.url(), folder.string(), port, in_flight));
  stand.open_account("nostro", "MOJA-CI", "XOF");
  for (int n = 0; n < 100; ++n) stand.open_account("wallet", fmt::format("+22507010203{:02}", n), "XOF");
  RequestText transfer(
      "", '/' + token + "/transfers",
      R"({"transferId":"cccccccc-####-4###-8###-############","amount":"1###","currency":"XOF","from":{"idType":"MSISDN",)"
      R"("idValue":"22505########","displayName":"Ali Kone"},"to":{"idType":"MSISDN","idValue":"22507010203##"}})");
  auto orders = calls.orders();
  const int connections = calls.best_connections();
  const double seconds = std::max(20.0, lab.options.seconds);
  auto rate = compared("incoming", "transfers/s", lab.rounds([&] {
    return Round{
        {"reference", calls.drive(calls.load(connections, seconds), orders).completed_per_s},
        {"ours", stand.drive({.port = port, .connections = 256, .seconds = seconds}, orders, transfer)
                     .completed_per_s}};
  }));
  rate.bar = 0.5;
  rate.note =
      "POST /transfers, our question to the hub, and the credit; without parties, quotes and notices. "
      "Reference: two-phase";
  rate.broken = stand.miscounted();
  return {rate.settle()};
}

}  // namespace settled::bench
