#include "connectors/rest_bank/rest_bank.hpp"

#include "connectors/bank_url.hpp"
#include "connectors/failed_call.hpp"
#include "connectors/rest_bank/bank_answer.hpp"
#include "connectors/rest_bank/rest_bank_line.hpp"
#include "domain/payouts/clearing.hpp"
#include "domain/records/json_fields.hpp"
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

/// A bank need not have this call, so only its word that it is down counts against it, or its silence.
RailAnswer read_health(const HttpResponse& response) {
  if (response.status == 0) return as_inquiry(unanswered(response));
  if (response.status == 503 || BankAnswer::read(response.body).value_or(BankAnswer{}).status == "DOWN")
    return no_word("bank_down", "the bank's health call says that it is down");
  return answer(Outcome::completed, "", "");
}

/// Only the question by our reference can prove that a payment is absent, and a bank need not have this call.
/// `not_found` means that it is to be asked that way.
RailAnswer read_status(const HttpResponse& response, const Settlement& settlement) {
  auto said = RestBank::read_inquiry(response, settlement);
  const bool no_word_of_bank = response.status == 0 || response.status == 429 || response.status > 501;
  const bool no_payment_shown =
      said.outcome == Outcome::not_found || (said.outcome == Outcome::unknown && !no_word_of_bank);
  if (no_payment_shown) return answer(Outcome::not_found, "not_by_id", "");
  return said;
}

/// Signs the question by our reference now, and returns the function that asks it.
auto inquiry_by_reference(const std::shared_ptr<const RestBankLine>& line, const SettlementPtr& settlement) {
  return [line, settlement,
          call = line->get("inquiry", settlement,
                           "/payments?reference=" + percent_encoded(settlement->reference))](
             Connector::Done done) {
    line->perform(
        call,
        [settlement](const HttpResponse& response) { return RestBank::read_inquiry(response, settlement); },
        std::move(done));
  };
}

/// The payee as the order names it. `settlectl settlement send` keeps the creditor of a pain.001 in the
/// metadata.
void append_beneficiary(JsonObject& json, const SettlementOrder& order) {
  if (collects(order) || reverses(order) || (order.metadata.empty() && !order.payee.id)) return;
  const auto metadata = json_value_from(order.metadata).value_or(JsonValue{});
  const auto name = order.payee.id ? order.payee.name : text_of(metadata, "creditor");
  const auto account = order.payee.id ? order.payee.id.id : text_of(metadata, "creditor_account");
  if (name.empty() && account.empty()) return;
  json.open("beneficiary", '{');
  json.text_if_given("name", name);
  json.text_if_given("account", account);
  if (needs_clearing_number(order)) json.text("clearing_number", order.payout.clearing_number);
  json.close('}');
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
  if (secret.empty() && signing_key.empty())
    wrong.emplace_back("secret is missing. Write secret = \"env:NAME\" or \"file:PATH\".");
  if (!visible_ascii(bearer_token.reveal()))
    wrong.emplace_back("bearer_token holds a blank or another character that a header cannot carry.");
  for (const auto time : {send_max, inquiry_max})
    if (time.count() < 1) wrong.emplace_back("time-outs must be at least 1 ms.");
  return wrong;
}

RestBank::RestBank(RestBankSettings settings, std::shared_ptr<HttpClient> client)
    : client_(std::move(client)) {
  if (const auto wrong = settings.problems(); !wrong.empty())
    throw std::invalid_argument("rest_bank " + settings.name + ": " + wrong.front());
  line_ = std::make_shared<RestBankLine>(std::move(settings), client_.get());
}

std::string_view RestBank::name() const { return line_->settings.name; }
Capability RestBank::capability() const { return line_->settings.capability; }

void RestBank::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  HttpRequest request{
      .method = "POST",
      .headers = {std::string(idempotency_header) + ": " + settlement->reference,
                  "Content-Type: application/json"},
      .body = encode_order(settlement, !line_->settings.sent_without_payee.contains(settlement->reference),
                           line_->settings.payouts.bank),
      .total_max = line_->settings.send_max,
      .handed_over_by = BootClock::time_point(std::chrono::microseconds(not_after))};
  line_->perform(
      line_->signed_call({"send", settlement, attempt, std::move(request)}, "/payments",
                         settlement->reference),
      [settlement, attempt](const HttpResponse& response) {
        return read_send(response, settlement, attempt);
      },
      std::move(done));
}

void RestBank::inquire(const SettlementPtr& settlement, Done done) {
  const auto by_reference = inquiry_by_reference(line_, settlement);
  if (settlement->bank_reference.empty() || settlement->accepted_at == 0)
    return by_reference(std::move(done));
  line_->perform(
      line_->get("inquiry", settlement, "/payments/" + percent_encoded(settlement->bank_reference)),
      [settlement](const HttpResponse& response) { return read_status(response, settlement); },
      [by_reference, done = std::move(done)](RailAnswer said) {
        if (said.outcome == Outcome::not_found) return by_reference(done);
        done(std::move(said));
      });
}

void RestBank::check(const SettlementPtr& settlement, Done done) {
  // The inquiry shows that our keys work, too.
  line_->perform(
      line_->get("health", {}, "/health"), read_health,
      [by_reference = inquiry_by_reference(line_, settlement), done = std::move(done)](RailAnswer said) {
        if (said.outcome == Outcome::completed) return by_reference(done);
        done(std::move(said));
      });
}

std::string RestBank::encode_order(const Settlement& settlement, bool with_beneficiary,
                                   const std::string& paying_bank) {
  const SettlementOrder& order = settlement.order;
  JsonObject json;
  json.text("reference", settlement.reference);
  json.text("amount", format_amount(order.amount.minor, order.amount.currency));
  json.text("currency", order.amount.currency.code());
  json.text("debtor_bank", from_treasury(order) ? paying_bank : order.payer.bank);
  if (from_treasury(order)) json.text("debtor_account", order.payer.id.id);
  json.text("creditor_bank", order.payee.bank);
  json.text("settlement_date", order.settlement_date);
  json.text("method", to_string(order.method));
  json.text_if_given("purpose", order.purpose);
  if (collects(order)) json.text("direction", "COLLECT");
  if (with_beneficiary || pays_beneficiary(order)) append_beneficiary(json, order);
  return std::move(json).done();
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
