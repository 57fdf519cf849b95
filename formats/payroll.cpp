#include "formats/payroll.hpp"

#include "formats/csv.hpp"
#include "formats/pain001.hpp"
#include "formats/spreadsheet.hpp"
#include "text/catalogue.hpp"
#include "text/catalogue_bulk.hpp"
#include "text/utf8.hpp"

#include <algorithm>
#include <array>
#include <istream>
#include <streambuf>
#include <vector>

namespace settled {
namespace {
using Cell = std::string BulkCells::*;

struct Title {
  std::string_view words;  // as plain_title makes them
  std::string_view column;
};
/// What people call the columns. Titles of the column "note" are left out.
constexpr auto titles = std::to_array<Title>({
    {"msisdn", "msisdn"},
    {"phone", "msisdn"},
    {"phone number", "msisdn"},
    {"mobile", "msisdn"},
    {"mobile number", "msisdn"},
    {"payee msisdn", "msisdn"},
    {"receiver msisdn", "msisdn"},
    {"wallet", "msisdn"},
    {"telephone", "msisdn"},
    {"tel", "msisdn"},
    {"numero", "msisdn"},
    {"numero de telephone", "msisdn"},
    {"numero mobile", "msisdn"},
    {"portefeuille", "msisdn"},
    {"amount", "amount"},
    {"net pay", "amount"},
    {"net salary", "amount"},
    {"salary", "amount"},
    {"montant", "amount"},
    {"somme", "amount"},
    {"net a payer", "amount"},
    {"salaire", "amount"},
    {"salaire net", "amount"},
    {"currency", "currency"},
    {"devise", "currency"},
    {"monnaie", "currency"},
    {"reference", "reference"},
    {"ref", "reference"},
    {"employee id", "reference"},
    {"employee number", "reference"},
    {"matricule", "reference"},
    {"purpose", "purpose"},
    {"description", "purpose"},
    {"motif", "purpose"},
    {"objet", "purpose"},
    {"libelle", "purpose"},
    {"name", "name"},
    {"full name", "name"},
    {"first name", "name"},
    {"last name", "name"},
    {"employee", "name"},
    {"payee", "name"},
    {"beneficiary", "name"},
    {"nom", "name"},
    {"prenom", "name"},
    {"prenoms", "name"},
    {"nom et prenom", "name"},
    {"nom et prenoms", "name"},
    {"nom complet", "name"},
    {"beneficiaire", "name"},
    {"note", "note"},
    {"notes", "note"},
    {"comment", "note"},
    {"remarque", "note"},
    {"commentaire", "note"},
});
constexpr std::string_view column_names = "msisdn, amount, currency, reference, purpose, name";

/// Null for a note, which nobody reads.
Cell cell_of(std::string_view column) {
  if (column == "msisdn") return &BulkCells::payee;
  if (column == "amount") return &BulkCells::amount;
  if (column == "currency") return &BulkCells::currency;
  if (column == "reference") return &BulkCells::reference;
  if (column == "purpose") return &BulkCells::purpose;
  if (column == "name") return &BulkCells::name;
  return nullptr;
}

Refusal refuse(Errc code, Text detail, Text allowed) {
  return {code, "file", std::move(detail), std::move(allowed)};
}

/// A file that is no text at all, told by its first bytes.
std::optional<Refusal> not_text(std::string_view content) {
  struct Kind {
    std::string_view start, name;
  };
  using namespace std::string_view_literals;
  constexpr auto kinds = std::to_array<Kind>({{"PK\x03\x04"sv, "ZIP, XLSX, ODS"sv},
                                              {"\xD0\xCF\x11\xE0"sv, "XLS"sv},
                                              {"\x1F\x8B"sv, "GZIP"sv},
                                              {"%PDF"sv, "PDF"sv}});
  for (const auto& [start, name] : kinds)
    if (content.starts_with(start))
      return refuse(Errc::file_refused, say_bulk("bulk_not_text", name), say_bulk("bulk_save_as_csv"));
  const bool utf16 = content.starts_with("\xFF\xFE") || content.starts_with("\xFE\xFF") ||
                     (content.size() > 1 && (content[0] == '\0') != (content[1] == '\0'));
  if (utf16) return refuse(Errc::file_refused, say_bulk("bulk_utf16"), say_bulk("bulk_save_as_csv"));
  return std::nullopt;
}

class FileStream : private std::streambuf, public std::istream {
 public:
  explicit FileStream(FileBytes content) : std::istream(this), content_(std::move(content)) {
    exceptions(badbit);  // without this, an error of the disk would look like the end of the file
  }

