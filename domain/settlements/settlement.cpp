#include "domain/settlements/settlement.hpp"

#include "domain/bank.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/orders.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::array<std::string_view, 3> priority_names{"NORMAL", "HIGH", "URGENT"};
constexpr std::array<std::string_view, 4> method_names{"SWIFT", "SEPA", "LOCAL_ACH", "MOCK"};
constexpr std::array<std::string_view, status_count> status_names{
    "PENDING", "VALIDATING", "FUNDS_LOCKED", "EXECUTING", "CONFIRMING", "COMPLETED", "FAILED", "ROLLED_BACK"};
constexpr std::array<std::string_view, 3> wish_names{"", "queue", "refuse"};
constexpr std::array<std::string_view, 5> waitings{"", "window", "liquidity", "compliance", "bank"};
constexpr std::array<std::string_view, 9> declines{"",
                                                   "no_funds",
                                                   "wrong_pin",
                                                   "limit",
                                                   "no_wallet",
                                                   "refused_by_customer",
                                                   "not_approved_in_time",
                                                   "operator_closed",
                                                   "compliance"};
constexpr std::array<std::string_view, 7> stops{"",           "replaced", "superfluous", "restored",
                                                "compliance", "recalled", "dismissed"};
constexpr std::array<std::string_view, 5> checkpoints{"Validation", "Lock", "Transfer", "Confirm",
                                                      "Finalize"};

template <class Enum, std::size_t N>
std::optional<Enum> find(const std::array<std::string_view, N>& names, std::string_view text) {
  const auto at = std::find(names.begin(), names.end(), text);
  if (at == names.end()) return std::nullopt;
  return static_cast<Enum>(at - names.begin());
}
}  // namespace

std::string_view to_string(Priority p) { return priority_names.at(static_cast<std::size_t>(p)); }
std::string_view to_string(Method m) { return method_names.at(static_cast<std::size_t>(m)); }
std::string_view to_string(Status s) { return status_names.at(static_cast<std::size_t>(s)); }
std::string_view to_string(Otherwise w) { return wish_names.at(static_cast<std::size_t>(w)); }
std::string_view to_string(Waiting w) { return waitings.at(static_cast<std::size_t>(w)); }
std::string_view to_string(Decline d) { return declines.at(static_cast<std::size_t>(d)); }
std::string_view to_string(Stop stop) { return stops.at(static_cast<std::size_t>(stop)); }
std::string_view to_string(Checkpoint c) { return checkpoints.at(static_cast<std::size_t>(c)); }
std::optional<Priority> priority_from(std::string_view text) { return find<Priority>(priority_names, text); }
std::optional<Method> method_from(std::string_view text) { return find<Method>(method_names, text); }
std::optional<Waiting> waiting_from(std::string_view text) { return find<Waiting>(waitings, text); }
std::optional<Stop> stop_from(std::string_view text) { return find<Stop>(stops, text); }
std::optional<Decline> decline_from(std::string_view text) { return find<Decline>(declines, text); }
std::optional<Otherwise> otherwise_from(std::string_view text) {
  if (text.empty()) return std::nullopt;
  return find<Otherwise>(wish_names, text);
}
std::optional<Status> status_from(std::string_view text) { return find<Status>(status_names, text); }

std::optional<Refusal> check_order(const SettlementOrder& order) {
  if (one_bank(order.payer.bank, order.payee.bank))
    return Refusal{Errc::same_bank, "/to_bank", say_order("same_bank", order.payee.bank),
                   say_order("two_banks")};
  return std::nullopt;
}

bool valid_date(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return false;
  int parts[3] = {0, 0, 0};
  for (std::size_t i = 0, part = 0; i < text.size(); ++i) {
    if (i == 4 || i == 7) {
      ++part;
      continue;
    }
    if (text[i] < '0' || text[i] > '9') return false;
    parts[part] = parts[part] * 10 + (text[i] - '0');
  }
  const auto [year, month, day] = std::to_array(parts);
  if (year < 1 || month < 1 || month > 12 || day < 1) return false;
  const bool leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
  constexpr int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  return day <= days[month - 1] + (month == 2 && leap ? 1 : 0);
}

void set_waiting_detail(Settlement& s, const Text& why) {
  s.waiting_detail = why.in(Lang::en);
  s.phrase = why.stored();
}

void set_failure_detail(Settlement& s, const Text& why) {
  s.failure_detail = why.in(Lang::en);
  s.phrase = why.stored();
}

std::string detail_in(Lang lang, const Settlement& s, const std::string& detail) {
  if (lang == Lang::en || s.phrase.empty()) return detail;
  const auto text = Text::from_stored(s.phrase);
  return text ? text->in(lang) : detail;
}

const std::shared_ptr<const Settlement>& SettlementPtr::empty() {
  static const auto none = std::make_shared<const Settlement>();
  return none;
}
std::string in_metadata(const SettlementOrder& order, std::string_view member) {
  if (order.metadata.find(member) == std::string::npos) return {};
  return text_of(json_value_from(order.metadata).value_or(JsonValue{}), member);
}

}  // namespace settled
