// Texts of the proof of an account, and of the routes and commands of reconciliation.
// text/catalogue/general.cpp says how one is written.
#include "text/catalogue/banks/proof.hpp"

namespace settled {

constexpr decltype(proof_catalogue) proof_catalogue = std::to_array<Phrase>({
    // Requests.
    {"no_file_sent", "The request has no file.", "La demande ne contient aucun fichier."},
    {"a_file_of_the_bank", "the bank's file as the body, or as the field file of a form",
     "le fichier de la banque comme corps, ou comme champ file d'un formulaire"},
    {"bytes_from_zero", "a number of bytes, from 0", "un nombre d'octets, à partir de 0"},
    {"ids_of_items", "a list of the ids that the account's proof gives its open items",
     "une liste des identifiants que l'état de rapprochement donne aux éléments en suspens"},

    // The proof.
    {"proof_title", "Bank reconciliation of {date}", "État de rapprochement bancaire au {date}"},
    {"proof_account", "Account {number} at {bank} ({id})", "Compte {number} chez {bank} ({id})"},
    {"proof_made",
     "Balances at the end of the day in UTC. A negative amount leaves the account. Made {time} UTC.",
     "Soldes en fin de journée UTC. Un montant négatif sort du compte. Établi le {time} UTC."},
    {"proof_holds", "The open items explain the bank's balance.",
     "Les éléments en suspens expliquent le solde de la banque."},
    {"proof_unconfirmed",
     "The open items explain the bank's balance, but its statement was neither fetched nor accepted.",
     "Les éléments en suspens expliquent le solde de la banque, mais son relevé n'a été ni obtenu de la "
     "banque ni "
     "accepté."},
    {"proof_fails", "The open items do not explain the bank's balance: a statement is missing or wrong.",
     "Les éléments en suspens n'expliquent pas le solde de la banque : un relevé manque ou est faux."},
    {"proof_no_balance", "No statement gives the bank's balance for this day.",
     "Aucun relevé ne donne le solde de la banque pour ce jour."},
    {"proof_balances", "from our books to the bank", "de nos livres à la banque"},
    {"proof_books", "Balance in our books", "Solde comptable"},
    {"proof_plus_lines", "Plus: at the bank, not in our books", "Plus : à la banque, pas dans nos livres"},
    {"proof_minus_entries", "Less: in our books, not at the bank",
     "Moins : dans nos livres, pas à la banque"},
    {"proof_opening", "Plus: difference of the first opening balance",
     "Plus : écart du premier solde d'ouverture"},
    {"proof_unexplained", "Plus: not explained", "Plus : écart inexpliqué"},
    {"proof_bank", "Balance at the bank on {date}", "Solde en banque au {date}"},
    {"proof_lines", "At the bank, not in our books: {count}", "À la banque, pas dans nos livres : {count}"},
    {"proof_entries", "In our books, not at the bank: {count}", "Dans nos livres, pas à la banque : {count}"},
    {"proof_cut", "Only the first {most} items of each side are listed. The sums include all.",
     "Seuls les {most} premiers éléments de chaque côté sont listés. Les totaux les comprennent tous."},
    {"proof_signatures", "Prepared by: ____________________   Checked by: ____________________",
     "Établi par : ____________________   Vérifié par : ____________________"},
    {"item_line", "line", "ligne"},
    {"item_entry", "entry", "écriture"},
    {"item_date", "day", "jour"},
    {"item_reference", "reference", "référence"},
    {"item_party", "other party", "contrepartie"},
    {"item_text", "text", "libellé"},
    {"item_amount", "amount", "montant"},

    // Commands.
    {"file_counts",
     "{id} {name}. Statements: {statements}. Lines: {lines}, of which known already: {repeated}.",
     "{id} {name}. Relevés : {statements}. Lignes : {lines}, dont déjà connues : {repeated}."},
    {"file_known", "The same file was imported on {time}. Nothing was added.",
     "Le même fichier a été importé le {time}. Rien n'a été ajouté."},
    {"file_is_evidence", "This file is an accepted statement.", "Ce fichier est un relevé accepté."},
    {"file_is_withdrawn", "This file is withdrawn, so its lines are ignored.",
     "Ce fichier est retiré : ses lignes ne comptent pas."},
    {"file_is_unconfirmed",
     "Its lines are matched. They resolve payments in doubt and credit deposits only after the file is "
     "accepted, with dual approval:\n  settlectl statement accept {id} --reason …",
     "Ses lignes sont rapprochées. Elles ne lèvent des doutes et ne créditent des dépôts qu'une fois le "
     "fichier accepté, avec double validation :\n  settlectl statement accept {id} --reason …"},
    {"file_is_partly_faulty",
     "The statements with errors are ignored, unless the file is accepted with dual approval. The other "
     "statements are used.",
     "Les relevés en erreur sont ignorés, sauf si le fichier est accepté avec double validation. Les autres "
     "relevés sont utilisés."},
    {"file_is_faulty",
     "The file has errors, so the statements that have them are ignored. Get it again from the bank, or "
     "accept it with dual approval:\n  settlectl statement accept {id} --reason …",
     "Le fichier contient des erreurs : les relevés concernés sont ignorés. Redemandez-le à la banque, ou "
     "acceptez-le avec double validation :\n  settlectl statement accept {id} --reason …"},
    {"no_files", "No statement yet. settlectl statement import FILE brings one.",
     "Aucun relevé pour l'instant. settlectl statement import FICHIER en importe un."},
    {"no_columns_to_save", "The file is no sheet, so there is no mapping to save.",
     "Le fichier n'est pas un tableau : il n'y a pas de correspondance à enregistrer."},
    {"mapping_saved", "The columns and the choices are saved as the mapping {name}.",
     "Les colonnes et les choix sont enregistrés sous la correspondance {name}."},
    {"file_replaces", "It takes the place of {id}, which was read with other choices.",
     "Il remplace {id}, qui avait été lu avec d'autres choix."},
    {"correct_reading", "If these lines are wrong, import the file again with other choices: see --help.",
     "Si ces lignes sont fausses, importez de nouveau le fichier avec d'autres choix : voir --help."},
    {"file_not_written", "The file could not be written whole.",
     "Le fichier n'a pas pu être écrit en entier."},
    {"more_items", "Items not shown: {count}.", "Éléments non affichés : {count}."},
    {"match_title", "{id} ({state}): {amount}. {why}", "{id} ({state}) : {amount}. {why}"},
    {"no_matches", "There is none.", "Il n'y en a aucun."},
    {"work_is_left",
     "To go on: settlectl break, settlectl statement match list, settlectl account proof ACCOUNT",
     "Pour continuer : settlectl break, settlectl statement match list, settlectl account proof COMPTE"},
    {"col_file", "file", "fichier"},
    {"col_our_account", "account", "compte"},
    {"col_number", "number", "numéro"},
    {"col_opening", "opening", "ouverture"},
    {"col_closing", "closing", "clôture"},
    {"col_lines", "lines", "lignes"},
    {"col_errors", "errors", "erreurs"},
    {"col_in_books", "in our books", "dans nos livres"},
    {"col_at_bank", "at the bank", "à la banque"},
    {"col_unexplained", "unexplained", "inexpliqué"},
    {"col_open_lines", "open lines", "lignes en suspens"},
    {"col_open_entries", "open entries", "écritures en suspens"},
    {"col_breaks", "breaks", "écarts"},
    {"proof_of_which_fees", "of which fees that are not booked yet", "dont frais non encore comptabilisés"},
});

}  // namespace settled
