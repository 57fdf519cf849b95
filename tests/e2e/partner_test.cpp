// What a partner's client may do: pay for its own bank, see its own bank's things, and nothing else. And how
// its key is made, changed and ended.
#include "domain/access/access.hpp"
#include "http/routes.hpp"
#include "tests/e2e/load.hpp"
#include "tests/e2e/settlectl.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <string_view>

using namespace settled;
using namespace settled::tests;
using nlohmann::json;

namespace partner_test {
/// settled with three banks. Abidjan and Lomé are participants with a client each.
struct Running {
  Running() {
    it = std::make_unique<Settled>();
    it->start();
    abidjan_account = open_account(*it, "vostro", "ABIDCIAB", "XOF", "1000000");
    lome_account = open_account(*it, "vostro", "LOMETGTG", "XOF", "1000000");
    nostro = open_account(*it, "nostro", "DAKRSNDA", "XOF", "1000000");
    open_account(*it, "nostro", "LOMETGTG", "XOF", "1000000");  // ours, although it is at their bank
    settlectl("participant set abidjan --bic ABIDCIAB --title \"Banque d'Abidjan\"");
    settlectl("client set abidjan-erp --participant abidjan --role operator");
    settlectl("participant set lome --bic LOMETGTG");
    settlectl("client set lome-admin --participant lome --role admin");
    abidjan_key = new_key("abidjan-erp");
    lome_key = new_key("lome-admin");
    abidjan_order = pay(abidjan_key, "first", "ABIDCIAB").text("id");
    open_account(*it, "nostro", "MTN-GH", "GHS", "70");
    abidjan_wallet = wallet("+233551110001", "abidjan");
    other_wallet = wallet("+233551110002", "house");
    abidjan_transfer = send(abidjan_key, "+233551110001", "+233551110002").text("id");
    abidjan_payment = Http(it->url(), abidjan_key)
                          .post("/api/v1/payments/initiate", collection(abidjan_wallet), "sale")
                          .text("id");
    BOOST_REQUIRE((!abidjan_transfer.empty() && !abidjan_payment.empty()));
  }
  ~Running() { it.reset(); }

  /// The answer as JSON; the command must succeed.
  static json settlectl(const std::string& arguments) {
    const auto [code, out] = run_settlectl(*it, "--json " + arguments);
    BOOST_REQUIRE_MESSAGE(code == 0, arguments << " said " << out);
    return json::parse(out, nullptr, false);
  }
  static std::string new_key(const std::string& client) {
    return settlectl("key add " + client).at("key").get<std::string>();
  }
  static Reply pay(const std::string& key, const std::string& name, const std::string& from) {
    return Http(it->url(), key)
        .post("/api/v1/settlements", order_body(name, from, "DAKRSNDA", "1000", "XOF"), name);
  }
  static std::string wallet(const std::string& number, const std::string& owner) {
    auto id = settlectl("account open --kind wallet --currency GHS --msisdn " + number + " --owner " + owner)
                  .at("id")
                  .get<std::string>();
    settlectl("account fund " + id + " 1000 GHS");
    return id;
  }
  static std::string transfer(const std::string& from, const std::string& to) {
    return json{{"sender_msisdn", from}, {"receiver_msisdn", to}, {"amount", "5"}, {"currency", "GHS"}}
        .dump();
  }
  static Reply send(const std::string& key, const std::string& from, const std::string& to) {
    return Http(it->url(), key).post("/api/v1/transfers", transfer(from, to), from + to);
  }
  static std::string collection(const std::string& account) {
    return json{{"type", "collect"},
                {"payer_msisdn", "+233241234567"},
                {"account", account},
                {"amount", "5"},
                {"currency", "GHS"}}
        .dump();
  }

