// A transfer between two accounts of the house at banks or operators. It has two bookings:
//
//   its settlement   debit own_transit, credit the account that pays
//   its arrival      debit the account that gets it, credit own_transit
//
// So it leaves like any payment, and no payment can use its money before it is there.
#pragma once
#include "domain/calendars/calendar.hpp"
#include "domain/ids.hpp"
#include "domain/money.hpp"
#include "domain/records/record.hpp"
#include "domain/settlements/settlement.hpp"

#include <span>

namespace settled {

std::string_view to_string(OwnType type);
std::optional<OwnType> own_type_from(std::string_view text);

enum class OwnState : std::uint8_t {
  awaits_approval,
  sending,
  in_transit,
  completed,
  returned,
  failed,
  written_off
};
std::string_view to_string(OwnState state);

/// Over a connector, by the clearing of its currency.
SettlementOrder own_transfer_order(AccountId from, AccountId to, Money amount);

/// What has left the paying account, and has not come back.
std::int64_t amount_gone(const Settlement& s);
/// Banks take at most a tenth on the way.
constexpr bool is_all_but_charges(std::int64_t arrived, std::int64_t sent) {
  return arrived >= sent - sent / 10;
}

struct OwnTransfer {
  SettlementPtr settlement = {};
  OwnTerms terms = {};
  Micros arrived_at = 0;  // when its arrival was booked
  bool written_off = false;
  /// The days of the lines of evidence with which its two entries are matched.
  std::optional<Date> debit_shown = {}, credit_shown = {};

  AccountId from() const { return settlement->credit_account; }
  AccountId to() const { return settlement->order.payee.account; }
  /// What has left, or may still leave.
  std::int64_t committed() const {
    return final_status(settlement->status) ? amount_gone(settlement) : settlement->order.amount.minor;
  }
  bool is_under_way() const { return committed() > 0 && arrived_at == 0 && !written_off; }
  bool awaits_arrival() const { return is_under_way() && final_status(settlement->status); }
  OwnState state() const;
};

/// A person has confirmed an arrival that no statement shows, and the money has come back since.
struct FalseArrival {
  SettlementId transfer = {};
  AccountId account = {};
  std::int64_t amount = 0;
  std::int64_t entry = 0;  // that is taken back as a whole; 0 if a part of it stays
};

/// A compensation sets its money free again, so the banks must not say that it has gone. `may_be_back`: the
/// one that pays has refused it, or shows an unbooked credit.
std::optional<Refusal> has_gone_for_good(const OwnTransfer& transfer, bool may_be_back);

/// Why a new transfer would be one of these again.
std::optional<Refusal> repeats_one_of(const Settlement& fresh, std::span<const OwnTransfer> earlier);

/// An arrival that two people must confirm. The record has the name of its transfer.
extern const RecordType own_arrival_type;

}  // namespace settled
