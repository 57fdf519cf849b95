// What the connectors to operators of wallets share: how a call is made, and what its failure proves.
#pragma once
#include "connectors/bank_url.hpp"
#include "connectors/connector_type.hpp"
#include "connectors/failed_call.hpp"
#include "connectors/operators/token_client.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// The settings that all connectors have.
struct OperatorLine {
  std::string name = "operator";
  std::chrono::milliseconds send_max{15'000}, inquiry_max{5'000};
  Capability capability{true, true, std::chrono::milliseconds(30'000)};
  std::function<void(const CallRecord&)> on_call;  // may be empty; called on the client's thread

  OperatorLine() = default;
  explicit OperatorLine(const ConnectorContext& context)
      : name(context.name),
        send_max(context.send_max),
        inquiry_max(context.inquiry_max),
        capability(context.capability),
        on_call(context.on_call) {}
};

/// Reads an answer of the operator, whatever its HTTP status is.
using ReadOperator = std::function<RailAnswer(const HttpResponse&)>;

/// Sends a payment. A refusal of a repeated request may be about the repeat alone. So it counts as unknown,
/// and the operator is asked.
void send_to_operator(const OperatorLine& line, const TokenClient& client, const Settlement& settlement,
                      int attempt, std::int64_t not_after, HttpRequest request, Connector::Done done,
                      ReadOperator read);
void ask_operator(const OperatorLine& line, const TokenClient& client, const Settlement& settlement,
                  HttpRequest request, Connector::Done done, ReadOperator read);

/// The operator has answered.
RailAnswer operator_says(Outcome outcome, std::string code = {}, std::string detail = {},
                         std::string bank_reference = {});
/// Nothing that we understand came from the operator. `what` follows "HTTP 503".
RailAnswer not_understood(const HttpResponse& response, std::string_view what = "without a verdict");

/// "HTTP 503 …", or why there is no answer.
std::string failure_in_words(const HttpResponse& response);
Refusal no_balance(std::string_view connector, Currency currency, const HttpResponse& response);

/// The wallet that the payment is about.
PhoneNumber wallet_of(const SettlementOrder& order);

/// How an operator writes a phone number.
enum class NumberForm : std::uint8_t {
  international,  // 233241234567
  national,       // 241234567
};
std::string_view to_string(NumberForm form);
inline constexpr std::array number_forms{NumberForm::international, NumberForm::national};
std::string written(PhoneNumber phone, NumberForm form);

/// A text for the customer's phone: at most 160 letters, digits, blanks, points and hyphens. Operators have
/// refused payments because of an apostrophe. Without a purpose it is the reference.
std::string plain_message(const Settlement& settlement);

/// The setting `url` of a connector.
template <class Own>
Setting<Own> operator_url(std::string Own::*place) {
  auto url = setting::text<Own>("url", place, "https://… (http:// in development, to this machine)");
  // An address with an @ is refused, but the table of settings is printed all the same.
  url.show = [place](const Own& own) { return shown_bank_url(own.*place); };
  return std::move(url).needed().means(
      "where the operator's API begins; its paths are put behind this address");
}
/// What is wrong with this address, a sentence each. `who` is `connector "b1"`.
std::vector<std::string> problems_of_url(const std::string& url, const std::string& who,
                                         Environment environment);
/// Adds a sentence if the value of a setting is missing, or cannot stand in a header.
void check_header_value(std::vector<std::string>& problems, const std::string& who, std::string_view setting,
                        const std::string& value);

}  // namespace settled
