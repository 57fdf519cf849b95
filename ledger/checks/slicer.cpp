#include "ledger/checks/slicer.hpp"

#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_account.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/payouts/clearing.hpp"
#include "text/catalogue/beneficiaries.hpp"
#include "text/catalogue/payouts.hpp"

#include <algorithm>
#include <tuple>

namespace settled {
namespace {
/// The directory has the whole number as the code of this BIC, and no clearing system routes by it.
bool only_names_bank(const SettlementOrder& order, const BankDirectory* directory) {
  if (!directory || clearing_system_of(order)) return false;
  const auto listed = directory->banks().find(order.payout.clearing_number);
  return listed != directory->banks().end() && listed->second.bic == order.payee.bank;
}

std::optional<Refusal> objection_of(const RailRule& rail, const SettlementOrder& order,
                                    const BankDirectory* directory) {
  if (!rail.terms.objection) return std::nullopt;
  auto objection = rail.terms.objection(order);
  if (!objection || objection->field != input::beneficiary_clearing_number ||
      !only_names_bank(order, directory))
    return objection;
  SettlementOrder by_bic = order;
  by_bic.payout.clearing_number.clear();
  return rail.terms.objection(by_bic) ? objection : std::nullopt;
}
}  // namespace

const BankDirectory* Slicer::directory_of(const std::string& country) const {
  const Record* record = records_.records().in_force(bank_directory_type.name, country, settings_.clock());
  if (!record) return nullptr;
  auto known = directories_.find(country);
  if (known == directories_.end() || known->second.first != record->version) {
    std::vector<Refusal> none;
    known = directories_
                .insert_or_assign(
                    country, std::pair(record->version,
                                       BankDirectory(country, json_value_from(record->value).value(), none)))
                .first;
  }
  return &known->second.second;
}

std::optional<Refusal> Slicer::find_bank(SettlementOrder& order) const {
  constexpr auto field = input::beneficiary_bank;
  constexpr std::size_t institution = 6;  // of a BIC: the bank and its country
  std::string& bic = order.payee.bank;
  const auto country = country_of_account(order);
  const auto code = order.payee.id.type == IdType::IBAN
                        ? std::string(Iban{order.payee.id.id}.from_bank_code())
                        : order.payout.clearing_number;
  if (bic.empty() && (code.empty() || country.empty()))
    return Refusal{Errc::missing_field, field, say_payout("bank_unknown"), say_payout("bic_or_clearing")};
  if (auto wrong = bic.empty() ? std::nullopt : check_country(country, bic))
    return about_field(field, std::move(*wrong));

  if (auto wrong = check_cemac_number(country, order.payee.id.id))
    return about_field("/beneficiary/account_number", std::move(*wrong));

  if (const BankDirectory* directory = directory_of(country); directory || bic.empty()) {
    const auto listed = directory ? directory->bank_of(code) : BankDirectory(country).bank_of(code);
    if (bic.empty() && !listed)
      return Refusal{Errc::unknown_bank, field, listed.refusal().detail, listed.refusal().allowed};
    if (bic.empty()) bic = listed->bic;
    if (listed && listed->bic.substr(0, institution) != bic.substr(0, institution))
      return Refusal{Errc::invalid_value, field, say_payout("account_of_other_bank", listed->bic, bic),
                     say_beneficiary("bic_of_that_country")};
  }
  auto refusal = check_banks(order, rules_);
  if (refusal && refusal->code == Errc::bank_suspended) refusal->field = field;
  return refusal;
}

PartyId Slicer::number_of(AccountId treasury) const {
  const auto& numbers = core_.accounts().external_ids();
  const auto at = numbers.find(treasury);
  if (at == numbers.end()) return {};
  if (looks_like_iban(at->second))
    if (auto iban = iban_from(at->second)) return {IdType::IBAN, std::move(iban->text)};
  return {IdType::ACCOUNT_ID, at->second};
}

Result<std::vector<PayoutSource>> Slicer::sources_for(const Settlement& payout) const {
  SettlementOrder order = payout.order;
  const auto all = settings_.rails();
  std::vector<const RailRule*> rails;
  for (const RailRule& rail : *all)
    if (may_carry(rail, order) && serves(rail, order) && !suspended(rules_, rail.terms.payouts.bank) &&
        (' ' + order.tried).find(' ' + rail.connector + ' ') == std::string::npos)
      rails.push_back(&rail);
  if (rails.empty())
    return Refusal{Errc::no_rail, input::method,
                   say_payout("no_paying_bank", order.payee.bank, to_string(order.method)),
                   say_payout("a_paying_bank")};
  std::stable_sort(rails.begin(), rails.end(), [](const auto* a, const auto* b) {
    return std::tie(a->rank, a->tie) < std::tie(b->rank, b->tie);
  });

  const Money whole = order.amount;
  const auto payers = is_own_transfer(order) ? std::span<const AccountId>(&order.payer.account, 1)
                                             : std::span(core_.treasury_accounts());
  std::vector<PayoutSource> sources;
  std::optional<Refusal> first_objection;
  AccountId without_number;
  for (const RailRule* rail : rails) {
    const PayoutOffer& offer = rail->terms.payouts;
    const auto limit = std::min(funds_.largest_part(payout), offer.slice_max.contains(whole.currency)
                                                                 ? offer.slice_max.at(whole.currency)
                                                                 : largest_balance);
    for (const AccountId id : payers) {
      const AccountRow& account = core_.accounts().at(id);
      if (account.currency != whole.currency || account.status != AccountStatus::open ||
          !one_bank(account.bank_text(), offer.bank))
        continue;
      order.payer.id = number_of(id);
      order.amount.minor = std::min(whole.minor, limit);
      if (!order.payer.id) {
        without_number = id;
        continue;
      }
      auto objection = objection_of(*rail, order, directory_of(country_of_account(order)));
      if (!objection)
        sources.push_back({rail->connector, id, funds_.left_for_payout(account, payout), limit,
                           settings_.works(rail->connector)});
      else if (!first_objection)
        first_objection = std::move(objection);
    }
  }
  if (!sources.empty()) return sources;
  if (without_number && !first_objection)
    return Refusal{Errc::no_rail, input::currency,
                   say_payout("treasury_has_no_number", without_number.text()),
                   say_payout("set_its_number", without_number.text())};
  const auto& bank = rails.front()->terms.payouts.bank;
  return first_objection.value_or(Refusal{Errc::no_rail, input::currency,
                                          say_payout("no_treasury", whole.currency.code(), bank),
                                          say_payout("open_treasury", bank, whole.currency.code())});
}

Result<std::vector<SliceCut>> Slicer::cut(const Settlement& payout, std::size_t most) const {
  auto sources = sources_for(payout);
  if (!sources) return std::move(sources.refusal());
  return cut_into_slices(payout.order.amount, std::move(*sources), most);
}

void Slicer::apply(const SliceCut& cut, Settlement& slice) const {
  slice.connector = cut.connector;
  slice.credit_account = cut.account;
  slice.order.payer.id = number_of(cut.account);
  slice.order.amount.minor = cut.amount;
}

std::optional<Refusal> Slicer::try_row(SettlementOrder& order) const {
  if (auto refusal = find_bank(order)) return refusal;
  const auto slices = cut({.order = order}, 1);
  if (slices || slices.refusal().code == Errc::operator_funds) return std::nullopt;
  return slices.refusal();
}
}  // namespace settled
