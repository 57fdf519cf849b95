#include "tools/drill/cluster_round.hpp"

#include "tools/drill/matrix.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <csignal>
#include <future>

namespace settled::drill {
namespace {
using namespace std::chrono_literals;
using tools::LocalCluster;

/// Repeats the request at random nodes until it has a definite answer.
Reply insist(const Site& site, const std::function<Reply(Web&)>& ask) {
  Reply reply;
  seconds_until([&] { return !(reply = ask(*site.web())).indefinite(); }, 120s, "a node answers");
  return reply;
}

void pay_out(const Site& site, int round) {
  const auto payer = insist(site, [](Web& web) {
                       return web.get("/api/v1/accounts?kind=vostro&bank=BAMKMLBA");
                     }).text("data/0/id");
  const auto body = fmt::format(
      R"({{"account":"{}","amount":"{}","currency":"XOF","beneficiary":{{"name":"Awa Diop","account_number":"00123456","bank":"DAKRSNDA"}}}})",
      payer, 10'000 + round);
  const auto taken = insist(
      site, [&](Web& web) { return web.post("/api/v1/payouts", body, fmt::format("payout-{}", round)); });
  must(taken.status == 202, "a payout was refused: " + taken.body);
}

/// No other order of a drill has the amounts of its rows.
constexpr int payroll_rows = 5;
int first_wage_of(int round) { return 100'000 + round * payroll_rows; }

/// Returns the path of its job. An upload whose answer is lost leaves a draft, which pays nothing.
std::string send_payroll(const Site& site, const std::string& account, int round) {
  std::string file = "phone,amount\n";
  for (int wage = first_wage_of(round); wage < first_wage_of(round + 1); ++wage)
    file += fmt::format("+233201{:06},{}.{:02}\n", wage % 90'000, wage / 100, wage % 100);
  const auto job = insist(site, [&](Web& web) { return web.post("/api/v1/bulk?account=" + account, file); });
  must(job.status < 300, "a payroll was refused: " + job.body);
  auto path = "/api/v1/bulk/" + job.text("id");
  const auto approved = insist(site, [&](Web& web) {
    return web.post(path + "/approve", R"({"digest":")" + job.text("digest") + "\"}");
  });
  must(approved.status < 300 || approved.status == 409, "a payroll was not approved: " + approved.body);
  return path;
}

void open_treasury(const Site& site) {
  const auto changed = site.web()->send(
      "PATCH", "/api/v1/accounts/" + open_account(site, "treasury", "SANDSNDA", "XOF", "100000000000"),
      {{"X-API-Key", site.endpoint().api_key}, {"Content-Type", "application/json"}},
      R"({"external_id":"SBX-SANDSNDA-XOF"})");
  must(changed.status == 200, changed.body);
}

class ClusterRound {
 public:
  ClusterRound(Drill& drill, std::mt19937_64 chance, int round)
      : drill_(drill), chance_(chance), round_(round) {}

  void run(void (ClusterRound::*strike)()) {
    auto calls = draw_refunds(history_, site_, round_);
    calls.push_back(draw_funding(history_, drill_.town(), chance_, round_));
    for (auto& call : draw_calls(history_, drill_.town(), chance_, round_, 300, 8))
      calls.push_back(std::move(call));
    const auto strike_at = history_.answers() + between(chance_, 5, 100);
    history_.start_clock();
    clients_.emplace(site_, history_, std::move(calls), 8, 15ms);
    payout_ = std::async(std::launch::async, [this] { pay_out(site_, round_); });
    payroll_ =
        std::async(std::launch::async, [this] { return send_payroll(site_, drill_.town().shop, round_); });
    seconds_until([&] { return history_.answers() >= strike_at; }, 60s,
                  "orders are answered before the strike");
    (this->*strike)();
    await_answers();
    for (int n = 0; n < LocalCluster::size; ++n)
      must(!cluster_.node(n).ended(), fmt::format("node{} has ended by itself", n + 1));
    cluster_.make_whole();
    await_ends();
    must(count(site_, fmt::format("payout is not null and amount = {}", 10'000 + round_)) == 1,
         "the payout is not recorded once");
    for (int wage = first_wage_of(round_); wage < first_wage_of(round_ + 1); ++wage)
      must(count(site_, fmt::format("currency = 'GHS' and amount = {}", wage)) == 1,
           "a row of the payroll is not recorded once");
  }

  void kill_owner() { end(owner_, SIGKILL); }
  void kill_standby() { end(standby_, SIGKILL); }
  void cut_owner_from_database() { cluster_.cut_from_database(owner_); }
  void lose_primary() { cluster_.lose_primary(); }
  void hang_primary() { cluster_.hang_primary(); }

  void cut_owner_from_standbys() {
    for (int n = 0; n < LocalCluster::size; ++n)
      if (n != owner_) cluster_.machines().cut(owner_, n);
    std::this_thread::sleep_for(std::chrono::milliseconds(between(chance_, 1'000, 6'000)));
    cluster_.machines().mend();
  }

  void cut_standby_from_database() {
    cluster_.cut_from_database(standby_);
    std::this_thread::sleep_for(2s);
  }

  /// It wakes when the next owner has ended all payments. So any send after that is one without the lease.
  void freeze_owner() {
    ::kill(cluster_.node(owner_).pid(), SIGSTOP);
    std::shared_ptr<void> thaw(nullptr, [this](void*) { ::kill(cluster_.node(owner_).pid(), SIGCONT); });
    site_.avoid(owner_);
    cluster_.owner(owner_);
    await_answers();
    await_ends();
    const int before = sends_at_the_bank();
    thaw.reset();
    site_.avoid(-1);
    cluster_.make_whole();
    std::this_thread::sleep_for(500ms);
    const int late = sends_at_the_bank() - before;
    must(late == 0, fmt::format("sent without the lease: {} payments have left node{} after it was deposed",
                                late, owner_ + 1));
  }

  void hand_over() {
    const auto asked = insist(site_, [](Web& web) { return web.post("/api/v1/cluster/handover", "{}"); });
    must(asked.status == 202, asked.body);
    cluster_.owner(owner_);
  }

  void restart_in_turn() {
    for (int i = 0; i < LocalCluster::size; ++i) {
      must(end((owner_ + i) % LocalCluster::size, SIGTERM) == 0, "a node has not ended in order");
      cluster_.make_whole();
    }
  }

 private:
  int end(int node, int signal) {
    ++drill_.tally().restarts;
    return cluster_.node(node).end(signal);
  }

  void await_answers() {
    seconds_until([this] { return clients_->done(); }, 120s, "each order has a definite answer");
    payout_.get();
    payroll_.get();
  }

  void await_ends() {
    site_.bank("DELETE", "/sandbox/faults");
    const auto ended = [this] {
      std::this_thread::sleep_for(100ms);
      const auto ask = [this](const std::string& path) {
        return insist(site_, [&](Web& web) { return web.get(path); });
      };
      return ask(payroll_.get()).text("state") == "DONE" && open_settlements(cluster_.database_url()) == 0;
    };
    seconds_until(ended, 120s, "each payment ends");
  }

  int sends_at_the_bank() {
    bank_.read(site_);
    int sends = 0;
    for (const auto& one : bank_.references()) sends += one.second.sends;
    return sends;
  }

  Drill& drill_;
  Site& site_ = drill_.site();
  History& history_ = drill_.history();
  LocalCluster& cluster_ = *site_.cluster();
  std::mt19937_64 chance_;
  const int round_;
  const int owner_ = cluster_.owner(), standby_ = (owner_ + between(chance_, 1, 2)) % LocalCluster::size;
  BankLog bank_;
  std::optional<Load> clients_;
  std::shared_future<void> payout_;
  std::shared_future<std::string> payroll_;
};

struct ClusterStrike {
  const char* name;
  void (ClusterRound::*run)();
};

ClusterStrike cluster_strike_of(const Options& options, int round) {
  std::vector<ClusterStrike> all({{"owner killed", &ClusterRound::kill_owner},
                                  {"owner killed", &ClusterRound::kill_owner},
                                  {"owner frozen", &ClusterRound::freeze_owner},
                                  {"standby killed", &ClusterRound::kill_standby},
                                  {"owner cut from the standbys", &ClusterRound::cut_owner_from_standbys},
                                  {"owner cut from the database", &ClusterRound::cut_owner_from_database},
                                  {"standby cut from the database", &ClusterRound::cut_standby_from_database},
                                  {"primary lost", &ClusterRound::lose_primary},
                                  {"primary hangs", &ClusterRound::hang_primary},
                                  {"hand-over", &ClusterRound::hand_over},
                                  {"rolling restart", &ClusterRound::restart_in_turn}});
  std::erase_if(all, [&](const ClusterStrike& one) {
    return std::string_view(one.name).find(options.strike) == std::string_view::npos;
  });
  must(!all.empty(), "no strike has '" + options.strike + "' in its name");
  const auto turn = static_cast<std::size_t>(round - 1);
  auto chance = chance_of(options.seed, static_cast<int>(turn / all.size()), 6);
  for (std::size_t i = 1; i < all.size(); ++i) std::swap(all.at(i), all.at(chance() % (i + 1)));
  return all.at(turn % all.size());
}
}  // namespace

std::string name_of_cluster_strike(const Options& options, int round) {
  return cluster_strike_of(options, round).name;
}

void load_and_strike_cluster(Drill& drill, const Plan& plan, const Options& options, int round) {
  if (drill.tally().rounds == 0) open_treasury(drill.site());
  const auto strike = cluster_strike_of(options, round);
  drill.set_faults(plan);
  ClusterRound(drill, chance_of(options.seed, round, 2), round).run(strike.run);
  ++drill.tally().kills[strike.name];
}
}  // namespace settled::drill
