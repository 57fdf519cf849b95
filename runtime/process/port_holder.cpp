#include "runtime/process/port_holder.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

namespace settled {
namespace {
namespace fs = std::filesystem;

/// "socket:[12345]" for each socket that listens on the port.
std::set<std::string> listeners(std::uint16_t port) {
  std::set<std::string> found;
  for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream in(table);
    std::string line;
    std::getline(in, line);  // titles
    while (std::getline(in, line)) {
      std::istringstream columns(line);
      std::string number, local, remote, state, queues, timer, retransmits, uid, timeout, inode;
      columns >> number >> local >> remote >> state >> queues >> timer >> retransmits >> uid >> timeout >>
          inode;
      const auto colon = local.rfind(':');
      if (state != "0A" || colon == std::string::npos) continue;
      if (std::stoul(local.substr(colon + 1), nullptr, 16) == port) found.insert("socket:[" + inode + ']');
    }
  }
  return found;
}

bool holds_one(const fs::path& process, const std::set<std::string>& sockets) {
  std::error_code error;
  for (fs::directory_iterator at(process / "fd", error), end; !error && at != end; at.increment(error)) {
    std::error_code gone;
    if (const auto target = fs::read_symlink(at->path(), gone); !gone && sockets.contains(target.string()))
      return true;
  }
  return false;
}
}  // namespace

std::string port_holder(std::uint16_t port) {
  const auto sockets = listeners(port);
  std::error_code error;
  for (fs::directory_iterator at("/proc", error), end; !error && at != end; at.increment(error)) {
    const auto pid = at->path().filename().string();
    const bool number = std::all_of(pid.begin(), pid.end(), [](char c) { return c >= '0' && c <= '9'; });
    if (!number || !holds_one(at->path(), sockets)) continue;
    // Only the name: the command line may contain a password.
    std::ifstream in(at->path() / "comm");
    std::string name;
    std::getline(in, name);
    return std::string("pid ").append(pid).append(" (").append(name).append(")");
  }
  return "another process";
}

std::string port_address(const ServerConfig& server, std::uint16_t port) {
  const auto& host = server.http_host;
  return (host.find(':') == std::string::npos ? host : '[' + host + ']') + ':' + std::to_string(port);
}

std::string why_no_port(const ServerConfig& server, const std::error_code& why) {
  const auto at = port_address(server, server.http_port);
  if (why == std::errc::address_in_use)
    return at + " is taken by " + port_holder(server.http_port) + ". Stop it or use --http-port 0.";
  if (why == std::errc::permission_denied)
    return at + " may not be opened by this user. Use a port from 1024 on, such as --http-port 8086.";
  if (why == std::errc::address_not_available)
    return at + " cannot be opened: server.http_host is not an address of this machine.";
  return at + " cannot be opened: " + why.message() + ". Use another one, or --http-port 0.";
}

}  // namespace settled
