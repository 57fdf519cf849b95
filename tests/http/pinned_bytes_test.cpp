// Bytes that clients have stored or that a repeated request is compared with. They stay equal in every
// version: a receipt is repeated byte for byte, and a request is the same one if its digest is.
#include "api/idempotency.hpp"
#include "http/json/json_out.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(pinned_bytes_test)

namespace {
OrderIn order_in() {
  OrderIn in;
  in.order = {.obligation_id = "OB-é\"1",
              .payer = {.bank = "ABIDCIAB"},
              .payee = {.bank = "DAKRSNDA"},
              .amount = {15025, *currency_from("GHS")},
              .settlement_date = "2026-11-20",
              .priority = Priority::HIGH,
              .method = Method::SWIFT,
              .metadata = R"({"invoice":"F-1"})"};
  in.asked_date = "2026-11-20";
  return in;
}
std::string digest_of(const OrderIn& in) { return hex_of(order_digest(in)); }
std::string receipt_of(const Settlement& s) {
  std::string out;
  out = shaped(receipt_shape, s, Viewer(Lang::en));
  return out;
}
Settlement settlement() {
  Settlement s;
  s.id = {*uuid_from("01936d5e-6f00-7000-8000-000000000001")};
  s.order = order_in().order;
  s.opened_as = Status::EXECUTING;
  s.reference = "ST0001";
  s.value_date = "2026-11-20";
  s.created_at = 1'763'719'351'000'000;
  s.locked_at = 1'763'719'351'000'250;
  s.next_cut_off = 1'763'740'800'000'000;
  return s;
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_request_keeps_its_digest) {
  auto in = order_in();
  BOOST_TEST(digest_of(in) == "0da8e13b657a1ebe6e2f396e1898125ace058e79731500d38088938e3411102b");
  in.order.outside_window = Otherwise::queue;
  in.order.insufficient_funds = Otherwise::refuse;
  BOOST_TEST(digest_of(in) == "ca547e7296830327cfcafa81c52179943f0e0267ae56adb632cbc5755cf7651c");
  in = order_in();
  in.asked_date.clear();
  in.order.metadata.clear();
  in.order.priority = Priority::NORMAL;
  BOOST_TEST(digest_of(in) == "afd0cf75b73a5b66ec3847d14656a9cf8c88ab913ca7e9b0c2f57bcdd9d56f22");
}

BOOST_AUTO_TEST_CASE(a_payment_and_its_refund_keep_their_digests) {
  const Money amount{500, *currency_from("GHS")};
  const PhoneNumber ama(233241234567), kwame(233201234567);
  const AccountId shop{settlement().id.uuid};
  BOOST_TEST(hex_of(payment_digest({.obligation_id = "R-1",
                                    .payer = {.bank = "MTN-GH", .phone = ama},
                                    .payee = {.account = shop},
                                    .amount = amount,
                                    .flow = Flow::collection})) ==
             "8dbd48392a88a0e961f75f680265b579694416a975d8dcb1008f6e43eb5443e4");
  BOOST_TEST(hex_of(payment_digest({.payer = {.account = shop},
                                    .payee = {.phone = kwame},
                                    .amount = amount,
                                    .purpose = "rent",
                                    .flow = Flow::disbursement})) ==
             "3ce4ef9c32dd2996dd72b041f0166d2593445ef006527360dd38d341352941e9");
  BOOST_TEST(hex_of(payment_digest({.payer = {.phone = ama},
                                    .payee = {.phone = kwame},
                                    .amount = amount,
                                    .flow = Flow::operator_collection})) ==
             "fc8ccbbd84d46da5880cf001475817b6b9f444df033ed4c949c87c85124c0837");
  BOOST_TEST(hex_of(payment_digest({.amount = amount, .flow = Flow::repayment}, settlement().id.text())) ==
             "ca2a192a3857ef5ec9a835f45e211c7177697acdc2ffe22a78fc9af2cdf5702c");
}

BOOST_AUTO_TEST_CASE(a_transfer_and_its_refund_keep_their_digests) {
  const Money amount{500, *currency_from("GHS")};
  const SettlementOrder transfer{.obligation_id = "T-1",
                                 .payer = {.phone = recorded_phone("+233241234567")},
                                 .payee = {.phone = recorded_phone("+233201234567")},
                                 .amount = amount,
                                 .flow = Flow::transfer};
  BOOST_TEST(hex_of(transfer_digest(transfer, "T-1")) ==
             "e0de8b23bcb1a99cff3c336d89ab210790d637957a6fd51cca04b4cff8449581");
  BOOST_TEST(hex_of(transfer_digest(transfer, "key")) ==
             "08503cfdcc1dcaee3daaba88f0ad43e63d8b41df6aa5a965439051f0c035221b");
  BOOST_TEST(
      hex_of(transfer_digest({.amount = amount, .flow = Flow::refund, .parent = settlement().id}, "key")) ==
      "7b38cdbea1a83dba00fe6bfc65b1c644cf4640a416b13ff1240fd02a56eb7a05");
}

BOOST_AUTO_TEST_CASE(an_optional_field_that_came_later_changes_only_what_has_it) {
  auto in = order_in();
  const auto before = digest_of(in);
  in.order.purpose = "School fees, 3rd term";
  BOOST_TEST(digest_of(in) != before);
  auto s = settlement();
  s.order = in.order;
  BOOST_TEST(receipt_of(s).find(R"("metadata":{"invoice":"F-1"},"purpose":"School fees, 3rd term",)") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_receipt_keeps_its_text) {
  auto s = settlement();
  BOOST_TEST(
      receipt_of(s) ==
      R"({"id":"set_01jdpnwvr0e008000000000001","status":"EXECUTING","obligation_id":"OB-é\"1",)"
      R"("from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"150.25","currency":"GHS",)"
      R"("settlement_date":"2026-11-20","priority":"HIGH","method":"SWIFT","metadata":{"invoice":"F-1"},)"
      R"("reference":"ST0001","created_at":"2025-11-21T10:02:31.000000Z","checkpoints":[{"name":)"
      R"("Validation","at":"2025-11-21T10:02:31.000000Z"},{"name":"Lock","at":"2025-11-21T10:02:31.000250Z"}],)"
      R"("failure":null,"value_date":"2026-11-20","next_cut_off":"2025-11-21T16:00:00.000000Z","waiting":null,)"
      R"("links":{"self":"/api/v1/settlements/set_01jdpnwvr0e008000000000001",)"
      R"("timeline":"/api/v1/settlements/set_01jdpnwvr0e008000000000001/timeline"}})");
  s.opened_as = Status::FAILED;
  s.failure_code = "insufficient_funds";
  s.failure_detail = "too little";
  s.order.metadata.clear();
  BOOST_TEST(
      receipt_of(s) ==
      R"({"id":"set_01jdpnwvr0e008000000000001","status":"FAILED","obligation_id":"OB-é\"1",)"
      R"("from_bank":"ABIDCIAB","to_bank":"DAKRSNDA","amount":"150.25","currency":"GHS",)"
      R"("settlement_date":"2026-11-20","priority":"HIGH","method":"SWIFT","metadata":{},)"
      R"("reference":"ST0001","created_at":"2025-11-21T10:02:31.000000Z","checkpoints":[{"name":)"
      R"("Validation","at":"2025-11-21T10:02:31.000000Z"}],"failure":{"code":"insufficient_funds",)"
      R"("detail":"too little"},"value_date":"2026-11-20","next_cut_off":"2025-11-21T16:00:00.000000Z",)"
      R"("waiting":null,"links":{"self":"/api/v1/settlements/set_01jdpnwvr0e008000000000001",)"
      R"("timeline":"/api/v1/settlements/set_01jdpnwvr0e008000000000001/timeline"}})");
}

BOOST_AUTO_TEST_SUITE_END()
