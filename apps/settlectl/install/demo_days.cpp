#include "apps/settlectl/install/demo_days.hpp"

#include "apps/settlectl/install/demo_books.hpp"
#include "apps/settlectl/terminal.hpp"
#include "text/catalogue/office.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <random>
#include <thread>

namespace settled::ctl {
namespace {
struct DemoMerchant {
  const char *id, *name, *phone, *currency;
  double usual_sale;
};
constexpr auto demo_merchants = std::to_array<DemoMerchant>(
    {{"marche-cocody", "Marché de Cocody", "+2250755501001", "XOF", 14'000},
     {"pharmacie-plateau", "Pharmacie du Plateau", "+2250755501002", "XOF", 8'000},
     {"cars-lagune", "Cars de la Lagune", "+2250755501003", "XOF", 6'000},
     {"makola-fabrics", "Makola Fabrics", "+233245551004", "GHS", 180}});
constexpr std::array demo_stalls{"Kiosque Adjamé", "Boulangerie Yopougon", "Atelier Treichville",
                                 "Maquis du Port", "Librairie Marcory",    "Garage Koumassi"};
constexpr std::array demo_banks{"ABIDCIAB", "DAKRSNDA", "COTOBJBJ", "BAMKMLBA", "OUAGBFBF"};
constexpr std::array<double, 24> payments_by_hour{1,  0.5, 0.5, 0.5, 1,  2,  4,  8,  13, 17, 19, 18,
                                                  15, 13,  14,  16,  18, 20, 17, 12, 8,  5,  3,  1};
constexpr std::array<double, 7> weight_from_monday{1, 0.9, 0.95, 1, 1.3, 1.1, 0.5};

class DemoDays {
 public:
  DemoDays(const Context& context, PastServer& server, Micros seed)
      : server_(server),
        clerk_(context),
        books_(context, clerk_),
        chance_(static_cast<std::uint64_t>(seed)) {}

  void found_the_house() {
    for (const DemoMerchant& one : demo_merchants) {
      clerk_.record("participant", one.id, {{"kind", "merchant"}, {"name", one.name}});
      clerk_.record("client", std::string(one.id) + "-till",
                    {{"participant", one.id}, {"name", one.name}, {"role", "operator"}});
      tills_.push_back(text(clerk_.post("/accounts", {{"kind", "wallet"},
                                                      {"msisdn", one.phone},
                                                      {"currency", one.currency},
                                                      {"name", one.name},
                                                      {"owner", one.id}}),
                            "id"));
    }
    for (std::size_t i = 0; i < demo_stalls.size(); ++i)
      clerk_.open({"wallet", stall_number(i), "XOF", "2500000", demo_stalls.at(i)});
    employer_ = clerk_.open({"wallet", "+2250755500909", "XOF", "", "Cacao du Bandama"});

    clerk_.open({"nostro", "MTN-GH", "GHS", "60000", "MTN MoMo Ghana"});
    clerk_.open({"nostro", "TELECEL-GH", "GHS", "90000", "Telecel Cash"});
    for (const char* name : {"XOF-collect", "GHS-collect", "GHS-transfer"})
      clerk_.record("fee_schedule", name, R"({"paid_by": "receiver", "bands": [{"percent": "1.5"}]})"_json);
    clerk_.record(
        "fee_schedule", "XOF-payout",
        R"({"paid_by": "sender", "bands": [{"up_to": "50000", "flat": "250"}, {"percent": "0.5", "max": "2500"}]})"_json);
    books_.top_up(employer_);
    const json bank_account{{"name", demo_merchants.front().name},
                            {"account_number", "CI93CI0080111301134291200589"},
                            {"bank", "ABIDCIAB"}};
    clerk_.record(
        "merchant_plan", tills_.front(),
        {{"merchant", demo_merchants.front().id}, {"currency", "XOF"}, {"bank_account", bank_account}});
  }

  void live(Micros day, Micros end) {
    const auto weekday = static_cast<std::size_t>((day / one_day + 3) % 7);
    const int before = serial_;
    for (std::size_t hour = 0; hour < payments_by_hour.size(); ++hour) {
      const Micros at = day + static_cast<Micros>(hour) * one_hour;
      if (at >= end) break;
      server_.move_to(at);
      const bool office_hours = weekday < 5 && hour >= 8 && hour < 16;
      // Fees are swept first. A deposit lowers the surplus until the next statement shows it.
      if (weekday == 4 && hour == 8) books_.end_week();
      if (office_hours && hour == 8) books_.top_up(employer_);
      if (hour == 0) books_.import_statements(day - one_day);
      if (weekday == 4 && hour == 10) pay_wages(day);
      if (office_hours && hour == 11) settle_merchants();
      if (weekday == 2 && hour == 15) net_obligations();
      const double usual = payments_by_hour.at(hour) * weight_from_monday.at(weekday);
      pay_in_hour(at, end, std::lround(usual * spread(0.2)), office_hours);
    }
    print(say_office("month_day", rfc3339(day).substr(0, 10), serial_ - before));
    std::fflush(stdout);
  }

  void leave_work(Micros first_day) {
    books_.close(first_day);
    // An earlier rule would stop the merchant's settlement of a weekend, and nobody is there to review it.
    clerk_.record(
        "risk_rule", "large-payment",
        R"({"check": "amount", "action": "hold", "currency": "XOF", "above": "1500000", "text": "> 1 500 000 XOF"})"_json);
    clerk_.post("/payments/initiate", {{"type", "disburse"},
                                       {"amount", "1850000"},
                                       {"currency", "XOF"},
                                       {"account", employer_},
                                       {"payee_msisdn", "+2250555507001"},
                                       {"reference", "ACHAT-LOT-88"}});
    clerk_.propose("fee_schedule", "XOF-collect",
                   R"({"paid_by": "receiver", "bands": [{"percent": "1.4", "min": "50"}]})"_json);
    clerk_.post("/jobs/check_invariants/run",
                json::object());  // seals the days, from which liquidity is foreseen
  }

 private:
  std::size_t pick(std::size_t count) { return chance_() % count; }
  double spread(double by) { return std::lognormal_distribution(0.0, by)(chance_); }
  std::string about(double usual) {
    const long step = usual > 1'000 ? 100 : 1;
    return std::to_string(std::lround(usual * spread(0.5)) / step * step + step);
  }
  static std::string stall_number(std::size_t n) {
    return fmt::format("+22507555020{:02}", n % demo_stalls.size());
  }
  /// The sandbox refuses numbers that end in 99100 or 99200.
  std::string customer(const char* prefix) {
    return prefix + std::to_string(pick(25) == 0 ? 99'100 + 100 * pick(2) : 50'000 + pick(400));
  }

  void pay_wages(Micros day) {
    const auto date = rfc3339(day).substr(0, 10);
    std::string file = "Nom;Téléphone;Montant\n";
    for (int row = 1; row <= 20; ++row)
      file += fmt::format("Équipe {0};+22505555030{0:02};{1}\n", row,
                          30'000 + 100 * row + 25 * (day / one_week % 8));
    const auto job =
        parsed(client_.upload("/api/v1/bulk?account=" + employer_ + "&file_name=paie-" + date + ".csv",
                              FileBytes(file)),
               client_.url());
    const auto path = "/api/v1/bulk/" + text(job, "id");
    clerk_.approve("/bulk/" + text(job, "id"), job);
    wait_until([&] { return !fetch(client_, path).at("ended_at").is_null(); });
  }

  void settle_merchants() {
    transfer_between_stalls();  // as in `pay_in_hour`
    clerk_.post("/jobs/merchants/run", json::object());
    wait_until_all_have_ended();
  }

  /// Each bank owes the next one.
  void net_obligations() {
    json obligations;
    for (std::size_t n = 0; n < demo_banks.size(); ++n)
      obligations.push_back({{"obligation_id", "COMP-" + std::to_string(++serial_)},
                             {"from_bank", demo_banks.at(n)},
                             {"to_bank", demo_banks.at((n + 1) % demo_banks.size())},
                             {"amount", about(2'000'000)},
                             {"currency", "XOF"}});
    clerk_.post("/nettings", {{"obligations", obligations}});
  }

  /// A refusal belongs to a believable day.
  std::string order(const char* path, const json& body) {
    const auto answer = client_.post(std::string("/api/v1") + path, dumped(body), fresh_key());
    return answer.status == 422 || answer.status == 409 ? "" : text(parsed(answer, client_.url()), "id");
  }

  void transfer_between_stalls() {
    ++serial_;
    const auto who = pick(demo_stalls.size());
    order("/transfers", {{"sender_msisdn", stall_number(who)},
                         {"receiver_msisdn", stall_number(who + 1 + pick(4))},
                         {"amount", about(12'000)},
                         {"currency", "XOF"}});
  }

  void pay_once(bool office_hours) {
    const auto number = std::to_string(++serial_);
    const auto dice = pick(100), who = pick(60);
    if (dice < 2 && !refundable_.empty()) {
      order("/refunds", {{"payment", std::exchange(refundable_, "")}});
    } else if (dice < 26) {
      order("/payments/initiate", {{"type", "disburse"},
                                   {"amount", about(48'000)},
                                   {"currency", "XOF"},
                                   {"account", employer_},
                                   {"payee_msisdn", "+22505555" + std::to_string(40'000 + who)},
                                   {"reference", "ACHAT-" + number}});
    } else if (dice < 31) {
      order("/payments/initiate", {{"type", "transfer"},
                                   {"amount", about(120)},
                                   {"currency", "GHS"},
                                   {"payer_msisdn", customer("+2332455")},
                                   {"payee_msisdn", "+2332055" + std::to_string(50'000 + who)}});
    } else if (dice < 40 && office_hours) {
      order("/settlements", {{"obligation_id", "OB-" + number},
                             {"from_bank", demo_banks.at(who % demo_banks.size())},
                             {"to_bank", demo_banks.at((who + 1) % demo_banks.size())},
                             {"amount", about(150'000)},
                             {"currency", "XOF"}});
    } else {
      const DemoMerchant& shop = demo_merchants.at(who % tills_.size());
      last_sale_ = order(
          "/payments/initiate",
          {{"type", "collect"},
           {"amount", about(shop.usual_sale)},
           {"currency", shop.currency},
           {"account", tills_.at(who % tills_.size())},
           {"payer_msisdn", customer(shop.currency == std::string_view("XOF") ? "+22505555" : "+2332455")},
           {"reference", "CMD-" + number}});
      if (!last_sale_.empty()) sales_.push_back(last_sale_);
    }
  }

  /// A few at a time, because each step of the clock has to wait for them.
  void pay_in_hour(Micros hour, Micros end, long count, bool office_hours) {
    for (long n = 0; n < count; ++n) {
      const Micros at = hour + (n * 3'500 + static_cast<Micros>(pick(3'500))) * one_second / count;
      if (at >= end) return;
      server_.move_to(at);
      // The server takes a jump of its clock for a sleep, and sends nothing of its first commit after it.
      transfer_between_stalls();
      for (auto together = 2 + pick(5); together > 0 && n < count; --together, ++n) pay_once(office_hours);
      wait_until_all_have_ended();
    }
  }

  static void wait_until(const std::function<bool()>& holds) {
    using namespace std::chrono;
    for (const auto until = steady_clock::now() + 10s; !holds() && steady_clock::now() < until;)
      std::this_thread::sleep_for(4ms);
  }

  /// What is still open would expire when the clock jumps.
  void wait_until_all_have_ended() {
    wait_until([&] { return fetch(client_, "/api/v1/activity?outcome=pending&limit=1").at("data").empty(); });
    refundable_ = std::exchange(last_sale_, "");
    for (const std::string& sale : std::exchange(sales_, {})) books_.charge_fee(sale);
  }

  PastServer& server_;
  DemoClerk clerk_;
  ApiClient& client_ = clerk_.client();
  DemoBooks books_;
  std::mt19937_64 chance_;
  std::vector<std::string> tills_;  // the wallets of the merchants
  std::vector<std::string> sales_;  // for which the operator has not taken its fee yet
  std::string employer_, last_sale_, refundable_;
  int serial_ = 1'000;
};
}  // namespace

void live_through_days(const Context& context, PastServer& server, Micros first_day) {
  DemoDays days(context, server, first_day);
  days.found_the_house();
  const Micros end = wall_time();
  for (Micros day = first_day; day < end; day += one_day) days.live(day, end);
  server.move_to(end + one_day);
  days.leave_work(first_day);
}
}  // namespace settled::ctl
