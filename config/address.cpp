#include "config/address.hpp"

#include <arpa/inet.h>
#include <charconv>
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

}  // namespace settled
