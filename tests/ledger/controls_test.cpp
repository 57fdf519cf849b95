// Parties are screened however an order names them, and one participant cannot harm or read another.
#include "tests/ledger/payments_by_hand.hpp"

namespace settled {
BOOST_AUTO_TEST_SUITE(controls_test)
namespace {
using tests::ama, tests::ghs, tests::kwame;

struct Merchants : tests::Payments {
  const PhoneNumber of_a{233550000001}, of_b{233550000002};
  AccountId a, b;

  Merchants() {
    settings.operator_share_percent = 50;
    for (const char* name : {"a", "b"}) set("participant", name, R"({"kind":"merchant","name":"Shop"})");
    a = opened(
        {.kind = AccountKind::wallet, .phone = of_a, .currency = ghs, .name = "Chez Awa", .owner = "a"},
        20'000);
    b = opened({.kind = AccountKind::wallet, .phone = of_b, .currency = ghs, .owner = "b"}, 8'000);
  }
  Submission from_a_to_b(std::int64_t minor) {
    OpenSettlements::Item item{.id = {id()}, .order = {}, .connector = "house", .on_us = true};
    item.order.order = {.payer = {.phone = of_a},
                        .payee = {.phone = of_b},
                        .amount = {minor, ghs},
                        .flow = Flow::transfer,
                        .owner = "a"};
    item.order.idempotency_key = to_string(item.id.uuid);
    auto answer = book.orders.open("app", item, batch);
    commit();
    return answer;
  }
  Submission disburse(AccountId from, std::int64_t minor) {
    return send({.payer = {.account = from},
                 .payee = {.bank = "MTN-GH", .phone = ama},
                 .amount = {minor, ghs},
                 .flow = Flow::disbursement});
  }
  Submission collect_for(AccountId to, std::int64_t minor, PhoneNumber from = ama) {
    return send({.payer = {.phone = from},
                 .payee = {.account = to},
                 .amount = {minor, ghs},
                 .flow = Flow::collection});
  }
};
}  // namespace

BOOST_FIXTURE_TEST_SUITE(of_two_merchants, Merchants)

BOOST_AUTO_TEST_CASE(a_blocked_wallet_is_held_when_an_order_names_its_account) {
  for (const std::string& name : {of_a.text(), std::string("Chez Awa")}) {
    block(name);
    BOOST_TEST(to_string(taken(disburse(a, 100))->waiting) == "compliance");
    BOOST_TEST(to_string(taken(collect_for(a, 100))->waiting) == "compliance");
    BOOST_TEST(to_string(taken(from_a_to_b(100))->waiting) == "compliance");
    BOOST_TEST(to_string(taken(disburse(b, 100))->status) == "EXECUTING");
  }
}

BOOST_AUTO_TEST_CASE(a_blocked_party_is_found_under_whatever_key_its_name_stands) {
  block("Société Fantôme");
  const auto waits_with = [&](const char* metadata) {
    return to_string(taken(send({.payer = {.account = a},
                                 .payee = {.phone = ama},
                                 .amount = {100, ghs},
                                 .metadata = metadata,
                                 .flow = Flow::disbursement}))
                         ->waiting);
  };
  for (const char* metadata :
       {R"({"donneur_ordre":"SOCIETE FANTOME"})", R"({"client":{"nom":"Société Fantôme SARL"}})",
        R"({"remittance":["facture 7, Societe Fantome, Lomé"]})",
        R"({"x":"Soci\u00e9t\u00e9 Fant\u00f4me"})"})
    BOOST_TEST(waits_with(metadata) == "compliance");
  for (const char* metadata :
       {R"({"Société Fantôme":"1"})", R"({"invoice":"F-1","note":"Société Générale"})", ""})
    BOOST_TEST(waits_with(metadata) == to_string(Waiting::no));
}

BOOST_AUTO_TEST_CASE(a_suspended_bank_moves_nothing_through_its_vostro) {
  const auto of_bank = opened({.kind = AccountKind::vostro, .bank = "GHCBGHAC", .currency = ghs}, 1'000);
  set_bank("GHCBGHAC", BankStatus::suspended);
  BOOST_TEST(to_string(disburse(of_bank, 100).refusal.code) == "bank_suspended");
  BOOST_TEST(to_string(collect_for(of_bank, 100).refusal.code) == "bank_suspended");
}

BOOST_AUTO_TEST_CASE(refusals_do_not_tell_the_balance_of_the_receiver) {
  set("wallet_limits", "GHS-0", R"({"balance_max":"100"})");  // b has room for 20.00
  BOOST_TEST(taken(from_a_to_b(20'001))->failure_code == "insufficient_funds");
  for (const std::int64_t minor : {9'000, 5'000, 3'000, 1'000})
    BOOST_TEST(to_string(from_a_to_b(minor).refusal.code) == "amount_above_max");
  now += FullWallets::lasts;
  BOOST_TEST(to_string(taken(from_a_to_b(1'000))->status) == "COMPLETED");
}

BOOST_AUTO_TEST_CASE(a_held_transfer_takes_no_room_in_the_wallet_of_its_receiver) {
  set("wallet_limits", "GHS-0", R"({"balance_max":"100"})");
  block("Chez Awa");
  BOOST_TEST(to_string(taken(from_a_to_b(1'990))->waiting) == "compliance");
  BOOST_TEST(to_string(taken(collect_for(b, 500))->status) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(a_request_to_pay_counts_against_its_payer_only_once_it_is_paid) {
  set("risk_rule", "day",
      R"({"text":"so","check":"total","by":"payer","window_s":86400,"currency":"GHS","above":"15","action":"refuse"})");
  const auto asked = taken(collect_for(a, 1'400, of_b));
  BOOST_TEST(taken(collect_for(a, 200, of_b))->failure_code == "risk_refused");
  restart();
  BOOST_TEST(to_string(taken(disburse(b, 100))->status) == "EXECUTING");
  ends(asked, true);
  BOOST_TEST(taken(disburse(b, 100))->failure_code == "risk_refused");
}

BOOST_AUTO_TEST_CASE(one_merchant_leaves_funds_at_an_operator_for_the_other) {
  BOOST_TEST(taken(disburse(a, 5'001))->failure_code == "operator_funds");
  BOOST_TEST(to_string(taken(disburse(a, 5'000))->status) == "EXECUTING");
  BOOST_TEST(taken(disburse(a, 100))->failure_code == "operator_funds");
  BOOST_TEST(to_string(taken(disburse(b, 2'000))->status) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(no_customer_is_asked_for_money_that_cannot_be_paid_on) {
  const auto refused = send({.payer = {.phone = ama},
                             .payee = {.bank = "TELECEL-GH", .phone = kwame},
                             .amount = {10'001, ghs},
                             .flow = Flow::operator_collection});
  BOOST_TEST(to_string(refused.refusal.code) == "operator_funds");
}

BOOST_AUTO_TEST_CASE(a_refund_leaves_no_rest_that_the_operator_would_not_pay) {
  set("operator", "MTN-GH",
      R"({"title":"MTN","currency":"GHS","country":"233","prefixes":["24"],"min":"1"})");
  const auto paid = collect(1'000);
  ends(paid, true);
  BOOST_TEST(to_string(refund(paid, 950).refusal.code) == "amount_below_min");
  BOOST_TEST(to_string(taken(refund(paid, 900))->status) == "EXECUTING");
}

BOOST_AUTO_TEST_CASE(the_accounts_of_the_ledger_itself_keep_their_floor_and_stay_open) {
  ends(ends(transfer(100), true), true);
  int tried = 0;
  for (const auto& [one, known] : disk.accounts) {
    if (known.kind != AccountKind::clearing && known.kind != AccountKind::transit) continue;
    ++tried;
    BOOST_TEST(to_string(book.accounts.change_account({.id = one, .status = "closed"}, batch).refusal.code) ==
               "invalid_value");
    BOOST_TEST(to_string(book.accounts.change_account({.id = one, .set_floor = true}, batch).refusal.code) ==
               "invalid_value");
  }
  BOOST_TEST(tried == 3);
}

BOOST_AUTO_TEST_SUITE_END()
BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
