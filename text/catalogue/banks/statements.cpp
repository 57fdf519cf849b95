// Texts about the statements of banks. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/banks/statements.hpp"

namespace settled {

constexpr decltype(statement_catalogue) statement_catalogue = std::to_array<Phrase>({
    // The whole file.
    {"no_statement", "The file has no statement.", "Le fichier ne contient aucun relevé."},
    {"statement_formats",
     "a statement as MT940, MT942, MT950, camt.052, camt.053, camt.054, .xlsx or CSV. Ask the bank for one "
     "of these formats",
     "un relevé au format MT940, MT942, MT950, camt.052, camt.053, camt.054, .xlsx ou CSV. Demandez l'un de "
     "ces formats à la banque"},
    {"statement_or_saved", "{formats}. Or, if a spreadsheet opens it: {saved}",
     "{formats}. Ou, si un tableur l'ouvre : {saved}"},
    {"statement_file_large", "The file has more than {most} MiB.", "Le fichier dépasse {most} Mio."},
    {"many_entries", "The file has more than {most} entries.", "Le fichier a plus de {most} écritures."},
    {"statement_period", "statements of a shorter period", "des relevés d'une période plus courte"},
    {"many_parts", "An entry has more than {most} transactions.",
     "Une écriture a plus de {most} opérations."},
    {"without_parts", "a statement with smaller batches, or without their details",
     "un relevé avec des lots plus petits, ou sans leur détail"},
    {"fetch_again", "the whole file, as the bank has made it. Fetch it again",
     "le fichier entier, tel que la banque l'a produit. Téléchargez-le de nouveau"},
    {"mt_field_long", "The field in line {line} has more than {most} KiB.",
     "Le champ de la ligne {line} dépasse {most} Kio."},
    {"mt_cut", "The file ends in line {line}, where a message has only begun.",
     "Le fichier se termine à la ligne {line}, où un message vient de commencer."},
    {"in_zip", "In {name} of the ZIP file: {why}", "Dans {name} du fichier ZIP : {why}"},
    {"zip_too_large", "The ZIP file unpacks to more than {all} MiB, or has a file of more than {one} MiB.",
     "Décompressé, le fichier ZIP dépasse {all} Mio, ou contient un fichier de plus de {one} Mio."},
    {"zip_damaged", "The ZIP file is cut short or damaged.", "Le fichier ZIP est incomplet ou endommagé."},
    {"zip_rows", "The ZIP file has several files, so the number of a row names none.",
     "Le fichier ZIP contient plusieurs fichiers : un numéro de ligne n'en désigne aucune."},
    {"zip_password", "The ZIP file is protected by a password.",
     "Le fichier ZIP est protégé par un mot de passe."},
    {"zip_layouts", "The sheets in the ZIP file have different columns.",
     "Les feuilles du fichier ZIP ont des colonnes différentes."},
    {"unpack_it", "the statements themselves. Unpack the file, and send them one by one",
     "les relevés eux-mêmes. Décompressez le fichier, et envoyez-les un par un"},

    // A statement.
    {"statement_broken_off", "The file is refused within this statement, so its entries are incomplete.",
     "Le fichier est refusé au milieu de ce relevé : ses écritures sont incomplètes."},
    {"account_missing", "The statement names no account. Fetch the file again.",
     "Le relevé n'indique aucun compte. Téléchargez de nouveau le fichier."},
    {"opening_missing",
     "The opening balance is missing, so the entries cannot be checked. Fetch the file again.",
     "Le solde d'ouverture manque : les écritures ne peuvent pas être vérifiées. Téléchargez de nouveau le "
     "fichier."},
    {"closing_missing", "The closing balance is missing. The file may be cut: fetch it again.",
     "Le solde de clôture manque. Le fichier est peut-être tronqué : téléchargez-le de nouveau."},
    {"balance_twice",
     "The statement has this balance twice. A part of the file may be missing: fetch it again.",
     "Le relevé a deux fois ce solde. Une partie du fichier manque peut-être : téléchargez-le de nouveau."},
    {"balances_differ",
     "The entries lead to {reached}, but the closing balance is {stated}: a difference of {difference}. An "
     "entry is missing or wrong. Ask the bank.",
     "Les écritures mènent à {reached}, mais le solde de clôture est de {stated} : un écart de {difference}. "
     "Une écriture manque ou est fausse. Interrogez la banque."},
    {"total_not_entries",
     "The total says count {count} and sum {sum}, but the entries have count {found} and sum {found_sum}. "
     "Ask the bank.",
     "Le total indique le nombre {count} et la somme {sum}, mais les écritures donnent le nombre {found} et "
     "la somme {found_sum}. Interrogez la banque."},
    {"mt942_unfinished",
     "The report ends without its totals and without \"-\". The file may be cut: fetch it again.",
     "Le relevé intrajournalier se termine sans ses totaux et sans « - ». Le fichier est peut-être tronqué : "
     "téléchargez-le de nouveau."},
    {"statement_other_currency",
     "The currency is {currency} here, and the statement is in {own}. Ask the bank for a statement for each "
     "currency.",
     "La devise est ici {currency}, et le relevé est en {own}. Demandez à la banque un relevé par devise."},
    {"statement_unknown_currency", "{currency} is no current currency of ISO 4217.",
     "{currency} n'est pas une devise en vigueur de l'ISO 4217."},
    {"statement_repeated", "This statement repeats the one before it.", "Ce relevé répète le précédent."},
    {"statement_number_gap", "Statement {next} follows statement {last}. Fetch those between them.",
     "Le relevé {next} suit le relevé {last}. Téléchargez ceux qui manquent."},
    {"statement_page_gap", "Page {next} follows page {last}. Fetch those between them.",
     "La page {next} suit la page {last}. Téléchargez celles qui manquent."},
    {"opening_not_closing",
     "The opening balance is {opening}, but the statement before it closed with {closing}. A statement may "
     "be missing.",
     "Le solde d'ouverture est de {opening}, mais le relevé précédent s'est clos à {closing}. Un relevé "
     "manque peut-être."},

    // A field.
    {"mt_entry_unreadable",
     "\"{value}\" is no entry, and is left out. Needed: a date, C or D, and an amount, such as "
     "260407D1500,00.",
     "« {value} » n'est pas une écriture, et est ignoré. Attendu : une date, C ou D, et un montant, par "
     "exemple 260407D1500,00."},
    {"mt_balance_unreadable",
     "\"{value}\" is no balance. Needed: C or D, a date, a currency and an amount, such as C260407XOF1500,.",
     "« {value} » n'est pas un solde. Attendu : C ou D, une date, une devise et un montant, par exemple "
     "C260407XOF1500,."},
    {"mt_total_unreadable",
     "\"{value}\" is no total. Needed: a count, a currency and an amount, such as 3XOF1500,.",
     "« {value} » n'est pas un total. Attendu : un nombre, une devise et un montant, par exemple 3XOF1500,."},
    {"camt_amount_unreadable",
     "The amount \"{amount}\" with the direction \"{direction}\" is left out. Needed: an amount such as "
     "1500.00, and CRDT or DBIT.",
     "Le montant « {amount} » de sens « {direction} » est ignoré. Attendu : un montant tel que 1500.00, et "
     "CRDT ou DBIT."},
    {"journal_line_unread",
     "The date \"{date}\", the amount \"{amount}\" or the balance \"{balance}\" cannot be read. Import the "
     "file as it was downloaded.",
     "La date « {date} », le montant « {amount} » ou le solde « {balance} » est illisible. Importez le "
     "fichier tel qu'il a été téléchargé."},
    {"journal_line_missing",
     "This line leads to the balance {reached}, but states {stated}. A line before it is missing or out of "
     "order.",
     "Cette ligne mène au solde {reached}, mais indique {stated}. Une ligne précédente manque ou n'est pas à "
     "sa place."},
    {"json_without_amount", "An amount such as \"1250.50\" is needed, and debit_credit is D, C, RD or RC.",
     "Il faut un montant tel que « 1250.50 », et debit_credit vaut D, C, RD ou RC."},
    {"json_status", "The status \"{status}\" is not booked, pending or information.",
     "Le statut « {status} » n'est ni booked, ni pending, ni information."},
    {"entry_decimals", "The amount {amount} has more decimals than {currency}. Ask the bank.",
     "Le montant {amount} a plus de décimales que {currency}. Interrogez la banque."},
    {"entry_no_day", "\"{value}\" is no day of the calendar, so this date stays empty.",
     "« {value} » n'est pas un jour du calendrier : cette date reste vide."},
    {"balance_without_direction", "The balance says neither CRDT nor DBIT, and is read as a credit.",
     "Le solde n'indique ni CRDT ni DBIT, et compte comme créditeur."},
    {"status_missing", "The entry has no status, and is read as booked.",
     "L'écriture n'a pas de statut, et compte comme comptabilisée."},
    {"status_unknown", "The status \"{value}\" is unknown, so the entry is not read as booked.",
     "Le statut « {value} » est inconnu : l'écriture ne compte pas comme comptabilisée."},

    // settlectl statement check.
    {"statement_number", "no. {number}", "n° {number}"},
    {"head_file_line", "line", "ligne"},
    {"head_entry_date", "date", "jour"},
    {"head_entry_amount", "amount", "montant"},
    {"head_entry_reference", "reference", "référence"},
    {"head_counterparty", "counterparty", "contrepartie"},
    {"head_credits", "credits", "crédits"},
    {"head_debits", "debits", "débits"},
    {"head_entry_text", "text", "libellé"},
    {"entry_of_parts", "{count} payments", "{count} paiements"},
    {"entry_not_booked", "not booked", "non comptabilisée"},
    {"entry_reversal", "reversal", "extourne"},
    {"more_entries", "Entries not shown: {count}. --entries N shows more, and --json all.",
     "Écritures non affichées : {count}. --entries N en montre plus, et --json toutes."},
    {"more_problems", "Problems not shown: {count}.", "Problèmes non affichés : {count}."},
    {"sums_counted", "Credits: {credit_count}, of {credits}. Debits: {debit_count}, of {debits}.",
     "Crédits : {credit_count}, pour {credits}. Débits : {debit_count}, pour {debits}."},
    {"sums_and_balances", "opening {opening} + credits {credits} - debits {debits} {sign} closing {closing}",
     "ouverture {opening} + crédits {credits} - débits {debits} {sign} clôture {closing}"},
    {"error_in_line", "Error in line {place}: {what}", "Erreur à la ligne {place} : {what}"},
    {"warning_in_line", "Warning in line {place}: {what}", "Avertissement à la ligne {place} : {what}"},
    {"columns_read", "Columns read: {columns}", "Colonnes lues : {columns}"},
    {"statements_checked", "Statements: {statements}. Errors: {errors}. Warnings: {warnings}.",
     "Relevés : {statements}. Erreurs : {errors}. Avertissements : {warnings}."},
});

}  // namespace settled
