// Row F60: statements end doubts and fund an account, while settled is killed.
#include "text/time.hpp"
#include "tools/drill/matrix.hpp"

#include <nlohmann/json.hpp>

#include <future>
#include <thread>

namespace settled::drill {
namespace {
using namespace std::chrono_literals;

/// Our nostro in Abidjan, whose rule lets credits fund the account that they name.
class FetchedAccount {
 public:
  explicit FetchedAccount(const Site& site) : site_(site) {
    const auto found = call("GET", "/accounts?kind=nostro&bank=ABIDCIAB");
    id_ = found.text("data/0/id");
    book("deposit", found.text("data/0/balance"), "");
    call("PATCH", "/accounts/" + id_, {{"external_id", number}});
    const auto rule = "/records/reconciliation_rule/" + id_;
    const auto digest = call("PUT", rule, {{"value", {{"fund_max", "1000"}}}}).text("proposal/digest");
    const auto second = content_of(site.data() / "approver_key");
    must(call("POST", rule + "/approve", {{"digest", digest}}, second.substr(0, second.find('\n'))).status ==
             200,
         "the rule was not approved");
  }

  Reply call(const std::string& method, const std::string& path, const nlohmann::json& body = nullptr,
             const std::string& key = "") const {
    const auto at = site_.endpoint();
    return Web(at.http, "", 60s)
        .send(method, "/api/v1" + path,
              {{"X-API-Key", key.empty() ? at.api_key : key}, {"Content-Type", "application/json"}},
              body.is_null() ? "" : body.dump());
  }
  /// At the bank.
  void book(const std::string& id, const std::string& amount, const std::string& text) const {
    nlohmann::json line{{"id", id}, {"account", number}, {"amount", amount}};
    if (!text.empty()) line["text"] = text;
    must(site_.bank("POST", "/sandbox/statement-lines", line.dump()).status == 204,
         "the bank has not booked " + id);
  }
  Reply fetch() const {
    const auto now = rfc3339(static_cast<Micros>(now_s() * 1e6));
    return call("POST", "/bank-statements/fetch", {{"account", id_}, {"date", now.substr(0, now.find('T'))}});
  }

 private:
  static constexpr const char* number = "SBX-ABIDCIAB-XOF";
  const Site& site_;
  std::string id_;
};

std::string statements_under_kills(const RowSettings& settings) {
  constexpr int turns = 12;
  Drill drill(settings.site());
  drill.open();
  const FetchedAccount nostro(drill.site());
  const auto customer = open_account(drill.site(), "vostro", "RELVCIAB", "XOF", "");
  const Plan plan{.scripts = {{"drop_answer", R"("rate":0.2,"bank":"ABIDCIAB")"},
                              {"error", R"("rate":1,"op":"INQUIRY","bank":"ABIDCIAB")"}},
                  .strikes = {}};
  auto chance = chance_of(0, 1, 5);
  drill.set_faults(plan);
  drill.under_load(1, [&] {
    for (int turn = 0; turn < turns; ++turn) {
      std::this_thread::sleep_for(300ms);
      // The same amount again on one day would wait for people.
      nostro.book("credit-" + std::to_string(turn), std::to_string(700 + turn), "For " + customer);
      const auto fetching = std::async(std::launch::async, [&] { return nostro.fetch(); });
      if (turn % 3 == 2) continue;
      std::this_thread::sleep_for(std::chrono::milliseconds(between(chance, 0, 150)));
      drill.strike({.victim = Victim::settled}, plan, chance);
    }
  });
  drill.heal();
  const auto last = nostro.fetch();
  for (const char* left : {"unmatched_lines", "unmatched_entries", "unexplained", "breaks"})
    must(last.text(std::string("reports/0/") + left) == "0",
         "the last statement leaves something: " + last.body);
  const auto funded = nostro.call("GET", "/accounts/" + customer).text("balance");
  must(funded == std::to_string(700 * turns + turns * (turns - 1) / 2), "the credits have funded " + funded);
  const auto ended =
      count(drill.site(), "id in (select subject from events where kind = 'statement.shows_payment')");
  must(ended > 0, "no statement has ended a doubt");
  drill.settle_up(1);
  drill.close();
  return std::to_string(ended) + " doubts ended by statements, " + last.text("lines") + " lines matched";
}
}  // namespace

std::vector<Row> rows_of_statements() {
  return {{"F60",
           "statements are fetched again and again while settled is killed",
           "they end doubts, each credit funds once, and the proof holds",
           statements_under_kills,
           {"away", "in_doubt"}}};
}
}  // namespace settled::drill
