// In production no key acts alone: credit lines, tiers, people, their keys, and another participant's money.
#include "tests/e2e/load.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <csignal>
#include <fstream>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

BOOST_AUTO_TEST_SUITE(controls_test)

namespace {
/// A house in production. The keys of its configuration are its first two people.
struct House {
  TempDir folder;
  const std::string first = std::string(32, 'a'), second = std::string(32, 'b');
  Settled settled{{"--config", configuration(), "--environment", "production"}};
  int keys = 0;

  House() { settled.start(); }
  std::string configuration() const {
    std::ofstream(folder.path() / "first") << first;
    std::ofstream(folder.path() / "second") << second;
    const auto in_folder = "\"file:" + folder.path().string();
    std::ofstream(folder.path() / "settled.toml")
        << "[storage]\naccept_plain_copies = true\n[cluster]\nreplication = \"accept_loss\"\n"
        << "[security]\napi_key = " << in_folder << "/first\"\nsecret_key = " << in_folder
        << "/first\"\napprover_key = " << in_folder
        << "/second\"\n[limits]\nfunding_alone_max = [\"GHS=1000\"]\non_behalf_max = [\"GHS=100\"]\n";
    return (folder.path() / "settled.toml").string();
  }
  Reply call(const std::string& key, const std::string& method, const std::string& path,
             const json& body = nullptr, const std::string& once = "") {
    const Headers headers{{"X-API-Key", key},
                          {"Content-Type", "application/json"},
                          {"Idempotency-Key", once.empty() ? "k" + std::to_string(++keys) : once}};
    return Http(settled.url()).send(method, "/api/v1" + path, headers, body.is_null() ? "" : body.dump());
  }
  Reply approve(const std::string& key, const std::string& record) {
    const auto digest = call(key, "GET", "/records/" + record).text("proposal/digest");
    return call(key, "POST", "/records/" + record + "/approve", {{"digest", digest}});
  }
  Reply set_client(const std::string& key, const std::string& name, const char* role, bool person,
                   const char* of = "house") {
    return call(key, "PUT", "/records/client/" + name,
                {{"value", {{"participant", of}, {"role", role}, {"person", person}}}});
  }
  std::string system(const std::string& name, const char* of = "house") {
    BOOST_REQUIRE(set_client(first, name, "operator", false, of).status == 200);
    return key_of_two(name, first, second);
  }
  std::string key_of_two(const std::string& name, const std::string& asks, const std::string& approves) {
    const auto asked = call(asks, "POST", "/keys", {{"client", name}});
    BOOST_REQUIRE_MESSAGE(asked.status == 202, asked.body);
    const auto approved = approve(approves, "key/" + asked.text("id"));
    BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
    for (const auto& half : {asked.text("first_half"), approved.text("second_half")})
      BOOST_TEST(call(half, "GET", "/accounts").status == 401);
    return asked.text("first_half") + approved.text("second_half");
  }
  std::string wallet(const std::string& number, const std::string& funds, const char* owner = nullptr) {
    json account{{"kind", "wallet"}, {"currency", "GHS"}, {"msisdn", number}, {"name", "Awa Diop"}};
    if (owner) account["owner"] = owner;
    auto id = call(first, "POST", "/accounts", account).text("id");
    if (!funds.empty()) BOOST_REQUIRE(fund(id, funds, "opening").status == 201);
    return id;
  }
  Reply fund(const std::string& account, const std::string& amount, const std::string& reference) {
    return call(first, "POST", "/accounts/" + account + "/fund",
                {{"amount", amount}, {"currency", "GHS"}, {"reference", reference}});
  }
  static json transfer(const std::string& amount, const std::string& id = "") {
    json body{{"sender_msisdn", "+233550000001"},
              {"receiver_msisdn", "+233550000002"},
              {"amount", amount},
              {"currency", "GHS"}};
    if (!id.empty()) body["transfer_id"] = id;
    return body;
  }
  std::string of_account(const std::string& id, const char* member) {
    return call(first, "GET", "/accounts/" + id).text(member);
  }
};
}  // namespace

