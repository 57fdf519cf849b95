// A participant of PI-SPI, with the habits that an integrator has measured at the BCEAO's simulator. Only
// confirmed payments are in the bank's log; a restart forgets its own list.
#include "domain/wallets/operators.hpp"
#include "security/hmac.hpp"
#include "text/encoding/hex.hpp"
#include "tools/sandbox/customer.hpp"
#include "tools/sandbox/operators.hpp"

#include <nlohmann/json.hpp>

#include <deque>
#include <sstream>

namespace settled::sandbox {
namespace {
class PiSpiParticipant {
 public:
  using Json = nlohmann::json;

  PiSpiParticipant(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access)
      : bank_(bank),
        teller_(server, bank, faults, access.answer_delay),
        tokens_(access.token_lasts),
        access_(access) {}

  Answer take(const Request& request) try {
    std::array<std::string, 3> parts;
    std::istringstream path(request.id);
    for (std::string& part : parts) std::getline(path, part, '/');
    const auto& [resource, id, action] = parts;
    if (resource == "token") return issue_token(request.body);
    if (resource == "sandbox")
      return id == "receive" ? receive(Json::parse(request.body)) : Answer{200, balance().dump()};
    if (!tokens_.accepts(request)) return problem(401, "invalid_token");
    if (request.header("x-api-key") != access_.key) return {403, R"({"message":"Forbidden"})"};
    if (resource == "comptes") return {200, balance().dump()};
    if (resource == "participants") return {200, participants().dump()};
    if (resource == "alias") return holder_of(id);
    if (resource == "paiements-recus" && id.empty()) return list(request, true);
    if (resource == "paiements" && !id.empty() && action != "statuts")
      return by_end_to_end_id(request, id, action);
    const bool asks = resource == "demandes-paiements";
    if (!asks && resource != "paiements-envoyes")
      return {403, R"({"message":"Invalid key=value pair (missing equal-sign) in Authorization header"})"};
    if (id.empty())
      return request.method == "POST" ? initiate(Json::parse(request.body), asks) : list(request, false);
    return by_tx_id(request, id, action, asks);
  } catch (const Json::exception& e) {
    return problem(400, "invalid", e.what());
  }

 private:
  struct Entry {
    Json json;
    bool is_request = false, is_received = false;

    std::string other_party() const {
      return json.value(is_request ? "payeurAlias" : "payeAlias", json.value("payeIban", ""));
    }
    /// Its confirmation gets no answer, and nothing shows it once it is executed.
    bool vanishes() const { return !is_received && other_party().ends_with("forgotten"); }
  };
  static constexpr FailureCodes codes{"", "AM04", "AB09", "AM02", "BE23", "AEXR", "ARFR", "AB08", ""};

  static std::string new_id() { return "ESNB001" + random_hex(14); }

  Answer issue_token(const std::string& form) {
    const auto login = "&client_id=" + percent_encoded(access_.user) +
                       "&client_secret=" + percent_encoded(access_.key) + '&';
    if ((form + '&').find(login) == std::string::npos) return {401, R"({"error":"invalid_client"})"};
    if (form.find("&scope=") != std::string::npos && form.find("&scope=piz%2F") == std::string::npos)
      return {400, R"({"error":"invalid_scope"})"};
    return {200, Json{{"access_token", tokens_.issue()}, {"expires_in", tokens_.lasts().count()}}.dump()};
  }

  static Json participants() {
    auto data = Json::array();
    for (const std::string bank : {"SN010", "SN012", "CI008"})
      data.push_back({{"codeMembre", bank.substr(0, 2) + 'B' + bank.substr(2)},
                      {"codeBanque", bank},
                      {"statut", "ENBL"}});
    return {{"data", data}, {"meta", {{"total", data.size()}}}};
  }

  static Answer holder_of(const std::string& alias) {
    if (customer_of(alias).does == CustomerDoes::has_no_wallet) return problem(404, "not_found");
    return {200,
            Json{{"client", {{"nom", name_of_holder(alias)}, {"pays", "SN"}}}, {"alias", {{"cle", alias}}}}
                .dump()};
  }

