// OFAC's sdn.csv, alt.csv and sdn_comments.csv. The addresses of add.csv are not used.
#include "domain/bank.hpp"
#include "domain/written/written_date.hpp"
#include "formats/lists/list_readers.hpp"
#include "formats/pieces.hpp"
#include "formats/sheets/csv.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <map>
#include <set>

namespace settled {
namespace {
// The files have no titles. Each is known by the number of its fields.
constexpr std::size_t sdn_fields = 12, alt_fields = 5, comment_fields = 2, address_fields = 6;
constexpr char end_of_ofac_file = 0x1A;

struct OfacParty {
  ListEntry entry = {};
  std::string remarks = {}, more_remarks = {};
  std::size_t line = 0;  // in sdn.csv; 0: it is not there
};
using OfacParties = std::map<std::string, OfacParty>;

void take_ofac_row(CsvRow row, OfacParties& parties, ListBuilder& builder) {
  auto& fields = row.fields;
  if (fields.size() == address_fields) return;
  for (std::string& field : fields) field = trimmed(field) == "-0-" ? "" : utf8_or_windows(std::move(field));
  OfacParty& party = parties[fields[0]];
  if (fields.size() == sdn_fields && party.line == 0) {
    party.entry.reference = fields[0];
    party.entry.name = fields[1];
    party.entry.note = '[' + fields[3] + "] " + fields[2];
    party.remarks = fields.back();
    party.line = row.number;
  } else if (fields.size() == alt_fields) {
    party.entry.aliases.push_back(fields[3]);
  } else if (fields.size() == comment_fields) {
    party.more_remarks += fields[1];
  } else {
    builder.refuse(say_compliance("list_bad_row", row.number), say_compliance("list_whole_file"));
  }
  if (parties.size() > list_names_max)
    builder.refuse(say_compliance("list_many_names", list_names_max), say_compliance("list_split"));
}

/// Returns the number of its fields.
std::size_t read_ofac_file(const FileBytes& file, OfacParties& parties, ListBuilder& builder) {
  PieceStream in(text_pieces(file));
  CsvReader rows(in);
  std::size_t fields = 0;
  bool ended = false;
  for (auto row = rows.next(); row && !builder.is_refused(); row = rows.next()) {
    ended = row->fields == std::vector{std::string(1, end_of_ofac_file)};
    if (fields == 0) fields = row->fields.size();
    if (ended || row->unfinished || row->took_the_rest) continue;
    if (fields == 0 || row->fields.size() != fields)
      builder.refuse(say_compliance("list_bad_row", row->number), say_compliance("list_whole_file"));
    else
      take_ofac_row(std::move(*row), parties, builder);
  }
  if (!ended && fields != comment_fields)
    builder.refuse(say_compliance("list_ofac_cut"), say_compliance("list_whole_file"));
  return fields;
}

/// Returns the BIC of "SWIFT/BIC EXMPSNDA (Dakar)", or the number of "Telephone No. (221) 770000001". Empty:
/// the remark has neither.
std::string code_in_remark(std::string_view remark) {
  if (remark.starts_with("SWIFT")) {
    const auto words = parts_between(remark, " :");
    return words.size() > 1 && bic_from(words[1]) ? words[1] : "";
  }
  if (!remark.starts_with("Phone") && !remark.starts_with("Telephone") && !remark.starts_with("Mobile"))
    return {};
  const auto number = remark.substr(std::min(remark.find_first_of("0123456789+("), remark.size()));
  return international_number(number.substr(0, number.find_first_not_of("0123456789+-.() ")));
}

/// "DOB 10 Dec 1948; alt. DOB circa 1950; a.k.a. 'ABU X'."
void read_ofac_remarks(const std::string& remarks, ListEntry& entry) {
  for (std::string_view remark : parts_between(remarks, ";")) {
    if (remark.starts_with("alt. ")) remark.remove_prefix(5);
    if (remark.ends_with('.')) remark.remove_suffix(1);
    if (remark.starts_with("DOB ")) {
      const auto day = remark.size() == std::string_view("DOB 10 Dec 1948").size()
                           ? written_date(remark.substr(4)).day_first
                           : "";
      entry.born.push_back(
          day.empty() ? years_in(remark, remark.find("circa") == remark.npos ? 0 : about_years) : day);
    } else if (remark.find(".k.a. '") == 1 && remark.size() > 9 && remark.ends_with('\'')) {
      entry.weak_aliases.emplace_back(remark.substr(8, remark.size() - 9));
    } else if (auto code = code_in_remark(remark); !code.empty()) {
      entry.aliases.push_back(std::move(code));
    }
  }
  if (!remarks.empty()) entry.note = std::string(trimmed(entry.note)) + "; " + remarks;
}
}  // namespace

bool is_of_ofac(const FileBytes& content) {
  const auto start = text_pieces(content)();
  const auto comma = start.find(',');
  return comma != start.npos && all_digits(start.substr(0, comma)) &&
         (start.find("-0-") != start.npos || start[comma + 1] == '"');
}

Result<ListFile> read_ofac_list(const std::vector<FileBytes>& files) {
  ListBuilder builder("ofac");
  OfacParties parties;
  std::set<std::size_t> read;
  for (const FileBytes& file : files) read.insert(read_ofac_file(file, parties, builder));
  if (!read.contains(alt_fields)) builder.list.warnings.push_back(say_compliance("list_without_alt"));
  for (auto& [number, party] : parties) {
    if (party.line == 0)
      builder.refuse(say_compliance("list_not_in_sdn", excerpt(number)), say_compliance("list_ofac_files"));
    read_ofac_remarks(party.remarks + party.more_remarks, party.entry);
    builder.add(std::move(party.entry), party.line);
  }
  return builder.finish();
}

}  // namespace settled
