#include "formats/orders/payroll.hpp"

#include "domain/beneficiaries/bank_account.hpp"
#include "domain/bulk/row_payee.hpp"
#include "domain/wallets/providers.hpp"
#include "domain/written/written_date.hpp"
#include "formats/file_kind.hpp"
#include "formats/orders/pain001.hpp"
#include "formats/sheets/rival_amounts.hpp"
#include "formats/sheets/table.hpp"
#include "text/catalogue/bulk.hpp"
#include "text/catalogue/files.hpp"
#include "text/catalogue/office.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
using Holds = TableColumn::Holds;

enum Place : std::uint8_t {
  payee,
  amount,
  id_type,
  currency,
  reference,
  purpose,
  name,
  bank_account,
  its_bank,
  paid_by,
  sort_code,
  provider,
  birth_date
};
constexpr auto payroll_columns = std::to_array<TableColumn>({
    {.field = "msisdn", .holds = Holds::payee, .required = true, .or_else = {"bank_account"}},
    {.field = "amount", .holds = Holds::amount, .required = true},
    {.field = "id_type", .decides = true},
    {.field = "currency", .holds = Holds::currency, .decides = true},
    {.field = "reference", .holds = Holds::id},
    {.field = "purpose"},
    {.field = "name", .holds = Holds::name},
    {.field = "bank_account", .holds = Holds::id, .decides = true},
    {.field = "bic"},
    {.field = "method"},
    {.field = "clearing_number", .holds = Holds::id},
    {.field = "provider"},
    {.field = "birth_date", .holds = Holds::id},
});

// No list of the payee has "payer" or "sender", and none has "account" alone: that may be at a bank.
constexpr std::string_view of_payee =
    "payee party receiver recipient beneficiary beneficiaire destinataire employee employe salarie staff "
    "agent "
    "worker client customer";
constexpr std::string_view of_number =
    "payee party receiver recipient beneficiary beneficiaire destinataire employee employe salarie staff "
    "agent "
    "worker client customer to n no nr num numero number money wallet portefeuille compte account contact "
    "mtn "
    "orange moov wave";
constexpr std::string_view of_bank_account =
    "payee recipient beneficiary beneficiaire employee employe salarie n no nr num numero number code "
    "account compte bank banque bancaire rib";

constexpr auto payroll_titles = std::to_array<Title>({
    {"bank_account", "iban", "", of_bank_account},
    {"bank_account", "rib", "", of_bank_account, true},
    {"bank_account", "account compte", "bank bancaire", of_bank_account, true},
    {"bank_account", "account compte", "n no nr num numero number", of_bank_account, true},
    {"bic", "bic swift", "", of_bank_account},
    {"clearing_number", "sort sortcode clearing routing", "", of_bank_account},
    {"clearing_number", "bank banque bancaire", "code", "", true},
    {"provider", "network operator operateur provider reseau telco", "", "mobile momo money wallet"},
    birth_date_title,
    {"bank_account", "coordonnees details", "bancaires bank", of_bank_account, true},
    {"method", "method methode mode moyen", "paiement pay payment reglement"},
    {"id_type", "type", "id identifier identifiant", of_payee},
    {"id_type", "idtype partyidtype"},
    {"msisdn", phone_titles, "", of_number},
    {"msisdn", "valeur value", "id identifiant", of_payee},
    {"msisdn", "identifier identifiant", "party payee receiver recipient"},
    {"msisdn", "party", "id"},
    {"msisdn", "idvalue partyidentifier partyid"},
    {"reference", "reference ref matricule", "",
     "n no num numero number payment paiement transaction employe"},
    {"reference", "employee employe salarie staff agent", "id n no num numero number code"},
    {"msisdn", "numero number wallet portefeuille contact", "",
     "payee receiver recipient beneficiary beneficiaire destinataire n no mtn orange moov wave", true},
    {"amount", "amount amt montant somme salary salaire net wage wages pay", "",
     "a to be payer paye verser envoyer transferer paid payable due total monthly mensuel mois transfer "
     "payment "
     "paiement"},
    {"amount", "payer verser", "a", "total"},
    {"amount", "take", "home", "pay"},
    {"currency", "currency devise monnaie ccy", "", "code"},
    {"purpose", "purpose description motif objet libelle narration narrative reason", "",
     "payment paiement for"},
    {"name", person_name_titles, "", parts_of_a_name},
    {"name", person_name_titles, of_payee, parts_of_a_name},
    {"name", of_payee, "", "", true},
});

BulkCells corrected(BulkCells cells, const RowEdit& edit) {
  for (const auto& [place, cell] : {std::pair(payee, &cells.payee),
                                    {amount, &cells.amount},
                                    {currency, &cells.currency},
                                    {reference, &cells.reference},
                                    {purpose, &cells.purpose},
                                    {name, &cells.name},
                                    {bank_account, &cells.bank_account},
                                    {its_bank, &cells.bank},
                                    {paid_by, &cells.method},
                                    {sort_code, &cells.bank},
                                    {provider, &cells.provider},
                                    {birth_date, &cells.birth_date}})
    if (const auto typed = edit.find(std::string(payroll_columns.at(place).field)); typed != edit.end())
      *cell = typed->second;
  // A new method replaces all that the row has said about its wallet.
  if (edit.contains("method") && !edit.contains("provider")) cells.provider.clear();
  if (edit.contains("id_type")) cells.id_type = edit.at("id_type");
  if (edit.contains("amount"))
    cells.decimal = DecimalSign::unknown;  // the person need not write as the file does
  return cells;
}

