#include "formats/statements/sheets/sheet_form.hpp"

#include "domain/written/written_date.hpp"
#include "formats/statements/sheets/known_exports.hpp"

#include <array>

namespace settled {
namespace {
using Holds = TableColumn::Holds;

constexpr auto statement_columns = std::to_array<TableColumn>({
    {.field = "date", .holds = Holds::payee, .required = true, .or_else = {"value_date"}},
    {.field = "value_date", .decides = true},
    {.field = "amount", .holds = Holds::amount, .required = true, .or_else = {"debit", "credit"}},
    {.field = "debit", .decides = true},
    {.field = "credit", .decides = true},
    {.field = "direction", .decides = true},
    {.field = "fee", .holds = Holds::name, .decides = true},
    {.field = "balance", .decides = true},
    {.field = "currency", .holds = Holds::currency, .decides = true},
    {.field = "account", .decides = true},
    {.field = "reference"},
    {.field = "bank_reference"},
    {.field = "counterparty"},
    {.field = "counterparty_account"},
    {.field = "text", .holds = Holds::name},
    {.field = "status", .decides = true},
    {.field = "time"},
    {.field = "wallet"},
    {.field = "payer"},
    {.field = "payer_account"},
    {.field = "payer_fee", .holds = Holds::name},
    {.field = "payee"},
    {.field = "payee_account"},
    {.field = "payee_fee", .holds = Holds::name},
    {.field = "balance_before"},
});
static_assert(statement_columns.size() == static_cast<std::size_t>(StatementColumn::balance_before) + 1);

constexpr std::string_view of_a_movement = "amount amt money montant mouvement mouvements mvt mvts paid";
constexpr std::string_view of_a_fee = "amount amt duty e ht montant on service sur transaction transfer";
constexpr std::string_view of_the_other =
    "beneficiaire beneficiary contrepartie correspondant counterparty payee tiers";
constexpr auto statement_titles = std::to_array<Title>({
    {"value_date", "val valeur value", "", "date dt"},
    {"date", "date datetime horodatage timestamp", "",
     "book booking comptabilisation comptable entry heure op ope operation post posted posting time tran "
     "trans transaction transfer txn"},
    {"date", "completed completion", "date time"},
    {"time", "heure time", "", "operation transaction"},
    {"balance_before", "bal balance solde",
     "ancien avant before initial old opening precedent previous prior", "operation transaction"},
    {"balance", "bal balance solde", "",
     "after apres book closing comptable courant cumule final ledger new nouveau operation progressif "
     "running"},
    {"direction", "cd dc direction drcr sens sign signe", "", "operation"},
    {"direction", "d debit dr", "c cr credit", "ind indicateur indicator mark type"},
    {.field = "direction", .says = "type", .with = "operation trans transaction txn", .weak = true},
    {"debit", "debit debits dr out retrait retraits sortie sorties withdrawal withdrawals withdrawn", "",
     of_a_movement},
    {"credit", "cr credit credits deposit deposits depot depots entree entrees lodgement lodgements", "",
     of_a_movement},
    {"credit", "money paid", "in"},
    // A column that has the taxes in it replaces those of the parts.
    {"fee", fee_titles, "total totaux ttc", of_a_fee},
    {"fee", fee_titles, "", of_a_fee, true},
    {"amount", "amount amt montant", "", "net operation signe signed transaction transfer txn"},
    {"currency", "ccy currency dev devise monnaie"},
    {"counterparty_account", "account compte iban msisdn number numero phone telephone", of_the_other},
    {"counterparty", of_the_other, "", "name nom"},
    {"account", "account compte iban", "", "n no number numero"},
    {"reference", "external externe", "id ref reference", "transaction"},
    {"bank_reference", "id identifiant n no numero ref reference",
     "bank banque financial operation trans transaction transfer txn"},
    {"bank_reference", "receipt recu", "", "n no number numero"},
    {"reference", "ref reference references", "", "client customer n no notre number numero our votre your"},
    {"text",
     "communication description designation detail details intitule libelle libelles memo message motif "
     "narration narrative particulars remarks text",
     "", "operation transaction"},
    {"status", "etat state status statut", "", "operation paiement payment trans transaction transfer txn"},
    {.field = "status", .says = "outcome result resultat", .with = "operation transaction", .weak = true},
    {.field = "bank_reference", .says = "id identifiant", .weak = true},
});

const std::map<std::string, std::string>* columns_of_export(const std::vector<std::string>& titles) {
  const KnownExport* known = export_with_titles(titles);
  return known ? &known->mapping.table.columns : nullptr;
}

bool is_a_date(std::string_view cell) {
  const auto day = written_date(cell);
  return !day.day_first.empty() || !day.month_first.empty();
}
}  // namespace

TableForm statement_form() { return {statement_columns, statement_titles, columns_of_export, is_a_date}; }

}  // namespace settled
