// Payments, requests to pay and returns. pi_spi.hpp has the steps.
#include "text/catalogue/payments.hpp"

#include "connectors/operators/operator_codes.hpp"
#include "connectors/pi_spi/participant.hpp"
#include "domain/compliance/name_checks.hpp"
#include "domain/settlements/kinds.hpp"
#include "security/hmac.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

namespace settled::pi_spi {
namespace {
using Done = Connector::Done;
// Codes of `not_found`: the participant has it, and waits for our decision.
constexpr const char *undecided = "INITIE", *of_other_holder = "OTHER_NAME";
constexpr const char *duplicate = "DU03", *of_another = "wrong_reference", *unknown_there = "http_404";

std::string resource_of(const Settlement& s) {
  return collects(s.order) ? "/demandes-paiements" : "/paiements-envoyes";
}
std::string decisions_of(const Settlement& s) {
  return resource_of(s) + '/' + s.reference + "/confirmations";
}
bool is_alias(const Party& party) { return party.id && party.id.type == IdType::ALIAS; }
bool is_iban(const Party& party) { return party.id && party.id.type == IdType::IBAN; }

/// The member that names the other party.
const char* party_member_of(const Settlement& s) {
  return collects(s.order) ? "payeurAlias" : is_iban(s.order.payee) ? "payeIban" : "payeAlias";
}

/// The path of the payment that this refund returns. Empty: it is a payment of its own.
std::string returned_by(const Settlement& s) {
  const auto id = s.order.flow == Flow::repayment ? in_metadata(s.order, returns_member) : "";
  return id.empty() ? id : "/paiements/" + percent_encoded(id);
}

/// `participant` is that of an IBAN.
std::string order_for(const Settings& settings, const Settlement& s, const std::string& participant = {}) {
  constexpr std::size_t motif_min = 2, motif_max = 140;
  const bool asks = collects(s.order);
  std::string motif;
  if (const auto purpose = decode_utf8(s.order.purpose).value_or(U""); purpose.size() >= motif_min)
    for (const char32_t c : purpose.substr(0, motif_max)) append_utf8(motif, c);
  JsonObject json;
  json.text("txId", s.reference)
      .text(asks ? "payeAlias" : "payeurAlias", settings.alias)
      .text(party_member_of(s), outer_party(s.order).id.id)
      .text_if_given("payeParticipant", participant)
      .number("montant", s.order.amount.minor)
      .flag("confirmation", true)
      .text_if_given("motif", motif)
      .text("refDocNumero", asks || !s.id ? s.reference : s.id.text());  // the feed finds it by this
  if (!asks) return json.done();
  using enum RequestForm;
  const RequestForm form = settings.request_form;
  json.text("categorie", form == on_site ? "500" : form == invoice ? "401" : "521");
  // An online request must be due within three minutes.
  if (form == invoice || form == online_with_date)
    json.time("dateLimitePaiement", wall_time() + 170 * one_second);
  return json.done();
}

RailAnswer refused_with(std::string code) {
  using enum Decline;
  static const Declines declines{{"BE23", no_wallet},
                                 {"AC01", no_wallet},
                                 {"AC03", no_wallet},
                                 {"AG07", no_funds},
                                 {"AC07", no_wallet},
                                 {"AM02", limit},
                                 {"AM21", limit},
                                 {"AB08", operator_closed},
                                 {"AEXR", not_approved_in_time},
                                 {"ARFR", refused_by_customer},
                                 {"FR01", compliance},
                                 {"RR04", compliance}};
  return with_decline(operator_says(Outcome::rejected, std::move(code)), declines);
}

RailAnswer cancelled() {
  return operator_says(Outcome::rejected, "ANNULE",
                       "our confirmation did not arrive, so we have cancelled it");
}

RailAnswer state_in(const OperatorAnswer& said, const Settlement& s) {
  const auto state = said.at("statut"), id = said.at("end2endId"), amount = said.at("montant");
  const auto differs = [](const std::string& theirs, const std::string& ours) {
    return !theirs.empty() && !ours.empty() && theirs != ours;
  };
  if (said.at("statutRaison") == duplicate)
    return operator_says(Outcome::unknown, duplicate, "the participant has had this txId before");
  const bool names_it = said.at("txId") == s.reference || (!id.empty() && id == s.bank_reference);
  if (!names_it || differs(said.at("txId"), s.reference) || differs(id, s.bank_reference) ||
      differs(said.at(party_member_of(s)), outer_party(s.order).id.id) ||
      (!amount.empty() && !same_money(amount, "XOF", s.order.amount)))
    return operator_says(Outcome::unknown, of_another,
                         "the participant answered about another payment or amount");
  if (state.empty()) return operator_says(Outcome::unknown, "no_state", "the participant gives no state");
  if (state == "REJETE") return refused_with(said.at("statutRaison"));
  if (state == "ANNULE") return cancelled();
  if (state != undecided)
    return operator_says(state == "IRREVOCABLE" ? Outcome::completed : Outcome::accepted, "", "", id);
  auto named = in_metadata(s.order, "recipient_name");
  if (named.empty()) named = s.order.payee.name;
  const auto holder = said.at(collects(s.order) ? "payeurNom" : "payeNom");
  const bool is_other = s.order.flow == Flow::disbursement && !named.empty() && !holder.empty() &&
                        !is_its_holder(named, holder);
  auto answer = operator_says(Outcome::not_found, is_other ? of_other_holder : undecided,
                              "we have not confirmed it", id);
  answer.holder = holder;
  return answer;
}

bool waits_for_us(const RailAnswer& answer) {
  return answer.code == undecided || answer.code == of_other_holder;
}

RailAnswer read_state(const Settlement& s, const HttpResponse& response) {
  if (is_turned_away(response) && response.status != 403) return turned_away(response);
  return response.status == 200 ? state_in(said_in(response), s) : not_understood(response);
}

RailAnswer read_one(const Settlement& s, const HttpResponse& response) {
  if (response.status == 404)
    return operator_says(Outcome::not_found, unknown_there, "the participant does not know it");
  return is_about_us(response) ? turned_away(response) : read_state(s, response);
}

/// Of all payments with our txId, returns the one that says most. `first` is what was shown for the txId.
RailAnswer read_copies(const Settlement& s, RailAnswer first, const HttpResponse& response) {
  const auto all = said_in(response).list("data");
  if (response.status != 200 || !all) return not_understood(response);
  for (const OperatorAnswer& one : *all)
    if (auto answer = state_in(one, s);
        answer.outcome != Outcome::unknown &&
        (first.outcome == Outcome::unknown || first.outcome == Outcome::rejected ||
         answer.outcome == Outcome::completed))
      first = std::move(answer);
  return first;
}

/// Under its txId, a refused copy may stand in front of the payment, and an executed payment may be
/// forgotten. So this goes on with the list of copies, and then with the end2endId.
void look_up(const ParticipantPtr& at, const SettlementPtr& s, const Done& done) {
  const auto ask = [at, s](const std::string& path, const Done& then, const ReadOperator& read) {
    ask_operator(at->line, at->client, s, at->request("GET", path), then, read);
  };
  const Done by_its_own_id = [=](const RailAnswer& found) {
    const bool says_nothing =
        found.code == unknown_there || found.code == duplicate || found.code == of_another;
    if (!says_nothing || s->bank_reference.empty()) return done(found);
    ask(
        "/paiements/" + percent_encoded(s->bank_reference),
        [=](const RailAnswer& last) { done(last.code == unknown_there ? found : last); },
        std::bind_front(read_one, s));
  };
  const Done among_copies = [=](const RailAnswer& first) {
    if (collects(s->order)) return done(first);
    const bool may_be_a_copy = first.code == duplicate || first.code == of_another ||
                               (first.outcome == Outcome::rejected && s->bank_reference.empty());
    if (!may_be_a_copy) return by_its_own_id(first);
    ask("/paiements-envoyes?txId=" + s->reference, by_its_own_id, std::bind_front(read_copies, s, first));
  };
  ask(resource_of(s) + '/' + s->reference, among_copies, std::bind_front(read_one, s));
}

/// The first step moves no money, so it leaves no doubt.
RailAnswer after_first_step(RailAnswer answer) {
  if (answer.code == of_other_holder) {
    answer = operator_says(Outcome::rejected);
    answer.withdrawn =
        std::make_shared<const Refusal>(Errc::invalid_value, "recipient_name", say_payment("other_holder"));
    return answer;
  }
  if (answer.code == undecided && !answer.bank_reference.empty()) answer.reached = Reached::held_back;
  if (answer.outcome == Outcome::unknown || answer.outcome == Outcome::not_found)
    answer.outcome = Outcome::not_sent;
  return answer;
}

/// "the amount is too high; montant: at most 10000000"
std::string problem_in(const HttpResponse& response) {
  const OperatorAnswer said = said_in(response);
  auto words = said.at("detail");
  for (const OperatorAnswer& one : said.list("invalid-params").value_or(std::vector<OperatorAnswer>()))
    words += "; " + one.at("name") + ": " + one.at("reason");
  return words;
}

void initiate(const ParticipantPtr& to, const SettlementPtr& s, const std::string& participant,
              std::int64_t not_after, const Done& done) {
  const auto read = [s](const HttpResponse& response) {
    if (is_turned_away(response) && !is_forbidden(response)) return turned_away(response);
    if (response.status != 400 && response.status != 403) return read_state(s, response);
    return operator_says(Outcome::rejected, "http_" + std::to_string(response.status), problem_in(response));
  };
  const auto go_on = [=](RailAnswer said) {
    if (said.outcome != Outcome::rejected && said.code != duplicate)
      return done(after_first_step(std::move(said)));
    // The refusal may be about this copy alone: a restored backup does not know of an earlier one.
    if (said.code == duplicate) said.outcome = Outcome::accepted;
    look_up(to, s, [=](RailAnswer found) {
      const bool says_no_more = found.code == unknown_there || found.code == duplicate;
      done(says_no_more ? said : after_first_step(std::move(found)));
    });
  };
  send_to_operator(to->line, to->client, s, 1, not_after,
                   to->request("POST", resource_of(s), order_for(to->settings, s, participant)), go_on, read);
}

void initiate_to_iban(const ParticipantPtr& to, const SettlementPtr& s, std::int64_t not_after,
                      const Done& done) {
  find_participant(to, s->order.payee.id.id,
                   [=](const std::optional<std::string>& code, const RailAnswer& failure) {
                     if (!code) return done(failure);
                     if (!code->empty()) return initiate(to, s, *code, not_after, done);
                     done(answer_for(CodeMeaning::elsewhere, "no_participant",
                                     "the bank of this IBAN is not in PI-SPI's list of participants"));
                   });
}

RailAnswer read_confirmation(const Settings& settings, const Settlement& s, const HttpResponse& response) {
  if (response.status == 404 && settings.keeps_payments)
    return operator_says(Outcome::rejected, unknown_there,
                         "the participant does not know it, and has promised to keep what it pays");
  auto answer = read_state(s, response);
  return waits_for_us(answer) ? not_understood(response) : answer;
}

/// A refusal that an inquiry shows may be that of an earlier try, unless this one is known to have arrived.
RailAnswer read_return(const Settlement& s, bool has_arrived, const HttpResponse& response) {
  const OperatorAnswer said = said_in(response);
  if (response.status != 200 || said.at("end2endId") != in_metadata(s.order, returns_member))
    return not_understood(response);
  const auto state = said.at("retourStatut");
  if (state == "IRREVOCABLE") return operator_says(Outcome::completed);
  if (state == "REJETE" && has_arrived) return refused_with(said.at("retourStatutRaison"));
  if (state == "REJETE" || state.empty())
    return operator_says(Outcome::not_found, "no_return", "the participant shows no return under way");
  return operator_says(Outcome::accepted);
}

RailAnswer read_sent_return(const Settlement& s, const HttpResponse& response) {
  if (is_forbidden(response)) return operator_says(Outcome::rejected, "http_403", problem_in(response));
  if (is_turned_away(response)) return turned_away(response);
  auto answer = read_return(s, true, response);
  return answer.outcome == Outcome::not_found ? not_understood(response) : answer;
}

RailAnswer read_cancellation(const HttpResponse& response) {
  const bool is_cancelled =
      response.status == 204 ||
      (response.status == 200 && OperatorAnswer(response.body).at("statut") == "ANNULE");
  return is_cancelled ? cancelled() : not_understood(response);
}
}  // namespace

void send(const ParticipantPtr& to, const SettlementPtr& s, int attempt, std::int64_t not_after,
          const Done& done) {
  if (const auto path = returned_by(s); !path.empty())
    return send_to_operator(to->line, to->client, s, attempt, not_after,
                            to->request("PUT", path + "/retours"), done,
                            std::bind_front(read_sent_return, s));
  const bool to_iban = !collects(s->order) && is_iban(s->order.payee);
  if ((!to_iban && !is_alias(outer_party(s->order))) || s->order.amount.currency.code() != "XOF")
    return done(answer_for(CodeMeaning::elsewhere, "no_alias",
                           "PI-SPI pays only francs, and only to an alias or an IBAN"));
  if (s->bank_reference.empty())
    return to_iban ? initiate_to_iban(to, s, not_after, done) : initiate(to, s, "", not_after, done);
  send_to_operator(
      to->line, to->client, s, 1, not_after, to->request("PUT", decisions_of(s), R"({"decision":true})"),
      done, [to, s](const HttpResponse& response) { return read_confirmation(to->settings, s, response); });
}

void inquire(const ParticipantPtr& at, const SettlementPtr& s, const Done& done) {
  // The feed has found it as IRREVOCABLE.
  if (comes_unasked(s->order))
    return done({.outcome = Outcome::completed, .reached = Reached::bank, .remembered = true});
  if (const auto path = returned_by(s); !path.empty())
    return ask_operator(at->line, at->client, s, at->request("GET", path), done,
                        std::bind_front(read_return, s, s->accepted_at != 0));
  look_up(at, s, [=](RailAnswer found) {
    if (found.outcome != Outcome::not_found) return done(std::move(found));
    const bool may_be_confirmed =
        s->status != Status::FUNDS_LOCKED && (!s->bank_reference.empty() || s->accepted_at != 0);
    if (may_be_confirmed && waits_for_us(found))
      return ask_operator(at->line, at->client, s,
                          at->request("PUT", decisions_of(s), R"({"decision":false})"), done,
                          read_cancellation);
    // After `accepted` the settlement calls people by itself.
    if (may_be_confirmed && s->accepted_at == 0 && !at->settings.keeps_payments)
      found.outcome = Outcome::unknown;
    found.bank_reference.clear();  // Only a send records it, so that the holder's name is screened.
    found.holder.clear();
    done(std::move(found));
  });
}

void ask_holder(const ParticipantPtr& at, const Party& payee, const HolderSource::Told& told) {
  if (!is_alias(payee)) return told("");
  at->client.perform(at->json_request("GET", "/alias/" + percent_encoded(payee.id.id)),
                     [told](const HttpResponse& response) {
                       if (response.status != 200 && response.status != 404) return told(std::nullopt);
                       told(said_in(response).at("client.nom"));
                     });
}

bool takes_request(const Participant& at, RequestForm form, SettlementOrder order) {
  order.flow = Flow::collection;
  std::swap(order.payer, order.payee);
  const Settlement trial{.order = std::move(order),
                         .reference = std::string(certification_prefix) + random_hex(13)};
  Settings settings = at.settings;
  settings.request_form = form;
  const auto response =
      at.client.await(at.json_request("POST", resource_of(trial), order_for(settings, trial)));
  if (response.status != 200 || said_in(response).at("statut") != undecided) return false;
  at.client.await(at.json_request("PUT", decisions_of(trial), R"({"decision":false})"));
  return true;
}

}  // namespace settled::pi_spi
