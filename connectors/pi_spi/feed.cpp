// What comes to our alias, what comes back, and recalls.
#include "connectors/pi_spi/participant.hpp"
#include "domain/written/written_phone.hpp"
#include "telemetry/failpoint.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <set>

namespace settled::pi_spi {
namespace {
/// Only a text that is nothing else names a wallet, because a payee is never guessed.
Party wallet_named_in(const OperatorAnswer& payment) {
  for (const char* member : {"refDocNumero", "motif"}) {
    const std::string text(trimmed(payment.at(member)));
    if (const auto id = AccountId::from(text)) return {.account = *id};
    if (const auto phone = phone_from(text)) return {.phone = *phone};
  }
  return {};
}

bool is_like_our_reference(const std::string& text) {
  return text.size() == no_payment().reference.size() && text.starts_with("ST");
}

class Feed final : public RailFeed {
 public:
  explicit Feed(ParticipantPtr participant) : at_(std::move(participant)) {}

  std::string account() const override { return "pi_spi " + alias(); }
  Micros read_every() const override { return micros(at_->settings.read_every); }

  Reading received_since(Micros since, const IsNews& is_news) override {
    Reading reading;
    const auto take = [&](const OperatorAnswer& one) {
      // A participant may ignore a filter.
      if (one.at("statut") != "IRREVOCABLE" ||
          time_from(one.at("dateIrrevocabilite")).value_or(since) < since)
        return;
      if (is_to_us(one)) {
        if (is_news(one.at("end2endId"))) reading.payments.push_back(received(one));
      } else if (one.at("payeAlias").empty()) {
        reading.gap = one.at("end2endId") + " names no alias, and its account " + one.at("payeCompte") +
                      " is not that of the setting account";
      }
    };
    try {
      for (Pages pages(received_list, "payeAlias=" + percent_encoded(alias()) + from(since), "end2endId");
           !pages.has_ended();) {
        std::ranges::for_each(pages.take(call("GET", pages.path())), take);
        failpoint("between_feed_pages");
      }
    } catch (const std::runtime_error& failure) {
      reading.gap = failure.what();
    }
    // The pages run from the newest. Of two payments for one request, the older one is its answer.
    std::ranges::reverse(reading.payments);
    return reading;
  }

  std::vector<Returned> returned() override {
    std::vector<Returned> all;
    for (const OperatorAnswer& one : with_returns(sent_))
      if (const auto payer = one.at("payeurAlias");
          (payer.empty() || payer == alias()) && is_like_our_reference(one.at("txId")))
        all.push_back({one.at("txId"), one.at("end2endId"),
                       SettlementId::from(one.at("refDocNumero")).value_or(SettlementId{})});
    return all;
  }

  std::vector<std::string> given_back() override {
    std::vector<std::string> all;
    for (const OperatorAnswer& one : with_returns(received_))
      if (is_to_us(one)) all.push_back(one.at("end2endId"));
    return all;
  }

  RecallState recall_of(const Settlement& payment) override {
    if (payment.bank_reference.empty()) return {};
    const auto response = call("GET", "/paiements/" + percent_encoded(payment.bank_reference));
    return response.status == 404 ? RecallState{} : recall_in(answer_in(response));
  }

  RecallState recall(const Settlement& payment, const std::string& code) override {
    if (payment.bank_reference.empty()) return {true, true, "a return cannot be recalled"};
    // PI-SPI has neither of these two.
    const auto reason = code == "CUST" || code == "TECH" ? "SVNR" : code;
    const auto response =
        call("POST", "/paiements/" + percent_encoded(payment.bank_reference) + "/annulations",
             JsonObject{}.text("raison", reason).done());
    if (is_forbidden(response) || response.status == 404)
      return {true, true, "HTTP " + std::to_string(response.status)};
    return recall_in(answer_in(response));
  }

 private:
  static constexpr const char* received_list = "/paiements-recus";

  /// A list in which we look for returns. Nobody has confirmed that participants take a filter for them.
  struct ListOfReturns {
    const char* path;
    bool takes_filter = true;
    Micros next_reading = 0;
  };

  const std::string& alias() const { return at_->settings.alias; }

