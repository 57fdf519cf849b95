#include "ledger/checks/screener.hpp"

#include "domain/bank.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/screening.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"
#include "domain/settlements/reasons.hpp"
#include "security/digest.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/orders.hpp"
#include "text/encoding/hex.hpp"
#include "text/json/json_text.hpp"

namespace settled {

namespace {
void add_once(std::vector<ScreenedName>& names, ScreenedName name) {
  const auto is_same = [&](const ScreenedName& one) {
    return one.text == name.text && one.party == name.party;
  };
  if (!name.text.empty() && std::ranges::none_of(names, is_same)) names.push_back(std::move(name));
}

std::vector<std::string> free_texts_of(const SettlementOrder& order) {
  std::vector<std::string> all;
  for (const OrderField& field : order_fields()) {
    if (!field.screened) continue;
    if (auto value = field.text(order); field.form == OrderField::Form::object)
      std::ranges::move(texts_in(value), std::back_inserter(all));
    else if (!value.empty())
      all.push_back(std::move(value));
  }
  if (order.payout.address.empty()) return all;
  const auto address = PostalAddress::from(order.payout.address);
  all.insert(all.end(), {address.street, address.postcode, address.town});
  return all;
}

auto sorted_words_of(const std::string& name) {
  auto words = words_of_name(name);
  std::ranges::sort(words);
  return words;
}

Digest digest_of_party(const ScreenedName& name) {
  return sha256(json_string(name.party) + json_strings(sorted_words_of(name.text)));
}
}  // namespace

std::string Screener::PaymentSide::party() const {
  if (phone) return phone.text();
  return number.empty() ? std::string(short_bic(bank)) : number + ' ' + std::string(short_bic(bank));
}

Screener::PaymentSide Screener::side_of(const AccountRow& account) const {
  Account a = core_.accounts().whole(account);
  return {.phone = a.phone,
          .bank = std::move(a.bank),
          .name = std::move(a.name),
          .owner = std::move(a.owner),
          .customer = customers_.of_wallet(a.id)};
}

std::vector<Screener::PaymentSide> Screener::parties_of(const Settlement& s) const {
  const SettlementOrder& order = s.order;
  const AccountTable& accounts = core_.accounts();
  std::vector<PaymentSide> parties;
  const auto add = [&](bool pays, AccountId id, const Party& named, const char* of_transfer,
                       const char* of_settlement) {
    if (const AccountRow* own = accounts.find(id); own && of_a_customer(own->kind)) {
      PaymentSide& side = parties.emplace_back(side_of(*own));
      side.pays = pays;
      side.field = id == named_account(order) ? input::account
                   : stays_inside(order)      ? of_transfer
                                              : of_settlement;
      if (stays_inside(order) || (pays && is_slice(order))) return;
    }
    PaymentSide& outer =
        parties.emplace_back(PaymentSide{pays, named.phone, named.id.id, named.bank, named.name});
    outer.field = of_settlement;
    // A party outside may have an account here as well, and so a name.
    const AccountRow* known = named.phone ? accounts.wallet(named.phone, order.amount.currency)
                                          : accounts.vostro(named.bank, order.amount.currency);
    if (known && outer.name.empty()) outer.name = accounts.whole(*known).name;
    if (known) outer.customer = customers_.of_wallet(known->id);
  };
  add(true, s.debit_account, order.payer, input::sender_number, input::payer_bank);
  add(false, s.credit_account, order.payee, input::receiver_number, input::payee_bank);
  if (const AccountRow* treasury = from_treasury(order) ? accounts.find(s.credit_account) : nullptr)
    parties.push_back({.bank = treasury->bank(), .field = input::method});
  return parties;
}

void Screener::add_names(const PaymentSide& side, std::vector<ScreenedName>& names) const {
  const std::string party = side.party(), bank(short_bic(side.bank));
  const auto born = side.customer ? side.customer->born : std::nullopt;
  add_once(names, {side.name, party, born});
  if (side.customer) {
    add_once(names, {side.customer->name, party, born});
    for (const auto& former : side.customer->former_names) add_once(names, {former, party, born});
  }
  if (side.phone) add_once(names, {party, party, {}, TextKind::code});
  add_once(names, {side.number, party, {}, TextKind::code});
  add_once(names, {side.bank, bank, {}, TextKind::code});
  for (const std::string& bic : {side.bank, other_spelling(side.bank)})
    if (const auto known = rules_.banks.find(bic); known != rules_.banks.end())
      add_once(names, {known->second.name, bank});
  for (const Participant& one : participants_)
    if (one.id == side.owner || (!one.bic.empty() && one_bank(one.bic, side.bank)))
      add_once(names, {one.name, one.id});
}

std::vector<ScreenedName> Screener::names_of(const AccountRow& wallet, const Customer* customer) const {
  PaymentSide side = side_of(wallet);
  side.customer = customer;
  std::vector<ScreenedName> names;
  names.reserve(2);  // its name and its number
  add_names(side, names);
  return names;
}

std::vector<ScreenedName> Screener::names_of(const Settlement& s) const {
  const auto sides = parties_of(s);
  std::vector<ScreenedName> names;
  for (const PaymentSide& side : sides) add_names(side, names);
  // The texts of a payroll's row are about its payee.
  const auto payee = std::ranges::find(sides, false, &PaymentSide::pays)->party();
  const auto party = s.order.job ? payee : sides.front().party() + " > " + payee;
  for (std::string& text : texts_under(s.order.metadata, is_key_of_a_name))
    add_once(names, {std::move(text), party});
  for (std::string& text : free_texts_of(s.order))
    add_once(names, {std::move(text), party, {}, TextKind::free_text});
  if (!s.order.job) return names;
  const auto births = texts_under(s.order.metadata, [](std::string_view key) { return key == "birth_date"; });
  for (ScreenedName& name : names)
    if (!births.empty() && name.party == payee && name.kind == TextKind::name)
      name.stated_birth = births.front();
  return names;
}

std::vector<ListHit> Screener::look_up(const ScreenedName& name) const {
  constexpr std::size_t clean_max = 100'000, kept_bytes_max = 64;
  auto& clean = clean_.at(static_cast<std::size_t>(name.kind));
  if (known_lists_ != lists_ || clean.size() >= clean_max) {
    known_lists_ = lists_;
    clean_ = {};
  }
  if (clean.contains(name.text)) return {};
  auto hits = lists_.hits(name);
  if (hits.empty() && name.text.size() <= kept_bytes_max) clean.insert(name.text);
  return hits;
}

std::vector<PartyHit> Screener::hits_of(const std::vector<ScreenedName>& names) const {
  std::vector<PartyHit> all;
  for (const ScreenedName& name : names) {
    auto hits = look_up(name);
    const Digest party = hits.empty() ? Digest{} : digest_of_party(name);
    for (ListHit& hit : hits) {
      auto id = hex_of(sha256(party, hit.list + stored_form_of(*hit.entry))).substr(0, 32);
      const bool cleared = records_.in_force(namesake_type.name, id, at_any_time) != nullptr;
      const bool waits = records_.proposed(namesake_type.name, id) != nullptr;
      all.push_back({.id = std::move(id),
                     .name = name,
                     .hit = std::move(hit),
                     .cleared = cleared,
                     .clearing_waits = waits});
    }
  }
  std::ranges::stable_sort(all, std::greater{}, [](const PartyHit& one) { return one.hit.score; });
  return all;
}

HitsFound Screener::hits_of(const Settlement& s) const {
  const auto sides = parties_of(s);
  const auto in_words = [&](bool pays) {
    const PaymentSide& side = *std::ranges::find(sides, pays, &PaymentSide::pays);
    return side.name.empty() ? side.party() : side.name + ", " + side.party();
  };
  return {hits_of(names_of(s)), in_words(true), in_words(false), s.order.purpose};
}

FoundReasons Screener::matches(const Settlement& s, std::span<const Reason> covered) const {
  constexpr std::size_t shown_max = 8;
  FoundReasons all;
  if (!has_lists()) return all;
  for (PartyHit& one : hits_of(names_of(s)))
    if (Reason reason{ReasonKind::sanctions_match, std::move(one.hit.subject)};
        one.holds() && all.size() < shown_max && std::ranges::count(covered, reason) == 0 &&
        std::ranges::count(all, reason, &FoundReason::reason) == 0)
      all.push_back({std::move(reason), {Errc::blocked_party, "", std::move(one.hit.sentence)}});
  return all;
}

bool Screener::lists_holder(const Settlement& s, const std::string& holder) const {
  if (!has_lists()) return false;
  const Party& outer = outer_party(s.order);
  const ScreenedName told{
      holder, PaymentSide{.phone = outer.phone, .number = outer.id.id, .bank = outer.bank}.party()};
  const auto was_screened = [words = sorted_words_of(holder)](const ScreenedName& one) {
    return one.kind == TextKind::name && sorted_words_of(one.text) == words;
  };
  return std::ranges::any_of(hits_of(std::vector{told}), &PartyHit::holds) &&
         std::ranges::none_of(names_of(s), was_screened);
}

std::optional<Refusal> Screener::before_the_lost_nettings() const { return netting_hold(records_); }

std::optional<Refusal> Screener::claimed(const Obligation& owed) const {
  const JournalId run = reopened_.claimant_of(owed);
  if (!run) return std::nullopt;
  return Refusal{Errc::already_resolved, "",
                 say_netting("claimed_by_run", run.text(), owed.id, owed.from, owed.to)};
}

std::optional<Refusal> Screener::may_be_netted(const SettlementOrder& order) const {
  if (!pays_obligation(order) || order.obligation_id.empty()) return std::nullopt;
  if (auto refusal = before_the_lost_nettings()) return refusal;
  return reopened_.empty() ? std::nullopt : claimed(owed_by(order));
}

std::optional<FoundReason> Screener::frozen_or_suspended(const Settlement& s) const {
  if (auto found = customers_.frozen(s)) return found;
  if (rules_.banks.empty()) return std::nullopt;
  for (const PaymentSide& party : parties_of(s))
    if (suspended(rules_, party.bank))
      return FoundReason{{ReasonKind::bank_suspended, party.bank},
                         {Errc::bank_suspended, party.field, say_order("bank_suspended", party.bank),
                          say_order("active_bank")}};
  return std::nullopt;
}

std::optional<Refusal> Screener::refusal_of_parties(const Settlement& s, const char* field,
                                                    std::span<const Reason> covered) const {
  if (auto found = frozen_or_suspended(s)) return std::move(found->why);
  const auto found = matches(s, covered);
  return found.empty() ? std::nullopt
                       : std::optional(Refusal{Errc::blocked_party, field, sentence_of(found)});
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
