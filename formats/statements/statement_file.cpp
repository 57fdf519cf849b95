#include "formats/statements/statement_file.hpp"

#include "formats/file_kind.hpp"
#include "formats/statements/camt_reader.hpp"
#include "formats/statements/json_reader.hpp"
#include "formats/statements/mt_fields.hpp"
#include "formats/statements/mt_reader.hpp"
#include "formats/statements/pawapay_reader.hpp"
#include "formats/statements/sheets/sheet_reader.hpp"
#include "formats/zip_file.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/sheets.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <set>

namespace settled {
namespace {
SheetReading read_one_file(const FileBytes& content, const StatementChoices& choices,
                           StatementBuilder& builder) {
  const auto before = builder.statements();
  SheetReading reading;
  const auto kind = kind_of_file(content);
  if (!kind)
    builder.refuse(file_refusal(
        kind.refusal().detail,
        say_statement("statement_or_saved", say_statement("statement_formats"), kind.refusal().allowed)));
  else if (*kind == FileKind::xml)
    read_camt(content, builder);
  else if (*kind == FileKind::text && begins_as_json(content.read(0)))
    read_json_statement(content, builder);
  else if (*kind == FileKind::text && has_mt_fields(text_pieces(content)()))
    read_mt(content, builder);
  else if (*kind == FileKind::text && begins_as_pawapay(text_pieces(content)()))
    read_pawapay(content, choices, builder);
  else if (content.size() > 0)
    reading = read_statement_sheet(content, choices, builder);
  builder.end();
  if (builder.statements() == before)
    builder.refuse(file_refusal(say_statement("no_statement"), say_statement("statement_formats")));
  return reading;
}

/// Without folders, and without what a Mac adds. Empty: it is no ZIP file, or a document in the form of one.
std::vector<ZipFile::Part> files_in(const ZipFile& zip) {
  if (zip.has("_rels/.rels") || zip.has("content.xml")) return {};
  auto parts = zip.parts();
  std::erase_if(parts, [](const ZipFile::Part& part) {
    return part.name.ends_with('/') || part.name.starts_with("__MACOSX/") || part.name.ends_with(".DS_Store");
  });
  std::ranges::sort(parts, {}, &ZipFile::Part::name);
  return parts;
}

/// Each file is unpacked into memory, because a reader goes through it more than once.
SheetReading read_zip(const ZipFile& zip, const std::vector<ZipFile::Part>& parts,
                      const StatementChoices& choices, StatementBuilder& builder) {
  const auto refuse = [&](Text why) {
    builder.refuse(file_refusal(std::move(why), say_statement("unpack_it")));
  };
  const StatementLimits& limits = builder.limits();
  std::size_t bytes = 0;
  for (const ZipFile::Part& part : parts)
    if (part.size > limits.zipped_bytes_max || (bytes += part.size) > limits.zip_bytes_max)
      refuse(say_statement("zip_too_large", limits.zip_bytes_max >> 20U, limits.zipped_bytes_max >> 20U));
  SheetReading first;
  for (auto part = parts.begin(); part != parts.end() && !builder.refusal(); ++part) {
    std::string content;
    const Pieces next = zip.part(part->name);
    for (auto piece = next(); !piece.empty(); piece = next()) content += piece;
    if (zip.fault() != ZipFile::Fault::none) {
      refuse(zip.fault() == ZipFile::Fault::password ? say_statement("zip_password")
                                                     : say_statement("zip_damaged"));
      break;
    }
    builder.begin_file(excerpt(part->name.substr(part->name.rfind('/') + 1)));
    auto reading = read_one_file(FileBytes(std::move(content)), choices, builder);
    builder.begin_file("");
    if (first.columns.empty())
      first = std::move(reading);
    else if (reading.columns.empty() || reading.columns == first.columns)
      first.rows_left_out_count += reading.rows_left_out_count;
    else
      refuse(say_statement("zip_layouts"));
  }
  return first;
}

StatementFile read_file(const FileBytes& content, const StatementChoices& choices, const StatementSink& sink,
                        const StatementLimits& limits) {
  if (content.size() > limits.file_bytes_max)
    return {file_refusal(say_statement("statement_file_large", limits.file_bytes_max >> 20U),
                         say_statement("statement_period"))};
  StatementBuilder builder(sink, limits);
  const auto kind = kind_of_file(content);
  const auto zip = kind && *kind == FileKind::workbook ? std::optional(ZipFile(content, limits.zip_bytes_max))
                                                       : std::nullopt;
  const auto parts = zip ? files_in(*zip) : std::vector<ZipFile::Part>();
  // The number of a row says nothing about its file.
  if (parts.size() > 1 && !choices.sheet.rows.empty())
    return {file_refusal(say_statement("zip_rows"), say_statement("unpack_it"))};
  auto reading = zip && !parts.empty() ? read_zip(*zip, parts, choices, builder)
                                       : read_one_file(content, choices, builder);
  return {builder.refusal(), std::move(reading)};
}

/// Adds to a question what the file would add up to with each answer, to be compared with the bank's portal.
void add_outcomes(Refusal& question, const FileBytes& content, const StatementChoices& choices,
                  const StatementLimits& limits) {
  const auto slash = std::min(question.field.find('/'), question.field.size());
  const auto asked = question.field.substr(0, slash), name = asked == "sides" ? "rows" : asked;
  const auto about = slash == question.field.size() ? "" : question.field.substr(slash + 1) + '=';
  Text detail = question.detail;
  std::set<std::pair<BankAmount, BankAmount>> outcomes;
  for (const std::string_view answer : answers_that_change_sums(asked)) {
    const auto value = about + std::string(answer);
    StatementChoices answered = choices;
    BankAmount credits, debits;
    const StatementSink sums{[](BankEntry&&) {},
                             [&](BankStatement&& statement) {
                               credits += statement.credits;
                               debits += statement.debits;
                             }};
    if (set_choice(answered.sheet, name, value) || read_file(content, answered, sums, limits).refusal)
      continue;
    outcomes.emplace(credits, debits);
    detail = say_sheet("with_answer", std::move(detail), name, value, credits.text(), debits.text());
  }
  if (outcomes.size() > 1) question.detail = std::move(detail);
}
}  // namespace

StatementFile read_statements(const FileBytes& content, const StatementChoices& choices,
                              const StatementSink& sink, const StatementLimits& limits) {
  constexpr std::size_t read_again_bytes_max = 8U << 20U;  // A refusal must come quickly.
  auto file = read_file(content, choices, sink, limits);
  if (file.refusal && content.size() <= read_again_bytes_max)
    add_outcomes(*file.refusal, content, choices, limits);
  return file;
}

}  // namespace settled
