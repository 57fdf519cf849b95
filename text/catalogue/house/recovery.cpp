// Texts about the recovery from a restore. text/catalogue/general.cpp says how a text is written.
#include "text/catalogue/house/recovery.hpp"

namespace settled {

constexpr decltype(recovery_catalogue) recovery_catalogue = std::to_array<Phrase>({
    // Orders and payrolls.
    {"waits_for_sign_off", "a backup was restored, so no customer's money moves until the recovery has ended",
     "une sauvegarde a été restaurée : l'argent des clients ne bouge pas avant la fin de la reprise"},
    {"connector_is_paused", "the connector {connector} is paused since a backup was restored",
     "le connecteur {connector} est suspendu depuis la restauration d'une sauvegarde"},
    {"refused_but_may_be_paid", "{why}. But a backup was restored, so this order may have been paid already",
     "{why}. Mais une sauvegarde a été restaurée : cet ordre a peut-être déjà été payé"},
    {"lost_file_has_paid",
     "the file {job} was lost in a restore, but has sent the same as rows of this file: {count}. settlectl "
     "server lost --kept lists them",
     "le fichier {job} a été perdu dans une restauration, mais a envoyé la même chose que des lignes de ce "
     "fichier : {count}. settlectl server lost --kept les liste"},
    {"stop_or_resume",
     "stop this file, or resume it with --checked-unpaid if these rows are meant to be paid again",
     "arrêtez ce fichier, ou reprenez-le avec --checked-unpaid si ces lignes doivent être payées de nouveau"},

    // The items of the list.
    {"item_with_id", "{id}: {what}", "{id} : {what}"},
    {"item_but", "{what}; {obstacle}", "{what} ; {obstacle}"},
    {"item_is", "{what}; it is {payment}", "{what} ; c'est {payment}"},
    {"row_of_payroll", "row {row} of the payroll {job}", "la ligne {row} de la paie {job}"},
    {"order_of_client", "{client}'s order {key}", "l'ordre {key} de {client}"},
    {"lost_transfer", "{amount} went from {payer} to {payee} with {order}",
     "{amount} sont allés de {payer} à {payee} par {order}"},
    {"its_client_sends_it", "its client must send it again", "son client doit le renvoyer"},
    {"equal_one_may_replace_it",
     "the equal payment {id} may have replaced it, so waive it or have it sent again",
     "le paiement identique {id} l'a peut-être remplacé : renoncez-y ou faites-le renvoyer"},
    {"its_wallet_is_lost", "the wallet {number} is lost too, so open it again first",
     "le portefeuille {number} est perdu aussi : rouvrez-le d'abord"},
    {"lost_debit", "{bank} debited {amount} on {day}, reference {reference}",
     "{bank} a débité {amount} le {day}, référence {reference}"},
    {"lost_credit", "{bank} credited {amount} on {day}, reference {reference}",
     "{bank} a crédité {amount} le {day}, référence {reference}"},
    {"lost_sent", "{amount} were sent to {payee} by {connector} with {order}, and no statement shows it yet",
     "{amount} sont partis vers {payee} par {connector} avec {order}, et aucun relevé ne le montre encore"},
    {"unsent_order", "{amount} of {order} were unsent in the backup, and will be sent",
     "{amount} de {order} n'étaient pas envoyés dans la sauvegarde, et le seront"},
    {"ended_order", "{amount} of {order} ended unpaid after the backup, and will not be sent",
     "{amount} de {order} ont fini impayés après la sauvegarde, et ne seront pas envoyés"},
    {"lacks_statement",
     "our account at {bank} in {currency} has no accepted statement up to the day of the restore",
     "notre compte chez {bank} en {currency} n'a aucun relevé accepté jusqu'au jour de la restauration"},
    {"statement_of_the_day",
     "Only the statement of a later day can show that our account at {bank} in {currency} has no further "
     "lost payments. A late one will be an ordinary break.",
     "Seul le relevé d'un jour suivant peut montrer que notre compte chez {bank} en {currency} n'a pas "
     "d'autres paiements perdus. Un paiement tardif sera un écart ordinaire."},
    {"payments_not_kept", "payments_seen has lost lines at {place}, so unknown transfers may be missing",
     "payments_seen a perdu des lignes à {place} : des transferts inconnus peuvent manquer"},
    {"nettings_may_be_paid",
     "A settlement bank may have executed a netting that is lost. Ask it, and record each one first "
     "(docs/operate/recovery.md).",
     "Une banque de règlement a peut-être exécuté une compensation perdue. Interrogez-la, et enregistrez "
     "chacune d'abord (docs/fr/recovery.md)."},
    {"connectors_stay_paused",
     "These connectors could pay a lost order again, and stay paused: {names}. Once a bank's statements "
     "cover the whole lost period: settlectl bank release NAME --reason TEXT",
     "Ces connecteurs pourraient repayer un ordre perdu, et restent suspendus : {names}. Dès que les relevés "
     "d'une banque couvrent toute la période perdue : settlectl bank release NAME --reason TEXT"},
    {"still_frozen",
     "The sign-off has frozen {amount} on this account. When its lost payments are booked or waived: "
     "settlectl compliance lift {id} --reason TEXT",
     "La clôture a gelé {amount} sur ce compte. Quand ses paiements perdus sont comptabilisés ou abandonnés "
     ": settlectl compliance lift {id} --reason TEXT"},
    {"paid_order_lacks_funds", "{amount} were sent with {order}, which has come again and waits for funds",
     "{amount} sont partis avec {order}, qui est revenu et attend des fonds"},
    {"folder_is_lost",
     "No data folder has kept anything from after the backup. So nothing lists lost transfers, "
     "cancellations, freezes, "
     "sanctions lists or revoked keys: enter them again from your own notes.",
     "Aucun dossier de données n'a rien gardé d'après la sauvegarde. Rien ne liste donc les transferts, "
     "gels, listes de sanctions ou clés révoquées perdus : ressaisissez-les d'après vos notes."},
    {"payrolls_may_be_paid",
     "Only statements show a lost payroll, and an upload would pay it again. Tell the owners of these "
     "accounts, and of each account that you book a line to, not to upload one again: {accounts}",
     "Seuls les relevés montrent une paie perdue, et un nouvel envoi la paierait deux fois. Dites aux "
     "titulaires de ces comptes, et de chaque compte où vous imputez une ligne, de ne pas la renvoyer : "
     "{accounts}"},
    {"plans_may_have_paid",
     "The settlement plans of these wallets may have paid since the backup. Book each such debit to its "
     "wallet, or the plan pays it again: {accounts}",
     "Les plans de règlement de ces portefeuilles ont peut-être payé depuis la sauvegarde. Imputez chaque "
     "débit à son portefeuille, sinon le plan le repaie : {accounts}"},

    // The next step.
    {"next_control",
     "A freeze or a sanctions list is lost. Enter it again first, or waive it: settlectl server lost decide "
     "--waive {id} --reason TEXT",
     "Un gel ou une liste de sanctions est perdu. Ressaisissez-le d'abord, ou renoncez-y : settlectl server "
     "lost decide --waive {id} --reason TEXT"},
    {"next_lift",
     "Restart once with: settled --lift-quarantine {number}. Clients can then send their orders again with "
     "their old keys; nothing is paid yet.",
     "Redémarrez une fois avec : settled --lift-quarantine {number}. Les clients peuvent alors renvoyer "
     "leurs ordres avec leurs anciennes clés ; rien n'est encore payé."},
    {"next_statements",
     "Import and accept each account's statements up to today: settlectl statement import FILE. If one "
     "cannot be had, go on with settlectl server lost decide, and then with settlectl server lost sign-off.",
     "Importez et acceptez les relevés de chaque compte jusqu'à aujourd'hui : settlectl statement import "
     "FILE. S'il en manque un, continuez par settlectl server lost decide, puis par settlectl server lost "
     "sign-off."},
    {"next_decide",
     "Replay the kept transfers, and book each line whose account is known: settlectl server lost decide "
     "--reason TEXT",
     "Rejouez les transferts gardés, et imputez chaque ligne dont le compte est connu : settlectl server "
     "lost decide --reason TEXT"},
    {"next_book",
     "Have the orders of the remaining lines sent again, or name their accounts: settlectl server lost "
     "decide --book {id}=ACCOUNT --reason TEXT. The sign-off puts the others into suspense: settlectl server "
     "lost sign-off",
     "Faites renvoyer les ordres des lignes restantes, ou nommez leurs comptes : settlectl server lost "
     "decide --book {id}=ACCOUNT --reason TEXT. La clôture met les autres en compte d'attente : settlectl "
     "server lost sign-off"},
    {"next_sign_off", "End the recovery: settlectl server lost sign-off",
     "Terminez la reprise : settlectl server lost sign-off"},

    // What the second person reads.
    {"decision_replays", "These lost transfers are made again, in their old order: {tally}.",
     "Ces transferts perdus sont refaits, dans leur ancien ordre : {tally}."},
    {"decision_books",
     "These statement lines are booked, and their orders can then never move money: {tally}.",
     "Ces lignes de relevé sont imputées, et leurs ordres ne pourront plus jamais déplacer d'argent : "
     "{tally}."},
    {"item_goes_to", "{item}. It goes to {account}.", "{item}. Elle va à {account}."},
    {"the_suspense_account", "the suspense account", "le compte d'attente"},
    {"decision_waives",
     "These items stay lost, and leave the list. The payer of a transfer keeps its money: {tally}.",
     "Ces éléments restent perdus, et quittent la liste. Le payeur d'un transfert garde son argent : "
     "{tally}."},
    {"decision_cancels", "These orders of the backup are not sent: {tally}.",
     "Ces ordres de la sauvegarde ne sont pas envoyés : {tally}."},
    {"decision_is_outdated", "None of its items is on the list of the recovery, so it changes nothing.",
     "Aucun de ses éléments ne figure sur la liste de la reprise : elle ne change rien."},
    {"sign_off_ends_recovery", "The recovery ends, and customers' money moves again.",
     "La reprise se termine, et l'argent des clients circule de nouveau."},
    {"sign_off_lines",
     "These statement lines go to suspense. A debit is also frozen on its account, if that is known: "
     "{tally}.",
     "Ces lignes de relevé vont en compte d'attente. Un débit est aussi gelé sur son compte, s'il est connu "
     ": {tally}."},
    {"sign_off_kept",
     "These lost payments are not booked, so their sums are frozen on their payers' accounts. One that has "
     "come again is paid: {tally}.",
     "Ces paiements perdus ne sont pas comptabilisés : leurs sommes sont gelées chez leurs payeurs. Celui "
     "qui est revenu est payé : {tally}."},
    {"sign_off_orders", "The backup has these orders open: {tally}.",
     "Ces ordres sont ouverts dans la sauvegarde : {tally}."},
    {"sign_off_records", "These settings stay lost: {tally}.", "Ces réglages restent perdus : {tally}."},
    {"sign_off_statements",
     "These accounts lack a statement, so customers can spend again what lost payments have paid from them: "
     "{tally}.",
     "Ces comptes n'ont pas de relevé : les clients peuvent redépenser ce que des paiements perdus y ont "
     "payé : {tally}."},
    {"transfers_are_waived",
     "These lost transfers need not come again: {count}. Unless one was sent anew, its payer keeps the "
     "money, and its payee loses it. settlectl server lost shows each. {ids}",
     "Ces transferts perdus n'ont pas à revenir : {count}. Si l'un n'a pas été refait, son payeur garde "
     "l'argent, et son bénéficiaire le perd. settlectl server lost montre chacun. {ids}"},

    // Why a decision is refused, or skips an item.
    {"lift_before_sign_off",
     "the quarantine still stands. Restart with --lift-quarantine first; settlectl server lost shows its "
     "number",
     "la quarantaine est encore en place. Redémarrez d'abord avec --lift-quarantine ; settlectl server lost "
     "donne son numéro"},
    {"item_is_newer", "{id} has come onto the list since the sign-off was requested. Request it again",
     "{id} est arrivé sur la liste depuis la demande de clôture. Redemandez-la"},
    {"cannot_be_replayed", "the data folder does not know enough to make it again",
     "le dossier de données n'en sait pas assez pour le refaire"},
    {"refund_lacks_transfer", "it refunds {id}, which has not been made again",
     "il rembourse {id}, qui n'a pas été refait"},
    {"line_is_no_evidence", "its statement is not accepted yet", "son relevé n'est pas encore accepté"},
    {"waits_for_its_review", "it has come again as {id}, which waits for a review",
     "il est revenu sous {id}, qui attend un examen"},
    {"frozen_at_sign_off",
     "payments that a restore has lost have spent this sum, and were not booked before the sign-off",
     "des paiements perdus dans une restauration ont dépensé cette somme, et n'ont pas été comptabilisés "
     "avant la clôture"},

    // Concerns and the terminal.
    {"recovery_awaits_sign_off",
     "the {kind} {name} stands until the sign-off. settlectl server lost shows the next step",
     "{kind} {name} reste en place jusqu'à la clôture. settlectl server lost montre l'étape suivante"},
    {"concern_lost_transfers", "A restore has undone transfers", "Une restauration a annulé des transferts"},
    {"remedy_lost_transfers", "See settlectl server lost. Replay them or waive them, with dual approval.",
     "Voyez settlectl server lost. Rejouez-les ou renoncez-y, avec double validation."},
    {"ctl_none_is_lost", "No lost payment is known.", "Aucun paiement perdu n'est connu."},
    {"ctl_nothing_is_open", "Nothing is open.", "Rien n'est ouvert."},
    {"ctl_skipped", "{what}. It was skipped: {why}", "{what}. Ignoré : {why}"},
    {"ctl_next_step", "Next: {step}", "Ensuite : {step}"},
    {"ctl_nothing_to_decide",
     "Nothing can be replayed, and no line has a known account. Name one with --book ITEM=ACCOUNT.",
     "Rien ne peut être rejoué, et aucune ligne n'a de compte connu. Nommez-en un par --book ITEM=ACCOUNT."},
    {"ctl_no_such_item", "{id} is no item for {flag}. settlectl server lost shows the list.",
     "{id} n'est pas un élément pour {flag}. settlectl server lost montre la liste."},
    {"ctl_second_person_approves", "It waits for approval: settlectl record approve {kind} {name}",
     "Elle attend une approbation : settlectl record approve {kind} {name}"},
    {"ctl_no_sign_off_due", "No recovery waits for a sign-off.", "Aucune reprise n'attend de clôture."},
    {"ctl_more_are_lost", "{count} more are not shown.", "{count} autres ne sont pas affichés."},
    {"ctl_may_be_again", "{id} is equal", "{id} est identique"},
    {"ctl_lost_row", "{job}, row {row}", "{job}, ligne {row}"},
});

}  // namespace settled
