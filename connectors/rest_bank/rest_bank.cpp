#include "connectors/rest_bank/rest_bank.hpp"

#include "connectors/bank_url.hpp"
#include "connectors/failed_call.hpp"
#include "connectors/rest_bank/bank_answer.hpp"
#include "domain/settlements/kinds.hpp"
#include "security/hmac.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/json/json_text.hpp"

#include <array>
#include <stdexcept>
#include <utility>

namespace settled {
namespace {
using Kind = HttpResponse::Kind;

std::string http_code(int status) { return "http_" + std::to_string(status); }

RailAnswer answer(Outcome outcome, std::string code, std::string detail, std::string bank_reference = "") {
  return {outcome, std::move(bank_reference), std::move(code), std::move(detail), Reached::bank};
}

/// Nothing that we can read came from the bank.
RailAnswer no_word(std::string code, std::string detail) {
  return {Outcome::unknown, "", std::move(code), std::move(detail), Reached::perhaps};
}

// The bank's word about the payment, if this is a word about *our* payment.
RailAnswer verdict(const HttpResponse& response, const Settlement& settlement, bool first = false) {
  const auto said = BankAnswer::read(response.body);
  if (!said || said->status.empty())
    return no_word("unreadable_answer",
                   "HTTP " + std::to_string(response.status) + " without a readable payment");
  // A refusal of a first send may leave out what was never stored; what is there must be ours. Of a repeat
  // only the stored payment is a verdict: the rest may be about the repeat alone.
  const bool refusal = response.status == 422;
  const bool may_leave_out = refusal && first;
  if (said->reference != settlement.reference && !(may_leave_out && said->reference.empty()))
    return answer(Outcome::unknown, "wrong_reference", "the bank answered about another reference");
  const auto amount = parse_amount(said->amount, settlement.order.amount.currency);
  const bool same_money = amount && *amount == settlement.order.amount.minor &&
                          said->currency == settlement.order.amount.currency.code();
  if (!same_money && !(may_leave_out && said->amount.empty() && said->currency.empty()))
    return answer(Outcome::unknown, "wrong_amount", "the bank answered about another amount", said->id);
  if (said->status == "REJECTED")
    return answer(Outcome::rejected, said->code.empty() ? "rejected" : said->code, said->reason, said->id);
  if (refusal)
    return answer(Outcome::unknown, "contradiction", "HTTP 422 with status " + said->status, said->id);
  if (said->id.empty()) return no_word("unreadable_answer", "a payment without the bank's id");
  if (said->status == "COMPLETED") return answer(Outcome::completed, "", "", said->id);
  if (said->status == "PENDING") return answer(Outcome::accepted, "", "", said->id);
  return answer(Outcome::unknown, "unknown_status", "the bank says status " + said->status, said->id);
}

RailAnswer no_verdict(const HttpResponse& response) {
  return no_word(http_code(response.status), "the bank answered HTTP " + std::to_string(response.status));
}

// The trace that led to this call, with a new parent for it; without one, a new trace.
std::string traceparent(const std::string& trace_id, const std::string& span_id) {
  const bool usable = trace_id.size() == 32 && trace_id.find_first_not_of('0') != std::string::npos &&
                      trace_id.find_first_not_of("0123456789abcdef") == std::string::npos;
  std::string text = "00-";
  text.append(usable ? trace_id : random_hex(16)).append(1, '-').append(span_id).append("-01");
  return text;
}

void add_header(HttpRequest& request, std::string_view name, std::string_view value) {
  std::string line;
  line.reserve(name.size() + 2 + value.size());
  request.headers.push_back(std::move(line.append(name).append(": ").append(value)));
}
}  // namespace

std::vector<std::string> RestBankSettings::problems() const {
  std::vector<std::string> wrong;
  if (name.empty()) wrong.emplace_back("the connector has no name.");
  if (auto problem = problem_of_bank_url(base_url); !problem.empty()) wrong.push_back(std::move(problem));
  if (key_id.empty()) wrong.emplace_back("key_id is missing: the bank finds our key by it.");
  if (!visible_ascii(key_id))
    wrong.emplace_back(
        "key_id holds a line feed, a blank or another character that a header cannot carry. Write it in "
        "visible ASCII.");
  if (secret.empty()) wrong.emplace_back("secret is missing. Write secret = \"env:NAME\" or \"file:PATH\".");
  if (!visible_ascii(bearer_token)) wrong.emplace_back("the bearer token is not visible ASCII.");
  for (const auto time : {send_max, inquiry_max})
    if (time.count() < 1) wrong.emplace_back("time-outs must be at least 1 ms.");
  return wrong;
}

struct RestBank::Asked {
  std::string_view operation;
  std::string reference, trace_id;
  int attempt = 0;
};

RestBank::RestBank(RestBankSettings settings, std::shared_ptr<HttpClient> client)
    : settings_(std::make_shared<RestBankSettings>(std::move(settings))), client_(std::move(client)) {
  if (const auto wrong = settings_->problems(); !wrong.empty())
    throw std::invalid_argument("rest_bank " + settings_->name + ": " + wrong.front());
  const auto host = settings_->base_url.find("://") + 3;
  const auto path = settings_->base_url.find('/', host);
  if (path != std::string::npos) path_prefix_ = settings_->base_url.substr(path);
}

HttpRequest RestBank::signed_request(std::string method, const std::string& path, std::string body,
                                     const std::string& nonce, std::chrono::milliseconds longest) const {
  using namespace std::chrono;
  const auto now = settings_->unix_seconds
                       ? settings_->unix_seconds()
                       : duration_cast<seconds>(system_clock::now().time_since_epoch()).count();
  const auto signature =
      sign_request(method, path_prefix_ + path, now, nonce, body, settings_->secret.reveal());
  HttpRequest request{std::move(method), settings_->base_url + path, {}, std::move(body), longest};
  add_header(request, key_id_header, settings_->key_id);
  add_header(request, timestamp_header, std::to_string(now));
  add_header(request, nonce_header, nonce);
  add_header(request, signature_header, signature);
  if (!settings_->bearer_token.empty())
    add_header(request, "Authorization", std::string("Bearer ").append(settings_->bearer_token));
  add_header(request, "Accept", "application/json");
  return request;
}

void RestBank::call(Asked asked, HttpRequest request, Done done,
                    std::function<RailAnswer(const HttpResponse&)> read) const {
  auto span_id = random_hex(8);
  add_header(request, "traceparent", traceparent(asked.trace_id, span_id));
  client_->perform(
      std::move(request), [settings = settings_, asked = std::move(asked), span_id = std::move(span_id),
                           done = std::move(done), read = std::move(read)](const HttpResponse& response) {
        RailAnswer result = read(response);
        if (settings->on_call)
          settings->on_call({settings->name, asked.operation, asked.reference, asked.trace_id, asked.attempt,
                             result.outcome, result.code, response.status, response.duration, span_id});
        done(std::move(result));
      });
}

void RestBank::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  auto request = signed_request("POST", "/payments", encode_order(settlement), settlement->reference,
                                settings_->send_max);
  request.handed_over_by = BootClock::time_point(std::chrono::microseconds(not_after));
  add_header(request, idempotency_header, settlement->reference);
  add_header(request, "Content-Type", "application/json");
  call({"send", settlement->reference, settlement->trace_id, attempt}, std::move(request), std::move(done),
       [settlement, attempt](const HttpResponse& response) {
         return read_send(response, settlement, attempt);
       });
}

