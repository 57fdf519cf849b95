#include "storage/pg/pg_hosts.hpp"

#include <pqxx/except>

#include <algorithm>
#include <array>
#include <chrono>
#include <libpq-fe.h>
#include <memory>
#include <poll.h>
#include <sstream>
#include <vector>

namespace settled {
namespace {
using namespace std::chrono_literals;

/// The parts of a value with commas. Without a value there is one, which is empty.
std::vector<std::string> list_in(const PQconninfoOption* options, std::string_view keyword) {
  while (options->keyword && options->keyword != keyword) ++options;
  std::istringstream list(std::string(options->val ? options->val : "") + ',');
  std::vector<std::string> parts;
  for (std::string part; std::getline(list, part, ',');) parts.push_back(part);
  return parts;
}

struct HostTry {
  std::string host, address, port;
  std::chrono::steady_clock::time_point begins_at;
  std::unique_ptr<PGconn, decltype(&PQfinish)> session{nullptr, PQfinish};
  PostgresPollingStatusType state = PGRES_POLLING_WRITING;
  std::string failure = {};

  void begin(const std::string& words) {
    constexpr std::array<const char*, 5> names{"dbname", "host", "hostaddr", "port", nullptr};
    const std::array<const char*, 5> values{words.c_str(), host.c_str(), address.c_str(), port.c_str(),
                                            nullptr};
    session.reset(PQconnectStartParams(names.data(), values.data(), 1));
    take(PQstatus(session.get()) == CONNECTION_BAD ? PGRES_POLLING_FAILED : PGRES_POLLING_WRITING);
  }

  /// A standby is asked again while we wait for another host, because it may be promoted.
  void take(PostgresPollingStatusType next) {
    state = next;
    if (state != PGRES_POLLING_FAILED) return;
    failure = PQerrorMessage(session.get());
    session.reset();
    begins_at = std::chrono::steady_clock::now() + 400ms;
  }

  pollfd awaited() const {
    return {PQsocket(session.get()), state == PGRES_POLLING_READING ? short{POLLIN} : short{POLLOUT}, 0};
  }
};

/// None if the lists do not fit together. libpq then says so.
std::vector<HostTry> tries_for(const PQconninfoOption* options) {
  auto hosts = list_in(options, "host"), addresses = list_in(options, "hostaddr"),
       ports = list_in(options, "port");
  const auto count = std::max(hosts.size(), addresses.size());
  for (auto* list : {&hosts, &addresses, &ports}) {
    if (list->size() != 1 && list->size() != count) return {};
    list->resize(count, std::string(list->front()));
  }
  std::vector<HostTry> tries;
  // With a head start for each, a sound first host is mostly the only one that is asked.
  auto begins_at = std::chrono::steady_clock::now();
  for (std::size_t i = 0; i < count; ++i, begins_at += 20ms)
    tries.push_back({hosts[i], addresses[i], ports[i], begins_at});
  return tries;
}
}  // namespace

pg_conn* connect_to_one_of_hosts(const std::string& words) {
  using std::chrono::steady_clock;
  const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> options(
      PQconninfoParse(words.c_str(), nullptr), PQconninfoFree);
  auto tries = options ? tries_for(options.get()) : std::vector<HostTry>();
  if (tries.size() < 2) return nullptr;
  const std::chrono::seconds timeout(
      std::strtol(list_in(options.get(), "connect_timeout")[0].c_str(), nullptr, 10));
  const auto until = steady_clock::now() + std::max(timeout, 2s);
  const auto is_undecided = [](const HostTry& one) { return one.failure.empty(); };
  while (steady_clock::now() < until && std::ranges::any_of(tries, is_undecided)) {
    std::vector<pollfd> sockets;
    bool all_before_failed = true;
    for (HostTry& one : tries) {
      if (!one.session && (steady_clock::now() >= one.begins_at || (all_before_failed && is_undecided(one))))
        one.begin(words + " host='' hostaddr='' port=''");
      all_before_failed = all_before_failed && !is_undecided(one);
      sockets.push_back(one.awaited());
    }
    ::poll(sockets.data(), sockets.size(), 10);
    for (std::size_t i = 0; i < tries.size(); ++i) {
      if (sockets[i].revents != 0) tries[i].take(PQconnectPoll(tries[i].session.get()));
      if (tries[i].state == PGRES_POLLING_OK) return tries[i].session.release();
    }
  }
  std::string why;
  for (const HostTry& one : tries)
    why +=
        is_undecided(one) ? (one.host.empty() ? one.address : one.host) + " does not answer\n" : one.failure;
  throw pqxx::broken_connection(why);
}
}  // namespace settled
