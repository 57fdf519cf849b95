// Texts about account numbers and the directory of banks. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/beneficiaries.hpp"

namespace settled {

constexpr decltype(beneficiary_catalogue) beneficiary_catalogue = std::to_array<Phrase>({
    // Account numbers.
    {"no_account_number", "\"{value}\" is neither an IBAN nor an account number of the UEMOA",
     "« {value} » n'est ni un IBAN ni un RIB de l'UEMOA"},
    {"iban_length", "an IBAN of {country} has {length} characters, and \"{value}\" has {count}",
     "un IBAN de {country} a {length} caractères, et « {value} » en a {count}"},
    {"iban_check_digits", "the check digits of the IBAN \"{value}\" are wrong",
     "la clé de contrôle de l'IBAN « {value} » est fausse"},
    {"rib_key", "the key of the account number \"{value}\" is wrong", "la clé du RIB « {value} » est fausse"},
    {"as_the_bank_writes_it", "the whole number, as the bank writes it",
     "le numéro entier, tel que la banque l'écrit"},
    {"account_of_other_country", "{bic} is not a bank of the country {country}",
     "{bic} n'est pas une banque du pays {country}"},
    {"bic_of_that_country", "the BIC of the bank that keeps the account",
     "le BIC de la banque qui tient le compte"},
    {"doubtful_accounts",
     "Transfers whose creditor's account the bank may refuse: {count}. The first is number {row}: {why}.",
     "Virements dont la banque peut refuser le compte du créancier : {count}. Le premier est le numéro {row} "
     ": {why}."},

    // The directory.
    {"two_letters_of_country", "the two capital letters of a country, such as SN",
     "les deux majuscules d'un pays, comme SN"},
    {"bank_code_form", "2 to 12 capital letters and digits, with the zeros at the beginning",
     "2 à 12 majuscules et chiffres, avec les zéros du début"},
    {"uemoa_code_form",
     "the first 5 characters of an account number, such as SN010; with the branch, the first 10",
     "les 5 premiers caractères d'un RIB, comme SN010 ; avec le guichet, les 10 premiers"},
    {"bank_code_length", "the code {code} is shorter than {other}, and may have lost its first zeros",
     "le code {code} est plus court que {other}, et a peut-être perdu ses premiers zéros"},
    {"codes_of_one_length",
     "codes of one length, saved as text; a branch's code begins with that of its bank",
     "des codes de même longueur, enregistrés comme texte ; le code d'une agence commence par celui de sa "
     "banque"},
    {"bank_code_twice", "the code {code} stands for {bic} already", "le code {code} désigne déjà {bic}"},
    {"one_bic_for_a_code", "one BIC for each code", "un BIC par code"},
    {"directory_size", "a directory has 1 to {most} codes", "un annuaire a de 1 à {most} codes"},
    {"only_banks_you_pay", "the banks that you pay, without their branches",
     "les banques que vous payez, sans leurs agences"},
    {"bank_not_listed", "the directory of {country} has no bank for \"{value}\"",
     "l'annuaire de {country} n'a pas de banque pour « {value} »"},
    {"name_bic_or_load",
     "the bank's BIC; or the institution runs: settlectl bank directory load {country} FILE",
     "le BIC de la banque ; ou l'établissement exécute : settlectl bank directory load {country} FILE"},
    {"rows_without_bic", "Rows without a BIC, which are left out: {count}.",
     "Lignes sans BIC, qui sont ignorées : {count}."},
    {"directory_unchanged", "The directory has these banks already.", "L'annuaire a déjà ces banques."},
    {"no_directory", "No directory is loaded for {country}.", "Aucun annuaire n'est chargé pour {country}."},
    {"with_remedy", "{detail} (allowed: {allowed}).", "{detail} (permis : {allowed})."},
});

}  // namespace settled