void RestBank::inquire(const SettlementPtr& settlement, Done done) {
  call({"inquiry", settlement->reference, settlement->trace_id, 0},
       signed_request("GET", "/payments?reference=" + percent_encoded(settlement->reference), "",
                      random_hex(16), settings_->inquiry_max),
       std::move(done),
       [settlement](const HttpResponse& response) { return read_inquiry(response, settlement); });
}

std::string RestBank::encode_order(const Settlement& settlement) {
  const SettlementOrder& order = settlement.order;
  std::string json;
  json.reserve(256);
  json += '{';
  append_json_member(json, "reference", settlement.reference);
  append_json_member(json, "amount", format_amount(order.amount.minor, order.amount.currency));
  append_json_member(json, "currency", order.amount.currency.code());
  append_json_member(json, "debtor_bank", order.payer.bank);
  append_json_member(json, "creditor_bank", order.payee.bank);
  append_json_member(json, "settlement_date", order.settlement_date);
  append_json_member(json, "method", to_string(order.method));
  if (!order.purpose.empty()) append_json_member(json, "purpose", order.purpose);
  if (collects(order)) append_json_member(json, "direction", "COLLECT");
  return json.append(1, '}');
}

RailAnswer RestBank::read_send(const HttpResponse& response, const Settlement& settlement, int attempt) {
  if (response.kind != Kind::answered) return unanswered(response);
  if (is_turned_away(response)) return turned_away(response);
  switch (response.status) {
    case 200:
    case 201:
    case 202:
    case 422:
      return verdict(response, settlement, attempt == 1);
    case 400: {
      // The same bytes that the bank took before cannot be malformed now: on a repeat it proves nothing.
      const auto said = BankAnswer::read(response.body);
      if (!said || said->code.empty() || attempt > 1) return no_verdict(response);
      return answer(Outcome::rejected, said->code, "the bank refused the form of the order: " + said->detail);
    }
    case 409: {
      const auto said = BankAnswer::read(response.body);
      const bool reused = said && said->code == "reference_reused";
      return reused ? answer(Outcome::unknown, said->code, "the bank knows our reference for another order")
                    : no_verdict(response);
    }
    default:
      return no_verdict(response);
  }
}

RailAnswer RestBank::read_inquiry(const HttpResponse& response, const Settlement& settlement) {
  if (response.kind != Kind::answered) return as_inquiry(unanswered(response));
  if (is_about_us(response)) return as_inquiry(turned_away(response));
  if (response.status == 200) return verdict(response, settlement);
  if (response.status != 404) return no_verdict(response);
  const auto said = BankAnswer::read(response.body);
  if (said && said->code == "not_found")
    return answer(Outcome::not_found, "not_found", "the bank does not know " + settlement.reference);
  // A wrong path or a proxy's page must never prove that a payment does not exist.
  return no_verdict(response);
}
}  // namespace settled
