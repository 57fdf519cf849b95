#include "domain/compliance/list_entry.hpp"

#include "domain/records/json_fields.hpp"
#include "text/json/json_text.hpp"

#include <algorithm>
#include <iterator>

namespace settled {
namespace {
std::vector<std::string> texts_of_member(const JsonValue& entry, std::string_view name) {
  std::vector<std::string> all;
  if (const JsonValue* list = entry.member(name))
    for (const JsonValue& one : list->below) all.push_back(one.text);
  return all;
}

bool holds_no_less(const ListEntry& after, const ListEntry& before) {
  return after.name == before.name && after.born == before.born &&
         (!is_ship_or_aircraft(after) || is_ship_or_aircraft(before)) &&
         std::ranges::includes(after.aliases, before.aliases) &&
         std::ranges::includes(after.weak_aliases, before.weak_aliases);
}

void sort_once(auto& all) {
  std::ranges::sort(all);
  all.erase(std::unique(all.begin(), all.end()), all.end());
}

std::string title_of(const ListEntry& entry) {
  return entry.reference == entry.name ? entry.name : entry.reference + ' ' + entry.name;
}
}  // namespace

bool is_ship_or_aircraft(const ListEntry& entry) {
  const auto head = std::string_view(entry.note).substr(0, entry.note.find(';'));
  return head.starts_with('[') && (head.ends_with("] vessel") || head.ends_with("] aircraft"));
}

void put_in_order(ListEntries& entries) {
  for (ListEntry& entry : entries)
    for (auto* texts : {&entry.aliases, &entry.weak_aliases, &entry.born}) sort_once(*texts);
  sort_once(entries);
}

std::size_t names_in(const ListEntries& entries) {
  std::size_t count = 0;
  for (const ListEntry& entry : entries) count += entry.names();
  return count;
}

BirthFit birth_fit(const ListEntry& entry, std::optional<Date> born) {
  if (!born || entry.born.empty()) return BirthFit::unknown;
  const auto day = to_string(*born), year = day.substr(0, 4);
  BirthFit best = BirthFit::other_year;
  for (const std::string& listed : entry.born) {
    if (listed == day) return BirthFit::same_day;
    const bool is_day = listed.size() == day.size();
    const auto first = listed.substr(0, 4), last = is_day ? first : listed.substr(listed.size() - 4);
    if (first <= year && year <= last)
      best = std::min(best, is_day ? BirthFit::other_day : BirthFit::same_year);
  }
  return best;
}

std::string stored_form_of(const ListEntry& entry) {
  JsonObject json;
  json.text("reference", entry.reference).text("name", entry.name);
  for (const auto& [name, texts] :
       {std::pair("aliases", &entry.aliases), {"weak_aliases", &entry.weak_aliases}, {"born", &entry.born}})
    if (!texts->empty()) json.raw(name, json_strings(*texts));
  return json.text_if_given("note", entry.note).done() + '\n';
}

std::string stored_form_of(const ListEntries& entries) {
  std::string all;
  for (const ListEntry& entry : entries) all += stored_form_of(entry);
  return all;
}

ListEntries stored_entries(std::string_view lines) {
  ListEntries all;
  for (auto end = lines.find('\n'); end != lines.npos; end = lines.find('\n')) {
    const auto one = json_value_from(lines.substr(0, end)).value();
    all.push_back({text_of(one, "reference"), text_of(one, "name"), texts_of_member(one, "aliases"),
                   texts_of_member(one, "weak_aliases"), texts_of_member(one, "born"), text_of(one, "note")});
    lines.remove_prefix(end + 1);
  }
  return all;
}

ListChanges changes_between(const ListEntries& before, const ListEntries& after) {
  const auto has_reference = [](const ListEntries& all, const ListEntry& one) {
    return std::ranges::binary_search(all, one.reference, {}, &ListEntry::reference);
  };
  const auto key = [](const ListEntry& one) { return std::tie(one.reference, one.name); };
  ListChanges changes;
  std::ranges::set_difference(after, before, std::back_inserter(changes.fresh));
  for (const ListEntry& one : changes.fresh)
    (has_reference(before, one) ? changes.changed : changes.added).push_back(title_of(one));
  for (const ListEntry& old : before) {
    if (std::ranges::binary_search(after, old)) continue;
    const auto next = std::ranges::lower_bound(after, key(old), {}, key);
    const bool stays = next != after.end() && key(*next) == key(old);
    if (stays && holds_no_less(*next, old)) continue;
    changes.lost.push_back(old);
    (stays ? changes.changed : changes.removed).push_back(title_of(old));
  }
  sort_once(changes.changed);
  return changes;
}

}  // namespace settled
