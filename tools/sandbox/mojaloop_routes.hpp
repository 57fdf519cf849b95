// A model of the Mojaloop SDK, with a hub and a payee's bank behind it, under /sdk. It passes the tests of
// the real SDK (tests/connectors/mojaloop_sdk_test.cpp) and needs no Node.js. So it also has the habits of
// the SDK that nobody expects. The last digits of the payee's number choose what goes wrong:
// tests/peers/mojaloop/README.md lists them. It forgets everything when it ends.
#pragma once
#include "tools/sandbox/fault_script.hpp"
#include "tools/sandbox/http_server.hpp"

#include <chrono>

namespace settled::sandbox {

struct MojaloopTimes {
  std::chrono::milliseconds answer_max{2'000};  // the SDK waits so long for the scheme
  std::chrono::milliseconds expiry{6'000};      // a transfer that has not succeeded by then never does
};

/// Adds POST /sdk/transfers, PUT and GET /sdk/transfers/{id}, GET /sdk/ (health), and GET /sdk/journal: what
/// the hub knows, so that a test can see which money moved. REQUIRES: `server` has not started yet.
/// Of `faults`, the kinds refuse and late_effect apply to the payments of a certification. The result counts
/// the committed transfers of one of our references, on the server's thread.
std::function<int(const std::string&)> add_mojaloop_routes(HttpServer& server, FaultBook& faults,
                                                           MojaloopTimes times = {});

}  // namespace settled::sandbox
