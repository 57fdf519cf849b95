#include "apps/settlectl/install/demo_books.hpp"

#include "config/places.hpp"

#include <nlohmann/json.hpp>

#include <fstream>

namespace settled::ctl {
namespace {
std::string date_of(Micros at) { return rfc3339(at).substr(0, 10); }
}  // namespace

DemoBooks::DemoBooks(const Context& context, DemoClerk& clerk)
    : context_(context),
      clerk_(clerk),
      sandbox_(read_endpoint(context).value().sandbox),
      francs_(
          open({"treasury", "COTOBJBJ", "XOF", "", "Cantonnement, Banque du Littoral"}, "SBX-CANTON-XOF")),
      cedis_(open({"treasury", "KUMAGHKU", "GHS", "", "Trust account, Ashanti"}, "SBX-TRUST-GHS")),
      operating_(open({"treasury", "BAMKMLBA", "XOF", "", "Exploitation, Banque Djoliba"}, "SBX-MAISON-XOF")),
      float_(open({"nostro", "MTN-CI", "XOF", "", "MTN MoMo Côte d'Ivoire"}, "SBX-MTN-CI-XOF")) {
  for (const AtBank& one : {francs_, cedis_, float_})
    clerk_.record("own_account", one.id, {{"safeguarding", true}});
  for (const auto& [account, amount] :
       {std::pair<AtBank, std::int64_t>(francs_, 5'020'000'000), {cedis_, 10'750'000}}) {
    const auto reference = next_reference("DEPOT");
    clerk_.post(
        "/accounts/" + account.id + "/fund",
        {{"amount", std::to_string(amount)}, {"currency", account.currency}, {"reference", reference}});
    book_at_bank(account, amount, reference);
  }
  enter(operating_, "equity", 30'000'000, "Capital");
  clerk_.record("connector_price", "mtn_momo",
                R"({"prices": [{"currency": "XOF", "for": "collect", "percent": "0.8"}]})"_json);
  std::ifstream chart(share_folder() / "examples" / "chart.json");
  clerk_.record("chart", "default", json::parse(chart));
}

DemoBooks::AtBank DemoBooks::open(const PracticeAccount& account, const std::string& number) {
  const auto id = clerk_.open(account);
  require(clerk_.client().send("PATCH", "/api/v1/accounts/" + id, dumped({{"external_id", number}})),
          clerk_.client().url());
  return {id, number, account.currency};
}

std::string DemoBooks::next_reference(const char* prefix) {
  return prefix + ('-' + std::to_string(++serial_));
}

void DemoBooks::book_at_bank(const AtBank& account, std::int64_t amount, const std::string& reference,
                             const char* kind) {
  const json line{{"id", fresh_key()},
                  {"account", account.number},
                  {"amount", std::to_string(amount)},
                  {"reference", reference},
                  {"kind", kind}};
  require(call_url(context_, sandbox_, "/sandbox/statement-lines", dumped(line)), sandbox_);
}

void DemoBooks::enter(const AtBank& account, const char* other, std::int64_t amount, const char* reason) {
  const auto reference = next_reference("PIECE"), sum = std::to_string(std::abs(amount));
  const json lines{{{"account", account.id}, {amount > 0 ? "debit" : "credit", sum}},
                   {{"account", other}, {amount > 0 ? "credit" : "debit", sum}}};
  const auto entry = clerk_.post(
      "/journal-entries",
      {{"reason", reason}, {"currency", account.currency}, {"reference", reference}, {"lines", lines}});
  clerk_.approve("/records/journal_entry/" + text(entry, "id"), entry.at("proposal"));
  book_at_bank(account, amount, reference);
}

void DemoBooks::transfer(const char* type, const AtBank& to, std::int64_t amount) {
  if (amount <= 0) return;
  const auto reference = next_reference("VIR");
  const auto made = clerk_.post("/own-transfers", {{"type", type},
                                                   {"from", francs_.id},
                                                   {"to", to.id},
                                                   {"amount", std::to_string(amount)},
                                                   {"currency", "XOF"},
                                                   {"outside", true},
                                                   {"reference", reference},
                                                   {"again", true}});
  book_at_bank(francs_, -amount, reference);
  book_at_bank(to, amount, reference);
  clerk_.post("/own-transfers/" + text(made, "id") + "/arrival", {{"reason", "Vu sur le portail"}});
}

void DemoBooks::top_up(const std::string& employer) {
  const auto missing = [this](const std::string& account, std::int64_t wanted) {
    constexpr std::int64_t step = 500'000;
    return (wanted - std::stoll(text(fetch(clerk_.client(), "/api/v1/accounts/" + account), "balance"))) /
           step * step;
  };
  if (const auto deposit = missing(employer, 15'000'000); deposit > 0) {
    const auto reference = next_reference("DEPOT");
    for (const std::string& account : {employer, francs_.id})
      clerk_.post("/accounts/" + account + "/fund",
                  {{"amount", std::to_string(deposit)}, {"currency", "XOF"}, {"reference", reference}});
    book_at_bank(francs_, deposit, reference);
  }
  transfer("refill", float_, missing(float_.id, 8'000'000));
}

void DemoBooks::import_statements(Micros day) {
  ApiClient& client = clerk_.client();
  for (const AtBank& one : {francs_, cedis_, operating_, float_}) {
    const auto file =
        call_url(context_, sandbox_,
                 "/sandbox/statements?format=camt.053&account=" + one.number + "&date=" + date_of(day));
    require(file, sandbox_);
    const auto id = text(
        parsed(client.upload("/api/v1/bank-statements?file_name=" + one.number + '-' + date_of(day) + ".xml",
                             FileBytes(file.body)),
               client.url()),
        "id");
    clerk_.approve("/records/statement_acceptance/" + id,
                   clerk_.post("/bank-statements/" + id + "/accept", {{"reason", "Du portail de la banque"}})
                       .at("proposal"));
  }
  clerk_.post("/reconciliations", json::object());
}

void DemoBooks::end_week() {
  const auto cover = fetch(clerk_.client(), "/api/v1/cover?currency=XOF").at("data").at(0);
  if (cover.at("state") == "covered")
    transfer("sweep", operating_, std::stoll(text(cover, "fees_not_swept")));
  enter(operating_, "cost", -12'500, "Frais bancaires");
}

void DemoBooks::charge_fee(const std::string& payment) {
  const auto sale = fetch(clerk_.client(), "/api/v1/settlements/" + payment);
  if (sale.at("status") != "COMPLETED" || sale.at("from_bank") != "MTN-CI") return;
  if (const auto fee = std::stoll(text(sale, "amount")) * 8 / 1'000; fee > 0)
    book_at_bank(float_, -fee, text(sale, "reference"), "charge");
}

void DemoBooks::close(Micros first_day) {
  const auto period = date_of(first_day);
  clerk_.approve("/records/closing/" + period,
                 clerk_.post("/closings/" + period, {{"reason", "Fin de journée"}}).at("proposal"));
}
}  // namespace settled::ctl
