#include "connectors/pawapay/statements.hpp"

#include "connectors/pawapay/providers.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <future>
#include <sstream>
#include <thread>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// pawaPay's journal is so far behind at most, and no statement takes longer to make.
constexpr Micros lag_max = one_hour;

/// pawaPay does not say whether a period includes its end. So we ask up to midnight, and leave out the lines
/// of that instant.
std::string without_lines_of(const std::string& day, const std::string& file) {
  std::string kept;
  std::istringstream lines(file);
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with(day) && !line.starts_with('"' + day)) kept.append(line).append(1, '\n');
  return kept;
}
}  // namespace

PawaPayStatements::Wallets PawaPayStatements::wallets_of(const std::string& operator_code,
                                                         Currency currency) const {
  Wallets wallets{
      client_.await({.url = settings_.base_url + "/v2/wallet-balances", .total_max = line_.inquiry_max}), {}};
  if (auto all = OperatorAnswer(wallets.response.body).list("balances");
      all && wallets.response.status == 200)
    wallets.found = std::move(*all);
  std::erase_if(wallets.found, [&](const OperatorAnswer& one) {
    return one.at("country") != pawapay_country_of(operator_code) || one.at("currency") != currency.code();
  });
  return wallets;
}

Result<std::string> PawaPayStatements::statement_of(const Account& account, const std::string& day) {
  const Date first = date_from(day).value(), next = first + std::chrono::days(1);
  if (wall_time() < micros(next.time_since_epoch()) + lag_max)
    return Refusal{Errc::overloaded, "", say_reconciliation("statement_day_open", line_.name, day),
                   say_reconciliation("again_or_file")};
  const Refusal none{Errc::not_found, "/date", say_reconciliation("bank_has_no_statement", line_.name),
                     say_reconciliation("day_with_entries")};

  const std::lock_guard lock(mutex_);
  const std::pair key(account.id, day);
  if (!ordered_.contains(key)) {
    auto id = order(account, first);
    if (!id) return id;
    ordered_[key] = {std::move(*id), wall_time()};
  }
  const Ordered ordered = ordered_.at(key);
  if (ordered.is_empty) return none;
  auto address = await_address(ordered.id);
  if (address && address->empty() && wall_time() < ordered.at + lag_max)
    return Refusal{Errc::overloaded, "", say_reconciliation("statement_being_made", line_.name),
                   say_reconciliation("again_or_file")};
  ordered_.erase(key);
  if (!address) return address;
  auto file = address->empty() ? failure("PROCESSING") : download(*address);
  if (!file) return file;
  auto lines = without_lines_of(to_string(next), *file);
  if (trimmed(lines).find('\n') != std::string_view::npos) return lines;
  ordered_[key].is_empty = true;
  return none;
}

Result<std::string> PawaPayStatements::order(const Account& account, Date day) const {
  const auto [answer, wallets] = wallets_of(account.bank, account.currency);
  if (wallets.empty()) return failure(answer.status == 200 ? "WALLET_NOT_FOUND" : failure_in_words(answer));
  if (wallets.size() > 1)
    return Refusal{Errc::peer_unavailable, "",
                   say_reconciliation("several_wallets", line_.name, account.bank),
                   say_reconciliation("one_wallet_for_country")};
  const auto wallet = JsonObject{}
                          .text("country", pawapay_country_of(account.bank))
                          .text("currency", account.currency.code())
                          .text_if_given("provider", wallets.front().at("provider"))
                          .done();
  const auto response =
      client_.await({.method = "POST",
                     .url = settings_.base_url + "/v2/statements",
                     .headers = {"Content-Type: application/json"},
                     .body = JsonObject{}
                                 .raw("wallet", wallet)
                                 .text("callbackUrl", settings_.statement_callback_url)
                                 .text("startDate", to_string(day) + "T00:00:00")
                                 .text("endDate", to_string(day + std::chrono::days(1)) + "T00:00:00")
                                 .flag("compressed", false)
                                 .done(),
                     .total_max = line_.send_max});
  auto id = OperatorAnswer(response.body).at("statementId");
  if (response.status != 200 || id.empty()) return failure(failure_in_words(response));
  return id;
}

Result<std::string> PawaPayStatements::await_address(const std::string& id) const {
  for (auto pause = 200ms; pause < 5s; pause *= 2) {
    std::this_thread::sleep_for(pause);
    const auto response = client_.await({.url = settings_.base_url + "/v2/statements/" + percent_encoded(id),
                                         .total_max = line_.inquiry_max});
    const auto state = OperatorAnswer(response.body).at("data.status");
    if (response.status != 200 || state.empty() || state == "FAILED")
      return failure(failure_in_words(response));
    if (state != "COMPLETED") continue;
    // A signed address is longer than what OperatorAnswer gives.
    const auto whole = json_value_from(response.body).value();
    const JsonValue* address = whole.member("data")->member("downloadUrl");
    return address && !address->text.empty() ? Result<std::string>(address->text) : failure("no downloadUrl");
  }
  return std::string();
}

// The file is at another host, which must not get our token.
Result<std::string> PawaPayStatements::download(const std::string& address) const {
  constexpr std::size_t file_bytes_max = 256U << 20U;
  const auto answered = std::make_shared<std::promise<HttpResponse>>();
  http_.perform({.url = address, .total_max = 2min, .answer_bytes_max = file_bytes_max},
                [answered](HttpResponse got) { answered->set_value(std::move(got)); });
  HttpResponse response = answered->get_future().get();
  if (response.status != 200) return failure(failure_in_words(response));
  return std::move(response.body);
}

Refusal PawaPayStatements::failure(const std::string& how) const {
  return {Errc::peer_unavailable, "", say_reconciliation("bank_gave_no_statement", line_.name, how),
          say_reconciliation("again_or_file")};
}

}  // namespace settled
