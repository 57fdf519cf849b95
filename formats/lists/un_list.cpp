// The consolidated list of the UN's Security Council.
#include "formats/file_kind.hpp"
#include "formats/lists/list_readers.hpp"
#include "formats/xml_stream.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <pugixml.hpp>

namespace settled {
namespace {
/// The stream gives a text in pieces.
std::string un_text(const pugi::xml_node& element) {
  std::string all;
  for (const auto& piece : element.children()) all += piece.value();
  return std::string(trimmed(all));
}

std::string un_texts(const pugi::xml_node& element, std::initializer_list<const char*> paths,
                     const char* between) {
  std::string all;
  for (const char* path : paths)
    if (const auto one = un_text(element.first_element_by_path(path)); !one.empty())
      all += (all.empty() ? "" : between) + one;
  return all;
}

/// One alias may hold several: "Jabhat X (the X Front; X Front)".
void add_un_alias(const std::string& text, std::vector<std::string>& aliases) {
  aliases.push_back(text);
  if (text.find(';') == text.npos) return;
  for (auto& part : parts_between(text, ";()")) aliases.push_back(std::move(part));
}

std::string un_birth(const pugi::xml_node& birth) {
  const bool about = un_text(birth.child("TYPE_OF_DATE")) == "APPROXIMATELY";
  if (auto day = un_text(birth.child("DATE")).substr(0, 10); !about && date_from(day)) return day;
  return years_in(un_texts(birth, {"DATE", "YEAR", "FROM_YEAR", "TO_YEAR", "NOTE"}, " "),
                  about ? about_years : 0);
}

ListEntry un_entry(const pugi::xml_node& party) {
  ListEntry entry{
      .reference = un_text(party.child("REFERENCE_NUMBER")),
      .name = un_texts(party, {"FIRST_NAME", "SECOND_NAME", "THIRD_NAME", "FOURTH_NAME"}, " "),
      .aliases = {un_text(party.child("NAME_ORIGINAL_SCRIPT"))},
      .note = un_texts(party, {"UN_LIST_TYPE", "LISTED_ON", "NATIONALITY/VALUE", "COMMENTS1"}, "; ")};
  for (const char* kind : {"INDIVIDUAL_ALIAS", "ENTITY_ALIAS"})
    for (const auto& alias : party.children(kind))
      add_un_alias(un_text(alias.child("ALIAS_NAME")),
                   un_text(alias.child("QUALITY")) == "Low" ? entry.weak_aliases : entry.aliases);
  for (const auto& birth : party.children("INDIVIDUAL_DATE_OF_BIRTH")) entry.born.push_back(un_birth(birth));
  return entry;
}
}  // namespace

Result<ListFile> read_un_list(const FileBytes& content) {
  const auto text = xml_text(content);
  if (!text) return file_refusal(text.refusal().detail, text.refusal().allowed);
  ListBuilder builder("un");
  XmlStream stream(*text, [&](const pugi::xml_node& element, std::size_t depth) {
    const auto root = element.root().first_child();
    const std::string_view name = element.name();
    if (std::string_view(root.name()) != "CONSOLIDATED_LIST" ||
        (depth == 3 && name != "INDIVIDUAL" && name != "ENTITY"))
      builder.refuse(say_compliance("list_other_xml", excerpt(root.name()), excerpt(name)),
                     say_compliance("list_formats"));
    else if (depth == 3)
      builder.add(un_entry(element), stream.line_at(depth));
    else if (const auto day =
                 depth == 1
                     ? date_from(std::string_view(root.attribute("dateGenerated").value()).substr(0, 10))
                     : std::nullopt)
      builder.list.published = to_string(*day);
    return depth == 3;
  });
  while (!builder.is_refused() && stream.read_on()) {
  }
  if (const auto& broken = stream.refusal())
    builder.refuse(broken->detail, say_compliance("list_whole_file"));
  return builder.finish();
}

}  // namespace settled
