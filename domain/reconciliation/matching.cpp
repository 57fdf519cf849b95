#include "domain/reconciliation/matcher.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <limits>

namespace settled {
namespace {
constexpr std::array<std::string_view, 16> match_reasons{
    "reference",  "amount_and_party", "amount",     "file_total", "party_total", "day_total",
    "some_total", "reversed",         "given_back", "booked",     "opening",     "hub",
    "by_hand",    "unexplained",      "fees",       "netting"};
constexpr std::array<std::string_view, 5> item_kinds{"line", "entry", "opening", "gap", "fees"};

/// An entry from before the first statement may be on it. If it is not, its opening balance includes it.
/// Returns the sum of those that were not on it.
Matcher::Sum match_earlier_entries(Matcher& m) {
  constexpr std::size_t entries_max = 10'000;
  const bool had_their_time = m.in.last_day >= m.in.first_day + m.in.tolerance_days;
  Matcher::Sum all = 0;
  Matcher::List earlier;
  const auto end_match = [&] {
    if (had_their_time && !earlier.empty()) m.match(MatchReason::opening, {}, earlier);
    earlier.clear();
  };
  for (std::uint32_t entry = 0; entry < m.entries.size(); ++entry) {
    if (m.entries[entry].day >= m.in.first_day || m.out.entries[entry] == ItemStanding::matched) continue;
    all += m.entries[entry].amount;
    if (!m.entries.alone(entry) || m.entries[entry].taken_back) continue;
    earlier.push_back(entry);
    if (earlier.size() == entries_max) end_match();
  }
  end_match();
  return all;
}

/// A line of the right reading stands for a funding of the wrong one if it would fund the same account alike.
/// The funding's day is that of the import, so it says nothing.
void match_fundings_taken_back(Matcher& m) {
  std::multimap<std::pair<AccountId, std::int64_t>, std::uint32_t> waiting;
  for (const auto& [id, owner] : m.in.owners_of_entries)
    if (const auto entry = m.entries.place_of(id); entry && m.entries.alone(*entry))
      waiting.emplace(std::pair(owner, m.entries[*entry].amount), *entry);
  for (const auto& [id, owner] : m.in.owners_of_lines) {
    const auto line = m.lines.place_of(id);
    if (!line || !m.lines.alone(*line)) continue;
    const auto found = waiting.find({owner, m.lines[*line].amount});
    if (found != waiting.end() && m.match(MatchReason::amount_and_party, only(*line), only(found->second)))
      waiting.erase(found);
  }
}

/// The money that an account had when its books began is recorded by one funding, or by the first few.
void match_opening(Matcher& m) {
  const auto earlier = match_earlier_entries(m);
  if (!m.in.opening_gap) return;
  const auto gap = *m.in.opening_gap - earlier;
  m.out.opening_difference = static_cast<std::int64_t>(gap);
  if (gap == 0) return;
  Matcher::List fundings;
  Matcher::Sum funded = 0;
  for (std::uint32_t entry = 0; entry < m.entries.size() && funded != gap; ++entry) {
    if (!m.entries[entry].funding || !m.entries.alone(entry) || m.entries[entry].day < m.in.first_day ||
        !m.allowed({}, only(entry)))
      continue;
    if (m.entries[entry].amount == gap) {
      fundings.clear();
      funded = 0;
    }
    fundings.push_back(entry);
    funded += m.entries[entry].amount;
  }
  if (funded != gap) return;
  for (const std::uint32_t entry : fundings) m.match(MatchReason::opening, {}, only(entry));
  m.out.opening_difference = 0;
}
}  // namespace

std::string_view to_string(MatchReason reason) { return match_reasons.at(static_cast<std::size_t>(reason)); }
std::optional<MatchReason> match_reason_from(std::string_view text) {
  return named<MatchReason>(match_reasons, text);
}

std::string_view ItemName::kind() const { return item_kinds.at(static_cast<std::size_t>(of)); }
std::string ItemName::text() const { return std::string(kind()) + ' ' + std::to_string(id); }

std::optional<ItemName> ItemName::from(std::string_view kind, std::int64_t id) {
  const auto of = named<Of>(item_kinds, kind);
  return of ? std::optional(ItemName{*of, id}) : std::nullopt;
}

void ItemGroups::add(MatchReason reason, Places lines, Places entries) {
  heads_.push_back({reason, static_cast<std::uint32_t>(places_.size()),
                    static_cast<std::uint32_t>(lines.size()), static_cast<std::uint32_t>(entries.size())});
  places_.insert(places_.end(), lines.begin(), lines.end());
  places_.insert(places_.end(), entries.begin(), entries.end());
}

ItemGroups::Group ItemGroups::operator[](std::size_t n) const {
  const Head& head = heads_[n];
  return {head.reason, Places(places_).subspan(head.first, head.lines),
          Places(places_).subspan(head.first + head.lines, head.entries)};
}

void Matcher::Side::mark(Places places, ItemStanding standing) const {
  for (const std::uint32_t place : places) standings[place] = standing;
}

Matcher::Sum Matcher::Side::sum(Places places) const {
  Sum all = 0;
  for (const std::uint32_t place : places) all += items[place].amount;
  return all;
}

std::optional<std::uint32_t> Matcher::Side::place_of(std::int64_t id) const {
  const auto at =
      std::partition_point(items.begin(), items.end(), [id](const OpenItem& item) { return item.id < id; });
  if (at == items.end() || at->id != id) return std::nullopt;
  return static_cast<std::uint32_t>(at - items.begin());
}

Matcher::Matcher(const MatchInput& input) : in(input) {
  out.lines.resize(in.lines.items.size());
  out.entries.resize(in.entries.items.size());
}

bool Matcher::awaits_evidence(Places of_lines, Places of_entries) const {
  return std::ranges::any_of(of_entries, [this](auto place) { return entries[place].lacks_line; }) &&
         std::ranges::any_of(of_lines, [this](auto place) { return !lines[place].evidence; });
}

bool Matcher::rests_on_upload(Places of_lines, Places of_entries) const {
  const auto any = [](const Side& side, Places places, bool OpenItem::*is, bool value = true) {
    return std::ranges::any_of(places, [&](auto place) { return side[place].*is == value; });
  };
  if (!in.distrusts_uploads || !any(lines, of_lines, &OpenItem::evidence, false)) return false;
  const auto is_far_later = [&](std::uint32_t line) {
    return !lines[line].evidence && std::ranges::any_of(of_entries, [&](auto entry) {
      return lines[line].day > entries[entry].day + in.due_days + in.tolerance_days;
    });
  };
  return any(entries, of_entries, &OpenItem::has_break) || std::ranges::any_of(of_lines, is_far_later) ||
         (of_lines.size() > 1 && (of_entries.empty() || any(lines, of_lines, &OpenItem::has_break) ||
                                  any(lines, of_lines, &OpenItem::evidence)));
}

void Matcher::let_uploads_wait(Places of_lines) const {
  for (const std::uint32_t line : of_lines)
    if (!lines[line].evidence && !lines[line].has_break) lines.mark(only(line), ItemStanding::suggested);
}

bool Matcher::has_other_owner(std::uint32_t line, std::uint32_t entry) const {
  const auto owner = [](const std::map<std::int64_t, AccountId>& owners, const OpenItem& item) {
    const auto found = owners.find(item.id);
    return found == owners.end() ? AccountId{} : found->second;
  };
  return entries[entry].taken_back &&
         owner(in.owners_of_entries, entries[entry]) != owner(in.owners_of_lines, lines[line]);
}

bool Matcher::allowed(Places of_lines, Places of_entries) const {
  if (awaits_evidence(of_lines, of_entries) || rests_on_upload(of_lines, of_entries)) return false;
  // A sale and its reversal do not cancel one another while the sale may still be booked.
  if (of_entries.empty() &&
      std::ranges::any_of(of_lines, [this](auto line) { return lines[line].of_open_sale; }))
    return false;
  for (const std::uint32_t entry : of_entries)
    if (entries[entry].taken_back &&
        std::ranges::any_of(of_lines, [&](auto line) { return has_other_owner(line, entry); }))
      return false;
  if (in.barred.empty()) return true;
  const auto first = [](const Side& side, Places places) {
    return places.empty() ? 0 : side[*std::min_element(places.begin(), places.end())].id;
  };
  return !in.barred.contains({first(lines, of_lines), first(entries, of_entries)});
}

bool Matcher::match(MatchReason reason, Places of_lines, Places of_entries) {
  if (!of_entries.empty() && rests_on_upload(of_lines, of_entries)) let_uploads_wait(of_lines);
  if (!allowed(of_lines, of_entries)) return false;
  out.matches.add(reason, of_lines, of_entries);
  lines.mark(of_lines, ItemStanding::matched);
  entries.mark(of_entries, ItemStanding::matched);
  return true;
}

bool Matcher::suggest(MatchReason reason, Places of_lines, Places of_entries) {
  // A suggestion would hide the break of what is taken back.
  if (std::ranges::any_of(of_entries, [this](auto place) { return entries[place].taken_back; })) return false;
  if (!of_entries.empty() && rests_on_upload(of_lines, of_entries)) let_uploads_wait(of_lines);
  if (!allowed(of_lines, of_entries)) return false;
  if (out.suggestions.size() < Matching::suggestions_max) out.suggestions.add(reason, of_lines, of_entries);
  lines.mark(of_lines, ItemStanding::suggested);
  entries.mark(of_entries, ItemStanding::suggested);
  return true;
}

Matching match_items(MatchInput& input) {
  std::sort(input.entries.keys.begin(), input.entries.keys.end(), [](const auto& a, const auto& b) {
    return std::pair(a.hash, a.item) < std::pair(b.hash, b.item);
  });
  Matcher m(input);
  match_by_reference(m);
  match_fundings_taken_back(m);
  match_by_amount(m);
  match_by_total(m);
  match_opening(m);
  return std::move(m.out);
}
}  // namespace settled
