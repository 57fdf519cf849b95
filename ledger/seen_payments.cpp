#include "ledger/seen_payments.hpp"

#include "domain/bulk/bulk.hpp"
#include "domain/records/json_fields.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/tries.hpp"
#include "ledger/state/ledger_batch.hpp"
#include "security/digest.hpp"

#include <charconv>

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
  const bool leaves = s.status == Status::EXECUTING && before != Status::EXECUTING;
  return leaves && s.order.job && !s.order.parent ? std::optional(SeenAs::row) : std::nullopt;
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
  return mark_of_row(order.payee.id ? order.payee.id.text() : order.payee.phone.text(),
                     {whole_amount(order), order.amount.currency});
}

bool was_paid_inside(const Settlement& s) {
  if (s.status != Status::COMPLETED) return false;
  return stays_inside(s.order) || (s.order.flow == Flow::between_banks && s.attempts == 0 &&
                                   (s.locked_at == s.finalized_at || s.connector == netting_connector));
}

SeenPayment as_seen(SeenAs kind, const Settlement& s, std::string key) {
  SeenPayment seen{.kind = kind,
                   .id = s.id,
                   .at = kind == SeenAs::row ? s.last_sent_at : s.finalized_at,
                   .job = s.order.parent ? BulkId{} : s.order.job,
                   .reference = s.reference,
                   .client = s.caller,
                   .key = std::move(key),
                   .name = s.order.obligation_id,
                   .debit = s.debit_account,
                   .credit = s.credit_account,
                   .payer = masked_side(s.order.payer),
                   .payee = masked_side(s.order.payee),
                   .amount = {whole_amount(s.order), s.order.amount.currency}};
  if (!seen.job) return seen;
  const auto cells = json_value_from(s.order.metadata).value_or(JsonValue{});
  const auto row = text_of(cells, "bulk_row");
  std::from_chars(row.data(), row.data() + row.size(), seen.row);
  seen.name = text_of(cells, "reference");
  seen.mark = mark_of_row(s.order);
  return seen;
}

std::vector<SeenPayment> payments_to_keep(const LedgerBatch& batch) {
  std::vector<SeenPayment> all;
  for (const OpenedRow& row : batch.opened) {
    const Settlement& s = row.settlement;
    if (const auto kind = seen_as(s, Status::PENDING))
      all.push_back(as_seen(*kind, s, row.idempotency_key));
    else if (holds_nothing(s.status) && (stays_inside(s.order) || s.order.flow == Flow::between_banks))
      all.push_back({.kind = SeenAs::ordered,
                     .at = s.created_at,
                     .reference = s.reference,
                     .key = row.idempotency_key});
  }
  for (const ChangedRow& row : batch.changed)
    if (const auto kind = seen_as(row.settlement, row.from)) all.push_back(as_seen(*kind, row.settlement));
  const auto approval = event_kind(BulkStep::approve);
  for (const EventRow& event : batch.events)
    if (event.kind == approval) all.push_back(approved_file(event));
  return all;
}

}  // namespace settled
