// Payments, requests to pay and returns. pi_spi.hpp has the steps.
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
constexpr const char* duplicate = "DU03";

std::string resource_of(const Settlement& s) {
  return collects(s.order) ? "/demandes-paiements" : "/paiements";
}
std::string decisions_of(const Settlement& s) {
  return resource_of(s) + '/' + s.reference + "/confirmations";
}
bool is_alias(const Party& party) { return party.id && party.id.type == IdType::ALIAS; }

/// The path of the payment that this refund returns. Empty: it is a payment of its own.
std::string returned_by(const Settlement& s) {
  const auto id = s.order.flow == Flow::repayment ? in_metadata(s.order, returns_member) : "";
  return id.empty() ? id : "/paiements/" + percent_encoded(id);
}

std::string order_for(const Settings& settings, const Settlement& s) {
  constexpr std::size_t motif_max = 140;
  const bool asks = collects(s.order);
  std::string motif;
  for (const char32_t c : decode_utf8(s.order.purpose).value_or(U"").substr(0, motif_max))
    append_utf8(motif, c);
  JsonObject json;
  json.text("txId", s.reference)
      .text(asks ? "payeAlias" : "payeurAlias", settings.alias)
      .text(asks ? "payeurAlias" : "payeAlias", outer_party(s.order).id.id)
      .number("montant", s.order.amount.minor)
      .flag("confirmation", true)
      .text_if_given("motif", motif)
      .text("refDocNumero", asks || !s.id ? s.reference : s.id.text());  // the feed finds it by this
  // An online request must be due within three minutes.
  if (asks) json.text("categorie", "521").time("dateLimitePaiement", wall_time() + 170 * one_second);
  return json.done();
}

