// The actor that has a file paid, over a store and an intake in memory.
#include "actors/bulk/bulk_job.hpp"

#include "domain/bulk/bulk_check.hpp"
#include "domain/written/written_phone.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <map>
#include <set>

namespace settled {
BOOST_AUTO_TEST_SUITE(bulk_job_test)
namespace {
using namespace std::chrono_literals;

/// What the store and the ledger have recorded.
struct Books {
  BulkJob job;
  std::vector<BulkRow> rows;
  std::map<std::string, Settlement> payments;  // by key
  std::vector<std::size_t> portions;           // how many orders each question had
  std::size_t recorded = 0;
  std::vector<BulkView> told;
  int lost_answers = 0;  // so many answers of the intake are lost after the orders were recorded
  std::set<std::int64_t> paid_singly;  // The numbers of rows. Each of these payments is one event.
  int comparisons = 0;
  /// What becomes of an order that has not been seen before.
  std::function<Submission(const NewSettlement&)> decide = [](const NewSettlement& order) {
    Settlement s;
    s.order = order.order;
    s.status = Status::COMPLETED;
    return Submission{.kind = Submission::Kind::accepted, .settlement = s, .refusal = {}};
  };

  BulkView view() const {
    BulkView now{.job = job, .counts = {}, .available = {}};
    for (const auto& [key, s] : payments)
      ++(!final_status(s.status)         ? now.counts.open
         : s.status == Status::COMPLETED ? now.counts.paid
                                         : now.counts.failed);
    now.counts.failed += job.refused;
    return now;
  }
};
using BooksPtr = std::shared_ptr<Books>;

BulkStoreActor::behavior_type store_in_memory(BulkStoreActor::pointer, const BooksPtr& books) {
  const auto found = [=] { return BulkFound{.found = books->view(), .refusals = {}}; };
  return {
      [=](const BeginBulk&) { return found(); },
      [](const FindPayees&) { return PayeesFound{}; },
      [](const KeepBulkRows&) { return Count{}; },
      [=](const EndBulkCheck&) { return found(); },
      [](const DropBulk&) { return Count{}; },
      [](const ReadRunningBulks&) { return BulkPage{}; },
      [=](const ReadUnsentRows& q) {
        BulkRows page;
        for (const BulkRow& row : books->rows)
          if (row.number > q.after && row.errors.empty() &&
              page.rows.size() < static_cast<std::size_t>(q.limit))
            page.rows.push_back(row);
        return page;
      },
      [=](const KeepBulkPortion& q) {
        books->job.last_row = std::max(books->job.last_row, q.last_row);
        for (const BulkRow& refused : q.refused)
          for (BulkRow& row : books->rows)
            if (row.number == refused.number && row.errors.empty()) {
              row = refused;
              ++books->job.refused;
            }
        return found();
      },
      [=](const LeaveOutPaidRows&) {
        for (BulkRow& row : books->rows)
          if (books->paid_singly.contains(row.number) && row.errors.empty()) {
            row.errors = {cell_error("", "", {Errc::obligation_exists, "", verbatim("paid by hand")})};
            ++books->job.refused;
            ++books->job.failures_seen;
          }
        ++books->comparisons;
        return PaidRowsLeftOut{std::ssize(books->paid_singly)};
      },
      [=](const BeginBulkPortion&) { return BulkPortionBegun{books->job.state == BulkState::RUNNING}; },
      [](const ReadFailedRows&) { return BulkRows{}; },
      [=](const ChangeBulk& q) {
        const auto to = next(books->job.state, q.step);
        if (!to) return BulkFound{.found = {}, .refusals = {{Errc::illegal_transition, "", verbatim("no")}}};
        books->job.state = *to;
        books->job.note = q.note;
        return found();
      },
      [=](const ReadBulk&) { return found(); },
      [](const ReadOpenBulkPayments&) { return OpenBulkPayments{}; },
      [](const ReadBulkEvents&) { return BulkEvents{}; },
      [](const ListBulks&) { return BulkPage{}; },
      [](const ReadBulkItems&) { return BulkItemPage{}; },
  };
}

IntakeActor::behavior_type intake_in_memory(IntakeActor::pointer, const BooksPtr& books) {
  return {
      [=](const SubmitSettlements& call) -> caf::result<Submissions> {
        BOOST_TEST(call.caller.client == "awa");
        books->portions.push_back(call.orders.size());
        if (call.orders.front().payroll_row.value().compared_up_to < std::ssize(books->paid_singly))
          return Submissions{{call.orders.size(), {.refusal = {Errc::changed_meanwhile}}}};
        Submissions answer;
        for (const NewSettlement& order : call.orders) {
          if (const auto known = books->payments.find(order.idempotency_key);
              known != books->payments.end()) {
            answer.results.push_back(
                {.kind = Submission::Kind::replayed, .settlement = known->second, .refusal = {}});
            continue;
          }
          auto decided = books->decide(order);
          if (decided.kind != Submission::Kind::refused) {
            books->payments.emplace(order.idempotency_key, *decided.settlement);
            ++books->recorded;
          }
          answer.results.push_back(std::move(decided));
        }
        if (books->lost_answers-- > 0) return caf::make_error(caf::sec::runtime_error, "the answer is lost");
        return answer;
      },
      [](const AwaitSettlement&) { return SettlementFound{}; },
      [](const AskedOnce&) {},
      [](const SettlementFollows&) {},
      [](const ApproveAction&) { return ActionAnswered{}; },
      [](const CancelSettlement&) { return ActionAnswered{}; },
      [](const ChangeRules&) { return RulesFound{}; },
      [](const DecideRecord&) { return RecordsFound{}; },
      [](const ReadSessions&) { return SessionsFound{}; },
      [](const ReadWindow&) { return WindowFound{}; },
      [](const RetryParked&) { return Count{}; },
      [](const WatchEnded&) { return Count{}; },
      [](const LookAfterLocks&) { return Count{}; },
      [](const ProveByStatement&) { return ActionAnswered{}; },
      [](const TellFacts&) { return ActionAnswered{}; },
      [](const ReadRecovery&) { return RecoveryReport{}; },
      [](const BookNetting&) { return NettingBooked{}; },
      [](const ReadHealth&) { return HealthReport{}; },
  };
}

BulkSupervisorActor::behavior_type silent_desk(BulkSupervisorActor::pointer, const BooksPtr& books) {
  return {
      [](const UploadBulk&) { return BulkFound{}; },
      [](const ChangeBulk&) { return BulkFound{}; },
      [](const RerunBulk&) { return BulkFound{}; },
      [](const ReadBulk&) { return BulkFound{}; },
      [](const ListBulks&) { return BulkPage{}; },
      [](const ReadBulkItems&) { return BulkItemPage{}; },
      [](const FollowBulk&) {},
      [=](const BulkMoved& now) { books->told.push_back(now.now); },
  };
}

struct Fixture {
  tests::VirtualActors world;
  BooksPtr books = std::make_shared<Books>();
  BulkJobSettings settings{.store = world.system().spawn(store_in_memory, books),
                           .intake = world.system().spawn(intake_in_memory, books),
                           .portion = 10,
                           .careful_portion = 3};
  BulkSupervisorActor desk = world.system().spawn(silent_desk, books);
  BulkJobActor actor;

