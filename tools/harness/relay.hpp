// Passes bytes between networks that a drill can cut.
#pragma once
#include <string>

namespace settled::tools {

/// In the network of the calling thread. Throws std::runtime_error.
int listen_on(const std::string& address, int port);

/// Each passes the connections of `listener` on, in the network of the calling thread, until it is shut down.
void relay(int listener, const std::string& unix_socket);
void relay(int listener, int loopback_port);
}  // namespace settled::tools
