// What the decider looks up about journal entries, own transfers and closings.
#include "domain/access/access_key.hpp"
#include "domain/input.hpp"
#include "ledger/commit/decider.hpp"
#include "text/catalogue/house/books.hpp"

namespace settled {
namespace {
/// The payment or payout whose id a person has written.
SettlementId payment_named_in(std::string_view text) {
  const auto size = SettlementId{}.text().size();
  for (; text.size() >= size; text.remove_prefix(1)) {
    if (const auto id = SettlementId::from(text.substr(0, size))) return *id;
    if (const auto id = PayoutId::from(text.substr(0, size))) return {id->uuid};
  }
  return {};
}
}  // namespace

bool Decider::own_books_are_stored() const {
  const LedgerBatch& rows = batch_.rows;
  return rows.fundings.empty() && rows.breaks.empty() && rows.compensations.empty() && rows.facts.empty();
}

std::optional<EntryFacts> Decider::facts_of(const JournalEntry& entry, const std::string& reason) {
  if (!own_books_are_stored()) return std::nullopt;
  auto item = entry.item ? facts_of(entry.item) : BreakFacts{};
  if (!item) return std::nullopt;
  EntryFacts known{std::move(*item)};
  if (entry.payment && entry.payment != known.item.payment.settlement->id) {
    if (!may_step(entry.payment)) return std::nullopt;
    if (const auto s = recorded(entry.payment)) {
      known.payment = past_of(*s);
      known.payment.unnamed_credits = store_.unnamed_credits(*s);
    }
  }
  for (const auto& line : entry.lines) {
    if (line.kind == AccountKind::suspense && !entry.item)
      known.suspense_rest = store_.suspense_rest(entry.currency);
    if (!of_a_customer(line.kind) || line.amount > 0 || known.like_refund_of ||
        known.item.payment.settlement->id)
      continue;
    const SettlementId named = payment_named_in(reason + entry.reference);
    known.like_refund_of = named ? named : store_.payment_like(line.account, -line.amount);
  }
  known.undoes_entry_without_line = entry.reverses && store_.lacks_its_line(entry.reverses);
  if (!entry.item)
    known.reference_taken = funded_before(JournalOperations::main_line(entry).account, entry.reference);
  return known;
}

std::optional<EntryProposed> Decider::propose_entry(const ProposeEntry& request) {
  if (auto refusal = revoked_meanwhile(book_.records().records(), request.caller))
    return EntryProposed{std::move(*refusal)};
  auto entry = book_.journal.completed(request.entry);
  if (!entry) return EntryProposed{std::move(entry.refusal())};
  const auto known = facts_of(*entry, request.reason);
  if (!known) return std::nullopt;
  ProposeEntry whole = request;
  whole.entry = std::move(*entry);
  return book_.journal.propose(std::move(whole), *known, batch_.rows);
}

Result<OwnTransfer> Decider::arriving(SettlementId id) {
  const auto found = id ? store_.own_transfers(id) : std::vector<OwnTransfer>();
  if (found.empty()) return Refusal{Errc::not_found, input::subject, say_books("no_own_transfer", id.text())};
  const OwnTransfer& transfer = found.front();
  if (auto refusal = book_.own.cannot_arrive(transfer)) return std::move(*refusal);
  for (const bool ours : {true, false})
    if (auto refusal = funded_before(transfer.to(), OwnTransfers::reference_of(transfer.settlement, ours)))
      return about_field(input::subject, std::move(*refusal));
  return transfer;
}

std::optional<RecordsFound> Decider::confirm_arrival(const ConfirmArrival& request) {
  if (!own_books_are_stored()) return std::nullopt;
  auto transfer = arriving(request.transfer);
  if (!transfer) return RecordsFound{{}, {std::move(transfer.refusal())}};
  return book_.own.confirm_arrival(request, *transfer, batch_.rows);
}

std::optional<Count> Decider::book_arrivals(const BookArrivals& request) {
  if (!own_books_are_stored()) return std::nullopt;
  Count booked;
  for (const OwnArrival& arrival : request.arrivals)
    if (const auto transfer = arriving(arrival.transfer)) {
      book_.own.book_arrival(*transfer, arrival, batch_.rows);
      ++booked.value;
    }
  return booked;
}

std::optional<Count> Decider::book_fees(const BookFees& request) {
  if (!own_books_are_stored()) return std::nullopt;
  Count booked;
  for (const UnbookedFees& fees : request.fees)
    if (!store_.find_funding(std::string(runtime_client), StatementOperations::booking_of(fees).key) &&
        book_.statements.book_fees(request.account, fees, batch_.rows))
      ++booked.value;
  return booked;
}

std::optional<UnderWay> Decider::follow_own_transfers(const FollowOwnTransfers&) {
  if (!own_books_are_stored()) return std::nullopt;
  UnderWay found{store_.own_transfers({})};
  book_.own.follow(found.transfers, batch_.rows);
  for (const FalseArrival& arrival : store_.false_arrivals())
    if (!book_.own.undo_arrival(arrival, batch_.rows)) found.spent.push_back(arrival);
  return found;
}

std::optional<RecordsFound> Decider::approve_in_own_books(const DecideRecord& request,
                                                          const Record& proposal) {
  if (!own_books_are_stored()) return std::nullopt;
  if (request.kind == journal_entry_type.name) {
    const JournalEntry entry = journal_entry_from(proposal);
    auto known = facts_of(entry, proposal.reason);
    if (!known) return std::nullopt;
    return book_.journal.approve(request, entry, std::move(*known), batch_.rows);
  }
  if (request.kind == own_arrival_type.name) {
    auto transfer = arriving(SettlementId::from(request.name).value());
    if (!transfer) return RecordsFound{{}, {std::move(transfer.refusal())}};
    return book_.own.approve_arrival(request, *transfer, batch_.rows);
  }
  if (request.kind == closing_type.name &&
      closing_from(proposal).figures != store_.figures_until(days_of_period(request.name).value().last))
    return RecordsFound{{},
                        {{Errc::digest_mismatch, input::digest, say_books("figures_changed", request.name),
                          say_books("ask_to_close_again")}}};
  return book_.decide_record(request, batch_.rows);
}
}  // namespace settled
