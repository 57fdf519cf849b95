#include "ledger/checks/screener.hpp"

#include "domain/bank.hpp"
#include "domain/settlements/holds.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/orders.hpp"

namespace settled {

std::vector<Screener::PaymentSide> Screener::parties_of(const Settlement& s) const {
  const SettlementOrder& order = s.order;
  std::vector<PaymentSide> parties;
  const auto add = [&](const AccountRow* row, const char* field) {
    if (!row || (row->kind != AccountKind::wallet && row->kind != AccountKind::vostro)) return;
    Account a = core_.accounts().whole(*row);
    parties.push_back({a.phone, std::move(a.bank), std::move(a.name), std::move(a.owner), field});
  };
  const auto field_of = [&](AccountId id, const char* of_transfer, const char* of_settlement) {
    return id == named_account(order) ? input::account : stays_inside(order) ? of_transfer : of_settlement;
  };
  add(core_.accounts().find(s.debit_account),
      field_of(s.debit_account, input::sender_number, input::payer_bank));
  add(core_.accounts().find(s.credit_account),
      field_of(s.credit_account, input::receiver_number, input::payee_bank));
  if (stays_inside(order)) return parties;
  if (const AccountRow* treasury = from_treasury(order) ? core_.accounts().find(s.credit_account) : nullptr)
    parties.push_back({.bank = treasury->bank(), .field = input::method});
  parties.push_back({.phone = order.payer.phone,
                     .bank = order.payer.bank,
                     .name = order.payer.name,
                     .field = input::payer_bank});
  parties.push_back({.phone = order.payee.phone,
                     .bank = order.payee.bank,
                     .name = order.payee.name,
                     .field = input::payee_bank});
  return parties;
}

std::vector<std::string> Screener::names_of(PaymentSide party, Currency currency) const {
  // A party outside may have an account here as well, and so a name.
  const AccountRow* known = party.phone ? core_.accounts().wallet(party.phone, currency)
                                        : core_.accounts().vostro(party.bank, currency);
  if (known && party.name.empty()) party.name = core_.accounts().whole(*known).name;
  std::vector<std::string> names{party.name, party.bank};
  if (party.phone) names.push_back(party.phone.text());
  for (const std::string& bic : {party.bank, other_spelling(party.bank)})
    if (const auto bank = rules_.banks.find(bic); bank != rules_.banks.end())
      names.push_back(bank->second.name);
  for (const Participant& one : participants_)
    if (one.id == party.owner || (!one.bic.empty() && one_bank(one.bic, party.bank)))
      names.push_back(one.name);
  std::erase(names, std::string());
  return names;
}

Text Screener::held_because(const Settlement& s, std::string_view approved) const {
  auto hits = settings_.hits_in(s.order);
  if (settings_.listed)
    for (PaymentSide& party : parties_of(s))
      for (const std::string& name : names_of(std::move(party), s.order.amount.currency))
        for (Text& hit : settings_.listed(name)) hits.push_back(std::move(hit));
  // Any further ones hold it again after its release.
  constexpr int shown_max = 8;
  Text all;
  for (int shown = 0; Text & hit : hits)
    if (shown < shown_max && !was_shown(hit, approved) && !was_shown(hit, all.in(Lang::en))) {
      all = and_also(std::move(all), std::move(hit));
      ++shown;
    }
  return all;
}

std::optional<Refusal> Screener::suspended_party(const Settlement& s) const {
  if (rules_.banks.empty()) return std::nullopt;
  for (const PaymentSide& party : parties_of(s))
    if (suspended(rules_, party.bank))
      return Refusal{Errc::bank_suspended, party.field, say_order("bank_suspended", party.bank),
                     say_order("active_bank")};
  return std::nullopt;
}

Settlement Screener::with_known_accounts(const SettlementOrder& order) const {
  Settlement s{.order = order, .debit_account = named_account(order)};
  if (order.flow != Flow::transfer) return s;
  const auto wallet_of = [&](PhoneNumber phone) {
    const AccountRow* wallet = phone ? core_.accounts().wallet(phone, order.amount.currency) : nullptr;
    return wallet ? wallet->id : AccountId{};
  };
  if (!named_account(order)) s.debit_account = wallet_of(order.payer.phone);
  s.credit_account = wallet_of(order.payee.phone);
  return s;
}
}  // namespace settled
