#include "ledger/operations/statement_operations.hpp"

#include "domain/reconciliation/reconciliation.hpp"
#include "domain/reconciliation/reconciliation_records.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {
namespace {
/// The same for an item each time: the random half of its account, and its name.
/// A line may have a difference for each of its payments.
Uuid id_of_item(AccountId account, const ItemName& item, SettlementId payment = {}) {
  constexpr std::size_t half = 8;
  Uuid id = account.uuid;
  id.bytes[half] = static_cast<std::uint8_t>(item.of);
  for (std::size_t i = 0; i < half; ++i)
    id.bytes.at(half - 1 - i) = static_cast<std::uint8_t>(item.id >> (8 * i));
  for (std::size_t i = half + 1; i < id.bytes.size(); ++i) id.bytes.at(i) ^= payment.uuid.bytes.at(i);
  return id;
}
}  // namespace

SettlementPtr StatementOperations::prove(AccountId account, const PaidAtBank& paid, PastPayment past,
                                         LedgerBatch& batch) {
  const SettlementPtr s = past.settlement;
  const bool in_doubt = s->status == Status::CONFIRMING;
  if (!in_doubt && s->status != Status::ROLLED_BACK) return {};
  const Postings all = postings(s);
  if (std::find(all.begin(), all.end(), Posting{account, paid.posting}) == all.end()) return {};
  if (!in_doubt && set_aside(past.history.facts) < 0) return {};
  // From here on it cannot fail.
  core_.event(
      batch, settings_.clock(), "statement.shows_payment", s->id.uuid,
      JsonObject{}.text("statement", StatementFileId{paid.file}.text()).number("line", paid.line).done());
  if (in_doubt) return steps_.advance({.id = s->id, .path = {Event::confirm}}, batch).value().settlement;
  // The line is the fact. So nothing is left of an advice that the final statement lacks.
  if (can_come_back(s) && past.position(Reliance::with_lines).surplus > 0)
    break_operations_.open_late_success({settings_.ids()}, past,
                                        BreakOperations::late_success_in_words(s, s->reference), batch);
  else
    break_operations_.compare_late_answer(
        {settings_.ids()}, past, {.answer = {.outcome = Outcome::completed}},
        [](const std::string&, const std::string&) { return false; }, batch);
  return {};
}

bool StatementOperations::fund(AccountId account, const IncomingMoney& credit, LedgerBatch& batch) {
  const AccountRow &ours = core_.accounts().at(account),
                   &beneficiary = core_.accounts().at(credit.beneficiary);
  const Posting posting{account, credit.amount};
  Postings both;
  both.add(posting);
  both.add({beneficiary.id, -credit.amount});
  // The books of a restored backup may lack the funding, and what was paid with it.
  if (settings_.quarantined() ||
      !funds_by_itself(reconciliation_rule(records_.records(), account, settings_.clock()),
                       {credit.amount, ours.currency}) ||
      ours.status != AccountStatus::open || beneficiary.status != AccountStatus::open ||
      beneficiary.currency != ours.currency ||
      break_operations_.barred(posting, beneficiary.id, credit.payer) || funds_.cannot_post(both))
    return false;
  // From here on it cannot fail.
  const ItemName line{ItemName::Of::line, credit.line};
  break_operations_.post_funding(posting, beneficiary.id,
                                 {BookedFor::As::rule, line.text() + " by rule", line}, credit.reference,
                                 day_text(credit.day), batch);
  steps_.end_break(difference::unknown_to_us, id_of_item(account, line), std::string(runtime_client),
                   "it has funded its account, by rule", batch);
  return true;
}

bool StatementOperations::reverse(const ReversedSale& reversal, PastPayment sale, LedgerBatch& batch) {
  const SettlementPtr s = sale.settlement;
  const ItemName line{ItemName::Of::line, reversal.line};
  const auto amount = std::min(reversal.amount, refundable(s));
  // The books of a restored backup may lack a refund.
  if (amount <= 0 || settings_.recovering() || !comes_to_a_wallet(s->order) ||
      std::ranges::count(sale.history.facts, line.text(), &PaymentFact::bank_id) > 0 ||
      reversals_.cannot_charge(s, amount))
    return false;
  // From here on it cannot fail.
  reversals_.charge(sale, amount, {.key = line.text() + " reverses", .item = line, .payment = s->id}, batch);
  steps_.end_break(difference::returned, id_of_item(s->debit_account, line, s->id),
                   std::string(runtime_client), "the reversal was booked", batch);
  return true;
}

BookedFor StatementOperations::booking_of(const UnbookedFees& fees) {
  return {BookedFor::As::agreed_fees, fees.name().text() + ", booking " + std::to_string(fees.bookings + 1),
          fees.name()};
}

bool StatementOperations::book_fees(AccountId account, const UnbookedFees& fees, LedgerBatch& batch) {
  const Posting posting{account, -fees.amount};
  Postings ours;
  ours.add(posting);
  if (core_.accounts().at(account).status != AccountStatus::open || funds_.cannot_post(ours)) return false;
  // From here on it cannot fail.
  const AccountId cost = core_.own_account(AccountKind::cost, core_.accounts().at(account).currency,
                                           settings_.ids, settings_.clock(), batch);
  facts_.adjust(posting, cost, booking_of(fees), batch);
  steps_.end_break(difference::bank_charge, id_of_item(account, fees.name()), std::string(runtime_client),
                   "the agreed fees were booked", batch);
  return true;
}

BreakSubject StatementOperations::subject_of(AccountId account, const StatementBreak& found) const {
  const AccountRow& ours = core_.accounts().at(account);
  const Posting posting{account, found.posting};
  BreakSubject subject{.kind = BreakSubject::Kind::statement,
                       .id = id_of_item(account, found.item, found.payment),
                       .bank = ours.bank(),
                       .reference = found.reference,
                       .amount = {size_of(posting), ours.currency},
                       .difference = {.account = account,
                                      .item = found.item,
                                      .posting = found.posting,
                                      .book_to = found.book_to,
                                      .booking = facts_.in_words(posting, found.book_to),
                                      .payment = found.payment}};
  if (found.compensates)
    subject.difference.booking = "compensate " + found.payment.text() + ": its entries are reversed";
  if (settings_.two_people && Breaks::has_no_bearer(subject)) subject.difference.booking.clear();
  return subject;
}

Count StatementOperations::report(const ReportDifferences& request, LedgerBatch& batch) {
  // There is nothing to check. From here on it cannot fail.
  for (const BreakId id : request.gone)
    if (const auto open = breaks_.find(id))
      steps_.end_break(
          open->kind.c_str(), open->subject.id, request.by.empty() ? std::string(runtime_client) : request.by,
          request.reason.empty() ? "the statements show this difference no more" : request.reason, batch);
  const auto before = breaks_.size();
  for (StatementBreak found : request.found) {
    if (found.is_cost)
      found.book_to = core_.own_account(AccountKind::cost, core_.accounts().at(request.account).currency,
                                        settings_.ids, settings_.clock(), batch);
    breaks_.open({settings_.ids()}, found.kind, subject_of(request.account, found), found.detail,
                 settings_.clock(), core_, batch);
  }
  return {static_cast<std::int64_t>(breaks_.size() - before)};
}
}  // namespace settled
