// Why a port cannot be opened, with the process that holds it if /proc shows it. For messages only, never for
// a decision.
#pragma once
#include "config/config.hpp"

#include <cstdint>
#include <string>
#include <system_error>

namespace settled {

/// "pid 4211 (settled)", or "another process" if it belongs to another user or has ended.
std::string port_holder(std::uint16_t port);
/// "127.0.0.1:8086", "[::1]:8086".
std::string port_address(const ServerConfig& server, std::uint16_t port);
/// The cause and the remedy.
std::string why_no_port(const ServerConfig& server, const std::error_code& why);

}  // namespace settled
