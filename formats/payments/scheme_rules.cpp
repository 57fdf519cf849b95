// What SEPA and SWIFT demand of an order, whatever its format.
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/payouts/clearing.hpp"
#include "domain/settlements/kinds.hpp"
#include "formats/payments/basic_latin.hpp"
#include "formats/payments/payment_format.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/catalogue/banks/channels.hpp"

#include <algorithm>

namespace settled {
namespace {

std::optional<Refusal> against_sepa(const SettlementOrder& order, const AccountHolder& holder) {
  const auto refuse = [](const char* field, Text why) {
    return Refusal{Errc::invalid_value, field, std::move(why), say_bank_file("another_method")};
  };
  if (order.amount.currency.code() != "EUR") return refuse("/currency", say_bank_file("sepa_only_euros"));
  if (!pays_beneficiary(order)) return std::nullopt;
  if (order.payee.id.type != IdType::IBAN || !in_sepa(country_of_account(order)))
    return refuse("/beneficiary/iban", say_bank_file("sepa_needs_iban"));
  if (order.payer.id.type != IdType::IBAN)
    return refuse("/method", say_bank_file("sepa_from_iban", holder.bank));
  if (!in_sepa(order.payer.id.id.substr(0, 2)))
    return Refusal{Errc::invalid_value, "/method", say_channel("sepa_from_outside", holder.bank),
                   say_channel("swift_with_address")};
  return std::nullopt;
}

/// In minor units. SWIFT has 14 digits. ISO 20022 has 18, also for the total of a file.
std::int64_t largest_amount(Method method) {
  return method == Method::SEPA ? 99'999'999'999 : 99'999'999'999'999;
}

}  // namespace

std::optional<Refusal> cannot_carry(std::string_view scheme, const char* field, std::string_view text,
                                    std::size_t most) {
  const auto [carried, lost] = in_basic_latin(text);
  if (!lost.empty() || (carried.empty() && !text.empty()))
    return Refusal{Errc::invalid_value, field,
                   say_bank_file("cannot_carry", scheme, lost.empty() ? std::string(text) : lost),
                   say_bank_file("latin_letters")};
  if (carried.size() <= most) return std::nullopt;
  return Refusal{Errc::invalid_value, field, say_bank_file("too_long_for", scheme, most, carried.size()),
                 say_bank_file("shorter_text")};
}

std::optional<Refusal> against_scheme(const SettlementOrder& order, const AccountHolder& holder,
                                      bool basic_latin) {
  const auto scheme = to_string(order.method);
  const bool sepa = order.method == Method::SEPA;
  if (auto wrong = sepa ? against_sepa(order, holder) : std::nullopt) return wrong;
  if (order.amount.minor > largest_amount(order.method))
    return Refusal{Errc::amount_above_max, "/amount", say_bank_file("amount_beyond_scheme", scheme),
                   say_bank_file("smaller_or_slices")};
  if (!pays_beneficiary(order)) return std::nullopt;

  const auto address = PostalAddress::from(order.payout.address);
  const bool needs_address = order.method == Method::SWIFT || !address.street.empty() ||
                             !address.postcode.empty() || !address.town.empty();
  if (needs_address && (address.town.empty() || address.country.empty()))
    return Refusal{Errc::missing_field, address.town.empty() ? "/beneficiary/town" : "/beneficiary/country",
                   say_bank_file("needs_address", scheme), say_bank_file("town_and_country")};
  if (!basic_latin) return std::nullopt;
  if (auto wrong = cannot_carry(scheme, "/beneficiary/name", order.payee.name, sepa ? 70 : 140)) return wrong;
  if (auto wrong = cannot_carry(scheme, "/beneficiary/street", address.street, 70)) return wrong;
  if (auto wrong = cannot_carry(scheme, "/beneficiary/postcode", address.postcode, 16)) return wrong;
  return cannot_carry(scheme, "/beneficiary/town", address.town, 35);
}

std::optional<Refusal> loses_clearing_number(std::string_view format, const SettlementOrder& order) {
  if (!needs_clearing_number(order)) return std::nullopt;
  return Refusal{
      Errc::invalid_value, "/beneficiary/clearing_number",
      say_bank_file("no_room_for_clearing", format, order.payout.clearing_number, country_of_account(order)),
      say_bank_file("iban_or_no_clearing")};
}

std::string execution_date(const Settlement& payment, Micros written_at) {
  return std::max(payment.value_date, rfc3339(written_at).substr(0, 10));
}

std::string true_payer_of(const SettlementOrder& order) {
  return is_slice(order) && order.payer.account ? base32(order.payer.account.uuid) : "";
}

std::int64_t total_of(std::span<const SettlementPtr> payments) {
  std::int64_t total = 0;
  for (const SettlementPtr& one : payments) total = must_add(total, one->order.amount.minor);
  return total;
}
}  // namespace settled