/// At most 140 characters in one line: a bank may write more than a wallet shows.
std::string shortened(const std::string& whole) {
  auto text = with_plain_blanks(whole);
  if (!valid_utf8(text) || has_control(text)) return {};
  for (std::size_t at = 0, count = 0; at < text.size(); at += utf8_length(text, at))
    if (++count > 140) {
      text.resize(at);
      break;
    }
  return std::string(without_outer_blanks(text));
}

/// A column of any title may say that this row is not paid to its phone number.
std::optional<Refusal> question_about_unread(const TableReader& table, const SheetRow& row,
                                             const BulkCells& read) {
  for (std::size_t place = 0; place < row.cells.size(); ++place) {
    const auto cell = plain_cell(row.cells[place].text);
    if (cell.empty() || table.is_read(place)) continue;
    const auto ask = [&](const std::string& field) {
      const auto letters = column_letters(place);
      return Refusal{
          Errc::file_refused, field + "_column",
          say_file("may_name_payee", say_file("titled_column", table.name_of_column(place), letters),
                   say_file("value_in_row", excerpt(cell), row.number)),
          field == "msisdn" ? say_file("choose_column", field) : say_file("read_or_leave", field, letters)};
    };
    const auto number = field_of_number(table.name_of_column(place), cell, read.payee);
    if (number == "msisdn" && !table.is_chosen("msisdn")) return ask("msisdn");
    if (read.bank_account.empty() && !table.is_chosen("bank_account") &&
        (number == "bank_account" || (looks_like_iban(cell) && iban_from(cell)) || rib_around(row, place)))
      return ask("bank_account");
    if (read.method.empty() && !table.is_chosen("method") && rules_out_a_wallet(cell)) return ask("method");
    if (read.provider.empty() && read.bank_account.empty() && !table.is_chosen("provider") &&
        !table.is_chosen("method") && is_provider_name(cell) && provider_named(read.method).empty())
      return ask("provider");
  }
  return std::nullopt;
}

/// True for a phone number or a bank account.
bool names_a_payee(std::string_view cell) {
  constexpr std::ptrdiff_t digits_min = 8;
  return std::ranges::count_if(cell, [](char c) { return c >= '0' && c <= '9'; }) >= digits_min &&
         written_date(cell).day_first.empty() && written_date(cell).month_first.empty();
}
}  // namespace

TableForm payroll_form() { return {payroll_columns, payroll_titles, nullptr, names_a_payee}; }

PayrollFile::PayrollFile(const FileBytes& content, std::string_view today, const FileChoices& choices)
    : today_(std::max(std::string(today),
                      choices.pay_at == 0 ? "" : rfc3339(choices.pay_at).substr(0, today.size()))),
      edits_(choices.edits) {
  if (const auto kind = kind_of_file(content); kind && *kind == FileKind::xml) {
    transfers_ = std::make_unique<Pain001Stream>(content);
    return;
  }
  open_table(content, choices);
  if (refusal_ || table_->places(bank_account).empty()) return;
  may_be_wallets_ = !choices.columns.contains("bank_account") &&
                    !any_listed("bancaire bancaires bank banque iban rib",
                                folded_words(table_->layout().titles.at("bank_account")));
  // The first row of an account is as doubtful as the others.
  std::size_t rows = 0;
  for (auto cells = next_corrected(); cells && ++rows <= file_rows_max; cells = next_corrected())
    holders_.note(*cells);
  open_table(content, choices);
}

void PayrollFile::open_table(const FileBytes& content, const FileChoices& choices) {
  edits_ = choices.edits;
  table_ = std::make_unique<TableReader>(content, payroll_form(), choices);
  refusal_ = table_->refusal();
  if (refusal_) return;
  rivals_ = std::make_unique<RivalAmounts>(table_->table().heading, payroll_form());
  const auto titles = table_->table().heading.titles;
  provider_above_ = is_provider_name(table_->layout().sheet) ? table_->layout().sheet : "";
  provider_columns_.clear();
  for (std::size_t place = 0; place < titles.size(); ++place)
    if (table_->is_read(place)
            ? std::ranges::count(table_->places(payee), place) > 0 && !provider_named(titles[place]).empty()
            : is_provider_name(titles[place]))
      provider_columns_.emplace_back(place, titles[place]);
}

