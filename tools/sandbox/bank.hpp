// A bank for development. It executes each reference once, remembers its refusals as well as its payments,
// and logs every request. After a restart it knows only what its log says. REQUIRES: no answer leaves before
// its line is on the disk.
#pragma once
#include "domain/money.hpp"
#include "text/time.hpp"
#include "tools/sandbox/bank_log.hpp"

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>

namespace settled::sandbox {

struct Payment;

struct BankSettings {
  std::filesystem::path data_dir;  // bank.jsonl lives here
  std::string name = "sandbox";    // "bank" in the log: the name of the connector that leads here
  /// This bank can pay to every well-formed BIC, except to those that begin with this.
  std::string unknown_bank_prefix = "UNKN";
  /// Called when a payment is executed or refused. The bank waits for it, so it must not ask the bank.
  std::function<void(const Payment&)> on_end = [](const Payment&) {};
};

/// The business fields of a request. Their form has been checked.
struct Order {
  std::string reference;
  Money amount;
  std::string debtor_bank, creditor_bank, settlement_date, method;
  std::string purpose{};  // may be empty
  /// The bank collects the money from the debtor's bank, and our account rises.
  bool collects = false;
  // Of payments from and to wallets:
  std::string wallet{};       // its phone number
  std::string id{};           // the client's own id of the request, if the operator knows payments by that
  std::string callback{};     // where the client wants to be told of the end
  std::string beneficiary{};  // of a payment to a bank: name and account
  std::string account{};      // of a payout: ours, which pays it

  /// The bank whose account the order changes, and by how much.
  const std::string& other_bank() const { return collects ? debtor_bank : creditor_bank; }
  Money effect() const { return {collects ? -amount.minor : amount.minor, amount.currency}; }
};
/// The log's biz_sha: SHA-256 over reference, amount in minor units, currency, debtor, creditor, date,
/// method, and purpose, direction, wallet and beneficiary if there are any, joined by line feeds. Two
/// requests are the same order exactly if these digests are equal.
std::string business_digest(const Order& order);

enum class Standing : std::uint8_t {
  PENDING,    // accepted, will be executed
  COMPLETED,  // executed
  REJECTED,   // refused, which is final
  LATE,       // delayed inside the bank: an inquiry does not find it before it is executed
};
std::string_view to_string(Standing standing);
std::optional<Standing> standing_from(std::string_view text);

struct Payment {
  std::string id, reference, creditor_bank, digest;
  Money amount;
  Standing standing = Standing::COMPLETED;
  std::string code, reason;  // of a refusal, also of one that is still to come
  std::int64_t due_ms = 0;   // PENDING, LATE: when it is executed, Unix time
  std::string wallet{}, callback{};
  bool hidden = false;  // an inquiry does not find it while it is PENDING
  Micros executed_at = 0;
  std::string account{};  // as in Order
};
/// The bank's answer about a payment, as JSON.
std::string to_json(const Payment& payment);

/// How to treat an order: normally, or as a fault script says.
struct Treatment {
  Standing standing = Standing::COMPLETED;
  std::chrono::milliseconds time{0};  // PENDING, LATE: until it is executed
  std::string code, reason;           // REJECTED; or PENDING, and it is refused when the time is over
  std::string answer;                 // what is sent instead of the verdict, for the log; empty: the verdict
  bool hidden = false;                // as in Payment
  bool forgets = false;               // that it knows the reference
};

struct Verdict {
  enum class Kind : std::uint8_t { first, repeated, reference_reused } kind = Kind::first;
  Payment payment;
  int http_status() const;
};

class Bank {
 public:
  /// Restores the state from the log. Throws std::runtime_error if the log cannot be used.
  explicit Bank(BankSettings settings);
  ~Bank();

  // Each of these functions adds a line to the log.
  Verdict submit(const Order& order, const Treatment& treatment);
  /// Finds a payment by the client's reference or by the bank's id. `answer` as in Treatment.
  std::optional<Payment> by_reference(const std::string& reference, std::string_view answer = "");
  std::optional<Payment> by_id(const std::string& id, std::string_view answer = "");
  /// Logs a request without effect: bad signature, bad body, or lost on the way.
  void note(std::string_view op, std::string_view reference, bool signature_ok, std::string_view answer);
  void note_order(const Order& order, std::string_view answer);

  /// The bank that receives this payment. Empty if the payment is not known. Writes nothing to the log.
  std::string creditor_of(const std::string& reference_or_id) const;
  /// How often a payment of a certification was executed since the start.
  int executions_of(const std::string& reference) const;
  /// What the other bank has got from us, less what it has paid us.
  std::int64_t given_to(const std::string& bank, Currency currency) const;
  /// The executed payments that `wanted` selects, in their order. Those of a certification are on no
  /// statement.
  std::vector<Payment> executed(const std::function<bool(const Payment&)>& wanted) const;
  /// {"ours":[…],"banks":[…]}
  std::string accounts_json();
  BankLog& log() { return log_; }

 private:
  struct Line;  // one line of the log
  void write(const Line& line);
  void restore(std::string_view line);
  void remember(Payment payment);
  void move(const std::string& creditor, Money amount);
  bool can_move(const std::string& creditor, Money amount) const;
  void decide(Payment& asked, const Treatment& treatment) const;
  /// The bank's id of a payment without an id of its client.
  std::string id_of(const std::string& reference) const;
  std::optional<Payment> inquire(const std::string& id, std::string_view asked, std::string_view answer);
  void execute_due();

  BankSettings settings_;
  mutable std::mutex mutex_;
  std::unordered_map<std::string, Payment> payments_;  // by id
  std::multimap<std::int64_t, std::string> due_;       // their ids
  std::map<Currency, std::int64_t> ours_;
  std::map<std::pair<std::string, Currency>, std::int64_t> theirs_;
  std::map<std::string, int> test_executions_;  // by reference
  std::uint64_t lines_restored_ = 0;
  BankLog log_;  // after the members that its constructor fills
  std::condition_variable wake_;
  bool stopping_ = false;
  std::thread executor_;
};

}  // namespace settled::sandbox
