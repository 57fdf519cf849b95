#include "formats/statements/sheet_form.hpp"

#include "domain/written/written_amount.hpp"
#include "domain/written/written_date.hpp"
#include "text/encoding/unicode.hpp"
#include "text/words.hpp"

#include <algorithm>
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
    {.field = "fee", .decides = true},
    {.field = "balance", .decides = true},
    {.field = "currency", .holds = Holds::currency, .decides = true},
    {.field = "account", .decides = true},
    {.field = "reference"},
    {.field = "bank_reference"},
    {.field = "counterparty"},
    {.field = "counterparty_account"},
    {.field = "text", .holds = Holds::name},
    {.field = "status", .decides = true},
});
static_assert(statement_columns.size() == static_cast<std::size_t>(StatementColumn::status) + 1);

constexpr std::string_view of_a_movement = "amount money montant mouvement mouvements paid";
constexpr std::string_view of_the_other =
    "beneficiaire beneficiary contrepartie correspondant counterparty payee tiers";
constexpr auto statement_titles = std::to_array<Title>({
    {"value_date", "val valeur value", "", "date dt"},
    {"date", "date datetime horodatage timestamp", "",
     "book booking comptabilisation comptable entry heure op ope operation post posted posting time tran "
     "trans "
     "transaction txn"},
    {"date", "completed completion", "date time"},
    {"balance", "balance solde", "",
     "after apres book closing comptable courant cumule final ledger new nouveau operation progressif "
     "running"},
    {"direction", "cd dc direction drcr sens", "", "operation"},
    {"direction", "d debit dr", "c cr credit", "indicateur indicator mark type"},
    {.field = "direction", .says = "type", .with = "operation transaction", .weak = true},
    {"debit", "debit debits dr out retrait retraits sortie sorties withdrawal withdrawals withdrawn", "",
     of_a_movement},
    {"credit", "cr credit credits deposit deposits depot depots entree entrees lodgement lodgements", "",
     of_a_movement},
    {"credit", "money paid", "in"},
    {"fee", "charge charges commission fee fees frais", "", "amount montant transaction"},
    {"amount", "amount montant", "", "operation signe signed transaction"},
    {"currency", "ccy currency devise monnaie"},
    {"counterparty_account", "account compte iban msisdn number numero phone telephone", of_the_other},
    {"counterparty", of_the_other, "", "name nom"},
    {"account", "account compte iban", "", "n no number numero"},
    {"reference", "external externe", "id ref reference", "transaction"},
    {"bank_reference", "id n no numero ref reference", "bank banque financial operation transaction"},
    {"bank_reference", "receipt recu", "", "n no number numero"},
    {"reference", "ref reference references", "", "client customer n no notre number numero our votre your"},
    {"text",
     "communication description designation detail details intitule libelle libelles memo message motif "
     "narration narrative particulars remarks text",
     "", "operation transaction"},
    {"status", "etat state status statut", "", "operation transaction"},
});

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

bool mentions_balance(std::string_view cell) {
  const auto has = [cell](std::string_view word) {
    const auto in_small = [](char a, char b) { return (a | ' ') == b; };
    return std::search(cell.begin(), cell.end(), word.begin(), word.end(), in_small) != cell.end();
  };
  return has("solde") || has("balance");
}
}  // namespace

TableForm statement_form() { return {statement_columns, statement_titles}; }

BalanceLabel balance_label(std::string_view cell) {
  constexpr std::size_t label_bytes_max = 100;
  if (cell.size() > label_bytes_max || !mentions_balance(cell)) return BalanceLabel::none;
  auto label = BalanceLabel::bare;
  bool has_day = false;
  for (const std::string& word : folded_words(cell)) {
    if (is_among(word, {"ancien", "anterieur", "b", "beginning", "brought", "debut", "depart", "douverture",
                        "initial", "opening", "ouverture", "precedent", "previous", "starting"}))
      label = BalanceLabel::opening;
    else if (is_among(word, {"c", "carried", "closing", "cloture", "ending", "fin", "final", "nouveau"}))
      label = BalanceLabel::closing;
    else if (is_among(word, {"as", "at", "au", "on"}))
      has_day = true;
    else if (!is_among(word, {"balance", "book", "comptable", "compte", "crediteur", "d", "de", "debiteur",
                              "du", "f", "forward", "le", "ledger", "of", "period", "periode", "solde"}) &&
             !all_digits(word) && !month_named(word) && !is_currency_word(word))
      return BalanceLabel::none;
  }
  return label == BalanceLabel::bare && has_day ? BalanceLabel::of_a_day : label;
}

}  // namespace settled
