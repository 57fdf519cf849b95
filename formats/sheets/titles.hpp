// Which field a column's title means. Capitals, accents, signs, the order of words and small words such as
// "de" make no difference. Nor do a currency, a month and a year: "Salaire net de décembre (FCFA)".
#pragma once
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace settled {

/// Each list has small words without accents, with blanks between them. A title fits if it has one of `says`,
/// one of `and_says`, and no word that is in none of the lists. So "Montant (milliers)" is no amount.
struct Title {
  std::string_view field;
  std::string_view says;
  std::string_view and_says = {};
  std::string_view with = {};
  bool weak = false;  // it counts only if no other column is this field: "Numéro"
};

// Words that the titles of several forms share.
inline constexpr std::string_view person_name_titles =
    "name names nom noms prenom prenoms postnom patronyme surname surnames forename forenames firstname "
    "firstnames middlename lastname familyname givenname fullname othername othernames";
inline constexpr std::string_view parts_of_a_name =
    "full whole first second third middle last other given family complet famille account holder titulaire "
    "usuel usuels 5 6 1 "
    "2 3 4";
inline constexpr std::string_view phone_titles =
    "msisdn phone phones telephone telephones tel mobile momo cell cellphone cellulaire portable gsm";
inline constexpr Title birth_date_title{"birth_date", "birth birthdate born dob naissance ne nee", "",
                                        "date year annee e"};

struct TableColumn {
  enum class Holds : std::uint8_t {
    words,  // never a number
    name,   // several columns count together
    id,     // may be a number
    payee,  // a row without it is a total or a remark
    amount,
    currency,
  };
  std::string_view field;
  Holds holds = Holds::words;
  bool required = false;
  /// The payment depends on it, so two columns for it refuse the file. Otherwise the first one is read.
  bool decides = required;
  /// Fields that together can stand for a required one: debit and credit for an amount.
  std::array<std::string_view, 2> or_else = {};
};

/// One kind of table, such as a payroll. A TableReader needs a column for the amount, and one for the payee.
struct TableForm {
  std::span<const TableColumn> columns;
  std::span<const Title> titles;  // the first one that fits counts
  /// The columns of a layout that is known by these titles, as FileChoices has them; or null.
  const std::map<std::string, std::string>* (*known_columns)(const std::vector<std::string>& titles) =
      nullptr;
  /// True for a cell that, beside an amount, makes a row a payment. A sheet with such a row is never left out
  /// without a question. May be null.
  bool (*marks_a_payment)(std::string_view cell) = nullptr;

  /// The place of a field in `columns`. REQUIRES: there is such a field.
  std::size_t place(std::string_view field) const;
  std::size_t place(TableColumn::Holds holds) const;
};

struct ReadTitle {
  std::string_view field = {};  // empty: none
  bool weak = false;
  std::string unit = {};  // a currency in the title, as written
  bool says_net = false;  // it may be what is paid, although we do not know it: "Net perçu"
  bool remark = false;    // "Note", "Fonction": words that no reader needs
};
ReadTitle read_title(std::string_view title, const TableForm& form);

/// True for "en milliers de FCFA", "GHS '000" and "in pesewas": the amounts are not in whole units.
bool says_scale(std::string_view cell);

/// Returns the currency that a heading announces, as in "Salaires en euros" or "Salaires (EUR)", or nothing.
std::string unit_in_heading(std::string_view cell);

/// A list has words with blanks between them.
bool listed_in(std::string_view list, std::string_view word);
bool any_listed(std::string_view list, const std::vector<std::string>& words);

}  // namespace settled
