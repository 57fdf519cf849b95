// neighbours: one merchant's transfers, while strangers and another merchant take all that they can get.
#include "tools/bench/cases.hpp"

#include <nlohmann/json.hpp>

#include <arpa/inet.h>
#include <atomic>
#include <sys/resource.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace settled::bench {
namespace {
/// So many connections to a port, each of which sends these bytes and then nothing.
struct Hoard {
  int port = 0, connections = 0;
  std::string opening;
};

/// Keeps what it gets of its hoards for as long as it lives.
class Hoarder {
 public:
  explicit Hoarder(std::vector<Hoard> hoards) : hoards_(std::move(hoards)) {
    for (const Hoard& hoard : hoards_) held_.insert(held_.end(), hoard.connections, {.hoard = &hoard});
    for (int pass = 0; pass < 3; ++pass, sleep_ms(300)) refill();
  }
  /// From now on it opens again, once a second, all that the server has closed.
  void keep_trying() {
    refills_ = std::jthread([this](const std::stop_token& stop) {
      for (int tenth = 0; !stop.stop_requested(); ++tenth) tenth % 10 == 0 ? refill() : sleep_ms(100);
    });
  }
  ~Hoarder() {
    refills_ = {};
    for (Held& one : held_) one.close();
  }
  Hoarder(const Hoarder&) = delete;
  Hoarder& operator=(const Hoarder&) = delete;

 private:
  struct Held {
    const Hoard* hoard = nullptr;
    int socket = -1;
    std::size_t sent = 0;

    void close() {
      if (socket >= 0) ::close(std::exchange(socket, -1));
    }
    bool was_closed() const {
      std::array<char, 4096> dropped{};
      ssize_t got = 1;
      while (got > 0) got = ::recv(socket, dropped.data(), dropped.size(), MSG_DONTWAIT);
      return got == 0 || errno != EAGAIN;
    }
    void open() {
      close();
      sent = 0;
      socket = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
      const linger at_once{.l_onoff = 1, .l_linger = 0};  // or the machine would run out of ports
      ::setsockopt(socket, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
      const sockaddr_in to{.sin_family = AF_INET,
                           .sin_port = htons(static_cast<std::uint16_t>(hoard->port)),
                           .sin_addr = {htonl(INADDR_LOOPBACK)},
                           .sin_zero = {}};
      std::ignore = ::connect(socket, reinterpret_cast<const sockaddr*>(&to), sizeof to);
    }
    void send_more() {
      const auto rest = std::string_view(hoard->opening).substr(sent);
      if (rest.empty()) return;
      sent += static_cast<std::size_t>(
          std::max<ssize_t>(::send(socket, rest.data(), rest.size(), MSG_NOSIGNAL), 0));
    }
  };

  void refill() {
    for (Held& one : held_) {
      if (one.socket < 0 || one.was_closed()) one.open();
      one.send_more();
    }
  }

