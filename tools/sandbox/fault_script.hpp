// Fault scripts say which errors the sandbox makes, how often, and for which bank. Each script has its own
// random generator, and draws once per request that it matches. So the same seed and the same order of
// requests give the same faults.
#pragma once
#include "domain/refusal.hpp"

#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace settled::sandbox {

enum class FaultKind : std::uint8_t {
  delay,         // wait `ms`, then continue normally
  error,         // answer `status`, before or after executing (`when`)
  refuse,        // a verdict: REJECTED with `code` and `reason`
  drop_answer,   // execute, then reset the connection
  hang,          // do not answer for `ms`, before or after executing; then reset the connection
  duplicate,     // deliver the request twice; it is executed once. Of a call-back: it comes twice
  drop_before,   // reset the connection, nothing executed. Of a call-back: it never comes
  pending,       // accept now, execute after `ms`
  late_effect,   // answer 504, do not find it in inquiries for `ms`, then execute it
  hide,          // accept now, do not find it in inquiries for `ms`, then execute it
  poison,        // answer `status` without executing, and the same to each later send of this payment
  pay_twice,     // execute it, even if its reference was executed before
  silent,        // pay a file, and say nothing
  out_of_order,  // tell the verdicts of a file, and then that it has arrived
  give_back,     // pay a file, and return its first payment after `ms`
};
std::string_view to_string(FaultKind kind);

/// ANY: SEND or INQUIRY. CALLBACK: an operator of wallets tells its client of the end of a payment.
/// UPLOAD: a file comes over HTTP. FILE: the bank works on a file, however it has come.
enum class Operation : std::uint8_t { SEND, INQUIRY, ANY, CALLBACK, UPLOAD, FILE };
std::string_view to_string(Operation op);

/// What a script does when it fires.
struct Fault {
  FaultKind kind = FaultKind::delay;
  std::chrono::milliseconds time{0};
  int status = 503;
  bool after = false;  // error, hang: after executing
  std::string code, reason;
};

struct FaultScript {
  std::uint64_t id = 0;
  Fault fault;
  Operation op = Operation::SEND;
  std::string bank;  // BIC of the creditor, or an operator such as MTN-GH; empty: any
  std::int64_t rate_ppm = 1'000'000;
  std::optional<std::int64_t> left;  // how many more times it may fire
  std::uint64_t seed = 0;
  std::int64_t matched = 0, fired = 0;
  std::mt19937_64 chance;
  std::set<std::string, std::less<>> poisoned;  // references
  std::string reference;  // only for the sends of this payment, and before all other scripts; empty: any
};
/// An error names the field as a JSON pointer. `rate` or `count` is required.
Result<FaultScript> fault_script_from(std::string_view json);

/// What to do with one request: the sum of all delays that fired, and the first other fault.
struct FaultDecision {
  std::chrono::milliseconds delay{0};
  std::optional<Fault> fault;
};

/// The active scripts, in order of arrival. Thread-safe.
class FaultBook {
 public:
  std::uint64_t add(FaultScript script);
  bool remove(std::uint64_t id);
  void clear();
  /// `creditor` is empty if it is not known: for an inquiry about an unknown payment. `reference` is that
  /// of a send.
  FaultDecision decide(Operation op, std::string_view creditor, std::string_view reference = {});
  /// A JSON array of all scripts, with how often each matched and fired.
  std::string json() const;

 private:
  mutable std::mutex mutex_;
  std::vector<FaultScript> scripts_;
  std::uint64_t last_id_ = 0;
};
std::string to_json(const FaultScript& script);

}  // namespace settled::sandbox
