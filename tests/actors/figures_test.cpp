#include "actors/figures.hpp"

#include "tests/sim/virtual_actors.hpp"

#include <boost/test/unit_test.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <algorithm>

namespace settled {
BOOST_AUTO_TEST_SUITE(figures_test)
namespace {
using namespace std::chrono_literals;

/// A reader that answers while `answers` is set, and counts the questions. It has one nostro and 5 vostros.
struct Books {
  int asked = 0;
  bool answers = true;
};

/// The promises that it keeps to itself.
struct Silence {
  std::vector<caf::typed_response_promise<AccountPage>> accounts;
  std::vector<caf::typed_response_promise<MoneyAtBanks>> money;
};

AccountPage page_of(const ListAccounts& q) {
  AccountPage page;
  const int all = q.kind == "vostro" ? 5 : 1, first = q.after.bytes[15];
  for (int n = first; n < all && n < first + q.limit; ++n) {
    page.items.push_back({.kind = *account_kind_from(q.kind), .bank = "ABIDCIAB", .balance = 7});
    page.next.bytes[15] = static_cast<std::uint8_t>(n + 1);
  }
  if (page.next.bytes[15] == all) page.next = {};
  return page;
}

caf::behavior reader(caf::stateful_actor<Silence>* self, std::shared_ptr<Books> books) {
  const auto answer = [=](auto& kept, auto page) -> caf::result<decltype(page)> {
    ++books->asked;
    if (books->answers) return page;
    return kept.emplace_back(self->make_response_promise<decltype(page)>());
  };
  return {[=](const ListAccounts& q) { return answer(self->state.accounts, page_of(q)); },
          [=](const ReadMoneyAtBanks&) { return answer(self->state.money, MoneyAtBanks{}); }};
}

struct Fixture {
  tests::VirtualActors world;
  std::shared_ptr<Books> books = std::make_shared<Books>();
  std::vector<std::size_t> accounts;  // how many, each time that they were reported
  int looks = 0;

  Fixture() {
    const auto asked = caf::actor_cast<ReaderActor>(world.system().spawn(reader, books));
    world.system().spawn(
        figures, FiguresSettings{.reader = asked,
                                 .on_accounts = [this](const auto& a) { accounts.push_back(a.size()); },
                                 .on_money = [this](const auto&) { ++looks; },
                                 .every = 2s,
                                 .patience = 5s,
                                 .page = 2});
    world.settle();
  }
  ~Fixture() { world.kill_all_but({}); }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(figures_actor, Fixture)

BOOST_AUTO_TEST_CASE(they_are_read_at_the_start_and_again_every_two_seconds) {
  BOOST_TEST(books->asked == 3);
  BOOST_TEST(looks == 1);
  world.advance(2s);
  BOOST_TEST(books->asked == 6);
  BOOST_TEST(looks == 2);
}

BOOST_AUTO_TEST_CASE(each_look_reads_one_page_of_accounts_and_the_last_page_reports_all) {
  for (int look = 2; look <= 6; ++look) world.advance(2s);
  std::sort(accounts.begin(), accounts.end());
  BOOST_TEST(accounts == (std::vector<std::size_t>{1, 1, 1, 1, 1, 1, 5, 5}),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(
    a_database_that_is_frozen_is_not_asked_twice_at_once_and_is_looked_at_again_when_it_is_back) {
  const int before = books->asked;
  books->answers = false;
  world.advance(2s);
  BOOST_TEST(books->asked == before + 3);
  world.advance(4s);
  BOOST_TEST(books->asked == before + 3);
  BOOST_TEST(looks == 1);
  books->answers = true;
  world.advance(10s);
  BOOST_TEST(looks > 1);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
