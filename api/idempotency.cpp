#include "api/idempotency.hpp"

#include "domain/books/own_transfer.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/order_fields.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>

namespace settled {
namespace {
// No value can hold a line feed: texts are checked for control characters, metadata is escaped JSON.
std::string lines(std::initializer_list<std::string_view> values) {
  std::string text;
  for (const auto value : values) text.append(value).append("\n");
  return text;
}
}  // namespace

void note_as_asked(OrderIn& in, std::string_view obligation_id, std::string_view today) {
  in.asked_date = in.order.settlement_date;
  if (in.asked_date.empty()) in.order.settlement_date = today;
  if (obligation_id != in.order.obligation_id) in.asked_obligation = obligation_id;
}

bool valid_idempotency_key(std::string_view key) {
  return !key.empty() && key.size() <= 255 &&
         std::all_of(key.begin(), key.end(), [](char c) { return c > 0x20 && c < 0x7f; });
}

std::string_view unquoted_key(std::string_view key) {
  return key.size() >= 2 && key.front() == '"' && key.back() == '"' ? key.substr(1, key.size() - 2) : key;
}

std::string order_pointer(std::size_t index) { return "/orders/" + std::to_string(index); }

std::string key_in_batch(const std::string& batch_key, std::size_t index) {
  return batch_key + '/' + std::to_string(index);
}

Digest order_digest(const OrderIn& in) {
  auto text = lines({"order/1"});
  for (const OrderField& field : order_fields()) {
    auto value = field.name == "settlement_date" ? in.asked_date : compared(field, in.order);
    if (field.name == "obligation_id" && !in.asked_obligation.empty()) value = in.asked_obligation;
    if (field.shown == OrderField::Shown::always)
      text += lines({value});
    else if (!value.empty())  // no line otherwise, so that older requests keep their digests
      text += lines({field.name, value});
  }
  return sha256(text);
}

Digest payment_digest(const SettlementOrder& o, std::string_view refund_of) {
  const bool names_provider = !o.payer.provider.empty() || !o.payee.provider.empty();
  return sha256(
      lines({std::string(to_string(o.kind())) + "/1", refund_of, o.payer.phone.text() + o.payer.id.text(),
             o.payee.phone.text() + o.payee.id.text(), o.payer.bank, o.payee.bank,
             named_account(o) ? named_account(o).text() : "", std::to_string(o.amount.minor),
             o.amount.currency.code(), o.obligation_id, o.purpose, o.metadata}) +
      (names_provider ? lines({"providers", o.payer.provider, o.payee.provider}) : ""));
}

Digest own_transfer_digest(const SettlementOrder& o) {
  return sha256(lines({"own-transfer/1", to_string(o.flow), to_string(o.own.type), o.payer.account.text(),
                       o.payee.account.text(), std::to_string(o.amount.minor), o.amount.currency.code(),
                       o.obligation_id, o.purpose, to_string(o.method)}));
}

Digest payout_digest(const SettlementOrder& o) {
  const auto address = PostalAddress::from(o.payout.address);
  return sha256(
      lines({"bank-payout/1", o.payer.account.text(), o.payee.name, o.payee.id.text(), o.payee.bank,
             o.payout.clearing_number, address.street, address.postcode, address.town, address.country,
             std::to_string(o.amount.minor), o.amount.currency.code(), o.obligation_id, o.purpose,
             to_string(o.method), to_string(o.priority), o.settlement_date, o.metadata}) +
      (o.allow_repeat ? lines({"again"}) : ""));
}

Digest transfer_digest(const SettlementOrder& o, std::string_view key) {
  auto text = lines({std::string(to_string(o.kind())) + "/1", o.parent ? o.parent.text() : "",
                     bank_field(o, o.payer), bank_field(o, o.payee), std::to_string(o.amount.minor),
                     o.amount.currency.code(), o.purpose, o.metadata});
  if (!o.obligation_id.empty() && o.obligation_id != key) text += lines({o.obligation_id});
  return sha256(text);
}

Digest funding_digest(AccountId account, const FundingIn& in) {
  auto text =
      lines({"funding/1", account.text(), std::to_string(in.amount.minor), in.amount.currency.code()});
  // No line for what was not given, so that older requests keep their digests.
  if (!in.reference.empty()) text += lines({"reference", in.reference});
  if (!in.value_date.empty()) text += lines({"value_date", in.value_date});
  return sha256(text);
}

Digest netting_digest(const std::vector<Obligation>& obligations) {
  auto text = lines({"netting/1"});
  for (const Obligation& o : obligations)
    text += lines({o.id, o.from, o.to, std::to_string(o.amount.minor), o.amount.currency.code()});
  return sha256(text);
}

Digest netting_digest(const NettingWindow& window) {
  auto text = lines({"netting-window/1", window.currency.code(), window.value_date,
                     window.one_method ? to_string(window.method) : std::string_view()});
  auto banks = window.banks;
  std::sort(banks.begin(), banks.end());
  for (const auto& bank : banks) text += lines({bank});
  return sha256(text);
}
}  // namespace settled
