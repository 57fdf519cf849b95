#include "http/problem.hpp"
#include "port/server.hpp"
#include "tests/http/raw_client.hpp"

#include <boost/test/unit_test.hpp>

#include <atomic>

BOOST_AUTO_TEST_SUITE(access_test)

BOOST_AUTO_TEST_CASE(a_machine_that_is_not_admitted_is_told_why_and_reaches_no_handler) {
  std::atomic<bool> admitted{false};
  std::atomic<int> handled{0};
  settled::ServerSettings settings;
  settings.refuse = settled::port_refusal;
  settings.access.admits = [&](const std::string& peer) { return admitted && peer == "127.0.0.1"; };
  settings.handle = [&](const settled::Request&, const settled::Responder& respond) {
    ++handled;
    respond({});
  };
  settled::Server server(std::move(settings));
  server.start();
  const auto ask = [&] {
    settled::tests::RawClient client(server.port());
    client.send("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    return client.read(std::chrono::seconds(60));
  };
  const auto refused = ask();
  BOOST_TEST(refused.starts_with("HTTP/1.1 403"), refused);
  BOOST_TEST(refused.find("127.0.0.1 is not in server.trusted_proxies") != std::string::npos, refused);
  BOOST_TEST(handled == 0);
  admitted = true;
  BOOST_TEST(ask().starts_with("HTTP/1.1 200"));
}

BOOST_AUTO_TEST_SUITE_END()
