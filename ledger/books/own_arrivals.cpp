// The second booking of an own transfer, and the break of one that does not get it.
#include "domain/books/own_account.hpp"
#include "domain/input.hpp"
#include "ledger/books/own_transfers.hpp"
#include "ledger/checks/account_checks.hpp"
#include "text/catalogue/accounts.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
std::string arrival_value(const OwnTransfer& transfer) {
  return JsonObject{}
      .text("account", transfer.to().text())
      .text("amount", format_for_people(transfer.committed(), transfer.settlement->order.amount.currency))
      .done();
}

OwnArrival seen_by_people(const Settlement& s) { return {s.id, 0, !needs_no_rail(s.order)}; }
}  // namespace

const std::string& OwnTransfers::reference_of(const Settlement& s, bool ours) {
  return ours || s.order.obligation_id.empty() ? s.reference : s.order.obligation_id;
}

std::optional<Refusal> OwnTransfers::cannot_arrive(const OwnTransfer& transfer) const {
  const Settlement& s = transfer.settlement;
  if (transfer.arrived_at != 0)
    return Refusal{Errc::already_resolved, input::subject, say_books("arrived_already", s.id.text())};
  if (!transfer.awaits_arrival())
    return Refusal{Errc::illegal_transition, input::subject,
                   say_books("not_on_its_way", s.id.text(), to_string(transfer.state())),
                   verbatim("in_transit")};
  const AccountRow& to = core_.accounts().at(transfer.to());
  if (to.status != AccountStatus::open)
    return Refusal{Errc::account_closed, input::subject, say_account("this_account_closed", to.id.text())};
  return too_much_for(to, s.order.amount);
}

void OwnTransfers::book_arrival(const OwnTransfer& transfer, const OwnArrival& shown, LedgerBatch& batch) {
  const Settlement& s = transfer.settlement;
  BookedFor cause{.as = BookedFor::As::arrival, .key = s.id.text() + " arriving", .payment = s.id};
  if (shown.line != 0)
    cause.key = cause.item.emplace(ItemName{ItemName::Of::line, shown.line}).text() + " shows " + cause.key;
  const JournalId journal =
      facts_.adjust({transfer.to(), transfer.committed()}, s.debit_account, cause, batch);
  batch.fundings.back().reference = reference_of(s, shown.has_our_reference);
  batch.own_transfer_ends.push_back({s.id, journal, batch.fundings.back().at});
  constexpr auto arrived = "the money has arrived";
  steps_.end_break(Breaks::not_arrived, s.id.uuid, std::string(runtime_client), arrived, batch);
  records_.withdraw(own_arrival_type.name, s.id.text(), arrived, settings_.clock(), core_, batch);
}

std::optional<Refusal> OwnTransfers::credit_is_booked(const OwnTransfer& transfer) const {
  for (const StrayLine& line : facts_about(transfer.settlement).strays) {
    if (!line.is_booked || !is_all_but_charges(line.amount, transfer.committed())) continue;
    // A later credit may be the sum of several transfers. People may record one after its statement.
    const bool is_later = line.found_at > transfer.settlement->created_at,
               is_alike = line.amount <= transfer.committed();
    if (is_later ? is_alike || line.account == transfer.to()
                 : is_alike && line.id && needs_no_rail(transfer.settlement->order))
      return Refusal{Errc::illegal_transition, input::subject,
                     say_books("own_line_is_booked",
                               line.id ? line.id.text() : line.account.text() + ' ' + line.reference),
                     say_books("statement_or_write_off")};
  }
  return std::nullopt;
}

bool OwnTransfers::undo_arrival(const FalseArrival& arrival, LedgerBatch& batch) {
  const AccountRow& to = core_.accounts().at(arrival.account);
  if (to.status != AccountStatus::open || available(to) < arrival.amount) return false;
  BookedFor cause{.as = BookedFor::As::false_arrival,
                  .key = arrival.transfer.text() + " has not arrived",
                  .payment = arrival.transfer};
  if (arrival.entry != 0)
    cause.key = cause.item.emplace(ItemName{ItemName::Of::entry, arrival.entry}).text() + ' ' + cause.key;
  facts_.adjust({to.id, -arrival.amount}, core_.house_account(AccountKind::own_transit, to.currency).value(),
                cause, batch);
  return true;
}

RecordsFound OwnTransfers::confirm_arrival(const ConfirmArrival& request, const OwnTransfer& transfer,
                                           LedgerBatch& batch) {
  if (auto refusal = credit_is_booked(transfer)) return {{}, {std::move(*refusal)}};
  if (settings_.two_people &&
      (breaks_.find(Breaks::not_arrived, request.transfer) || breaks_.has_unbooked_credit(transfer.to())))
    return records_.change({.caller = request.caller,
                            .kind = std::string(own_arrival_type.name),
                            .name = request.transfer.text(),
                            .value = arrival_value(transfer),
                            .reason = request.reason},
                           settings_.clock(), core_, batch);

  // From here on it cannot fail.
  core_.event(batch, settings_.clock(), "account.arrival_confirmed", transfer.to().uuid,
              JsonObject{}.text("transfer", request.transfer.text()).text("reason", request.reason).done());
  book_arrival(transfer, seen_by_people(transfer.settlement), batch);
  return {};
}

RecordsFound OwnTransfers::approve_arrival(const DecideRecord& request, const OwnTransfer& transfer,
                                           LedgerBatch& batch) {
  if (records_.records().proposed(request.kind, request.name)->value != arrival_value(transfer))
    return {{}, {{Errc::digest_mismatch, input::digest, say_decision("changed_since")}}};
  if (auto refusal = credit_is_booked(transfer)) return {{}, {std::move(*refusal)}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) book_arrival(transfer, seen_by_people(transfer.settlement), batch);
  return decided;
}

void OwnTransfers::follow(std::span<const OwnTransfer> under_way, LedgerBatch& batch) {
  const Micros now = settings_.clock();
  auto over = breaks_.subjects_of(Breaks::not_arrived);
  for (const OwnTransfer& transfer : under_way) {
    const Settlement& s = transfer.settlement;
    std::erase(over, s.id.uuid);
    const Currency currency = s.order.amount.currency;
    // A business day has passed when the time of day at which the transfer left has come again.
    const Date today = utc_day_of(now - s.finalized_at % one_day);
    const auto works = [&](Date day) { return settings_.is_business_day(records_.records(), currency, day); };
    if (!transfer.awaits_arrival() ||
        utc_day_of(s.finalized_at) >=
            first_day_in_transit(today, transit_days(records_.records(), currency, now), works))
      continue;
    BreakSubject subject = subject_of(s);
    subject.amount.minor = transfer.committed();
    breaks_.open({settings_.ids()}, Breaks::not_arrived, std::move(subject),
                 "the own transfer " + s.id.text() + " left on " + to_string(utc_day_of(s.finalized_at)) +
                     ", and has not reached " + transfer.to().text() +
                     ". Import that account's statement, or ask the bank.",
                 now, core_, batch);
  }
  for (const Uuid& transfer : over)
    steps_.end_break(Breaks::not_arrived, transfer, std::string(runtime_client), "the money has come back",
                     batch);
}
}  // namespace settled
