#include "connectors/mojaloop_sdk/mojaloop_sdk.hpp"

#include "connectors/failed_call.hpp"
#include "connectors/mojaloop_sdk/sdk_answer.hpp"
#include "connectors/mojaloop_sdk/sdk_check.hpp"
#include "connectors/mojaloop_sdk/transfer_memory.hpp"
#include "connectors/operators/operator_answer.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "security/hmac.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <atomic>
#include <utility>

namespace settled {
namespace {
using namespace std::chrono_literals;
using Kind = HttpResponse::Kind;

/// The SDK has said nothing that we can read. `if_lost` is what holds if it may have got the request.
RailAnswer no_answer(const HttpResponse& response, Outcome if_lost) {
  if (response.kind != Kind::answered) {
    auto answer = unanswered(response);
    if (response.kind == Kind::unknown) answer.outcome = if_lost;
    return answer;
  }
  // The SDK asks for no key. This comes from a gateway before it, unless it has a transfer.
  if (const auto said = SdkAnswer::read(response.body); is_about_us(response) && (!said || said->id.empty()))
    return turned_away(response);
  const auto status = std::to_string(response.status);
  return {.outcome = if_lost,
          .code = "http_" + status,
          .detail = "HTTP " + status + " without a transfer",
          .reached = Reached::perhaps};
}

/// Nothing if the answer is not the SDK's. `id`: the transfer that it must be about; empty: a new one.
std::optional<SdkAnswer> read(const HttpResponse& response, const std::string& id) {
  if (response.kind != Kind::answered) return std::nullopt;
  auto said = SdkAnswer::read(response.body);
  const bool invalid = said && response.status == 400 && said->code == "400";  // nothing was begun
  const bool about_it = said && !said->id.empty() && (id.empty() || said->id == id);
  return invalid || about_it ? std::move(said) : std::nullopt;
}

/// How long a transfer may wait for our acceptance.
BootClock::duration good_for(const SdkAnswer& said) {
  constexpr BootClock::duration least = 5s, most = 5min;
  const auto expires = time_from(said.expires);
  if (!said.quoted || !expires) return most;
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  // Its clock may differ from ours: the quote has only just come.
  return std::clamp<BootClock::duration>(std::chrono::microseconds(*expires) - now, least, most);
}

std::string payee_of(const SettlementOrder& order) {
  const PartyId& party = order.payee.id;
  return JsonObject{}
      .text("idType", to_string(party.type))
      .text("idValue", party ? party.id : order.payee.phone.text().substr(1))
      .done();
}

std::string payer_of(const Settlement& settlement) {
  const SettlementOrder& order = settlement.order;
  if (order.payer.phone)
    return JsonObject{}
        .text("idType", "MSISDN")
        .text("idValue", order.payer.phone.text().substr(1))
        .text("type", "CONSUMER")
        .done();
  return JsonObject{}
      .text("idType", "ACCOUNT_ID")
      .text("idValue", named_account(order) ? named_account(order).text() : settlement.caller)
      .text("type", "BUSINESS")
      .done();
}

std::string holder_in(const JsonValue& answer) {
  const auto below = [](const JsonValue* value, const char* name) {
    return value ? value->member(name) : nullptr;
  };
  const JsonValue* party = below(answer.member("party"), "body");
  std::string name;
  for (const char* part : {"firstName", "middleName", "lastName"})
    if (const JsonValue* one = below(below(below(party, "personalInfo"), "complexName"), part))
      name += one->text + ' ';
  return party && name.empty() ? text_of(*party, "name") : std::string(trimmed(name));
}

/// For the payee: the purpose, and our reference for questions.
std::string note_of(const Settlement& settlement) {
  constexpr std::size_t most = 128;  // characters
  std::string note;
  const auto purpose = decode_utf8(settlement.order.purpose).value_or(U"");
  for (const char32_t c : purpose.substr(0, most - 1 - settlement.reference.size())) append_utf8(note, c);
  if (!note.empty()) note += ' ';
  return note + settlement.reference;
}
}  // namespace

/// What the calls need. They may outlive the connector, but not the client, which makes them.
struct MojaloopSdk::Line : std::enable_shared_from_this<MojaloopSdk::Line> {
  /// One send, from its first call to its answer.
  struct Pass {
    SettlementPtr settlement;
    int attempt = 0;
    BootClock::time_point begins_by, ends_by;
    Done done;
    std::string id{};                     // of the transfer
    std::optional<RailAnswer> refusal{};  // why we refuse its quote
    std::optional<std::int64_t> payee_fee{};