  static inline std::unique_ptr<Settled> it;
  static inline std::string abidjan_account, lome_account, nostro, abidjan_key, lome_key, abidjan_order;
  static inline std::string abidjan_wallet, other_wallet, abidjan_transfer, abidjan_payment;
};

Reply get(const std::string& key, const std::string& path) { return Http(Running::it->url(), key).get(path); }

bool takes_a_payroll(const Route& route) {
  return route.method == "POST" &&
         (route.pattern.ends_with("/bulk") || route.pattern.starts_with("/bulk/upload"));
}

/// The path of a route, with things of the bank in Abidjan.
std::string path_of(const Route& route) {
  std::string path(route.pattern);
  for (int n = 0; !slot_name(route.pattern, n).empty(); ++n) {
    const std::string slot(slot_name(route.pattern, n));
    const std::string value = slot == "bic"                                   ? "ABIDCIAB"
                              : slot == "country_code"                        ? "CI"
                              : slot == "kind"                                ? "client"
                              : slot == "name"                                ? "abidjan-erp"
                              : path.find("/accounts/") != std::string::npos  ? Running::abidjan_account
                              : path.find("/transfers/") != std::string::npos ? Running::abidjan_transfer
                              : path.find("/payments/") != std::string::npos  ? Running::abidjan_payment
                                                                              : Running::abidjan_order;
    path.replace(path.find('{' + slot + '}'), slot.size() + 2, value);
  }
  if (takes_a_payroll(route)) return path + "?account=" + Running::abidjan_wallet;
  if (path.ends_with("/webhook-events")) return path + "?cursor=0";
  return path + (path.ends_with("/windows/next") ? "?currency=XOF" : "");
}

std::string body_of(const Route& route) {
  if (!route.takes_body()) return "";
  if (takes_a_payroll(route)) return "msisdn,amount\n+233551110002,5\n";
  if (route.body == "NewTransfer") return Running::transfer("+233551110001", "+233551110002");
  if (route.body == "NewPayment") return Running::collection(Running::abidjan_wallet);
  if (route.body == "NewPaymentToken")
    return R"({"amount":"5","currency":"GHS","account":")" + Running::abidjan_wallet + "\"}";
  if (route.body == "NewWebhook") return R"({"url":"http://127.0.0.1/events","enabled":false})";
  if (route.body == "PayoutCorrection" || route.body == "KeyRotation" || route.body == "KeyRevocation")
    return "{}";
  if (route.body == "NewRefund") return R"({"payment":")" + Running::abidjan_payment + "\"}";
  if (route.body == "NewPayout")
    return R"({"account":")" + Running::abidjan_wallet +
           R"(","amount":"5","currency":"GHS",)"
           R"("beneficiary":{"name":"Ama","account_number":"00123456","bank":"ACCRGHAC"}})";
  if (route.body == "QuoteRequest") return R"({"amount":"5","currency":"GHS"})";
  const auto order = order_body("stolen", "ABIDCIAB", "DAKRSNDA", "1", "XOF");
  return route.body == "Order" ? order : route.body == "Batch" ? '[' + order + ']' : R"({"reason":"mine"})";
}
}  // namespace partner_test

BOOST_AUTO_TEST_SUITE(partner_test, *boost::unit_test::fixture<Running>())

BOOST_AUTO_TEST_CASE(no_route_shows_or_changes_anything_of_another_participant) {
  int refused = 0, answered = 0;
  for (const Route& route : routes()) {
    if (!route.needs_key() || route.answer == "text/event-stream" || route.open_on_loopback) continue;
    const auto path = path_of(route);
    const auto reply = Http(Running::it->url())
                           .send(std::string(route.method), path,
                                 {{"X-API-Key", Running::lome_key},
                                  {"Idempotency-Key", "theirs"},
                                  {"Content-Type", "application/json"}},
                                 body_of(route));
    const auto told =
        std::string(route.method) + ' ' + path + ' ' + std::to_string(reply.status) + ' ' + reply.body;
    if (!for_participants(route.needs.scope) && !route.needs.or_own) {
      BOOST_TEST(reply.status == 403, told);
      BOOST_TEST(reply.body.find(to_string(route.needs.scope)) != std::string::npos, told);
    }
    if (route.needs.of_house) BOOST_TEST(reply.status == 403, told);
    if (reply.status == 403 || reply.status == 404) {
      ++refused;
      continue;
    }
    ++answered;
    BOOST_TEST(reply.status == (route.body == "NewWebhook" ? 201 : 200), told);
    if (route.body == "Batch") {
      BOOST_TEST(reply.json().at("accepted") == 0, told);
      continue;
    }
    for (const auto& foreign :
         {std::string("ABIDCIAB"), std::string("abidjan-erp"), std::string("DAKRSNDA"),
          Running::abidjan_account, Running::abidjan_order, Running::nostro, Running::abidjan_wallet,
          Running::other_wallet, Running::abidjan_transfer, Running::abidjan_payment})
      BOOST_TEST(reply.body.find(foreign) == std::string::npos, told);
  }
  BOOST_TEST(refused > 40);
  BOOST_TEST(answered > 5);
}

