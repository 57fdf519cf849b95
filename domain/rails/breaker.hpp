// The circuit breaker of one bank. It limits how many payments are in progress at the bank, and decides when
// the bank may be asked about a payment. Such an inquiry is a `question` in the names below. The breaker has
// no clock: the caller passes the time and reports the result of each call.
//
//   CLOSED     Payments may go, up to `payments_max` at once. Several failures in a row open the breaker.
//   OPEN       No payment may go. One inquiry per `question_pause()` may go, until the bank answers one.
//   HALF_OPEN  The bank has answered an inquiry. One payment may go. Each answered payment allows one more at
//              once.
//
// Only answered payments close the breaker. An answered inquiry is not enough, because a bank often answers
// inquiries while its payments hang.
#pragma once
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

enum class BreakerState : std::uint8_t { CLOSED, OPEN, HALF_OPEN };
std::string_view to_string(BreakerState state);

struct BreakerSettings {
  int failure_threshold = 5;  // this many payments, or inquiries, in a row without an answer open it
  int success_threshold = 2;  // this many answered payments in HALF_OPEN close it
  /// How long the next payment waits after one without an answer. The wait ends earlier if the bank stopped
  /// answering our inquiries in the meantime, and now answers them again.
  std::chrono::milliseconds timeout{60'000};
  int half_open_max_calls = 3;  // payments in progress at once in HALF_OPEN
  int payments_max = 256;       // payments in progress at once in CLOSED
  /// If `failure_threshold` payments are in progress and the bank has answered none for this long, no more
  /// may go until one ends. So a bank that stops answering gets few payments before the first time-outs.
  std::chrono::milliseconds quiet_max{5'000};
  /// False if this bank cannot answer inquiries. Then a payment is the first call after `timeout`.
  bool answers_questions = true;
  /// For inquiries. 0: `failure_threshold`, and a sixth of `timeout`.
  int question_threshold = 0;
  std::chrono::milliseconds question_timeout{0};
  std::chrono::milliseconds question_pause() const;
  /// A failure that has not come again for this long is forgotten.
  std::chrono::milliseconds remembers() const;
  /// All errors in these settings, one sentence each.
  std::vector<std::string> problems() const;
};

enum class CallKind : std::uint8_t { question, payment };

/// What a failed call says about the bank.
enum class Blame : std::uint8_t {
  bank,     // it counts against the bank
  unclear,  // it counts, but the cause may lie in this payment: another one may try without a pause
  payment,  // this payment has failed before, or its payee's bank takes none: it does not count
};

/// Permission for one call. Pass it back with the result. The breaker ignores the result of a call that began
/// before the last change to OPEN or HALF_OPEN.
struct BreakerTicket {
  std::uint64_t generation = 0;
  CallKind kind = CallKind::question;
  friend bool operator==(BreakerTicket, BreakerTicket) = default;
};

class Breaker {
 public:
  using Time = std::chrono::steady_clock::time_point;
  explicit Breaker(const BreakerSettings& settings = {});

  /// Goes on in the state that it had before a restart. If that is OPEN, the bank may be asked at once.
  void resume(BreakerState state, Time now);
  /// CLOSED, with no failure counted.
  void reset();
  /// The state stays.
  void change(const BreakerSettings& settings);

  /// Returns nullopt if the call must not be made.
  std::optional<BreakerTicket> may_call(Time now, CallKind kind);
  void succeeded(BreakerTicket ticket, Time now);
  void failed(BreakerTicket ticket, Time now, Blame blame = Blame::bank);
  /// A payment waits against which nothing is known. If another payment may be to blame for OPEN, this one
  /// need not wait for `timeout`.
  void try_another(Time now);
  /// False if the breaker ignores the result of this call.
  bool heeds(BreakerTicket ticket) const { return ticket.generation == generation_; }
  /// The next inquiry need not wait.
  void ask_at_once(Time now) { next_question_ = std::min(next_question_, now); }
  /// The call was not made, or its result says nothing about the bank.
  void abandoned(BreakerTicket ticket);

  /// How many more payments may go now.
  int room(Time now);
  BreakerState state() const { return state_; }
  /// True if all inquiries may go. False if only one may go per `question_pause()`.
  bool answers_questions() const { return state_ != BreakerState::OPEN || answers_; }
  /// True if the bank answers inquiries, and has answered no payment since payments opened the breaker.
  bool takes_no_payment() const { return takes_no_payment_; }
  /// When the next inquiry may go. Valid only when OPEN.
  Time next_question() const { return next_question_; }
  /// When the breaker left CLOSED. Valid only when OPEN or HALF_OPEN.
  Time opened_at() const { return opened_at_; }

 private:
  void open(Time now);
  void half_open();

  BreakerSettings settings_;
  BreakerState state_ = BreakerState::CLOSED;
  std::uint64_t generation_ = 1;  // grows with each change to OPEN or HALF_OPEN
  int window_;                    // payments that may be in progress at once
  int under_way_ = 0;             // payments of this generation that are in progress
  int failures_ = 0;              // payments in a row without an answer
  int silences_ = 0;              // inquiries in a row without an answer
  int verdicts_ = 0;              // answered payments in HALF_OPEN
  Time opened_at_{}, payment_failed_at_{}, next_question_{};
  Time heard_at_{};         // last answered payment, or the start of the first one in progress
  bool was_away_ = false;   // when OPEN: an inquiry had no answer since the last payment failed
  bool excusable_ = false;  // when OPEN: the payment that failed last may be to blame
  bool takes_no_payment_ = false;
  bool answers_ = false;  // when OPEN: the last inquiry was answered
};

}  // namespace settled