    void note_fee(const SdkAnswer& said) { payee_fee = fee_of_quote(said, settlement->order.amount); }
  };
  using PassPtr = std::shared_ptr<Pass>;
  /// The answer of the whole send. Nothing: the next call has been made.
  using Step = std::optional<RailAnswer>;

  Line(MojaloopSdkSettings s, HttpClient* c) : settings(std::move(s)), client(c) {}

  const MojaloopSdkSettings settings;
  HttpClient* const client;
  TransferMemory memory;
  /// The SDK has shown that it waits for our acceptance. Then a transfer that was only begun moves no money.
  std::atomic<bool> waits_for_us{settings.waits_for_acceptance};

  const std::shared_ptr<SdkCheck> check =
      settings.cache_url.empty() ? nullptr : std::make_shared<SdkCheck>(settings.cache_url.reveal());

  Done checked(const SettlementPtr& settlement, Done done) const {
    if (!check) return done;
    return [check = check, settlement, done = std::move(done)](RailAnswer answer) {
      check->pass_on(settlement, std::move(answer), done);
    };
  }

  HttpRequest request(std::string method, const std::string& path, std::string body,
                      const Settlement& settlement) const {
    HttpRequest request{
        .method = std::move(method), .url = settings.base_url + path, .headers = {}, .body = {}};
    request.headers.emplace_back("Accept: application/json");
    if (request.changes()) request.headers.emplace_back("Content-Type: application/json");
    if (settlement.trace_id.size() == 32)
      request.headers.push_back("traceparent: 00-" + settlement.trace_id + '-' + random_hex(8) + "-01");
    request.body = std::move(body);
    return request;
  }

  // ---- Send 1: find the payee

  Step find_payee(const PassPtr& pass) {
    return call(pass, "POST", "/transfers", encode_order(pass->settlement), &Line::read_found);
  }

  Step read_found(const PassPtr& pass, const HttpResponse& response) {
    const auto said = read(response, "");
    if (!said) return no_answer(response, waits_for_us ? Outcome::not_sent : Outcome::unknown);
    pass->id = said->id;
    pass->note_fee(*said);
    if (response.status != 200)
      return said->may_have_moved() ? verdict_of(*said, response) : refusal_of(*said, response);
    waits_for_us = said->waits_for_us();
    if (!waits_for_us) return verdict_of(*said, response);
    if (said->state != "WAITING_FOR_PARTY_ACCEPTANCE")
      if (auto problem = quote_problem(pass, *said)) return refuse_quote(pass, std::move(*problem));
    memory.add(said->id, {said->quoted, BootClock::now() + good_for(*said)});
    return RailAnswer{.outcome = Outcome::not_sent,
                      .bank_reference = said->id,
                      .code = std::string(payee_found),
                      .detail = "the scheme has found the payee, and the quote comes next",
                      .reached = Reached::held_back,
                      .holder = said->payee};
  }

  // ---- Send 2: the id is recorded, so money may move

  Step accept_payee(const PassPtr& pass) {
    return call(pass, "PUT", "/transfers/" + pass->id, R"({"acceptParty":true})", &Line::read_quote);
  }

  Step read_quote(const PassPtr& pass, const HttpResponse& response) {
    const auto said = read(response, pass->id);
    // The transfer has ended before we accepted any quote of it. The next send begins another one.
    if (response.status == 204 || (said && said->state == "ABORTED" && !said->paid()))
      return RailAnswer{.outcome = Outcome::not_sent,
                        .code = "transfer_ended",
                        .detail = "the SDK had ended the transfer before its quote",
                        .reached = Reached::bank};
    // An SDK that accepts quotes by itself goes on without us.
    if (!said) return no_answer(response, Outcome::unknown);
    pass->note_fee(*said);
    if (response.status == 200 && said->waits_for_us()) {
      if (auto problem = quote_problem(pass, *said)) return refuse_quote(pass, std::move(*problem));
      return accept_quote(pass);
    }
    return response.status == 200 || said->may_have_moved() ? verdict_of(*said, response)
                                                            : refusal_of(*said, response);
  }

