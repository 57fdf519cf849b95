// Large uploads go to the disk. If they cannot, the client learns why.
#include "port/server.hpp"
#include "tests/http/raw_client.hpp"
#include "tests/sandbox/temp_dir.hpp"

#include <boost/test/unit_test.hpp>

#include <csignal>
#include <filesystem>
#include <sys/resource.h>

BOOST_AUTO_TEST_SUITE(upload_file_test)
namespace {
using namespace settled;
using namespace settled::tests;

/// Answers with the place of "end" in the file.
struct UploadPort {
  explicit UploadPort(HttpLimits limits) {
    ServerSettings settings{.limits = limits, .upload_folder = folder.path()};
    settings.body_max = [limits](const Request&) { return limits.file_body_bytes; };
    settings.screen = [](Request& request) {
      request.takes_file = true;
      return std::nullopt;
    };
    settings.handle = [](Request request, Responder respond) {
      respond({202, "text/plain", {}, std::to_string(request.file.find("end"))});
    };
    server.emplace(std::move(settings)).start();
  }
  std::string ask(const std::string& request) {
    RawClient client(server->port());
    BOOST_TEST(client.send(request));
    return client.read(20s);
  }
  std::string upload() { return ask(head + length + "\r\n" + std::string(20'000'000, 'x') + "end"); }

  const std::string head = "POST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n";
  const std::string length = "Content-Length: 20000003\r\n";
  TempDir folder;
  std::optional<Server> server;
};

void check_refused(const std::string& answer, const std::string& why) {
  BOOST_TEST(status_of(answer) == 503);
  BOOST_TEST(answer.find(why) != answer.npos, answer);
}
}  // namespace

BOOST_AUTO_TEST_CASE(a_large_or_chunked_body_arrives_whole_and_leaves_no_file) {
  UploadPort port({.disk_reserve_bytes = 0});
  for (int i = 0; i < 6; ++i) BOOST_TEST(port.upload().ends_with("\n20000000"));
  BOOST_TEST(port.ask(port.head + "Transfer-Encoding: chunked\r\n\r\n3\r\nxxe\r\n2\r\nnd\r\n0\r\n\r\n")
                 .ends_with("\n2"));
  BOOST_TEST(std::filesystem::is_empty(port.folder.path()));
}

BOOST_AUTO_TEST_CASE(one_large_upload_too_many_is_refused_and_a_small_one_is_not) {
  UploadPort port({.upload_files = 1, .disk_reserve_bytes = 0});
  const auto waits = port.head + port.length + "Expect: 100-continue\r\n\r\n";
  RawClient first(port.server->port());
  first.send(waits);
  BOOST_REQUIRE(status_of(first.read(20s, "\r\n\r\n")) == 100);
  check_refused(port.upload(), "being uploaded already");
  check_refused(port.ask(waits), "being uploaded already");
  BOOST_TEST(status_of(port.ask(port.head + "Content-Length: 3\r\n\r\nend")) == 202);
}

BOOST_AUTO_TEST_CASE(an_upload_does_not_take_the_last_room_on_the_disk) {
  check_refused(UploadPort({.disk_reserve_bytes = 1ULL << 60}).upload(), "No space left");
}

BOOST_AUTO_TEST_CASE(a_write_that_fails_halfway_refuses_the_upload) {
  UploadPort port({.disk_reserve_bytes = 0});
  rlimit before{};
  getrlimit(RLIMIT_FSIZE, &before);
  const rlimit small{10'000'000, before.rlim_max};
  std::signal(SIGXFSZ, SIG_IGN);
  setrlimit(RLIMIT_FSIZE, &small);
  const auto answer = port.upload();
  setrlimit(RLIMIT_FSIZE, &before);
  check_refused(answer, "cannot write the file");
}

BOOST_AUTO_TEST_SUITE_END()
