// Both ends of a call, with the wire's bytes between them and without a network.
#include "cluster/forwarder.hpp"
#include "cluster/receiver.hpp"

#include <boost/test/unit_test.hpp>

#include <deque>
#include <filesystem>

namespace settled {
BOOST_AUTO_TEST_SUITE(forwarding_test)
namespace {
struct Client final : Exchange, StreamSink, std::enable_shared_from_this<Client> {
  Response got{.status = 0};
  StreamEvents events;
  std::string unread;
  bool ended = false;

  bool answer(Response response) override {
    got = std::move(response);
    return true;
  }
  std::shared_ptr<StreamSink> stream(Response, StreamEvents told) override {
    events = std::move(told);
    return shared_from_this();
  }
  bool send(std::string text) override {
    unread += text;
    return true;
  }
  std::size_t buffered() const override { return unread.size(); }
  bool closed() const override { return ended; }
  void close() override { ended = true; }
};

struct TwoNodes {
  static constexpr wire::LinkId link = 1;
  std::deque<std::function<void()>> work;
  OwnerGate closed_gate, gate;
  Forwarder forwarder{outlet_to(true),
                      closed_gate,
                      {[](const Request& request) { return request.method == "POST"; },
                       [](const Request&, bool sent) {
                         return Response{.status = 503, .body = sent ? "unknown" : "not sent"};
                       }}};
  Receiver receiver{
      outlet_to(false), gate, {std::filesystem::temp_directory_path(), nullptr}, [](const auto& now) {
        now();
      }};
  std::vector<std::pair<Request, Responder>> taken;
  const std::shared_ptr<Client> client = std::make_shared<Client>();

  TwoNodes() { open(); }
  void open() {
    gate.open(1, [this](Request request, Responder responder) {
      taken.emplace_back(std::move(request), std::move(responder));
    });
  }

  wire::Outlet outlet_to(bool owner) {
    return {[this, owner](wire::LinkId, wire::Message message) {
              std::vector<char> frame;
              wire::append_frame(frame, std::move(message));
              work.emplace_back([this, owner, frame] {
                std::string_view bytes(frame.data(), frame.size());
                auto read = wire::take_message(bytes, wire::frame_max).value();
                owner ? receiver.receive(link, read) : forwarder.receive(link, read);
              });
            },
            [this](std::function<void()> one) { work.push_back(std::move(one)); }};
  }
  void run() {
    for (forwarder.pass_on(link); !work.empty(); work.pop_front()) work.front()();
  }
  void ask(Request request) {
    forwarder.add(std::move(request), Responder(client));
    run();
  }
  void lose_link() {
    forwarder.link_lost(link);
    receiver.link_lost(link);
    run();
  }
};

std::string numbers_of_size(std::size_t size) {
  std::string text;
  while (text.size() < size) text += std::to_string(text.size()) + std::string(100, ' ');
  return text;
}
}  // namespace

BOOST_FIXTURE_TEST_CASE(what_a_node_believes_of_its_client_does_not_cross, TwoNodes) {
  ask({.method = "GET", .peer = "127.0.0.1", .from_loopback = true, .caller = "admin"});
  BOOST_TEST(!taken.at(0).first.from_loopback);
  BOOST_TEST(taken.at(0).first.caller == "");
}

BOOST_FIXTURE_TEST_CASE(a_change_whose_owner_is_lost_is_never_sent_again, TwoNodes) {
  ask({.method = "POST"});
  lose_link();
  BOOST_TEST(client->got.body == "unknown");
  BOOST_TEST(taken.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_question_whose_owner_is_lost_goes_to_the_next_one, TwoNodes) {
  ask({.method = "GET"});
  lose_link();
  BOOST_TEST(client->got.status == 0);
  BOOST_TEST(taken.size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_change_that_is_returned_waits_for_the_next_owner, TwoNodes) {
  gate.close();
  ask({.method = "POST", .body = "order"});
  BOOST_TEST(client->got.status == 0);
  open();
  run();
  BOOST_TEST(taken.at(0).first.body == "order");
}

BOOST_FIXTURE_TEST_CASE(a_change_that_waits_too_long_is_known_as_not_sent, TwoNodes) {
  gate.close();
  ask({.method = "POST"});
  forwarder.turn_away(Forwarder::Time::max());
  BOOST_TEST(client->got.body == "not sent");
}

BOOST_FIXTURE_TEST_CASE(the_bodies_that_wait_have_a_limit_together, TwoNodes) {
  for (int i = 0; i < 32; ++i) forwarder.add({.body = std::string(wire::body_max, ' ')}, {});
  forwarder.add({.body = "one more"}, Responder(client));
  BOOST_TEST(client->got.body == "not sent");
  forwarder.turn_away(Forwarder::Time::max());
  ask({.body = "one more"});
  BOOST_TEST(taken.size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_file_and_an_answer_above_the_size_of_a_frame_arrive_whole, TwoNodes) {
  const auto large = numbers_of_size(wire::frame_max + 1);
  ask({.method = "POST", .file = FileBytes(large), .takes_file = true});
  BOOST_TEST((taken.at(0).first.file.read(0, large.size() + 1) == large));
  taken.at(0).second({.body = large, .rest = [](const Responder& next) { next({.body = "end"}); }});
  std::string whole;
  for (run(); client->got.rest; run()) {
    whole += client->got.body;
    std::exchange(client->got.rest, nullptr)(Responder(client));
  }
  BOOST_TEST((whole + client->got.body == large + "end"));
}

BOOST_FIXTURE_TEST_CASE(a_download_whose_client_has_gone_is_forgotten_by_the_owner, TwoNodes) {
  const auto kept = std::make_shared<int>();
  ask({.method = "GET"});
  taken.at(0).second({.rest = [kept](const Responder&) {}});
  run();
  BOOST_TEST(kept.use_count() == 2);
  BOOST_TEST(gate.open_transfers() == 1);
  client->got = {};
  run();
  BOOST_TEST(kept.use_count() == 1);
  BOOST_TEST(gate.open_transfers() == 0);
}

BOOST_FIXTURE_TEST_CASE(a_stream_goes_at_the_pace_of_its_client_and_ends_with_the_term, TwoNodes) {
  int drained = 0;
  ask({.method = "GET"});
  auto stream = taken.at(0).second.stream({}, {[&] { ++drained; }, [] {}});
  stream.send("event");
  run();
  BOOST_TEST(std::exchange(client->unread, "") == "event");
  BOOST_TEST(stream.buffered() == 5U);
  client->events.on_drained();
  run();
  BOOST_TEST(stream.buffered() == 0U);
  BOOST_TEST(drained == 1);
  gate.cut_ties();
  run();
  BOOST_TEST(client->ended);
}

BOOST_AUTO_TEST_SUITE_END()
}  // namespace settled
