#include "ledger/books/journal_operations.hpp"

#include "domain/input.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "security/digest.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/json/json_text.hpp"

namespace settled {
namespace {
std::string name_of_entry(const ProposeEntry& request) {
  const EntryId reversed = request.entry.reverses;
  const Digest digest =
      sha256(reversed ? reversed.text() : request.caller.client + '\n' + request.idempotency_key);
  EntryId id;
  std::copy_n(digest.begin(), id.uuid.bytes.size(), id.uuid.bytes.begin());
  return id.text();
}
}  // namespace

const JournalEntry::Line& JournalOperations::main_line(const JournalEntry& entry) {
  const auto at_bank = std::ranges::find_if(entry.lines, has_statements, &JournalEntry::Line::kind);
  return at_bank == entry.lines.end() ? entry.lines.front() : *at_bank;
}

std::optional<EntryProposed> JournalOperations::asked_before(const std::string& name,
                                                             const ProposeEntry& request) const {
  const auto versions = records_.records().history(journal_entry_type.name, name);
  if (request.preview || versions.empty()) return std::nullopt;
  const Record& last = versions.back();
  if (request.entry.reverses && last.state == RecordState::in_force)
    return EntryProposed{{Errc::already_resolved, input::subject,
                          say_books("reversed_already", request.entry.reverses.text(), name)}};
  if (request.entry.reverses &&
      (last.state == RecordState::rejected || last.value != value_of(request.entry)))
    return std::nullopt;
  if (last.value != value_of(request.entry))
    return EntryProposed{
        {Errc::idempotency_mismatch, "", say_books("key_of_entry", name), say_books("new_key_for_entry")}};
  return EntryProposed{.history = records_.read({last.kind, name}).records, .replayed = true};
}

EntryProposed JournalOperations::propose(ProposeEntry request, const EntryFacts& known, LedgerBatch& batch) {
  JournalEntry& entry = request.entry;
  const auto name = name_of_entry(request);
  if (auto answer = asked_before(name, request)) return std::move(*answer);
  if (auto refusal = cannot_post(entry, known)) return {std::move(*refusal)};
  if (request.preview) {
    EntryProposed preview{.entry = entry};
    for (const auto& line : entry.lines)
      preview.accounts.push_back(line.account ? core_.accounts().whole(core_.accounts().at(line.account))
                                              : Account{.kind = line.kind, .currency = entry.currency});
    return preview;
  }
  if (!request.caller.person) return {not_a_person(request.caller)};

  // From here on it cannot fail.
  const Micros now = settings_.clock();
  for (auto& line : entry.lines)
    if (!line.account) line.account = core_.own_account(line.kind, entry.currency, settings_.ids, now, batch);
  const ChangeRecord change{.caller = request.caller,
                            .kind = std::string(journal_entry_type.name),
                            .name = name,
                            .value = value_of(entry),
                            .reason = request.reason};
  return {.history = records_.propose(change, now, core_, batch).records};
}

RecordsFound JournalOperations::approve(const DecideRecord& request, const JournalEntry& entry,
                                        EntryFacts known, LedgerBatch& batch) {
  if (auto refusal = cannot_post(entry, known)) return {{}, {std::move(*refusal)}};
  auto decided = records_.decide(request, settings_.clock(), core_, batch);
  if (decided.refusals.empty()) post(request.name, entry, known, batch);
  return decided;
}

JournalId JournalOperations::post_lines(const std::string& name, const JournalEntry& entry,
                                        LedgerBatch& batch) {
  const Micros now = settings_.clock();
  const JournalId journal{settings_.ids()};
  for (const auto& line : entry.lines) {
    core_.post(Posting{line.account, line.amount}, journal.uuid, now, batch);
    if (line.amount < 0 && !entry.payment) core_.count_turnover({line.account, line.amount}, now, batch);
    core_.event(batch, now, "account.adjusted", line.account.uuid,
                JsonObject{}
                    .text("journal", journal.text())
                    .text("amount", format_amount(std::abs(line.amount), entry.currency))
                    .text("currency", entry.currency.code())
                    .text("booking", line.amount > 0 ? "debit" : "credit")
                    .text("for", name)
                    .done());
  }
  batch.fundings.push_back({.journal = journal,
                            .caller = std::string(runtime_client),
                            .idempotency_key = "by hand " + name,
                            .account = main_line(entry).account,
                            .amount = {entry.debits(), entry.currency},
                            .at = now,
                            .reference = entry.payment ? "" : entry.reference,
                            .kind = "entry",
                            .booked_for = {BookedFor::As::by_hand}});
  return journal;
}

void JournalOperations::give_back(const std::string& name, const JournalEntry& entry, PastPayment& past,
                                  LedgerBatch& batch) {
  const auto debit = std::ranges::max(entry.lines, {}, &JournalEntry::Line::amount);
  PaymentFact given{.channel = FactChannel::people, .amount = debit.amount};
  if (!has_statements(debit.kind)) {
    given.code = advanced_by_house;
    given.journal = post_lines(name, entry, batch);
    // If the bank returns the money later, that account recovers it.
    facts_.add(past,
               {.kind = FactKind::set_aside,
                .channel = FactChannel::people,
                .amount = -debit.amount,
                .journal = given.journal,
                .account = debit.account},
               batch);
  }
  facts_.give_back(past, given, FactBook::next_correction("return", past), batch);
  facts_.end_differences(entry.payment, std::string(runtime_client), "an entry has given it back", batch);
}

void JournalOperations::post(const std::string& name, const JournalEntry& entry, EntryFacts& known,
                             LedgerBatch& batch) {
  if (entry.item)
    breaks_.clear(known.item,
                  entry.lines.at(is_suspense(entry.lines.front(), entry.currency) ? 1 : 0).account,
                  known.payment, batch);
  else if (entry.payment)
    give_back(name, entry, known.payment, batch);
  else
    post_lines(name, entry, batch);

  FundingRow& posted = batch.fundings.back();
  if (entry.value_date) posted.value_date = to_string(*entry.value_date);
  const auto day = to_string(entry.date.value_or(utc_day_of(posted.at)));
  for (const auto& line : entry.lines)
    batch.manual_lines.push_back({name, posted.journal, line.account, line.amount, day, posted.at});
}
}  // namespace settled
