#include "config/nats.hpp"

#include "config/address.hpp"

#include <algorithm>
#include <sstream>

namespace settled {
namespace {
bool is_nats_name(const std::string& name, std::string_view signs) {
  const auto fits = [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || signs.find(c) != signs.npos;
  };
  return std::ranges::all_of(name, fits) && ('.' + name + '.').find("..") == std::string::npos;
}
}  // namespace

std::vector<std::string> NatsConfig::servers() const {
  std::vector<std::string> all;
  std::istringstream list(url.latest().reveal());
  for (std::string one; std::getline(list >> std::ws, one, ',');) all.push_back(one);
  return all;
}

bool NatsConfig::has_tls() const {
  return !ca_file.empty() ||
         std::ranges::any_of(servers(), [](const std::string& one) { return one.starts_with("tls://"); });
}

std::vector<std::string> problems_of(const NatsConfig& nats) {
  std::vector<std::string> out;
  if (!is_nats_name(nats.stream, "-_"))
    out.emplace_back("nats.stream is not the name of a stream. Use letters, digits, - and _.");
  if (!is_nats_name(nats.subject, "-_."))
    out.emplace_back(
        "nats.subject is not the beginning of a subject. Write words with points between them, such as "
        "settled.events.");
  return out;
}

bool is_far_without_tls(const NatsConfig& nats) {
  const auto is_far = [](const std::string& server) {
    return !is_this_machine(
        host_in("nats://" + server.substr(server.find_last_of("@/", server.size() - 2) + 1)));
  };
  return !nats.has_tls() && std::ranges::any_of(nats.servers(), is_far);
}
}  // namespace settled
