#include "actors/rails/connector.hpp"

#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/event_based_actor.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(connector_test)
namespace {
using namespace std::chrono_literals;

/// Answers when the test says so.
struct PatientBank final : Connector {
  std::vector<Done> sends, inquiries;
  std::string_view name() const override { return "bank"; }
  Capability capability() const override { return {}; }
  void send(const SettlementPtr&, int, std::int64_t, Done done) override { sends.push_back(std::move(done)); }
  void inquire(const SettlementPtr&, Done done) override { inquiries.push_back(std::move(done)); }
};

struct Fixture {
  tests::VirtualActors world;
  std::shared_ptr<PatientBank> bank = std::make_shared<PatientBank>();
  std::chrono::milliseconds send_max{0};
  ConnectorActor rail =
      caf::actor_cast<ConnectorActor>(world.system().spawn(connector, FindConnector([this] {
                                                             return ConnectorInUse{bank, send_max};
                                                           }),
                                                           world.steady()));
  std::vector<RailAnswer> answers;
  int silences = 0;

  template <class Call>
  void call(Call what) {
    world.system().spawn([this, what](caf::event_based_actor* self) {
      self->request(rail, 60min, what)
          .then([this](const RailAnswer& answer) { answers.push_back(answer); },
                [this](const caf::error&) { ++silences; });
    });
    world.settle();
  }
  SendPayment payment(std::chrono::microseconds time_left) const {
    return {.settlement = {}, .not_after = world.now() + time_left.count()};
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(connector_actor, Fixture)

BOOST_AUTO_TEST_CASE(a_send_that_may_now_last_longer_than_its_sender_believes_does_not_leave) {
  auto one = payment(5s);
  one.lasts_max = 15s;
  send_max = 16s;
  call(one);
  BOOST_TEST(bank->sends.empty());
  BOOST_CHECK(answers.at(0).outcome == Outcome::not_sent);
}

BOOST_AUTO_TEST_CASE(a_call_under_way_ends_at_the_connector_that_was_replaced) {
  call(payment(5s));
  const auto old = std::exchange(bank, std::make_shared<PatientBank>());
  call(payment(5s));
  BOOST_TEST(bank->sends.size() == 1U);
  old->sends.at(0)({.outcome = Outcome::completed});
  world.settle();
  BOOST_CHECK(answers.at(0).outcome == Outcome::completed);
}

BOOST_AUTO_TEST_CASE(a_payment_that_comes_too_late_is_not_sent) {
  const auto late = payment(5s);
  world.advance(6s);
  call(late);
  BOOST_TEST(bank->sends.size() == 0U);
  BOOST_REQUIRE(answers.size() == 1U);
  BOOST_CHECK(answers[0].outcome == Outcome::not_sent);
}

BOOST_AUTO_TEST_CASE(a_send_that_began_is_answered_by_its_bank_only_however_long_it_takes) {
  call(payment(5s));
  world.advance(30min);
  BOOST_TEST(answers.size() == 0U);
  bank->sends[0]({.outcome = Outcome::unknown, .code = "timeout"});
  world.settle();
  BOOST_REQUIRE(answers.size() == 1U);
  BOOST_TEST(answers[0].code == "timeout");
}

BOOST_AUTO_TEST_CASE(an_inquiry_does_not_wait_for_a_payment) {
  call(payment(5s));
  call(InquirePayment{});
  bank->inquiries.at(0)({.outcome = Outcome::not_found});
  world.settle();
  BOOST_REQUIRE(answers.size() == 1U);
  BOOST_CHECK(answers[0].outcome == Outcome::not_found);
}

BOOST_AUTO_TEST_CASE(a_connector_that_dies_answers_nothing_and_its_caller_must_not_take_that_for_not_sent) {
  call(payment(5s));
  world.kill(rail);
  world.advance(2h);
  BOOST_TEST(answers.size() == 0U);
  BOOST_TEST(silences == 1);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