BOOST_AUTO_TEST_CASE(a_partner_pays_for_its_own_bank_and_sees_both_sides_of_a_payment) {
  const auto& key = Running::abidjan_key;
  const auto foreign = Running::pay(key, "foreign", "LOMETGTG");
  BOOST_TEST(foreign.status == 403);
  BOOST_TEST(foreign.text("errors/0/pointer") == "/from_bank");
  BOOST_TEST(foreign.text("errors/0/allowed") == "ABIDCIAB");

  const auto paid = Running::pay(key, "own", "ABIDCIAB");
  BOOST_REQUIRE_MESSAGE(paid.status == 202, paid.body);
  BOOST_TEST(Running::pay(key, "own", "ABIDCIAB").replayed());
  // The same idempotency key of another client is another order.
  BOOST_TEST(!Running::pay(Running::it->api_key(), "own", "ABIDCIAB").replayed());

  const auto id = paid.text("id");
  BOOST_TEST(get(key, "/api/v1/settlements/" + id).status == 200);
  BOOST_TEST(get(key, "/api/v1/settlements/" + id + "/timeline").text("data/0/subject") == id);
  BOOST_TEST(get(Running::lome_key, "/api/v1/settlements/" + id).status == 404);

  // The payee's bank sees the payment, and not the payer's account.
  const auto incoming =
      Http(Running::it->url(), key)
          .post("/api/v1/settlements", order_body("to-lome", "ABIDCIAB", "LOMETGTG", "5", "XOF"), "to-lome");
  BOOST_REQUIRE_MESSAGE(incoming.status == 202, incoming.body);
  const auto list = get(Running::lome_key, "/api/v1/settlements").json().at("data");
  BOOST_REQUIRE(list.size() == 1U);
  BOOST_TEST(list[0].at("id") == incoming.text("id"));
  const auto accounts = get(Running::lome_key, "/api/v1/accounts").json().at("data");
  BOOST_REQUIRE(accounts.size() == 1U);
  BOOST_TEST(accounts[0].at("id") == Running::lome_account);
  const auto cancelled =
      Http(Running::it->url(), Running::lome_key)
          .post("/api/v1/settlements/" + incoming.text("id") + "/cancel", R"({"reason":"not mine"})");
  BOOST_TEST(cancelled.status == 404);
}

BOOST_AUTO_TEST_CASE(a_refusal_says_nothing_of_the_money_of_others) {
  const auto order = order_body("too-much", "ABIDCIAB", "DAKRSNDA", "999999", "XOF");
  const auto refused =
      Http(Running::it->url(), Running::abidjan_key).post("/api/v1/settlements", order, "too-much");
  BOOST_REQUIRE_MESSAGE(refused.text("failure/code") == "insufficient_funds", refused.body);
  BOOST_TEST(refused.body.find("available") == std::string::npos, refused.body);
  const auto timeline = get(Running::abidjan_key, "/api/v1/settlements/" + refused.text("id") + "/timeline");
  BOOST_TEST(timeline.text("data/0/payload/code") == "insufficient_funds");
  BOOST_TEST(timeline.body.find("available") == std::string::npos, timeline.body);
  const auto house = get(Running::it->api_key(), "/api/v1/settlements/" + refused.text("id"));
  BOOST_TEST(house.body.find("available") != std::string::npos, house.body);
}

