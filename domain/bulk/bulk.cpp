#include "domain/bulk/bulk.hpp"

#include "domain/account.hpp"
#include "domain/payouts/beneficiary.hpp"
#include "domain/wallets/providers.hpp"
#include "text/catalogue/files.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"

#include <algorithm>

namespace settled {
namespace {
constexpr std::array<std::string_view, 9> bulk_states{"CHECKING", "DRAFT",  "CHECKED", "REFUSED", "APPROVED",
                                                      "RUNNING",  "PAUSED", "STOPPED", "DONE"};
static_assert(bulk_states.size() == static_cast<std::size_t>(BulkState::DONE) + 1);
constexpr std::array<std::string_view, 3> policies{"continue", "stop_on_error", "all_or_nothing"};
constexpr std::array<std::string_view, 6> item_states{"REJECTED", "VALIDATED", "SUBMITTED",
                                                      "UNKNOWN",  "COMPLETED", "FAILED"};
static_assert(item_states.size() == static_cast<std::size_t>(BulkItemStatus::FAILED) + 1);

void put(std::uint8_t* place, std::uint64_t number) {
  for (int i = 7; i >= 0; --i, number >>= 8) place[i] = static_cast<std::uint8_t>(number);
}
}  // namespace

std::string_view to_string(BulkState state) { return bulk_states.at(static_cast<std::size_t>(state)); }
std::optional<BulkState> bulk_state_from(std::string_view text) {
  return named<BulkState>(bulk_states, text);
}
std::string_view to_string(BulkPolicy policy) { return policies.at(static_cast<std::size_t>(policy)); }
std::optional<BulkPolicy> bulk_policy_from(std::string_view text) {
  return named<BulkPolicy>(policies, text);
}
std::string_view to_string(BulkItemStatus status) { return item_states.at(static_cast<std::size_t>(status)); }

PaymentOutcome outcome_of(const BulkJob& job, const BulkCounts& counts) {
  const bool given_up = job.state == BulkState::REFUSED || job.state == BulkState::STOPPED;
  OutcomeOfParts rows;
  rows.add(PaymentOutcome::in_doubt, counts.in_doubt > 0);
  rows.add(PaymentOutcome::pending,
           counts.open > 0 || (job.ended_at == 0 && job.state != BulkState::REFUSED));
  rows.add(PaymentOutcome::succeeded, counts.paid > 0);
  rows.add(PaymentOutcome::failed, counts.failed > 0 || job.wrong > 0 || given_up);
  return rows.get();
}

std::string_view public_status(BulkState state) {
  switch (state) {
    case BulkState::CHECKING:
    case BulkState::DRAFT:
    case BulkState::CHECKED:
      return "PENDING";
    case BulkState::APPROVED:
    case BulkState::RUNNING:
    case BulkState::PAUSED:
      return "PROCESSING";
    case BulkState::DONE:
      return "COMPLETED";
    case BulkState::REFUSED:
    case BulkState::STOPPED:
      return "FAILED";
  }
  return "";
}

std::string_view event_kind(BulkStep step) {
  constexpr std::array<std::string_view, 7> kinds{
      "bulk.approved", "", "bulk.paused", "bulk.resumed", "bulk.stopped", "bulk.finished", "bulk.submitted"};
  static_assert(kinds.size() == static_cast<std::size_t>(BulkStep::submit) + 1);
  return kinds.at(static_cast<std::size_t>(step));
}

Text note_of(const Refusal& why) {
  return why.allowed.empty() ? why.detail : say_file("cause_and_remedy", why.detail, why.allowed);
}

Caller BulkJob::uploader() const {
  Caller caller;
  caller.client = uploaded_by;
  caller.key = uploaded_with;
  return caller;
}

Money BulkJob::amount() const {
  Money all{0, currency};
  for (const BulkTotal& total : totals) all.minor = must_add(all.minor, total.amount);
  return all;
}

Money BulkJob::needed() const {
  Money all{0, currency};
  for (const BulkTotal& total : totals) all.minor = must_add(all.minor, must_add(total.amount, total.fee));
  return all;
}

BulkItemStatus item_status(const BulkRow& row, const Settlement* payment) {
  if (!payment) {
    if (row.errors.empty()) return BulkItemStatus::VALIDATED;
    return row.refused ? BulkItemStatus::FAILED : BulkItemStatus::REJECTED;
  }
  if (payment->status == Status::COMPLETED && !payment->compensated_by && !came_back_whole(*payment))
    return BulkItemStatus::COMPLETED;
  if (final_status(payment->status)) return BulkItemStatus::FAILED;
  return payment->unknown_since != 0 ? BulkItemStatus::UNKNOWN : BulkItemStatus::SUBMITTED;
}

std::string bulk_key_start(BulkId job) { return "bulk " + job.text() + ' '; }
std::string bulk_key(BulkId job, std::int64_t row) { return bulk_key_start(job) + std::to_string(row); }

Digest bulk_digest(BulkId job, const BulkRow& row) {
  Digest digest{};
  std::copy(job.uuid.bytes.begin(), job.uuid.bytes.end(), digest.begin());
  put(digest.data() + 16, row.payee_number());
  put(digest.data() + 24, static_cast<std::uint64_t>(row.amount));
  return digest;
}

SettlementOrder order_of(const BulkJob& job, const BulkRow& row) {
  ensure(row.errors.empty() && row.payee_number() != 0 && row.amount > 0,
         "only good rows of a file are sent");
  SettlementOrder order;
  order.amount = {row.amount, job.currency};
  order.purpose = row.purpose;
  order.payer.account = job.account;
  order.job = job.id;
  // With the name, so that it is compared with the blocked parties.
  JsonObject metadata;
  metadata.number("bulk_row", row.number);
  if (!row.reference.empty()) metadata.text("reference", row.reference);
  if (!row.name.empty()) metadata.text("name", row.name);
  if (!row.birth_date.empty()) metadata.text("birth_date", row.birth_date);
  order.metadata = metadata.done();
  order.payee.phone = row.payee;
  if (row.operator_code == in_house) {
    order.flow = Flow::transfer;
  } else if (row.operator_code == at_a_bank) {
    order.flow = Flow::payout_slice;
    if (const auto blank = row.bank.find(' '); blank == row.bank.npos) {
      order.payee.bank = row.bank;
    } else {
      order.payout.address = PostalAddress{.country = row.bank.substr(0, blank)}.stored();
      order.payout.clearing_number = row.bank.substr(blank + 1);
    }
    order.payee.id = row.party;
    order.payee.name = row.name;
    order.obligation_id = row.reference;
    order.method = usual_method(order);
  } else {
    order.flow = Flow::disbursement;
    order.payee.id = row.party;
    // In another scheme, the id may be another person. At another operator, the number is another wallet.
    if (row.party || !row.provider.empty()) order.payee.bank = row.operator_code;
    if (const WalletProvider* provider = provider_in(row.provider)) order.payee.provider = provider->code;
    if (row.party.type == IdType::IBAN) order.payee.name = row.name;
    order.obligation_id = row.reference;
  }
  return order;
}
}  // namespace settled