  /// A payment that we have sent is no longer listed 27 hours after its execution.
  bool is_forgotten(Entry& entry) {
    bring_up_to_date(entry);
    if (entry.is_received || entry.is_request || entry.json.at("statut") != "IRREVOCABLE") return false;
    const auto executed = time_from(entry.json.at("dateIrrevocabilite").get<std::string>());
    return entry.vanishes() || wall_time() - executed.value() > 27 * one_hour;
  }

  Answer inquire(Entry& entry) {
    return teller_.inquire(entry.json.at("txId"), false,
                           [this, &entry](const auto&) { return shown(entry); });
  }

  /// A decision is about the first copy of a txId. A question gets the last one, which is the refused one.
  Answer by_tx_id(const Request& request, const std::string& id, const std::string& action, bool asks) {
    const bool decides = action == "confirmations";
    Entry* found = nullptr;
    for (Entry& one : entries_)
      if (!one.is_received && one.is_request == asks && one.json.at("txId") == id && !is_forgotten(one) &&
          !(found && (decides || asks)))
        found = &one;
    if (!found) return problem(404, "not_found");
    return decides ? decide(*found, Json::parse(request.body).at("decision")) : inquire(*found);
  }

  Answer by_end_to_end_id(const Request& request, const std::string& id, const std::string& action) {
    const auto entry =
        std::ranges::find_if(entries_, [&](const Entry& one) { return one.json.at("end2endId") == id; });
    if (entry == entries_.end() || entry->vanishes()) return problem(404, "not_found");
    if (action == "annulations") return recall(*entry, Json::parse(request.body).at("raison"));
    if (action == "retours") {
      if (!entry->is_received) return problem(403, "not_received", "only a received payment can be returned");
      give_back(*entry, -1);
    }
    return inquire(*entry);
  }

  Json balance() const {
    return {{"statut", "OUVERT"},
            {"solde", std::stoll(money_at(bank_, pi_spi_code, *currency_from("XOF"))) + outside_the_log_}};
  }

  /// The bank has it from its confirmation on.
  void bring_up_to_date(Entry& entry) {
    Json& json = entry.json;
    const std::string reference = json.at("txId");
    if ((json.at("statut") != "INITIE" && json.at("statut") != "ENVOYE") ||
        bank_.creditor_of(reference).empty())
      return;
    const auto payment = bank_.by_reference(reference);
    json["statut"] = "ENVOYE";
    if (payment && payment->standing == Standing::REJECTED)
      json.update({{"statut", "REJETE"}, {"statutRaison", payment->code}});
    if (payment && payment->standing == Standing::COMPLETED)
      json.update({{"statut", "IRREVOCABLE"}, {"dateIrrevocabilite", rfc3339(wall_time())}});
  }

  Answer shown(Entry& entry) {
    bring_up_to_date(entry);
    return {200, entry.json.dump()};
  }

  Answer initiate(Json order, bool asks) {
    const std::string reference = order.at("txId");
    if (reference.size() > 35 || !order.at("montant").is_number_unsigned() ||
        order.at("confirmation") != true)
      return problem(400, "invalid", "txId, montant or confirmation is wrong");
    if (order.value("motif", "none").size() < 2)
      return problem(400, "invalid", "motif needs 2 to 140 characters");
    if (asks && order.contains("dateLimitePaiement") != (order.at("categorie") == "401"))
      return problem(400, "invalid", "only the category 401 has a dateLimitePaiement");
    if (order.contains("payeIban") != order.contains("payeParticipant"))
      return problem(400, "invalid", "payeIban and payeParticipant go together");
    order.update({{"end2endId", new_id()},
                  {"statut", "INITIE"},
                  {"payePays", "SN"},
                  {"dateDemande", rfc3339(wall_time())}});
    Entry entry{std::move(order), asks};
    entry.json[asks ? "payeurNom" : "payeNom"] = name_of_holder(entry.other_party());
    const char* refusal = entry.json.at("montant") > 10'000'000 ? "AM02" : nullptr;
    if (std::ranges::any_of(
            entries_, [&](const Entry& one) { return !one.is_received && one.json.at("txId") == reference; }))
      refusal = "DU03";
    if (refusal) entry.json.update({{"statut", "REJETE"}, {"statutRaison", refusal}});
    return {200, entries_.emplace_back(std::move(entry)).json.dump()};
  }

