#include "tests/sim/sim_statements.hpp"

#include "domain/records/decisions.hpp"
#include "domain/settlements/postings.hpp"
#include "security/digest.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace settled::tests {

SimStatements::SimStatements(VirtualActors& world, SimProcess& process, std::shared_ptr<MemoryBooks> books)
    : world_(world), process_(process), books_(std::move(books)) {
  for (const auto& [id, account] : books_->accounts) {
    if (account.is_default) nostro_ = id;
    if (account.kind == AccountKind::vostro) vostro_ = id;
  }
  for (std::int64_t line = 1; line <= 2; ++line)
    credits_.push_back(
        {line, world_.chance().between(1, 300), vostro_, "VIR-" + std::to_string(line), "A payer"});
  process_.kill();
  books_->records.push_back({.kind = "reconciliation_rule",
                             .name = nostro_.text(),
                             .version = 1,
                             .value = R"({"fund_max":"300"})",
                             .valid_from = 1});
  process_.start();
  compare();
}

void SimStatements::compare() {
  auto& chance = world_.chance();
  world_.after(std::chrono::milliseconds(chance.between(100, 20'000)), [this] { compare(); });
  if (!process_.runs()) return;
  const auto& at_bank = process_.settings().bank->records();
  for (const auto& [id, row] : books_->settlements) {
    const Settlement& s = row.settlement;
    const auto paid = at_bank.find(s.reference);
    // The request is old when it arrives, so the payment may have ended by then.
    if (s.status != Status::CONFIRMING || paid == at_bank.end() || paid->second.executions == 0) continue;
    for (const Posting& posting : postings(s))
      if (books_->accounts.at(posting.account).kind == AccountKind::nostro)
        caf::anon_send(process_.intake(), ProveByStatement{posting.account, {{id, posting.amount, 0, {}}}});
  }
  if (!all_funded() || chance.per_mille(100))
    caf::anon_send(process_.ledger(), FundByStatement{nostro_, credits_});
  book_stray_credit();
}

void SimStatements::book_stray_credit() {
  constexpr const char* reference = "STRAY-1";
  const auto open = std::ranges::find(books_->breaks, reference,
                                      [](const auto& one) { return one.second.row.subject.reference; });
  if (open == books_->breaks.end())
    return caf::anon_send(
        process_.ledger(),
        ReportDifferences{
            nostro_, {}, {{difference::unknown_to_us, {ItemName::Of::line, 3}, 40, vostro_, {}, reference}}});
  if (!stray_) {
    stray_ = open->first;
    auto& statements = books_->statements;
    const auto doubt = world_.chance().below(4);
    if (doubt == 1) statements.of_breaks[stray_].was_booked_by_hand = true;
    if (doubt == 2) statements.of_breaks[stray_].sent_again = {stray_.uuid};
    if (doubt == 3) statements.of_credits[stray_].undone_by = stray_;
    must_not_be_booked_ = doubt != 0;
  }
  if (!open->second.open) return;
  Records records;
  for (const Record& version : books_->records) records.add(version);
  if (const Record* asked = records.proposed(break_closing_type.name, stray_.text()))
    caf::anon_send(process_.ledger(), DecideRecord{Caller::a_person("kofi"), asked->kind, asked->name, true,
                                                   sha256(shown_text(*asked, records)), ""});
  else
    caf::anon_send(process_.ledger(),
                   CloseBreak{Caller::a_person("awa"), stray_, "it is theirs", vostro_.text()});
}

std::size_t SimStatements::fundings() const {
  return static_cast<std::size_t>(
      std::count_if(books_->fundings.begin(), books_->fundings.end(),
                    [](const auto& one) { return one.second.reference.starts_with("VIR-"); }));
}

std::string SimStatements::wrong_at_the_end() const {
  if (must_not_be_booked_ && !books_->breaks.at(stray_).open)
    return "a credit was booked against its evidence";
  return fundings() == credits_.size()
             ? ""
             : "the credits of a statement have made " + std::to_string(fundings()) + " fundings";
}

}  // namespace settled::tests