BOOST_AUTO_TEST_CASE(an_event_stream_tells_a_partner_only_of_its_own_bank) {
  EventStream all(Running::it->url(), Running::it->api_key(), "/api/v1/events?after=0-0"),
      abidjan(Running::it->url(), Running::abidjan_key, "/api/v1/events?after=0-0"),
      lome(Running::it->url(), Running::lome_key, "/api/v1/events?after=0-0");
  const auto theirs = Running::pay(Running::abidjan_key, "streamed-1", "ABIDCIAB").text("id"),
             ours = Running::pay(Running::lome_key, "streamed-2", "LOMETGTG").text("id");
  const auto has = [](const EventStream& stream, const std::string& text) {
    return stream.seen().find(text) != std::string::npos;
  };
  BOOST_TEST(eventually([&] { return has(abidjan, theirs) && has(lome, ours) && has(all, ours); }));
  BOOST_TEST(has(all, theirs));
  BOOST_TEST(has(all, "record.changed"));
  BOOST_TEST(has(lome, Running::lome_account));
  for (const auto& foreign :
       {theirs, Running::abidjan_order, Running::abidjan_account, Running::nostro, Running::abidjan_wallet,
        Running::abidjan_transfer, Running::abidjan_payment, std::string("record."), std::string("break.")})
    BOOST_TEST(!has(lome, foreign), foreign << " in " << lome.seen());
  BOOST_TEST(!has(abidjan, ours));
  for (const auto& own : {Running::abidjan_wallet, Running::abidjan_transfer, Running::abidjan_payment})
    BOOST_TEST(has(abidjan, own));
}

BOOST_AUTO_TEST_CASE(a_stream_ends_when_its_key_is_revoked) {
  const auto key = Running::settlectl("key add abidjan-erp");
  EventStream stream(Running::it->url(), key.at("key").get<std::string>(), "/api/v1/events?after=0-0");
  BOOST_REQUIRE(eventually([&] { return stream.seen().find(Running::abidjan_order) != std::string::npos; }));
  Running::settlectl("key revoke " + key.at("id").get<std::string>());
  BOOST_TEST(eventually([&] { return stream.ended(); }));
}

BOOST_AUTO_TEST_CASE(a_key_is_rotated_with_an_overlap_and_revoked_at_once) {
  const auto old = Running::settlectl("key add abidjan-erp --days 30");
  const auto old_key = old.at("key").get<std::string>(), old_id = old.at("id").get<std::string>();
  BOOST_TEST(old_key.starts_with("sk_test_" + old_id));
  const auto id = Running::pay(old_key, "rotated", "ABIDCIAB").text("id");

  const auto fresh = Running::settlectl("key rotate " + old_id + " --overlap-hours 1");
  const auto new_key = fresh.at("key").get<std::string>();
  // Both are valid, and both are the same client: the order is not paid again.
  for (const auto& key : {old_key, new_key}) {
    const auto again = Running::pay(key, "rotated", "ABIDCIAB");
    BOOST_TEST(again.replayed());
    BOOST_TEST(again.text("id") == id);
  }
  const auto listed = get(Running::it->api_key(), "/api/v1/keys?client=abidjan-erp");
  BOOST_TEST(listed.body.find(old_key) == std::string::npos);
  BOOST_TEST(listed.body.find(old_id) != std::string::npos);

  Running::settlectl("key revoke " + old_id);
  const auto refused = get(old_key, "/api/v1/settlements");
  BOOST_TEST(refused.status == 401);
  BOOST_TEST(refused.text("errors/0/reason") == "this API key was revoked");
  BOOST_TEST(get(new_key, "/api/v1/settlements").status == 200);

  // It stays so after a restart.
  Running::it->end_in_order();
  Running::it->start();
  BOOST_TEST(get(old_key, "/api/v1/settlements").status == 401);
  BOOST_TEST(get(new_key, "/api/v1/settlements").status == 200);
  BOOST_TEST(Running::pay(new_key, "rotated", "ABIDCIAB").text("id") == id);

  Running::settlectl("client set passing --participant abidjan --role viewer");
  const auto key = Running::new_key("passing");
  BOOST_TEST(get(key, "/api/v1/settlements").status == 200);
  BOOST_TEST(Running::pay(key, "viewer", "ABIDCIAB").status == 403);
  Running::settlectl("client remove passing");
  BOOST_TEST(get(key, "/api/v1/settlements").status == 401);
  Running::settlectl("client set passing --participant abidjan --role viewer");
  BOOST_TEST(get(key, "/api/v1/settlements").status == 401);
}

