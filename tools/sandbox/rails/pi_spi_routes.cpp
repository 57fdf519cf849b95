// A participant of PI-SPI. Only confirmed payments are in the bank's log; a restart forgets its own list.
#include "domain/wallets/operators.hpp"
#include "security/hmac.hpp"
#include "text/encoding/base64.hpp"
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
        login_("Basic " + base64_text(access.user + ':' + access.key)) {}

  Answer take(const Request& request) try {
    std::array<std::string, 3> parts;
    std::istringstream path(request.id);
    for (std::string& part : parts) std::getline(path, part, '/');
    const auto& [resource, id, action] = parts;
    if (resource == "token" && request.header("authorization") == login_)
      return {200, Json{{"access_token", tokens_.issue()}, {"expires_in", tokens_.lasts().count()}}.dump()};
    if (resource == "sandbox")
      return id == "receive" ? receive(Json::parse(request.body)) : Answer{200, balance().dump()};
    if (!tokens_.accepts(request)) return problem(401, "invalid_token");
    if (resource == "comptes") return {200, balance().dump()};
    const bool asks = resource == "demandes-paiements";
    if (id.empty())
      return request.method == "POST" ? initiate(Json::parse(request.body), asks) : list(request);

    const bool by_our_id = action.empty() || action == "confirmations";
    Entry* entry = find(by_our_id ? "txId" : "end2endId", id);
    if (!entry || (by_our_id && entry->is_request != asks)) return problem(404, "not_found");
    if (action == "confirmations") return decide(*entry, Json::parse(request.body).at("decision"));
    if (action == "annulations") return recall(*entry, Json::parse(request.body).at("raison"));
    if (action == "retours") {
      if (!entry->is_received) return problem(403, "not_received");
      give_back(*entry, -1);
    }
    return teller_.inquire(entry->json.at("txId"), false,
                           [this, entry](const auto&) { return shown(*entry); });
  } catch (const Json::exception& e) {
    return problem(400, "invalid", e.what());
  }

 private:
  struct Entry {
    Json json;
    bool is_request = false, is_received = false;

    std::string other_alias() const { return json.at(is_request ? "payeurAlias" : "payeAlias"); }
  };
  static constexpr FailureCodes codes{"", "AM04", "AB09", "AM02", "BE23", "AEXR", "ARFR", "AB08", ""};

  static std::string new_id() { return "ESNB001" + random_hex(14); }

  Entry* find(const char* member, const std::string& id) {
    const auto at =
        std::ranges::find_if(entries_, [&](const Entry& one) { return one.json.at(member) == id; });
    return at == entries_.end() ? nullptr : &*at;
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
      return problem(400, "invalid");
    order.update({{"end2endId", new_id()},
                  {"statut", "INITIE"},
                  {"payePays", "SN"},
                  {"dateDemande", rfc3339(wall_time())}});
    Entry entry{std::move(order), asks};
    entry.json[asks ? "payeurNom" : "payeNom"] = name_of_holder(entry.other_alias());
    const char* refusal = entry.json.at("montant") > 10'000'000 ? "AM02" : nullptr;
    if (find("txId", reference)) refusal = "DU03";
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
                .wallet = entry.other_alias()};
    (entry.is_request ? order.debtor_bank : order.creditor_bank) = pi_spi_code;
    // At once, so that no cancellation comes between the decision and its effect.
    return teller_.send_now(order, treatment_of(customer_of(order.wallet), codes),
                            [this, &entry](const Verdict&) { return shown(entry); });
  }

  void give_back(Entry& entry, int sign) {
    if (!entry.json.contains("retourStatut"))
      outside_the_log_ += sign * entry.json.at("montant").get<std::int64_t>();
    entry.json["retourStatut"] = "IRREVOCABLE";
  }

  /// The payee agrees, unless we say that a service was not rendered.
  Answer recall(Entry& entry, const std::string& reason) {
    if (entry.is_received || entry.is_request || entry.json.at("statut") != "IRREVOCABLE")
      return problem(403, "not_paid");
    entry.json["annulationStatut"] = reason == "SVNR" ? "REJETE" : "IRREVOCABLE";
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

  Answer list(const Request& request) {
    constexpr std::size_t page_size = 20;
    const std::size_t page =
        request.query.contains("page") ? Json::parse(request.query.at("page")).get<std::size_t>() : 1;
    auto data = Json::array();
    for (std::size_t found = 0; Entry & entry : entries_) {
      bring_up_to_date(entry);
      const auto fits = [&](const char* name) {
        return !request.query.contains(name) || entry.json.value(name, "") == request.query.at(name);
      };
      if (std::ranges::all_of(std::array{"txId", "payeAlias", "payeurAlias", "statut", "retourStatut"},
                              fits) &&
          found++ / page_size + 1 == page)
        data.push_back(entry.json);
    }
    return {200,
            Json{{"data", data}, {"meta", {{"page", page}, {"limit", page_size}, {"length", data.size()}}}}
                .dump()};
  }

  Bank& bank_;
  Teller teller_;
  Tokens tokens_;
  const std::string login_;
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
