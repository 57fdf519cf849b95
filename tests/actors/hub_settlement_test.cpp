#include "actors/hub/hub_recorder.hpp"
#include "actors/hub/hub_supervisor.hpp"
#include "domain/hub/hub_events.hpp"
#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/event_based_actor.hpp>

#include <algorithm>

namespace settled {
BOOST_AUTO_TEST_SUITE(hub_settlement_test)
namespace {
using namespace std::chrono_literals;
using Names = std::vector<std::string>;

const Currency xof = *currency_from("XOF");

/// A hub with one settlement: mtn-ci owes 50,000 XOF to wave-sn, and moov-tg nothing.
struct FakeHub final : Hub {
  explicit FakeHub(tests::VirtualActors& w) : world(w) {
    settlement.id = 32;
    settlement.created_at = world.wall()();
    for (const auto& [id, name, net] :
         {std::tuple(3, "mtn-ci", 50'000), {5, "wave-sn", -50'000}, {7, "moov-tg", 0}})
      settlement.accounts.push_back(
          {.id = id, .participant = id + 100, .name = name, .state = {}, .net = {net, xof}});
  }

  void read(std::int64_t id, std::function<void(HubReading)> done) override {
    world.after(2ms, [=, this] {
      ++readings;
      if (down) return done({.trouble = "connection_refused"});
      if (id != settlement.id) return done({.kind = HubReading::Kind::not_found});
      done({.kind = HubReading::Kind::found, .settlement = settlement});
    });
  }
  void take(const HubStep& step, std::function<void(HubStepAnswer)> done) override {
    world.after(2ms, [=, this] {
      if (down) return done({.text = "connection_refused", .trouble = "connection_refused"});
      carry_out(step);
      const std::string text = loses_answers ? "HTTP 500: Internal server error" : "HTTP 200";
      world.after(2ms, [=, this] { done({.text = text, .trouble = loses_answers ? text : ""}); });
    });
  }
  void list_new(std::function<void(HubList)> done) override {
    world.after(2ms, [=, this] {
      if (down) return done({.ids = {}, .trouble = "connection_refused"});
      done({.ids = {settlement.id}, .trouble = {}});
    });
  }

  /// All accounts that may go to this state do, and then the settlement follows.
  void carry_out(const HubStep& step) {
    ++steps;
    const auto allowed = next_step(settlement, {});
    if (!allowed || allowed->to != step.to) return;
    for (HubAccount& account : settlement.accounts)
      for (const auto& one : step.accounts)
        if (one.id == account.id) account.state = step.to;
    if (std::all_of(settlement.accounts.begin(), settlement.accounts.end(),
                    [&](const HubAccount& one) { return one.state == step.to; })) {
      settlement.state = step.to;
      reached.emplace_back(to_string(step.to));
    }
  }

  tests::VirtualActors& world;
  HubSettlement settlement;
  bool down = false, loses_answers = false;
  int readings = 0, steps = 0;
  Names reached;
};
const Names whole_way{"PS_TRANSFERS_RECORDED", "PS_TRANSFERS_RESERVED", "PS_TRANSFERS_COMMITTED", "SETTLED"};

/// What storage/hub/pg_hub has in the database.
struct MemoryHubBooks {
  std::map<std::int64_t, HubCase> cases;
  std::vector<HubEventsFound::One> events;

  void keep(std::int64_t settlement, HubEvent event) {
    events.push_back({settlement, {.kind = event.kind, .payload = event.payload.done()}});
  }

