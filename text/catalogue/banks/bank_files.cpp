// Texts about the files that we exchange with banks. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/banks/bank_files.hpp"

namespace settled {

constexpr decltype(bank_file_catalogue) bank_file_catalogue = std::to_array<Phrase>({
    // What a format or a scheme cannot carry.
    {"cannot_carry", "{scheme} cannot carry the character \"{character}\"",
     "{scheme} ne peut pas transmettre le caractère « {character} »"},
    {"latin_letters", "Latin letters, digits, blanks and / - ? : ( ) . , ' +",
     "des lettres latines, des chiffres, des espaces et / - ? : ( ) . , ' +"},
    {"too_long_for", "{scheme} has room for {most} characters here, and this has {count}",
     "{scheme} admet ici {most} caractères, et il y en a {count}"},
    {"shorter_text", "a shorter one", "une valeur plus courte"},
    {"sepa_only_euros", "SEPA carries only euros", "SEPA ne transmet que des euros"},
    {"sepa_needs_iban", "SEPA needs an IBAN of one of its countries",
     "SEPA exige un IBAN de l'un de ses pays"},
    {"sepa_from_iban", "SEPA pays only from an IBAN, and our account at {bank} has none",
     "SEPA ne paie que depuis un IBAN, et notre compte chez {bank} n'en a pas"},
    {"another_method", "another method, such as SWIFT", "une autre méthode, comme SWIFT"},
    {"amount_beyond_scheme", "the amount is more than {scheme} can carry",
     "le montant dépasse ce que {scheme} peut transmettre"},
    {"smaller_or_slices", "a smaller amount; or the institution sets slice_max",
     "un montant plus petit ; ou l'établissement définit slice_max"},
    {"needs_address", "{scheme} needs the beneficiary's town and country",
     "{scheme} exige la ville et le pays du bénéficiaire"},
    {"town_and_country", "both town and country", "la ville (town) et le pays (country)"},
    {"layout_needs_value", "the bank's file needs {value}", "le fichier de la banque exige {value}"},
    {"no_room_for_clearing", "{format} cannot carry the clearing number {number} of a bank in {country}",
     "{format} ne peut pas transmettre le code banque {number} d'une banque du pays {country}"},
    {"iban_or_no_clearing",
     "an IBAN; a whole clearing number of that country; or none, if the BIC and the account number are "
     "enough",
     "un IBAN ; un code banque entier de ce pays ; ou aucun, si le BIC et le numéro de compte suffisent"},
    {"no_layout", "there is no record file_layout with the name {name}",
     "il n'existe pas d'enregistrement file_layout nommé {name}"},
    {"against_schema", "the bank's schema refuses it: {why}", "le schéma de la banque le refuse : {why}"},
    {"as_the_bank_wants", "what the bank's guide allows", "ce que le guide de la banque permet"},

    // Layouts.
    {"value_or_text", "a field has either a value or a text",
     "un champ a soit une valeur (value), soit un texte (text)"},
    {"layout_lacks", "a row must have {value}", "une ligne doit contenir {value}"},

    // Files that we send.
    {"not_delivered", "{connector} could not be reached, so its file was never sent: {why}",
     "{connector} était injoignable, et son fichier n'est jamais parti : {why}"},

    // Files that we get.
    {"unknown_message", "it is about the message \"{id}\", which this connector has not sent",
     "il concerne le message « {id} », que ce connecteur n'a pas envoyé"},
    {"unknown_payment", "it is about the payment \"{reference}\", which was not in that file of ours",
     "il concerne le paiement « {reference} », absent de ce fichier"},
    {"other_amount", "it names {named} for {reference}, and we have sent {sent}",
     "il indique {named} pour {reference}, et nous avons envoyé {sent}"},
    {"names_no_payment", "it names no payment", "il ne désigne aucun paiement"},
    {"archived_payment",
     "it is about the payment {name}, which is archived: book its line when the statement shows it",
     "il concerne le paiement {name}, qui est archivé : comptabilisez sa ligne quand le relevé la montrera"},
    {"recall_not_taken", "the bank has not taken our recall {file}: {reason}. Call the bank.",
     "la banque n'a pas pris notre rappel {file} : {reason}. Appelez la banque."},
    {"frozen_after_the_end",
     "the bank has frozen the funds of {reference} (BLCK): they neither arrive nor come back. Call the bank.",
     "la banque a gelé les fonds de {reference} (BLCK) : ils n'arrivent pas et ne reviennent pas. Appelez la "
     "banque."},
    {"doubt_frozen", "it has frozen the funds (BLCK)", "elle a gelé les fonds (BLCK)"},
    {"doubt_unsigned", "it waits for another signature (PATC)", "elle attend une autre signature (PATC)"},
    {"doubt_other_payee", "the beneficiary's name does not fit the account (RVCM)",
     "le nom du bénéficiaire ne correspond pas au compte (RVCM)"},
    {"doubt_not_listed", "it refuses the file (RJCT), and its list does not have this payment",
     "elle refuse le fichier (RJCT), et sa liste ne contient pas ce paiement"},
    {"doubt_duplicate", "it refuses the one copy that we have sent: {reason}",
     "elle refuse le seul exemplaire que nous avons envoyé : {reason}"},
    {"paid_and_refused", "the bank has both paid and refused {reference}",
     "la banque a à la fois payé et refusé {reference}"},
    {"bank_file_too_large", "it has more than {megabytes} MB: import it by hand",
     "il dépasse {megabytes} Mo : importez-le à la main"},
    {"statement_has_errors", "its statement {id} has errors", "son relevé {id} contient des erreurs"},
    {"no_such_bank_file", "There is no such file.", "Ce fichier n'existe pas."},
    {"bytes_not_kept", "The bytes of this file are not kept here. A statement has them under its own id.",
     "Le contenu de ce fichier n'est pas conservé ici. Un relevé le garde sous son propre identifiant."},
    {"several_messages", "it has several messages, and we read one in a file",
     "il contient plusieurs messages, et nous en lisons un par fichier"},
    {"accepted_after_the_end",
     "the bank has accepted {reference} after all, although it is recorded here as not paid. Cancel or "
     "recall what was sent in its place",
     "la banque a finalement reçu {reference}, clos ici comme non payé. Annulez ou rappelez ce qui a été "
     "envoyé à sa place"},
    {"not_signed_in_time", "no file for {connector} could be signed, so the payment was never sent: {why}",
     "aucun fichier pour {connector} n'a pu être signé, il n'est donc jamais parti : {why}"},
    {"follow_up_refused", "{connector} does not take this message: {why}. Ask the bank in another way",
     "{connector} n'accepte pas ce message : {why}. Demandez à la banque par une autre voie"},
});

}  // namespace settled
