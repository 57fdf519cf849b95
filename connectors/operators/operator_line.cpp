#include "connectors/operators/operator_line.hpp"

#include "domain/settlements/kinds.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/payments.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <utility>

namespace settled {
namespace {
using Kind = HttpResponse::Kind;

/// Operators have the same codes for both directions, but we are the payer of a payout. Its lack of money is
/// ours, and no customer approves it.
void explain_payout(RailAnswer& answer) {
  switch (answer.decline) {
    case Decline::no_funds:
      answer.detail = say_payment("declined_our_funds").in(Lang::en);
      [[fallthrough]];
    case Decline::wrong_pin:
    case Decline::refused_by_customer:
    case Decline::not_approved_in_time:
      answer.decline = Decline::none;
      return;
    case Decline::none:
    case Decline::limit:
    case Decline::no_wallet:

    case Decline::operator_closed:
    case Decline::compliance:
      return;
  }
}

struct Asked {
  std::string_view operation;
  std::string reference, trace_id;
  OrderKind kind = OrderKind::collection;
  int attempt = 0;  // 0: an inquiry
  SettlementId settlement = {};
};

void call(const OperatorLine& line, const TokenClient& client, Asked asked, HttpRequest request,
          Connector::Done done, ReadOperator read) {
  request.headers.emplace_back("Accept: application/json");
  if (!request.body.empty()) request.headers.emplace_back("Content-Type: application/json");
  client.perform(
      std::move(request), [name = line.name, on_call = line.on_call, asked = std::move(asked),
                           done = std::move(done), read = std::move(read)](const HttpResponse& response) {
        RailAnswer answer = response.kind == Kind::answered ? read(response) : unanswered(response);
        if (asked.attempt == 0) answer = as_inquiry(std::move(answer));
        if (asked.kind != OrderKind::collection) explain_payout(answer);
        answer.resend_refused = asked.attempt > 1 && answer.outcome == Outcome::rejected;
        if (answer.resend_refused) answer.outcome = Outcome::unknown;
        if (response.retry_after)
          answer.pause_s =
              static_cast<std::uint8_t>(std::clamp<std::int64_t>(response.retry_after->count(), 0, 120));
        if (on_call)
          on_call({name, asked.operation, asked.reference, asked.trace_id, asked.attempt, answer.outcome,
                   answer.code, response.status, response.duration, "", asked.settlement, &response});
        done(std::move(answer));
      });
}
}  // namespace

void send_to_operator(const OperatorLine& line, const TokenClient& client, const Settlement& settlement,
                      int attempt, std::int64_t not_after, HttpRequest request, Connector::Done done,
                      ReadOperator read) {
  if (!request.changes()) request.method = "POST";
  request.total_max = line.send_max;
  request.handed_over_by = BootClock::time_point(std::chrono::microseconds(not_after));
  call(line, client,
       {"send", settlement.reference, settlement.trace_id, settlement.order.kind(), std::max(attempt, 1),
        settlement.id},
       std::move(request), std::move(done), std::move(read));
}

void ask_operator(const OperatorLine& line, const TokenClient& client, const Settlement& settlement,
                  HttpRequest request, Connector::Done done, ReadOperator read) {
  request.total_max = line.inquiry_max;
  call(line, client,
       {"inquiry", settlement.reference, settlement.trace_id, settlement.order.kind(), 0, settlement.id},
       std::move(request), std::move(done), std::move(read));
}

RailAnswer operator_says(Outcome outcome, std::string code, std::string detail, std::string bank_reference) {
  return {outcome, std::move(bank_reference), std::move(code), std::move(detail), Reached::bank};
}

RailAnswer not_understood(const HttpResponse& response, std::string_view what) {
  const auto status = std::to_string(response.status);
  return {.code = "http_" + status,
          .detail = "the operator answered HTTP " + status + ' ' + std::string(what),
          .reached = Reached::perhaps};
}

std::string failure_in_words(const HttpResponse& response) {
  return response.status == 0 ? response.code
                              : "HTTP " + std::to_string(response.status) + ' ' + excerpt(response.body);
}

Refusal no_balance(std::string_view connector, Currency currency, const HttpResponse& response) {
  return {Errc::peer_unavailable, "",
          say_books("no_balance", connector, currency.code(), failure_in_words(response))};
}

PhoneNumber wallet_of(const SettlementOrder& order) { return outer_party(order).phone; }

std::string_view to_string(NumberForm form) {
  return form == NumberForm::international ? "international" : "national";
}

std::string written(PhoneNumber phone, NumberForm form) {
  // The code of each number plan has three digits.
  return phone.text().substr(form == NumberForm::international ? 1 : 4);
}

std::string plain_message(const Settlement& settlement) {
  constexpr std::size_t longest = 160;
  std::string text;
  for (const char32_t c : decode_utf8(settlement.order.purpose).value_or(U"")) {
    const bool plain = (c >= 'A' && c <= 'Z') || c == '.' || c == '-';
    if (plain)
      text += static_cast<char>(c);
    else if (!append_folded(text, c) && !text.empty() && text.back() != ' ')
      text += ' ';
  }
  // Letters of other scripts are left as they are.
  std::erase_if(text, [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
  text.resize(std::min(text.size(), longest));
  while (text.ends_with(' ')) text.pop_back();
  return text.empty() ? settlement.reference : text;
}

std::vector<std::string> problems_of_url(const std::string& url, const std::string& who,
                                         Environment environment) {
  std::vector<std::string> out;
  if (auto problem = problem_of_bank_url(url); !problem.empty()) out.push_back(who + ": " + problem);
  if (auto plain = problem_of_plain_http(url, who, environment); !plain.empty())
    out.push_back(std::move(plain));
  return out;
}

void check_header_value(std::vector<std::string>& problems, const std::string& who, std::string_view setting,
                        const std::string& value) {
  if (value.empty())
    problems.push_back(who + ": " + std::string(setting) + " is missing.");
  else if (!visible_ascii(value))
    problems.push_back(who + ": " + std::string(setting) +
                       " holds a line feed, a blank or another character that a header cannot carry.");
}
}  // namespace settled