/// Returns what names the provider of a row that has no cell for it: the title of its number or of a column
/// that it has ticked, or else the heading above it or the name of its sheet.
std::string PayrollFile::provider_around(const SheetRow& row) {
  for (std::string& heading : table_->new_headings())
    if (is_provider_name(heading)) provider_above_ = std::move(heading);
  if (table_->is_chosen("provider")) return {};
  for (const auto& [place, title] : provider_columns_)
    if (const auto cell = place < row.cells.size() ? plain_cell(row.cells[place].text) : "";
        !cell.empty() && !listed_in("- 0 false faux n no non False Faux N No Non FALSE FAUX NO NON", cell))
      return title;
  return provider_above_;
}

PayrollFile::~PayrollFile() = default;

FileLayout PayrollFile::layout() const { return table_ ? table_->layout() : FileLayout{}; }

std::optional<BulkCells> PayrollFile::next() {
  auto cells = next_corrected();
  if (cells) cells->account_also_in = holders_.rival_of(*cells);
  return cells;
}

std::optional<BulkCells> PayrollFile::next_corrected() {
  if (refusal_) return std::nullopt;
  while (auto cells = table_ ? next_row() : next_transfer()) {
    const auto edit = edits_.extract(cells->number);
    if (!edit) return cells;
    if (!edit.mapped().empty()) return corrected(*std::move(cells), edit.mapped());
  }
  if (!refusal_ && !edits_.empty())
    refusal_ = file_refusal(say_office("no_such_row", edits_.begin()->first), say_office("row_of_the_file"));
  return std::nullopt;
}

std::optional<BulkCells> PayrollFile::next_row() {
  auto row = table_->next();
  if (!row) {
    refusal_ = table_->refusal() ? table_->refusal() : rivals_->question(table_->table(), payroll_form());
    return std::nullopt;
  }
  if (!row->problem) rivals_->take(row->written);
  BulkCells cells{.number = static_cast<std::int64_t>(row->number),
                  .payee = std::move(row->cells[payee]),
                  .amount = std::move(row->cells[amount]),
                  .currency = std::move(row->cells[currency]),
                  .reference = std::move(row->cells[reference]),
                  .purpose = in_one_line(std::move(row->cells[purpose])),
                  .name = in_one_line(std::move(row->cells[name])),
                  .unit = table_->unit(),
                  .decimal = row->decimal,
                  .bank_account = std::move(row->cells[bank_account]),
                  .bank = std::move(row->cells[its_bank]),
                  .method = std::move(row->cells[paid_by]),
                  .provider = row->cells[provider].empty() ? provider_around(row->written)
                                                           : std::move(row->cells[provider]),
                  .birth_date = std::move(row->cells[birth_date])};
  if (const auto& places = table_->places(bank_account); !places.empty()) {
    cells.has_accounts = true;
    if (auto rib = rib_around(row->written, places.front())) {
      cells.bank_account = std::move(rib->number);
      table_->use_columns(rib->first_column, rib_parts);
    } else if (cells.bank.empty() && !row->cells[sort_code].empty() && !iban_from(cells.bank_account)) {
      cells.bank = std::move(row->cells[sort_code]);
    }
  }
  if (may_be_wallets_ && !cells.bank_account.empty() && cells.bank.empty() &&
      !looks_like_iban(cells.bank_account)) {
    refusal_ = {Errc::file_refused, "bank_account_column",
                say_file("account_or_wallet", table_->layout().titles.at("bank_account"), cells.number),
                say_file("choose_account_column")};
    return std::nullopt;
  }
  refusal_ = question_about_unread(*table_, row->written, cells);
  if (refusal_) return std::nullopt;
  if (table_->layout().titles.contains("id_type")) cells.id_type = std::move(row->cells[id_type]);
  if (row->problem) cells.errors.push_back(cell_error("", "", *row->problem));
  return cells;
}

std::optional<BulkCells> PayrollFile::next_transfer() {
  auto transfer = transfers_->next();
  if (const auto& why = transfers_->refusal())
    refusal_ = file_refusal(say_bulk("bulk_file_problem", why->detail),
                            why->allowed.empty() ? verbatim("pain.001") : why->allowed);
  else if (!transfers_->warnings().empty())  // transfers may have been lost on the way
    refusal_ = file_refusal(transfers_->warnings().front(), say_bulk("bulk_right_totals"));
  else if (transfer && transfer->date > today_)
    refusal_ =
        file_refusal(say_bulk("bulk_later_day", excerpt(transfer->date)), say_bulk("bulk_on_that_day"));
  if (refusal_ || !transfer) return std::nullopt;
  BulkCells cells{.number = static_cast<std::int64_t>(transfer->row.number),
                  .payee = std::move(transfer->creditor_account),
                  .amount = std::move(transfer->amount),
                  .currency = std::move(transfer->currency),
                  .reference = std::move(transfer->row.obligation_id),
                  .purpose = shortened(transfer->remittance),
                  .name = shortened(transfer->creditor),
                  .decimal = DecimalSign::point,
                  .bank = std::move(transfer->creditor_bic)};
  if (transfer->has_iban) cells.id_type = to_string(IdType::IBAN);
  if (transfer->no_transfer) cells.errors.push_back(cell_error("", "", *transfer->no_transfer));
  return cells;
}
}  // namespace settled