RailAnswer refused_with(std::string code) {
  using enum Decline;
  static const Declines declines{{"BE23", no_wallet},
                                 {"AC03", no_wallet},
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

/// Gets the name of the alias's holder, which must not go into an answer. May be null.
using NameSeen = std::shared_ptr<std::string>;

RailAnswer state_in(const OperatorAnswer& said, const Settlement& s, const NameSeen& unscreened) {
  const auto state = said.at("statut"), id = said.at("end2endId"), amount = said.at("montant");
  const auto differs = [](const std::string& theirs, const std::string& ours) {
    return !theirs.empty() && !ours.empty() && theirs != ours;
  };
  if (said.at("statutRaison") == duplicate)
    return operator_says(Outcome::unknown, duplicate, "the participant has had this txId before");
  if (said.at("txId") != s.reference || differs(id, s.bank_reference) ||
      differs(said.at(collects(s.order) ? "payeurAlias" : "payeAlias"), outer_party(s.order).id.id) ||
      (!amount.empty() && !same_money(amount, "XOF", s.order.amount)))
    return operator_says(Outcome::unknown, "wrong_reference",
                         "the participant answered about another payment or amount");
  if (state == "REJETE") return refused_with(said.at("statutRaison"));
  if (state == "ANNULE") return cancelled();
  if (state == "IRREVOCABLE" || state == "ENVOYE")
    return operator_says(state == "ENVOYE" ? Outcome::accepted : Outcome::completed, "", "", id);
  if (state != undecided)
    return operator_says(Outcome::unknown, state, "the participant gives no state that we know");
  const auto named = in_metadata(s.order, "recipient_name"),
             holder = said.at(collects(s.order) ? "payeurNom" : "payeNom");
  const bool is_other = s.order.flow == Flow::disbursement && !named.empty() && !holder.empty() &&
                        !is_its_holder(named, holder);
  // The order's own texts have been screened.
  if (unscreened && holder != named) *unscreened = holder;
  return operator_says(Outcome::not_found, is_other ? of_other_holder : undecided, "we have not confirmed it",
                       id);
}

bool waits_for_us(const RailAnswer& answer) {
  return answer.code == undecided || answer.code == of_other_holder;
}

/// A 403 without the participant's words is that of its gateway, about our access.
bool is_forbidden(const HttpResponse& response) {
  return response.status == 403 && !OperatorAnswer(response.body).at("detail").empty();
}

RailAnswer read_state(const Settlement& s, const HttpResponse& response, const NameSeen& holder = {}) {
  if (is_turned_away(response) && response.status != 403) return turned_away(response);
  return response.status == 200 ? state_in(OperatorAnswer(with_plain_texts(response.body)), s, holder)
                                : not_understood(response);
}

/// A refused copy may stand in front of the payment. The list has both.
void look_up(const ParticipantPtr& at, const SettlementPtr& s, const NameSeen& holder, const Done& done) {
  const auto read_one = [s, holder](const HttpResponse& response) {
    if (response.status == 404)
      return operator_says(Outcome::not_found, "http_404", "the participant does not know it");
    return is_about_us(response) ? turned_away(response) : read_state(s, response, holder);
  };
  ask_operator(
      at->line, at->client, s, at->request("GET", resource_of(s) + '/' + s->reference),
      [=](const RailAnswer& first) {
        const bool may_be_a_copy = first.code == duplicate || first.code == "wrong_reference" ||
                                   (first.outcome == Outcome::rejected && s->bank_reference.empty());
        if (!may_be_a_copy || collects(s->order)) return done(first);
        ask_operator(at->line, at->client, s, at->request("GET", "/paiements?txId=" + s->reference), done,
                     [s, first, holder](const HttpResponse& response) {
                       const auto all = OperatorAnswer(with_plain_texts(response.body)).list("data");
                       if (response.status != 200 || !all) return not_understood(response);
                       RailAnswer best = first;
                       for (const OperatorAnswer& one : *all)
                         if (auto answer = state_in(one, s, holder);
                             answer.outcome != Outcome::unknown &&
                             (best.outcome == Outcome::unknown || best.outcome == Outcome::rejected))
                           best = std::move(answer);
                       return best;
                     });
      },
      read_one);
}

/// The first step moves no money, so it leaves no doubt.
RailAnswer after_first_step(RailAnswer answer) {
  if (answer.code == of_other_holder)
    return operator_says(Outcome::rejected, answer.code,
                         "the alias belongs to another person than recipient_name");
  if (answer.code == undecided && !answer.bank_reference.empty()) answer.reached = Reached::held_back;
  if (answer.outcome == Outcome::unknown || answer.outcome == Outcome::not_found)
    answer.outcome = Outcome::not_sent;
  return answer;
}

/// Without its id, the first step is never confirmed.
Done unless_listed(const ParticipantPtr& at, const NameSeen& holder, const Done& done) {
  return [=](const RailAnswer& answer) {
    if (answer.code != undecided || holder->empty() || !at->screen) return done(answer);
    at->screen(*holder, [=](std::optional<bool> is_listed) {
      if (!is_listed) return done(operator_says(Outcome::not_sent, "not_screened", "the ledger is busy"));
      done(*is_listed ? refused_with("RR04") : answer);
    });
  };
}

void initiate(const ParticipantPtr& to, const SettlementPtr& s, std::int64_t not_after, const Done& end) {
  const auto holder = std::make_shared<std::string>();
  const Done done = unless_listed(to, holder, end);
  const auto read = [s, holder](const HttpResponse& response) {
    if (is_turned_away(response) && !is_forbidden(response)) return turned_away(response);
    if (response.status != 400 && response.status != 403) return read_state(s, response, holder);
    return operator_says(Outcome::rejected, "http_" + std::to_string(response.status),
                         OperatorAnswer(response.body).at("detail"));
  };
  const auto go_on = [=](RailAnswer said) {
    if (said.outcome != Outcome::rejected && said.code != duplicate)
      return done(after_first_step(std::move(said)));
    // The refusal may be about this copy alone: a restored backup does not know of an earlier one.
    if (said.code == duplicate) said.outcome = Outcome::accepted;
    look_up(to, s, holder, [=](RailAnswer found) {
      const bool says_no_more = found.code == "http_404" || found.code == duplicate;
      done(says_no_more ? said : after_first_step(std::move(found)));
    });
  };
  send_to_operator(to->line, to->client, s, 1, not_after,
                   to->request("POST", resource_of(s), order_for(to->settings, s)), go_on, read);
}

/// A refusal that an inquiry shows may be that of an earlier try, unless this one is known to have arrived.
RailAnswer read_return(const Settlement& s, bool has_arrived, const HttpResponse& response) {
  const OperatorAnswer said(with_plain_texts(response.body));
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
  if (response.status == 403)
    return operator_says(Outcome::rejected, "http_403", OperatorAnswer(response.body).at("detail"));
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
  if (!is_alias(outer_party(s->order)) || s->order.amount.currency.code() != "XOF")
    return done(
        answer_for(CodeMeaning::elsewhere, "no_alias", "PI-SPI pays only francs, and only to an alias"));
  if (s->bank_reference.empty()) return initiate(to, s, not_after, done);
  send_to_operator(to->line, to->client, s, 1, not_after,
                   to->request("PUT", decisions_of(s), R"({"decision":true})"), done,
                   [s](const HttpResponse& response) {
                     auto answer = read_state(s, response);
                     return waits_for_us(answer) ? not_understood(response) : answer;
                   });
}

void inquire(const ParticipantPtr& at, const SettlementPtr& s, const Done& done) {
  // The feed has found it as IRREVOCABLE.
  if (comes_unasked(s->order))
    return done({.outcome = Outcome::completed, .reached = Reached::bank, .remembered = true});
  if (const auto path = returned_by(s); !path.empty())
    return ask_operator(at->line, at->client, s, at->request("GET", path + "/statuts"), done,
                        std::bind_front(read_return, s, s->accepted_at != 0));
  look_up(at, s, {}, [=](RailAnswer found) {
    if (found.outcome != Outcome::not_found) return done(std::move(found));
    const bool may_be_confirmed =
        s->status != Status::FUNDS_LOCKED && (!s->bank_reference.empty() || s->accepted_at != 0);
    if (may_be_confirmed && waits_for_us(found))
      return ask_operator(at->line, at->client, s,
                          at->request("PUT", decisions_of(s), R"({"decision":false})"), done,
                          read_cancellation);
    // After `accepted` the settlement calls people by itself.
    if (may_be_confirmed && s->accepted_at == 0) found.outcome = Outcome::unknown;
    found.bank_reference.clear();  // only a send that has checked the name records it
    done(std::move(found));
  });
}

// There is no look-up. So this begins a payment of one franc, and cancels it.
void ask_holder(const ParticipantPtr& at, const Party& payee, const HolderSource::Told& told) {
  if (!is_alias(payee)) return told("");
  const SettlementPtr probe(Settlement{.order = {.payee = payee, .amount = {1, *currency_from("XOF")}},
                                       .reference = "NC" + random_hex(13)});
  at->client.perform(at->json_request("POST", "/paiements", order_for(at->settings, probe)),
                     [=](const HttpResponse& response) {
                       const OperatorAnswer said(response.body);
                       if (said.at("statut") == undecided)
                         at->client.perform(
                             at->json_request("PUT", decisions_of(probe), R"({"decision":false})"),
                             [](const HttpResponse&) {});
                       told(response.status == 200 ? std::optional(said.at("payeNom")) : std::nullopt);
                     });
}

}  // namespace settled::pi_spi