  Fixture() {
    books->job.id = {world.ids()()};
    books->job.account = {world.ids()()};
    books->job.state = BulkState::APPROVED;
    books->job.approved_by = "awa";
    books->job.rows = 35;
    for (int i = 2; i < 37; ++i) {
      BulkRow row;
      row.number = i;
      row.payee = *phone_from("+221771234567");
      row.amount = i;
      row.operator_code = in_house;
      books->rows.push_back(row);
    }
  }
  ~Fixture() { world.kill_all_but({}); }

  void start() { actor = world.system().spawn(bulk_job, settings, desk, books->job.id); }
  void run() {
    start();
    world.advance(60s);
  }
  /// The order of this row ends so.
  void fail(std::int64_t row, Submission::Kind kind, Errc code, int times = 1) {
    books->decide = [usual = books->decide, row, kind, code, times](const NewSettlement& order) mutable {
      auto decided = usual(order);
      if (order.order.amount.minor != row || times-- <= 0) return decided;
      Settlement s = decided.settlement;
      s.status = Status::FAILED;
      s.failure_code = to_string(code);
      s.failure_detail = "as the test says";
      return Submission{
          .kind = kind, .settlement = s, .refusal = {code, "/to_bank", verbatim("as the test says")}};
    };
  }
  std::string note() const { return books->job.note.in(Lang::en); }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(job, Fixture)

BOOST_AUTO_TEST_CASE(rows_that_were_read_ahead_are_left_out_if_single_payments_come_before_they_are_sent) {
  books->job.policy = BulkPolicy::stop_on_error;
  books->decide = [usual = books->decide, &paid_singly = books->paid_singly](const NewSettlement& order) {
    if (order.order.amount.minor == 4) paid_singly = {5, 9, 36};  // Row 4 ends the first portion.
    return usual(order);
  };
  run();
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 32U);
  BOOST_TEST(books->comparisons == 1);
  for (const std::int64_t row : books->paid_singly)
    BOOST_TEST(!books->payments.contains(bulk_key(books->job.id, row)));
}

BOOST_AUTO_TEST_CASE(each_row_is_paid_once_in_portions_and_the_job_ends) {
  run();
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 35U);
  BOOST_TEST(books->portions == (std::vector<std::size_t>{10, 10, 10, 5}), boost::test_tools::per_element());
  BOOST_TEST(books->job.last_row == 36);
  BOOST_REQUIRE(!books->told.empty());
  BOOST_TEST(books->told.back().counts.paid == 35);
  BOOST_TEST(world.living("bulk_job").empty());
}

BOOST_AUTO_TEST_CASE(an_answer_that_is_lost_pays_nothing_twice) {
  books->lost_answers = 3;
  run();
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 35U);
  BOOST_TEST(books->portions.size() == 7U);
}

