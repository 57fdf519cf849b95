#include "storage/statements/pg_files.hpp"

#include "text/catalogue/banks/reconciliation.hpp"
#include "text/json/json_value.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled {
namespace {
std::optional<BankAmount> amount_in(const pqxx::field& field) {
  const std::string_view text = field.c_str();
  const auto size = BankAmount::from(text.substr(text.starts_with('-') ? 1 : 0));
  return size && text.starts_with('-') ? -*size : size;
}

ImportedFile file_from(const pqxx::row& row) {
  ImportedFile file{.id = {uuid_in(row["id"])},
                    .name = row["file_name"].c_str(),
                    .size = number_in(row["file_size"]),
                    .fetched_from = row["fetched_from"].c_str(),
                    .imported_by = row["imported_by"].c_str(),
                    .imported_at = micros_from(row["imported_at"].c_str()),
                    .standing = file_standing_from(row["standing"].c_str()).value(),
                    .object = row["object"].c_str(),
                    .object_version = row["object_version"].c_str(),
                    .statement_count = number_in(row["statements"]),
                    .lines = number_in(row["lines"]),
                    .repeated = number_in(row["repeated"]),
                    .errors = number_in(row["errors"]),
                    .warnings = number_in(row["warnings"])};
  const pqxx::binarystring hash(row["file_hash"]);
  std::copy_n(hash.begin(), std::min(hash.size(), file.hash.size()), file.hash.begin());
  auto reading = json_value_from(row["reading"].c_str()).value_or(JsonValue{});
  reading.below.push_back(json_value_from(row["columns"].c_str()).value_or(JsonValue{}));
  reading.below.back().name = "columns";
  file.reading = sheet_reading_from(reading);
  file.proposed_as = row["proposed_as"].c_str();
  file.archived = row["archived"].as<bool>(false);
  return file;
}

BankEntry entry_from(const pqxx::row& row) {
  const auto text = [&](const char* name) { return std::string(row[name].c_str()); };
  return {.line = row["line"].as<std::size_t>(),
          .amount = amount_in(row["amount"]).value_or(BankAmount()),
          .currency = text("shown_currency"),
          .status = entry_status_from(text("status")).value(),
          .reversal = row["reversal"].as<bool>(),
          .value_date = text("value_date"),
          .booking_date = text("booking_date"),
          .type = text("transaction_type"),
          .details = {.references = {.owner = text("reference"),
                                     .end_to_end = text("end_to_end_id"),
                                     .batch = text("batch_reference"),
                                     .bank = text("bank_reference"),
                                     .creditor = {},
                                     .uetr = {}},
                      .counterparty = {text("counterparty_name"), text("counterparty_account"),
                                       text("counterparty_bank")},
                      .text = text("description"),
                      .return_reason = text("return_reason")},
          .information = text("information"),
          .charges = amount_in(row["charges"]),
          .parts = {},
          .time = text("time")};
}
}  // namespace

Refusal no_such_file(StatementFileId id) {
  return {Errc::not_found, input::subject, say_reconciliation("no_statement_file", id.text())};
}

std::vector<ImportedFile> read_files(StatementWork& work, const std::string& which,
                                     const std::string& value) {
  std::vector<ImportedFile> files;
  for (const auto& row : work.run(R"(
         select f.*, sums.*,
                (select kind from (select distinct on (kind) kind, state from records
                                   where kind in ('statement_acceptance', 'statement_retraction') and name = type_id('bst', f.id)
                                   order by kind, version desc) newest where state = 'proposed' limit 1) as proposed_as
         from bank_statements_raw f,
         lateral (select count(*) as statements, sum(last_line - first_line + 1) as lines, sum(repeated) as repeated,
                         sum(errors) as errors, sum(warnings) as warnings,
                         bool_or(stage <> 'apart' and first_day <= (select last_at::date from archive_end)) as archived
                  from bank_statements where file_id = f.id) sums
         where )" + which,
                                  value))
    files.push_back(file_from(row));
  return files;
}

