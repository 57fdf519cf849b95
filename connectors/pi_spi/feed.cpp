// What comes to our alias, what comes back, and recalls.
#include "connectors/pi_spi/participant.hpp"
#include "domain/written/written_phone.hpp"
#include "text/catalogue/house/incoming.hpp"
#include "text/encoding/hex.hpp"
#include "text/encoding/utf8.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <charconv>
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

  std::vector<Received> received_since(Micros since, const IsNews& is_news) override {
    std::vector<Received> all;
    each_of("payeAlias=" + percent_encoded(alias()) + "&statut=IRREVOCABLE", since,
            [&](const OperatorAnswer& one) {
              // A participant may ignore a filter.
              if (one.at("payeAlias") != alias() || one.at("statut") != "IRREVOCABLE" ||
                  time_from(one.at("dateIrrevocabilite")).value_or(since) < since)
                return;
              if (is_news(one.at("end2endId"))) all.push_back(received(one));
            });
    return all;
  }

  std::vector<Returned> returned() override {
    std::vector<Returned> all;
    each_of("payeurAlias=" + percent_encoded(alias()) + "&retourStatut=IRREVOCABLE",
            wall_time() - returns_within, [&](const OperatorAnswer& one) {
              if (one.at("payeurAlias") == alias() && one.at("retourStatut") == "IRREVOCABLE" &&
                  is_like_our_reference(one.at("txId")))
                all.push_back({one.at("txId"), one.at("end2endId"),
                               SettlementId::from(one.at("refDocNumero")).value_or(SettlementId{})});
            });
    return all;
  }

  std::vector<std::string> given_back() override {
    std::vector<std::string> all;
    each_of("payeAlias=" + percent_encoded(alias()) + "&retourStatut=IRREVOCABLE",
            wall_time() - returns_within, [&](const OperatorAnswer& one) {
              if (one.at("payeAlias") == alias() && one.at("retourStatut") == "IRREVOCABLE")
                all.push_back(one.at("end2endId"));
            });
    return all;
  }

  RecallState recall_of(const Settlement& payment) override {
    if (payment.bank_reference.empty()) return {};
    const auto answer = answer_in(call("GET", "/paiements?txId=" + payment.reference));
    for (const OperatorAnswer& one : answer.list("data").value_or(std::vector<OperatorAnswer>()))
      if (one.at("end2endId") == payment.bank_reference) return recall_in(one);
    return {};
  }

  RecallState recall(const Settlement& payment, const std::string& code) override {
    if (payment.bank_reference.empty()) return {true, true, "a return cannot be recalled"};
    // PI-SPI has neither of these two.
    const auto reason = code == "CUST" || code == "TECH" ? "SVNR" : code;
    const auto response =
        call("POST", "/paiements/" + percent_encoded(payment.bank_reference) + "/annulations",
             JsonObject{}.text("raison", reason).done());
    if (response.status == 403 || response.status == 404)
      return {true, true, "HTTP " + std::to_string(response.status)};
    return recall_in(answer_in(response));
  }

 private:
  const std::string& alias() const { return at_->settings.alias; }

  HttpResponse call(const char* method, const std::string& path, std::string body = {}) const {
    auto request = at_->json_request(method, path, std::move(body));
    request.answer_bytes_max = 1U << 20U;
    return at_->client.await(std::move(request));
  }

  static OperatorAnswer answer_in(const HttpResponse& response) {
    OperatorAnswer said(with_plain_texts(response.body));
    if (response.status != 200 || !said) throw std::runtime_error(failure_in_words(response));
    return said;
  }

  static RecallState recall_in(const OperatorAnswer& payment) {
    const auto state = payment.at("annulationStatut");
    if (state == "REJETE") return {true, true, "REJETE " + payment.at("annulationStatutRaison")};
    return {!state.empty(), state == "IRREVOCABLE" || payment.at("retourStatut") == "IRREVOCABLE"};
  }

  /// The document has two forms of `meta`, so it reads on until a page brings nothing new.
  void each_of(const std::string& filter, Micros since,
               const std::function<void(const OperatorAnswer&)>& take) const {
    const auto path = "/paiements?" + filter +
                      "&dateIrrevocabilite%5Bgte%5D=" + percent_encoded(rfc3339(since).substr(0, 19) + 'Z') +
                      "&sort=dateIrrevocabilite&size=100";
    std::set<std::string> seen;
    for (std::string page;;) {
      const auto answer =
          answer_in(call("GET", page.empty() ? path : path + "&page=" + percent_encoded(page)));
      const auto items = answer.list("data");
      if (!items) throw std::runtime_error("the list of payments has no data");
      const auto before = seen.size();
      for (const OperatorAnswer& one : *items)
        if (seen.insert(one.at("end2endId") + one.at("statut")).second) take(one);
      page = answer.at("meta.next");
      if (const auto number = answer.at("meta.page"); page.empty() && all_digits(number))
        page = std::to_string(std::stoll(number) + 1);
      if (seen.size() == before || page.empty()) return;
    }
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
};
}  // namespace

std::string with_plain_texts(std::string_view json) {
  std::string plain;
  while (!json.empty()) {
    auto size = utf8_length(json);
    bool is_plain = size > 0 && !has_control(json.substr(0, 1));
    if (json.starts_with("\\u") && json.size() >= 6) {
      size = 6;
      unsigned unit = 0;
      std::from_chars(json.data() + 2, json.data() + size, unit, 16);
      is_plain = unit >= ' ' && unit != 0x7F && (unit < 0xD800 || unit > 0xDFFF);
    } else if (json.starts_with('\\') && json.size() >= 2) {
      size = 2;
      is_plain = json[1] == '"' || json[1] == '\\' || json[1] == '/';
    }
    plain += is_plain ? json.substr(0, size) : " ";
    json.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return plain;
}

std::unique_ptr<RailFeed> feed_of(ParticipantPtr participant) {
  return std::make_unique<Feed>(std::move(participant));
}

}  // namespace settled::pi_spi
