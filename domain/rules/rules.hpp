// The rules that an order must pass before the ledger sees it: amount limits, suspended banks, blocked
// parties, settlement windows. The caller passes the rules and the time; nothing here does I/O.
#pragma once
#include "domain/calendars/window.hpp"
#include "domain/rules/limits.hpp"

#include <map>
#include <optional>
#include <string>

namespace settled {

enum class BankStatus : std::uint8_t { active, suspended };
std::string_view to_string(BankStatus status);
std::optional<BankStatus> bank_status_from(std::string_view text);

/// What we know about a bank besides its accounts. A bank without a profile is active.
struct BankProfile {
  std::string bic;
  std::string name;
  BankStatus status = BankStatus::active;
  /// The methods and currencies of the orders that it takes. Empty: all.
  std::vector<std::string> supported_rails = {}, currencies = {};
};

/// Operators change these while the process runs.
struct Rules {
  std::vector<WindowDefinition> windows;
  std::vector<Calendar> calendars;
  std::map<std::string, BankProfile> banks;  // by BIC
};

/// Each order looks at the windows and calendars, so more of them would slow every order down.
inline constexpr std::size_t windows_max = 100, calendars_max = 50;
/// All errors in a new or changed window or calendar. One more than the limit is an error, too.
std::vector<Refusal> problems(const Rules& rules, const WindowDefinition& window,
                              const ZoneOffset& zone_offset);
std::vector<Refusal> problems(const Rules& rules, const Calendar& calendar);

bool suspended(const Rules& rules, const std::string& bic);
/// Refuses the order with bank_suspended if one of its banks is suspended.
std::optional<Refusal> check_banks(const SettlementOrder& order, const Rules& rules);
/// However its BIC is written. Null: it has none.
const BankProfile* profile_of(const Rules& rules, const std::string& bic);

/// Comes from the configuration and does not change while the process runs.
struct Policy {
  AmountLimits limits;

  bool windows_always_open = false;  // for the development profile
  Otherwise outside_window = Otherwise::queue;
  Otherwise insufficient_funds = Otherwise::refuse;
};

/// The result for one order: whether it is accepted, and whether it must wait.
struct Admission {
  Refusal refusal;                // ok: the order is accepted
  FoundReasons reasons;           // a closed window, and what the ledger's decider knows of earlier attempts
  std::int64_t release_at = 0;    // microseconds since 1970: the order waits at least until then
  std::int64_t next_cut_off = 0;  // microseconds since 1970: cut-off of the order's session; 0: none
  std::string value_date;         // YYYY-MM-DD
  std::string settlement_date;    // the order's own; if it has none: today in the window's time zone, or the
                                  // value date of the open session if that is earlier
  bool queue_if_short = false;    // if funds are missing, wait instead of failing
};

/// The state of the windows for one kind of order. Valid for one second.
struct WindowOutlook {
  WindowAnswer window;
  Date today{};  // in the window's time zone
};

/// Applies the rules to orders. It asks the timetable at most once per second for each kind of order, and
/// keeps the timetable until the rules change.
class Judge {
 public:
  /// Refusals: amount_below_min, amount_above_max, date_past, invalid_value, bank_suspended, window_closed.
  /// An order with a blocked party is not refused: it waits for a decision. An order without a settlement
  /// date goes into the next session.
  Admission operator()(const SettlementOrder& order, const Rules& rules, const Policy& policy,
                       std::int64_t now_us, const ZoneOffset& zone_offset);
  /// The session that an order would go into.
  WindowAnswer window(const WindowQuestion& question, const Rules& rules, const Policy& policy,
                      const ZoneOffset& zone_offset);
  /// REQUIRES: the caller calls this after each change of the rules.
  void rules_changed() {
    known_.clear();
    timetable_.reset();
  }

 private:
  struct Kind {
    Currency currency;
    Method method = Method::LOCAL_ACH;
    std::string date;
    auto operator<=>(const Kind&) const = default;
  };
  WindowOutlook outlook(const SettlementOrder& order, const Rules& rules, const Policy& policy,
                        std::int64_t now_us, const ZoneOffset& zone_offset);

  std::int64_t second_ = 0;
  std::map<Kind, WindowOutlook> known_;
  std::optional<Timetable> timetable_;
};

}  // namespace settled
