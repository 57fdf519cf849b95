#include "connectors/mojaloop_sdk/sdk_answer.hpp"

#include "text/encoding/utf8.hpp"

#include <simdjson.h>

#include <algorithm>
#include <array>

namespace settled {
namespace {
using simdjson::dom::element;

constexpr std::size_t longest = 1'000;

/// A text or a whole number; empty if it is anything else.
std::string at(const element& root, const std::string& pointer) {
  const auto found = root.at_pointer(pointer);
  if (std::string_view text; !found.get(text))
    return text.size() <= longest ? std::string(text) : std::string();
  if (std::int64_t number = 0; !found.get(number)) return std::to_string(number);
  return {};
}

/// Outbound API v2 wraps what came from the scheme into `body` and `headers`, v1 does not.
std::string wrapped(const element& root, const std::string& object, const std::string& member) {
  auto text = at(root, object + "/body" + member);
  return text.empty() ? at(root, object + member) : text;
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// For events, which are kept for ever: no phone numbers, no line feeds.
std::string one_line(std::string_view text) {
  constexpr std::size_t most = 300, number_length = 8;
  std::string out;
  for (std::size_t i = 0; i < text.size() && out.size() < most;) {
    const auto end = std::find_if_not(text.begin() + static_cast<std::ptrdiff_t>(i), text.end(), is_digit);
    const auto digits = static_cast<std::size_t>(end - text.begin()) - i;
    if (digits >= number_length) {
      out += "***";
      i += digits;
      continue;
    }
    const auto size = std::max<std::size_t>(1, utf8_length(text, i));
    const bool blank = static_cast<unsigned char>(text[i]) <= ' ' || text[i] == '\x7f';
    if (!blank)
      out += text.substr(i, size);
    else if (!out.empty() && out.back() != ' ')
      out += ' ';
    i += size;
  }
  return out;
}

/// It stands in the path of later requests.
bool good_id(std::string_view id) {
  return id.size() <= 64 && std::all_of(id.begin(), id.end(), [](char c) {
           return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-';
         });
}

RailAnswer sdk_says(Outcome outcome, const SdkAnswer& said, std::string code, std::string detail) {
  return {outcome, said.id, std::move(code), std::move(detail), Reached::bank};
}

/// Codes of the scheme that mean: this payee cannot be paid here, but perhaps over another operator.
bool elsewhere(std::string_view code) {
  // No such house; no such payee; the payee's house did not answer until the transfer expired.
  constexpr auto codes = std::to_array<std::string_view>({"3201", "3203", "3204", "3303"});
  return std::find(codes.begin(), codes.end(), code) != codes.end();
}

/// The error is about our house or our SDK, and not about this transfer.
bool refuses_our_house(const SdkAnswer& said) {
  // Our version of the API; our signature; the scheme does not know our house; its gateway refuses our SDK.
  constexpr auto codes = std::to_array<std::string_view>({"3001", "3105", "3202", "401", "403"});
  const auto says = [&](std::string_view words) { return said.message.find(words) != std::string::npos; };
  // The SDK may have the status of the gateway only in its sentence.
  return std::find(codes.begin(), codes.end(), said.code) != codes.end() || says("status code 401") ||
         says("status code 403");
}

bool scheme_code(std::string_view code) {
  return code.size() == 4 && std::all_of(code.begin(), code.end(), is_digit);
}

std::string error_code(const SdkAnswer& said, const HttpResponse& response) {
  return said.code.empty() ? "http_" + std::to_string(response.status) : said.code;
}

/// "1500.00" and "1500" are the same.
std::optional<std::int64_t> minor_of(std::string amount, Currency currency) {
  if (amount.find('.') != std::string::npos) {
    amount.erase(amount.find_last_not_of('0') + 1);
    if (amount.ends_with('.')) amount.pop_back();
  }
  const auto minor = parse_amount(amount, currency);
  return minor ? std::optional(*minor) : std::nullopt;
}
}  // namespace

std::optional<SdkAnswer> SdkAnswer::read(std::string_view body) {
  thread_local simdjson::dom::parser parser;
  element root;
  simdjson::dom::object object;
  if (parser.parse(body.data(), body.size()).get(root) || root.get(object)) return std::nullopt;
  // An error has the transfer in a member of its own.
  const bool failed = !root.at_pointer("/transferState").get(object);
  const std::string transfer = failed ? "/transferState" : "";
  const std::string fulfil = transfer + "/fulfil", quote = transfer + "/quoteResponse";
  const std::string error = "/transferState/lastError/mojaloopError/errorInformation";
  SdkAnswer said;
  if (auto id = at(root, transfer + "/transferId"); good_id(id)) said.id = std::move(id);
  said.state = at(root, transfer + "/currentState");
  said.transfer_state = wrapped(root, fulfil, "/transferState");
  // An error may still have the answer to an earlier question. Only "paid" cannot have changed since.
  if (failed && !said.paid()) said.transfer_state.clear();
  if (!failed) said.cause = one_line(wrapped(root, fulfil, "/extensionList/extension/0/value"));
  said.code = at(root, error + "/errorCode");
  if (said.code.empty()) said.code = one_line(at(root, "/statusCode"));
  said.message = at(root, error + "/errorDescription");
  said.message = one_line(said.message.empty() ? at(root, "/message") : said.message);
  for (const char* part : {"/to/firstName", "/to/middleName", "/to/lastName"})
    if (const auto name = at(root, part); !name.empty())
      said.payee.append(said.payee.empty() ? "" : " ").append(name);
  if (said.payee.empty()) said.payee = at(root, "/to/displayName");
  said.payee = one_line(said.payee);
  said.quoted = !root.at_pointer(quote).get(object);
  said.amount = wrapped(root, quote, "/transferAmount/amount");
  said.currency = wrapped(root, quote, "/transferAmount/currency");
  said.received = wrapped(root, quote, "/payeeReceiveAmount/amount");
  said.received_in = wrapped(root, quote, "/payeeReceiveAmount/currency");
  said.fee = wrapped(root, quote, "/payeeFspFee/amount");
  said.commission = wrapped(root, quote, "/payeeFspCommission/amount");
  said.expires = wrapped(root, quote, "/expiration");
  return said;
}

RailAnswer verdict_of(const SdkAnswer& said, const HttpResponse& response) {
  const auto& state = said.transfer_state;
  if (said.paid()) return sdk_says(Outcome::completed, said, "", "");
  if (response.status == 200 && (state == "RESERVED" || state == "RECEIVED"))
    return sdk_says(Outcome::accepted, said, "", "");
  if (response.status == 200 && state == "ABORTED") {
    const auto colon = said.cause.find(": ");
    const bool coded =
        colon != std::string::npos && scheme_code(std::string_view(said.cause).substr(0, colon));
    auto answer =
        coded ? sdk_says(Outcome::rejected, said, said.cause.substr(0, colon), said.cause.substr(colon + 2))
              : sdk_says(Outcome::rejected, said, "ABORTED", said.cause);
    answer.try_elsewhere = elsewhere(answer.code);
    return answer;
  }
  auto answer = sdk_says(Outcome::unknown, said, error_code(said, response),
                         said.message.empty() ? "the SDK gave no state of the transfer" : said.message);
  // Without a word of the scheme, it is the silence that opens the circuit breaker.
  if (!scheme_code(answer.code) || answer.code[0] < '3') answer.reached = Reached::perhaps;
  answer.about_us = refuses_our_house(said);
  return answer;
}

RailAnswer refusal_of(const SdkAnswer& said, const HttpResponse& response) {
  const auto code = error_code(said, response);
  if (refuses_our_house(said)) {
    auto answer = sdk_says(Outcome::not_sent, {}, code,
                           "the scheme does not accept our house (" + said.message +
                               "). Check the SDK's DFSP_ID, keys and certificates");
    answer.about_us = true;
    return answer;
  }
  // Below 3000 stand faults of servers and lines, and 33xx are quotes that came too late.
  const bool final_code = scheme_code(code) && code[0] >= '3' && !code.starts_with("33");
  if (!final_code && response.status != 400) return sdk_says(Outcome::not_sent, {}, code, said.message);
  auto answer = sdk_says(Outcome::rejected, said, code, said.message);
  answer.try_elsewhere = elsewhere(code);
  return answer;
}

bool unknown_to_hub(const SdkAnswer& said) {
  constexpr std::string_view code = "3208";
  if (said.code == code) return true;
  // Newer releases have it only in the sentence. An id in the same sentence may have the same digits.
  const auto part_of_word = [&](std::size_t i) {
    return i < said.message.size() && good_id(said.message.substr(i, 1));
  };
  for (auto i = said.message.find(code); i != std::string::npos; i = said.message.find(code, i + 1))
    if (!(i > 0 && part_of_word(i - 1)) && !part_of_word(i + code.size())) return true;
  return false;
}

std::optional<std::int64_t> fee_of_quote(const SdkAnswer& said, const Money& amount) {
  const auto code = amount.currency.code();
  if (said.currency != code || (!said.received_in.empty() && said.received_in != code)) return std::nullopt;
  const auto received = minor_of(said.received, amount.currency);
  return received ? amount.minor - *received : minor_of(said.fee, amount.currency).value_or(0);
}

std::optional<RailAnswer> problem_of_quote(const SdkAnswer& said, const Money& amount,
                                           const QuoteRules& rules) {
  const int fee_max_percent = rules.fee_max_percent;
  const auto refuse = [&](std::string code, std::string detail) {
    auto answer = sdk_says(Outcome::rejected, said, std::move(code), std::move(detail));
    answer.try_elsewhere = true;
    return answer;
  };
  const auto currency = amount.currency;
  const auto shown = [&](std::int64_t minor) { return format_for_people(minor, currency); };
  const auto moves = minor_of(said.amount, currency);
  if (!moves || said.currency != currency.code() ||
      (!said.received_in.empty() && said.received_in != currency.code()))
    return refuse("other_currency", "the quote is not in " + std::string(currency.code()));
  const bool less_commission =
      *moves > 0 && *moves < amount.minor && minor_of(said.commission, currency) == amount.minor - *moves;
  if (less_commission && !rules.accepts_commission)
    return refuse("other_amount",
                  "the payee's house gives a commission of " + shown(amount.minor - *moves) +
                      ", which settled does not book. Set accepts_commission to pay all the same");
  if (*moves != amount.minor && !less_commission)
    return refuse("other_amount",
                  "the quote would move " + shown(*moves) + " and not " + shown(amount.minor));
  const auto fee = fee_of_quote(said, amount).value_or(0);
  const auto most = amount.minor / 100 * fee_max_percent + amount.minor % 100 * fee_max_percent / 100;
  if (fee > most)
    return refuse("fee_too_high", "the payee's house wants a fee of " + shown(fee) + ", and " +
                                      std::to_string(fee_max_percent) + " % is the most");
  return std::nullopt;
}
}  // namespace settled
