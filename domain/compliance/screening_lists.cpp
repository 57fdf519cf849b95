#include "domain/compliance/screening_lists.hpp"

#include "domain/compliance/blocked_file.hpp"
#include "domain/compliance/screening_list.hpp"
#include "domain/rules/screening.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/orders.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
ListEntries entries_of_file(const BlockedList& list) {
  ListEntries all;
  for (std::size_t i = 0; i < list.size(); ++i)
    all.push_back({.reference = list.at(i).source, .name = list.at(i).name, .note = list.at(i).reason});
  return all;
}

std::string subject_of_hit(std::string_view list, const std::string& entry, std::string_view listed,
                           const std::string& text) {
  return std::string(list) + ' ' + entry + ": " + std::string(listed) + " ~ " + text;
}

ListHit hit_of(const std::string& text, std::string_view name_of_list, const ListPtr& list,
               const NameMatch& match) {
  const ListEntry& entry = list->entries()[match.entry];
  const Text reason = match.reason();
  const std::string shown = text.size() > listed_name_max ? excerpt(text) : text;
  return {
      std::string(name_of_list),
      {list, &entry},
      std::string(match.listed),
      match.score,
      reason,
      say_compliance("held_by_list", shown, match.listed, entry.reference, name_of_list, match.score, reason),
      subject_of_hit(name_of_list, entry.reference, match.listed, shown)};
}
}  // namespace

BlockedFile::BlockedFile(BlockedList read) : list(std::move(read)), near(entries_of_file(list)) {}

bool has_names(const BlockedFile& file) { return file.list.size() > 0; }

std::vector<ListHit> ScreeningLists::hits(const ScreenedName& name) const {
  std::vector<ListHit> all;
  const ScreenedText text(name.text, name.kind);
  const Birth birth{name.born, date_from(name.stated_birth)};
  if (file && file->list.size() > 0) {
    const ListPtr list(file, &file->near);
    auto others = name.kind == TextKind::name ? list->matches(text, birth) : std::vector<NameMatch>();
    if (const auto whole_words = file->list.screen(name.text))
      for (const ScreeningHit& hit : *whole_words) {
        all.push_back(
            {std::string(blocked_list_name),
             {list, &list->entries()[hit.place]},
             hit.entry.name,
             100,
             hit.why,
             say_order("held_for_compliance", hit.why, hit.entry.name, hit.entry.line, hit.entry.reason),
             subject_of_hit(blocked_list_name, hit.entry.reason, hit.entry.name, name.text)});
        std::erase_if(others, [&](const NameMatch& one) { return one.entry == hit.place; });
      }
    for (const NameMatch& match : others) all.push_back(hit_of(name.text, blocked_list_name, list, match));
  }
  for (const auto& [title, list] : loaded)
    for (const NameMatch& match : list->matches(text, birth))
      all.push_back(hit_of(name.text, title, list, match));
  std::ranges::stable_sort(all, std::greater{}, &ListHit::score);
  return all;
}

bool ScreeningLists::holds(const ScreenedName& name) const {
  return std::ranges::any_of(hits(name), &ListHit::holds);
}

}  // namespace settled
