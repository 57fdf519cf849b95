#include "http/resources/reconciliation/statement_decisions.hpp"

#include "domain/archived.hpp"
#include "http/json/json_in_operating.hpp"
#include "http/resources/setup/records.hpp"
#include "http/upload.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/hex.hpp"

namespace settled {
namespace {
/// The client that sends a sheet can choose all of it.
void add_reading(JsonObject& facts, const SheetReading& reading) {
  for (const auto& [field, title] : reading.columns) facts.text(column_setting(field), title);
  for (const auto name : mapping_choices())
    if (const auto value = choice_of(reading.mapping, name); !value.empty()) facts.text(name, value);
  if (const auto& titles = reading.columns_left_out; !titles.empty())
    facts.text("columns_left_out", listed({titles.begin(), titles.end()}));
  if (const auto& names = reading.sheets_left_out; !names.empty())
    facts.text("sheets_left_out", listed({names.begin(), names.end()}));
  if (reading.rows_left_out_count > 0)
    facts.text("rows_left_out",
               std::to_string(reading.rows_left_out_count) + ": " + rows_left_out_text(reading));
}

/// What the second person reads, and compares with the bank's own copy.
std::string facts_of_file(const ImportedFile& file) {
  constexpr std::size_t statements_max = 10;
  JsonObject facts;
  facts.text("file_name", file.name)
      .text("sha256", hex_of(file.hash))
      .text("imported_by", file.imported_by)
      .number("statements", file.statement_count)
      .number("lines", file.lines)
      .number("errors", file.errors)
      .number("warnings", file.warnings);
  if (!file.reading.columns.empty()) add_reading(facts, file.reading);
  for (std::size_t n = 0; n < std::min(file.statements.size(), statements_max); ++n) {
    const BankStatement& statement = file.statements[n].statement;
    const auto money = [&](BankAmount amount) { return amount_with_currency(amount, statement.currency); };
    auto words = file.statements[n].account.text();
    words.append(": credits ").append(money(statement.credits));
    if (statement.counts) words.append(" (").append(std::to_string(statement.counts->credits)).append(")");
    words.append(", debits ").append(money(statement.debits));
    if (statement.counts) words.append(" (").append(std::to_string(statement.counts->debits)).append(")");
    if (const auto& closing = statement.closing)
      words.append(", closes with ").append(money(closing->amount)).append(" on ").append(closing->date);
    if (statement.errors > 0) words.append(", errors: ").append(std::to_string(statement.errors));
    facts.text("statement_" + std::to_string(n + 1), words);
  }
  return facts.done();
}

std::optional<Refusal> objection_to(std::string_view kind, const ImportedFile& file) {
  if (kind == statement_acceptance_type.name) {
    if (file.standing == FileStanding::unconfirmed || file.standing == FileStanding::faulty)
      return std::nullopt;
    return Refusal{Errc::illegal_transition, "path:id",
                   say_reconciliation("file_needs_no_acceptance", file.id.text(), to_string(file.standing)),
                   say_reconciliation("a_file_to_accept")};
  }
  if (file.archived) return in_the_archive();
  if (file.standing != FileStanding::withdrawn) return std::nullopt;
  return Refusal{Errc::illegal_transition, "path:id", say_reconciliation("file_is_gone", file.id.text())};
}

Task ask_about_file(Call& call, const RecordType& kind) {
  const auto id = id_in_path<StatementFileId>(call);
  const auto reason = read_body<reason_body>(call);
  if (!id || !reason) return {};
  const ChangeRecord request{
      .caller = call.acting(), .kind = std::string(kind.name), .name = id->text(), .reason = *reason};
  return [request, now = call.now](FrontContext context, const PendingPtr& asker) {
    propose_about_file(context, asker, request, [=](const RecordsFound& found) {
      if (!found.refusals.empty()) return asker->refuse(problem_of(found.refusals, MoneyState::untouched));
      answer_changed_record(*asker, found.records, request.kind, request.name, now);
    });
  };
}
}  // namespace

void propose_about_file(const FrontContext& context, const PendingPtr& asker, const ChangeRecord& request,
                        const std::function<void(const RecordsFound&)>& then) {
  context.ask<StatementFilesFound>(
      &FrontActors::statements, ReadStatementFile{StatementFileId::from(request.name).value()}, asker,
      [=](PendingRequest&, const StatementFilesFound& found) {
        if (found.refusal.code != Errc::ok) return then({{}, {found.refusal}});
        if (auto objection = objection_to(request.kind, found.files.at(0)))
          return then({{}, {std::move(*objection)}});
        auto change = request;
        change.value = facts_of_file(found.files.at(0));
        context.ask<RecordsFound>(&FrontActors::ledger, std::move(change), asker,
                                  [then](PendingRequest&, const RecordsFound& proposed) { then(proposed); });
      });
}

Task accept_statement_file(Call& call) { return ask_about_file(call, statement_acceptance_type); }
Task retract_statement_file(Call& call) { return ask_about_file(call, statement_retraction_type); }

}  // namespace settled
