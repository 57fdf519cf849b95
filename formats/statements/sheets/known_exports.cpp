#include "formats/statements/sheets/known_exports.hpp"

#include "text/json/json_value.hpp"

#include <algorithm>
#include <set>

namespace settled {
namespace {
struct ShippedMapping {
  std::string_view name;
  std::vector<std::string_view> all_of, one_of;  // the titles by which it is known
  std::string_view value;                        // of a record statement_mapping
};

std::vector<ShippedMapping> shipped_mappings() {
  return {
      // "Type" says what the customer does: a collection is a "Debit".
      {"MTN MoMo",
       {"Id", "Date", "Status", "Amount"},
       {"From / Fee", "To message", "From handler name"},
       R"({"debits": "negative", "columns": {
         "bank_reference": "Id", "direction": "none", "text": "To message",
         "payer": "From name", "payer_account": "From", "payer_fee": "From / Fee, From / Taxes",
         "payee": "To name", "payee_account": "To", "payee_fee": "To / Fee, To / Taxes"}})"},
      {"MTN MoMo Ghana",
       {"TRANSACTION DATE", "FROM NO.", "TO NO.", "BAL BEFORE", "BAL AFTER", "F_ID"},
       {},
       R"({"columns": {
         "bank_reference": "F_ID", "payer": "FROM NAME", "payer_account": "FROM NO.", "payee": "TO NAME",
         "payee_account": "TO NO."}})"},
      {"Orange Money",
       {"Date", "Heure", "Référence", "Service", "Statut", "N° de Compte", "Wallet", "Débit", "Crédit"},
       {},
       R"({"dates": "day_first", "columns": {
         "bank_reference": "Référence", "reference": "none", "text": "Service", "account": "N° de Compte after Statut",
         "wallet": "Wallet after Statut", "counterparty_account": "N° de Compte after Wallet"}})"},
      {"Orange Money",
       {"TRANSFER_DATE", "TRANSFER_STATUS", "TRANSFER_ID"},
       {},
       R"({"statuses": "TS=booked,TF=failed,TI=pending", "columns": {
         "bank_reference": "TRANSFER_ID", "status": "TRANSFER_STATUS", "direction": "SERVICE_TYPE"}})"},
      {"Wave",
       {"Horodatage", "Identifiant de transaction", "Montant brut", "Frais", "Montant net"},
       {},
       R"({"debits": "negative", "fees": "inside", "columns": {
         "amount": "Montant net", "direction": "none", "counterparty_account": "Téléphone"}})"},
      {"Wave",
       {"timestamp", "transaction_id", "transaction_type", "amount", "fee", "currency"},
       {},
       R"({"fees": "inside", "directions": "api_checkout=credit,merchant_payment=credit", "columns": {
         "counterparty_account": "counterparty_mobile"}})"},
      {"Moov Money",
       {"Receipt No.", "Completion Time", "Paid In", "Withdrawn", "Opposite Party"},
       {},
       R"({"dates": "day_first", "columns": {"counterparty": "Opposite Party"}})"},
  };
}

struct Recognition {
  KnownExport known;
  ShippedMapping shipped;
};
}  // namespace

const KnownExport* export_with_titles(const std::vector<std::string>& titles) {
  static const auto all = [] {
    std::vector<Recognition> made;
    std::vector<Refusal> problems;
    for (ShippedMapping& one : shipped_mappings())
      made.push_back(
          {{one.name, sheet_mapping_from(json_value_from(one.value).value_or(JsonValue{}), problems)},
           std::move(one)});
    ensure(problems.empty(), "a mapping that we ship is right");
    return made;
  }();
  std::set<std::string> keys;
  for (const std::string& title : titles) keys.insert(word_key(title));
  const auto is_there = [&keys](std::string_view title) { return keys.contains(word_key(title)); };
  for (const auto& [known, shipped] : all)
    if (std::ranges::all_of(shipped.all_of, is_there) &&
        (shipped.one_of.empty() || std::ranges::any_of(shipped.one_of, is_there)))
      return &known;
  return nullptr;
}

}  // namespace settled
