#include "domain/rules/rules.hpp"

#include "domain/bank.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/settlements/reasons.hpp"
#include "text/catalogue/banks/connectors.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/orders.hpp"
#include "text/catalogue/windows.hpp"
#include "text/closest_name.hpp"
#include "text/time.hpp"

#include <algorithm>

namespace settled {
namespace {

std::optional<Refusal> check_amount(const SettlementOrder& order, const AmountLimits& limits) {
  if (is_own_transfer(order)) return std::nullopt;  // the limits are for customers
  const auto breach = limits.check(order.amount);
  if (!breach) return std::nullopt;
  const bool below = breach->side == LimitBreach::Side::below_min;
  return Refusal{below ? Errc::amount_below_min : Errc::amount_above_max, "/amount", breach->detail,
                 below ? say("at_least", format_for_people(breach->limit, order.amount.currency))
                       : say("at_most", format_for_people(breach->limit, order.amount.currency) +
                                            " (MAX_TRANSACTION_AMOUNT_" +
                                            std::string(order.amount.currency.code()) + ')')};
}

}  // namespace

std::string_view to_string(BankStatus status) {
  return status == BankStatus::active ? "active" : "suspended";
}
std::optional<BankStatus> bank_status_from(std::string_view text) {
  if (text == "active") return BankStatus::active;
  if (text == "suspended") return BankStatus::suspended;
  return std::nullopt;
}

namespace {
/// Is this one more, and not a change of one that is there?
template <class Named>
bool one_too_many(const std::vector<Named>& there, const std::string& name, std::size_t most) {
  return there.size() >= most &&
         std::none_of(there.begin(), there.end(), [&](const Named& each) { return each.name == name; });
}
}  // namespace

std::vector<Refusal> problems(const Rules& rules, const WindowDefinition& window,
                              const ZoneOffset& zone_offset) {
  auto out = problems(window, rules.calendars, zone_offset);
  if (one_too_many(rules.windows, window.name, windows_max))
    out.push_back({Errc::invalid_value, "path:name", say_window("too_many_windows", rules.windows.size()),
                   say_window("windows_max", windows_max)});
  return out;
}

std::vector<Refusal> problems(const Rules& rules, const Calendar& calendar) {
  auto out = problems(calendar);
  if (one_too_many(rules.calendars, calendar.name, calendars_max))
    out.push_back({Errc::invalid_value, "path:name", say_window("too_many_calendars", rules.calendars.size()),
                   say_window("calendars_max", calendars_max)});
  return out;
}

bool suspended(const Rules& rules, const std::string& bic) {
  const auto as = [&](const std::string& spelling) {
    const auto profile = rules.banks.find(spelling);
    return profile != rules.banks.end() && profile->second.status == BankStatus::suspended;
  };
  return !rules.banks.empty() && (as(bic) || as(other_spelling(bic)));
}

const BankProfile* profile_of(const Rules& rules, const std::string& bic) {
  if (rules.banks.empty()) return nullptr;
  auto at = rules.banks.find(bic);
  if (at == rules.banks.end()) at = rules.banks.find(other_spelling(bic));
  return at == rules.banks.end() ? nullptr : &at->second;
}

std::optional<Refusal> check_banks(const SettlementOrder& order, const Rules& rules) {
  for (const auto& [bic, field] : {std::pair{order.payer.bank, "/from_bank"}, {order.payee.bank, "/to_bank"}})
    if (suspended(rules, bic))
      return Refusal{Errc::bank_suspended, field, say_order("bank_suspended", bic), say_order("active_bank")};
  const BankProfile* payee = profile_of(rules, order.payee.bank);
  if (!payee) return std::nullopt;
  for (const auto& [field, value, taken] :
       {std::tuple("/method", to_string(order.method), &payee->supported_rails),
        {"/currency", order.amount.currency.code(), &payee->currencies}})
    if (!taken->empty() && std::find(taken->begin(), taken->end(), value) == taken->end())
      return Refusal{Errc::no_rail, field, say_connector("not_in_profile", payee->bic, value),
                     verbatim(listed({taken->begin(), taken->end()}))};
  return std::nullopt;
}

namespace {
Admission judge_within(const SettlementOrder& order, const Rules& rules, const Policy& policy,
                       const WindowOutlook& outlook) {
  Admission a;
  const auto refuse = [&](Refusal refusal) {
    a.refusal = std::move(refusal);
    return a;
  };
  const auto& [window, today] = outlook;
  a.settlement_date = order.settlement_date;
  if (a.settlement_date.empty())
    a.settlement_date =
        to_string(window.state == WindowState::open ? std::min(today, window.value_date) : today);
  if (auto refusal = check_amount(order, policy.limits)) return refuse(std::move(*refusal));
  if (auto refusal = check_banks(order, rules)) return refuse(std::move(*refusal));

  const auto asked_date = date_from(order.settlement_date);
  if (asked_date && *asked_date < today)
    return refuse({Errc::date_past, "/settlement_date",
                   say_order("date_past", order.settlement_date, to_string(today)),
                   say("or_later", to_string(today))});
  const Date last = today + std::chrono::days{settlement_days_ahead};
  if (asked_date && *asked_date > last)
    return refuse({Errc::invalid_value, "/settlement_date",
                   say_order("date_far", order.settlement_date, settlement_days_ahead),
                   say("from_to", to_string(today), to_string(last))});
  if (window.state == WindowState::none)
    return refuse({Errc::window_closed, "/currency", window.reason, say_window("kind_with_window")});
  a.next_cut_off = window.next_cut_off * one_second;
  a.value_date = to_string(window.value_date);
  const auto request =
      order.outside_window == Otherwise::by_policy ? policy.outside_window : order.outside_window;
  if (window.state != WindowState::open) {
    if (request == Otherwise::refuse)
      return refuse(
          {Errc::window_closed, "/outside_window", window.reason, say_window("queue_instead", a.value_date)});
    a.reasons = {closed_window(order, window.reason)};
    a.release_at = window.opens_at * one_second;
  }
  const auto short_wish =
      order.insufficient_funds == Otherwise::by_policy ? policy.insufficient_funds : order.insufficient_funds;
  a.queue_if_short = short_wish == Otherwise::queue;

  return a;
}
}  // namespace

WindowAnswer Judge::window(const WindowQuestion& question, const Rules& rules, const Policy& policy,
                           const ZoneOffset& zone_offset) {
  if (!timetable_)
    timetable_.emplace(policy.windows_always_open ? std::vector{always_open()} : rules.windows,
                       rules.calendars, zone_offset);
  return timetable_->decide(question);
}

WindowOutlook Judge::outlook(const SettlementOrder& order, const Rules& rules, const Policy& policy,
                             std::int64_t now_us, const ZoneOffset& zone_offset) {
  WindowOutlook out;
  out.window =
      window({order.amount.currency, order.method, now_us / one_second, date_from(order.settlement_date)},
             rules, policy, zone_offset);
  // Without a window, today is the day in UTC.
  const auto offset = zone_offset(out.window.zone, now_us / one_second).value_or(std::chrono::seconds{0});
  out.today = std::chrono::floor<std::chrono::days>(
      std::chrono::sys_seconds{std::chrono::seconds{now_us / one_second} + offset});
  return out;
}

namespace {
/// Money that stays in our ledger, or goes over operators of wallets, waits for no window. It has the day of
/// its commit in UTC.
Admission judge_without_window(const SettlementOrder& order, const Policy& policy, std::int64_t now_us) {
  Admission a;
  a.settlement_date = a.value_date = rfc3339(now_us).substr(0, 10);
  if (gives_back(order)) return a;
  if (auto refusal = check_amount(order, policy.limits)) a.refusal = std::move(*refusal);
  return a;
}
}  // namespace

Admission Judge::operator()(const SettlementOrder& order, const Rules& rules, const Policy& policy,
                            std::int64_t now_us, const ZoneOffset& zone_offset) {
  if (!has_window(order)) return judge_without_window(order, policy, now_us);
  if (const auto now = now_us / one_second; now != second_) {
    known_.clear();
    second_ = now;
  }
  const Kind kind{order.amount.currency, order.method, order.settlement_date};
  auto known = known_.find(kind);
  if (known == known_.end())
    known = known_.emplace(kind, outlook(order, rules, policy, now_us, zone_offset)).first;
  return judge_within(order, rules, policy, known->second);
}
}  // namespace settled