BankStatement statement_from(const pqxx::row& row) {
  const auto balance = [&](const char* amount, const char* date) -> std::optional<BankBalance> {
    const auto found = amount_in(row[amount]);
    return found ? std::optional(BankBalance{*found, row[date].c_str()}) : std::nullopt;
  };
  return {
      .format = statement_format_from(row["format"].c_str()).value(),
      .line = row["line"].as<std::size_t>(),
      .reference = row["reference"].c_str(),
      .account = row["account"].c_str(),
      .currency = row["currency"].c_str(),
      .number = row["number"].c_str(),
      .page = row["page"].c_str(),
      .text = {},
      .opening = balance("opening", "opening_date"),
      .closing = balance("closing", "closing_date"),
      .available = {},
      .entry_count = static_cast<std::size_t>(number_in(row["last_line"]) - number_in(row["first_line"]) + 1),
      .credits = amount_in(row["credits"]).value_or(BankAmount()),
      .debits = amount_in(row["debits"]).value_or(BankAmount()),
      .problems = {},
      .errors = row["errors"].as<std::size_t>(),
      .warnings = row["warnings"].as<std::size_t>(),
      .counts = row["credit_count"].is_null()
                    ? std::nullopt
                    : std::optional(BankStatement::Counts{row["credit_count"].as<std::size_t>(),
                                                          row["debit_count"].as<std::size_t>()})};
}

std::optional<ImportedFile> read_file(StatementWork& work, StatementFileId id) {
  auto found = read_files(work, "f.id = $1", to_string(id.uuid));
  if (found.empty()) return std::nullopt;
  ImportedFile& file = found.front();
  for (const auto& row : work.run(
           "select * from bank_statements where file_id = $1 order by errors = 0, warnings = 0, id limit $2",
           to_string(id.uuid), ImportedFile::statements_shown)) {
    auto& one = file.statements.emplace_back(
        ImportedStatement{{uuid_in(row["account_id"])}, statement_from(row), number_in(row["repeated"])});
    if (one.statement.errors + one.statement.warnings == 0) continue;
    using enum StatementProblem::Severity;
    for (const auto& problem : work.run("select error, line, tag, phrase from bank_statement_problems where "
                                        "statement_id = $1 order by n",
                                        number_in(row["id"])))
      one.statement.problems.push_back(
          {problem[0].as<bool>() ? error : warning, problem[1].as<std::size_t>(), problem[2].c_str(),
           Text::from_stored(problem[3].c_str()).value_or(verbatim(problem[3].c_str()))});
  }
  return std::move(file);
}

std::vector<LineView> read_lines(StatementWork& work, StatementFileId file, std::int64_t after, int limit) {
  const auto range = work.one(
      "select min(first_line), max(last_line) from bank_statements where file_id = $1", to_string(file.uuid));
  const auto first = std::max(number_in(range[0]), std::min(after, number_in(range[1])) + 1);
  std::vector<LineView> lines;
  for (const auto& row : work.run(R"(
         select l.*, s.account_id, r.first, coalesce(nullif(l.currency, ''), s.currency) as shown_currency,
                exists (select from reconciliation_open_items o
                        where o.account_id = s.account_id and o.is_line and o.id = counted) as open,
                coalesce((select id from reconciliation_matches where lines[1] = counted and state = 'matched'),
                         (select id from reconciliation_matches
                          where cardinality(lines) > 1 and lines @> array[counted] and state = 'matched')) as match
         from bank_statement_lines l join bank_statements s on s.id = l.statement_id
         left join bank_statement_repeats r on r.line = l.id, coalesce(r.first, l.id) counted
         where l.id between $1 and $2 order by l.id)",
                                  first, std::min(number_in(range[1]), first + limit - 1)))
    lines.push_back({.id = number_in(row["id"]),
                     .account = {uuid_in(row["account_id"])},
                     .entry = entry_from(row),
                     .repeats = number_in(row["first"]),
                     .match = number_in(row["match"]),
                     .open = row["open"].as<bool>(),
                     .may_repeat = number_in(row["may_repeat"])});
  return lines;
}

std::string read_bytes(StatementWork& work, const ImportedFile& file, std::size_t at, std::size_t count) {
  std::string bytes;
  while (bytes.size() < count) {
    const auto from = at + bytes.size();
    const auto piece =
        work.one("select bytes from bank_statement_bytes where file_hash = $1 and n = $2",
                 pqxx::binarystring(file.hash.data(), file.hash.size()), from / statement_piece_bytes);
    const auto size = bytes.size();
    bytes.append(pqxx::binarystring(piece[0]).str(), from % statement_piece_bytes, count - size);
    ensure(bytes.size() > size, "a stored file has all its bytes");
  }
  return bytes;
}
}  // namespace settled
