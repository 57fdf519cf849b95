// The bank's HTTP API ("rest_bank"): signatures, bodies, verdicts, and the faults that scripts ask for.
#pragma once
#include "tools/sandbox/bank.hpp"
#include "tools/sandbox/bank_access.hpp"
#include "tools/sandbox/fault_script.hpp"
#include "tools/sandbox/http_server.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace settled::sandbox {

Answer bad_request(const Refusal& refusal);

/// Adds POST /payments, GET /payments/{id}, GET /payments?reference=, GET /sandbox/accounts and GET
/// /sandbox/log. REQUIRES: `server`, `bank` and `faults` live as long as the server runs.
void add_bank_routes(HttpServer& server, Bank& bank, FaultBook& faults, const BankAccess& access);
/// POST, GET, DELETE `path` and DELETE `path`/{id}.
void add_fault_routes(HttpServer& server, FaultBook& faults, const std::string& path = "/sandbox/faults");

}  // namespace settled::sandbox
