// An institution's own list, or a national one, as a sheet. All sheets of a workbook are one list.
#include "domain/bank.hpp"
#include "domain/written/written_phone.hpp"
#include "formats/lists/list_cells.hpp"
#include "formats/lists/list_readers.hpp"
#include "formats/sheets/find_table.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
/// What a column that is not read has.
struct LeftColumn {
  CellExample beside_one_word, any_word, phone, bic;
};

/// True for "Zanfarawa" and "Ould Kirfane".
bool is_a_bare_surname(const std::string& name) {
  const auto blank = name.find(' ');
  if (name.find_first_of(ten_digits) != name.npos || blank != name.rfind(' ')) return false;
  return blank == name.npos ||
         any_listed("ag al el ben bin ould mint wallet de van", folded_words(name.substr(0, blank)));
}

constexpr std::string_view company_titles =
    "business company compagnie entite entity entreprise morale organisation organization societe";

/// True for "Nom de combat" and "Société", and not for "Nom du père".
bool speaks_of_a_name(std::string_view title) {
  const auto words = folded_words(title);
  return (any_listed(person_name_titles, words) || any_listed(company_titles, words) ||
          any_listed("alias aliases surnom pseudonyme identites identities", words)) &&
         !any_listed("pere mere parents epoux epouse father mother spouse type quality country list liste",
                     words);
}

using ColumnPairs = std::vector<std::pair<std::size_t, std::size_t>>;

/// Returns the pairs of these columns that are no parts of one name. Either a title comes again after
/// another one, or only one of two titles speaks of a company.
ColumnPairs columns_of_two_parties(const Heading& heading, const std::vector<std::size_t>& names) {
  const auto words = [&](std::size_t place) { return folded_words(heading.titles[place]); };
  const auto is_of_a_company = [&](std::size_t place) {
    const auto title = words(place);
    // "Nom ou raison sociale" is the surname of a person too.
    return any_listed(company_titles, title) ||
           (any_listed("sociale", title) && !any_listed(person_name_titles, title));
  };
  ColumnPairs pairs;
  for (const std::size_t one : names)
    for (const std::size_t other : names)
      if (one < other && ((words(one) == words(other) && words(one) != words(one + 1)) ||
                          is_of_a_company(one) != is_of_a_company(other)))
        pairs.emplace_back(one, other);
  return pairs;
}

class ListSheetReader {
 public:
  ListSheetReader(const FoundTable& table, ListBuilder& builder)
      : sheet_(table.sheet), heading_(table.heading), builder_(builder) {}

  /// Returns why the sheet cannot be used, or what a person must say about it.
  std::optional<Refusal> read() {
    const auto rows = sheet_.rows();
    const auto title_row = heading_.last_row;
    for (auto row = rows->next(); row && !builder_.is_refused() && !question_; row = rows->next())
      if (row->number > title_row) take_row(*row);
    end_table();
    return rows->refusal() ? rows->refusal() : question_;
  }

  const std::vector<Text>& warnings() const { return warnings_; }

 private:
  const std::vector<std::size_t>& places(std::string_view field) const {
    return heading_.places[list_form().place(field)];
  }

  /// Returns the columns of a field as a person would choose them: "A, D".
  std::string letters_of(std::string_view field) const {
    std::string all;
    for (const std::size_t place : places(field)) all += (all.empty() ? "" : ", ") + column_letters(place);
    return all;
  }

  std::string cell(const SheetRow& row, std::string_view field, char between = ';') const {
    std::string all;
    for (const auto place : places(field))
      if (const auto one = place < row.cells.size() ? plain_cell(row.cells[place].text) : ""; !one.empty())
        all.append(all.empty() ? 0 : 1, between).append(one);
    return all;
  }

