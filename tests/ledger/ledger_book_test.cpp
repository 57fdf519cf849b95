// What the books decide in memory, step by step and without I/O. Whatever they decide must pass the rules
// that the database keeps.
#include "ledger/ledger_book.hpp"

#include "tests/ledger/ledger_by_hand.hpp"

#include <boost/test/unit_test.hpp>

namespace settled {
BOOST_AUTO_TEST_SUITE(ledger_book_test)

using tests::LedgerByHand, tests::payee, tests::payer;

BOOST_FIXTURE_TEST_SUITE(the_books, LedgerByHand)

BOOST_AUTO_TEST_CASE(the_bank_reference_that_two_people_give_with_their_word_is_kept) {
  const auto s = open("k", 100);
  book.steps.advance({.id = s->id, .path = {Event::doubt}}, batch);
  commit();
  decided(ActionKind::resolve, s, "executed", "bp-7");
  BOOST_TEST(to_string(recorded(s).status) == "COMPLETED");
  BOOST_TEST(recorded(s).bank_reference == "bp-7");
  BOOST_TEST(recorded(s).last_outcome == "unknown");  // nobody was asked
}

BOOST_AUTO_TEST_CASE(an_order_whose_payee_has_come_to_hold_too_much_fails_alone_when_its_turn_comes) {
  const auto house = account(AccountKind::vostro, payee, 1);
  const auto first = waiting("a", 100, true), second = waiting("b", 100, true);
  fund(house, largest_balance - 150);
  const auto released = release();  // passes the rules of the database
  BOOST_TEST(released.still_waiting == 0);
  BOOST_TEST(to_string(recorded(first).status) == "COMPLETED");
  BOOST_TEST(to_string(recorded(second).status) == "FAILED");
  BOOST_TEST(recorded(second).failure_code == "amount_overflow");
  BOOST_TEST(disk.accounts.at(house).balance == largest_balance - 49);
}

BOOST_AUTO_TEST_CASE(an_order_that_waits_for_an_account_which_is_then_closed_fails_by_name) {
  const auto house = account(AccountKind::vostro, payee, 0);
  const auto s = waiting("k", 100, true);
  close(house);
  const auto released = release();
  BOOST_TEST(released.ended.size() == 1U);
  BOOST_TEST(to_string(recorded(s).status) == "FAILED");
  BOOST_TEST(recorded(s).failure_code == "account_closed");
  BOOST_TEST(disk.accounts.at(house).balance == 0);
}

BOOST_AUTO_TEST_CASE(an_order_waits_only_behind_those_that_lack_funds_of_an_account_of_its_own) {
  const std::string poor = "POORCIAB";
  const auto poor_account = account(AccountKind::vostro, poor, 5);
  const Admission patient{.queue_if_short = true};
  const auto from = [&](const std::string& bank, const std::string& key, std::int64_t minor,
                        Priority priority = Priority::NORMAL) {
    return to_string(open(key, minor, patient, false, bank, priority)->status);
  };
  BOOST_TEST(from(poor, "lacks 5", 10) == "PENDING");
  BOOST_TEST(from(payer, "to the same bank", 10) == "EXECUTING");
  BOOST_TEST(from(poor, "could be paid", 1) == "PENDING");  // nobody overtakes
  BOOST_TEST(from(poor, "more urgent", 1, Priority::HIGH) == "EXECUTING");
  // The same after a restart.
  restart();
  BOOST_TEST(from(payer, "to the same bank again", 10) == "EXECUTING");
  BOOST_TEST(from(poor, "could be paid, too", 1) == "PENDING");
  release();
  BOOST_TEST(from(poor, "still behind", 1) == "PENDING");
  fund(poor_account, 100);
  BOOST_TEST(release().still_waiting == 0);
  BOOST_TEST(from(poor, "nobody is before it", 1) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(a_compensation_that_an_account_cannot_take_is_refused_by_name) {
  const auto s = open("k", 100);
  book.steps.advance({.id = s->id, .path = {Event::confirm, Event::confirm}}, batch);
  commit();
  fund(vostro, largest_balance - 950);  // leaves room for 50
  const auto refused = decided(ActionKind::compensate, s, "").refusal;
  BOOST_TEST(to_string(refused.code) == "amount_overflow");
  BOOST_TEST(refused.detail.in(Lang::en) ==
             "the balance of ABIDCIAB would be larger than an account can hold.");
  BOOST_TEST(disk.compensations.empty());
}

BOOST_AUTO_TEST_CASE(an_order_of_a_bank_that_is_suspended_waits_on_until_the_bank_is_active_again) {
  const auto s = waiting("k", 100);
  set_bank(payee, BankStatus::suspended);
  BOOST_TEST(release().still_waiting == 1);
  BOOST_TEST(to_string(recorded(s).status) == "PENDING");
  BOOST_TEST(recorded(s).waiting_detail == payee + " is suspended and can neither pay nor be paid.");
  const auto commits = disk.commits.size();
  BOOST_TEST(release().still_waiting == 1);
  BOOST_TEST(disk.commits.size() == commits);  // told once
  set_bank(payee, BankStatus::active);
  BOOST_TEST(release().started.size() == 1U);
  BOOST_TEST(to_string(recorded(s).status) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(what_two_people_release_meets_closed_accounts_and_suspended_banks_as_well) {
  const Admission held{.reasons = tests::reasons_for(Waiting::compliance, "held")};
  const auto house = account(AccountKind::vostro, payee, 0);
  const auto closed = open("a", 100, held, true);
  close(house);
  decided(ActionKind::decide, closed, "release");
  release();
  BOOST_TEST(recorded(closed).failure_code == "account_closed");
  const auto suspended_one = open("b", 100, held);
  set_bank(payer, BankStatus::suspended);
  decided(ActionKind::decide, suspended_one, "release");
  BOOST_TEST(release().still_waiting == 1);
  BOOST_TEST(to_string(recorded(suspended_one).status) == "PENDING");
}

BOOST_AUTO_TEST_CASE(in_quarantine_nothing_that_waits_ends_without_its_banks_word) {
  account(AccountKind::vostro, payee, 1);
  quarantine = true;
  const auto dear = waiting("dear", 5'000);
  const auto late =
      open("late", 5'000, {.next_cut_off = now + 10, .queue_if_short = true});  // waits for funds
  const auto in_the_house = waiting("in the house", 10, true);
  const auto payable = waiting("payable", 100);
  now += 20;
  const auto released = release();
  BOOST_TEST(released.ended.empty());
  BOOST_TEST(released.still_waiting == 3);
  BOOST_TEST(to_string(recorded(payable).status) == "EXECUTING");  // its bank is asked
  const auto refused = book.queue.cancel({.caller = "ops", .id = dear->id, .reason = "not owed"}, batch);
  BOOST_TEST(to_string(refused.refusal.code) == "illegal_transition");
  BOOST_TEST(batch.empty());
  quarantine = false;
  release();
  BOOST_TEST(recorded(dear).failure_code == "insufficient_funds");
  BOOST_TEST(recorded(late).failure_code == "insufficient_funds");
  BOOST_TEST(to_string(recorded(in_the_house).status) == "COMPLETED");
}

BOOST_AUTO_TEST_CASE(in_quarantine_an_order_that_is_short_of_funds_waits_and_does_not_fail) {
  quarantine = true;  // the bank may have executed it in a time that these books do not know
  const auto s = open("again", 5'000);
  BOOST_TEST(to_string(recorded(s).status) == "PENDING");
  quarantine = false;
  release();
  BOOST_TEST(to_string(recorded(s).status) == "FAILED");
}

BOOST_AUTO_TEST_CASE(in_quarantine_two_people_release_but_do_not_reject) {
  const Admission held{.reasons = tests::reasons_for(Waiting::compliance, "held")};
  const auto no = open("no", 100, held), yes = open("yes", 100, held);
  quarantine = true;
  BOOST_TEST(to_string(decided(ActionKind::decide, no, "reject").refusal.code) == "illegal_transition");
  BOOST_TEST(to_string(recorded(no).status) == "VALIDATING");
  decided(ActionKind::decide, yes, "release");
  BOOST_TEST(release().started.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_client_whose_orders_wait_leaves_room_for_the_others) {
  disk = MemoryBooks{};
  batch = LedgerBatch{.number = 1};
  settings.waiting = {.in_all = 3, .of_one_client = 2};
  begin_with({});
  account(AccountKind::vostro, payer, 1'000);
  account(AccountKind::nostro, payee, 1'000);
  BOOST_CHECK(wait_for("a") == Errc::ok);
  BOOST_CHECK(wait_for("a") == Errc::ok);
  BOOST_CHECK(wait_for("a") == Errc::overloaded);
  BOOST_CHECK(wait_for("b") == Errc::ok);
  BOOST_CHECK(wait_for("c") == Errc::overloaded);
  BOOST_TEST(release().started.size() == 3U);
  BOOST_CHECK(wait_for("a") == Errc::ok);
}

BOOST_FIXTURE_TEST_CASE(a_corrected_request_cannot_be_approved_any_more_even_in_a_list, tests::LedgerByHand) {
  const auto doubt =
      book.steps.advance({.id = open("o", 100)->id, .path = {Event::doubt}}, batch)->settlement;
  commit();
  const auto ask = [&](const char* verdict, bool as_list) {
    ProposeAction request{.caller = "ada", .settlement = doubt->id, .verdict = verdict, .reason = "by phone"};
    if (as_list) request.settlements = {doubt->id};
    ApproveAction yes;
    yes.action = (as_list ? book.people.propose_list({id()}, request, {doubt}, batch)
                          : book.people.propose({id()}, request, {{doubt}}, batch))
                     .action.id;
    commit();
    return yes;
  };
  auto last = ask("executed", false);
  for (const bool as_list : {true, true, false}) {
    const auto before = std::exchange(last, ask("not_executed", as_list));
    BOOST_TEST(!book.people.pending_action(before));
    BOOST_TEST(book.people.pending_action(last));
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
