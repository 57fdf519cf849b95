// SWIFT's MT103 and MT202. The messages of one file have a $ between them, as in an RJE file.
#include "domain/payouts/clearing.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/settlements/kinds.hpp"
#include "formats/payments/basic_latin.hpp"
#include "formats/payments/payment_format.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {

constexpr std::size_t mt_line = 35, numbered_line = 33, mt_name_max = 2 * numbered_line, mt_town_max = 30,
                      mt_purpose_max = 3 * mt_line;

/// "DAKRSNDAAXXX": the BIC with the letter of a terminal.
std::string terminal_of(const std::string& bic, char letter) {
  return bic.substr(0, 8) + letter + (bic.size() == 11 ? bic.substr(8) : "XXX");
}

std::string mt_amount(const Money& amount) {
  auto text = format_amount(amount.minor, amount.currency);
  std::ranges::replace(text, '.', ',');
  return std::string(amount.currency.code()) + text + (amount.currency.exponent() == 0 ? "," : "");
}

/// Each line begins on a new one, with `prefix`. No line may begin like a field, or like the end of the
/// message.
std::string in_lines(std::string_view text, std::string_view prefix) {
  const auto plain = in_basic_latin(text).text;
  const auto width = mt_line - prefix.size();
  std::string out;
  for (std::size_t at = 0; at < plain.size(); at += width) {
    auto line = plain.substr(at, width);
    if (trimmed(line).empty()) continue;
    if (prefix.empty() && (line[0] == ':' || line[0] == '-' || line[0] == '/')) line[0] = '.';
    out.append("\r\n").append(prefix).append(line);
  }
  return out;
}

std::string town_line(const PostalAddress& address) {
  return address.town + (address.postcode.empty() ? "" : ',' + address.postcode);
}

/// Option F: the account, and numbered lines for name, street, and country with town.
std::string mt_party(const std::string& account, const std::string& name, const PostalAddress& address) {
  return '/' + in_basic_latin(account).text + in_lines(name, "1/") + in_lines(address.street, "2/") +
         (address.town.empty() ? "" : in_lines(address.country + '/' + town_line(address), "3/"));
}

/// Null: field 57 has the BIC alone.
const ClearingSystem* mt_clearing_system(const SettlementOrder& order) {
  const ClearingSystem* system = needs_clearing_number(order) ? clearing_system_of(order) : nullptr;
  return system && !system->mt.empty() ? system : nullptr;
}

/// The option of field 57, and its text.
std::pair<std::string_view, std::string> mt_payees_bank(const SettlementOrder& order) {
  const ClearingSystem* system = mt_clearing_system(order);
  if (!system) return {"57A", order.payee.bank};
  const auto number = "//" + std::string(system->mt) + order.payout.clearing_number;
  if (system->mt_without_bic) return {"57C", number};
  return {"57A", number + "\r\n" + order.payee.bank};
}

class MtFormat final : public PaymentFormat {
 public:
  MtFormat(AccountHolder holder, bool we_bear_charges)
      : holder_(std::move(holder)), we_bear_charges_(we_bear_charges) {}

  std::optional<Refusal> objection(const SettlementOrder& order) const override {
    if (auto wrong = does_not_fit(order)) return wrong;
    return mt_clearing_system(order) ? std::nullopt : loses_clearing_number("MT103", order);
  }

  Result<WrittenFile> write(const FileHead& head, std::span<const SettlementPtr> payments) const override {
    WrittenFile file{pays_beneficiary(payments.front()->order) ? "MT103" : "MT202", ".fin", ""};
    for (const Settlement& s : payments) {
      if (auto wrong = does_not_fit(s.order)) return std::move(*wrong);
      file.bytes.append(file.bytes.empty() ? "" : "$").append(message(s, head.at));
    }
    return file;
  }

 private:
  std::optional<Refusal> does_not_fit(const SettlementOrder& order) const {
    if (auto wrong = against_scheme(order, holder_, true); wrong || !pays_beneficiary(order)) return wrong;
    const auto address = PostalAddress::from(order.payout.address);
    if (auto wrong = cannot_carry("MT103", "/beneficiary/name", order.payee.name, mt_name_max)) return wrong;
    if (auto wrong = cannot_carry("MT103", "/beneficiary/street", address.street, numbered_line))
      return wrong;
    if (auto wrong = cannot_carry("MT103", "/beneficiary/town", town_line(address), mt_town_max))
      return wrong;
    return cannot_carry("MT103", "/purpose", in_basic_latin(order.purpose).text, mt_purpose_max);
  }

  std::string message(const Settlement& s, Micros at) const {
    const SettlementOrder& order = s.order;
    std::string out = "{1:F01" + terminal_of(holder_.bic, 'A') + "0000000000}{2:I" +
                      (pays_beneficiary(order) ? "103" : "202") + terminal_of(holder_.bank, 'X') +
                      (order.priority == Priority::URGENT ? 'U' : 'N') + "}{3:{121:" + uetr_of(s.reference) +
                      "}}{4:\r\n";
    const auto field = [&out](std::string_view tag, std::string_view value) {
      out.append(":").append(tag).append(":").append(value).append("\r\n");
    };
    auto day = execution_date(s, at).substr(2);
    std::erase(day, '-');
    const auto reference = s.reference.substr(0, short_reference_size);
    field("20", reference);
    if (pays_beneficiary(order)) {
      field("23B", "CRED");
      field("32A", day + mt_amount(order.amount));
      field("33B", mt_amount(order.amount));
      field("50F", mt_party(order.payer.id.id, holder_.name, holder_.address()));
      field("53B", '/' + in_basic_latin(order.payer.id.id).text);
      const auto [option, bank] = mt_payees_bank(order);
      field(option, bank);
      // Option F demands a country.
      if (const auto address = PostalAddress::from(order.payout.address); address.town.empty())
        field("59", '/' + in_basic_latin(order.payee.id.id).text + in_lines(order.payee.name, ""));
      else
        field("59F", mt_party(order.payee.id.id, order.payee.name, address));
      // Field 70 has four lines. A person at the bank must read field 72, so it is the second choice.
      const auto purpose = in_lines(order.purpose, ""), payer = true_payer_of(order),
                 name = in_basic_latin(order.payer.name).text.substr(0, numbered_line);
      const auto payer_lines = payer.empty() ? "" : "\r\n/ULTD/" + payer + in_lines(name, "");
      const bool fits = std::ranges::count(purpose + payer_lines, '\n') < 4;
      field("70", "/ROC/" + s.reference + purpose + (fits ? payer_lines : ""));
      field("71A", we_bear_charges_ ? "OUR" : "SHA");
      if (!fits) field("72", "/REC/ULTIMATE DEBTOR" + in_lines(payer, "//") + in_lines(name, "//"));
    } else {
      field("21", reference);
      field("32A", day + mt_amount(order.amount));
      field("52A", order.payer.bank);
      field("58A", order.payee.bank);
      field("72", "/BNF/" + s.reference +
                      in_lines(in_basic_latin(order.purpose).text.substr(0, 5 * numbered_line), "//"));
    }
    return out + "-}";
  }

  const AccountHolder holder_;
  const bool we_bear_charges_;
};

}  // namespace

std::unique_ptr<PaymentFormat> mt_format(AccountHolder holder, bool we_bear_charges) {
  return std::make_unique<MtFormat>(std::move(holder), we_bear_charges);
}
}  // namespace settled