  Answer decide(Entry& entry, bool confirms) {
    bring_up_to_date(entry);
    Json& state = entry.json.at("statut");
    if (state == "INITIE" && !confirms) state = "ANNULE";
    if (state != "INITIE")
      return (state == "ANNULE") == confirms ? problem(403, "decided_before") : shown(entry);
    Order order{.reference = entry.json.at("txId"),
                .amount = {entry.json.at("montant"), *currency_from("XOF")},
                .collects = entry.is_request,
                .wallet = entry.other_party()};
    (entry.is_request ? order.debtor_bank : order.creditor_bank) = pi_spi_code;
    // At once, so that no cancellation comes between the decision and its effect.
    return teller_.send_now(
        order, treatment_of(customer_of(order.wallet), codes),
        [this, &entry](const Verdict&) { return entry.vanishes() ? Answer{.drop = true} : shown(entry); });
  }

  void give_back(Entry& entry, int sign) {
    if (!entry.json.contains("retourStatut"))
      outside_the_log_ += sign * entry.json.at("montant").get<std::int64_t>();
    entry.json["retourStatut"] = "IRREVOCABLE";
  }

  /// The payee agrees, unless we say that a service was not rendered.
  Answer recall(Entry& entry, const std::string& reason) {
    if (entry.is_received || entry.is_request || entry.json.at("statut") != "IRREVOCABLE")
      return problem(403, "not_paid", "only a payment that we have made can be recalled");
    entry.json["annulationStatut"] = reason == "SVNR" ? "REJETE" : "ACCEPTE";
    if (reason == "SVNR")
      entry.json["annulationStatutRaison"] = "CUST";
    else
      give_back(entry, 1);
    return shown(entry);
  }

  Answer receive(const Json& given) {
    Json json{{"txId", random_hex(8)},   {"end2endId", new_id()},
              {"payeurAlias", "payer"},  {"categorie", "733"},
              {"statut", "IRREVOCABLE"}, {"dateIrrevocabilite", rfc3339(wall_time())}};
    json.update(given);
    outside_the_log_ += json.at("montant").get<std::int64_t>();
    return shown(entries_.emplace_back(Entry{std::move(json), false, true}));
  }

  /// The payment that answers a request of ours is among the received ones.
  static bool is_listed(const Entry& entry, bool of_received) {
    if (entry.is_request) return of_received && entry.json.at("statut") == "IRREVOCABLE";
    return entry.is_received == of_received;
  }

  /// The newest comes first. `meta.page` is a cursor, which only the empty page after the last one lacks.
  Answer list(const Request& request, bool of_received) {
    constexpr std::size_t page_size = 20;
    if (request.query.contains("statut")) return problem(400, "invalid", "statut is not allowed");
    constexpr std::string_view cursor_mark = "before+/";
    auto next = entries_.size();
    if (const auto page = request.query.find("page"); page != request.query.end()) {
      if (!page->second.starts_with(cursor_mark)) return problem(400, "invalid", "page is no cursor");
      next = std::min(next, Json::parse(page->second.substr(cursor_mark.size())).get<std::size_t>());
    }
    auto data = Json::array();
    while (next > 0 && data.size() < page_size) {
      Entry& entry = entries_[--next];
      const auto fits = [&](const char* name) {
        return !request.query.contains(name) || entry.json.value(name, "") == request.query.at(name);
      };
      if (!is_forgotten(entry) && is_listed(entry, of_received) &&
          std::ranges::all_of(std::array{"txId", "payeAlias", "payeurAlias", "retourStatut"}, fits))
        data.push_back(entry.json);
    }
    Json meta{{"total", data.size()}};
    if (!data.empty()) meta["page"] = std::string(cursor_mark) + std::to_string(next);
    return {200, Json{{"data", data}, {"meta", meta}}.dump()};
  }

  Bank& bank_;
  Teller teller_;
  Tokens tokens_;
  const OperatorAccess access_;
  std::deque<Entry> entries_;
  std::int64_t outside_the_log_ = 0;  // received, and returned either way
};
}  // namespace

void add_pi_spi_routes(HttpServer& server, Bank& bank, FaultBook& faults, const OperatorAccess& access) {
  server.route("", "/pi-spi/{path}",
               written(bank, std::bind_front(&PiSpiParticipant::take, std::make_shared<PiSpiParticipant>(
                                                                          server, bank, faults, access))));
}

}  // namespace settled::sandbox
