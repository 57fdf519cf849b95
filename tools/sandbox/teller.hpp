// Carries requests out for each API that the sandbox speaks, or does with them what a fault script says.
#pragma once
#include "tools/sandbox/bank.hpp"
#include "tools/sandbox/fault_script.hpp"
#include "tools/sandbox/http_server.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace settled::sandbox {

/// For the first of two deliveries of one request. The log says that the client did not send it twice.
Treatment delivered_twice(const Treatment& usual);

class Teller {
 public:
  /// How an API shows the result of a payment, and a payment that was found or not.
  using ShowVerdict = std::function<Answer(const Verdict&)>;
  using ShowPayment = std::function<Answer(const std::optional<Payment>&)>;

  /// `delay` comes before each answer. REQUIRES: all three live as long as the server runs.
  Teller(HttpServer& server, Bank& bank, FaultBook& faults, std::chrono::milliseconds delay)
      : server_(server), bank_(bank), faults_(faults), delay_(delay) {}

  /// `usual` is what happens to the payment without a fault. REQUIRES: this object lives until the answer is
  /// made.
  Answer send(const Order& order, const Treatment& usual, const ShowVerdict& show) const;
  /// The same, but only the answer is delayed.
  Answer send_now(const Order& order, const Treatment& usual, const ShowVerdict& show) const;
  /// `asked` is a reference, or an id of the bank.
  Answer inquire(const std::string& asked, bool by_id, const ShowPayment& show) const;

 private:
  Answer send_with(const Fault& fault, const Order& order, const Treatment& usual,
                   const ShowVerdict& show) const;
  Answer inquire_with(const std::optional<Fault>& fault, const std::string& asked, bool by_id,
                      const ShowPayment& show) const;

  HttpServer& server_;
  Bank& bank_;
  FaultBook& faults_;
  std::chrono::milliseconds delay_;
};

/// Delays each answer until the bank's log is on the disk.
HttpServer::Handler written(Bank& bank, HttpServer::Handler handler);

}  // namespace settled::sandbox
