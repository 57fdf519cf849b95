#include "tools/drill/world/rails.hpp"

#include "postgres/child_process.hpp"
#include "tools/drill/plan.hpp"
#include "tools/drill/world/house.hpp"
#include "tools/drill/world/settling.hpp"
#include "tools/sandbox/server.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <csignal>

namespace settled::drill::world {
namespace {
constexpr std::int64_t rail_float = 1'000'000'000, wallet_at_first = 50'000'000;

std::string rail_settings(const std::string& url) {
  return fmt::format(R"([settlement]
windows = "scheduled"
inquiry_first_ms = 50
inquiry_max_ms = 500
send_begins_max_ms = 2000
shutdown_grace_s = 1
[breaker]
timeout_ms = 1000
[[connector]]
name = "pawapay"
type = "pawapay"
url = "{0}/pawapay"
token = "env:RAIL_KEY"
{1}
[[connector]]
name = "pi_spi"
type = "pi_spi"
url = "{0}/pi-spi"
token_url = "{0}/pi-spi/token"
client_id = "sandbox"
client_secret = "env:RAIL_KEY"
api_key = "env:RAIL_KEY"
scope_prefix = "piz/"
alias = "house"
account = "1"
read_every_s = 1
{1}
[[connector]]
name = "files"
type = "iso20022"
message = "pacs.008.001.08"
url = "{0}/files"
banks = ["*"]
paying_bank = "FILASNDA"
holder_name = "The House"
holder_town = "Dakar"
holder_country = "SN"
holder_bic = "SETLSNDA"
refuses_duplicates = true
gather_ms = 100
poll_every_s = 1
ask_after_s = 2
)",
                     url, "send_timeout_ms = 2000\nnot_found_final_after_ms = 2000\ninquiry_pause_ms = 500");
}

class RailPlay {
 public:
  RailPlay(Site& site, sandbox::Server& rails, std::uint64_t seed)
      : site_(site), rails_(rails), chance_(chance_of(seed, 0, 0)) {
    for (const char* fault :
         {R"("drop_answer")", R"("drop_before")", R"("refuse")", R"("late_effect","ms":500)",
          R"("pending","ms":1500)", R"("error","op":"INQUIRY")"})
      if (!accepted(outside_.post("/sandbox/faults", fmt::format(R"({{"rate":0.07,"kind":{}}})", fault))))
        throw Broken("the sandbox refuses a fault");
  }

