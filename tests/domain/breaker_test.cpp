#include "domain/rails/breaker.hpp"

#include <boost/test/unit_test.hpp>

#include <deque>
#include <sstream>

using namespace settled;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_SUITE(breaker_test)

namespace {
const Breaker::Time start{};

// A life in words: "fail"/"paid" make a payment and report it; "silence"/"answer" do the same with a
// question; "pay" begins a payment, "done", "lost" and "drop" end the oldest that began; "no-pay" and
// "no-ask" must be refused; "+N" lets N seconds pass. Returns what went wrong, or the state at the end.
std::string live(const std::string& story, const BreakerSettings& settings = {}) {
  Breaker breaker{settings};
  auto now = start;
  std::deque<BreakerTicket> begun;
  std::istringstream words(story);
  for (std::string word; words >> word;) {
    const auto ask = [&](CallKind kind) { return breaker.may_call(now, kind); };
    if (word[0] == '+') {
      now += std::chrono::seconds(std::stoi(word.substr(1)));
    } else if (word == "fail" || word == "paid" || word == "silence" || word == "answer") {
      const auto ticket = ask(word == "fail" || word == "paid" ? CallKind::payment : CallKind::question);
      if (!ticket) return "refused " + word;
      word == "paid" || word == "answer" ? breaker.succeeded(*ticket, now) : breaker.failed(*ticket, now);
    } else if (word == "restart") {
      const auto before = breaker.state();
      breaker = Breaker{settings};
      breaker.resume(before, now);
    } else if (word == "reset") {
      breaker.reset();
    } else if (word == "pay") {
      const auto ticket = ask(CallKind::payment);
      if (!ticket) return "refused " + word;
      begun.push_back(*ticket);
    } else if (word == "no-pay" || word == "no-ask") {
      if (ask(word == "no-pay" ? CallKind::payment : CallKind::question)) return "allowed " + word;
    } else {
      if (begun.empty()) return "no payment for " + word;
      if (word == "done") breaker.succeeded(begun.front(), now);
      if (word == "lost") breaker.failed(begun.front(), now);
      if (word == "drop") breaker.abandoned(begun.front());
      begun.pop_front();
    }
  }
  return std::string(to_string(breaker.state()));
}

struct Case {
  const char* story;
  const char* end;
};
void must_live(std::initializer_list<Case> cases, const BreakerSettings& settings = {}) {
  for (const Case& c : cases) {
    const auto end = live(c.story, settings);
    BOOST_TEST(end == c.end, c.story << " -> " << end);
  }
}
const std::string opened = "fail fail fail fail fail ";
}  // namespace

BOOST_AUTO_TEST_CASE(five_payments_in_a_row_without_an_answer_open_it) {
  must_live({{"", "CLOSED"},
             {"fail fail fail fail", "CLOSED"},
             {"fail fail fail fail fail", "OPEN"},
             {"fail fail fail fail paid fail fail fail fail", "CLOSED"},
             {"silence silence silence silence silence", "OPEN"},
             // A bank whose payments hang while it answers questions.
             {"fail fail answer fail fail answer fail", "OPEN"},
             {"pay pay pay pay pay lost lost lost lost lost", "OPEN"},
             {"pay fail fail fail fail fail done no-pay", "OPEN"}});
}

BOOST_AUTO_TEST_CASE(no_answer_to_a_question_closes_it_only_payments_do) {
  BOOST_TEST(live(opened + "+60 answer answer answer answer answer") == "HALF_OPEN");
  BOOST_TEST(live(opened + "+60 answer paid") == "HALF_OPEN");
  BOOST_TEST(live(opened + "+60 answer paid paid") == "CLOSED");
}

BOOST_AUTO_TEST_CASE(while_open_one_question_goes_per_pause_and_no_payment) {
  BOOST_TEST(live(opened + "no-pay no-ask +9 no-ask +1 silence no-ask +10 silence no-ask no-pay") == "OPEN");
}

BOOST_AUTO_TEST_CASE(after_an_answer_one_payment_goes_then_more_step_by_step) {
  BOOST_TEST(live(opened + "+60 no-pay answer pay no-pay done pay pay no-pay") == "HALF_OPEN");
  BOOST_TEST(live(opened + "+60 answer pay done pay pay done done pay pay pay pay no-pay") == "CLOSED");
}

BOOST_AUTO_TEST_CASE(a_bank_that_answers_questions_only_gets_one_payment_per_time_out) {
  BOOST_TEST(live(opened + "+10 answer answer no-pay +49 no-pay +1 answer fail no-pay +59 no-pay") == "OPEN");
}

BOOST_AUTO_TEST_CASE(a_bank_that_was_away_gets_a_payment_as_soon_as_it_answers) {
  BOOST_TEST(live(opened + "+10 silence +10 answer paid paid") == "CLOSED");
}

BOOST_AUTO_TEST_CASE(a_bank_that_falls_quiet_gets_no_more_payments_until_one_has_ended) {
  BOOST_TEST(live("pay pay pay pay pay +4 pay +2 no-pay done pay") == "CLOSED");
  BOOST_TEST(live("pay pay pay pay +60 pay no-pay") == "CLOSED");
}

BOOST_AUTO_TEST_CASE(results_of_an_earlier_state_change_nothing) {
  BOOST_TEST(live("pay " + opened + "+60 answer lost") == "HALF_OPEN");
  BOOST_TEST(live("pay pay " + opened + "+60 answer done done") == "HALF_OPEN");
  BOOST_TEST(live(opened + "+60 answer pay drop pay no-pay") == "HALF_OPEN");
}

BOOST_AUTO_TEST_CASE(a_bank_that_cannot_be_asked_gets_a_payment_after_the_time_out) {
  BreakerSettings mute;
  mute.answers_questions = false;
  BOOST_TEST(live(opened + "+59 no-pay +1 pay no-pay done paid", mute) == "CLOSED");
}

BOOST_AUTO_TEST_CASE(thresholds_are_settings) {
  BOOST_TEST(live("fail", {1, 1, 1s, 1}) == "OPEN");
  BOOST_TEST(live("fail +1 answer pay no-pay done", {1, 1, 1s, 1}) == "CLOSED");
  BOOST_TEST(live("pay pay no-pay", {.payments_max = 2}) == "CLOSED");
  BOOST_TEST((BreakerSettings{0, 0, 0ms, 0, 0}.problems().size() == 5u));
  BOOST_TEST(BreakerSettings{}.problems().empty());
}

BOOST_AUTO_TEST_CASE(an_open_breaker_says_since_when_and_when_it_asks_next) {
  Breaker breaker{{.failure_threshold = 1, .timeout = 30s}};
  breaker.failed(*breaker.may_call(start, CallKind::payment), start + 5s);
  BOOST_TEST((breaker.opened_at() == start + 5s));
  BOOST_TEST((breaker.next_question() == start + 10s));
}

BOOST_AUTO_TEST_CASE(a_restart_keeps_it_open_until_the_bank_answers) {
  BOOST_TEST(live("restart paid") == "CLOSED");
  BOOST_TEST(live(opened + "restart no-pay") == "OPEN");
  BOOST_TEST(live(opened + "restart answer pay no-pay") == "HALF_OPEN");
}

BOOST_AUTO_TEST_CASE(a_reset_forgets_all_failures) {
  BOOST_TEST(live(opened + "reset fail fail fail fail") == "CLOSED");
  BOOST_TEST(live(opened + "reset " + opened) == "OPEN");
}
BOOST_AUTO_TEST_SUITE_END()
