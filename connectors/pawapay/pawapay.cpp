#include "connectors/pawapay/pawapay.hpp"

#include "connectors/operators/operator_answer.hpp"
#include "connectors/operators/operator_codes.hpp"
#include "connectors/operators/operator_line.hpp"
#include "connectors/pawapay/providers.hpp"
#include "connectors/pawapay/statements.hpp"
#include "domain/bank_files/bank_file.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/statements/bank_amount.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
/// What differs between the two directions.
struct Words {
  const char *path, *id, *party;
};
Words words_for(const Settlement& s) {
  return collects(s.order) ? Words{"/v2/deposits", "depositId", "payer"}
                           : Words{"/v2/payouts", "payoutId", "recipient"};
}

/// A UUID that is the same after a restore.
std::string id_of(const Settlement& s) { return uetr_of(s.reference); }

/// `below` is where the answer has its failureReason.
RailAnswer failure_in(const OperatorAnswer& said, const std::string& below) {
  using enum Decline;
  static const Declines declines{{"RECIPIENT_NOT_FOUND", no_wallet},
                                 {"PAYER_NOT_FOUND", no_wallet},
                                 {"INVALID_PHONE_NUMBER", no_wallet},
                                 {"WALLET_LIMIT_REACHED", limit},
                                 {"PAYER_LIMIT_REACHED", limit},
                                 {"AMOUNT_OUT_OF_BOUNDS", limit},
                                 {"PAYMENT_NOT_APPROVED", refused_by_customer},
                                 {"INSUFFICIENT_BALANCE", no_funds},
                                 {"PAWAPAY_WALLET_OUT_OF_FUNDS", no_funds},
                                 {"RECIPIENT_LIMIT_REACHED", limit},
                                 {"PAYOUTS_NOT_ALLOWED", operator_closed},
                                 {"DEPOSITS_NOT_ALLOWED", operator_closed},
                                 {"PROVIDER_TEMPORARILY_UNAVAILABLE", operator_closed}};
  const auto code = said.at(below + "failureReason.failureCode");
  auto answer = with_decline(operator_says(code == "UNKNOWN_ERROR" ? Outcome::unknown : Outcome::rejected,
                                           code, said.at(below + "failureReason.failureMessage")),
                             declines);
  answer.try_elsewhere = answer.decline == no_wallet || answer.decline == operator_closed;
  return answer;
}

RailAnswer about_another_payment() {
  return operator_says(Outcome::unknown, "wrong_reference",
                       "pawaPay answered about another payment or amount");
}

RailAnswer read_send(const Settlement& s, const HttpResponse& response) {
  const OperatorAnswer said(response.body);
  const auto status = said.at("status"), id = said.at(words_for(s).id),
             code = said.at("failureReason.failureCode");
  // Our token is good then. Only this operation is not switched on at this provider.
  const bool is_not_allowed = response.status == 403 && code.ends_with("_NOT_ALLOWED");
  if (is_turned_away(response) && !is_not_allowed) {
    auto answer = turned_away(response);
    if (!code.empty()) answer.detail += " (pawaPay says " + code + ')';
    return answer;
  }
  if (!id.empty() && id != id_of(s)) return about_another_payment();
  if (response.status == 200 && (status == "ACCEPTED" || status == "DUPLICATE_IGNORED"))
    return operator_says(Outcome::accepted, status, "", id_of(s));
  if (is_not_allowed || (response.status == 200 && status == "REJECTED") ||
      (response.status == 400 && !code.empty()))
    return failure_in(said, "");
  return not_understood(response);
}

RailAnswer read_inquiry(const Settlement& s, const HttpResponse& response) {
  if (is_about_us(response)) return turned_away(response);
  const OperatorAnswer said(response.status == 200 ? std::string_view(response.body) : "");
  if (said.at("status") == "NOT_FOUND")
    return operator_says(Outcome::not_found, "NOT_FOUND", "pawaPay does not know the payment, or not yet");
  if (said.at("status") != "FOUND") return not_understood(response);
  if (said.at(std::string("data.") + words_for(s).id) != id_of(s) ||
      !same_money(said.at("data.amount"), said.at("data.currency"), s.order.amount))
    return about_another_payment();
  const auto state = said.at("data.status");
  auto answer =
      state == "FAILED"
          ? failure_in(said, "data.")
          : operator_says(state == "COMPLETED" ? Outcome::completed : Outcome::accepted, state, "", id_of(s));
  answer.provider_reference = said.at("data.providerTransactionId");
  answer.needs_people = answer.outcome == Outcome::unknown;
  if (answer.needs_people) answer.detail = "it has FAILED with UNKNOWN_ERROR, so it may still be paid";
  return answer;
}

/// 4 to 22 letters, digits and blanks, or nothing.
std::string customer_message(const Settlement& s) {
  auto text = plain_message(s).substr(0, 22);
  std::ranges::replace_if(
      text, [](char c) { return c == '.' || c == '-'; }, ' ');
  return trimmed(text).size() < 4 ? "" : std::string(trimmed(text));
}

class PawaPay final : public Connector, public BalanceSource {
 public:
  PawaPay(PawaPaySettings settings, const ConnectorContext& context)
      : settings_(std::move(settings)),
        line_(context),
        http_(context.http),
        client_(*http_, {.fixed = settings_.token.reveal()}) {}

