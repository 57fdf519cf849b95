#include "http/resources/bulk/bulk_sheets.hpp"

#include "api/access/own_files.hpp"
#include "domain/payouts/payout.hpp"
#include "formats/sheets/csv.hpp"
#include "formats/sheets/workbook.hpp"
#include "http/resources/bulk/bulk_json.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/encoding/encodings.hpp"
#include "text/encoding/unicode.hpp"

#include <algorithm>
#include <sstream>

namespace settled {
namespace {
constexpr int result_page = 1'000;

/// A CSV file as a spreadsheet of this language opens it.
struct CsvFile {
  explicit CsvFile(Lang lang) : csv(text, lang) { text << byte_order_mark; }
  std::ostringstream text;
  CsvWriter csv;
  bool with_banks = false;      // a result has two more columns
  bool with_providers = false;  // and one more
};

Response download(const std::string& name, std::string body) {
  Response response;
  response.content_type = name.ends_with(".csv") ? "text/csv; charset=utf-8" : workbook_type;
  response.headers.emplace_back("Content-Disposition", "attachment; filename=\"" + name + '"');
  response.body = std::move(body);
  return response;
}

/// "paie-decembre-resultat.csv" for "Paie décembre.xlsx".
std::string result_name(const BulkJob& job, Lang lang) {
  std::string name;
  for (const std::string& word :
       folded_words(std::string_view(job.file_name).substr(0, job.file_name.rfind('.'))))
    if (std::ranges::all_of(word, [](char c) { return c > ' ' && c < 127; })) name += word + '-';
  return (name.empty() ? job.id.text() + '-' : name) + say_file("result_name").in(lang) + ".csv";
}

/// Programs read the English file, so it has the words of the API.
std::string status_in(Lang lang, BulkItemStatus status) {
  if (lang == Lang::en) return std::string(to_string(status));
  const std::array words{say_file("row_rejected"), say_file("row_validated"), say_file("row_submitted"),
                         say_file("row_unknown"),  say_file("row_completed"), say_file("row_failed")};
  return words.at(static_cast<std::size_t>(status)).in(lang);
}

bool pays_banks(const BulkJob& job, const std::vector<BulkItem>& first_items) {
  return std::ranges::count(job.totals, at_a_bank, &BulkTotal::operator_code) > 0 ||
         std::ranges::any_of(first_items,
                             [](const BulkItem& item) { return item.row.operator_code == at_a_bank; });
}

void write_result_titles(CsvFile& result, Lang lang) {
  CsvWriter& csv = result.csv;
  for (const Text& title :
       {say_bulk("bulk_column_row"), say_bulk("bulk_column_phone"), say_bulk("bulk_column_amount"),
        say_bulk("bulk_column_currency"), say_bulk("bulk_column_ref"), say_bulk("bulk_column_name"),
        say_bulk("bulk_column_status"), say_bulk("bulk_column_operator"), say_bulk("bulk_column_payment"),
        say_bulk("bulk_column_operator_ref"), say_bulk("bulk_column_fee"), say_bulk("bulk_column_payee_fee"),
        say_bulk("bulk_column_error")})
    csv.text(title.in(lang));
  if (result.with_banks) csv.text("IBAN / RIB").text("BIC");
  if (result.with_providers) csv.text(say_bulk("bulk_column_method").in(lang));
  csv.end_row();
}

/// The result has the job's currency, one type of payee, only known providers and no hidden row, so it would
/// hide these errors.
bool would_pass_again(const BulkRow& row) {
  return std::ranges::any_of(row.errors, [&row](const BulkError& error) {
    return error.column == "currency" || error.column == "id_type" ||
           (error.column == "provider" && row.provider.empty()) || error.code == Errc::currency_mismatch ||
           (error.column.empty() && row.amount == 0);
  });
}

void write_result_row(CsvFile& result, const BulkJob& job, const BulkItem& item, Lang lang) {
  CsvWriter& csv = result.csv;
  const BulkRow& row = item.row;
  const bool to_bank = result.with_banks && row.operator_code == at_a_bank;
  const Settlement* payment = item.payment ? &**item.payment : nullptr;
  csv.number(std::to_string(row.number));
  // With a blank, so that a spreadsheet does not shorten it to 2.2E+11.
  if (const auto digits = std::to_string(row.payee.digits()); row.payee)
    csv.text(digits.substr(0, 3) + ' ' + digits.substr(3));
  else if (to_bank)
    csv.text("");
  else
    csv.text(row.party ? row.party.text() : row.given_payee);
  if (would_pass_again(row))
    csv.text("?");
  else if (row.amount != 0)
    csv.number(format_amount(row.amount, job.currency));
  else
    csv.text(row.given_amount);
  csv.text(job.currency.code()).text(row.reference).text(row.name).text(status_in(lang, item.status()));
  csv.text(operator_of(item) == in_house ? say_file("in_the_house").in(lang) : operator_of(item));
  csv.text(payment ? payment->id.text() : "").text(payment ? payment->bank_reference : "");
  if (payment && item.status() != BulkItemStatus::FAILED)
    csv.number(format_amount(payment->fee, job.currency));
  else
    csv.text("");
  csv.number(item.payee_fee);
  const bool failed = payment && !payment->failure_code.empty();
  std::string why = failed ? detail_in(lang, *payment, payment->failure_detail) : "";
  if (payment && payment->returned != 0) why = return_in_words(*payment).in(lang);
  for (const BulkError& error : row.errors) why += (why.empty() ? "" : " ") + message_of(error, job, lang);
  if (row.rerun_in)
    why = say_bulk("bulk_row_in_rerun", row.rerun_in.text()).in(lang) + (why.empty() ? "" : " ") + why;
  if (!job.note.empty() && item.status() != BulkItemStatus::COMPLETED)
    why = job.note.in(lang) + (why.empty() ? "" : " ") + why;
  csv.text(why);
  if (to_bank)
    csv.text(row.party ? row.party.id : row.given_payee).text(row.bank);
  else if (result.with_banks)
    csv.text("").text("");
  if (result.with_providers) csv.text(row.provider);
  csv.end_row();
}

/// Reads the rows in pages, so that 100,000 of them need no more memory than their text.
void write_result(FrontContext context, const PendingPtr& asker, const std::shared_ptr<CsvFile>& result,
                  const ReadBulkItems& page) {
  context.ask<BulkItemPage>(&FrontActors::bulk, page, asker, [=](PendingRequest& t, BulkItemPage& found) {
    keep_only_own(t.viewer, found);
    if (!found.job) return t.refuse(nothing_here(say_bulk("bulk_no_job", page.job.text())));
    // People upload the unpaid rows of a result again. Without its provider, a row would pay another wallet.
    if (!result->with_providers &&
        std::ranges::any_of(found.items, [](const BulkItem& item) { return !item.row.provider.empty(); })) {
      const auto wider = std::make_shared<CsvFile>(t.lang);
      wider->with_providers = true;
      auto first = page;
      first.after = 0;
      return write_result(context, asker, wider, first);
    }
    if (page.after == 0) {
      result->with_banks = pays_banks(*found.job, found.items);
      write_result_titles(*result, t.lang);
    }
    for (const BulkItem& item : found.items) write_result_row(*result, *found.job, item, t.lang);
    if (found.next == 0)
      return t.answer(download(result_name(*found.job, t.lang), std::move(result->text).str()));
    auto next = page;
    next.after = found.next;
    write_result(context, asker, result, next);
  });
}

/// It has no example row, because somebody would pay it.
Response template_in(Lang lang, bool as_workbook) {
  std::vector<SheetCell> titles;
  for (const Text& title :
       {say_file("template_name"), say_file("template_reference"), say_file("template_phone"),
        say_file("template_amount"), say_file("template_purpose")})
    titles.push_back({title.in(lang)});
  const auto name = say_file("template_file").in(lang);
  if (as_workbook) return download(name + ".xlsx", write_workbook(name, {titles}, {1, 2}));
  CsvFile file(lang);
  for (const SheetCell& title : titles) file.csv.text(title.text);
  file.csv.end_row();
  return download(name + ".csv", std::move(file.text).str());
}

}  // namespace

Task bulk_template(Call& call) {
  const auto query = query_of(call, {"format", "lang"});
  if (!query) return {};
  const auto& format = (*query)["format"];
  if (!format.empty() && format != "csv" && format != "xlsx")
    call.errors.push_back(not_allowed("format", format, verbatim("csv, xlsx")));
  return [lang = lang_of(call, *query), as_workbook = format == "xlsx"](
             FrontContext, const PendingPtr& asker) { asker->answer(template_in(lang, as_workbook)); };
}

Task bulk_result(Call& call) {
  const auto query = query_of(call, {"lang"});
  const auto id = id_in_path<BulkId>(call);
  if (!query || !id) return {};
  return [id = *id, lang = lang_of(call, *query)](FrontContext context, const PendingPtr& asker) {
    asker->lang = lang;
    const auto file = std::make_shared<CsvFile>(asker->lang);
    write_result(context, asker, file, {.job = id, .after = 0, .limit = result_page});
  };
}
}  // namespace settled
