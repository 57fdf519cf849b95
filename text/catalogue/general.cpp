// Texts about the form of a field, which every part of the program uses. Each subject has a catalogue of its
// own, such as payments.cpp. A row is a phrase: its id, then its words in English and in French. text/say.hpp
// makes a text of it.
//
// Style: say what is wrong, with the value; then what to do next. A text is shown behind the name of its
// field ("amount: …"), so it begins with a small letter if it goes on from there.
#include "text/catalogue/general.hpp"

namespace settled {

constexpr decltype(catalogue) catalogue = std::to_array<Phrase>({
    // Any field or parameter.
    {"unknown_field", "unknown field", "champ inconnu"},
    {"unknown_field_near", "unknown field. Did you mean \"{name}\"?",
     "champ inconnu. Vouliez-vous « {name} » ?"},
    {"unknown_parameter", "unknown parameter", "paramètre inconnu"},
    {"unknown_parameter_near", "unknown parameter. Did you mean \"{name}\"?",
     "paramètre inconnu. Vouliez-vous « {name} » ?"},
    {"parameter_twice", "the parameter is given twice", "ce paramètre est donné deux fois"},
    {"no_parameters", "no parameters", "aucun paramètre"},
    {"bad_percent_encoding", "the percent-encoding is wrong, or it contains a control character",
     "l'encodage avec % est incorrect, ou il contient un caractère de commande"},
    {"percent_encoded", "percent-encoded UTF-8", "de l'UTF-8 encodé avec %"},
    {"field_missing", "the field is missing", "ce champ est obligatoire"},
    {"field_empty", "the field is empty", "ce champ est vide"},
    {"not_allowed", "\"{value}\" is not allowed here", "« {value} » n'est pas admis ici"},
    {"out_of_range", "\"{value}\" is out of range", "« {value} » est hors limites"},
    {"from_to", "{least} to {most}", "de {least} à {most}"},
    {"at_least", "at least {least}", "au moins {least}"},
    {"at_most", "at most {most}", "au plus {most}"},
    {"or_later", "{date} or later", "{date} ou plus tard"},
    {"once", "once", "une fois"},

    // Texts.
    {"not_utf8", "the text is not UTF-8", "le texte n'est pas en UTF-8"},
    {"utf8_text", "UTF-8 text", "du texte en UTF-8"},
    {"control_character", "the text contains a control character",
     "le texte contient un caractère de commande"},
    {"invisible_character", "the text contains the invisible character {code}",
     "le texte contient le caractère invisible {code}"},
    {"blank_text", "the text is blank", "le texte est vide ou fait de blancs"},
    {"nul_character", "the text contains a NUL character (\\u0000)",
     "le texte contient un caractère NUL (\\u0000)"},
    {"any_other_character", "any other character", "tout autre caractère"},
    {"text_length", "the text has {count} characters", "le texte a {count} caractères"},
    {"printable_characters", "{least} to {most} printable characters",
     "de {least} à {most} caractères imprimables"},
    {"characters", "{least} to {most} characters", "de {least} à {most} caractères"},

    // Amounts and currencies.
    {"not_an_amount",
     "\"{value}\" is not an amount: write digits with at most one decimal point, no sign, no blanks",
     "« {value} » n'est pas un montant : écrivez des chiffres avec au plus un point décimal, sans signe ni "
     "espace"},
    {"write_amount", "\"{value}\" is not an amount: write {amount}",
     "« {value} » n'est pas un montant : écrivez {amount}"},
    {"amount_form", "decimal text such as \"150.25\"", "un texte décimal tel que « 150.25 »"},
    {"amount_shortened",
     "the spreadsheet has shortened the number to \"{value}\", and its last digits are lost",
     "le tableur a abrégé le nombre en « {value} », et ses derniers chiffres sont perdus"},
    {"number_format", "all digits: give the column the format \"number\" and save the file again",
     "tous les chiffres : donnez à la colonne le format « nombre » et enregistrez à nouveau le fichier"},
    {"no_decimals", "{currency} has no decimals; got \"{value}\"",
     "{currency} n'a pas de décimales ; reçu « {value} »"},
    {"whole_number", "a whole number", "un nombre entier"},
    {"too_many_decimals", "\"{value}\" has {count} decimals; {currency} allows {most}",
     "« {value} » a {count} décimales ; {currency} en admet {most}"},
    {"at_most_decimals", "at most {most} decimals", "au plus {most} décimales"},
    {"amount_too_large", "\"{value}\" is larger than an account can hold",
     "« {value} » dépasse ce qu'un compte peut contenir"},
    {"amount_zero", "the amount is zero; an order is for at least {least}",
     "le montant est nul ; un ordre porte sur au moins {least}"},
    {"more_than_zero", "more than 0", "plus de 0"},
    {"below_minimum", "{amount} is below the minimum of {least}",
     "{amount} est inférieur au minimum de {least}"},
    {"above_maximum", "{amount} is above the maximum of {most}", "{amount} dépasse le maximum de {most}"},
    {"not_a_currency", "\"{value}\" is not an ISO 4217 currency code",
     "« {value} » n'est pas un code de devise ISO 4217"},
    {"currency_form", "three capital letters such as XOF, GHS, EUR",
     "trois majuscules telles que XOF, GHS, EUR"},
});

}  // namespace settled
