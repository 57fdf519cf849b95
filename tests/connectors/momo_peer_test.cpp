// The connector against a model of MTN's API that knows nothing of settled: tests/peers/mtn/connectors_tests
// starts it and this test. Without it there is nothing to do.
#include "connectors/mtn_momo/mtn_momo.hpp"
#include "tests/connectors/raw_server.hpp"
#include "tests/connectors/wallet_rail.hpp"
#include "text/json/json_value.hpp"

#include <atomic>
#include <cstdlib>
#include <thread>

using namespace settled;
using namespace settled::tests;
using namespace std::chrono_literals;

namespace {
const char* model() {
  const char* url = std::getenv("SETTLED_MTN");
  BOOST_REQUIRE_MESSAGE(url, "tests/peers/mtn/connectors_tests runs this suite");
  return url;
}

/// As tests/peers/mtn/operator.mjs knows us.
MtnMomoSettings access() {
  MtnMomoSettings settings;
  settings.base_url = model();
  settings.collection = {Secret("", "collection-subscription"), "c0000000-0000-4000-8000-000000000001",
                         Secret("", "c-secret")};
  settings.disbursement = {Secret("", "disbursement-subscription"), "d0000000-0000-4000-8000-000000000002",
                           Secret("", "d-secret")};
  return settings;
}

constexpr auto in = OrderKind::collection, out = OrderKind::payout;
constexpr std::uint64_t first_test_number = 46'733'123'450;
constexpr std::uint64_t pays_and_hangs_up = 46'700'000'001, hangs_up = 46'700'000'002,
                        ends_the_token = 46'700'000'003, finds_it_late = 46'700'000'004;

Settlement euros(const std::string& key, OrderKind kind, std::uint64_t phone) {
  auto payment = wallet_payment(key, kind, phone);
  payment.order.amount = {1250, *currency_from("EUR")};
  payment.order.purpose = "L'été à Abidjan, n° 7";
  return payment;
}

struct Peer {
  WalletRail rail{"mtn_momo", access()};

  /// How often the operator has moved money under this reference.
  int moved(const Settlement& payment) {
    std::promise<std::string> answer;
    rail.client->perform(
        {.url = std::string(std::getenv("SETTLED_MTN_REPORT")) + "/_report", .headers = {}, .body = {}},
        [&answer](const HttpResponse& r) { answer.set_value(r.body); });
    const auto report = json_value_from(answer.get_future().get());
    BOOST_REQUIRE(report);
    const JsonValue* times = report->member("moved")->member(payment.reference);
    return times ? std::stoi(times->text) : 0;
  }
};
}  // namespace

BOOST_AUTO_TEST_SUITE(momo_peer_test)

BOOST_FIXTURE_TEST_CASE(money_moves_once_in_both_directions, Peer) {
  for (const auto kind : {in, out}) {
    const auto payment = euros(kind == in ? "PEERIN" : "PEEROUT", kind, 46'700'000'100);
    BOOST_TEST(rail.inquire(payment).outcome == Outcome::not_found);
    const auto end = rail.settle(payment);
    BOOST_TEST(end.outcome == Outcome::completed, end.detail);
    BOOST_TEST(!end.bank_reference.empty());
    BOOST_TEST(rail.send(payment, 2).outcome == Outcome::accepted);
    BOOST_TEST(rail.inquire(payment).outcome == Outcome::completed);
    BOOST_TEST(moved(payment) == 1);
  }
}

BOOST_FIXTURE_TEST_CASE(each_of_mtns_test_numbers_ends_as_it_should, Peer) {
  struct Case {
    OrderKind kind;
    std::uint64_t number;
    Outcome outcome;
    bool elsewhere = false;
  };
  const std::vector<Case> cases{
      {in, 0, Outcome::rejected},  {in, 1, Outcome::rejected},       {in, 2, Outcome::rejected},
      {in, 3, Outcome::completed}, {in, 5, Outcome::rejected, true}, {in, 6, Outcome::rejected},
      {in, 7, Outcome::rejected},  {in, 8, Outcome::not_sent},       {in, 9, Outcome::not_sent},
      {in, 10, Outcome::rejected}, {in, 11, Outcome::unknown},       {in, 12, Outcome::unknown},
      {in, 13, Outcome::rejected}, {out, 5, Outcome::rejected},      {out, 7, Outcome::rejected, true},
      {out, 13, Outcome::unknown},
  };
  for (const Case& c : cases) {
    const auto payment =
        euros((c.kind == in ? "IN" : "OUT") + std::to_string(c.number), c.kind, first_test_number + c.number);
    const auto answer = rail.settle(payment);
    BOOST_TEST(answer.outcome == c.outcome, payment.reference << ' ' << answer.outcome << ' ' << answer.code);
    BOOST_TEST((answer.outcome == Outcome::rejected && answer.try_elsewhere) == c.elsewhere,
               payment.reference);
    BOOST_TEST(moved(payment) == (c.outcome == Outcome::completed ? 1 : 0));
    if (c.outcome == Outcome::unknown) BOOST_TEST(rail.inquire(payment).outcome == Outcome::not_found);
  }
  const auto delayed = euros("DELAYED", in, first_test_number + 4);
  BOOST_TEST(rail.send(delayed).outcome == Outcome::accepted);
  BOOST_TEST(rail.inquire(delayed).outcome == Outcome::accepted);
}

BOOST_FIXTURE_TEST_CASE(a_lost_answer_a_lost_payment_and_a_lost_token_cost_nothing_but_questions, Peer) {
  const auto until = [this](const Settlement& payment, Outcome wanted) {
    auto answer = rail.inquire(payment);
    while (answer.outcome != wanted) answer = rail.inquire(payment);
  };
  const auto paid = euros("PAID", in, pays_and_hangs_up);
  BOOST_TEST(rail.send(paid).outcome == Outcome::unknown);
  until(paid, Outcome::completed);

  const auto gone = euros("GONE", out, hangs_up);
  BOOST_TEST(rail.send(gone).outcome == Outcome::unknown);
  BOOST_TEST(rail.inquire(gone).outcome == Outcome::not_found);
  BOOST_TEST(rail.send(gone, 2).outcome == Outcome::accepted);
  until(gone, Outcome::completed);

  const auto renewed = euros("TOKEN", in, ends_the_token);
  BOOST_TEST(rail.send(renewed).outcome == Outcome::accepted);
  until(renewed, Outcome::completed);

  // MTN may not find a payment that it has just taken.
  const auto late = euros("LATE", out, finds_it_late);
  BOOST_TEST(rail.send(late).outcome == Outcome::accepted);
  BOOST_TEST(rail.inquire(late).outcome == Outcome::not_found);
  until(late, Outcome::completed);

  for (const auto& payment : {paid, gone, renewed, late}) BOOST_TEST(moved(payment) == 1, payment.reference);
}

BOOST_FIXTURE_TEST_CASE(the_operator_calls_back_at_the_address_of_the_payment, Peer) {
  std::atomic<int> told = 0;
  std::string head;
  RawServer us([&](int, int, const std::string& request) -> std::optional<std::string> {
    head = request;
    ++told;
    return RawServer::ok("{}");
  });
  rail.callbacks = us.url() + "/api/v1/callbacks";
  const auto payment = euros("CALLED", in, 46'700'000'100);
  BOOST_TEST(rail.settle(payment).outcome == Outcome::completed);
  while (told == 0) std::this_thread::sleep_for(1ms);
  BOOST_TEST(head.find(" /api/v1/callbacks/" + payment.id.text() + '/' + payment.reference + " HTTP/1.1") !=
             std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
