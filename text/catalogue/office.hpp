// Texts of the back office. text/catalogue/general.hpp says how one is written.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto office_catalogue = std::to_array<Phrase>({
    {"record_changed_meanwhile", "{client} has changed this record meanwhile. It now has version {version}",
     "{client} a modifié cet enregistrement entre-temps. Il en est à la version {version}"},
    {"record_read_again", "a change of that version: read it first",
     "une modification de cette version : relisez-la d'abord"},
    {"fewer_days", "a shorter period", "une période plus courte"},
    {"workbook_too_long", "more than {most} payments match, which is too many for a workbook",
     "plus de {most} paiements correspondent, ce qui est trop pour un classeur"},
    {"csv_or_fewer", "CSV, which has no limit, or a shorter period",
     "le CSV, qui n'a pas de limite, ou une période plus courte"},

    // Columns and cells
    {"export_name", "payments", "paiements"},
    {"export_time", "Time (UTC)", "Heure (UTC)"},
    {"export_type", "Type", "Nature"},
    {"export_outcome", "Outcome", "Résultat"},
    {"export_amount", "Amount", "Montant"},
    {"export_currency", "Currency", "Devise"},
    {"export_fee", "Fee", "Frais"},
    {"export_payer", "Payer", "Payeur"},
    {"export_payer_id", "Payer's number", "Numéro du payeur"},
    {"export_payee", "Payee", "Bénéficiaire"},
    {"export_payee_id", "Payee's number", "Numéro du bénéficiaire"},
    {"export_reference", "Reference", "Référence"},
    {"export_purpose", "Purpose", "Motif"},
    {"activity_collect", "Collection", "Encaissement"},
    {"activity_disburse", "Disbursement", "Décaissement"},
    {"activity_transfer", "Between operators", "Entre opérateurs"},
    {"activity_wallet_transfer", "Wallet transfer", "Transfert"},
    {"activity_payout", "Bank payout", "Virement bancaire"},
    {"activity_settlement", "Interbank", "Interbancaire"},
    {"activity_refund", "Refund", "Remboursement"},
    {"activity_pending", "In progress", "En cours"},
    {"activity_in_doubt", "In doubt", "Incertain"},
    {"activity_succeeded", "Paid", "Payé"},
    {"activity_partial", "Partly paid", "Payé en partie"},
    {"activity_failed", "Failed", "Échoué"},
    {"activity_reversed", "Given back", "Restitué"},
    {"outlook_account", "Account", "Compte"},
    {"outlook_available", "Available", "Disponible"},
    {"outlook_queued", "Queued", "En attente"},
    {"outlook_scheduled", "Scheduled", "Programmé"},
    {"outlook_dry", "Runs dry", "À sec le"},
    {"outlook_incoming", "On its way", "En route"},
    {"outlook_by", "By", "Avant le"},
    {"preview_route", "Route", "Acheminement"},

    // Corrections of a file
    {"no_such_row", "the file has no payment in row {row}",
     "le fichier n'a pas de paiement à la ligne {row}"},
    {"row_of_the_file", "the number that the row has in the spreadsheet",
     "le numéro de la ligne dans le tableur"},
    {"no_file_to_correct", "this job has no file of its own to correct",
     "ce lot n'a pas de fichier propre à corriger"},
    {"only_author_corrects", "only {person}, who answers for this draft, can correct it",
     "seul {person}, qui répond de ce brouillon, peut le corriger"},
    {"upload_it_again", "a new upload of the corrected file", "un nouvel envoi du fichier corrigé"},
    {"too_many_edits", "more than {most} rows would be corrected or dropped",
     "plus de {most} lignes seraient corrigées ou retirées"},
    {"edit_unclear", "it is not clear what to do with this row", "on ne sait pas quoi faire de cette ligne"},
    {"cells_or_drop",
     "a list that names each row once, with its corrected cells or with drop to remove the row",
     "une liste qui nomme chaque ligne une fois, avec ses cellules corrigées, ou avec drop pour retirer la "
     "ligne"},
    {"pay_time_form", "a day or a time from today to a year ahead, such as 2027-01-29T08:00",
     "un jour ou une heure entre aujourd'hui et dans un an, par exemple 2027-01-29T08:00"},
    {"row_dropped", "Row {row} is dropped.", "La ligne {row} est retirée."},
    {"row_corrected", "Row {row} is corrected: {cells}", "La ligne {row} est corrigée : {cells}"},
    {"paid_from", "Nothing is paid before {time} UTC.", "Rien n'est payé avant le {time} UTC."},

    // The month of the demo
    {"month_elsewhere",
     "{folder} has books already, and a ledger cannot be written into its past. So the days go into {other}.",
     "{folder} a déjà des comptes, et un grand livre ne s'écrit pas dans le passé. Les jours vont donc dans "
     "{other}."},
    {"month_needs_folder", "{folder} is not empty. Name a new folder with --data-dir, or remove this one.",
     "{folder} n'est pas vide. Indiquez un nouveau dossier avec --data-dir, ou supprimez celui-ci."},
    {"month_no_server", "The demo's server did not start. Its log is {file}.",
     "Le serveur de la démonstration n'a pas démarré. Son journal est {file}."},
    {"month_day", "{day}: {count} payments", "{day} : {count} paiements"},
    {"month_done",
     "All names and payments are generated. To look at them, start the server and open /console: {command}",
     "Tous les noms et paiements sont générés. Pour les voir, démarrez le serveur et ouvrez /console : "
     "{command}"},
    {"not_your_proposal",
     "{client} has proposed this change: only that person withdraws it, and an approver can reject it",
     "{client} a proposé ce changement : seule cette personne le retire, et un approbateur peut le rejeter"},
});

/// say_office("id", values…)
inline constexpr Says<office_catalogue> say_office{};
}  // namespace settled
