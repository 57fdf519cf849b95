#include "actors/rails/circuit_breaker.hpp"

#include "actors/rails/rail_condition.hpp"
#include "tests/actors/scripted_rail.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/send.hpp>

#include <set>

namespace settled {
BOOST_AUTO_TEST_SUITE(circuit_breaker_test)
namespace {
using namespace std::chrono_literals;
using tests::reply;
using tests::Reply;

struct Fixture {
  tests::VirtualActors world;
  std::shared_ptr<tests::RailScript> rail = std::make_shared<tests::RailScript>();
  std::string stopped;
  ConnectorActor connector;
  RailActor breaker;
  std::vector<std::string>
      may_go;  // settlements that waited for the bank, in the order in which they may go on
  std::vector<std::string> verdicts;  // settlements that got the bank's verdict while they waited
  int answers = 0;

  Fixture() {
    rail->clock = world.steady();
    connector = caf::actor_cast<ConnectorActor>(world.system().spawn(tests::scripted_rail, rail));
    breaker = caf::actor_cast<RailActor>(
        world.system().spawn(circuit_breaker, connector,
                             CircuitBreakerSettings{.connector = "bank",
                                                    .breaker = {.failure_threshold = 3,
                                                                .success_threshold = 2,
                                                                .timeout = 60s,
                                                                .half_open_max_calls = 2,
                                                                .payments_max = 4},
                                                    .clock = world.steady(),
                                                    .wall = world.wall(),
                                                    .answer_max = 20s,
                                                    .sends_stopped = [this] { return stopped; }}));
  }
  ~Fixture() { world.kill_all_but({}); }