  void take_row(const SheetRow& row) {
    const auto last = std::find_if(row.cells.rbegin(), row.cells.rend(),
                                   [](const SheetCell& one) { return !trimmed(one.text).empty(); });
    const auto filled = static_cast<std::size_t>(row.cells.rend() - last);
    if (is_empty(row)) return;
    const bool follows_a_gap = last_full_row_ + 1 != row.number;
    if (std::ranges::count(row.cells, "", &SheetCell::text) + 1 < std::ssize(row.cells) ||
        heading_.titles.size() == 1)
      last_full_row_ = row.number;
    const auto titles = titles_in(row);
    if (titles == heading_.titles || (follows_a_gap && begins_a_table(titles))) return;
    if (!row.problem.empty() || filled > heading_.titles.size() || hides_rows(row, sheet_, heading_) ||
        (row.unfinished && row.cells.size() < heading_.titles.size()))
      return builder_.refuse(say_compliance("list_bad_row", row.number), say_compliance("list_mend"));
    ListEntry entry = entry_of(row);
    if (entry.name.empty() && filled == 1 && !heading_.is_read(0)) {
      headings_.push_back({std::string(plain_cell(row.cells[0].text)), row.number});
      return;
    }
    look_at_unread(row, entry.name);
    ask_about_two_parties(row);
    if (entry.name.empty()) ask_about_names(say_compliance("list_no_name", row.number));
    if (!question_) builder_.add(std::move(entry), row.number);
  }

  /// Companies may follow persons on one sheet, below an empty row or a heading, and under titles of their
  /// own.
  bool begins_a_table(const std::vector<std::string>& titles) {
    auto next = heading_of(titles, list_form(), {});
    if (entries_ == 0 || !is_complete(next, list_form())) return false;
    end_table();
    heading_ = std::move(next);
    return true;
  }

  ListEntry entry_of(const SheetRow& row) {
    ListEntry entry{.reference = cell(row, "reference"),
                    .name = cell(row, "name", ' '),
                    .aliases = aliases_in(cell(row, "aliases")),
                    .note = cell(row, "reason")};
    for (std::size_t place = 0; place < row.cells.size(); ++place)
      if (!heading_.is_read(place) || std::ranges::contains(places("reason"), place))
        std::ranges::move(aliases_in_note(plain_cell(row.cells[place].text)),
                          std::back_inserter(entry.aliases));
    std::ranges::move(other_forms_of(entry), std::back_inserter(entry.aliases));
    if (const auto born = cell(row, "birth_date"); !read_births(born, entry.born))
      bad_birth_.keep_first(born, row.number);
    const auto phones = cell(row, "phone"), bics = cell(row, "bic");
    const auto names = entry.aliases.size();
    if (!read_phones(phones, entry.aliases)) bad_number_.keep_first(phones, row.number);
    if (!read_bics(bics, entry.aliases)) bad_number_.keep_first(bics, row.number);
    if (any_listed("tel telephone phone contact mobile", folded_words(entry.note)))
      read_phones(entry.note, entry.aliases);
    if (entry.name.empty() && entry.aliases.size() > names) entry.name = entry.aliases.back();
    return entry;
  }

  void look_at_unread(const SheetRow& row, const std::string& name) {
    // Beside a surname, "Other names" are the given ones, so the name is whole.
    const bool has_other_names = std::ranges::any_of(places("aliases"), [&](std::size_t place) {
      return place < row.cells.size() && !plain_cell(row.cells[place].text).empty() &&
             folded_words(heading_.titles[place]) == std::vector<std::string>{"other", "names"};
    });
    const bool is_one_word = is_a_bare_surname(name) && !has_other_names;
    counts_in_first_column_ =
        counts_in_first_column_ || row.cells[0].text.find_first_of(ten_digits) != std::string::npos;
    ++entries_;
    single_words_ += is_one_word;
    if (is_one_word) single_word_.keep_first(name, row.number);
    unread_.resize(heading_.titles.size());
    for (std::size_t place = 0; place < std::min(row.cells.size(), unread_.size()); ++place) {
      const auto text = plain_cell(row.cells[place].text);
      if (text.empty() || heading_.is_read(place)) continue;
      const bool has_digits = text.find_first_of(ten_digits) != text.npos;
      if (is_one_word && !has_digits && text.size() > 2)
        unread_[place].beside_one_word.keep_first(text, row.number);
      if (!has_digits && text.size() > 3) unread_[place].any_word.keep_first(text, row.number);
      if (has_digits && phone_from(text)) unread_[place].phone.keep_first(text, row.number);
      if (bic_from(text) && any_listed("bank banque code", folded_words(heading_.titles[place])))
        unread_[place].bic.keep_first(text, row.number);
    }
  }

