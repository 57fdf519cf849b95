#include "domain/payouts/beneficiary.hpp"

#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/records/json_fields.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/payouts.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {

std::string PostalAddress::stored() const {
  auto lines = street + '\n' + postcode + '\n' + town + '\n' + country;
  lines.resize(lines.find_last_not_of('\n') + 1);
  return lines;
}

PostalAddress PostalAddress::from(std::string_view stored) {
  PostalAddress address;
  for (std::string* line : {&address.street, &address.postcode, &address.town, &address.country}) {
    *line = stored.substr(0, stored.find('\n'));
    stored.remove_prefix(std::min(line->size() + 1, stored.size()));
  }
  return address;
}

Result<PartyId> bank_account_from(std::string_view written) {
  auto number = compact_number(written);
  if (looks_like_iban(number) || number.starts_with("IBAN")) return party_id_from(IdType::IBAN, written);
  // This refuses what a spreadsheet has made of a long number.
  if (auto plain = party_id_from(IdType::ACCOUNT_ID, written); !plain && written.find('.') != written.npos)
    return plain;
  if (number.size() < 4 || number.size() > 34 ||
      number.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != number.npos)
    return Refusal{Errc::invalid_value, "", say("not_allowed", excerpt(written)),
                   say_payout("account_number_form")};
  return PartyId{IdType::ACCOUNT_ID, std::move(number)};
}

std::string country_of_account(const SettlementOrder& order) {
  if (order.payee.id.type == IdType::IBAN) return order.payee.id.id.substr(0, 2);
  return order.payee.bank.empty() ? PostalAddress::from(order.payout.address).country
                                  : order.payee.bank.substr(4, 2);
}

Method usual_method(const SettlementOrder& order) {
  const auto country = country_of_account(order);
  const auto currency = order.amount.currency.code();
  if (currency == "EUR" && in_sepa(country)) return Method::SEPA;
  return is_local(currency, country) ? Method::LOCAL_ACH : Method::SWIFT;
}
void read_bank_account(JsonFields& fields, Party& payee, PostalAddress& address) {
  payee.name = fields.text("name", true);
  payee.bank = fields.text("bank", true);
  if (const auto bic = bic_from(payee.bank); !bic && !payee.bank.empty())
    fields.refuse("bank", bic.refusal());
  const auto number = fields.text("account_number", true);
  if (auto id = bank_account_from(number))
    payee.id = std::move(*id);
  else if (!number.empty())
    fields.refuse("account_number", std::move(id.refusal()));
  address = {.town = fields.text("town", false, 35), .country = fields.text("country", false, 2)};
}

}  // namespace settled