  std::optional<RailAnswer> quote_problem(const PassPtr& pass, const SdkAnswer& said) const {
    return problem_of_quote(said, pass->settlement->order.amount, settings.quotes);
  }

  Step accept_quote(const PassPtr& pass) {
    return call(pass, "PUT", "/transfers/" + pass->id, R"({"acceptQuote":true})", &Line::read_end);
  }

  Step read_end(const PassPtr& pass, const HttpResponse& response) {
    const auto said = read(response, pass->id);
    return said ? verdict_of(*said, response) : no_answer(response, Outcome::unknown);
  }

  /// Ends the transfer. Whether that succeeds does not matter: its quote is never accepted.
  Step refuse_quote(const PassPtr& pass, RailAnswer why) {
    pass->refusal = std::move(why);
    return call(pass, "PUT", "/transfers/" + pass->id, R"({"acceptQuote":false})", &Line::read_refused);
  }
  Step read_refused(const PassPtr& pass, const HttpResponse&) { return pass->refusal; }

  // ---- One call of a send

  Step call(const PassPtr& pass, std::string method, const std::string& path, std::string body,
            Step (Line::*read_answer)(const PassPtr&, const HttpResponse&)) {
    const auto left = std::chrono::floor<std::chrono::milliseconds>(pass->ends_by - BootClock::now());
    // Nobody waits for us any more. A process that has taken over the ledger relies on it that nothing leaves
    // now.
    if (left <= 0ms) {
      if (pass->refusal) return pass->refusal;
      return RailAnswer{.outcome = Outcome::not_sent,
                        .code = "too_slow",
                        .detail = "the scheme answered too slowly, and its quote was not accepted",
                        .reached = Reached::bank};
    }
    auto next = request(std::move(method), path, std::move(body), pass->settlement);
    next.total_max = left;
    next.handed_over_by = std::exchange(pass->begins_by, BootClock::time_point::max());
    client->perform(std::move(next),
                    [line = shared_from_this(), pass, read_answer](const HttpResponse& response) {
                      auto answer = (line.get()->*read_answer)(pass, response);
                      const bool goes_on = !answer || answer->code == payee_found;
                      line->tell(goes_on ? "quote" : "send", pass->settlement, pass->attempt,
                                 goes_on ? RailAnswer{.outcome = Outcome::accepted} : *answer, response);
                      if (!answer) return;
                      answer->payee_fee = pass->payee_fee;
                      pass->done(std::move(*answer));
                    });
    return std::nullopt;
  }

  void tell(std::string_view operation, const Settlement& settlement, int attempt, const RailAnswer& answer,
            const HttpResponse& response) const {
    if (settings.on_call)
      settings.on_call({settings.name, operation, settlement.reference, settlement.trace_id, attempt,
                        answer.outcome, answer.code, response.status, response.duration, "", settlement.id,
                        &response});
  }

  // ---- Inquiries

  RailAnswer read_status(const HttpResponse& response, const Settlement& settlement) {
    const auto said = response.kind == Kind::answered ? SdkAnswer::read(response.body) : std::nullopt;
    // An error may leave out the id. A word about the money may not.
    const bool error = said && response.status != 200 && !said->paid();
    if (error && is_about_us(response) && said->id.empty()) return no_answer_to_question(response);
    if (error && unknown_to_hub(*said)) return read_absence(settlement);
    if (!said || (!error && said->id != settlement.bank_reference)) return no_answer_to_question(response);
    return proven(verdict_of(*said, response), settlement.attempts - 1);
  }

  /// The question has ended the transfer in the SDK, so no acceptance that comes later has an effect. One
  /// that came before may still be on its way to the hub, until the transfer expires.
  RailAnswer read_absence(const Settlement& settlement) {
    const std::string& id = settlement.bank_reference;
    RailAnswer answer{
        .code = "3208", .detail = "the hub does not know the transfer " + id, .reached = Reached::bank};
    if (const auto after = settings.capability.not_found_final_after;
        !after || memory.unknown_for(id) < *after)
      return answer;
    // The hub announces a transfer only after it has recorded it. So this one was never real.
    answer.outcome = comes_unasked(settlement.order) ? Outcome::rejected : Outcome::not_found;
    return proven(std::move(answer), settlement.attempts - 1);
  }

