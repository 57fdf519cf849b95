#include "ledger/state/breaks.hpp"

#include "domain/books/own_transfer.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>

namespace settled {

Refusal Breaks::not_open(BreakId id) {
  return {Errc::already_resolved, input::subject, say_decision("no_open_break", id.text()),
          say_decision("a_break")};
}

Breaks::Open::const_iterator Breaks::place_of(BreakId id) const {
  const auto key = keys_.find(id);
  return key == keys_.end() ? open_.end() : open_.find(key->second);
}

bool Breaks::keep(const OpenBreak& one) {
  const auto [at, added] = open_.emplace(std::pair{one.kind, one.subject.id}, one);
  if (added) keys_.emplace(one.id, at->first);
  return added;
}

std::vector<Uuid> Breaks::subjects_of(const char* kind) const {
  std::vector<Uuid> subjects;
  for (auto at = open_.lower_bound({kind, Uuid{}}); at != open_.end() && at->first.first == kind; ++at)
    subjects.push_back(at->first.second);
  return subjects;
}

std::vector<Uuid> Breaks::subjects_with(const char* kind, SettlementId settlement) const {
  std::vector<Uuid> subjects;
  for (auto at = open_.lower_bound({kind, Uuid{}}); at != open_.end() && at->first.first == kind; ++at)
    if (at->second.subject.settlement() == settlement) subjects.push_back(at->first.second);
  return subjects;
}

SettlementId Breaks::disputed_sale(AccountId wallet, Micros since) const {
  constexpr auto kind = difference::returned;
  for (auto at = open_.lower_bound({kind, Uuid{}}); at != open_.end() && at->first.first == kind; ++at) {
    const auto& line = at->second.subject.difference;
    if (line.book_to == wallet && line.posting < 0 && line.payment && time_of_id(at->second.id.uuid) >= since)
      return line.payment;
  }
  return {};
}

const BreakId* Breaks::find(const char* kind, const Uuid& subject) const {
  const auto at = open_.find({kind, subject});
  return at == open_.end() ? nullptr : &at->second.id;
}

std::optional<OpenBreak> Breaks::find(BreakId id) const {
  const auto at = place_of(id);
  return at == open_.end() ? std::nullopt : std::optional(at->second);
}

std::size_t Breaks::count(std::string_view kind) const {
  return static_cast<std::size_t>(
      std::count_if(open_.begin(), open_.end(), [&](const auto& one) { return one.second.kind == kind; }));
}

bool Breaks::has_conflict(const std::string& participant, const std::string& reference) const {
  return std::any_of(open_.begin(), open_.end(), [&](const auto& one) {
    const OpenBreak& b = one.second;
    return b.kind == notice_conflict && b.subject.bank == participant && b.subject.reference == reference;
  });
}

bool Breaks::has_unbooked_credit(AccountId account, std::optional<std::int64_t> amount) const {
  return std::ranges::any_of(open_, [&](const auto& one) {
    const auto& difference = one.second.subject.difference;
    return difference.account == account && difference.posting > 0 &&
           (!amount || (difference.posting <= amount && is_all_but_charges(difference.posting, *amount)));
  });
}

std::vector<std::int64_t> Breaks::unbooked_debits(AccountId account) const {
  std::vector<std::int64_t> debits;
  for (const auto& [key, one] : open_)
    if (const auto& difference = one.subject.difference;
        difference.account == account && difference.posting < 0)
      debits.push_back(-difference.posting);
  return debits;
}

void Breaks::open(BreakId id, std::string kind, BreakSubject subject, std::string detail, Micros at,
                  LedgerCore& core, LedgerBatch& batch) {
  if (!keep({id, kind, subject})) return;
  core.event(batch, at, "break.opened", subject.id,
             JsonObject{}.text("break", id.text()).text("kind", kind).text("detail", detail).done());
  batch.breaks.emplace_back(OpenBreakRow{id, std::move(kind), std::move(subject), std::move(detail), at});
}

void Breaks::close(BreakId id, const std::string& by, const std::string& reason, Micros at, LedgerCore& core,
                   LedgerBatch& batch) {
  const auto place = place_of(id);
  ensure(place != open_.end(), "a break that is closed was open");
  core.event(batch, at, "break.closed", place->first.second,
             JsonObject{}.text("break", id.text()).text("by", by).text("reason", reason).done());
  batch.breaks.emplace_back(ClosedBreakRow{id, by, reason, at});
  open_.erase(place);
  keys_.erase(id);
}

void Breaks::note(BreakId id, const std::string& by, const std::string& text, Micros at, LedgerCore& core,
                  LedgerBatch& batch) const {
  const auto place = place_of(id);
  ensure(place != open_.end(), "a break with a note is open");
  core.event(batch, at, "break.noted", place->first.second,
             JsonObject{}.text("break", id.text()).text("by", by).text("text", text).done());
}
}  // namespace settled