BOOST_FIXTURE_TEST_CASE(a_credit_line_and_a_tier_need_two_people_and_their_events_name_them, House) {
  const auto erp = system("erp");
  const json with_credit{
      {"kind", "wallet"}, {"currency", "GHS"}, {"msisdn", "+233550000001"}, {"floor", "-900"}};
  BOOST_TEST(call(erp, "POST", "/accounts", with_credit).status == 403);
  const auto opened = call(first, "POST", "/accounts", with_credit);
  BOOST_REQUIRE(opened.status == 202);
  const auto id = opened.text("account/id");
  BOOST_TEST(of_account(id, "floor") == "0.00");
  BOOST_TEST(call(erp, "PATCH", "/accounts/" + id, {{"tier", 9}}).status == 403);
  BOOST_TEST(approve(first, "account_terms/" + id).text("code") == "same_person");
  BOOST_TEST(call(first, "PATCH", "/accounts/" + id, {{"floor", "-5000"}, {"tier", 2}}).status == 202);
  BOOST_TEST(
      call(second, "POST", "/records/account_terms/" + id + "/approve", {{"digest", opened.text("digest")}})
          .text("code") == "digest_mismatch");
  BOOST_TEST(approve(second, "account_terms/" + id).status == 200);
  BOOST_TEST(of_account(id, "floor") == "-5000.00");
  BOOST_TEST(call(erp, "PATCH", "/accounts/" + id, {{"floor", "0"}}).status ==
             200);  // a right is taken away at once

  const auto events = call(first, "GET", "/accounts/" + id + "/timeline");
  BOOST_TEST(events.body.find(R"("client":"approver","key":"configured")") != std::string::npos, events.body);
  BOOST_TEST(
      events.body.find(R"("before":{"status":"open","floor":"-5000.00","tier":2},"client":"erp","key":")" +
                       erp.substr(8, 8)) != std::string::npos,
      events.body);
  BOOST_TEST(events.body.find("550000001") == std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(no_admin_gets_hold_of_a_second_person, House) {
  BOOST_TEST(set_client(first, "awa", "admin", true).status == 202);
  BOOST_TEST(call(first, "POST", "/keys", {{"client", "awa"}}).status == 422);
  BOOST_TEST(approve(second, "client/awa").status == 200);
  const auto awa = key_of_two("awa", first, second);
  BOOST_TEST(call(awa, "POST", "/keys", {{"client", "approver"}}).status == 202);
  BOOST_TEST(call(awa, "POST", "/keys", {{"client", "awa"}}).status == 201);

  // The key of a system ends when the system becomes a person.
  const auto kofi_as_system = system("kofi");
  BOOST_TEST(set_client(awa, "kofi", "approver", true).status == 202);
  BOOST_TEST(approve(second, "client/kofi").status == 200);
  BOOST_TEST(call(kofi_as_system, "GET", "/accounts").status == 401);
  const auto kofi = key_of_two("kofi", awa, second);
  BOOST_TEST(set_client(awa, "kofi", "admin", true).status == 202);

  // A rotation ends the old key only with its approval. A revocation needs nobody.
  const auto rotated = call(awa, "POST", "/keys/" + kofi.substr(8, 8) + "/rotate", {{"overlap_hours", 0}});
  BOOST_REQUIRE(rotated.status == 202);
  const auto fresh =
      rotated.text("first_half") + approve(kofi, "key/" + rotated.text("id")).text("second_half");
  BOOST_TEST(call(kofi, "GET", "/accounts").status == 401);
  settled.end_in_order();
  settled.start();
  BOOST_TEST(call(fresh, "GET", "/accounts").status == 200);
  BOOST_TEST(call(awa, "DELETE", "/keys/" + rotated.text("id")).status == 204);
  BOOST_TEST(call(fresh, "GET", "/accounts").status == 401);
}

BOOST_FIXTURE_TEST_CASE(the_house_pays_in_a_merchants_name_alone_only_up_to_its_daily_sum, House) {
  BOOST_REQUIRE(
      call(first, "PUT", "/records/participant/shop", {{"value", {{"kind", "merchant"}, {"name", "Shop"}}}})
          .status == 200);
  const auto of_shop = wallet("+233550000001", "900", "shop");
  wallet("+233550000002", "");
  const auto erp = system("erp");
  BOOST_TEST(call(erp, "POST", "/transfers", transfer("60")).status == 201);
  settled.end(SIGKILL);
  settled.start();
  const auto held = call(erp, "POST", "/transfers", transfer("60"));
  BOOST_TEST(held.text("status") == "VALIDATING");
  // Two people have made each key, so each system has a sum of its own.
  BOOST_TEST(call(system("another"), "POST", "/transfers", transfer("60")).text("status") == "CONFIRMED");
  const auto own = system("shop-web", "shop");
  BOOST_TEST(call(own, "POST", "/transfers", transfer("200")).status == 201);
  BOOST_TEST(call(own, "POST", "/transfers/" + held.text("id") + "/cancel", {{"reason", "not ours"}})
                 .text("status") == "CANCELLED");
  BOOST_TEST(
      call(first, "PUT", "/records/mandate/erp", {{"value", {{"daily_max", {{"GHS", "500"}}}}}}).status ==
      202);
  BOOST_TEST(approve(second, "mandate/erp").status == 200);
  BOOST_TEST(call(erp, "POST", "/transfers", transfer("300")).status == 201);
  BOOST_TEST(of_account(of_shop, "balance") == "280.00");
}

BOOST_FIXTURE_TEST_CASE(fundings_and_transfers_count_once_however_they_are_repeated, House) {
  const auto payer = wallet("+233550000001", "");
  wallet("+233550000002", "");
  BOOST_TEST(fund(payer, "600", "BANK-1").status == 201);
  for (const char* same : {"BANK-1 ", "bank-1"})
    BOOST_TEST(fund(payer, "1", same).text("code") == "reference_exists");
  BOOST_TEST(fund(payer, "600", "BANK-2").status == 202);  // the sum of the day

  const std::string id = "0192f0c1-0000-7000-8000-000000000001",
                    other = "0192f0c1-0000-7000-8000-000000000002";
  const auto one = system("one"), two = system("two");
  const auto paid = call(one, "POST", "/transfers", transfer("10", id), "same");
  BOOST_TEST(call(two, "POST", "/transfers", transfer("10", id)).text("id") == paid.text("id"));
  BOOST_TEST(call(two, "POST", "/transfers", transfer("11", id)).status == 409);
  BOOST_TEST(call(one, "POST", "/transfers", transfer("10", other), "same").status == 409);
  BOOST_TEST(call(one, "POST", "/transfers", transfer("10"), "same").status == 409);
  BOOST_TEST(
      call(one, "POST", "/transfers/" + id + "/refund", {{"amount", "4"}, {"currency", "GHS"}}).status ==
      201);
  BOOST_TEST(of_account(payer, "balance") == "594.00");
}

BOOST_AUTO_TEST_SUITE_END()