  /// No quote of this settlement has been accepted, so there is no transfer to ask about.
  RailAnswer read_presence(const HttpResponse& response, const Settlement& settlement) const {
    if (response.kind != Kind::answered || response.status != 200) return no_answer_to_question(response);
    return proven({.outcome = Outcome::not_found,
                   .code = "not_accepted",
                   .detail = "we have not accepted a quote for this payment",
                   .reached = Reached::bank},
                  settlement.attempts);
  }

  static RailAnswer no_answer_to_question(const HttpResponse& response) {
    return as_inquiry(no_answer(response, Outcome::unknown));
  }

  /// A "no" is about one transfer at most. An SDK that accepts quotes by itself may have paid in one of the
  /// other sends, whose answer was lost together with the id.
  RailAnswer proven(RailAnswer answer, int other_sends) const {
    const bool no = answer.outcome == Outcome::rejected || answer.outcome == Outcome::not_found;
    if (!no || waits_for_us || other_sends <= 0) return answer;
    return {.code = "no_transfer_id",
            .detail =
                "an answer of the SDK was lost, and since our start it has not shown that it waits for our "
                "acceptance",
            .reached = Reached::bank};
  }
};

MojaloopSdk::MojaloopSdk(MojaloopSdkSettings settings, std::shared_ptr<HttpClient> client)
    : line_(std::make_shared<Line>(std::move(settings), client.get())), client_(std::move(client)) {}
MojaloopSdk::~MojaloopSdk() = default;

std::string_view MojaloopSdk::name() const { return line_->settings.name; }
Capability MojaloopSdk::capability() const { return line_->settings.capability; }

void MojaloopSdk::send(const SettlementPtr& settlement, int attempt, std::int64_t not_after, Done done) {
  const BootClock::time_point begins_by{std::chrono::microseconds(not_after)};
  const auto pass = std::make_shared<Line::Pass>(Line::Pass{
      settlement, attempt, begins_by, std::min(BootClock::now(), begins_by) + line_->settings.send_max,
      line_->checked(settlement, std::move(done))});
  const auto found = line_->memory.take(settlement->bank_reference);
  if (found) pass->id = settlement->bank_reference;
  auto answer = !found          ? line_->find_payee(pass)
                : found->quoted ? line_->accept_quote(pass)
                                : line_->accept_payee(pass);
  if (answer) pass->done(std::move(*answer));
}

void MojaloopSdk::inquire(const SettlementPtr& settlement, Done done) {
  const std::string& id = settlement->bank_reference;
  // A question about a transfer that waits for our acceptance would end it.
  const bool may_have_moved = !id.empty() && !line_->memory.waits(id);
  auto request =
      line_->request("GET", may_have_moved ? "/transfers/" + percent_encoded(id) : "/", "", settlement);
  request.total_max = line_->settings.inquiry_max;
  client_->perform(std::move(request), [line = line_, settlement, may_have_moved,
                                        done = std::move(done)](const HttpResponse& response) {
    auto answer =
        may_have_moved ? line->read_status(response, settlement) : line->read_presence(response, settlement);
    line->tell("inquiry", settlement, 0, answer, response);
    if (line->check && may_have_moved)
      line->check->pass_on(settlement, std::move(answer), done, response.body);
    else
      done(std::move(answer));
  });
}

void MojaloopSdk::ask_holder(const Party& wallet, Told told) {
  const auto id = wallet.id ? percent_encoded(wallet.id.id) : wallet.phone.text().substr(1);
  auto request =
      line_->request("GET", "/parties/" + std::string(to_string(wallet.id.type)) + '/' + id, "", {});
  request.total_max = holder_answer_max;
  client_->perform(std::move(request), [told = std::move(told)](const HttpResponse& response) {
    const auto said = json_value_from(response.body);
    told(said ? std::optional(holder_in(*said)) : std::nullopt);
  });
}

std::string MojaloopSdk::encode_order(const Settlement& settlement) {
  const SettlementOrder& order = settlement.order;
  return JsonObject{}
      .text("homeTransactionId", settlement.reference)
      .raw("from", payer_of(settlement))
      .raw("to", payee_of(order))
      .text("amountType", "SEND")
      .text("currency", order.amount.currency.code())
      .text("amount", shortest_amount(order.amount))
      .text("transactionType", "TRANSFER")
      .text("note", note_of(settlement))
      .done();
}
}  // namespace settled
