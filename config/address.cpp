#include "config/address.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <cctype>
#include <charconv>
#include <optional>
#include <string>

namespace settled {

std::string_view host_in(std::string_view url) {
  const auto scheme = url.find("://");
  if (scheme == std::string_view::npos) return {};
  auto host = url.substr(scheme + 3);
  host = host.substr(0, host.find('/'));
  host.remove_prefix(host.rfind('@') + 1);
  const auto colon = host.rfind(':');
  if (colon == std::string_view::npos || host.find(']', colon) != std::string_view::npos) return host;
  const auto port = host.substr(colon + 1);
  int number = 0;
  const auto [end, error] = std::from_chars(port.data(), port.data() + port.size(), number);
  const bool good_port =
      error == std::errc{} && end == port.data() + port.size() && number >= 1 && number <= 65535;
  return good_port ? host.substr(0, colon) : std::string_view();
}

bool is_this_machine(std::string_view host) {
  in_addr address{};
  const bool in_127 =
      ::inet_pton(AF_INET, std::string(host).c_str(), &address) == 1 && ntohl(address.s_addr) >> 24 == 127;
  return in_127 || host == "::1" || host == "[::1]" || host == "localhost";
}

bool is_near(std::string_view host) {
  return is_this_machine(host) || host.find_first_of(".:") == std::string_view::npos;
}

namespace {
/// In the form of IPv6.
struct IpNetwork {
  std::array<unsigned char, 16> bytes{};
  unsigned bits = 128;  // that count
};

std::optional<IpNetwork> network_from(std::string_view text) {
  const auto slash = std::min(text.find('/'), text.size());
  const bool v4 = text.find(':') == std::string_view::npos;
  const auto address = (v4 ? "::ffff:" : "") + std::string(text.substr(0, slash));
  IpNetwork network;
  if ((v4 && address.find('.') == std::string::npos) ||
      ::inet_pton(AF_INET6, address.c_str(), network.bytes.data()) != 1)
    return std::nullopt;
  if (slash == text.size()) return network;
  const char* last = text.data() + text.size();
  const auto [end, error] = std::from_chars(text.data() + slash + 1, last, network.bits);
  if (error != std::errc{} || end != last || network.bits > (v4 ? 32U : 128U)) return std::nullopt;
  if (v4) network.bits += 96;
  return network;
}
}  // namespace

bool is_network(std::string_view text) { return network_from(text).has_value(); }

bool is_in_network(std::string_view address, std::string_view network) {
  const auto one = network_from(address), all = network_from(network);
  if (!one || !all) return false;
  for (unsigned bit = 0; bit < all->bits; ++bit)
    if (((one->bytes.at(bit / 8) ^ all->bytes.at(bit / 8)) & (0x80U >> bit % 8)) != 0) return false;
  return true;
}

namespace {
/// In small letters, without brackets, and an IPv4 address with its dots.
std::string plain_host(std::string_view host) {
  if (host.starts_with('[')) host = host.substr(1, host.find_first_of("%]") - 1);
  std::string name(host.substr(0, host.find_last_not_of('.') + 1));
  for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));

  // An IPv4 address may be one number, or be octal or hexadecimal.
  std::array<char, INET_ADDRSTRLEN> dotted{};
  if (in_addr address{}; ::inet_aton(name.c_str(), &address) != 0)
    name = ::inet_ntop(AF_INET, &address, dotted.data(), dotted.size());
  return name;
}
}  // namespace

bool is_link_local(std::string_view host) {
  const auto name = plain_host(host);
  if (name == "metadata" || name == "metadata.google.internal" || name == "instance-data") return true;
  constexpr std::array networks{"169.254.0.0/16", "fe80::/10", "fd00:ec2::/32", "100.100.100.200",
                                "168.63.129.16"};
  return std::any_of(networks.begin(), networks.end(),
                     [&](const char* network) { return is_in_network(name, network); });
}

bool is_private(std::string_view host) {
  const auto name = plain_host(host);
  const auto is_in = [&](const char* network) { return is_in_network(name, network); };
  if (is_link_local(name)) return true;
  if (!is_network(name))
    return name.find('.') == name.npos || name.ends_with(".localhost") || name.ends_with(".local") ||
           name.ends_with(".internal");
  // The last two carry an IPv4 address in them.
  constexpr std::array networks{"0.0.0.0/8",     "10.0.0.0/8",   "100.64.0.0/10",  "127.0.0.0/8",
                                "172.16.0.0/12", "192.0.0.0/24", "192.168.0.0/16", "198.18.0.0/15",
                                "224.0.0.0/3",   "2001::/32",    "2002::/16"};
  return !(is_in("0.0.0.0/0") || is_in("2000::/3")) || std::ranges::any_of(networks, is_in);
}

}  // namespace settled