BOOST_AUTO_TEST_CASE(two_people_are_two_clients_that_are_persons) {
  Running::settlectl("client set robot --participant house --role admin");
  Running::settlectl("client set awa --participant house --role operator --person");
  Running::settlectl("client set kofi --participant house --role approver --person");
  const auto url = Running::it->url();
  Http robot(url, Running::new_key("robot")), awa(url, Running::new_key("awa")),
      kofi(url, Running::new_key("kofi"));
  const auto id = Running::pay(Running::it->api_key(), "given-back", "ABIDCIAB").text("id");
  BOOST_REQUIRE(
      eventually([&] { return awa.get("/api/v1/settlements/" + id).text("status") == "COMPLETED"; }));
  const auto path = "/api/v1/settlements/" + id + "/compensate";
  BOOST_TEST(robot.post(path, R"({"reason":"twice"})").status == 403);
  BOOST_TEST(kofi.post(path, R"({"reason":"twice"})").status == 403);
  // Each of the two can end a request, and then it cannot be approved.
  Running::settlectl("client set guest --participant house --role viewer --person");
  for (Http* person : {&awa, &kofi}) {
    const auto wrong = awa.post(path, R"({"reason":"by mistake"})");
    const std::string action = "/api/v1/actions/" + wrong.text("id"), no = R"({"reason":"no"})";
    BOOST_TEST(Http(url, Running::new_key("guest")).post(action + "/reject", no).status == 403);
    BOOST_TEST(person->post(action + "/reject", no).text("state") == "rejected");
    BOOST_TEST(kofi.post(action + "/approve", json{{"digest", wrong.text("digest")}}.dump()).status == 409);
  }
  const auto asked = awa.post(path, R"({"reason":"twice"})");
  BOOST_REQUIRE_MESSAGE(asked.status == 201, asked.body);
  const auto approval = R"({"digest":")" + asked.text("digest") + R"("})";
  const auto approve = "/api/v1/actions/" + asked.text("id") + "/approve";
  BOOST_TEST(robot.post(approve, approval).status == 403);
  BOOST_TEST(awa.post(approve, approval).status == 403);
  const auto approved = kofi.post(approve, approval);
  BOOST_REQUIRE_MESSAGE(approved.status == 200, approved.body);
  BOOST_TEST(approved.text("action/requested_by") == "awa");
  BOOST_TEST(approved.text("action/approved_by") == "kofi");
}

