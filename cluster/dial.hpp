// Opens a connection to another node. CAF's own function has no time limit, and would wait minutes for a dead
// machine.
#pragma once
#include <string>

namespace settled {

/// "10.0.0.5:8087", "[fd00::5]:8087" or "node-2:8087". Blocks. Returns the socket, or -1.
int dial(const std::string& address);

/// Makes the kernel end the connection if the peer takes no bytes. Otherwise unsent ones would keep it open.
void end_if_stuck(int socket);
}  // namespace settled
