// The bank's HTTP API ("rest_bank"): signatures, bodies, verdicts, and the faults that scripts ask for.
#pragma once
#include "apps/tools/sandbox/bank.hpp"
#include "apps/tools/sandbox/fault_script.hpp"
#include "apps/tools/sandbox/http_server.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>

namespace settled::sandbox {

struct BankAccess {
  std::string key_id, key;
  std::chrono::milliseconds answer_delay{0};
  std::function<std::int64_t()> unix_seconds;
};

/// The code with which a request is refused; empty: its signature is right.
std::string_view unsigned_because(const BankAccess& access, const Request& request,
                                  std::string_view nonce_wanted);
Answer bad_request(const Refusal& refusal);

/// Adds POST /payments, GET /payments/{id}, GET /payments?reference=, GET /sandbox/accounts and GET
/// /sandbox/log. REQUIRES: `server`, `bank` and `faults` live as long as the server runs.
void add_bank_routes(HttpServer& server, Bank& bank, FaultBook& faults, BankAccess access);
/// POST, GET, DELETE `path` and DELETE `path`/{id}.
void add_fault_routes(HttpServer& server, FaultBook& faults, const std::string& path = "/sandbox/faults");

}  // namespace settled::sandbox