  HubCasesFound answer(const ReadHubCase& q) const {
    HubCasesFound found;
    if (const auto at = cases.find(q.settlement); at != cases.end()) found.cases.push_back(at->second);
    return found;
  }
  HubCasesFound answer(const ListHubCases& q) const {
    HubCasesFound found;
    for (const auto& [id, one] : cases)
      if (!q.only_open || !is_final(one.hub.state)) found.cases.push_back(one);
    return found;
  }
  HubCaseKept answer(const KeepHubCase& q) {
    HubCase& one = cases[q.facts.id];
    const HubCase before = one;
    auto notices = std::move(one.notices);
    auto steps = std::move(one.steps);
    one = q.facts;
    one.notices = std::move(notices);
    one.steps = std::move(steps);
    for (const HubNotice& judged : q.judged)
      for (HubNotice& notice : one.notices)
        if (notice.id == judged.id) notice = judged;
    for (const HubEvent& event : events_between(before, one, {})) keep(one.id, event);
    return {};
  }
  HubNoticesKept answer(const KeepHubNotices& q) {
    HubNoticesKept kept;
    for (const HubNotice& notice : q.notices) {
      const HubNotice* before = nullptr;
      for (const auto& [id, one] : cases)
        if (const auto* found = standing_notice(one.notices, notice)) before = found;
      if (before && notice.verdict != HubVerdict::refused) {
        kept.answers.push_back({.notice = *before, .replayed = true});
        continue;
      }
      auto& one = cases[notice.settlement];
      one.id = notice.settlement;
      keep(one.id, event_of_notice(notice, one.notices));
      one.notices.push_back(notice);
      kept.answers.push_back({.notice = notice});
    }
    return kept;
  }
  HubCaseKept answer(const KeepHubStep& q) {
    auto& steps = cases[q.settlement].steps;
    if (q.step.number > static_cast<std::int64_t>(steps.size()))
      steps.push_back(q.step);
    else
      steps.at(static_cast<std::size_t>(q.step.number) - 1) = q.step;
    return {};
  }
};

struct Fixture {
  tests::VirtualActors world;
  std::shared_ptr<FakeHub> hub = std::make_shared<FakeHub>(world);
  MemoryHubBooks books;
  Names events;
  HubSupervisorActor desk;

  Fixture() { start(); }
  ~Fixture() { world.kill_all_but({}); }

  /// As after a restart: hub and books are as they were.
  void start() {
    const auto books_checker = world.system().spawn([this](caf::event_based_actor*) -> caf::behavior {
      return {[this](const ReadHubCase& q) { return books.answer(q); },
              [this](const ListHubCases& q) { return books.answer(q); },
              [this](const KeepHubCase& q) { return books.answer(q); },
              [this](const KeepHubNotices& q) { return books.answer(q); },
              [this](const KeepHubStep& q) { return books.answer(q); },
              [this](const ReadHubEvents&) {
                return HubEventsFound{{books.events.begin() + std::ssize(events), books.events.end()}};
              }};
    });
    const auto ledger = world.system().spawn([this](caf::event_based_actor*) -> caf::behavior {
      return {[this](const NoteEvent& event) {
        events.push_back(event.kind);
        return EventNoted{};
      }};
    });
    const auto recorder = world.system().spawn(
        hub_recorder, HubRecorderSettings{caf::actor_cast<HubBooksWithEvents>(books_checker),
                                          caf::actor_cast<LedgerActor>(ledger)});
    const auto context =
        std::make_shared<HubContext>(HubContext{.hub = hub,
                                                .books = caf::actor_cast<HubBooksActor>(books_checker),
                                                .recorder = recorder,
                                                .policy = {},
                                                .clock = world.wall(),
                                                .ids = world.ids()});
    desk = caf::actor_cast<HubSupervisorActor>(
        world.system().spawn(hub_supervisor, HubSupervisorSettings{.context = context}));
  }