  /// Some participants show only the account that was paid.
  bool is_to_us(const OperatorAnswer& payment) const {
    const auto paid_alias = payment.at("payeAlias"), account = payment.at("payeCompte");
    return paid_alias.empty() ? account.empty() || account == at_->settings.account : paid_alias == alias();
  }

  static std::string from(Micros since) {
    return "&dateIrrevocabilite%5Bgte%5D=" + percent_encoded(rfc3339(since).substr(0, 19) + 'Z');
  }

  HttpResponse call(const char* method, const std::string& path, std::string body = {}) const {
    return at_->client.await(at_->json_request(method, path, std::move(body)));
  }

  static OperatorAnswer answer_in(const HttpResponse& response) {
    OperatorAnswer said = said_in(response);
    if (response.status != 200 || !said) throw std::runtime_error(failure_in_words(response));
    return said;
  }

  /// The payee's ACCEPTE is only a promise, so we go on asking until the money is back.
  static RecallState recall_in(const OperatorAnswer& payment) {
    const auto state = payment.at("annulationStatut");
    if (payment.at("retourStatut") == "IRREVOCABLE") return {true, true, "", true};
    if (state == "REJETE") return {true, true, "REJETE " + payment.at("annulationStatutRaison")};
    return {!state.empty()};
  }

  /// If the participant refuses or ignores the filter, this reads only the newest payments, and seldom.
  std::vector<OperatorAnswer> with_returns(ListOfReturns& list) const {
    constexpr Micros pause_without_filter = 600 * one_second;
    constexpr int others_max = 5'000;
    std::vector<OperatorAnswer> all;
    if (wall_time() < list.next_reading) return all;
    int others = 0;
    Pages pages(list.path,
                list.takes_filter ? "retourStatut=IRREVOCABLE" + from(wall_time() - returns_within) : "",
                "end2endId");
    while (!pages.has_ended() && others < others_max) {
      const auto response = call("GET", pages.path());
      if (response.status == 400 && std::exchange(list.takes_filter, false)) return all;
      for (OperatorAnswer& one : pages.take(response))
        if (one.at("retourStatut") == "IRREVOCABLE")
          all.push_back(std::move(one));
        else
          ++others;
    }
    if (others > 0) list.next_reading = wall_time() + pause_without_filter;
    return all;
  }

  Received received(const OperatorAnswer& payment) {
    const Currency xof = *currency_from("XOF");
    const auto minor = minor_units_of(payment.at("montant"), xof);
    Received found{
        {.obligation_id = payment.at("end2endId"),
         .payer = {.id = {IdType::ALIAS, payment.at("payeurAlias")}, .name = payment.at("payeurNom")},
         .payee = wallet_named_in(payment),
         .amount = {minor ? *minor : 0, xof},
         .purpose = payment.at("motif"),
         .flow = Flow::from_another_house}};
    const auto category = payment.at("categorie"), back = payment.at("retourStatut");
    const bool of_a_request = category == "500" || category == "521" || category == "401";
    if (of_a_request) found.objection = say_incoming("answers_a_request");
    for (const std::string& id : std::set{payment.at("txId"), payment.at("refDocNumero")}) {
      // Another house that runs this program has such references, too.
      if (!is_like_our_reference(id)) continue;
      const auto response = call("GET", "/demandes-paiements/" + percent_encoded(id));
      if (response.status == 404) continue;
      const auto ours = answer_in(response);
      if (ours.at("end2endId") == found.order.obligation_id ||
          (of_a_request && same_money(ours.at("montant"), "XOF", found.order.amount))) {
        found.request = ours.at("end2endId");
      }
      found.objection = say_incoming("answers_a_request");
    }
    if (payment.hides("payeurNom") || payment.hides("motif"))
      found.objection = say_incoming("text_unreadable");
    if (!back.empty() && back != "REJETE") found.objection = say_incoming("returned_before");
    return found;
  }

  static constexpr Micros returns_within = 100 * one_day;
  const ParticipantPtr at_;
  ListOfReturns sent_{"/paiements-envoyes"}, received_{received_list};
};
}  // namespace

std::unique_ptr<RailFeed> feed_of(ParticipantPtr participant) {
  return std::make_unique<Feed>(std::move(participant));
}

}  // namespace settled::pi_spi
