#include "tools/sandbox/rails/pawapay_wallets.hpp"

#include "security/hmac.hpp"
#include "text/json/json_text.hpp"
#include "text/json/json_value.hpp"
#include "tools/sandbox/operators.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled::sandbox {
namespace {
/// Amounts are in hundredths, because a fee may be a fraction of a franc.
struct JournalLine {
  const Payment* payment;
  const char* type;
  std::int64_t amount, balance;
};

std::string in_decimals(std::int64_t hundredths) {
  return fmt::format("{}{}.{:02}", hundredths < 0 ? "-" : "", std::abs(hundredths) / 100,
                     std::abs(hundredths) % 100);
}

/// Each payment costs 1 %, and a collection 1 % more for its provider.
class Journal {
 public:
  Journal(const Bank& bank, const CountryWallet& wallet)
      : payments_(bank.executed([&](const Payment& one) { return one.creditor_bank == wallet.code; })) {
    const std::int64_t scale = currency_from(wallet.currency)->exponent() == 0 ? 100 : 1;
    balance = operator_balance_at_first * scale;
    for (const Payment& one : payments_) {
      const auto change = -one.amount.minor * scale, fee = std::abs(change) / 100;
      add(one, change > 0 ? "Deposit" : "Payout", change);
      add(one, change > 0 ? "Deposit PawaPay fees" : "Payout PawaPay fees", -fee);
      if (change > 0) add(one, "Deposit pass through fees", -fee);
    }
  }

  std::int64_t balance = 0;
  std::vector<JournalLine> lines;

 private:
  void add(const Payment& payment, const char* type, std::int64_t amount) {
    balance += amount;
    lines.push_back({&payment, type, amount, balance});
  }

  const std::vector<Payment> payments_;
};

Answer rejected(const char* code) {
  return {400, JsonObject{}
                   .text("status", "REJECTED")
                   .raw("failureReason", JsonObject{}.text("failureCode", code).done())
                   .done()};
}
}  // namespace

Answer PawaPayWallets::balances() const {
  const auto shown = [&](const CountryWallet& one) {
    return JsonObject{}
        .text("country", one.country)
        .text("currency", one.currency)
        .text("balance", in_decimals(std::max<std::int64_t>(0, Journal(bank_, one).balance)))
        .text("provider", "")
        .done();
  };
  return {200, JsonObject{}.raw("balances", json_array(country_wallets, shown)).done()};
}

Answer PawaPayWallets::order_statement(const Request& request) {
  const auto body = json_value_from(request.body).value_or(JsonValue{});
  const auto* wallet =
      std::ranges::find(country_wallets, text_at(body, "wallet.country"), &CountryWallet::country);
  const auto from = time_from(text_at(body, "startDate") + 'Z'),
             to = time_from(text_at(body, "endDate") + 'Z');
  if (wallet == country_wallets.end()) return rejected("WALLET_NOT_FOUND");
  if (!from || !to || *to - *from > 31 * one_day) return rejected("INVALID_DATE_RANGE");
  if (!text_at(body, "callbackUrl").starts_with("https://")) return rejected("INVALID_CALLBACK_URL");
  std::string file = "Creation date,MSISDN,Transaction ID,Amount,MNO,Type,Balance,Reason,Metadata\n";
  const Journal journal(bank_, *wallet);
  // The newest line comes first.
  for (auto line = journal.lines.rbegin(); line != journal.lines.rend(); ++line)
    if (const Payment& payment = *line->payment; payment.executed_at >= *from && payment.executed_at <= *to) {
      const auto time = rfc3339(payment.executed_at);
      file += fmt::format("{} {},{},{},{},{},{},{},,\"{}, by API\"\n", time.substr(0, 10), time.substr(11, 8),
                          payment.wallet, payment.id, in_decimals(line->amount), wallet->country, line->type,
                          in_decimals(line->balance), payment.reference);
    }
  const auto id = random_hex(16);
  statements_[id] = {std::move(file)};
  return {200, JsonObject{}.text("status", "ACCEPTED").text("statementId", id).done()};
}

Answer PawaPayWallets::show_statement(const Request& request, const std::string& origin) {
  const auto found = statements_.find(request.id);
  if (found == statements_.end()) return {200, R"({"status":"NOT_FOUND"})"};
  JsonObject data;
  if (std::exchange(found->second.is_ready, true))
    data.text("status", "COMPLETED").text("downloadUrl", origin + "/pawapay/downloads/" + request.id);
  else
    data.text("status", "PROCESSING");
  return {200, JsonObject{}.text("status", "FOUND").raw("data", data.done()).done()};
}

// A storage service refuses a signed address that comes with a token.
Answer PawaPayWallets::download(const Request& request) const {
  const auto found = statements_.find(request.id);
  if (found == statements_.end() || !request.header("authorization").empty())
    return problem(403, "forbidden");
  return {200, found->second.file, "text/csv"};
}

}  // namespace settled::sandbox