BOOST_AUTO_TEST_CASE(a_merchant_moves_and_sees_the_money_of_its_own_wallets_only) {
  Running::settlectl("participant set shop --kind merchant");
  Running::settlectl("client set till --participant shop --role operator");
  const auto key = Running::new_key("till"), wallet = Running::wallet("+233551110003", "shop");
  Running::it->end_in_order();  // the owner is read from the database
  Running::it->start();
  Http till(Running::it->url(), key), abidjan(Running::it->url(), Running::abidjan_key);
  const auto count = [&](const std::string& what) {
    return till.get("/api/v1/" + what).json().at("data").size();
  };
  BOOST_TEST(count("accounts") == 1U);
  BOOST_TEST(till.get("/api/v1/accounts/" + wallet).text("owner") == "shop");
  for (const char* part : {"", "/entries", "/timeline"}) {
    BOOST_TEST(till.get("/api/v1/accounts/" + wallet + part).status == 200);
    BOOST_TEST(till.get("/api/v1/accounts/" + Running::other_wallet + part).status == 404);
  }
  for (const char* foreign : {"+233551110001", "+233551110002", "+233551119999"})
    BOOST_TEST(Running::send(key, foreign, "+233551110003").status == 403);

  const auto transfer =
      "/api/v1/transfers/" + Running::send(Running::abidjan_key, "+233551110001", "+233551110003").text("id");
  BOOST_TEST(till.get(transfer).text("status") == "CONFIRMED");
  BOOST_TEST(till.get(transfer + "/timeline").status == 200);
  BOOST_TEST(abidjan.post(transfer + "/refund", "{}", "taken-back").status == 403);
  BOOST_TEST(till.post(transfer + "/refund", "{}", "given-back").status == 201);
  BOOST_TEST(count("transfers") == 2U);

  const auto payment = "/api/v1/payments/" +
                       till.post("/api/v1/payments/initiate", Running::collection(wallet), "sale").text("id");
  BOOST_REQUIRE(eventually([&] { return till.get(payment).text("status") == "CONFIRMED"; }));
  BOOST_TEST(till.post(payment + "/refund", "{}", "returned").status == 202);
  BOOST_TEST(count("payments") == 1U);

  // Our float at the operator is not the merchant's business.
  BOOST_TEST(till.get(payment + "/timeline").body.find("\"funds\"") == std::string::npos);
  const json payout{{"type", "disburse"},
                    {"payee_msisdn", "+233241234567"},
                    {"account", wallet},
                    {"amount", "900"},
                    {"currency", "GHS"}};
  const auto refused = till.post("/api/v1/payments/initiate", payout.dump(), "too-much");
  BOOST_TEST(refused.text("code") == "operator_funds");
  for (const auto& body : {refused.body, till.get("/api/v1/payments").body})
    BOOST_TEST(body.find("available") == std::string::npos, body);
}

BOOST_AUTO_TEST_CASE(the_owner_of_a_wallet_must_be_a_participant) {
  const auto refused = Running::it->http().post(
      "/api/v1/accounts", R"({"kind":"wallet","msisdn":"+233551110004","currency":"GHS","owner":"nobody"})");
  BOOST_TEST(refused.text("errors/0/pointer") == "/owner");
}

BOOST_AUTO_TEST_CASE(a_transfer_id_of_another_client_does_not_hide_the_own_transfer) {
  const std::string uuid = "0b2c7a3e-5d1f-4c8e-9a57-3f6d2e1b4c90", house_key = Running::it->api_key();
  const auto send = [&](const std::string& key, const char* from, const char* to) {
    auto body = json::parse(Running::transfer(from, to));
    body["transfer_id"] = uuid;
    return Http(Running::it->url(), key).post("/api/v1/transfers", body.dump()).text("id");
  };
  const auto first = send(house_key, "+233551110002", "+233551110001"),
             second = send(Running::abidjan_key, "+233551110001", "+233551110002");
  BOOST_TEST(first != second);
  BOOST_TEST(get(house_key, "/api/v1/transfers/" + uuid).text("id") == first);
  BOOST_TEST(get(Running::abidjan_key, "/api/v1/transfers/" + uuid).text("id") == second);
}

BOOST_AUTO_TEST_CASE(the_receiver_does_not_see_a_transfer_that_failed) {
  auto body = json::parse(Running::transfer("+233551110002", "+233551110001"));
  body["amount"] = "5000";
  const auto id = Running::it->http().post("/api/v1/transfers", body.dump(), "short").text("existing");
  BOOST_REQUIRE(id.starts_with("set_"));
  for (const char* part : {"", "/timeline"})
    BOOST_TEST(get(Running::abidjan_key, "/api/v1/transfers/" + id + part).status == 404);
  BOOST_TEST(get(Running::abidjan_key, "/api/v1/transfers").body.find(id) == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_participant_without_a_wallet_asks_no_customer_for_money) {
  const json body{{"type", "transfer"},
                  {"payer_msisdn", "+233241234567"},
                  {"payee_msisdn", "+233241234568"},
                  {"amount", "5"},
                  {"currency", "GHS"}};
  BOOST_TEST(Http(Running::it->url(), Running::lome_key)
                 .post("/api/v1/payments/initiate", body.dump(), "any")
                 .status == 403);
}

BOOST_AUTO_TEST_SUITE_END()