BOOST_AUTO_TEST_CASE(an_actor_that_is_killed_at_any_moment_is_followed_by_one_that_goes_on) {
  for (int steps = 0; books->job.state != BulkState::DONE; ++steps) {
    BOOST_REQUIRE(steps < 500);
    start();
    for (int i = 0; i < steps && world.step(); ++i) continue;
    world.kill(actor);
    world.settle();
  }
  BOOST_TEST(books->recorded == 35U);
}

BOOST_AUTO_TEST_CASE(rows_for_which_there_is_no_room_are_sent_again_and_the_others_are_not) {
  fail(5, Submission::Kind::refused, Errc::overloaded, 3);
  run();
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 35U);
  BOOST_TEST(books->job.refused == 0);
  BOOST_TEST(std::count(books->portions.begin(), books->portions.end(), 1U) == 3);
}

BOOST_AUTO_TEST_CASE(a_row_that_the_ledger_refuses_keeps_its_reason_and_the_others_are_paid) {
  fail(5, Submission::Kind::refused, Errc::account_closed);
  run();
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 34U);
  BOOST_TEST(books->rows.at(3).errors.at(0).reason.in(Lang::en) == "as the test says");
}

BOOST_AUTO_TEST_CASE(an_error_pauses_a_job_that_it_shall_stop_and_a_person_may_let_it_go_on) {
  books->job.policy = BulkPolicy::stop_on_error;
  fail(5, Submission::Kind::accepted, Errc::unknown_account);
  run();
  BOOST_TEST((books->job.state == BulkState::PAUSED));
  BOOST_TEST(note().find("row 5") != std::string::npos, note());
  BOOST_TEST(books->recorded < 10U);
  books->job.state = BulkState::RUNNING;  // as after a crash before the pause was recorded
  run();
  BOOST_TEST((books->job.state == BulkState::PAUSED));
  books->job.state = BulkState::RUNNING;
  books->job.failures_seen = 1;
  run();
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 35U);
}

BOOST_AUTO_TEST_CASE(an_account_without_money_pauses_any_job) {
  fail(5, Submission::Kind::accepted, Errc::insufficient_funds);
  run();
  BOOST_TEST((books->job.state == BulkState::PAUSED));
  BOOST_TEST(books->recorded <= 20U);
}

BOOST_AUTO_TEST_CASE(only_so_many_payments_are_on_their_way_at_a_time) {
  settings.open_max = 10;
  books->decide = [](const NewSettlement& order) {
    Settlement s;
    s.order = order.order;
    s.status = Status::EXECUTING;
    return Submission{.kind = Submission::Kind::accepted, .settlement = s, .refusal = {}};
  };
  run();
  BOOST_TEST((books->job.state == BulkState::RUNNING));
  BOOST_TEST(books->recorded == 10U);
  for (int i = 0; i < 4; ++i) {
    for (auto& [key, payment] : books->payments) payment.status = Status::COMPLETED;
    world.advance(30s);
  }
  BOOST_TEST((books->job.state == BulkState::DONE));
  BOOST_TEST(books->recorded == 35U);
}

BOOST_AUTO_TEST_CASE(a_job_that_was_paused_sends_nothing_more) {
  settings.retry_after = 1h;
  fail(15, Submission::Kind::refused, Errc::overloaded);
  run();
  BOOST_TEST(books->recorded < 35U);
  books->job.state = BulkState::PAUSED;
  const auto before = books->recorded;
  caf::anon_send(actor, EndBulkJob{});
  world.advance(2h);
  BOOST_TEST(books->recorded == before);
  BOOST_TEST(world.living("bulk_job").empty());
}

BOOST_AUTO_TEST_CASE(no_portion_begins_after_a_stop_that_the_actor_has_not_heard_of) {
  start();
  while (books->recorded == 0) BOOST_REQUIRE(world.step());
  books->job.state = BulkState::STOPPED;
  world.advance(60s);
  BOOST_TEST(books->recorded == 10U);
  BOOST_TEST(world.living("bulk_job").empty());
}

BOOST_AUTO_TEST_CASE(all_or_nothing_sends_nothing_after_a_payment_that_is_open_or_has_failed) {
  books->job.policy = BulkPolicy::all_or_nothing;
  books->decide = [](const NewSettlement& order) {
    Settlement s;
    s.status = order.order.amount.minor == 3 ? Status::EXECUTING : Status::COMPLETED;
    return Submission{.kind = Submission::Kind::accepted, .settlement = s, .refusal = {}};
  };
  run();
  world.kill(actor);
  run();
  BOOST_TEST((books->job.state == BulkState::RUNNING));
  books->payments.at(bulk_key(books->job.id, 3)).status = Status::ROLLED_BACK;
  world.advance(60s);
  BOOST_TEST((books->job.state == BulkState::PAUSED));
  BOOST_TEST(books->recorded == 3U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
