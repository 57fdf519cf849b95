// Texts about files of orders between banks.
#include "text/catalogue/order_files.hpp"

namespace settled {

constexpr decltype(order_file_catalogue) order_file_catalogue = std::to_array<Phrase>({
    // Files of orders: CSV.
    {"csv_first_row", "row {row} {problem}", "la ligne {row} {problem}"},
    {"csv_open_quote",
     "has a quote in line {line} that is never closed; everything from there to the end of the file was not "
     "read",
     "a un guillemet à la ligne {line} qui n'est jamais fermé ; tout le reste du fichier n'a pas été lu"},
    {"csv_nul", "contains a NUL byte", "contient un octet NUL"},
    {"csv_long_row", "is longer than {most} bytes", "dépasse {most} octets"},
    {"csv_after_quote", "has text after a closing quote", "a du texte après un guillemet fermant"},
    {"csv_stray_quote", "has a quote inside a field that does not begin with one",
     "a un guillemet dans un champ qui ne commence pas par un guillemet"},
    {"csv_many_columns", "has more than {most} columns", "a plus de {most} colonnes"},

    // Files of orders: XML and pain.001.
    {"split_file", "split the file", "divisez le fichier"},
    {"xml_not_utf8", "is not UTF-8 text", "n'est pas du texte en UTF-8"},
    {"xml_encoding", "declares the encoding \"{encoding}\"", "déclare l'encodage « {encoding} »"},
    {"xml_doctype", "contains {word}; document types are refused",
     "contient {word} ; les types de document sont refusés"},
    {"xml_too_deep", "has elements nested deeper than {most}",
     "a des éléments imbriqués sur plus de {most} niveaux"},
    {"xml_open_element", "ends before its elements are closed",
     "s'arrête avant la fermeture de ses éléments"},
    {"xml_broken", "is not well-formed XML: {reason} in line {line}",
     "n'est pas du XML bien formé : {reason} à la ligne "
     "{line}"},
    {"pain_other", "is \"{message}\", not a credit transfer initiation",
     "est « {message} », et non un ordre de virement"},
    {"pain_other_version", "is \"{message}\" of \"{version}\", not a credit transfer initiation",
     "est « {message} » de « {version} », et non un ordre de virement"},
    {"pain_amounts", "has {count} Amt elements", "a {count} éléments Amt"},
    {"exactly_one", "exactly one", "exactement un"},
    {"pain_equivalent", "the amount is given in another currency (EqvtAmt)",
     "le montant est donné dans une autre devise (EqvtAmt)"},
    {"pain_instructed", "InstdAmt in the currency that is transferred",
     "InstdAmt dans la devise du virement"},
    {"pain_no_amount", "has no single InstdAmt", "n'a pas d'InstdAmt unique"},
    {"pain_no_debtor_bic", "the debtor's agent has no BIC", "la banque du débiteur n'a pas de BIC"},
    {"pain_no_creditor_bic", "the creditor's agent has no BIC", "la banque du créancier n'a pas de BIC"},
});

}  // namespace settled