  static HubNotice notice(const std::string& who, std::int64_t minor = 50'000,
                          const std::string& reference = "R1") {
    return {.id = {},
            .settlement = 32,
            .participant = who,
            .amount = {minor, xof},
            .reference = reference,
            .caller = who};
  }
  HubNoticeAnswered submit(const HubNotice& one) {
    return world.ask<HubNoticeAnswered>(desk, SubmitHubNotice{one});
  }
  /// "accepted", "unverified", or the code of the refusal.
  std::string said(const HubNotice& one) {
    const auto answer = submit(one);
    const bool refused = answer.refusal.code != Errc::ok;
    return std::string(refused ? to_string(answer.refusal.code) : to_string(answer.notice.verdict));
  }
  long told(const std::string& kind) const { return std::count(events.begin(), events.end(), kind); }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(hub_settlement_actor, Fixture)

BOOST_AUTO_TEST_CASE(the_last_notice_closes_the_settlement_step_by_step) {
  BOOST_TEST(said(notice("mtn-ci")) == "accepted");
  world.advance(10s);
  BOOST_TEST(hub->reached.empty());
  BOOST_TEST(said(notice("wave-sn")) == "accepted");
  world.advance(10s);
  BOOST_TEST(hub->reached == whole_way);
  BOOST_TEST(hub->steps == 4);
  BOOST_TEST(told("hub.quorum") == 1);
  BOOST_TEST(told("hub.settled") == 1);
  const auto& steps = books.cases.at(32).steps;
  BOOST_REQUIRE(steps.size() == 4U);
  BOOST_TEST(steps[3].answer == "HTTP 200");
  BOOST_TEST(to_string(books.cases.at(32).hub.state) == "SETTLED");
}

BOOST_AUTO_TEST_CASE(a_thousand_last_notices_and_a_hub_that_loses_its_answers_are_one_walk) {
  hub->loses_answers = true;
  submit(notice("mtn-ci"));
  int replayed = 0, first = 0;
  world.system().spawn([&, this](caf::event_based_actor* self) {
    for (int i = 0; i < 1'000; ++i)
      self->request(desk, caf::infinite, SubmitHubNotice{notice("wave-sn")})
          .then([&](const HubNoticeAnswered& answer) {
            BOOST_TEST((answer.refusal.code == Errc::ok));
            ++(answer.replayed ? replayed : first);
          });
  });
  world.advance(60s);
  BOOST_TEST(first == 1);
  BOOST_TEST(replayed == 999);
  BOOST_TEST(hub->reached == whole_way);
  BOOST_TEST(hub->steps == 4);
  BOOST_TEST(books.cases.at(32).notices.size() == 2U);
}

BOOST_AUTO_TEST_CASE(wherever_everything_is_killed_each_step_and_each_event_happens_once) {
  for (int messages = 0; messages < 160; messages += 3) {
    Fixture run;
    run.hub->loses_answers = messages % 2 == 1;
    run.submit(notice("mtn-ci"));
    run.submit(notice("wave-sn"));
    for (int i = 0; i < messages && (run.world.step() || run.world.wait()); ++i) {
    }
    run.world.kill_all_but({});
    run.start();
    run.world.advance(5min);
    BOOST_TEST(run.hub->reached == whole_way, "killed after " << messages << " messages");
    BOOST_TEST(
        run.events == (Names{"hub.notice_accepted", "hub.notice_accepted", "hub.quorum", "hub.settled"}),
        "killed after " << messages << " messages");
  }
}

BOOST_AUTO_TEST_CASE(while_the_hub_is_away_notices_are_kept_and_judged_later) {
  hub->down = true;
  world.advance(1s);
  BOOST_TEST(said(notice("mtn-ci")) == "unverified");
  BOOST_TEST(said(notice("wave-sn", 40'000)) == "unverified");
  BOOST_TEST(said(notice("mtn-ci")) == "unverified");  // again
  BOOST_TEST(books.cases.at(32).notices.size() == 2U);
  const auto health = world.ask<HealthReport>(desk, ReadHealth{});
  BOOST_TEST(!health.items.at(0).ok);
  BOOST_TEST(health.items.at(0).detail.find("connection_refused") != std::string::npos);

  hub->down = false;
  world.advance(3min);
  BOOST_TEST(told("hub.notice_accepted") == 1);
  BOOST_TEST(told("hub.notice_refused") == 1);
  BOOST_TEST(hub->steps == 0);
  // The participant that was wrong uses its reference again.
  BOOST_TEST(said(notice("wave-sn")) == "accepted");
  world.advance(10s);
  BOOST_TEST(hub->reached == whole_way);
  BOOST_TEST(world.ask<HealthReport>(desk, ReadHealth{}).items.at(0).ok);
}

BOOST_AUTO_TEST_CASE(a_hub_that_goes_away_during_the_walk_is_walked_to_the_end_when_it_is_back) {
  submit(notice("mtn-ci"));
  submit(notice("wave-sn"));
  while (hub->reached.size() < 2 && (world.step() || world.wait())) {
  }
  hub->down = true;
  world.advance(10min);
  BOOST_TEST(hub->reached.size() == 2U);
  BOOST_TEST(!world.ask<HubCasesFound>(desk, ReadHubCase{32}).cases.at(0).trouble.empty());
  hub->down = false;
  world.advance(2min);
  BOOST_TEST(hub->reached == whole_way);
  BOOST_TEST(books.cases.at(32).trouble.empty());
}

BOOST_AUTO_TEST_CASE(another_amount_under_the_same_reference_is_refused_and_reported) {
  BOOST_TEST(said(notice("mtn-ci")) == "accepted");
  BOOST_TEST(submit(notice("mtn-ci")).replayed);
  BOOST_TEST(said(notice("mtn-ci", 5'000)) == "idempotency_mismatch");
  BOOST_TEST(said(notice("mtn-ci", 5'000)) == "idempotency_mismatch");
  world.advance(1s);
  BOOST_TEST(told("hub.notice_refused") == 1);
  BOOST_TEST(books.cases.at(32).notices.size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_notice_that_the_hub_contradicts_is_refused_and_may_be_corrected) {
  BOOST_TEST(said(notice("stranger")) == "hub_mismatch");
  BOOST_TEST(said(notice("mtn-ci", 5'000)) == "hub_mismatch");
  BOOST_TEST(said(notice("mtn-ci")) == "accepted");
}

BOOST_AUTO_TEST_CASE(a_settlement_that_the_hub_does_not_have_is_not_found_and_leaves_nothing) {
  auto unknown = notice("mtn-ci");
  unknown.settlement = 99;
  BOOST_TEST(said(unknown) == "not_found");
  BOOST_TEST((world.ask<HubCasesFound>(desk, ReadHubCase{99}).refusal.code == Errc::not_found));
  world.advance(1s);
  BOOST_TEST(!books.cases.contains(99));
  BOOST_TEST(world.living("hub_settlement").size() == 1U);  // that of settlement 32

  hub->down = true;
  BOOST_TEST(said(unknown) == "unverified");
  hub->down = false;
  world.advance(2min);
  BOOST_TEST(to_string(books.cases.at(99).notices.at(0).verdict) == "refused");
}

BOOST_AUTO_TEST_CASE(before_the_cut_off_and_at_the_cut_off_an_event_names_who_is_missing) {
  submit(notice("mtn-ci"));
  world.advance(2h);
  BOOST_TEST(told("hub.reminder") == 0);
  world.advance(70min);
  BOOST_TEST(told("hub.reminder") == 1);
  world.advance(2h);
  BOOST_TEST(told("hub.reminder") == 1);
  BOOST_TEST(told("hub.late") == 1);
  // A late notice still counts.
  submit(notice("wave-sn"));
  world.advance(10s);
  BOOST_TEST(hub->reached == whole_way);
}

BOOST_AUTO_TEST_CASE(with_a_currency_that_we_lack_notices_are_judged_and_people_are_reminded) {
  hub->settlement.accounts.back().unknown = UnknownMoney{"12.5", "XTS"};
  world.advance(2min);
  BOOST_TEST(said(notice("mtn-ci")) == "accepted");
  BOOST_TEST(said(notice("wave-sn")) == "accepted");
  world.advance(190min);
  BOOST_TEST(hub->steps == 0);
  BOOST_TEST(told("hub.reminder") == 1);
  BOOST_TEST(books.cases.at(32).trouble.starts_with("Account 7 of moov-tg has 12.5 XTS"));
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
