// The functions of domain/records/words.hpp.
#include "domain/access/access.hpp"
#include "domain/access/access_key.hpp"
#include "domain/access/identity.hpp"
#include "domain/access/mandate.hpp"
#include "domain/books/own_words.hpp"
#include "domain/merchants/merchant_plan.hpp"
#include "domain/merchants/new_merchant.hpp"
#include "domain/nettings/netting_decision.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/records/decisions.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/records/words.hpp"
#include "domain/recovery/recovery_records.hpp"
#include "domain/rules/funding.hpp"
#include "domain/settlements/action.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/wallets/fees.hpp"
#include "text/catalogue/approvals.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/house/people.hpp"
#include "text/catalogue/house/recovery.hpp"

namespace settled {
namespace {
std::string with_commas(std::initializer_list<std::string> parts) {
  std::string all;
  for (const std::string& part : parts)
    if (!part.empty()) all.append(all.empty() ? "" : ", ").append(part);
  return all;
}

std::string for_people(const Money& amount) { return format_for_people(amount.minor, amount.currency); }

Text side_in_words(const Party& side, AccountId account, const AccountOf& account_of) {
  const auto own = account_of(account);
  if (own && (own->kind == AccountKind::wallet || own->kind == AccountKind::vostro))
    return account_in_words(account, account_of);
  return verbatim(with_commas({side.name, side.id.id, side.phone ? side.phone.text() : "", side.bank}));
}

Text wish_in_words(const OperatorAction& action) {
  switch (action.kind) {
    case ActionKind::resolve:
      return action.verdict == "executed" ? say_approval("wish_paid") : say_approval("wish_not_paid");
    case ActionKind::compensate:
      return say_approval("wish_compensate");
    case ActionKind::recall:
      return say_approval("wish_recall", action.verdict);
    case ActionKind::decide:
      return action.verdict == "reject" ? say_approval("wish_reject") : say_approval("wish_release");
  }
  return {};
}

std::optional<Money> amount_in(const JsonValue& value, std::string_view name) {
  const auto currency = currency_from(text_of(value, "currency"));
  const auto minor = currency ? parse_amount(text_of(value, name), *currency) : currency.refusal();
  return minor ? std::optional(Money{*minor, *currency}) : std::nullopt;
}

Text named_in(const JsonValue& value, std::string_view name, const AccountOf& account_of) {
  const auto id = AccountId::from(text_of(value, name));
  return id ? account_in_words(*id, account_of) : say_approval("account_suspense");
}

InWords closing_in_words(const JsonValue& value, const AccountOf& account_of) {
  InWords words{.amount = amount_in(value, "amount")};
  if (words.amount) {
    words.sentences.push_back(say_approval("closing_books", for_people(*words.amount),
                                           named_in(value, "debit", account_of),
                                           named_in(value, "credit", account_of)));
    if (const auto credited = account_of(AccountId::from(text_of(value, "credit")).value_or(AccountId{}));
        credited && credited->kind == AccountKind::clearing)
      words.sentences.push_back(say_approval("arrival_of_funding"));
    if (const auto fee = amount_in(value, "fee"))
      words.sentences.push_back(say_approval("closing_fee", for_people(*fee)));
    return words;
  }
  const auto booking = text_of(value, "booking");
  words.sentences.push_back(booking == "nothing is posted" ? say_approval("closing_books_nothing")
                                                           : say_approval("closing_as_written", booking));
  if (AccountId::from(text_of(value, "book_to")))
    words.sentences.push_back(say_approval("closing_goes_to", named_in(value, "book_to", account_of)));
  return words;
}

std::vector<Text> terms_in_words(const Record& proposal, const JsonValue& value,
                                 const AccountOf& account_of) {
  const Text account = account_in_words(AccountId::from(proposal.name).value_or(AccountId{}), account_of);
  const auto before = [&](const std::string& name) { return text_of(value, name + "_before"); };
  std::vector<Text> all;
  if (const JsonValue* floor = value.member("floor"))
    all.push_back(
        say_approval("terms_floor", account, floor->text, text_of(value, "currency"), before("floor")));
  if (const JsonValue* tier = value.member("tier"))
    all.push_back(say_approval("terms_tier", account, tier->text, before("tier")));
  if (const JsonValue* number = value.member("external_id"))
    all.push_back(before("external_id").empty()
                      ? say_approval("terms_first_number", account, number->text)
                      : say_approval("terms_number", account, number->text, before("external_id")));
  return all;
}

std::string plain_text_of(const JsonValue& value) {
  if (value.kind != JsonValue::Kind::object && value.kind != JsonValue::Kind::array) return value.text;
  std::string all;
  for (const JsonValue& part : value.below)
    all.append(all.empty() ? "" : ", ")
        .append(part.name)
        .append(part.name.empty() ? "" : " ")
        .append(plain_text_of(part));
  return all;
}

Text client_in_words(const std::string& id, const JsonValue& client) {
  const auto name = with_commas({text_of(client, "name"), id});
  const JsonValue* scopes = client.member("scopes");
  const auto role = text_of(client, "role") + (scopes ? " (" + plain_text_of(*scopes) + ')' : "");
  const auto participant = text_of(client, "participant");
  const Text employer = participant == house ? say_approval("own_institution") : verbatim(participant);
  return text_of(client, "person") == "true" ? say_approval("a_person", name, employer, role)
                                             : say_approval("a_system", name, employer, role);
}

Text holder_in_words(const JsonValue& value, const Records& records) {
  const auto id = text_of(value, "client");
  const Record* client = records.in_force(client_type.name, id, std::numeric_limits<Micros>::max());
  return client ? client_in_words(id, json_value_from(client->value).value_or(JsonValue{})) : verbatim(id);
}

InWords passkey_in_words(const Record& proposal, const JsonValue& value, const Records& records) {
  const JsonValue* new_client = value.member("new_client");
  return {{new_client ? say_people("passkey_for_new", client_in_words(text_of(value, "client"), *new_client))
                      : say_people("passkey_for", holder_in_words(value, records)),
           say_people("passkey_registered_at", passkey_in(value).value().origin),
           text_of(value, "client") == proposal.changed_by
               ? say_people("ask_the_inviter", proposal.changed_by)
               : say_people("ask_the_person", proposal.changed_by)}};
}

std::string daily_sums_in(const JsonValue& value) {
  std::string all;
  if (const JsonValue* sums = value.member("daily_max"))
    for (const JsonValue& sum : sums->below)
      if (const auto currency = currency_from(sum.name))
        if (const auto minor = parse_amount(sum.text, *currency))
          all = with_commas({all, for_people({*minor, *currency})});
  return all.empty() ? "-" : all;
}
}  // namespace

Text account_in_words(AccountId id, const AccountOf& account_of) {
  const auto account = account_of(id);
  if (!account) return verbatim(id.text());
  const auto holder = with_commas({account->name, account->phone ? account->phone.text() : account->bank,
                                   account->external_id, account->owner, id.text()});
  switch (account->kind) {
    case AccountKind::wallet:
      return say_approval("account_wallet", holder);
    case AccountKind::vostro:
      return say_approval("account_vostro", holder);
    case AccountKind::nostro:
    case AccountKind::treasury:
      return say_approval("account_ours", holder);
    case AccountKind::fee:
      return say_approval("account_fee");
    case AccountKind::suspense:
      return say_approval("account_suspense");
    case AccountKind::clearing:
      return say_approval("account_clearing", holder);
    case AccountKind::transit:
      return say_approval("account_transit");
    case AccountKind::debt:
      return say_merchant("account_debt", holder);
    case AccountKind::own_transit:
      return say_books("account_own_transit");
    case AccountKind::cost:
      return say_books("account_cost", holder);
    case AccountKind::income:
      return say_books("account_income", holder);
    case AccountKind::tax:
      return say_books("account_tax", holder);
    case AccountKind::equity:
      return say_books("account_equity", holder);
  }
  return {};
}

std::vector<Text> payment_in_words(const Settlement& s, const AccountOf& account_of) {
  const SettlementOrder& order = s.order;
  const bool whole_payout = is_slice(order) && s.waiting == Waiting::compliance;
  std::vector<Text> all{say_approval(
      "payment_of",
      format_for_people(whole_payout ? order.payout.amount : order.amount.minor, order.amount.currency),
      side_in_words(order.payer, s.debit_account, account_of),
      side_in_words(order.payee, s.credit_account, account_of))};
  if (is_own_transfer(order)) all = own_transfer_in_words(s, account_of);
  if (!order.obligation_id.empty()) all.push_back(say_approval("payment_reference", order.obligation_id));
  if (!order.purpose.empty()) all.push_back(say_approval("payment_purpose", order.purpose));
  if (s.waiting == Waiting::compliance)
    all.push_back(
        say_approval("payment_is_held", Text::from_stored(s.phrase).value_or(verbatim(s.waiting_detail))));
  return all;
}

InWords action_in_words(const OperatorAction& action, const std::vector<Settlement>& payments,
                        const AccountOf& account_of) {
  InWords words{.sentences = {wish_in_words(action)}};
  for (const Settlement& s : payments)
    for (Text& sentence : payment_in_words(s, account_of)) words.sentences.push_back(std::move(sentence));
  if (action.settlements.size() > payments.size())
    words.sentences.push_back(say_approval("and_more", action.settlements.size() - payments.size()));
  return words;
}

bool is_about_the_books(const Record& proposal) {
  if (is_of_recovery(proposal)) return true;
  return !proposal.removed() &&
         (is_of_own_books(proposal) || proposal.kind == funding_type.name ||
          proposal.kind == account_terms_type.name || proposal.kind == break_closing_type.name ||
          proposal.kind == hand_match_type.name);
}

InWords booking_in_words(const Record& proposal, const AccountOf& account_of) {
  if (is_of_own_books(proposal)) return own_books_in_words(proposal, account_of);
  const auto value = json_value_from(proposal.value).value_or(JsonValue{});
  if (proposal.kind == break_closing_type.name) return closing_in_words(value, account_of);
  if (proposal.kind == account_terms_type.name) return {terms_in_words(proposal, value, account_of)};
  const Text account = named_in(value, "account", account_of);
  if (proposal.kind == hand_match_type.name) return {{say_approval("match_by_hand", account)}};
  const Funding funding = funding_from(proposal);
  return {{say_approval("funding_of", for_people(funding.amount), account, funding.reference)},
          funding.amount};
}

InWords lost_transfers_in_words(const JsonValue& ids) {
  std::string all;
  for (const JsonValue& id : ids.below) all.append(all.empty() ? "" : ", ").append(id.text);
  return {{say_recovery("transfers_are_waived", ids.below.size(), all)}};
}

InWords setting_in_words(const Record& proposal, const Records& records) {
  const std::string& kind = proposal.kind;
  if (kind == netting_hold_type.name && proposal.removed()) return {{say_netting("end_netting_hold")}};
  if (kind == merchant_plan_type.name) return merchant_plan_in_words(proposal, records);
  if (proposal.removed()) return {{say_approval("setting_removed", kind, proposal.name)}};
  const auto value = json_value_from(proposal.value).value_or(JsonValue{});
  if (kind == netting_decision_type.name) return netting_decision_in_words(proposal);
  if (kind == lost_transfers_type.name) return lost_transfers_in_words(*value.member("ids"));
  if (kind == client_type.name)
    return {{say_approval("client_becomes", client_in_words(proposal.name, value))}};
  if (kind == key_type.name) return {{say_approval("key_for", holder_in_words(value, records))}};
  if (kind == invitation_type.name) return passkey_in_words(proposal, value, records);
  if (kind == new_merchant_type.name) return new_merchant_in_words(proposal, records);
  if (kind == identity_type.name)
    return {{say_approval("identity_for", text_of(value, "subject"), text_of(value, "issuer"),
                          holder_in_words(value, records))}};
  if (kind == mandate_type.name) return {{say_approval("mandate_for", proposal.name, daily_sums_in(value))}};
  if (kind == second_person_type.name)
    return {{say_approval("own_sum_of", proposal.name, daily_sums_in(value))}};
  InWords words{.sentences = {say_approval("setting_set", kind, proposal.name)}};
  constexpr std::size_t shown_max = 2'000;
  for (const JsonValue& field : value.below) {
    const auto text = plain_text_of(field);
    words.sentences.push_back(text.size() <= shown_max
                                  ? verbatim(field.name + ": " + text)
                                  : say_approval("field_too_long", field.name, field.below.size()));
  }
  if (const JsonValue* bands = kind == fee_schedule_type.name ? value.member("bands") : nullptr)
    if (const auto last = text_of(bands->below.back(), "up_to"); !last.empty())
      words.sentences.push_back(say_merchant("larger_amounts_are_free", last));
  if (proposal.valid_from > proposal.at)
    words.sentences.push_back(say_approval("from_day", rfc3339(proposal.valid_from).substr(0, 10)));
  return words;
}
}  // namespace settled
