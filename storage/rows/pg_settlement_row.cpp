#include "storage/rows/pg_settlement_row.hpp"

#include "domain/calendars/calendar.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/reasons.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>

namespace settled {
namespace column {
template <>
struct Words<Status> {
  static constexpr auto from = status_from;
  static constexpr auto type = "settlement_status";
};
template <>
struct Words<Priority> {
  static constexpr auto from = priority_from;
  static constexpr auto type = "settlement_priority";
};
template <>
struct Words<Method> {
  static constexpr auto from = method_from;
  static constexpr auto type = "settlement_method";
};
template <>
struct Words<Flow> {
  static constexpr auto from = flow_from;
  static constexpr auto type = "settlement_flow";
};
template <>
struct Words<Waiting> {
  static constexpr auto from = waiting_from;
  static constexpr auto type = "settlement_waiting";
};
template <>
struct Words<Decline> {
  static constexpr auto from = decline_from;
};
template <>
struct Words<Stop> {
  static constexpr auto from = stop_from;
};
template <>
struct Words<AccountKind> {
  static constexpr auto from = account_kind_from;
};
template <>
struct Words<AccountStatus> {
  static constexpr auto from = account_status_from;
};
}  // namespace column

namespace {
using S = Settlement;
using O = SettlementOrder;
using enum PgColumn<Settlement>::Written;

// The columns of the two parties are read after the flow. Inside this ledger, from_bank and to_bank have the
// phone numbers.

template <Party O::*side>
constexpr PgColumn<S> bank_column(const char* name) {
  return {name, PgArray::Of::text,
          [](PgArray& values, const S& s) {
            const Party& party = s.order.*side;
            if (stays_inside(s.order))
              values.text(bank_field(s.order, party));
            else
              values.text(party.bank);
          },
          [](S& s, PgText text) {
            Party& party = s.order.*side;
            if (stays_inside(s.order))
              party.phone = recorded_phone(text.value_or(""));
            else
              party.bank = text.value_or("");
          }};
}

template <Party O::*side>
constexpr PgColumn<S> phone_column(const char* name) {
  return {name, PgArray::Of::int8,
          [](PgArray& values, const S& s) {
            const PhoneNumber phone = (s.order.*side).phone;
            if (phone && !stays_inside(s.order))
              values.int8(static_cast<std::int64_t>(phone.digits()));
            else
              values.null();
          },
          [](S& s, PgText text) {
            if (text) (s.order.*side).phone = PhoneNumber(integer_from<std::uint64_t>(text));
          }};
}

constexpr PgColumn<S> own_account_column{
    "own_account", PgArray::Of::uuid,
    [](PgArray& values, const S& s) { values.uuid_or_null(named_account(s.order).uuid); },
    [](S& s, PgText text) {
      if (text) named_side(s.order).account = {uuid_from(*text).value()};
    }};

/// It follows from the flow, and is written for those who read the table.
constexpr PgColumn<S> kind_column{"kind",
                                  PgArray::Of::text,
                                  [](PgArray& values, const S& s) { values.text(to_string(s.order.kind())); },
                                  [](S&, PgText) {},
                                  once,
                                  "settlement_kind"};

constexpr PgColumn<S> reasons_column{
    "reasons", PgArray::Of::text, [](PgArray& values, const S& s) { values.text(stored_form_of(s.reasons)); },
    [](S& s, PgText text) { s.reasons = stored_reasons(text.value_or("")); }, always};

const std::array settlements{
    column::of<S, &S::id>("id"),
    column::of<S, &S::caller>("caller"),
    column::of<S, &S::order, &O::obligation_id>("obligation_id"),
    column::of<S, &S::order, &O::flow>("flow"),
    bank_column<&O::payer>("from_bank"),
    bank_column<&O::payee>("to_bank"),
    column::of<S, &S::order, &O::amount, &Money::minor>("amount"),
    column::currency<S, &S::order, &O::amount, &Money::currency>("currency"),
    column::day<S, &S::order, &O::settlement_date>("settlement_date"),
    column::of<S, &S::order, &O::priority>("priority"),
    column::of<S, &S::order, &O::method>("method"),
    column::of<S, &S::order, &O::metadata>("metadata"),
    column::of<S, &S::order, &O::purpose>("purpose"),
    kind_column,
    column::optional_id<S, &S::order, &O::parent>("parent"),
    phone_column<&O::payer>("payer_msisdn"),
    phone_column<&O::payee>("payee_msisdn"),
    column::party<S, &S::order, &O::payer, &Party::id>("payer_party"),
    column::party<S, &S::order, &O::payee, &Party::id>("payee_party"),
    column::of<S, &S::order, &O::payer, &Party::name>("payer_name"),
    column::of<S, &S::order, &O::payee, &Party::name>("payee_name"),
    column::of<S, &S::order, &O::named_operator>("named_operator"),
    column::of<S, &S::order, &O::tried>("tried"),
    own_account_column,
    column::optional_id<S, &S::order, &O::job>("job"),
    column::of<S, &S::order, &O::owner>("owner"),
    column::of<S, &S::order, &O::payee_owner>("payee_owner"),
    column::of<S, &S::fee>("fee"),
    column::of<S, &S::payee_pays_fee>("payee_pays_fee"),
    column::optional_id<S, &S::fee_account>("fee_account"),
    column::of<S, &S::refunded>("refunded", always),
    column::of<S, &S::status>("status", always),
    column::of<S, &S::debit_account>("debit_account"),
    column::of<S, &S::credit_account>("credit_account"),
    column::of<S, &S::connector>("connector"),
    column::of<S, &S::reference>("reference"),
    column::of<S, &S::bank_reference>("bank_reference", always),
    column::of<S, &S::attempts>("attempts", always),
    column::of<S, &S::last_outcome>("last_outcome", always),
    column::of<S, &S::failure_code>("failure_code", always),
    column::of<S, &S::failure_detail>("failure_detail", always),
    column::of<S, &S::decline>("decline", always),
    column::of<S, &S::trace_id>("trace_id"),
    column::of<S, &S::opened_as>("opened_as"),
    column::of<S, &S::opened_note>("opened_note"),
    column::of<S, &S::waiting>("waiting", always),
    column::of<S, &S::waiting_detail>("waiting_detail", always),
    column::of<S, &S::phrase>("phrase", always),
    column::of<S, &S::queue_if_short>("queue_if_short"),
    column::day<S, &S::value_date>("value_date", always),
    // Written by a statement of its own when two people have decided.
    column::of<S, &S::compensated_by>("compensated_by", never),
    column::time<S, &S::release_at>("release_at", always),
    column::time<S, &S::next_cut_off>("next_cut_off", always),
    column::time<S, &S::created_at>("created_at"),
    column::time<S, &S::locked_at>("locked_at", always),
    column::time<S, &S::sent_at>("sent_at", always),
    column::time<S, &S::last_sent_at>("last_sent_at", always),
    column::time<S, &S::confirmed_at>("confirmed_at", always),
    column::time<S, &S::finalized_at>("finalized_at", always),
    column::time<S, &S::unknown_since>("unknown_since", always),
    column::time<S, &S::accepted_at>("accepted_at", always),
    column::of<S, &S::order, &O::allow_repeat>("allow_repeat"),
    column::optional_id<S, &S::order, &O::payout, &PayoutTerms::id>("payout"),
    column::of<S, &S::order, &O::payout, &PayoutTerms::amount>("payout_amount"),
    column::of<S, &S::order, &O::payout, &PayoutTerms::address>("payee_address"),
    column::of<S, &S::order, &O::payout, &PayoutTerms::clearing_number>("clearing_number"),
    column::of<S, &S::returned>("returned", never),
    column::of<S, &S::return_reason>("return_reason", never),
    column::optional_id<S, &S::order, &O::first_try>("first_try"),
    column::optional_id<S, &S::order, &O::repeats>("repeats"),
    column::of<S, &S::stopped>("stopped", never),
    column::of<S, &S::tax>("tax"),
    column::optional_id<S, &S::tax_account>("tax_account"),
    reasons_column,
    column::of<S, &S::order, &O::payer, &Party::provider>("payer_provider"),
    column::of<S, &S::order, &O::payee, &Party::provider>("payee_provider"),
    column::of<S, &S::provider_reference>("provider_reference", always),
};

using A = Account;
using Once = PgColumn<Account>::Written;

/// Null means that there is no threshold.
template <std::int64_t Account::*member>
constexpr PgColumn<Account> threshold(const char* name) {
  return {name, PgArray::Of::int8,
          [](PgArray& values, const Account& a) {
            if (a.*member == no_threshold)
              values.null();
            else
              values.int8(a.*member);
          },
          [](Account& a, PgText text) { a.*member = text ? integer_from<std::int64_t>(text) : no_threshold; },
          Once::always};
}

// Balance, hold and version are not written: statements change them by differences.
const std::array accounts{
    column::of<A, &A::id>("id"),
    column::of<A, &A::kind>("kind"),
    column::of<A, &A::bank>("bank"),
    column::phone<A, &A::phone>("msisdn"),
    column::currency<A, &A::currency>("currency"),
    column::of<A, &A::name>("name"),
    column::of<A, &A::owner>("owner"),
    column::of<A, &A::external_id>("external_id", Once::always),
    column::of<A, &A::tier>("tier", Once::always),
    column::of<A, &A::status>("status", Once::always),
    column::of<A, &A::is_default>("is_default"),
    column::of<A, &A::floor>("floor", Once::always),
    threshold<&A::low_threshold>("low_threshold"),
    threshold<&A::high_threshold>("high_threshold"),
    column::of<A, &A::balance>("balance", Once::never),
    column::of<A, &A::held>("held", Once::never),
    column::of<A, &A::version>("version", Once::never),
};
}  // namespace

std::span<const PgColumn<Settlement>> columns_of_settlements() { return settlements; }
std::span<const PgColumn<Account>> columns_of_accounts() { return accounts; }
const std::string settlement_columns = column_names(columns_of_settlements());
const std::string account_columns = column_names(columns_of_accounts());

const char* sql_type(PgArray::Of type) {
  switch (type) {
    case PgArray::Of::bytea:
      return "bytea";
    case PgArray::Of::int8:
      return "bigint";
    case PgArray::Of::text:
      return "text";
    case PgArray::Of::timestamptz:
      return "timestamptz";
    case PgArray::Of::uuid:
      return "uuid";
    case PgArray::Of::date:
      return "date";
    case PgArray::Of::boolean:
      return "boolean";
  }
  return "";
}

// We do this, and not the server. Its extract() calculates with decimals of any length. With nine times in a
// row, that was a third of the cost of reading the row.
Micros micros_from(std::string_view text) {
  const auto part = [&](std::size_t from, std::size_t size) {
    int value = 0;
    const auto digits = text.substr(std::min(from, text.size()), size);
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    ensure(error == std::errc{} && end == digits.data() + digits.size() && digits.size() == size,
           "a recorded time is one as a session in UTC writes it");
    return value;
  };
  // "2026-11-21 10:02:31.5+00"
  const auto zone = text.find('+');
  ensure(zone != text.npos && text.substr(zone) == "+00", "a session tells times in UTC");
  const auto day = date_from(text.substr(0, 10));
  ensure(day.has_value(), "a recorded time begins with a day");
  const std::chrono::microseconds whole = day->time_since_epoch() + std::chrono::hours(part(11, 2)) +
                                          std::chrono::minutes(part(14, 2)) +
                                          std::chrono::seconds(part(17, 2));
  if (text[19] != '.') return whole.count();
  Micros fraction = part(20, zone - 20);
  for (auto digits = zone - 20; digits < 6; ++digits) fraction *= 10;
  return whole.count() + fraction;
}
}  // namespace settled