  const std::vector<Hoard> hoards_;
  std::vector<Held> held_;
  std::jthread refills_;
};

/// An HTTP/2 connection with so many calls, none of which sends its message.
std::string calls_without_message(int calls) {
  std::string head, all = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  for (const auto& [name, value] : {std::pair<std::string, std::string>(":method", "POST"),
                                    {":scheme", "http"},
                                    {":authority", "a"},
                                    {":path", "/settlement.SettlementService/GetSettlementStatus"},
                                    {"te", "trailers"},
                                    {"content-type", "application/grpc"}})
    head.append({0, static_cast<char>(name.size())})
        .append(name)
        .append(1, static_cast<char>(value.size()))
        .append(value);
  all.append({0, 0, 0, 4, 0, 0, 0, 0, 0});  // its settings
  for (int stream = 1; stream < 2 * calls; stream += 2)
    all.append({0, 0, static_cast<char>(head.size()), 1, 4, 0, 0, static_cast<char>(stream >> 8),
                static_cast<char>(stream)})
        .append(head);
  return all;
}

std::vector<Hoard> all_that_can_be_held(const Server& server, const std::string& key) {
  const int port = server.port();
  const auto grpc = server.grpc_address();
  const int grpc_port = std::stoi(grpc.substr(grpc.rfind(':') + 1));
  const auto head = [](const std::string& line, const std::string& more) {
    return line + " HTTP/1.1\r\nHost: 127.0.0.1\r\n" + more + "\r\n";
  };
  const auto half_sent = [&](const std::string& path, const std::string& more, std::size_t size) {
    return head("POST " + path,
                more + "Content-Type: application/json\r\nContent-Length: " + std::to_string(size) + "\r\n") +
           std::string(size - 1, ' ');
  };
  const auto with_key = "X-API-Key: " + key + "\r\n";
  return {{port, 1'500, ""},
          {port, 1'500, "GET /api/v1/accounts HTTP/1.1\r\nPadding: " + std::string(15'000, 'a')},
          {port, 1'500, half_sent("/api/v1/session", "", 16'000)},
          {port, 100, half_sent("/api/v1/session", "", 1'000'000)},
          {grpc_port, 1'490, calls_without_message(0)},
          {grpc_port, 10, calls_without_message(1'000)},
          {port, 3'000, head("GET /api/v1/session", with_key)},
          {port, 300, head("GET /api/v1/events?kind=break.", with_key)},
          {port, 300, half_sent("/api/v1/transfers", with_key + "Idempotency-Key: never\r\n", 1'000'000)}};
}

struct Shop {
  std::string key;
  RequestText transfers;
};

/// A merchant whose 100 wallets have numbers from `first` on. REQUIRES: it ends in 00.
Shop open_shop(Stand& stand, const std::string& name, std::int64_t first) {
  using nlohmann::json;
  const auto web = stand.server().web();
  const auto record = [&](const std::string& kind, const json& value) {
    must(web->send("PUT", "/api/v1/records/" + kind + '/' + name,
                   {{"X-API-Key", stand.server().api_key()}, {"Content-Type", "application/json"}},
                   json{{"value", value}}.dump()),
         200);
  };
  const auto make = [&](const std::string& path, const json& body, const std::string& once = {}) {
    return json::parse(must(web->post("/api/v1/" + path, body.dump(), once), 201).body);
  };
  record("participant", {{"kind", "merchant"}, {"name", name}});
  record("client", {{"participant", name}, {"role", "operator"}});
  for (std::int64_t number = first; number < first + 100; ++number) {
    const std::string id = make("accounts", {{"kind", "wallet"},
                                             {"msisdn", '+' + std::to_string(number)},
                                             {"currency", "XOF"},
                                             {"owner", name}})
                               .at("id");
    make("accounts/" + id + "/fund", {{"amount", "1000000000000"}, {"currency", "XOF"}}, id);
  }
  const std::string key = make("keys", {{"client", name}}).at("key");
  return {key, RequestText(key, "/api/v1/transfers",
                           R"({"sender_msisdn":"+)" + std::to_string(first / 100) +
                               R"(##","receiver_msisdn":"+2217800000##","amount":"1###","currency":"XOF"})")};
}

/// Asks on a new connection each time, as Kubernetes does. Counts those without a 200 within the 2 s
/// that our manifest allows.
std::jthread probe(const Server& server, std::atomic<int>& asked, std::atomic<int>& failed) {
  return std::jthread([&](const std::stop_token& stop) {
    for (; !stop.stop_requested(); sleep_ms(100))
      for (const char* path : {"/api/v1/health/live", "/api/v1/health/ready"}) {
        ++asked;
        if (server.web(std::chrono::seconds(2))->send("GET", path, {}, "").status != 200) ++failed;
      }
  });
}
}  // namespace

std::vector<Result> neighbours(Lab& lab) {
  if (rlimit files{}; ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
  }
  lab.by_turns = true;
  Stand stand(lab, "neighbours");
  Server& server = stand.server();
  for (std::int64_t i = 0; i < 100; ++i)
    stand.open_account("wallet", std::to_string(221'780'000'000 + i), "XOF");
  Shop quiet = open_shop(stand, "quiet", 221'770'000'000),
       greedy = open_shop(stand, "greedy", 221'770'000'100);
  auto own_orders = stand.orders(), other_orders = stand.orders();
  const auto sent = [&](const Load& load, Orders& orders, Shop& shop) {
    return drive(load, orders, shop.transfers);
  };
  const auto per_s = [&](const Traffic& traffic) {
    stand.acknowledged += traffic.acknowledged;
    stand.lost += traffic.lost;
    return static_cast<double>(traffic.answers) / traffic.seconds();
  };
  const Load flat_out = stand.load(64, lab.options.seconds);
  const auto beside_flood = [&](const Load& load) {
    Traffic flood;
    std::jthread floods([&] { flood = sent(stand.load(1'000, load.seconds + 0.5), other_orders, greedy); });
    sleep_ms(400);
    const Traffic own = sent(load, own_orders, quiet);
    floods.join();
    per_s(flood);
    return per_s(own);
  };

  per_s(sent(flat_out, own_orders, quiet));
  server.take_peak_mib();
  const double mib_before = server.take_peak_mib();
  std::atomic<int> asked = 0, failed = 0;
  const auto rounds = lab.rounds([&] {
    const double alone = per_s(sent(flat_out, own_orders, quiet));
    Load paced = flat_out;
    paced.rate = alone / 4;
    paced.connections_max = 500;
    const auto probes = probe(server, asked, failed);
    Hoarder hoarder(all_that_can_be_held(server, greedy.key));
    const double beside_held = per_s(sent(flat_out, own_orders, quiet));
    hoarder.keep_trying();
    return Round{{"reference", alone},
                 {"ours", beside_held},
                 {"churn", per_s(sent(flat_out, own_orders, quiet))},
                 {"offered", paced.rate},
                 {"paced", beside_flood(paced)},
                 {"flat_out", beside_flood(flat_out)}};
  });
  const double grown = server.take_peak_mib() - mib_before;

  auto held = compared("neighbours", "transfers/s", rounds),
       churn = compared("neighbours.churn", "transfers/s", rounds, "churn"),
       paced = compared("neighbours.flood", "transfers/s", rounds, "paced", "offered"),
       both = compared("neighbours.both", "transfers/s", rounds, "flat_out");
  held.bar = churn.bar = paced.bar = 0.7;
  held.broken = stand.faults();
  held.note = "64 connections, beside all that 9,700 others get of the ports; reference: alone";
  churn.note = "the same, and each second all that were closed come again";
  paced.note =
      "the same, and the other merchant sends on 1,000 more; reference: what we offer, a quarter of our most";
  both.note = "both merchants send all they can; reference: alone";
  auto probes = figure("neighbours.probes", failed, "failed", 0, {});
  probes.note = "of " + whole(asked);
  return {held.settle(), churn, paced, both, probes, figure("neighbours.memory", grown, "MiB more", 143, {})};
}
}  // namespace settled::bench
