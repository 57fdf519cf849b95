#include "ledger/recovery/seen_payments.hpp"

#include "domain/bulk/bulk.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "ledger/state/ledger_batch.hpp"
#include "security/digest.hpp"
#include "text/whole_number.hpp"

#include <algorithm>

namespace settled {
namespace {
std::string masked_side(const Party& side) {
  if (side.id) return side.id.masked();
  return side.phone ? side.phone.masked() : side.bank;
}

/// `before` is its last durable state.
std::optional<SeenAs> seen_as(const Settlement& s, Status before) {
  if (before == Status::COMPLETED) return std::nullopt;
  if (was_paid_inside(s)) return SeenAs::transfer;
  if (s.status == before) return std::nullopt;
  if (s.status == Status::FAILED || s.status == Status::ROLLED_BACK) return SeenAs::unsent;
  if (s.status != Status::EXECUTING && before != Status::ROLLED_BACK) return std::nullopt;
  if (s.order.job && !gives_back(s.order)) return SeenAs::row;
  const bool spends_customers_money =
      !collects(s.order) && !comes_unasked(s.order) && !out_of_transit(s.order) && !is_own_transfer(s.order);
  return spends_customers_money ? std::optional(SeenAs::sent) : std::nullopt;
}

void add_obligations(const NettingRow& netting, std::vector<SeenPayment>& all) {
  if (netting.is_run || netting.by_window) return;  // the first books nothing, and the second has orders
  for (const Obligation& one : netting.obligations)
    all.push_back({.kind = SeenAs::netted,
                   .id = {netting.id.uuid},
                   .at = netting.at,
                   .reference = one.from + ' ' + one.id,
                   .client = netting.caller,
                   .name = one.id,
                   .payer = one.from,
                   .payee = one.to,
                   .amount = one.amount});
}

SeenPayment approved_file(const EventRow& event) {
  const auto said = json_value_from(event.payload).value_or(JsonValue{});
  return {.kind = SeenAs::file,
          .at = event.at,
          .job = BulkId::from(text_of(said, "job")).value_or(BulkId{}),
          .mark = text_of(said, "digest"),
          .reference = text_of(said, "job")};
}
}  // namespace

std::string mark_of_row(std::string_view payee, const Money& amount) {
  constexpr std::size_t digits = 16;
  const auto said =
      std::string(payee) + ' ' + std::to_string(amount.minor) + ' ' + std::string(amount.currency.code());
  return hex_of(sha256(said)).substr(0, digits);
}

std::string mark_of_row(const SettlementOrder& order) {
  return mark_of_row(order.payee.id ? order.payee.id.text() : order.payee.phone.text(), order.amount);
}

bool was_paid_inside(const Settlement& s) {
  if (s.status != Status::COMPLETED) return false;
  return stays_inside(s.order) || (s.order.flow == Flow::between_banks && s.attempts == 0 &&
                                   (s.locked_at == s.finalized_at || s.connector == netting_connector));
}

SeenPayment as_seen(SeenAs kind, const Settlement& s, std::string key) {
  SeenPayment seen{.kind = kind,
                   .id = s.id,
                   .at = std::max(s.last_sent_at, s.finalized_at),
                   .job = gives_back(s.order) ? BulkId{} : s.order.job,
                   .reference = s.reference,
                   .connector = kind == SeenAs::row || kind == SeenAs::sent ? s.connector : "",
                   .client = s.caller,
                   .key = std::move(key),
                   .name = gives_back(s.order) ? s.order.parent.text() : s.order.obligation_id,
                   .debit = s.debit_account,
                   .credit = s.credit_account,
                   .payer = masked_side(s.order.payer),
                   .payee = masked_side(s.order.payee),
                   .amount = s.order.amount};
  if (seen.job || (is_transfer(s.order) && !seen.name.empty())) seen.mark = mark_of_row(s.order);
  if (!seen.job) return seen;
  const auto cells = json_value_from(s.order.metadata).value_or(JsonValue{});
  seen.row = whole_number_in<std::int64_t>(text_of(cells, "bulk_row")).value_or(0);
  seen.name = text_of(cells, "reference");
  return seen;
}

std::vector<SeenPayment> payments_to_keep(const LedgerBatch& batch) {
  std::vector<SeenPayment> all;
  all.reserve(batch.opened.size() + batch.changed.size());
  for (const OpenedRow& row : batch.opened) {
    const Settlement& s = row.settlement;
    if (const auto kind = seen_as(s, Status::PENDING); kind && kind != SeenAs::unsent)
      all.push_back(as_seen(*kind, s, row.idempotency_key));
    else if (holds_nothing(s.status) && (stays_inside(s.order) || s.order.flow == Flow::between_banks))
      all.push_back({.kind = SeenAs::ordered,
                     .at = s.created_at,
                     .reference = s.reference,
                     .key = row.idempotency_key});
  }
  for (const ChangedRow& row : batch.changed)
    if (const auto kind = seen_as(row.settlement, row.from)) all.push_back(as_seen(*kind, row.settlement));
  for (const NettingRow& netting : batch.nettings) add_obligations(netting, all);
  const auto approval = event_kind(BulkStep::approve);
  for (const EventRow& event : batch.events)
    if (event.kind == approval) all.push_back(approved_file(event));
  return all;
}

}  // namespace settled