  void play() {
    constexpr int turns = 60, turns_per_kill = 25;
    for (int turn = 1; turn <= turns; ++turn) {
      const int amount = between(chance_, 100, 90'000);
      const bool collects = one_in(chance_, 3);
      order(of_pawapay_, collects, collects ? "payer_msisdn" : "payee_msisdn",
            fmt::format("+2217730{:05}", turn), amount);
      order(of_pi_spi_, collects, collects ? "payer_alias" : "payee_alias", fmt::format("alias-{}", turn),
            amount);
      if (turn > 10 && one_in(chance_, 3))
        outside_.post("/pi-spi/sandbox/receive", json{{"payeAlias", "house"},
                                                      {"montant", amount},
                                                      {"motif", one_in(chance_, 3) ? "loyer" : of_pi_spi_}}
                                                     .dump());
      if (one_in(chance_, 3)) undo_one();
      std::this_thread::sleep_for(
          std::chrono::milliseconds(turn % turns_per_kill == 0 ? between(chance_, 0, 20) : 100));
      if (turn % turns_per_kill != 0) continue;
      site_.end(SIGKILL);
      site_.start();
    }
    rails_.faults().clear();
  }

  /// PI-SPI executes a payment, loses its answer, and then no longer knows it. Empty if it stays in doubt
  /// until people resolve it. `difference` would show a second execution.
  std::string play_forgotten_payment() {
    const auto id = text_in(order(of_pi_spi_, false, "payee_alias", "alias-forgotten", 4'321), "id");
    const auto state = [&] { return house_.get("/settlements/" + id); };
    if (auto wrong = lasting_difference([&] {
          return text_in(state(), "status") == "CONFIRMING" ? "" : "not in doubt: " + state().dump();
        });
        !wrong.empty())
      return wrong;
    site_.end(SIGKILL);
    site_.start();
    site_.await_ready();
    std::this_thread::sleep_for(std::chrono::seconds(5));  // At other rails, "not found" is final after two.
    if (text_in(state(), "status") != "CONFIRMING")
      return "a forgotten payment has left its doubt: " + state().dump();
    return house_.act("/unknowns/" + id + "/resolve", {{"verdict", "executed"}}).done
               ? ""
               : "a forgotten payment cannot be resolved";
  }

  /// People give what is in suspense to the wallet. Empty if all is right then.
  std::string difference() {
    for (const json& open : house_.list("/breaks?"))
      if (open.at("kind") != "not_credited" || !house_.close_break(text_in(open, "id"), of_pi_spi_).done)
        return "a break stays: " + open.dump();
    for (const json& payment : house_.list("/payments?"))
      if (payment.at("ended_at").is_null()) return "a payment stays: " + payment.dump();
    const auto by_pawapay = -rails_.bank().given_to("PAWA-SN", *currency_from("XOF"));
    const auto by_pi_spi =
        outside_.get("/pi-spi/sandbox/balance").json().at("solde").get<std::int64_t>() - rail_float;
    for (const auto& [id, wanted] : {std::pair(of_pawapay_, wallet_at_first + by_pawapay),
                                     {at_pawapay_, rail_float + by_pawapay},
                                     {of_pi_spi_, wallet_at_first + by_pi_spi},
                                     {at_pi_spi_, rail_float + by_pi_spi}})
      if (const auto account = house_.get("/accounts/" + id);
          francs_in(account, "balance") != wanted || francs_in(account, "held") != 0)
        return fmt::format("by its rail this account has {}: {}", wanted, account.dump());
    return by_pawapay == 0 || by_pi_spi == 0 ? "a rail has paid nothing" : "";
  }

 private:
  json order(const std::string& wallet, bool collects, const char* member, const std::string& party,
             int amount) {
    return house_.insist("/payments/initiate", {{"type", collects ? "collect" : "disburse"},
                                                {"account", wallet},
                                                {member, party},
                                                {"amount", std::to_string(amount)},
                                                {"currency", "XOF"}});
  }

  /// The ledger refuses what does not fit.
  void undo_one() {
    const auto all = house_.list("/payments?");
    const json& one = all.at(chance_() % all.size());
    if (one.at("type") == "disburse")
      house_.act("/settlements/" + text_in(one, "id") + "/recall", {{"verdict", "DUPL"}});
    else if (!one.at("account").is_null())
      house_.post("/refunds", {{"payment", one.at("id")}});
  }

  Site& site_;
  sandbox::Server& rails_;
  std::mt19937_64 chance_;
  Web outside_{rails_.url()};
  House house_{site_, "rails"};
  const std::string at_pawapay_ = house_.funded_account("nostro", "bank", "PAWA-SN", rail_float),
                    at_pi_spi_ = house_.funded_account("nostro", "bank", "PISPI-WA", rail_float),
                    of_pawapay_ = house_.funded_account("wallet", "msisdn", "+221771000001", wallet_at_first),
                    of_pi_spi_ = house_.funded_account("wallet", "msisdn", "+221771000002", wallet_at_first);
};
}  // namespace

std::string play_rails(const Options& options, std::uint64_t seed) try {
  const auto folder = options.folder / fmt::format("rails-{}", seed);
  sandbox::Server rails({.data_dir = folder / "rails", .key = "key-of-the-rails"});
  auto environment = options.environment;
  environment.emplace_back("RAIL_KEY=key-of-the-rails");
  Site site({.folder = folder,
             .program_folder = options.program_folder,
             .program = options.program,
             .environment = environment,
             .toml = rail_settings(rails.url())});
  site.start();
  site.await_ready();
  RailPlay play(site, rails, seed);
  play.play();
  if (auto wrong = play.play_forgotten_payment(); !wrong.empty()) return wrong;
  if (auto wrong = lasting_difference([&] { return play.difference(); }); !wrong.empty()) return wrong;
  if (auto wrong =
          play_settling(site, rails, folder / "rails", seed, std::min(options.together, options.seeds));
      !wrong.empty())
    return wrong;
  const auto verified = run_to_end({.command = {options.program_folder / "settlectl", "verify", "--sandbox",
                                                "none", "--database-url", site.endpoint().database_url}});
  return verified.code == 0 ? "" : "verify says: " + verified.said;
} catch (const Broken& e) {
  return e.what();
}

}  // namespace settled::drill::world