  /// Asks if the name goes on in a column that is not read. `why` may be empty.
  void ask_about_names(const Text& why) {
    std::vector<std::string> read, all;
    Text cause = why;
    for (std::size_t place = 0; place < unread_.size(); ++place) {
      const bool is_name = std::ranges::count(places("name"), place) > 0;
      if (is_name) read.push_back(choice_for(place, heading_));
      if (!is_name && unread_[place].beside_one_word.row == 0) continue;
      all.push_back(choice_for(place, heading_));
      if (!is_name && cause.empty())
        cause = say_compliance("list_half_names", excerpt(single_word_.cell), column_named(heading_, place),
                               unread_[place].beside_one_word.named());
    }
    if (!question_ && all != read)
      question_ = {Errc::file_refused, "name_column", cause,
                   say_compliance("list_choose_names", listed({all.begin(), all.end()}),
                                  listed({read.begin(), read.end()}))};
  }

  /// Columns of names are joined. But two tables may stand side by side, or a company beside its owner.
  void ask_about_two_parties(const SheetRow& row) {
    if (question_ || heading_.chosen.contains("name")) return;
    if (!two_parties_) two_parties_ = columns_of_two_parties(heading_, places("name"));
    const auto is_filled = [&](std::size_t place) {
      return place < row.cells.size() && !plain_cell(row.cells[place].text).empty();
    };
    for (const auto& [one, other] : two_parties_.value())
      if (!question_ && is_filled(one) && is_filled(other))
        question_ = {Errc::file_refused, "name_column",
                     say_compliance("list_two_parties", column_named(heading_, one),
                                    column_named(heading_, other), row.number),
                     say_compliance("list_one_party", letters_of("name"))};
  }

  void ask_about_column(const std::string& field, std::size_t place, const CellExample& example) {
    if (question_ || example.row == 0 || heading_.chosen.contains(field)) return;
    const auto read = letters_of(field);
    question_ = {Errc::file_refused, field + "_column",
                 say_compliance("list_unread_column", column_named(heading_, place), example.named()),
                 say_compliance("list_choose_columns", field,
                                read + (read.empty() ? "" : ", ") + column_letters(place),
                                read.empty() ? "none" : read)};
  }

  /// A row with only its first cell is a heading or a signature, if that column numbers the entries.
  void account_for_headings() {
    constexpr std::size_t named_max = 20;
    for (std::size_t n = 0; n < std::min(headings_.size(), named_max); ++n)
      if (counts_in_first_column_)
        warnings_.push_back(say_compliance("list_heading_left_out", headings_[n].named()));
      else
        builder_.refuse(say_compliance("list_no_name", headings_[n].row), say_compliance("list_mend"));
    headings_.clear();
    counts_in_first_column_ = false;
  }

