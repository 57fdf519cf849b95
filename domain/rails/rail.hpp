// What a bank's answer means, and what a bank must offer so that a payment in doubt can be sent again.
#pragma once
#include "domain/money.hpp"
#include "domain/settlements/settlement.hpp"
#include "text/text.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// The result of a send or of an inquiry.
enum class Outcome : std::uint8_t {
  accepted,   // the bank has the payment and is working on it
  completed,  // the bank has paid
  rejected,   // the bank has not paid and will not pay
  not_sent,   // this send has certainly paid nothing: there was no connection, our breaker was open, or the
              // bank turned the request away
  not_found,  // inquiries only: the bank does not know our reference, or not yet
  unknown,    // anything else: no answer, connection lost, 5xx without a verdict, unreadable answer
};
std::string_view to_string(Outcome outcome);

/// How far a call got.
enum class Reached : std::uint8_t {
  held_back,  // we did not start it: our own queue was full, or our breaker was open
  nowhere,    // no connection: not one byte left us
  perhaps,    // bytes left us, but no readable answer came
  bank,       // the bank answered
};
std::string_view to_string(Reached reached);

struct RailAnswer {
  Outcome outcome = Outcome::unknown;
  std::string bank_reference;  // the bank's own id of the payment; empty if it gave none
  std::string code;    // "timeout", "connection_refused", "breaker_open", "http_503", the bank's reason
  std::string detail;  // one sentence for operators, without secrets
  Reached reached = Reached::perhaps;
  /// With `rejected`: another connector may pay it, because the number has no wallet at this operator, or the
  /// operator is closed.
  bool try_elsewhere = false;
  Decline decline = Decline::none;  // with `rejected`
  /// With `unknown`: the bank has refused this send, but an earlier one may have paid.
  bool resend_refused = false;
  /// No inquiry is wanted for this many seconds.
  std::uint8_t pause_s = 0;
  /// What the payee's house keeps of the amount by its quote, in minor units. Nothing: there was no quote.
  std::optional<std::int64_t> payee_fee = {};
  /// The fault is with our own account, key or certificate, and says nothing about this payment.
  bool about_us = false;
  /// The circuit breaker has heard this verdict while the settlement waited in its line.
  bool overheard = false;
  /// It repeats what was known. It says nothing about the bank's health.
  bool remembered = false;
  /// With `unknown`: the bank has answered, and only a person can tell what that means for the payment.
  bool needs_people = false;
  /// The send has failed while its bank took no other payment either. The circuit breaker sets this.
  bool in_outage = false;
  /// With `rejected`: why we have taken the payment back ourselves, before it left.
  std::shared_ptr<const Refusal> withdrawn = {};

  /// We did not ask, because the bank has had as many inquiries as it takes.
  bool not_asked() const { return reached == Reached::held_back && pause_s > 0; }
  /// The bank asks us to come back later.
  bool busy() const { return pause_s > 0 || code == "http_429"; }
  /// The bank, or a gateway before it, says that the service is down.
  bool unavailable() const { return code == "http_502" || code == "http_503" || code == "http_504"; }
  Text said = {};                       // `detail` in each language, if the words are ours
  std::string provider_reference = {};  // as in Settlement
  /// With `not_sent`: the rail has found the other party under this name, and waits for our confirmation. The
  /// ledger screens the name. It goes into no log and no event.
  std::string holder = {};
};
/// An answer of our own, in place of the connector's.
RailAnswer own_answer(Outcome outcome, std::string code, Text why);
/// Its detail, or else its code, for people.
Text cause_of(const RailAnswer& answer);
/// A payment that no bank has. An inquiry about it shows whether the bank answers at all.
Settlement no_payment();
/// The payments of a certification are in no ledger. Their references begin with this, and ours with "ST".
inline constexpr std::string_view certification_prefix = "CT";

/// An operator may quote a phone number or a card's, and its words go into events that are never erased.
void hide_numbers(RailAnswer& answer, const SettlementOrder& order);

/// What the connector's bank offers for a payment in doubt.
struct Capability {
  bool idempotent_by_reference = false;  // a second send with the same reference does not pay again
  bool status_by_reference = false;      // we can ask the bank about a payment by our reference
  /// A 'not found' is final if we ask later than this after the end of the last send. Nothing: the bank
  /// has promised no time, so its 'not found' proves nothing.
  std::optional<std::chrono::milliseconds> not_found_final_after = {};
  /// It finds a payment only by an id of its own. A restored backup may have lost that id.
  bool names_payments_itself = false;
  /// It never says "paid" in its answer to a send. So each payment needs an inquiry.
  bool answers_later = false;
  /// `accepted` says that the payment will go into a file. The verdict may take days, and wakes its
  /// settlement.
  bool takes_files = false;

  bool operator==(const Capability&) const = default;
};

}  // namespace settled
