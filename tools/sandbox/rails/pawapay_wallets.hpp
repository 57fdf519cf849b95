// Our wallets at the sandbox's pawaPay, one for each country, with their fees and statements.
#pragma once
#include "tools/sandbox/bank.hpp"
#include "tools/sandbox/http_server.hpp"

#include <array>

namespace settled::sandbox {

struct CountryWallet {
  const char *country, *code, *currency;
};
inline constexpr auto country_wallets = std::to_array<CountryWallet>({{"BEN", "PAWA-BJ", "XOF"},
                                                                      {"BFA", "PAWA-BF", "XOF"},
                                                                      {"CIV", "PAWA-CI", "XOF"},
                                                                      {"GHA", "PAWA-GH", "GHS"},
                                                                      {"SEN", "PAWA-SN", "XOF"}});

class PawaPayWallets {
 public:
  explicit PawaPayWallets(const Bank& bank) : bank_(bank) {}

  Answer balances() const;
  Answer order_statement(const Request& request);
  /// A statement is not ready at the first question. `origin` is the sandbox's own address.
  Answer show_statement(const Request& request, const std::string& origin);
  Answer download(const Request& request) const;

 private:
  struct Statement {
    std::string file;
    bool is_ready = false;
  };

  const Bank& bank_;
  std::map<std::string, Statement> statements_;
};

}  // namespace settled::sandbox
