// Texts about files of many payments. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/bulk.hpp"

namespace settled {

constexpr decltype(bulk_catalogue) bulk_catalogue = std::to_array<Phrase>({
    // The file.
    {"bulk_rows_in_quotes",
     "Row {row} opens a quote that runs over the next lines, and so hides their payments.",
     "La ligne {row} ouvre un guillemet qui court sur les lignes suivantes et cache ainsi leurs paiements."},
    {"bulk_later_day", "The file asks for payment on {day}, but a file is paid as soon as it is approved.",
     "Le fichier demande un paiement le {day}, mais un fichier est payé dès son approbation."},
    {"bulk_on_that_day", "upload it on that day, or change ReqdExctnDt",
     "déposez-le ce jour-là, ou modifiez ReqdExctnDt"},
    {"bulk_one_of_two", "{person} has approved this file. Another person must approve it, too.",
     "{person} a approuvé ce fichier. Une autre personne doit aussi l'approuver."},
    {"bulk_never_approved",
     "It was not approved in time, and nothing was paid. If it is still due, upload it again.",
     "Il n'a pas été approuvé à temps, et rien n'a été payé. S'il est encore dû, envoyez-le à nouveau."},
    {"bulk_has_rerun",
     "The re-run {job} has taken unpaid rows of this payroll, and may have paid them. Before you pay one in "
     "another way, look for its payment among those of the paying account.",
     "La relance {job} a repris des lignes impayées de cette paie, et les a peut-être payées. Avant d'en "
     "payer une autrement, cherchez son paiement parmi ceux du compte payeur."},
    {"bulk_row_in_rerun", "The re-run {job} sends this row again, and may have paid it.",
     "La relance {job} renvoie cette ligne, et l'a peut-être payée."},
    {"bulk_rows_may_be_paid",
     "A backup was restored, so a row that does not show as paid here may have been paid. Check the "
     "statements before you upload it again. If it went to one of our own wallets, the restore has taken it "
     "back.",
     "Une sauvegarde a été restaurée : une ligne qui ne figure pas ici comme payée a pu l'être. Vérifiez les "
     "relevés avant de l'envoyer à nouveau. Si elle visait l'un de nos portefeuilles, la restauration l'a "
     "annulée."},
    {"bulk_restored",
     "The database was restored from a backup, so rows may have been paid that it does not know. Compare "
     "with the operators before you resume.",
     "La base a été restaurée depuis une sauvegarde : des lignes ont pu être payées à son insu. Comparez "
     "avec les opérateurs avant de reprendre."},
    {"bulk_operator_amount", "{operator} does not pay this amount.", "{operator} ne paie pas ce montant."},
    {"bulk_close_quote", "a closing quote for each opening one",
     "un guillemet fermant pour chaque guillemet ouvrant"},
    {"bulk_untitled", "\"{value}\" is in a column without a title",
     "« {value} » est dans une colonne sans titre"},
    {"bulk_a_title", "a title above it", "un titre au-dessus"},
    {"bulk_file_problem", "the file {problem}", "le fichier {problem}"},
    {"bulk_right_totals", "totals that are those of the payments: the file may be cut short",
     "des totaux qui soient ceux des paiements : le fichier est peut-être incomplet"},
    {"bulk_no_rows", "the file has no payment", "le fichier ne contient aucun paiement"},
    {"bulk_one_row", "at least one row below the titles", "au moins une ligne sous les titres"},
    {"bulk_no_file", "the request has no file", "la requête ne contient pas de fichier"},
    {"bulk_a_file", "the file as the body, or as the field file of a form",
     "le fichier comme corps, ou dans le champ file d'un formulaire"},
    {"bulk_bad_form", "the form is not well formed", "le formulaire est mal formé"},
    {"bulk_form", "multipart/form-data with its boundary", "multipart/form-data avec son boundary"},
    {"bulk_many_uploads", "{count} large files are being uploaded already. Send the file again in a moment.",
     "{count} gros fichiers sont déjà en cours d'envoi. Renvoyez le fichier dans un instant."},
    {"bulk_not_stored", "The server cannot write the file to its disk ({reason}). Tell its administrator.",
     "Le serveur ne peut pas écrire le fichier sur son disque ({reason}). Prévenez son administrateur."},
    {"bulk_xml_large_part", "has a part that is too large for a payment, in line {line}",
     "a une partie trop grande pour un paiement, à la ligne {line}"},
    {"bulk_xml_late_date", "has ReqdExctnDt after the transfers of its block",
     "a ReqdExctnDt après les virements de son bloc"},

    // Its rows.
    {"bulk_not_reached", "{phone} has no wallet in {currency} here, and no connected operator can pay it",
     "{phone} n'a pas de portefeuille en {currency} ici, et aucun opérateur connecté ne peut le payer"},
    {"bulk_wallet_or_operator", "a number with a wallet here, or one of {operators}",
     "un numéro qui a un portefeuille ici, ou un numéro de {operators}"},

    // Why nothing of it is paid, or no more.
    {"bulk_all_wrong", "no row can be paid", "aucune ligne ne peut être payée"},
    {"bulk_one_wrong", "{count} rows have errors, and the file is to be paid as a whole or not at all",
     "{count} lignes contiennent des erreurs, et le fichier doit être payé en entier ou pas du tout"},
    {"bulk_row_failed", "row {row} was not paid: {reason}", "la ligne {row} n'a pas été payée : {reason}"},
    {"bulk_more_failed", "{count} more rows were not paid", "{count} lignes de plus n'ont pas été payées"},
    {"bulk_actor_failed", "the job has failed again and again: {reason}",
     "le traitement a échoué plusieurs fois : {reason}"},

    // What a person asks for.
    {"bulk_no_job", "there is no file {job}", "il n'y a pas de fichier {job}"},
    {"bulk_wrong_state", "the file {job} is {state}", "le fichier {job} est {state}"},
    {"bulk_digest", "this is not the digest of the file {job}", "ce n'est pas l'empreinte du fichier {job}"},
    {"bulk_shown_digest", "the digest that GET /api/v1/bulk/{job} shows",
     "l'empreinte que montre GET /api/v1/bulk/{job}"},
    {"bulk_digest_form", "64 hexadecimal digits", "64 chiffres hexadécimaux"},
    {"bulk_second_person",
     "you have uploaded this file, and its {sum} are above the {limit} that one person may approve alone",
     "vous avez envoyé ce fichier, et ses {sum} dépassent les {limit} qu'une personne peut approuver seule"},
    {"bulk_another_person", "the approval of another person", "l'approbation d'une autre personne"},
    {"bulk_paid_before", "the same file was approved before, as {job}",
     "le même fichier a déjà été approuvé, sous {job}"},
    {"bulk_allow_repeat", "\"allow_repeat\": true, if these payments are due once more",
     "« allow_repeat » : true, si ces paiements sont dus une fois de plus"},
    {"bulk_pays_again", "the file {job} is approved, and pays the same as rows of this file: {count}",
     "le fichier {job} est approuvé et paie la même chose que des lignes de ce fichier : {count}"},
    {"bulk_repeat_of", "all files that pays_again shows now, if these payments are due once more",
     "tous les fichiers que pays_again montre maintenant, si ces paiements sont dus une fois de plus"},
    {"bulk_an_id", "the id of a file of payments, blk_…", "l'identifiant d'un fichier de paiements, blk_…"},
    {"bulk_ids", "an array of ids of files, blk_…", "un tableau d'identifiants de fichiers, blk_…"},
    {"bulk_replaced", "the file {job} was replaced by {other}",
     "le fichier {job} a été remplacé par {other}"},
    {"bulk_a_draft", "a file that was neither approved nor replaced",
     "un fichier qui n'a été ni approuvé ni remplacé"},
    {"bulk_not_whole", "the file is to be paid as a whole, and row {row} would be refused now: {reason}",
     "le fichier doit être payé en entier, et la ligne {row} serait refusée maintenant : {reason}"},
    {"bulk_later_or_corrected", "a later approval, or a corrected file",
     "une approbation plus tard, ou un fichier corrigé"},
    {"bulk_short", "the file needs {needed}, and the account {account} has {available}",
     "le fichier demande {needed}, et le compte {account} a {available}"},
    {"bulk_short_at_banks", "the rows to banks need {needed}, and the treasury accounts have {available}",
     "les lignes vers des banques demandent {needed}, et les comptes de trésorerie ont {available}"},
    {"bulk_fund", "more money on the account, or a smaller file",
     "plus d'argent sur le compte, ou un fichier plus petit"},
    {"bulk_nothing_failed", "no row of {job} is provably unpaid and waits to be sent again",
     "aucune ligne de {job} n'est impayée de façon prouvée et n'attend d'être renvoyée"},
    {"bulk_rerun_when",
     "an approved file that is DONE or STOPPED, with rows that failed or were never sent; not one from "
     "before a restored backup",
     "un fichier approuvé, DONE ou STOPPED, avec des lignes échouées ou jamais envoyées ; pas un fichier "
     "d'avant une restauration"},
    {"bulk_verbs",
     "approve a checked payroll, pause a running one, resume a paused one, stop an unfinished one, or rerun "
     "one that has ended",
     "approuver une paie vérifiée, suspendre une paie en cours, reprendre une paie suspendue, arrêter une "
     "paie inachevée, ou relancer une paie terminée"},
    {"bulk_too_many", "{count} files are being read already",
     "{count} fichiers sont déjà en cours de lecture"},

    // The result, as a spreadsheet shows it.
    {"bulk_column_row", "row", "ligne"},
    {"bulk_column_phone", "phone", "téléphone"},
    {"bulk_column_amount", "amount", "montant"},
    {"bulk_column_currency", "currency", "devise"},
    {"bulk_column_ref", "reference", "référence"},
    {"bulk_column_name", "name", "nom"},
    {"bulk_column_status", "status", "état"},
    {"bulk_column_operator", "operator", "opérateur"},
    {"bulk_column_payment", "payment", "paiement"},
    {"bulk_column_operator_ref", "operator's reference", "référence de l'opérateur"},
    {"bulk_column_fee", "fee", "frais"},
    {"bulk_column_payee_fee", "payee's fee", "frais du bénéficiaire"},
    {"bulk_column_method", "payment_method", "mode de paiement"},
    {"bulk_column_error", "error", "erreur"},

    // settlectl bulk.
    {"bulk_ctl_file", "{file}: {rows}, {payments}, {sum} with fees. {state}.",
     "{file} : {rows}, {payments}, {sum} avec les frais. {state}."},
    {"bulk_ctl_operator", "{operator}: {payments}, {sum}", "{operator} : {payments}, {sum}"},
    {"bulk_other_names", "Rows {rows} pay the same number under different names.",
     "Les lignes {rows} paient le même numéro sous des noms différents."},
    {"bulk_same_amount", "Rows {rows} pay the same number, and an amount is repeated.",
     "Les lignes {rows} paient le même numéro, et un montant est répété."},
    {"bulk_more_payees", "Further numbers like these: {count}.", "Autres numéros dans ce cas : {count}."},
    {"bulk_ctl_waits",
     "Rows in review wait for dual approval (settlectl settlement held). Ctrl-C stops this display, and the "
     "file goes on.",
     "Les lignes en examen attendent une double validation (settlectl settlement held). Ctrl-C arrête ce "
     "suivi, pas le fichier."},
    {"bulk_ctl_repeated", "Rows that pay the same as an earlier row: {count}.",
     "Lignes qui paient la même chose qu'une ligne précédente : {count}."},
    {"bulk_ctl_held", "Rows that would go into review: {count}.", "Lignes qui iraient en examen : {count}."},
    {"bulk_ctl_twin", "{job} pays {count} of these rows, too. To pay them again: --allow-repeat",
     "{job} paie aussi {count} de ces lignes. Pour les payer de nouveau : --allow-repeat"},
    {"bulk_ctl_stopped",
     "Rows that were sent before the stop: {left}. Rows that were cancelled: {cancelled}.",
     "Lignes parties avant l'arrêt : {left}. Lignes annulées : {cancelled}."},
    {"bulk_ctl_wrong", "Rows with errors: {count}. They are not paid.",
     "Lignes avec des erreurs : {count}. Elles ne sont pas payées."},
    {"bulk_ctl_more", "… and {count} more: --out has all rows",
     "… et {count} de plus : --out contient toutes les lignes"},
    {"bulk_ctl_next", "To have it paid: settlectl bulk approve {job}",
     "Pour le faire payer : settlectl bulk approve {job}"},
    {"bulk_ctl_result", "{paid} paid, {failed} failed, {doubt} in doubt, {left} not sent. {state}.",
     "Payés : {paid}. Échoués : {failed}. En doute : {doubt}. Non envoyés : {left}. {state}."},
    {"bulk_with_operators_fees",
     "That includes {amount} of the operator's fees, on these rows and on payments that no statement has "
     "shown yet.",
     "Ce montant comprend {amount} de frais de l'opérateur, sur ces lignes et sur les paiements qu'aucun "
     "relevé ne montre encore."},
});

}  // namespace settled
