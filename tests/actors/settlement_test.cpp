#include "actors/settlement.hpp"

#include "tests/actors/actor_fixture.hpp"

#include <caf/send.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(settlement_test)
namespace {
using namespace std::chrono_literals;
using tests::reply;
using tests::Reply;

struct Fixture : tests::ActorFixture {
  std::vector<SettlementId> asked_once;
  caf::actor intake;
  WindowAnswer at_the_cut_off;  // what the intake says of the windows then
  std::vector<std::string> warnings;
  ConnectorHold hold;
  std::vector<Event> steps;  // of `collect`

  SettlementActor start(const Settlement& row, Start how = Start::fresh) {
    intake = world.system().spawn([this](caf::event_based_actor* self) -> caf::behavior {
      self->set_default_handler(caf::drop);
      return {[this](const AskedOnce& done) { asked_once.push_back(done.id); },
              [](const SettlementFollows&) {},
              [this](const ReadWindow&) { return WindowFound{at_the_cut_off}; }};
    });
    auto with_warnings = std::make_shared<SettlementContext>(*context());
    with_warnings->hold = [this] { return hold; };
    with_warnings->on_warning = [this](const Settlement&, const std::string& warning) {
      warnings.push_back(warning);
    };
    auto begun =
        world.system().spawn(settlement, with_warnings, caf::actor_cast<IntakeActor>(intake), row, how);
    if (how == Start::recovered) caf::anon_send(begun, NextStep{});  // as the intake does when it is its turn
    return begun;
  }
  /// Starts a collection whose customer has 10 s and never approves. This fixture has no operators, so an
  /// actor that notes the steps stands in for the ledger.
  void collect(Start how, std::chrono::seconds since_send = 0s) {
    settings.approval_max = 10s;
    settings.inquiry.initial = settings.inquiry.max = 30s;
    rail->on_send = rail->on_inquiry = [] { return reply(Outcome::accepted); };
    const auto s = std::make_shared<Settlement>(row());
    s->order.flow = Flow::collection;
    s->order.payer.phone = PhoneNumber(233'241'234'567);
    world.advance(since_send);
    const auto ledger = world.system().spawn([this, s](caf::event_based_actor*) -> caf::behavior {
      return {[this, s](const AdvanceSettlement& step) {
        for (const Event event : step.path) {
          steps.push_back(event);
          s->status = *next(s->status, event);
        }
        return SettlementFound{true, *s, true};
      }};
    });
    const auto real = std::exchange(writer, caf::actor_cast<LedgerActor>(ledger));
    start(*s, how);
    writer = real;
  }
  /// Its last send did not leave, as far as the books go.
  Settlement locked_only() {
    const AdvanceSettlement back{.id = row().id, .path = {Event::not_sent}};
    return world.ask<SettlementFound>(writer, back).settlement;
  }
  /// A session that is open now and takes orders until then.
  Admission until(std::chrono::microseconds cut_off) const {
    return {.next_cut_off = world.wall()() + cut_off.count(), .value_date = "2026-12-17"};
  }
  /// The breaker is open, for as long as the test says.
  void bank_is_away() {
    rail->on_send = [] {
      return Reply{RailAnswer{.outcome = Outcome::not_sent,
                              .code = "breaker_open",
                              .detail = "bank has not answered for 3 s",
                              .reached = Reached::held_back},
                   0s};
    };
    rail->on_wait = [] { return Reply{}; };
  }
  std::chrono::microseconds since(Micros began, Micros at) const {
    return std::chrono::microseconds(at - began);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(settlement_actor, Fixture)

BOOST_AUTO_TEST_CASE(a_fresh_intent_is_sent_once_and_completed) {
  const auto s = row();
  start(s);
  world.advance(1s);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(rail->inquiries.size() == 0U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(actors_alive() == 0U);
}

// A Mojaloop SDK makes the id of a payment, and can be asked by this id only.
BOOST_AUTO_TEST_CASE(a_rail_names_a_payment_before_money_can_move) {
  const auto s = row();
  std::string known;
  rail->on_send = [&] {
    if (rail->sends.size() == 1)
      return Reply{RailAnswer{.outcome = Outcome::not_sent,
                              .bank_reference = "T1",
                              .code = "payee_found",
                              .detail = "the quote comes next",
                              .reached = Reached::held_back},
                   0s};
    known = recorded(s.id).bank_reference;
    return reply(Outcome::completed);
  };
  start(s);
  world.advance(1s);
  BOOST_TEST(known == "T1");
  BOOST_TEST(rail->sends.size() == 2U);
  BOOST_TEST(rail->inquiries.size() == 0U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(recorded(s.id).attempts == 1);
}

BOOST_AUTO_TEST_CASE(a_refused_resend_ends_the_payment_when_no_earlier_send_has_paid) {
  const auto s = row();
  rail->on_send = [&] {
    return Reply{RailAnswer{.code = "NO_WALLET", .resend_refused = rail->sends.size() > 1}};
  };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(10min);
  BOOST_TEST(rail->sends.size() == 2U);
  BOOST_TEST(recorded(s.id).failure_code == "bank_refused");
}

BOOST_AUTO_TEST_CASE(call_backs_do_not_make_a_settlement_ask_more_often_afterwards) {
  rail->on_send = rail->on_inquiry = [] { return reply(Outcome::accepted); };
  const auto actor = start(row());
  for (int i = 0; i < 50; ++i) {
    world.advance(1s);
    caf::anon_send(actor, NextStep{});
  }
  world.advance(1s);
  rail->inquiries.clear();
  world.advance(2 * settings.inquiry.max);
  BOOST_TEST(rail->inquiries.size() < 10U);
}

BOOST_AUTO_TEST_CASE(an_inquiry_beyond_the_limit_of_the_bank_puts_no_payment_in_doubt) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::accepted); };
  rail->on_inquiry = [] { return Reply{RailAnswer{.reached = Reached::held_back, .pause_s = 1}}; };
  start(s);
  world.advance(1min);
  BOOST_TEST(recorded(s.id).unknown_since == 0);
  rail->on_inquiry = [] { return reply(Outcome::completed); };
  world.advance(1min);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(accepted_is_recorded_before_the_first_inquiry) {
  capability.answers_later = true;
  rail->on_send = [] { return Reply{RailAnswer{.outcome = Outcome::accepted, .bank_reference = "T1"}}; };
  const auto s = row();
  start(s);
  world.advance(1ms);
  BOOST_TEST(rail->inquiries.empty());
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
  BOOST_TEST(recorded(s.id).accepted_at != 0);
  BOOST_TEST(recorded(s.id).bank_reference == "T1");
}

BOOST_AUTO_TEST_CASE(not_found_after_accepted_is_a_contradiction_and_never_a_proof) {
  for (const bool restarts : {false, true}) {
    rail->sends.clear();
    rail->on_send = [] { return reply(Outcome::accepted); };
    rail->on_inquiry = [] { return reply(Outcome::not_found); };
    const auto s = row(restarts ? "restarted" : "k");
    const auto breaks = books->breaks.size(), attempts = books->attempts.size();
    const auto actor = start(s);
    world.advance(restarts ? 1ms : 1s);
    BOOST_TEST(books->breaks.size() == breaks);  // the bank still has time to find it
    if (restarts) {
      world.kill(actor);
      start(recorded(s.id), Start::recovered);
    }
    world.advance(1h);
    BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
    BOOST_TEST(recorded(s.id).unknown_since != 0);
    BOOST_TEST(!books->holds.at(s.id).ended);
    BOOST_TEST(books->breaks.size() == breaks + 1);
    BOOST_TEST(books->attempts.size() == attempts + 3);  // the send, the doubt, the contradiction
    rail->on_inquiry = [] { return reply(Outcome::completed); };
    world.advance(1min);
    BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
    BOOST_TEST(rail->sends.size() == 1U);
  }
}

BOOST_AUTO_TEST_CASE(accepted_in_the_answer_to_an_inquiry_counts_as_well) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [this] {
    return reply(rail->inquiries.size() == 1 ? Outcome::accepted : Outcome::not_found);
  };
  start(s);
  world.advance(1h);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
  BOOST_TEST(rail->sends.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_verdict_that_the_breaker_has_heard_is_recorded_without_another_send) {
  const std::pair<Outcome, Status> cases[] = {{Outcome::completed, Status::COMPLETED},
                                              {Outcome::rejected, Status::ROLLED_BACK},
                                              {Outcome::accepted, Status::CONFIRMING}};
  rail->on_send = [] { return reply(Outcome::not_sent); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  for (const auto& [verdict, status] : cases) {
    rail->sends.clear();
    rail->on_wait = [said = verdict] { return Reply{RailAnswer{.outcome = said, .overheard = true}}; };
    const auto s = row(std::string(to_string(verdict)));
    start(s);
    world.advance(5min);
    BOOST_TEST(recorded(s.id).status == status);
    BOOST_TEST(rail->sends.size() == 1U);
  }
}

BOOST_AUTO_TEST_CASE(a_payment_that_never_arrives_ends_with_the_last_proof) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 4U);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
  BOOST_TEST(recorded(s.id).failure_detail.starts_with("The payment was sent to bank 4 times"));
  BOOST_TEST(books->holds.at(s.id).ended);
  BOOST_TEST(!books->attempts.back().row.proof.empty());
}

BOOST_AUTO_TEST_CASE(a_payment_that_has_had_its_tries_keeps_its_hold_until_the_timeout_and_a_last_inquiry) {
  settings.transaction_timeout = 1h;
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(55min);
  BOOST_TEST(rail->sends.size() == 4U);
  BOOST_TEST(!books->holds.at(s.id).ended);
  rail->on_inquiry = [] { return reply(Outcome::completed); };  // the bank has broken its promise
  world.advance(10min);
  BOOST_TEST(rail->sends.size() == 4U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(after_the_timeout_a_payment_that_never_arrives_is_sent_again_only_once) {
  capability.not_found_final_after = 2 * settings.transaction_timeout;
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 2U);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
}

BOOST_AUTO_TEST_CASE(without_the_banks_promise_a_payment_that_is_not_found_stays_in_doubt) {
  capability.not_found_final_after.reset();
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(2h);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
  BOOST_TEST(recorded(s.id).unknown_since != 0);
  BOOST_TEST(!books->holds.at(s.id).ended);
  rail->on_inquiry = [] { return reply(Outcome::completed); };
  world.advance(10min);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(without_the_banks_promise_an_order_that_was_only_turned_away_still_expires) {
  capability.not_found_final_after.reset();
  const auto s = row();
  rail->on_send = [] { return Reply{RailAnswer{.outcome = Outcome::not_sent, .code = "http_429"}}; };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(3min);
  BOOST_TEST(!rail->inquiries.empty());
  BOOST_TEST(recorded(s.id).failure_code == "expired");
}

BOOST_AUTO_TEST_CASE(without_the_banks_promise_an_unsent_order_of_a_restored_backup_is_asked_for_and_leaves) {
  capability.not_found_final_after.reset();
  in_quarantine = true;
  const auto s = locked_only();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s, Start::recovered);
  world.advance(10s);
  BOOST_TEST(rail->sends.empty());
  world.advance(10min);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(a_resend_that_the_bank_takes_for_another_order_never_releases_the_money) {
  const auto s = row();
  rail->on_send = [this] {
    return rail->sends.size() == 1
               ? reply(Outcome::unknown)
               : Reply{RailAnswer{.outcome = Outcome::unknown, .code = "reference_reused"}};
  };
  rail->on_inquiry = [this] {
    return reply(rail->sends.size() == 1 ? Outcome::not_found : Outcome::unknown);
  };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 2U);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
  BOOST_TEST(!books->holds.at(s.id).ended);
}

BOOST_AUTO_TEST_CASE(a_payment_that_proves_absent_after_its_cut_off_is_not_sent_again) {
  const auto s = row("k", until(1s));
  at_the_cut_off.state = WindowState::closed;
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
}

BOOST_AUTO_TEST_CASE(a_payment_that_the_bank_turns_away_again_and_again_ends_after_a_few_tries) {
  settings.transaction_timeout = 1h;
  const auto s = row();
  rail->on_send = [] {
    return Reply{RailAnswer{.outcome = Outcome::not_sent, .code = "2004", .reached = Reached::bank}};
  };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  rail->on_wait = [] { return reply(Outcome::completed, 20s); };  // each send is a trial of the breaker
  start(s);
  world.advance(5min);
  BOOST_TEST(rail->sends.size() == 8U);
  BOOST_TEST(recorded(s.id).failure_detail.starts_with("bank turned the payment away"));
}

BOOST_AUTO_TEST_CASE(a_payment_is_sent_no_more_often_than_its_connector_allows) {
  settings.attempts_max = 2;
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 2U);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
}

BOOST_AUTO_TEST_CASE(sends_during_an_outage_use_up_no_attempt) {
  settings.transaction_timeout = 1h;
  settings.attempts_max = 2;
  const auto s = row();
  rail->on_send = [] {
    RailAnswer down{.code = "http_503"};
    down.in_outage = true;
    return Reply{down};
  };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(3min);
  BOOST_TEST(rail->sends.size() > 2U);
  rail->on_send = [] { return reply(Outcome::completed); };
  world.advance(1min);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(a_payment_expires_during_an_outage_that_outlasts_its_time) {
  const auto s = row();
  rail->on_send = [] {
    RailAnswer down{.code = "http_503"};
    down.in_outage = true;
    return Reply{down};
  };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(10min);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
}

BOOST_AUTO_TEST_CASE(attempts_that_are_left_allow_no_send_without_proof) {
  settings.attempts_max = 5;
  const auto s = row();
  rail->on_send = rail->on_inquiry = [] { return reply(Outcome::unknown); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
}

BOOST_AUTO_TEST_CASE(an_error_about_our_own_account_fails_no_payment) {
  const auto s = row();
  rail->on_send = [] {
    RailAnswer refusal{.outcome = Outcome::not_sent, .code = "http_401", .reached = Reached::bank};
    refusal.about_us = true;
    return Reply{refusal};
  };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(10min);
  BOOST_TEST(!final_status(recorded(s.id).status));
  BOOST_TEST(warnings.empty());
  rail->on_send = [] { return reply(Outcome::completed); };
  world.advance(1min);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(a_call_back_during_the_send_has_the_operator_asked_at_once) {
  settings.inquiry.initial = 20s;
  rail->on_send = [] { return reply(Outcome::accepted, 1s); };
  const auto s = row();
  const auto actor = start(s);
  world.advance(500ms);
  caf::anon_send(actor, NextStep{});
  world.advance(1s);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(a_call_back_before_accepted_is_recorded_sends_nothing_again) {
  capability.answers_later = true;
  rail->on_send = rail->on_inquiry = [] { return reply(Outcome::accepted); };
  const auto actor = start(row());
  for (int i = 0; i < 100; ++i) {
    world.advance(10ms);
    caf::anon_send(actor, NextStep{});
  }
  BOOST_TEST(rail->sends.size() == 1U);
}

BOOST_AUTO_TEST_CASE(the_operator_is_asked_when_the_time_for_an_approval_ends) {
  collect(Start::fresh);
  world.advance(9s);
  BOOST_TEST(rail->inquiries.empty());
  world.advance(2s);
  BOOST_CHECK((steps == std::vector{Event::accept, Event::abandon}));
}

BOOST_AUTO_TEST_CASE(a_restart_gives_a_customer_no_more_time_to_approve) {
  collect(Start::recovered, 8s);
  world.advance(1s);
  BOOST_CHECK((steps == std::vector{Event::accept}));
  world.advance(2s);
  BOOST_CHECK((steps == std::vector{Event::accept, Event::abandon}));
}

BOOST_AUTO_TEST_CASE(a_collection_whose_time_ended_before_a_restart_is_given_up_at_the_first_answer) {
  collect(Start::recovered, 11s);
  world.advance(1ms);
  BOOST_CHECK((steps == std::vector{Event::accept, Event::abandon}));
}

BOOST_AUTO_TEST_CASE(an_ended_settlement_leaves_nothing_behind) {
  const auto address = start(row()).address();
  world.advance(1s);
  BOOST_TEST(actors_alive() == 0U);
  // Whoever still knew its address would keep its memory.
  BOOST_TEST(address.get()->strong_refs == 0U);
  BOOST_TEST(address.get()->weak_refs == 1U);
}

BOOST_AUTO_TEST_CASE(what_was_executing_at_a_start_is_asked_for_before_anything_is_sent) {
  const auto s = row();
  start(s, Start::recovered);
  world.advance(10s);
  BOOST_TEST(rail->sends.size() == 0U);
  BOOST_TEST(rail->inquiries.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(asked_once.size() == 1U);
}

BOOST_AUTO_TEST_CASE(who_slept_since_the_books_were_last_proved_ours_asks_and_does_not_send) {
  const auto s = row();
  world.advance(settings.send_begins_max);  // somebody may have taken over, and sent it
  start(s);
  world.advance(1s);
  BOOST_TEST(rail->sends.size() == 0U);
  BOOST_TEST(rail->inquiries.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(any_later_commit_proves_the_books_ours_as_well) {
  const auto s = row();
  world.advance(settings.send_begins_max);
  row("other");
  start(s);
  world.advance(1s);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(rail->inquiries.size() == 0U);
}

BOOST_AUTO_TEST_CASE(who_slept_sends_once_the_bank_never_had_it_and_the_next_intent_is_recorded) {
  const auto s = row();
  world.advance(settings.send_begins_max);
  const auto began = world.now();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(10min);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(since(began, rail->sends.front().at).count() >= (15s + 2s) / 1us);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(recorded(s.id).attempts == 2);
}

BOOST_AUTO_TEST_CASE(commits_that_are_too_slow_for_a_send_do_not_count_as_payments_that_the_bank_has_lost) {
  commit_takes = 6s;
  rail->on_inquiry = [] { return reply(Outcome::not_found, 6s); };  // a commit here moves no clock
  const auto s = row();
  start(s);
  world.advance(3min);
  BOOST_TEST(rail->sends.size() == 0U);
  BOOST_TEST(recorded(s.id).attempts > settings.absences_max);
  commit_takes = 0s;
  world.advance(1min);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(an_intent_that_this_request_did_not_write_is_asked_for_and_not_sent) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::not_sent); };
  // The second intent is written, and its writer does not believe it.
  store.on_durable = [this, told = false]() mutable {
    if (told || only_one().attempts != 2) return;
    told = true;
    throw std::runtime_error("nobody knows");
  };
  start(s);
  world.advance(5s);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(rail->inquiries.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(silence_is_a_doubt_that_is_asked_for_and_never_sent_again_without_proof) {
  const auto s = row();
  rail->on_send = [] { return Reply{}; };
  rail->on_inquiry = [] { return reply(Outcome::unknown); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(rail->inquiries.size() > 10U);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
}

BOOST_AUTO_TEST_CASE(a_doubt_is_not_expired_by_any_time) {
  settings.transaction_timeout = 15s;
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_sent); };  // not even our own breaker says so
  start(s);
  world.advance(48h);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
  rail->on_inquiry = [] { return reply(Outcome::completed); };
  world.advance(1min);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(rail->sends.size() == 1U);
}

BOOST_AUTO_TEST_CASE(not_found_counts_from_the_end_of_our_own_send) {
  const auto s = row();
  const auto began = world.now();
  rail->on_send = [first = true]() mutable {  // silence, once
    return std::exchange(first, false) ? Reply{} : reply(Outcome::completed);
  };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(10min);
  BOOST_REQUIRE(rail->sends.size() == 2U);
  // We wait 30 s for the answer (10 s to begin, 20 s for the connector): until then it may be on its way.
  const auto last_question = rail->inquiries.back().at;
  BOOST_TEST(since(began, last_question).count() >= (30s + 2s) / 1us);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(recorded(s.id).attempts == 2);
  BOOST_TEST(std::count_if(books->attempts.begin(), books->attempts.end(),
                           [](const auto& attempt) { return !attempt.row.proof.empty(); }) == 1);
}

BOOST_AUTO_TEST_CASE(not_found_counts_from_the_last_send_that_a_dead_predecessor_may_have_begun) {
  const auto s = row();
  world.advance(1h);  // however long ago the intent was written
  const auto began = world.now();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s, Start::recovered);
  world.advance(10min);
  BOOST_REQUIRE(rail->sends.size() == 1U);
  // 10 s to begin and 5 s to send, after this actor began; then the bank's 2 s.
  BOOST_TEST(since(began, rail->inquiries.back().at).count() >= (15s + 2s) / 1us);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(in_quarantine_what_the_books_hold_as_never_sent_leaves_only_after_a_final_not_found) {
  in_quarantine = true;
  const auto s = locked_only();
  world.advance(1h);
  const auto began = world.now();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s, Start::recovered);
  world.advance(10s);
  BOOST_TEST(rail->inquiries.size() > 1U);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  world.advance(10min);
  // A send that the books lost may have begun until now: 10 s to begin, 5 s to send, and the bank's 2 s.
  BOOST_TEST(since(began, rail->inquiries.back().at).count() >= (15s + 2s) / 1us);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(in_quarantine_a_bank_that_cannot_be_asked_by_our_reference_proves_nothing) {
  in_quarantine = true;
  capability.status_by_reference = false;
  const auto s = locked_only();
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s, Start::recovered);
  world.advance(1h);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
}

BOOST_AUTO_TEST_CASE(not_found_counts_from_when_the_question_was_put_not_from_its_answer) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  // Put after half a second, answered when 'not found' would long be final.
  rail->on_inquiry = [] { return reply(Outcome::not_found, 19s); };
  start(s);
  world.advance(20s);
  BOOST_TEST(rail->inquiries.size() == 1U);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
}

BOOST_AUTO_TEST_CASE(not_found_is_no_proof_where_the_bank_cannot_be_asked_by_our_reference) {
  capability.status_by_reference = false;
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::unknown); };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::CONFIRMING);
}

BOOST_AUTO_TEST_CASE(what_did_not_leave_is_free_to_go_again_and_its_next_intent_is_recorded_first) {
  const auto s = row();
  rail->on_send = [this, &s] {
    BOOST_TEST(recorded(s.id).status == Status::EXECUTING);
    BOOST_TEST(static_cast<std::size_t>(recorded(s.id).attempts) == rail->sends.size());
    return reply(rail->sends.size() < 3 ? Outcome::not_sent : Outcome::completed);
  };
  start(s);
  world.advance(30s);
  BOOST_TEST(rail->sends.size() == 3U);
  BOOST_TEST(rail->inquiries.size() == 0U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(an_order_that_a_busy_bank_turns_away_expires_after_the_timeout_and_a_last_question) {
  const auto s = row();
  rail->on_send = [] { return Reply{RailAnswer{.outcome = Outcome::not_sent, .code = "http_429"}}; };
  rail->on_inquiry = [] { return reply(Outcome::not_found); };
  start(s);
  world.advance(58s);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  BOOST_TEST(!books->holds.at(s.id).ended);
  BOOST_TEST(rail->inquiries.empty());
  BOOST_TEST(warnings.size() == 1U);
  world.advance(1min);
  BOOST_TEST(recorded(s.id).status == Status::ROLLED_BACK);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
  BOOST_TEST(books->holds.at(s.id).ended);
  BOOST_TEST(!rail->inquiries.empty());
}

BOOST_AUTO_TEST_CASE(money_goes_back_only_after_the_bank_was_asked_once_more) {
  const auto s = row();
  // The bank executes the first send late, after its "not found" was final, and turns every later one away.
  rail->on_send = [this] { return reply(rail->sends.size() == 1 ? Outcome::unknown : Outcome::not_sent); };
  rail->on_inquiry = [this] {
    return reply(rail->sends.size() == 1 ? Outcome::not_found : Outcome::completed);
  };
  start(s);
  world.advance(1h);
  BOOST_TEST(rail->sends.size() > 1U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(a_bank_that_does_not_answer_the_last_question_keeps_the_hold) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::not_sent); };
  rail->on_inquiry = [] { return reply(Outcome::unknown); };
  start(s);
  world.advance(48h);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  BOOST_TEST(!books->holds.at(s.id).ended);
}

BOOST_AUTO_TEST_CASE(the_time_behind_our_breaker_does_not_count_and_such_a_payment_was_never_sent) {
  const auto s = row();
  bank_is_away();
  start(s);
  world.advance(24h);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  BOOST_TEST(recorded(s.id).attempts == 0);
  BOOST_TEST(recorded(s.id).sent_at == 0);
  BOOST_CHECK(recorded(s.id).waiting == Waiting::bank);
  BOOST_TEST(recorded(s.id).waiting_detail == "not sent yet: bank has not answered for 3 s");
  BOOST_TEST(rail->sends.size() == 1U);
  rail->on_wait = [] { return reply(Outcome::completed); };
  rail->on_send = [] { return reply(Outcome::completed); };
  world.advance(2min);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
  BOOST_TEST(recorded(s.id).attempts == 1);
  BOOST_TEST(recorded(s.id).sent_at != 0);
  BOOST_CHECK(recorded(s.id).waiting == Waiting::no);
}

BOOST_AUTO_TEST_CASE(an_order_fails_at_its_cut_off_and_says_so_before) {
  const auto s = row("k", until(2h));
  bank_is_away();
  at_the_cut_off.state = WindowState::closed;
  start(s);
  world.advance(1h + 40min);
  BOOST_TEST(warnings.empty());
  world.advance(7min);
  BOOST_TEST(warnings.size() == 1U);
  BOOST_TEST(books->breaks.size() == 1U);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  world.advance(15min);
  BOOST_TEST(recorded(s.id).status == Status::ROLLED_BACK);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
  BOOST_TEST(rail->inquiries.empty());  // nothing ever left
  BOOST_TEST(warnings.size() == 1U);
}

BOOST_AUTO_TEST_CASE(nothing_expires_while_people_hold_the_connector_and_there_is_time_after_the_release) {
  const auto s = row("k", until(2h));
  bank_is_away();
  at_the_cut_off.state = WindowState::closed;
  hold = {.by = "awa", .reason = "new servers", .at = world.wall()()};
  start(s);
  world.advance(5h);
  BOOST_TEST(warnings.empty());
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  hold = {.by = {}, .reason = {}, .released_at = world.wall()()};
  world.advance(13min);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  world.advance(4min);
  BOOST_TEST(recorded(s.id).failure_code == "expired");
}

BOOST_AUTO_TEST_CASE(a_cancelled_order_that_waits_for_its_bank_is_not_sent_any_more) {
  const auto s = row();
  bank_is_away();
  const auto actor = start(s);
  world.advance(1s);
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  const CancelSettlement request{.caller = "awa", .id = s.id, .reason = "sent twice"};
  const auto cancelled = world.ask<ActionAnswered>(writer, request);
  BOOST_TEST(cancelled.settlement->status == Status::ROLLED_BACK);
  BOOST_TEST(cancelled.settlement->failure_code == "cancelled");
  const auto calls = rail->sends.size();
  caf::anon_send(actor, SettlementMoved{cancelled.settlement});
  world.advance(5min);
  BOOST_TEST(rail->sends.size() == calls);
  BOOST_TEST(actors_alive() == 0U);
}

// The actor does not know of the cancellation when it gets its place at the bank.
BOOST_AUTO_TEST_CASE(an_order_that_was_cancelled_when_its_turn_came_is_not_sent) {
  const auto s = row();
  bank_is_away();
  rail->on_wait = [] { return reply(Outcome::completed, 30s); };
  start(s);
  world.advance(1s);
  const auto calls = rail->sends.size();
  world.ask<ActionAnswered>(writer, CancelSettlement{.caller = "awa", .id = s.id, .reason = "sent twice"});
  rail->on_send = [] { return reply(Outcome::completed); };
  world.advance(5min);
  BOOST_TEST(rail->sends.size() == calls);
  BOOST_TEST(recorded(s.id).status == Status::ROLLED_BACK);
  BOOST_TEST(actors_alive() == 0U);
}

BOOST_AUTO_TEST_CASE(where_the_next_session_is_open_at_the_cut_off_the_order_goes_into_that_one) {
  const auto s = row("k", until(2h));
  bank_is_away();
  at_the_cut_off.state = WindowState::open;
  at_the_cut_off.next_cut_off = s.next_cut_off / 1'000'000 + 86'400;
  at_the_cut_off.value_date = *date_from("2026-12-18");
  start(s);
  world.advance(3h);
  BOOST_TEST(warnings.empty());
  BOOST_TEST(recorded(s.id).status == Status::FUNDS_LOCKED);
  BOOST_TEST(recorded(s.id).next_cut_off == s.next_cut_off + std::chrono::microseconds(24h).count());
  BOOST_TEST(recorded(s.id).value_date == "2026-12-18");
}

// The writer was away when the bank's answer came. Two people decide otherwise before it is recorded.
BOOST_AUTO_TEST_CASE(an_answer_that_is_not_recorded_yet_is_compared_with_what_people_decided_meanwhile) {
  const auto s = row();
  world.ask<SettlementFound>(writer, AdvanceSettlement{.id = s.id, .path = {Event::doubt}});
  bool refuses = false;
  store.fault = [&](const LedgerBatch&) { return refuses ? CommitFault::refused : CommitFault::none; };
  rail->on_inquiry = [&] {
    refuses = true;
    return reply(Outcome::completed);
  };
  const auto actor = start(recorded(s.id), Start::recovered);
  world.settle();
  refuses = false;
  const auto decided =
      world.ask<SettlementFound>(writer, AdvanceSettlement{.id = s.id, .path = {Event::reject}});
  caf::anon_send(actor, SettlementMoved{decided.settlement});
  world.advance(10s);
  BOOST_TEST(recorded(s.id).status == Status::ROLLED_BACK);
  BOOST_TEST(books->breaks.size() == 1U);
  BOOST_TEST(actors_alive() == 0U);
}

// Its intake is gone and a new one has taken its settlement up, while its own notice of that is still waiting
// behind the writer's answer.
BOOST_AUTO_TEST_CASE(an_orphan_that_has_not_heard_of_it_yet_sends_nothing) {
  const auto s = row();
  SettlementActor orphan;
  rail->on_send = [] { return reply(Outcome::not_sent); };
  store.on_durable = [&] {
    if (only_one().attempts != 2) return;
    world.pause(caf::actor_cast<caf::strong_actor_ptr>(orphan), 4s);  // not so long that it would ask
    caf::anon_send(orphan, PatienceOver{});                           // so that it has two messages
  };
  orphan = start(s);
  world.advance(3s);
  BOOST_TEST(only_one().attempts == 2);
  BOOST_TEST(rail->sends.size() == 1U);
  while (!world.step()) world.wait();  // it takes both, and has handled the first
  world.kill(intake);
  world.settle();
  BOOST_TEST(actors_alive() == 0U);
  BOOST_TEST(rail->sends.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_step_that_could_not_be_recorded_is_recorded_before_anything_else_happens) {
  const auto s = row();
  int refusals = 6;
  store.fault = [&](const LedgerBatch&) {
    return refusals > 0 && refusals-- > 0 ? CommitFault::refused : CommitFault::none;
  };
  start(s);
  world.advance(5s);
  BOOST_TEST(refusals == 0);
  BOOST_TEST(rail->sends.size() == 1U);
  BOOST_TEST(rail->inquiries.size() == 0U);
  BOOST_TEST(recorded(s.id).status == Status::COMPLETED);
}

BOOST_AUTO_TEST_CASE(a_refusal_gives_the_hold_back) {
  const auto s = row();
  rail->on_send = [] { return reply(Outcome::rejected); };
  start(s);
  world.advance(1s);
  BOOST_TEST(recorded(s.id).status == Status::ROLLED_BACK);
  BOOST_TEST(recorded(s.id).failure_code == "bank_refused");
  BOOST_TEST(books->entries.size() == 4U);  // of the two fundings
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