 private:
  int underflow() override {
    using Traits = std::char_traits<char>;
    piece_ = content_.read(at_);
    at_ += piece_.size();
    setg(piece_.data(), piece_.data(), piece_.data() + piece_.size());
    return piece_.empty() ? Traits::eof() : Traits::to_int_type(piece_.front());
  }

  FileBytes content_;
  std::string piece_;
  std::size_t at_ = 0;
};

/// Older spreadsheets write Windows-1252.
std::string utf8_of(std::string field) {
  if (!valid_utf8(field)) field = utf8_from_windows(field);
  return field;
}

std::string trimmed(std::string text) {
  const auto first = text.find_first_not_of(" \t");
  if (first == text.npos) return {};
  text.erase(text.find_last_not_of(" \t") + 1);
  text.erase(0, first);
  return text;
}

void add_error(BulkCells& cells, std::string_view column, std::string_view value, const Refusal& why) {
  cells.errors.push_back(cell_error(column, value, why));
}

/// Brings numbers of a spreadsheet into our form.
void read_numbers(BulkCells& cells) {
  // The apostrophe keeps a spreadsheet from taking "+221…" for a formula.
  if (cells.payee.starts_with('\'')) cells.payee.erase(0, 1);
  if (shortened_number(cells.payee))
    add_error(cells, "msisdn", cells.payee,
              {Errc::invalid_value, "", say("amount_shortened", excerpt(cells.payee)), say("number_format")});
  auto amount = amount_in_cell(cells.amount);
  if (amount)
    cells.amount = std::move(*amount);
  else
    add_error(cells, "amount", cells.amount, amount.refusal());
}

/// At most 140 characters in one line: a bank may write more than a wallet shows.
std::string one_line(std::string text) {
  std::replace_if(
      text.begin(), text.end(),
      [](char c) {
        return has_control({&c, 1});
      },
      ' ');
  if (!valid_utf8(text)) return {};
  while (character_count(text) > 140) {
    text.pop_back();
    while (!valid_utf8(text)) text.pop_back();
  }
  return trimmed(std::move(text));
}
}  // namespace

struct PayrollFile::Source {
  Source() = default;
  virtual ~Source() = default;
  Source(const Source&) = delete;
  Source& operator=(const Source&) = delete;
  virtual std::optional<BulkCells> next() { return std::nullopt; }
  std::optional<Refusal> refusal;
};

struct PayrollFile::Csv : Source {
  explicit Csv(const FileBytes& content) : in(content), csv(in) { refusal = read_titles(); }

  std::optional<Refusal> read_titles() {
    const auto row = csv.next();
    if (!row) return refuse(Errc::file_refused, say("csv_empty"), verbatim(std::string(column_names)));
    if (!row->problem.empty())
      return refuse(Errc::file_refused, say("csv_first_row", row->number, row->problem),
                    verbatim(std::string(column_names)));
    for (const auto& field : row->fields) {
      const auto title = utf8_of(field);
      const auto words = plain_title(title);
      const auto* const known = std::ranges::find(titles, words, &Title::words);
      if (!words.empty() && known == titles.end()) {
        const bool payment = words.find_first_not_of("0123456789 ") == words.npos;
        return refuse(
            Errc::file_refused,
            payment ? say_bulk("bulk_no_titles", excerpt(title)) : say("csv_unknown_column", excerpt(title)),
            say_bulk("bulk_columns", column_names));
      }
      const Cell cell = words.empty() ? nullptr : cell_of(known->column);
      // A name may have two columns.
      if (cell && cell != &BulkCells::name && std::ranges::find(columns, cell) != columns.end())
        return refuse(Errc::file_refused, say("csv_column_twice", excerpt(title)), say("once"));
      columns.push_back(cell);
      untitled.push_back(words.empty());
    }
    for (const std::string_view needed : {"msisdn", "amount"})
      if (std::ranges::find(columns, cell_of(needed)) == columns.end())
        return refuse(Errc::file_refused, say("csv_column_missing", needed),
                      say_bulk("bulk_columns", column_names));
    return std::nullopt;
  }

