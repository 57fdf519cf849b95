#include "formats/orders/order_sheet.hpp"

#include "domain/settlements/order_fields.hpp"
#include "domain/written/written_date.hpp"
#include "formats/file_kind.hpp"
#include "text/catalogue/files.hpp"
#include "text/closest_name.hpp"
#include "text/encoding/plain_text.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <array>
#include <iterator>

namespace settled {
namespace {
using Holds = TableColumn::Holds;

constexpr std::string_view a_bank = "bank banque bic swift";
constexpr auto titles = std::to_array<Title>({
    {"obligation_id", "obligation invoice facture", "", "id n no num numero number ref reference"},
    {"obligation_id", "reference ref", "", "n no num numero number", true},
    {"from_bank", a_bank, "from payer payeur payeuse emettrice debtor sender paying donneur", "code ordre"},
    {"from_bank", "payer payeur debtor donneur from", "", "ordre", true},
    {"to_bank", a_bank, "to payee beneficiary beneficiaire destinataire creditor receiver receiving", "code"},
    {"to_bank", "payee beneficiary beneficiaire destinataire creditor to", "", "", true},
    {"amount", "amount amt montant somme", "", "a to payer regler pay net total due"},
    {"amount", "net", "payer pay", "a to"},
    {"currency", "currency devise monnaie ccy", "", "code"},
    {"settlement_date", "date", "settlement reglement paiement payment execution"},
    {"settlement_date", "date", "", "value valeur", true},
    {"priority", "priority priorite urgence"},
    {"method", "method methode"},
    {"purpose", "purpose motif objet libelle"},
    {"metadata", "metadata"},
    {"kind", "kind"},
    {"outside_window", "outside", "window"},
    {"insufficient_funds", "insufficient", "funds"},
    {"allow_repeat", "allow", "repeat"},
    {"allow_repeat", "instalment"},
    {"allow_repeat", "versement", "partiel"},
});

std::vector<TableColumn> order_columns() {
  std::vector<TableColumn> columns;
  for (const OrderField& field : order_fields()) {
    const auto name = field.name;
    const Holds holds = name == "amount"          ? Holds::amount
                        : name == "currency"      ? Holds::currency
                        : name == "to_bank"       ? Holds::payee
                        : name == "obligation_id" ? Holds::id
                                                  : Holds::words;
    // The currency may stand in the title of the amount.
    columns.push_back({name, holds, field.required && name != "currency", name != "purpose"});
  }
  return columns;
}

std::string in_capitals(std::string text) {
  for (char& c : text) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return text;
}

/// "Haute" as "HIGH".
std::string priority_in(const std::string& cell) {
  const auto words = folded_words(cell);
  for (const auto& [word, priority] :
       {std::pair("normale", "NORMAL"), {"haute", "HIGH"}, {"urgente", "URGENT"}})
    if (words.size() == 1 && words[0] == word) return priority;
  return in_capitals(cell);
}

/// "FCFA" is the franc of the payer's country. A word that does not name one currency comes back as it is.
std::string currency_in(const std::string& word, std::string_view payer) {
  if (currency_from(word)) return word;
  std::vector<std::string_view> meant;
  for (std::uint8_t i = 0; i < Currency::count(); ++i)
    if (can_mean(word, Currency::from_index(i))) meant.push_back(Currency::from_index(i).code());
  if (meant.size() == 1) return std::string(meant[0]);
  const auto country = payer.size() < 6 ? "??" : payer.substr(4, 2);
  for (const auto& [code, countries] :
       {std::pair<std::string_view, std::string_view>("XOF", "BJ BF CI GW ML NE SN TG"),
        {"XAF", "CM CF TD CG GQ GA"}})
    if (std::ranges::count(meant, code) > 0 && countries.find(country) != countries.npos)
      return std::string(code);
  return word;
}

/// Brings amount and currency into the form of the API.
std::optional<Refusal> read_money(OrderText& text, const std::string& unit_of_column, DecimalSign decimal) {
  auto& word = text["currency"];
  if (word.empty()) word = written_amount(text["amount"]).value_or(WrittenAmount{}).unit;
  if (word.empty()) word = unit_of_column;
  if (!word.empty()) word = currency_in(word, text["from_bank"]);
  const auto currency = currency_from(word);
  if (!currency || text["amount"].empty()) return std::nullopt;
  auto money = amount_in_cell(text["amount"], *currency, decimal, unit_of_column);
  text["amount"] = money ? format_amount(money->minor, *currency) : "1";  // its own problem is enough
  if (money) return std::nullopt;
  money.refusal().field = "amount";
  return std::move(money.refusal());
}
}  // namespace

TableForm order_form() {
  static const auto columns = order_columns();
  return {columns, titles};
}

OrderSheet::OrderSheet(const FileBytes& content, const FileChoices& choices)
    : table_(content, order_form(), choices), dates_(choices.dates) {
  if (!table_.refusal()) check_columns(choices);
}

/// Without its column "setlement_date", a file would be paid today.
void OrderSheet::check_columns(const FileChoices& choices) {
  std::vector<std::string_view> absent;
  for (const OrderField& field : order_fields())
    if (const std::string name(field.name);
        !layout().titles.contains(name) && !choices.columns.contains(name))
      absent.push_back(field.name);
  constexpr std::size_t shortest = 6;  // short words are all alike
  for (const std::string& title : layout().columns_left_out)
    if (const auto field = title.size() < shortest ? "" : closest_name(title, absent); !field.empty())
      table_.refuse(
          file_refusal(say_file("column_misspelt", title, field), say_file("choose_column", field)));
}

void OrderSheet::decide_dates(const std::string& cell, std::size_t row) {
  std::array<Text, 3> proofs;  // by DateOrder
  table_.scan(order_form().place("settlement_date"), [&](std::string_view other, std::size_t number) {
    auto& proof = proofs.at(static_cast<std::size_t>(written_date(other).proves()));
    if (proof.empty()) proof = say_file("value_in_row", excerpt(other), number);
  });
  const Text &day = proofs[static_cast<std::size_t>(DateOrder::day_first)],
             &month = proofs[static_cast<std::size_t>(DateOrder::month_first)];
  const auto date = written_date(cell);
  if (day.empty() != month.empty())
    dates_ = day.empty() ? DateOrder::month_first : DateOrder::day_first;
  else
    table_.refuse(file_refusal(
        day.empty() ? say_file("date_two_meanings", excerpt(cell), row, date.day_first, date.month_first)
                    : say_file("dates_disagree", day, month),
        say_file("choose_dates")));
}

/// A cell that is no day comes back as it is.
std::string OrderSheet::day_in(const std::string& cell, std::size_t row) {
  if (cell.empty() || valid_date(cell)) return cell;
  const auto date = written_date(cell);
  if (dates_ == DateOrder::unknown && date.day_first != date.month_first) decide_dates(cell, row);
  const auto& day = dates_ == DateOrder::month_first ? date.month_first : date.day_first;
  return day.empty() ? cell : day;
}

/// Earlier versions made the key of the cells with their blanks, and read each date with the day first.
std::string OrderSheet::former_key(const TableRow& cells, const SettlementOrder& order) const {
  const auto written = [&](std::string_view field) {
    return std::string(table_.as_written(cells.written, order_form().place(field)));
  };
  SettlementOrder former = order;
  former.obligation_id = written("obligation_id");
  if (order.allow_repeat) {
    former.purpose = written("purpose");
    if (!order.metadata.empty()) former.metadata = written("metadata");
    if (auto day = written_date(written("settlement_date")).day_first; !day.empty())
      former.settlement_date = day;
  }
  auto key = idempotency_key_of(former);
  return key == idempotency_key_of(order) ? "" : key;
}

std::optional<OrderRow> OrderSheet::next() {
  const auto cells = table_.next();
  if (!cells) return std::nullopt;
  OrderText text;
  for (std::size_t i = 0; i < cells->cells.size(); ++i) text.at(i) = cells->cells[i];
  OrderRow row;
  row.number = cells->number;
  if (const auto& id = text["obligation_id"]; id.size() <= 256) row.obligation_id = id;
  row.refusal = cells->problem;
  if (row.refusal) return row;
  for (const char* field : {"from_bank", "to_bank", "method"}) text[field] = in_capitals(text[field]);
  text["priority"] = priority_in(text["priority"]);
  text["purpose"] = in_one_line(text["purpose"]);
  text["settlement_date"] = day_in(text["settlement_date"], row.number);
  if (refusal()) return std::nullopt;
  auto wrong_amount = read_money(text, table_.unit(), cells->decimal);
  auto wrong = text.read(row.order);
  if (wrong_amount) wrong.insert(wrong.begin(), std::move(*wrong_amount));
  if (wrong.empty()) {
    row.former_key = former_key(*cells, row.order);
    return row;
  }
  row.refusal = std::move(wrong.front());
  row.others.assign(std::make_move_iterator(wrong.begin() + 1), std::make_move_iterator(wrong.end()));
  return row;
}
}  // namespace settled
