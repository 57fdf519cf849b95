// What an answer of the Mojaloop SDK says, read as from a stranger, and what it proves.
#pragma once
#include "connectors/http_client.hpp"
#include "domain/rails/rail.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace settled {

/// A member that is not there is empty.
struct SdkAnswer {
  std::string id;  // of the transfer
  /// Where the SDK stands: "WAITING_FOR_QUOTE_ACCEPTANCE" … This is no verdict: it is COMPLETED for a
  /// transfer that the hub has aborted, too.
  std::string state;
  /// The hub's word about the money: RECEIVED, RESERVED, COMMITTED, ABORTED. A hub with gross settlement says
  /// SETTLED after COMMITTED.
  std::string transfer_state;
  std::string cause;    // of ABORTED: "5001: Payee FSP insufficient liquidity"
  std::string code;     // of an error: the four digits of Mojaloop, or an HTTP status
  std::string message;  // of an error: one line, without phone numbers
  std::string payee;    // the name that the payee's house has given

  // The quote. An error after it may come from the transfer itself.
  bool quoted = false;
  std::string amount, currency;       // what leaves our house
  std::string received, received_in;  // what the payee gets, and its currency
  std::string fee;                    // of the payee's house
  std::string commission;             // that house gives it to us, so the transfer moves so much less
  std::string expires;                // RFC 3339

  /// Nothing unless `body` is a JSON object.
  static std::optional<SdkAnswer> read(std::string_view body);
  bool waits_for_us() const { return state.starts_with("WAITING_FOR_"); }
  /// This is final, so it also holds inside an error.
  bool paid() const { return transfer_state == "COMMITTED" || transfer_state == "SETTLED"; }
  bool may_have_moved() const { return quoted || paid(); }
};

/// Which quotes we accept.
struct QuoteRules {
  int fee_max_percent = 5;
  bool accepts_commission = false;
};

/// What became of a transfer whose quote may have been accepted. Only the hub's word counts.
RailAnswer verdict_of(const SdkAnswer& said, const HttpResponse& response);
/// An error before the quote was accepted. No money has moved, so this is a refusal, or a later try may pass.
RailAnswer refusal_of(const SdkAnswer& said, const HttpResponse& response);
/// The hub says that it does not know the transfer.
bool unknown_to_hub(const SdkAnswer& said);

/// What the payee's house keeps of the amount, in minor units. Nothing: the answer has no quote in its
/// currency.
std::optional<std::int64_t> fee_of_quote(const SdkAnswer& said, const Money& amount);
/// Why we do not accept this quote: it moves another amount, or the payee's house keeps too much of it.
/// Nothing: we accept it.
std::optional<RailAnswer> problem_of_quote(const SdkAnswer& said, const Money& amount,
                                           const QuoteRules& rules);

}  // namespace settled