  std::optional<BulkCells> next() override {
    while (!refusal) {
      auto row = csv.next();
      if (!row) break;
      if (row->took_the_rest || row->may_hide_rows) {
        refusal = refuse(Errc::file_refused,
                         row->took_the_rest ? say("csv_first_row", row->number, row->problem)
                                            : say_bulk("bulk_rows_in_quotes", row->number),
                         say_bulk("bulk_close_quote"));
        break;
      }
      BulkCells cells;
      cells.number = static_cast<std::int64_t>(row->number);
      // A spreadsheet may write its empty rows, too.
      if (read_row(*row, cells)) return cells;
    }
    return std::nullopt;
  }

  /// False if all cells are empty.
  bool read_row(CsvRow& row, BulkCells& cells) const {
    if (!row.problem.empty()) {
      add_error(cells, "", "", {Errc::malformed_body, "", row.problem});
      return true;
    }
    if (row.fields.size() != columns.size()) {
      add_error(cells, "", "",
                {Errc::malformed_body, "", say("csv_columns", row.fields.size(), columns.size())});
      return true;
    }
    bool any = false;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const auto field = trimmed(utf8_of(std::move(row.fields[i])));
      if (field.empty()) continue;
      any = true;
      if (untitled[i])
        add_error(
            cells, "", field,
            {Errc::unknown_field, "", say_bulk("bulk_untitled", excerpt(field)), say_bulk("bulk_a_title")});
      if (!columns[i]) continue;
      std::string& cell = cells.*columns[i];
      cell += (cell.empty() ? "" : " ") + field;
    }
    if (any) read_numbers(cells);
    return any;
  }

  FileStream in;
  CsvReader csv;
  std::vector<Cell> columns;   // null: it is left out
  std::vector<bool> untitled;  // by column
};

struct PayrollFile::Xml : Source {
  Xml(const FileBytes& content, std::string_view day) : transfers(content), today(day) {}

  std::optional<BulkCells> next() override {
    auto transfer = transfers.next();
    if (const auto& why = transfers.refusal())
      refusal = refuse(Errc::file_refused, say_bulk("bulk_file_problem", why->detail),
                       why->allowed.empty() ? verbatim("pain.001, UTF-8") : why->allowed);
    else if (!transfers.warnings().empty())  // transfers may have been lost on the way
      refusal =
          refuse(Errc::file_refused, verbatim(transfers.warnings().front()), say_bulk("bulk_right_totals"));
    else if (transfer && transfer->date > today)
      refusal = refuse(Errc::file_refused, say_bulk("bulk_later_day", excerpt(transfer->date)),
                       say_bulk("bulk_on_that_day"));
    if (refusal || !transfer) return std::nullopt;
    BulkCells cells;
    cells.number = static_cast<std::int64_t>(transfer->row.number);
    cells.payee = std::move(transfer->creditor_account);
    cells.amount = std::move(transfer->amount);
    cells.currency = std::move(transfer->currency);
    cells.reference = std::move(transfer->row.obligation_id);
    cells.purpose = one_line(std::move(transfer->remittance));
    cells.name = one_line(std::move(transfer->creditor));
    read_numbers(cells);
    return cells;
  }

  Pain001Stream transfers;
  std::string today;
};

PayrollFile::PayrollFile(const FileBytes& content, std::string_view today) {
  const auto start = content.read(0);
  if (auto wrong = not_text(start)) {
    source_ = std::make_unique<Source>();
    source_->refusal = std::move(wrong);
    return;
  }
  const auto first = start.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  if (first != start.npos && start[first] == '<')
    source_ = std::make_unique<Xml>(content.part(first, content.size() - first), today);
  else
    source_ = std::make_unique<Csv>(content);
}
PayrollFile::~PayrollFile() = default;
std::optional<BulkCells> PayrollFile::next() { return source_->next(); }
const std::optional<Refusal>& PayrollFile::refusal() const { return source_->refusal; }
}  // namespace settled