  std::string_view name() const override { return line_.name; }
  Capability capability() const override { return line_.capability; }
  BalanceSource* balances() override { return this; }
  StatementSource* statements() override { return &statements_; }
  std::map<std::string, Text> closed_providers() const override { return closed_->in_words(line_.name); }
  std::optional<std::string> provider_of(PhoneNumber phone) const override {
    return pawapay_provider_of({.phone = phone}, settings_.providers);
  }

  void send(const SettlementPtr& s, int attempt, std::int64_t not_after, Done done) override {
    const auto provider = pawapay_provider_of(outer_party(s->order), settings_.providers);
    const bool needs_a_checkout = collects(s->order) && needs_checkout(provider);
    if (provider.empty() || needs_a_checkout)
      return done(answer_for(CodeMeaning::elsewhere, "no_provider",
                             needs_a_checkout ? "we cannot collect from " + provider
                                              : "pawaPay does not reach the operator of this number"));
    const Words words = words_for(s);
    JsonObject body;
    body.text(words.id, id_of(s))
        .text("amount", shortest_amount(s->order.amount))
        .text("currency", s->order.amount.currency.code())
        .text("clientReferenceId", s->reference)
        .text_if_given("customerMessage", customer_message(s));
    const auto wallet = JsonObject{}
                            .text("phoneNumber", written(wallet_of(s->order), NumberForm::international))
                            .text("provider", provider)
                            .done();
    body.raw(words.party, JsonObject{}.text("type", "MMO").raw("accountDetails", wallet).done());
    send_to_operator(line_, client_, s, attempt, not_after,
                     {.url = settings_.base_url + words.path, .body = body.done()},
                     noting_provider(s, std::move(done)), std::bind_front(read_send, s));
  }

  void inquire(const SettlementPtr& s, Done done) override {
    ask_operator(line_, client_, s, {.url = settings_.base_url + words_for(s).path + '/' + id_of(s)},
                 noting_provider(s, std::move(done)), std::bind_front(read_inquiry, s));
  }

  Result<OperatorBalance> balance(const std::string& operator_code, Currency currency) override {
    const auto [response, wallets] = statements_.wallets_of(operator_code, currency);
    std::optional<std::int64_t> total;
    for (const OperatorAnswer& one : wallets) {
      // Fees may leave a fraction of a franc, which the statement's reader leaves out too.
      const auto exact = BankAmount::from(one.at("balance"));
      const auto minor = minor_units_of(
          exact ? exact->rounded_down(currency.exponent()).text() : one.at("balance"), currency);
      const auto sum = minor ? checked_add(total.value_or(0), *minor) : minor;
      if (!sum) return no_balance(name(), currency, response);
      total = *sum;
    }
    if (!total) return no_balance(name(), currency, response);
    return OperatorBalance{*total, response.body};
  }

 private:
  /// pawaPay accepts a payout for a provider that is down, so only a paid one shows that it is back.
  Done noting_provider(const SettlementPtr& s, Done done) const {
    return [closed = closed_, provider = pawapay_provider_of(outer_party(s->order), settings_.providers),
            is_collection = collects(s->order), is_open = !final_status(s->status),
            done = std::move(done)](RailAnswer answer) {
      if (is_open && (answer.decline == Decline::operator_closed || answer.outcome == Outcome::completed))
        closed->note(provider, is_collection, answer.outcome == Outcome::completed ? "" : answer.code);
      done(std::move(answer));
    };
  }

  const PawaPaySettings settings_;
  const OperatorLine line_;
  const std::shared_ptr<HttpClient> http_;
  const TokenClient client_;
  const std::shared_ptr<ClosedProviders> closed_ = std::make_shared<ClosedProviders>();
  PawaPayStatements statements_{settings_, line_, *http_, client_};
};

std::vector<std::string> problems(const PawaPaySettings& settings, const std::string& who,
                                  Environment environment) {
  auto all = problems_of_url(settings.base_url, who, environment);
  check_header_value(all, who, "token", settings.token.reveal());
  if (!std::ranges::all_of(settings.providers, is_provider_change))
    all.push_back(who +
                  ": providers has a wrong entry. Write the beginning of the numbers and their provider: "
                  "22170=ORANGE_SEN.");
  return all;
}
}  // namespace

ConnectorType pawapay_type() {
  using S = PawaPaySettings;
  const std::vector settings{
      operator_url<S>(&S::base_url), setting::secret<S>("token", &S::token).needed().means("our API token"),
      setting::list<S>("providers", &S::providers, "[\"22170=ORANGE_SEN\", …]")
          .means("the provider of numbers that begin so, unless an order names one"),
      setting::text<S>("statement_callback_url", &S::statement_callback_url, "https://…")
          .means("where pawaPay announces a statement. Nothing needs to answer there, unless pawaPay checks "
                 "it")};
  auto schema = connector_schema<S>("pawapay", settings, problems);
  schema.banks = {"PAWA-BF", "PAWA-BJ", "PAWA-CI", "PAWA-GH", "PAWA-SN"};
  schema.not_found_final_after = std::chrono::minutes(15);
  return {.schema = std::move(schema),
          .capability = {.idempotent_by_reference = true, .status_by_reference = true, .answers_later = true},
          .wallets = true,
          .make = [](const std::any& own, const ConnectorContext& context) {
            return std::make_shared<PawaPay>(std::any_cast<S>(own), context);
          }};
}

}  // namespace settled
