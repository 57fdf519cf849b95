// What needs no server: addresses, the plan of retries, and the type of each end. Nothing here makes a call.
#include "delivery/webhooks/receiver.hpp"

#include <boost/test/unit_test.hpp>

using namespace settled;

BOOST_AUTO_TEST_SUITE(webhook_rules_test)

BOOST_AUTO_TEST_CASE(production_takes_only_a_public_host_however_another_is_written) {
  for (const std::string host : {"localhost",
                                 "LOCALHOST.",
                                 "a.localhost",
                                 "intranet",
                                 "db.internal",
                                 "127.1",
                                 "2130706433",
                                 "0x7f000001",
                                 "0",
                                 "10.1.2.3:8443",
                                 "172.31.0.1",
                                 "192.168.1.1",
                                 "100.64.0.1",
                                 "169.254.1.1",
                                 "[::1]",
                                 "[::]",
                                 "[::ffff:10.0.0.1]",
                                 "[fd12::1]",
                                 "[64:ff9b::a00:1]",
                                 "[2002:a00:1::]",
                                 "shop.example@10.0.0.1",
                                 "10.0.0.1?.example",
                                 "10.0.0.1#.example",
                                 "%310.0.0.1",
                                 ""})
    BOOST_TEST(check_receiver_url("https://" + host + "/events", true).has_value(), host);
  for (const char* url : {"https://shop.example", "https://shop.example:8443/@a?b=c@d",
                          "https://203.0.113.7/", "https://[2001:db8::1]/"})
    BOOST_TEST(!check_receiver_url(url, true), url);
  BOOST_TEST(check_receiver_url("http://shop.example", true).has_value());
  BOOST_TEST(!check_receiver_url("http://localhost:3000", false));
  BOOST_TEST(check_receiver_url("https://169.254.1.1", false).has_value());
}

BOOST_AUTO_TEST_CASE(a_delivery_fails_only_after_three_days_and_eleven_tries) {
  WebhookDelivery on_time{.due_at = 1, .status = 500}, hurried = on_time, after_an_outage = on_time;
  while (to_string(on_time.state) == "pending") on_time.tried(on_time.due_at);
  BOOST_TEST(on_time.attempts == 11);
  BOOST_TEST(on_time.last_at / micros(std::chrono::hours(1)) == 75);
  for (int i = 1; i < 50; ++i) hurried.tried(i * one_second);
  BOOST_TEST(to_string(hurried.state) == "pending");
  for (const Micros at : {one_second, 2 * webhook_patience}) after_an_outage.tried(at);
  BOOST_TEST(to_string(after_an_outage.state) == "pending");
}

BOOST_AUTO_TEST_CASE(each_end_of_each_flow_has_a_listed_type_or_none) {
  for (const FlowRow& row : flow_rows)
    for (const char* kind : {"settlement.completed", "settlement.rolled_back", "settlement.compensated"}) {
      const auto type = client_event_type({.kind = kind, .flow = row.flow, .ends_payout = true});
      BOOST_TEST((type.empty() || is_event_pattern(type)), type);
    }
}

BOOST_AUTO_TEST_CASE(a_payment_that_goes_on_has_neither_failed_nor_succeeded) {
  constexpr auto paid = "settlement.completed", unpaid = "settlement.rolled_back";
  BOOST_TEST(client_event_type({.kind = unpaid, .flow = Flow::collection, .tried_elsewhere = true}).empty());
  BOOST_TEST(client_event_type({unpaid, Flow::operator_payout}).empty());
  BOOST_TEST(client_event_type({paid, Flow::operator_collection}).empty());
  BOOST_TEST(client_event_type({paid, Flow::late_collection}).empty());
  BOOST_TEST(client_event_type({paid, Flow::operator_reversal}) == "payment.refunded");
}

BOOST_AUTO_TEST_SUITE_END()
