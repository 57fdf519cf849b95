// Events in a client's words. The log speaks of settlements; a client knows payments, refunds and payouts,
// which may have several.
#pragma once
#include "domain/clock.hpp"
#include "domain/settlements/flow.hpp"
#include "text/time.hpp"

#include <span>
#include <string>
#include <vector>

namespace settled {

struct ClientEventTag {
  static constexpr std::string_view prefix = "evt";
};
/// It is a part of the log's hash. So it is the same each time, and a restored backup does not use it for
/// another event.
using ClientEventId = Id<ClientEventTag>;

struct ClientEvent {
  ClientEventId id;
  Micros at = 0;
  std::string type;     // "payment.succeeded"
  std::string subject;  // the id under which its object is read
};

/// The same, while it is taken from the log.
struct LoggedEvent {
  ClientEvent event;
  std::int64_t seq = 0;
  /// Who may see it besides the house: BICs, "@participant", and "#name" at the hub.
  std::vector<std::string> parties = {};
};

/// What one reader gets.
struct EventChoice {
  std::vector<std::string> types;         // each is a type, "payment.*" or "*"
  std::vector<std::string> parties = {};  // none: it is the house

  bool takes(const LoggedEvent& one) const;
};

inline constexpr std::string_view test_event_type = "webhook.test";
std::span<const std::string_view> client_event_types();
/// True if it stands for at least one type.
bool is_event_pattern(std::string_view pattern);
/// Of a list with commas.
std::vector<std::string> event_patterns_in(const std::string& list);

/// An event of the log that ends a settlement or takes its money back, with what is known of that settlement
/// now.
struct SettlementEnd {
  std::string_view kind;  // "settlement.completed"
  Flow flow = Flow::between_banks;
  bool tried_elsewhere = false, booked_elsewhere = false;
  // Of a slice:
  bool ends_payout = false, some_paid = false, some_unpaid = false;
  /// All of this settlement has come back; a part of it, or of another slice of its payout.
  bool all_back = false, some_back = false;
};
/// Empty: nothing has ended for the client.
std::string client_event_type(const SettlementEnd& end);
}  // namespace settled