  void end_table() {
    if (2 * single_words_ > entries_ && !heading_.chosen.contains("name")) ask_about_names({});
    for (std::size_t place = 0; place < unread_.size(); ++place) {
      if (speaks_of_a_name(heading_.titles[place]))
        ask_about_column("aliases", place, unread_[place].any_word);
      ask_about_column("phone", place, unread_[place].phone);
      ask_about_column("bic", place, unread_[place].bic);
    }
    account_for_headings();
    if (bad_birth_.row != 0)
      warnings_.push_back(say_compliance("list_bad_birth", bad_birth_.row, excerpt(bad_birth_.cell)));
    if (bad_number_.row != 0)
      warnings_.push_back(say_compliance("list_bad_number", bad_number_.row, excerpt(bad_number_.cell)));
    for (std::size_t place = 0; place < heading_.titles.size(); ++place)
      if (!heading_.is_read(place) && !heading_.titles[place].empty())
        warnings_.push_back(say_compliance("list_column_left_out", excerpt(heading_.titles[place])));
    unread_.clear();
    two_parties_.reset();
    entries_ = single_words_ = 0;
    single_word_ = bad_birth_ = bad_number_ = {};
  }

  const Sheet& sheet_;
  Heading heading_;
  ListBuilder& builder_;
  std::vector<Text> warnings_;
  std::optional<Refusal> question_;
  std::size_t last_full_row_ = 0;  // not empty, and no heading of one cell
  // Of the table that is being read.
  std::vector<LeftColumn> unread_;
  std::optional<ColumnPairs> two_parties_;
  std::vector<CellExample> headings_;
  bool counts_in_first_column_ = false;
  std::size_t entries_ = 0, single_words_ = 0;
  CellExample single_word_, bad_birth_, bad_number_;
};
}  // namespace

TableForm list_form() {
  using enum TableColumn::Holds;
  static constexpr auto columns = std::to_array<TableColumn>({{"name", name, true},
                                                              {"aliases", name},
                                                              {"birth_date", id},
                                                              {"reference", id},
                                                              {"reason", words},
                                                              {"phone", name},
                                                              {"bic", name}});
  static constexpr std::string_view of_a_party =
      "business company compagnie entite entity entreprise individual organisation organization party "
      "person personne societe";
  static constexpr auto known_titles = std::to_array<Title>({
      {"aliases", "alias aliases aka nickname nicknames surnom surnoms pseudo pseudonyme pseudonymes", "",
       "name names nom noms ou or es known 1 2 3 4 5"},
      {"aliases", "other autres autre", "name names nom noms appellation appellations"},
      {"aliases", "known", "also as"},
      {"aliases", "k", "a"},
      {"aliases", "guerre", "nom noms"},
      birth_date_title,
      {"name", person_name_titles, "", parts_of_a_name},
      {"name", person_name_titles, of_a_party, parts_of_a_name},
      {"name", "denomination raison", "denomination sociale", "nom noms prenom prenoms ou"},
      {"phone", phone_titles, "", "contact contacts n no number numbers numero numeros 1 2 3"},
      {"phone", "contact contacts"},
      {"bic", "bic swift", "", "code"},
      {"reference", "reference ref id", "", "n no numero number"},
      {"reason", "reason motif raison note remarks comment commentaire observations"},
  });
  return {columns, known_titles};
}

Result<ListFile> read_list_sheet(const FileBytes& content, const FileChoices& choices) {
  const auto tables = find_tables(content, list_form(), choices);
  if (!tables) return tables.refusal();
  ListBuilder builder("sheet");
  for (const FoundTable& table : *tables) {
    const auto in_sheet = [&](const Text& words) {
      return tables->size() == 1 ? words : say_compliance("list_in_sheet", excerpt(table.sheet.name), words);
    };
    ListSheetReader reader(table, builder);
    auto refusal = reader.read();
    if (builder.is_refused()) refusal = builder.finish().refusal();
    if (refusal) return Refusal{refusal->code, refusal->field, in_sheet(refusal->detail), refusal->allowed};
    std::ranges::transform(reader.warnings(), std::back_inserter(builder.list.warnings), in_sheet);
  }
  if (const auto& names = tables->front().sheets_left_out; !names.empty())
    builder.list.warnings.push_back(say_file("sheets_left_out", listed({names.begin(), names.end()})));
  return builder.finish();
}

}  // namespace settled
