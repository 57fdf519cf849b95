// The operators of wallets that the sandbox plays, each behind a path of its own: /mtn (MTN MoMo), /at (AT
// Money), /telecel (Telecel Cash), /pawapay and /pi-spi. They share the log, the accounts and the fault
// scripts with the bank.
#pragma once
#include "tools/sandbox/teller.hpp"

#include <chrono>
#include <map>
#include <string>
#include <string_view>

namespace settled {
struct JsonValue;
}

namespace settled::sandbox {

struct OperatorAccess {
  std::string user, key;  // of every operator and product
  std::chrono::milliseconds answer_delay{0};
  std::chrono::seconds token_lasts{3'600};
  bool is_tls = false;
};

// REQUIRES, for each: `server`, `bank` and `faults` live as long as the server runs.
void add_mtn_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access);
void add_at_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access);
void add_telecel_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access);
void add_pawapay_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access);
void add_pi_spi_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access);

/// The body of MTN's call-back, which is also that of its answer to a question.
std::string momo_json(const Payment& payment);

/// The access tokens for one service of an operator. A restart forgets them.
class Tokens {
 public:
  explicit Tokens(std::chrono::seconds lasts) : lasts_(lasts) {}
  std::string issue();
  /// Looks at the header "Authorization: Bearer …".
  bool accepts(const Request& request) const;
  std::chrono::seconds lasts() const { return lasts_; }

 private:
  std::chrono::seconds lasts_;
  std::map<std::string, std::chrono::steady_clock::time_point, std::less<>> ends_;  // by token
};

/// The text or the number at "payer.partyId"; empty if there is none.
std::string text_at(const JsonValue& object, std::string_view path);
/// An order from or to a wallet at this operator. Nothing: the amount or the currency is wrong.
std::optional<Order> wallet_order(std::string_view brand, std::string reference, std::string phone,
                                  bool collects, const std::string& amount, const std::string& currency);
inline constexpr std::int64_t operator_balance_at_first = 1'000'000'000;  // in minor units
/// What our account at the operator has, as decimal text.
std::string money_at(const Bank& bank, const std::string& operator_code, Currency currency);

}  // namespace settled::sandbox
