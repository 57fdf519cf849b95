// The EU's consolidated list of financial sanctions, version 1.1, as XML or CSV.
#include "domain/rules/screening.hpp"
#include "domain/written/written_date.hpp"
#include "formats/file_kind.hpp"
#include "formats/lists/list_readers.hpp"
#include "formats/sheets/find_table.hpp"
#include "formats/xml_stream.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

#include <pugixml.hpp>

#include <map>

namespace settled {
namespace {
struct EuName {
  std::string whole;
  bool has_surname = false, is_weak = false;
};

struct EuBirth {
  std::string day, years;  // `years` has a year, or both ends of a range
  bool is_circa = false;
  std::string calendar;
};

struct EuParty {
  std::string reference = {}, note = {};
  bool is_person = false;
  std::vector<EuName> names = {};
  std::vector<EuBirth> births = {};
  std::size_t line = 0;
};

bool says_low_quality(std::string_view remark) {
  const auto words = folded_words(remark);
  return any_listed("low", words) && any_listed("quality", words);
}

/// A date of another calendar must rule nobody out, so its party gets no birth date at all.
std::vector<std::string> births_of(const EuParty& party) {
  std::vector<std::string> all;
  for (const EuBirth& birth : party.births) {
    if (!birth.calendar.empty() && birth.calendar != "GREGORIAN") return {};
    const bool is_day = !birth.is_circa && date_from(birth.day);
    all.push_back(is_day ? birth.day
                         : years_in(birth.day + ' ' + birth.years, birth.is_circa ? about_years : 0));
  }
  return all;
}

/// The list marks no name as the main one. We take the first with a surname, or else the first. A company's
/// name of one word would be a weak alias, so it gets an entry of its own.
void add_eu_party(EuParty party, ListBuilder& builder) {
  std::erase_if(party.names, [](const EuName& name) { return words_of_name(name.whole).empty(); });
  std::ranges::stable_sort(party.names, {},
                           [](const EuName& name) { return std::pair(name.is_weak, !name.has_surname); });
  ListEntry entry{.reference = party.reference, .name = "", .born = births_of(party), .note = party.note};
  for (EuName& name : party.names)
    if (entry.name.empty())
      entry.name = std::move(name.whole);
    else if (!party.is_person && !name.is_weak && name.whole.find(' ') == name.whole.npos)
      builder.add({.reference = party.reference, .name = std::move(name.whole), .note = party.note},
                  party.line);
    else
      (name.is_weak ? entry.weak_aliases : entry.aliases).push_back(std::move(name.whole));
  builder.add(std::move(entry), party.line);
}

EuParty party_in(const pugi::xml_node& entity, std::size_t line) {
  const auto value = [](const pugi::xml_node& node, const char* name) {
    return std::string(node.attribute(name).value());
  };
  const auto reference = value(entity, "euReferenceNumber");
  EuParty party{.reference = reference.empty() ? value(entity, "logicalId") : reference,
                .note = value(entity.child("regulation"), "programme"),
                .is_person = value(entity.child("subjectType"), "code") == "person",
                .line = line};
  for (const auto& name : entity.children("nameAlias")) {
    const auto whole = value(name, "wholeName"), surname = value(name, "lastName");
    std::string remark;
    for (const auto& piece : name.child("remark").children()) remark += piece.value();
    party.names.push_back({whole.empty() ? value(name, "firstName")
                                               .append(" ")
                                               .append(value(name, "middleName"))
                                               .append(" ")
                                               .append(surname)
                                         : whole,
                           !surname.empty(), value(name, "strong") == "false" || says_low_quality(remark)});
  }
  for (const auto& birth : entity.children("birthdate"))
    party.births.push_back(
        {value(birth, "birthdate"),
         value(birth, "year") + ' ' + value(birth, "yearRangeFrom") + ' ' + value(birth, "yearRangeTo"),
         value(birth, "circa") == "true", value(birth, "calendarType")});
  return party;
}

/// Each field is the title of its column.
constexpr auto eu_columns = std::to_array<TableColumn>({{.field = "Entity_LogicalId", .required = true},
                                                        {"fileGenerationDate"},
                                                        {"Entity_EU_ReferenceNumber"},
                                                        {"Entity_SubjectType"},
                                                        {"Entity_Regulation_Programme"},
                                                        {"NameAlias_FirstName"},
                                                        {"NameAlias_MiddleName"},
                                                        {"NameAlias_LastName"},
                                                        {"NameAlias_WholeName"},
                                                        {"NameAlias_Remark"},
                                                        {"BirthDate_BirthDate"},
                                                        {"BirthDate_Year"},
                                                        {"BirthDate_YearRangeFrom"},
                                                        {"BirthDate_YearRangeTo"},
                                                        {"BirthDate_Circa"},
                                                        {"BirthDate_CalendarType"}});
constexpr TableForm eu_form{eu_columns, {}};

/// A row has one detail of a party, such as a name or a birth date.
void take_eu_row(const SheetRow& row, const Heading& heading, std::map<std::string, EuParty>& parties,
                 ListFile& list) {
  const auto cell = [&](std::string_view title) {
    return std::string(plain_cell(row.cells.at(heading.places[eu_form.place(title)].front()).text));
  };
  const auto id = cell("Entity_LogicalId"), reference = cell("Entity_EU_ReferenceNumber");
  EuParty& party = parties[id];
  if (party.line == 0) {
    party = {.reference = reference.empty() ? id : reference,
             .note = cell("Entity_Regulation_Programme"),
             .is_person = cell("Entity_SubjectType") == "P",
             .line = row.number};
    list.published = written_date(cell("fileGenerationDate")).day_first;
  }
  const auto whole = cell("NameAlias_WholeName"), surname = cell("NameAlias_LastName");
  party.names.push_back(
      {whole.empty() ? cell("NameAlias_FirstName") + ' ' + cell("NameAlias_MiddleName") + ' ' + surname
                     : whole,
       !surname.empty(), says_low_quality(cell("NameAlias_Remark"))});
  party.births.push_back(
      {cell("BirthDate_BirthDate"),
       cell("BirthDate_Year") + ' ' + cell("BirthDate_YearRangeFrom") + ' ' + cell("BirthDate_YearRangeTo"),
       cell("BirthDate_Circa") == "YES", cell("BirthDate_CalendarType")});
}

bool begins_with(const FileBytes& content, std::string_view mark) {
  constexpr std::size_t start_size = 4'096;
  return text_pieces(content)().substr(0, start_size).find(mark) != std::string::npos;
}
bool is_of_version_1_0(const FileBytes& content) { return begins_with(content, "Naal_wholename"); }
}  // namespace

bool is_of_eu(const FileBytes& content) {
  return begins_with(content, "eu.europa.ec/fpi/fsd/export") || begins_with(content, "Entity_LogicalId") ||
         is_of_version_1_0(content);
}

Result<ListFile> read_eu_xml(const FileBytes& content) {
  const auto text = xml_text(content);
  if (!text) return file_refusal(text.refusal().detail, text.refusal().allowed);
  ListBuilder builder("eu");
  XmlStream stream(*text, [&](const pugi::xml_node& element, std::size_t depth) {
    if (depth == 2 && std::string_view(element.name()) == "sanctionEntity")
      add_eu_party(party_in(element, stream.line_at(depth)), builder);
    else if (depth == 2)
      builder.refuse(
          say_compliance("list_other_xml", excerpt(element.parent().name()), excerpt(element.name())),
          say_compliance("list_eu_files"));
    else if (const auto day =
                 date_from(std::string_view(element.attribute("generationDate").value()).substr(0, 10));
             depth == 1 && day)
      builder.list.published = to_string(*day);
    return depth == 2;
  });
  while (!builder.is_refused() && stream.read_on()) {
  }
  if (const auto& broken = stream.refusal())
    builder.refuse(broken->detail, say_compliance("list_whole_file"));
  return builder.finish();
}

Result<ListFile> read_eu_csv(const FileBytes& content) {
  if (is_of_version_1_0(content))
    return file_refusal(say_compliance("list_old_eu"), say_compliance("list_eu_files"));
  FileChoices choices;
  for (const TableColumn& column : eu_columns) choices.columns.emplace(column.field, column.field);
  const auto table = find_table(content, eu_form, choices);
  if (!table) return file_refusal(table.refusal().detail, say_compliance("list_eu_files"));
  ListBuilder builder("eu");
  std::map<std::string, EuParty> parties;
  const auto rows = table->sheet.rows();
  for (auto row = rows->next(); row && !builder.is_refused(); row = rows->next()) {
    if (row->number <= table->heading.last_row || is_empty(*row)) continue;
    if (row->cells.size() != table->heading.titles.size())
      builder.refuse(say_compliance("list_bad_row", row->number), say_compliance("list_whole_file"));
    else
      take_eu_row(*row, table->heading, parties, builder.list);
  }
  if (auto cut = rows->refusal()) return std::move(*cut);
  for (auto& [id, party] : parties) add_eu_party(std::move(party), builder);
  return builder.finish();
}

}  // namespace settled
