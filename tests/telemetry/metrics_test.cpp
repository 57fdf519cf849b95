#include "telemetry/metrics.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <thread>
#include <vector>

BOOST_AUTO_TEST_SUITE(metrics_test)

using settled::Metrics;

namespace {
void check_line(const Metrics& metrics, const std::string& line) {
  BOOST_TEST(("\n" + metrics.expose()).find("\n" + line + "\n") != std::string::npos, "missing: " << line);
}
}  // namespace

BOOST_AUTO_TEST_CASE(every_event_appears_under_its_name) {
  Metrics m;
  m.build("0.1.0", "abc", 40);
  m.set(Gauge::ready, true);
  m.settlement_ended("COMPLETED", "XOF", 50000, 0.5);
  m.settlement_ended("ROLLED_BACK", "XOF", 7, 0.1);
  m.payment_ended("MTN-GH", "collection", "CONFIRMED");
  m.atomic_operation("committed");
  m.reconciliation_discrepancy();
  m.nostro_balance("BKOAGHAC", "GHS", 12.5);
  m.vostro_balance("BKOACIAB", "XOF", 100);
  m.set(LabelledGauge::unknown, "b1", 3);
  m.unknown_amount("b1", "XOF", 5000);
  m.set(Gauge::unknown_oldest, 41);
  m.set(LabelledGauge::waits_for_rail, "b1", 5);
  m.set(LabelledGauge::held, "b1", true);
  m.books_checked(1800000000, 0.25);
  m.set(Gauge::database_up, true);
  m.disk(1e9, 4e9);
  m.supervised("intake");
  m.spans_dropped(6);
  m.committed(100, 0.004, 0.002, 3);
  m.set(Gauge::queue_depth, 7);
  m.set(Gauge::queue_limit, 4096);
  m.shed();
  m.restarted("connector");
  m.http_request("/api/v1/settlements/{id}", "GET", 200, 0.002);
  m.connector_call("b1", "send", "accepted", 0.1);
  m.connector_failed("b1", "timeout");
  m.breaker("b1", Metrics::Breaker::open);
  m.hub_event("hub.settled");
  m.hub_reachable(true);
  for (
      const char* line : {
          R"(settled_build_info{commit="abc",schema="40",version="0.1.0"} 1)",
          "settled_ready 1",
          R"(settlement_total{status="COMPLETED"} 1)",
          R"(settlement_total{status="ROLLED_BACK"} 1)",
          R"(settlement_amount_total{currency="XOF"} 50000)",
          "settlement_duration_seconds_count 2",
          R"(settled_payments_total{operator="MTN-GH",state="CONFIRMED",type="collection"} 1)",
          R"(atomic_operations_total{state="committed"} 1)",
          "reconciliation_discrepancies_total 1",
          R"(nostro_balance{bank="BKOAGHAC",currency="GHS"} 12.5)",
          R"(vostro_balance{bank="BKOACIAB",currency="XOF"} 100)",
          R"(settled_unknown{rail="b1"} 3)",
          R"(settled_unknown_amount{currency="XOF",rail="b1"} 5000)",
          "settled_unknown_oldest_seconds 41",
          R"(settled_waiting_for_rail{rail="b1"} 5)",
          R"(settled_held{rail="b1"} 1)",
          "settled_books_checked_timestamp_seconds 1800000000",
          "settled_books_check_seconds 0.25",
          "settled_database_up 1",
          "settled_disk_free_bytes 1000000000",
          "settled_disk_size_bytes 4000000000",
          R"(settled_restarts_total{actor="intake"} 0)",
          "settled_spans_dropped_total 6",
          "settled_batch_orders_count 1",
          "settled_commit_seconds_count 1",
          "settled_queue_depth 7",
          "settled_queue_limit 4096",
          "settled_shed_total 1",
          R"(settled_restarts_total{actor="connector"} 1)",
          R"(settled_http_request_duration_seconds_count{method="GET",route="/api/v1/settlements/{id}",status="200"} 1)",
          R"(molam_bank_connector_requests_total{connector="b1",operation="send",status="accepted"} 1)",
          R"(molam_bank_connector_latency_seconds_count{connector="b1"} 1)",
          R"(molam_bank_connector_failures_total{connector="b1",error_code="timeout"} 1)",
          R"(molam_bank_connector_circuit_breaker_state{connector="b1"} 2)",
          R"(settled_breaker_state{connector="b1"} 2)",
          R"(settled_hub_events_total{kind="hub.settled"} 1)",
          R"(settled_hub_reachable{hub="mojaloop"} 1)",
      })
    check_line(m, line);
}

BOOST_AUTO_TEST_CASE(threads_that_count_the_same_thing_lose_nothing) {
  Metrics m;
  std::vector<std::thread> threads;
  threads.reserve(4);
  for (int t = 0; t < 4; ++t)
    threads.emplace_back([&m] {
      for (int i = 0; i < 1000; ++i) m.atomic_operation(i % 2 ? "odd" : "even");
    });
  for (auto& thread : threads) thread.join();
  check_line(m, R"(atomic_operations_total{state="odd"} 2000)");
  check_line(m, R"(atomic_operations_total{state="even"} 2000)");
}

BOOST_AUTO_TEST_CASE(labels_cannot_grow_without_end) {
  Metrics m;
  for (std::size_t i = 0; i < Metrics::label_values_max + 10; ++i) m.restarted("actor" + std::to_string(i));
  check_line(m, R"(settled_restarts_total{actor="other"} 10)");
}

BOOST_AUTO_TEST_CASE(a_breaker_that_opens_again_without_having_closed_is_one_trip) {
  Metrics m;
  using enum Metrics::Breaker;
  m.breaker("b1", closed);
  check_line(m, R"(settled_breaker_trips_total{connector="b1"} 0)");
  for (const auto state : {open, half_open, open, half_open, closed, open}) m.breaker("b1", state);
  check_line(m, R"(settled_breaker_trips_total{connector="b1"} 2)");
}

BOOST_AUTO_TEST_CASE(a_hostile_label_stays_one_label) {
  Metrics m;
  m.restarted("a\"\n\\b");
  check_line(m, R"(settled_restarts_total{actor="a\"\n\\b"} 1)");
}

BOOST_AUTO_TEST_SUITE_END()
