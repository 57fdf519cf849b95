// The two calls about statements (docs/reference/connectors.md).
#include "connectors/rest_bank/bank_answer.hpp"
#include "connectors/rest_bank/rest_bank_line.hpp"
#include "security/hmac.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/encoding/hex.hpp"

#include <future>

namespace settled {
namespace {
constexpr std::chrono::seconds statement_wait_max{30};
constexpr std::size_t statement_bytes_max = 128U << 20U;

std::string transactions_path(const std::string& id) {
  return "/statements/" + percent_encoded(id) + "/transactions";
}

Refusal bank_has_failed(const std::string& connector, const std::string& how) {
  return {Errc::peer_unavailable, "", say_reconciliation("bank_gave_no_statement", connector, how),
          say_reconciliation("again_or_file")};
}
}  // namespace

Result<std::string> RestBank::ask_for_statement(const std::string& path, HttpRequest request) const {
  request.answer_bytes_max = statement_bytes_max;
  request.total_max = statement_wait_max;
  const auto answered = std::make_shared<std::promise<HttpResponse>>();
  line_->perform(
      line_->signed_call({"statement", {}, 0, std::move(request)}, path, random_hex(16)),
      [answered](const HttpResponse& got) {
        answered->set_value(got);
        if (got.kind != HttpResponse::Kind::answered) return RailAnswer{.code = got.code};
        if (got.status / 100 == 2) return RailAnswer{.outcome = Outcome::completed};
        return RailAnswer{.outcome = got.status == 404 ? Outcome::not_found : Outcome::unknown,
                          .code = "http_" + std::to_string(got.status)};
      },
      [](const RailAnswer&) {});
  HttpResponse response = answered->get_future().get();
  if (response.kind != HttpResponse::Kind::answered)
    return bank_has_failed(line_->settings.name, response.code);
  if (response.status == 200 || response.status == 201) return std::move(response.body);
  const auto said = BankAnswer::read(response.body).value_or(BankAnswer{});
  if (response.status == 404 && said.code == "not_found")
    return Refusal{Errc::not_found, "/date",
                   say_reconciliation("bank_has_no_statement", line_->settings.name),
                   say_reconciliation("day_and_number")};
  return bank_has_failed(line_->settings.name, "HTTP " + std::to_string(response.status) +
                                                   (said.detail.empty() ? "" : ": " + said.detail));
}

Result<std::string> RestBank::statement_of(const Account& account, const std::string& day) {
  const auto path = transactions_path(day) + "?account=" + percent_encoded(account.external_id) +
                    "&currency=" + std::string(account.currency.code());
  return ask_for_statement(path);
}

Result<std::string> RestBank::read_for_us(const std::string& file) {
  const auto stored = ask_for_statement(
      "/statements/upload",
      {.method = "POST", .headers = {"Content-Type: application/octet-stream"}, .body = file});
  if (!stored) return stored.refusal();
  const auto id = BankAnswer::read(*stored).value_or(BankAnswer{}).id;
  if (id.empty()) return bank_has_failed(line_->settings.name, "unreadable_answer");
  return ask_for_statement(transactions_path(id));
}
}  // namespace settled