  static Settlement row(int n, Priority priority = Priority::NORMAL) {
    Settlement s;
    s.id.uuid.bytes[0] = static_cast<std::uint8_t>(n);
    s.id.uuid.bytes[1] = 1;
    s.order.payee.bank = n < 200 ? "DAKRSNDA" : "LOMETGLO";
    s.reference = std::to_string(n);
    s.order.priority = priority;
    return s;
  }
  SendPayment payment(int n = 0) const {
    return {row(n), world.now() + std::chrono::microseconds(5s).count()};
  }
  RailAnswer send(int n = 0) { return world.ask<RailAnswer>(breaker, payment(n)); }
  RailAnswer inquire(int n = 0) { return world.ask<RailAnswer>(breaker, InquirePayment{row(n)}); }
  void begin(const SendPayment& payment) {
    world.system().spawn([=, this](caf::event_based_actor* self) {
      self->request(breaker, 60min, payment).then([this](const RailAnswer&) { ++answers; });
    });
    world.settle();
  }
  caf::actor wait_for_bank(const Settlement& s, bool to_ask = false) {
    caf::actor waits = world.system().spawn([=, this](caf::event_based_actor* self) {
      self->request(breaker, 60min, AwaitRail{s, to_ask}).then([this, s](const RailAnswer& answer) {
        (answer.overheard ? verdicts : may_go).push_back(s.reference);
      });
    });
    world.settle();
    return waits;
  }
  RailStatus status() {
    return world.ask<RailStatus>(caf::actor_cast<WatchedRailActor>(breaker), ReadRail{});
  }
  RailCondition condition() { return condition_of(status()); }
  HealthItem health() { return world.ask<HealthReport>(breaker, ReadHealth{}).items.at(0); }
  void open() {
    rail->on_send = [] { return reply(Outcome::unknown); };
    for (int n = 101; n <= 103; ++n) send(n);
    rail->on_send = [] { return reply(Outcome::completed); };
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(circuit_breaker_actor, Fixture)

BOOST_AUTO_TEST_CASE(a_lone_payment_in_doubt_is_in_an_outage_until_its_bank_answers_another_one) {
  rail->on_send = [] { return reply(Outcome::unknown); };
  BOOST_TEST(send(1).in_outage);
  rail->on_send = [] { return reply(Outcome::completed); };
  send(2);
  rail->on_send = [] { return reply(Outcome::unknown); };
  BOOST_TEST(!send(1).in_outage);
}

BOOST_AUTO_TEST_CASE(a_bank_is_asked_no_more_often_than_it_allows) {
  breaker = caf::actor_cast<RailActor>(world.system().spawn(
      circuit_breaker, connector,
      CircuitBreakerSettings{.connector = "bank", .clock = world.steady(), .inquiries_per_s = 4}));
  world.advance(2s);
  for (int i = 0; i < 10; ++i) BOOST_TEST(inquire().not_asked() == (i >= 4));
  world.advance(1s);
  rail->on_inquiry = [] { return Reply{RailAnswer{.reached = Reached::bank, .pause_s = 30}}; };
  BOOST_TEST(!inquire().not_asked());
  world.advance(29s);
  BOOST_TEST(inquire().not_asked());
  world.advance(2s);
  BOOST_TEST(!inquire().not_asked());
}

BOOST_AUTO_TEST_CASE(inquiries_that_wait_do_not_go_to_a_bank_that_has_fallen_silent) {
  breaker = caf::actor_cast<RailActor>(
      world.system().spawn(circuit_breaker, connector,
                           CircuitBreakerSettings{.connector = "bank",
                                                  .breaker = {.failure_threshold = 3},
                                                  .clock = world.steady(),
                                                  .inquiries_max = 2}));
  const auto ask_hundred = [&](Outcome outcome) {
    rail->inquiries.clear();
    rail->on_inquiry = [=] { return reply(outcome, 100ms); };
    world.system().spawn([this](caf::event_based_actor* self) {
      for (int n = 0; n < 100; ++n)
        self->request(breaker, 60min, InquirePayment{row(n)}).then([this](const RailAnswer&) { ++answers; });
    });
    world.advance(10s);
    return rail->inquiries.size();
  };
  BOOST_TEST(ask_hundred(Outcome::accepted) == 100U);
  BOOST_TEST(ask_hundred(Outcome::unknown) == 4U);
  BOOST_TEST(answers == 200);
}

BOOST_AUTO_TEST_CASE(open_it_answers_a_payment_with_not_sent_and_an_inquiry_with_unknown) {
  open();
  const auto sent = send();
  BOOST_CHECK(sent.outcome == Outcome::not_sent);
  BOOST_CHECK(sent.reached == Reached::held_back);
  BOOST_TEST(sent.code == "breaker_open");
  BOOST_CHECK(inquire().outcome == Outcome::unknown);
  BOOST_TEST(rail->sends.size() == 3U);  // none since it opened
  BOOST_TEST(rail->inquiries.size() == 0U);
}

BOOST_AUTO_TEST_CASE(a_bank_that_answers_questions_but_no_payment_gets_one_payment_per_time_out) {
  open();
  for (int n = 1; n <= 50; ++n) wait_for_bank(row(n));
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  for (int minute = 1; minute <= 6; ++minute) {
    world.advance(60s);
    BOOST_TEST(may_go.size() == static_cast<std::size_t>(minute));
    rail->on_send = [] { return reply(Outcome::unknown); };
    send(std::stoi(may_go.back()));
  }
  BOOST_TEST(rail->sends.size() == 3U + 6U);
}

BOOST_AUTO_TEST_CASE(when_the_bank_is_back_those_who_wait_go_step_by_step_the_most_urgent_first) {
  open();
  rail->on_inquiry = [] { return reply(Outcome::unknown); };
  for (int n = 2; n <= 9; ++n) wait_for_bank(row(n));
  wait_for_bank(row(10, Priority::URGENT));
  wait_for_bank(row(1), true);
  world.advance(30s);
  BOOST_TEST(may_go.empty());
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  world.advance(10s);  // the next question is answered
  BOOST_TEST(may_go == (std::vector<std::string>{"10", "1"}), boost::test_tools::per_element());
  send(10);
  world.settle();
  BOOST_TEST(may_go.size() == 4U);  // two at once
  send(2);
  send(3);
  world.settle();
  BOOST_TEST(may_go.size() >= 7U);
  BOOST_TEST(may_go.back() != "10");
}

BOOST_AUTO_TEST_CASE(a_bank_that_is_back_is_unhealthy_only_while_payments_wait_for_it) {
  open();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  world.advance(200s);
  inquire(1);
  BOOST_TEST(health().detail.starts_with("answers again"), health().detail);
  BOOST_TEST(health().ok);
  for (int n = 2; n <= 9; ++n) wait_for_bank(row(n));
  BOOST_TEST(!health().ok);
}

BOOST_AUTO_TEST_CASE(the_bank_is_asked_about_one_payment_after_the_other) {
  open();
  rail->on_inquiry = [] { return reply(Outcome::unknown); };
  for (int n = 1; n <= 3; ++n) wait_for_bank(row(n), true);
  world.advance(1min);
  std::set<std::string> asked;
  for (const auto& inquiry : rail->inquiries) asked.insert(inquiry.reference);
  BOOST_CHECK((asked == std::set<std::string>{"1", "2", "3", no_payment().reference}));
}

BOOST_AUTO_TEST_CASE(
    a_full_bank_gets_the_next_payment_when_one_has_ended_and_who_waits_too_long_was_not_sent) {
  rail->on_send = [] { return reply(Outcome::completed, 7s); };
  for (int n = 1; n <= 6; ++n) begin(payment(n));
  BOOST_TEST(rail->sends.size() == 4U);
  world.advance(8s);
  BOOST_TEST(rail->sends.size() == 4U);  // the others may have begun to doubt
  BOOST_TEST(answers == 6);
  BOOST_TEST(send(7).code.empty());
}

BOOST_AUTO_TEST_CASE(payments_that_wait_in_line_go_before_new_ones) {
  rail->on_send = [] { return reply(Outcome::completed, 1s); };
  for (int n = 1; n <= 4; ++n) begin(payment(n));
  wait_for_bank(row(5));
  begin(payment(6));
  BOOST_TEST(may_go.empty());
  world.advance(1s);
  BOOST_TEST(may_go.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_settlement_that_ended_while_it_waited_takes_no_place) {
  int n = 0;
  rail->on_send = [&] { return reply(Outcome::completed, ++n == 1 ? 1s : 15s); };
  for (int i = 1; i <= 4; ++i) begin(payment(i));
  world.kill(wait_for_bank(row(5)));
  wait_for_bank(row(6));
  world.advance(2s);
  BOOST_TEST(may_go == (std::vector<std::string>{"6"}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_cancelled_settlement_does_not_count_as_waiting) {
  stopped = "held";
  wait_for_bank(row(1));
  wait_for_bank(row(2));
  world.kill(wait_for_bank(row(3)));
  BOOST_TEST(world.ask<HealthReport>(breaker, ReadHealth{}).items.at(0).detail ==
             "answers; 2 payments wait for it");
}

BOOST_AUTO_TEST_CASE(a_place_that_is_not_used_is_free_again_after_some_seconds) {
  for (int n = 1; n <= 8; ++n) wait_for_bank(row(n));
  BOOST_TEST(may_go.size() == 4U);
  world.advance(12s);
  BOOST_TEST(may_go.size() == 8U);
}

BOOST_AUTO_TEST_CASE(while_sends_are_stopped_payments_wait_and_inquiries_go) {
  stopped = "the books are being checked";
  BOOST_TEST(send().code == "sends_stopped");
  wait_for_bank(row(1));
  BOOST_CHECK(inquire().outcome == Outcome::completed);
  world.advance(1min);
  BOOST_TEST(may_go.empty());
  stopped.clear();
  world.advance(1s);
  BOOST_TEST(may_go.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_payment_that_waits_for_a_place_is_not_sent_when_sends_stop_meanwhile) {
  rail->on_send = [] { return reply(Outcome::completed, 3s); };
  for (int n = 1; n <= 6; ++n) begin(payment(n));
  BOOST_TEST(rail->sends.size() == 4U);
  stopped = "awa holds bank: new servers";
  world.advance(4s);
  BOOST_TEST(rail->sends.size() == 4U);
  BOOST_TEST(answers == 6);
}

BOOST_AUTO_TEST_CASE(people_can_have_the_bank_asked_before_the_breaker_would) {
  open();
  BOOST_CHECK(status().breaker == BreakerState::OPEN);
  BOOST_TEST(status().failed_at > 0);
  BOOST_TEST(status().last_answer_at == 0);
  world.ask<RailAnswer>(caf::actor_cast<WatchedRailActor>(breaker), CheckRail{row(1)});
  BOOST_TEST(rail->inquiries.size() == 1U);
  BOOST_TEST(status().last_answer_at > 0);
}

BOOST_AUTO_TEST_CASE(it_knows_how_fast_the_bank_answers_and_how_many_payments_it_has) {
  int n = 0;
  rail->on_send = [&] { return reply(Outcome::completed, std::chrono::milliseconds(++n < 4 ? 40 : 3'000)); };
  for (int i = 1; i <= 4; ++i) begin(payment(i));
  world.advance(1s);
  BOOST_TEST(status().in_progress == 1);
  world.advance(3s);
  BOOST_TEST(status().in_progress == 0);
  BOOST_REQUIRE(status().answer_times.has_value());
  BOOST_TEST(status().answer_times.value().p50_ms == 40);
  world.advance(6min);
  BOOST_TEST(!status().answer_times.has_value());
}

BOOST_AUTO_TEST_CASE(a_call_without_an_answer_counts_as_failed_for_a_minute) {
  send();
  BOOST_TEST(status().failed_calls == 0);
  rail->on_send = [] { return reply(Outcome::unknown); };
  send();
  send();
  BOOST_TEST(status().failed_calls == 2);
  world.advance(61s);
  BOOST_TEST(status().failed_calls == 0);
}

BOOST_AUTO_TEST_CASE(a_bank_that_always_answers_about_one_payment_with_another_amount_is_there) {
  rail->on_send = [] {
    return Reply{RailAnswer{.outcome = Outcome::unknown, .code = "wrong_amount", .reached = Reached::bank},
                 0s};
  };
  for (int i = 0; i < 10; ++i) BOOST_TEST(send().code == "wrong_amount");
}

BOOST_AUTO_TEST_CASE(a_connector_that_does_not_answer_leaves_a_doubt_and_never_says_not_sent) {
  rail->on_send = [] { return Reply{}; };
  const auto answer = send();
  BOOST_CHECK(answer.outcome == Outcome::unknown);
  BOOST_TEST(rail->sends.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_connector_that_died_leaves_a_doubt_and_never_says_not_sent) {
  world.kill(connector);
  BOOST_CHECK(send().outcome == Outcome::unknown);
}

BOOST_AUTO_TEST_CASE(one_payment_that_fails_again_and_again_does_not_open_it) {
  for (const Outcome failure : {Outcome::unknown, Outcome::not_sent}) {
    rail->on_send = [=] { return reply(failure); };
    for (int i = 0; i < 20; ++i) send(1);
    BOOST_CHECK(condition().state == ConnectorState::working);
  }
  BOOST_TEST(rail->sends.size() == 40U);
}

BOOST_AUTO_TEST_CASE(one_payment_is_enough_to_find_a_bank_that_takes_no_connection) {
  rail->on_send = [] { return Reply{RailAnswer{.outcome = Outcome::not_sent, .reached = Reached::nowhere}}; };
  for (int i = 0; i < 3; ++i) send(1);
  BOOST_CHECK(condition().state == ConnectorState::silent);
}

BOOST_AUTO_TEST_CASE(inquiries_about_one_payment_open_it_only_if_the_bank_answers_no_other_inquiry) {
  const auto ask_often = [this] {
    for (int i = 0; i < 10; ++i) {
      inquire(1);
      world.settle();
    }
    return status().breaker;
  };
  rail->on_inquiry = [this] {
    return reply(rail->inquiries.back().reference == "1" ? Outcome::unknown : Outcome::not_found);
  };
  BOOST_CHECK(ask_often() == BreakerState::CLOSED);
  rail->on_inquiry = [] { return reply(Outcome::unknown); };
  BOOST_CHECK(ask_often() == BreakerState::OPEN);
}

BOOST_AUTO_TEST_CASE(a_doubt_about_which_the_bank_never_answers_does_not_keep_it_open) {
  open();
  rail->on_inquiry = [this] {
    return reply(rail->inquiries.back().reference == "101" ? Outcome::unknown : Outcome::not_found);
  };
  wait_for_bank(row(101), true);
  wait_for_bank(row(1));
  world.advance(62s);
  BOOST_TEST(std::count(may_go.begin(), may_go.end(), "1") == 1);
}

BOOST_AUTO_TEST_CASE(a_payment_that_has_failed_goes_last_for_a_trial_even_if_it_is_urgent) {
  open();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  wait_for_bank(row(101, Priority::URGENT));
  wait_for_bank(row(150));
  world.advance(61s);
  BOOST_TEST(may_go == (std::vector<std::string>{"150"}), boost::test_tools::per_element());
  send(150);
  world.advance(1s);
  BOOST_TEST(may_go.back() == "101");
}

BOOST_AUTO_TEST_CASE(a_bank_that_takes_no_payment_is_named_steadily_and_holds_up_no_other_bank) {
  open();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  rail->on_send = [this] {
    return reply(std::stoi(rail->sends.back().reference) < 200 ? Outcome::unknown : Outcome::completed);
  };
  for (int n = 1; n <= 30; ++n) wait_for_bank(row(n));
  world.advance(11s);
  const auto words = condition().text.in(Lang::en);
  BOOST_TEST(words.starts_with("The bank answers questions, but has taken no payment for DAKRSNDA since"));
  int trials = 0, others = 0;
  for (int second = 0; second < 600; ++second) {
    const bool another = second >= 200 && second % 50 == 0;
    if (another) wait_for_bank(row(200 + second / 50));
    world.advance(1s);
    const int before = others;
    for (const auto& reference : std::exchange(may_go, {})) {
      BOOST_REQUIRE(condition().text.in(Lang::en) == words);
      ++(send(std::stoi(reference)).outcome == Outcome::completed ? others : trials);
    }
    BOOST_REQUIRE(others - before == (another ? 1 : 0));
    BOOST_REQUIRE(condition().text.in(Lang::en) == words);
  }
  BOOST_TEST(trials >= 9);
  BOOST_TEST(trials <= 10);
  BOOST_TEST(!health().ok);
  BOOST_TEST(send(99).detail == "bank took no payment for DAKRSNDA");

  rail->on_send = [] { return reply(Outcome::completed); };
  while (may_go.empty()) world.advance(1s);
  send(std::stoi(may_go.back()));
  world.advance(1s);
  BOOST_CHECK(condition().state == ConnectorState::working);
  BOOST_TEST(may_go.size() > 2U);
}

BOOST_AUTO_TEST_CASE(a_verdict_that_it_hears_goes_to_the_settlement_that_waits) {
  open();
  wait_for_bank(row(1));
  world.advance(11s);
  BOOST_TEST(verdicts == (std::vector<std::string>{"1"}), boost::test_tools::per_element());
  wait_for_bank(row(2));
  world.ask<RailAnswer>(caf::actor_cast<WatchedRailActor>(breaker), CheckRail{row(2)});
  world.advance(2min);
  BOOST_TEST(verdicts.size() == 2U);
  BOOST_TEST(may_go.empty());
}

BOOST_AUTO_TEST_CASE(an_error_about_our_account_pauses_payments_and_is_shown_with_its_cause) {
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  rail->on_send = [] {
    RailAnswer refusal{.outcome = Outcome::not_sent, .detail = "wrong environment", .reached = Reached::bank};
    refusal.about_us = true;
    return Reply{refusal};
  };
  for (int i = 0; i < 3; ++i) send(1);
  BOOST_TEST(send(2).detail == "our access to bank failed: wrong environment");
  BOOST_TEST(rail->sends.size() == 3U);
  wait_for_bank(row(1));
  world.advance(61s);  // answered inquiries do not show that it takes our payments
  BOOST_CHECK(condition().state == ConnectorState::locked_out);
  BOOST_TEST(!health().ok);
  BOOST_TEST(health().detail.find("wrong environment") != std::string::npos);
  rail->on_send = [] { return reply(Outcome::completed); };
  send(1);
  send(2);
  BOOST_CHECK(condition().state == ConnectorState::working);
}

BOOST_AUTO_TEST_CASE(an_error_about_our_account_is_the_payments_own_once_the_bank_has_taken_a_like_payment) {
  rail->on_send = [this] {
    if (rail->sends.back().reference != "1") return reply(Outcome::completed);
    return Reply{RailAnswer{.outcome = Outcome::not_sent, .reached = Reached::bank, .about_us = true}};
  };
  BOOST_TEST(send(1).about_us);
  auto collection = row(2);
  collection.order.flow = Flow::bank_collection;
  world.ask<RailAnswer>(breaker, SendPayment{collection, payment().not_after});
  BOOST_CHECK(condition().state == ConnectorState::locked_out);
  BOOST_TEST(send(1).about_us);
  send(3);
  for (int i = 0; i < 10; ++i) BOOST_TEST(!send(1).about_us);
  BOOST_CHECK(condition().state == ConnectorState::working);
}

BOOST_AUTO_TEST_CASE(a_bank_that_does_not_answer_a_check_is_not_working) {
  for (const Reply& failure : {reply(Outcome::unknown), Reply{}}) {
    rail->on_inquiry = [=] { return failure; };
    caf::anon_send(caf::actor_cast<caf::actor>(breaker), CheckRail{row(1)});
    world.advance(2s);
    BOOST_CHECK(condition().state == ConnectorState::silent);
    BOOST_TEST(condition().text.in(Lang::en).starts_with("The bank did not answer the check at"));
    rail->on_inquiry = [] { return reply(Outcome::not_found); };
    inquire(2);
    BOOST_CHECK(condition().state == ConnectorState::working);
  }
}

BOOST_AUTO_TEST_CASE(our_own_full_queue_says_nothing_about_the_bank) {
  rail->on_send = [] {
    return Reply{
        RailAnswer{.outcome = Outcome::not_sent, .code = "queue_full", .reached = Reached::held_back}, 0s};
  };
  for (int i = 0; i < 10; ++i) BOOST_TEST(send().code == "queue_full");
  BOOST_TEST(rail->sends.size() == 10U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
