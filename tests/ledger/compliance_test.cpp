// Freezes, lists and ceilings against the flows of money.
#include "tests/ledger/payments_by_hand.hpp"
#include "tests/sim/chance.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(compliance_test)
namespace {
using tests::ama, tests::ghs, tests::kwame;

/// Awa has two wallets.
struct WithCustomer : tests::Payments {
  const PhoneNumber first_number{233550000001}, second_number{233550000002}, of_shop{233551112223};
  AccountId first, second;
  CustomerId awa;

  WithCustomer() {
    settings.retention = std::chrono::days(3'653);
    settings.rails = [] {
      RailRule files{.connector = "files", .banks = {"*"}, .terms = {{}, {Flow::payout_slice}, true}};
      files.terms.payouts.bank = "FILAGHAC";
      return std::make_shared<const std::vector<RailRule>>(1, files);
    };
    rails.push_back({.connector = "scheme", .operators = {"SCHEME"}});
    set("operator", "SCHEME", R"({"title":"Scheme","currency":"GHS","country":"233"})");
    opened({.kind = AccountKind::nostro, .bank = "SCHEME", .currency = ghs}, 100'000);
    opened({.kind = AccountKind::treasury, .bank = "FILAGHAC", .currency = ghs, .external_id = "1"}, 100'000);
    first = opened({.kind = AccountKind::wallet, .phone = first_number, .currency = ghs}, 3'000);
    second = opened({.kind = AccountKind::wallet, .phone = second_number, .currency = ghs}, 3'000);
    awa = change({.reference = "K-1",
                  .name = "Awa Talmoudi",
                  .terms = {.tier = 1, .add_wallets = {first, second}}})
              .customers.at(0)
              .customer.id;
    ends(collect(5'000), true);
  }

  CustomersFound change(ChangeCustomer request) {
    request.caller = Caller::a_person("ada");
    auto found = book.compliance.change_customer(request, batch);
    commit();
    return found;
  }
  void approve(const std::string& kind, const std::string& name) {
    const Records& all = book.records().records();
    BOOST_REQUIRE(all.proposed(kind, name));
    BOOST_REQUIRE(book.decide_record({Caller::a_person("ben"), kind, name, true,
                                      sha256(shown_text(*all.proposed(kind, name), all)), ""},
                                     batch)
                      .refusals.empty());
    commit();
  }
  void freeze(const std::optional<Freeze>& what, const std::string& name = "one") {
    BOOST_REQUIRE(
        book.change_record({Caller::a_person("ada"), "freeze", name, what ? value_of(*what) : ""}, batch)
            .refusals.empty());
    commit();
  }
  void list(const std::string& name) {
    BOOST_REQUIRE(book.compliance.change_list(tests::listing("own", {{"1", name}}), batch).refusals.empty());
    commit();
  }

  /// An order with one of her wallets. `comes_in` turns a transfer round.
  Submission order(Flow flow, std::int64_t minor, bool of_first = true, bool comes_in = false,
                   Admission admission = {}) {
    const Party own{.account = of_first ? first : second},
        number{.phone = of_first ? first_number : second_number};
    SettlementOrder o{.payer = own, .payee = {.phone = ama}, .amount = {minor, ghs}, .flow = flow};
    if (flow == Flow::transfer || flow == Flow::to_another_house)
      o = {.payer = number,
           .payee = {.phone = flow == Flow::transfer ? of_shop : kwame},
           .amount = o.amount,
           .flow = Flow::transfer};
    if (flow == Flow::collection || comes_in) std::swap(o.payer, o.payee);
    if (flow == Flow::payout_slice) {
      o.payee = {.bank = "ACCRGHAC"};
      o.payee.id = {IdType::ACCOUNT_ID, "00123456"};
      o.payee.name = "Kofi Mensah";
    }
    return submit(std::move(o), {}, std::move(admission));
  }
  Submission submit(SettlementOrder o, const SettlementPtr& original = {}, Admission admission = {}) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "house", .on_us = stays_inside(o)};
    item.admission = std::move(admission);
    item.order = {.idempotency_key = to_string(item.id.uuid), .order = std::move(o)};
    auto answer = book.orders.open("app", item, batch, original);
    commit();
    return answer;
  }
  static bool goes(const Submission& answer) {
    return answer.kind == Submission::Kind::accepted && answer.settlement->locked_at != 0;
  }
  bool funds(std::int64_t minor) {
    FundAccount funding{
        .caller = "ops", .idempotency_key = to_string(id()), .account = first, .amount = {minor, ghs}};
    const bool done = book.accounts.fund(funding, batch).refusal.code == Errc::ok;
    commit();
    return done;
  }
};

/// What her orders may do, by sums of its own.
struct Walk : WithCustomer {
  enum Bar : std::uint8_t {
    frozen_out,
    frozen_both,
    frozen_sum,
    listed,
    transfer_max,
    day_max,
    month_max,
    month_in_max,
    balance_max,
    bars
  };
  tests::Chance chance;
  Bar bar;
  bool barred = false;
  std::int64_t day = 0, month = 0, received = 6'000;
  std::vector<SettlementPtr> refundable;
  std::set<bool> seen;

  explicit Walk(std::uint64_t seed) : chance(seed), bar(static_cast<Bar>(seed % bars)) {}
  void begin_bar() {
    constexpr std::array ceilings{R"({"transfer_max":"0.90"})", R"({"day_max":"4"})", R"({"month_max":"8"})",
                                  R"({"month_in_max":"64"})", R"({"balance_max":"55"})"};
    barred = true;
    if (bar >= transfer_max)
      set("wallet_limits", "GHS-1", ceilings.at(bar - transfer_max));
    else if (bar == listed)
      list("Hawa Talmudi");
    else
      freeze(Freeze{{}, awa, bar == frozen_both, {bar == frozen_sum ? sum() - 50 : 0, ghs}});
    kept = sum() - 50;
  }
  std::int64_t kept = 0;
  std::int64_t sum() const { return balance(first) + balance(second); }
  bool allows(std::int64_t minor, bool comes_in, bool is_refund) const {
    if (!barred) return true;
    if (bar == listed) return false;
    if (comes_in)
      return is_refund || !(bar == frozen_both || (bar == month_in_max && received + minor > 6'400) ||
                            (bar == balance_max && sum() + minor > 5'500));
    if (bar <= frozen_sum) return bar == frozen_sum && sum() - minor >= kept;
    return is_refund || !((bar == transfer_max && minor > 90) || (bar == day_max && day + minor > 400) ||
                          (bar == month_max && month + minor > 800));
  }
  void step_back() {
    const SettlementPtr paid = recorded(refundable.back());
    refundable.pop_back();
    const bool expected = allows(paid->order.amount.minor, paid->credit_account == shop, true);
    const auto answer = submit({.amount = paid->order.amount,
                                .flow = stays_inside(paid->order) ? Flow::refund : Flow::repayment,
                                .parent = paid->id},
                               paid);
    BOOST_REQUIRE_MESSAGE(goes(answer) == expected, "refund: " << answer.refusal.detail.in(Lang::en));
    if (expected && !stays_inside(paid->order)) ends(answer.settlement, true);
  }
  void step() {
    const auto minor = chance.between(20, 150);
    if (!refundable.empty() && chance.per_mille(150)) return step_back();
    if (const bool expected = allows(minor, true, false); chance.per_mille(100)) {
      BOOST_REQUIRE(funds(minor) == expected);
      received += expected ? minor : 0;
      return;
    }
    const Flow flow = chance.one_of(Flow::transfer, Flow::transfer, Flow::to_another_house, Flow::collection,
                                    Flow::disbursement, Flow::payout_slice);
    const bool comes_in = flow == Flow::collection || (flow == Flow::transfer && chance.per_mille(500)),
               expected = allows(minor, comes_in, false);
    const auto answer = order(flow, minor, chance.per_mille(500), comes_in);
    BOOST_REQUIRE_MESSAGE(goes(answer) == expected, to_string(flow)
                                                        << ": " << answer.refusal.detail.in(Lang::en));
    seen.insert(expected);
    if (!expected) return;
    BOOST_REQUIRE(answer.settlement->order.flow == flow);
    if (flow != Flow::transfer) ends(answer.settlement, chance.per_mille(800));
    if (recorded(answer.settlement).status != Status::COMPLETED) return;
    if (flow == Flow::transfer || flow == Flow::collection) refundable.push_back(answer.settlement);
    received += comes_in ? minor : 0;
    for (auto* sent : {&day, &month}) *sent += comes_in ? 0 : minor;
  }
  void run() {
    for (int n = 0; n < 60; ++n) {
      if (n == 8) begin_bar();
      if (n % 20 == 19) day = 0, now += one_day;
      if (n == 50) day = month = received = 0, now += 15 * one_day;
      if (chance.per_mille(100)) restart();
      step();
    }
  }
};
}  // namespace

BOOST_AUTO_TEST_CASE(each_flow_of_a_wallet_obeys_each_freeze_list_and_ceiling_across_restarts) {
  std::set<int> have_refused;
  for (std::uint64_t seed = 0; seed < 54; ++seed) BOOST_TEST_CONTEXT("SEED=" << seed) {
      Walk walk(seed);
      walk.run();
      if (walk.seen.size() == 2) have_refused.insert(walk.bar);
    }
  BOOST_TEST(have_refused.size() == std::size_t{Walk::bars});
}

// Ceilings are those of wallets, and own transfers have no customer.
BOOST_AUTO_TEST_CASE(each_flow_without_a_wallet_of_ours_stops_for_a_listed_party) {
  std::set<std::string_view> walked;
  for (std::uint64_t seed = 0; seed < 64; ++seed) BOOST_TEST_CONTEXT("SEED=" << seed) {
      tests::Chance chance(seed);
      WithCustomer house;
      house.settings.connector_for = [](const SettlementOrder&) { return "bank"; };
      house.restart();
      house.account(AccountKind::nostro, tests::payer, 0);
      const auto paid = house.ends(house.transfer(400), true);
      house.ends(paid, true);
      const auto minor = chance.between(1, 100);
      const SettlementOrder of_banks{.payer = {.bank = tests::payer},
                                     .payee = {.bank = tests::payee},
                                     .amount = {minor, tests::xof},
                                     .flow = chance.one_of(Flow::between_banks, Flow::bank_collection)},
          of_operators{.payer = {.phone = ama},
                       .payee = {.phone = kwame},
                       .amount = {minor, ghs},
                       .flow = Flow::operator_collection},
          refund{.amount = {minor, ghs}, .flow = Flow::refund_collection, .parent = paid->id};
      const auto order = chance.one_of(of_banks, of_banks, of_operators, refund);
      const auto send = [&] {
        return house.send(order, order.parent ? SettlementPtr(house.recorded(paid)) : SettlementPtr());
      };
      auto leg = house.taken(send());
      walked.insert(to_string(leg->order.flow));
      if (into_transit(order) && chance.per_mille(500)) leg = house.ends(leg, true);
      walked.insert(to_string(leg->order.flow));

      if (order.flow == Flow::between_banks && chance.per_mille(500))
        house.freeze(Freeze{.account = house.vostro});
      else
        house.list(order.payer.bank.empty() ? chance.one_of(ama, kwame).text()
                                            : chance.one_of(order.payer.bank, order.payee.bank));
      BOOST_TEST(!WithCustomer::goes(send()));
      SettlementPtr next;
      if (into_transit(leg->order)) {
        next = house.ends(leg, true);
      } else {
        const auto tried =
            house.book.steps.advance({.id = leg->id, .path = {Event::not_sent, Event::send}}, house.batch)
                .value();
        BOOST_TEST(to_string(tried.settlement->status) == "ROLLED_BACK");
        next = tried.next;
        house.commit();
      }
      if (!into_transit(order)) continue;
      BOOST_TEST(reverses(next->order));
      house.now += micros(std::chrono::hours(1));
      house.release();
      BOOST_TEST(to_string(house.recorded(next).waiting) == "compliance");
      walked.insert(to_string(next->order.flow));
    }
  BOOST_TEST(walked.size() >= 9U);
}

BOOST_FIXTURE_TEST_SUITE(of_a_customer_with_two_wallets, WithCustomer)

BOOST_AUTO_TEST_CASE(an_order_between_banks_waits_until_two_people_lift_the_freeze) {
  const auto waits = waiting("a", 10);
  account(AccountKind::vostro, tests::payee, 100);
  freeze(Freeze{.account = vostro});
  BOOST_TEST(to_string(wait_for("app")) == "account_unavailable");
  const BookNetting netting{.caller = "ops",
                            .obligations = {{"N-1", tests::payer, tests::payee, waits->order.amount}}};
  BOOST_TEST(to_string(book.netting.book_netting({id()}, netting, batch).refusal.code) ==
             "account_unavailable");
  freeze(std::nullopt);
  BOOST_TEST(release().started.empty());
  approve("freeze", "one");
  BOOST_TEST(release().started.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_payment_that_has_not_left_is_not_sent_after_a_freeze) {
  const auto s = taken(order(Flow::disbursement, 100));
  book.steps.advance({.id = s->id, .path = {Event::not_sent}}, batch);
  commit();
  freeze(Freeze{.customer = awa});
  BOOST_TEST(
      to_string(book.steps.advance({.id = s->id, .path = {Event::send}}, batch).value().settlement->status) ==
      "ROLLED_BACK");
}

BOOST_AUTO_TEST_CASE(money_in_transit_goes_back_if_its_payee_is_listed_meanwhile) {
  const auto collected = transfer(100);
  list(kwame.text());
  BOOST_TEST(to_string(ends(collected, true)->order.flow) == "operator_reversal");
  BOOST_TEST(to_string(transfer(100)->waiting) == "compliance");
}

BOOST_AUTO_TEST_CASE(after_a_restore_a_stopped_second_leg_is_asked_about_and_not_sent) {
  const auto collected = transfer(100);
  quarantine = true;
  list(kwame.text());
  const auto leg = ends(collected, true);
  BOOST_TEST(to_string(leg->status) == "EXECUTING");
  const auto ended = book.steps.advance({.id = leg->id, .path = {Event::not_sent, Event::send}}, batch);
  BOOST_TEST(to_string(ended.value().next->order.flow) == "operator_reversal");
}

BOOST_AUTO_TEST_CASE(late_money_does_not_go_back_to_a_listed_payer_without_a_review) {
  const auto collection = collect(25);
  abandoned(collection);
  list(ama.text());
  comes_late(collection);
  now += one_day;
  release();
  BOOST_TEST(to_string(book.open_orders().oldest_first().at(0)->waiting) == "compliance");
}

BOOST_AUTO_TEST_CASE(the_sums_of_two_freezes_add_up) {
  freeze(Freeze{.account = first, .sum = {2'000, ghs}});
  freeze(Freeze{.customer = awa, .sum = {3'000, ghs}}, "two");
  BOOST_TEST(!goes(order(Flow::transfer, 1'001, false)));
  BOOST_TEST(goes(order(Flow::disbursement, 1'000, false)));
  BOOST_TEST(!goes(order(Flow::transfer, 1)));
}

BOOST_AUTO_TEST_CASE(an_open_payment_counts_for_the_day_on_which_it_is_made) {
  set("wallet_limits", "GHS-1", R"({"day_max":"5"})");
  const auto slow = taken(order(Flow::disbursement, 400));
  now += one_day;
  BOOST_TEST(!goes(order(Flow::transfer, 101, false)));
  ends(slow, true);
  BOOST_TEST(!goes(order(Flow::transfer, 101, false)));
  BOOST_TEST(goes(submit({.payer = {.phone = first_number},
                          .payee = {.phone = second_number},
                          .amount = {60, ghs},
                          .flow = Flow::transfer})));
  BOOST_TEST(!goes(order(Flow::transfer, 41, false)));
  BOOST_TEST(goes(order(Flow::transfer, 40, false)));
}

BOOST_AUTO_TEST_CASE(a_former_name_holds_when_it_is_listed_later) {
  BOOST_TEST(change({.id = awa, .name = "Awa Diop"}).customers.at(0).customer.name == "Awa Diop");
  list("Awa Talmoudi");
  BOOST_TEST(to_string(taken(order(Flow::transfer, 1))->waiting) == "compliance");
}

BOOST_AUTO_TEST_CASE(one_person_ends_no_hit_by_a_change_of_the_customer) {
  list("Awa Talmoudi");
  change({.id = awa, .name = "Awa Diop"});
  BOOST_TEST(to_string(taken(order(Flow::transfer, 1))->waiting) == "compliance");
  BOOST_TEST(to_string(change({.id = awa, .terms = {.remove_wallets = {first}}}).refusal.code) ==
             "blocked_party");
}

BOOST_AUTO_TEST_CASE(a_list_that_was_changed_in_the_database_stops_the_start) {
  list("Awa Talmoudi");
  auto snapshot = make_memory_ledger_store({.books = std::make_shared<MemoryBooks>(disk)})->take_over();
  snapshot.list_contents.begin()->second.clear();
  const auto start = [&] { return LedgerBook(std::move(snapshot), settings); };
  BOOST_CHECK_THROW(start(), std::exception);
}

BOOST_AUTO_TEST_CASE(a_customer_is_made_anonymous_only_after_the_retention) {
  const ChangeCustomer erase{.id = awa, .terms = {.anonymous = true}};
  now += 4'000 * one_day;
  BOOST_TEST(to_string(change(erase).refusal.code) == "illegal_transition");
  for (const bool of_first : {true, false}) {
    BOOST_REQUIRE(goes(order(Flow::transfer, 3'000, of_first)));
    close(of_first ? first : second);
  }
  now += 3'653 * one_day;
  BOOST_TEST(to_string(change(erase).refusal.code) == "illegal_transition");
  now += one_day;
  BOOST_TEST(change(erase).customers.at(0).customer.name == "Awa Talmoudi");
  approve("customer_terms", awa.text());
  BOOST_TEST(disk.customers.at(awa).name == "");
  BOOST_TEST(!book.accounts.account(first).value().phone);
}

BOOST_AUTO_TEST_CASE(money_of_another_house_goes_to_suspense_if_its_wallet_is_barred_after_our_yes) {
  const auto offered = [&](PhoneNumber to) {
    const OpenSettlements::Item item{.id = {id()},
                                     .order = {.idempotency_key = to_string(id()),
                                               .order = {.payer = {.bank = "SCHEME", .phone = ama},
                                                         .payee = {.phone = to},
                                                         .amount = {100, ghs},
                                                         .flow = Flow::from_another_house},
                                               .arrival = std::make_shared<Arrival>(Arrival{"scheme"})}};
    auto answer = book.orders.open("settled", item, batch);
    commit();
    return answer;
  };
  const auto in_time = taken(offered(first_number)), frozen = taken(offered(first_number)),
             full = taken(offered(second_number)), listed = taken(offered(of_shop));
  ends(in_time, true);
  freeze(Freeze{.account = first, .both_ways = true});
  BOOST_TEST(!goes(offered(first_number)));
  ends(frozen, true);
  set("wallet_limits", "GHS-1", R"({"balance_max":"61"})");
  ends(full, true);
  list(ama.text());
  ends(listed, true);
  BOOST_TEST(balance(first) == 3'100);
  BOOST_TEST(house_balance(AccountKind::suspense) == 300);
  BOOST_TEST(book.breaks().count(Breaks::not_credited) == 3U);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()

}  // namespace settled
