// Texts about merchants' settlements. text/catalogue/general.hpp says how a text is written.
#pragma once

#include "text/say.hpp"

namespace settled {

inline constexpr auto merchant_catalogue = std::to_array<Phrase>({
    {"own_price_name", "a name such as XOF-collect@shop, where shop is a participant",
     "un nom tel que XOF-collect@shop, où shop est un participant"},
    {"plan_pays_to",
     "From now on, the money of {merchant} in the wallet {wallet} is paid by itself to {name}, account "
     "{account} at {bank}.",
     "Désormais, les fonds de {merchant} dans le portefeuille {wallet} sont versés d'office à {name}, compte "
     "{account} chez {bank}."},
    {"plan_terms",
     "Time: {time}. Weekdays: {days}. Delay in days: {delay}. Minimum: {minimum}. Reserve: {reserve}.",
     "Heure : {time}. Jours de la semaine : {days}. Délai en jours : {delay}. Minimum : {minimum}. Réserve : "
     "{reserve}."},
    {"kept_as_reserve",
     "the wallet has {left} for this payment, and {amount} is asked. The rest is the reserve of its plan, "
     "which only refunds may use",
     "le portefeuille dispose de {left} pour ce paiement, et {amount} est demandé. Le reste est la réserve "
     "de son plan, que seuls les remboursements peuvent utiliser"},
    {"refund_takes_reserve",
     "This refund can take its whole amount from the merchant's reserve, which only the house may allow",
     "Ce remboursement peut être pris en entier sur la réserve du marchand, ce que seule la maison peut "
     "autoriser"},
    {"house_refunds", "a smaller amount, more money in the wallet, or a refund that the house sends",
     "un montant plus faible, plus de fonds dans le portefeuille, ou un remboursement envoyé par la maison"},
    {"may_be_lost",
     "This order cannot end as {code} yet. A backup was restored, and only the next statement shows whether "
     "it was paid before that.",
     "Cet ordre ne peut pas encore finir en {code}. Une sauvegarde a été restaurée, et seul le prochain "
     "relevé dira s'il a été payé avant."},
    {"may_be_in_booked_debit",
     "This order cannot end as {code}. After a restore, the house has booked a debit by hand that may "
     "contain it. Ask the house before you order it again.",
     "Cet ordre ne peut pas finir en {code}. Après une restauration, l'établissement a comptabilisé à la "
     "main un débit qui peut le contenir. Interrogez-le avant de l'ordonner de nouveau."},
    {"other_plan_came_first",
     "Since this was proposed, the merchant has got a plan with another bank account, so this account must "
     "wait. Propose it again.",
     "Depuis cette proposition, le marchand a reçu un plan avec un autre compte bancaire : celui-ci doit "
     "donc attendre. Refaites la proposition."},
    {"plan_has_other_account",
     "This is another bank account than before. The merchant is told, and it gets nothing for 48 hours.",
     "Ce compte bancaire diffère du précédent. Le marchand est averti, et rien n'y est versé pendant 48 "
     "heures."},
    {"plan_ends",
     "The wallet {id} is no longer paid out. Its merchant can then spend its reserve of {amount}.",
     "Le portefeuille {id} n'est plus reversé. Son marchand pourra alors dépenser sa réserve de {amount}."},
    {"next_settlement_pays",
     "This payout cannot be replayed: the merchant's next settlement pays its money again.",
     "Ce virement ne peut pas être rejoué : le prochain règlement du marchand en reverse le montant."},
    {"plan_has_changed", "Its plan has just changed. The next run takes the new one.",
     "Son plan vient de changer. Le prochain passage prendra le nouveau."},
    {"earlier_payout_may_be_paid",
     "It has the money of {slice}, and no bank has shown that this has come back.",
     "Il contient le montant de {slice}, dont aucune banque n'a montré le retour."},
    {"no_merchants_wallet",
     "{name} is no wallet of a participant. A plan has the id of its wallet as its name.",
     "{name} n'est pas le portefeuille d'un participant. Un plan porte l'identifiant de son portefeuille."},
    {"wallet_is_of", "For this wallet, merchant must be {merchant} and currency must be {currency}.",
     "Pour ce portefeuille, merchant doit valoir {merchant} et currency {currency}."},
    {"no_such_merchant", "There is no such merchant.", "Ce marchand n'existe pas."},
    {"no_merchant_settlement", "No merchant's settlement has this id.",
     "Aucun règlement de marchand n'a cet identifiant."},
    {"merchant_has_no_plan", "No wallet of this merchant has a plan. Two people set a merchant_plan.",
     "Aucun portefeuille de ce marchand n'a de plan. Deux personnes définissent un merchant_plan."},
    {"new_account_waits", "Its bank account has changed, and gets nothing before {time}.",
     "Son compte bancaire a changé, et rien n'y est versé avant {time}."},
    {"not_settled_because", "{merchant} ({wallet}) is not settled: {why}",
     "{merchant} ({wallet}) n'est pas réglé : {why}"},
    {"job_merchants", "merchants' settlements made: {count}; held back: {held}",
     "règlements de marchands effectués : {count} ; retenus : {held}"},
    {"own_payrolls_max",
     "A participant can have {count} drafts, and one file that is being checked. Stop a draft, or wait.",
     "Un participant peut avoir {count} brouillons, et un fichier en cours de contrôle. Arrêtez un "
     "brouillon, ou attendez."},
    {"merchant_signs_first",
     "{merchant} has its own rule of two people. Its second person signs this file first.",
     "{merchant} a sa propre règle des deux personnes. Sa seconde personne signe d'abord ce fichier."},
    {"house_approves_next", "This file is signed. The house approves it next.",
     "Ce fichier est signé. L'établissement l'approuve ensuite."},
    {"statement_titles", "time;kind;id;reference;gross;fee;tax;net;currency",
     "heure;nature;identifiant;référence;brut;frais;taxe;net;devise"},
    {"ctl_merchant_wallet", "{wallet} has {balance} {currency}. Collected since {time}: {gross}.",
     "{wallet} a {balance} {currency}. Encaissé depuis {time} : {gross}."},
    {"ctl_merchant_plan", "It is paid out at {time} UTC to {account} at {bank}.",
     "Il est reversé à {time} UTC sur {account} chez {bank}."},
    {"col_merchant_refunds", "refunds", "remboursements"},
    {"col_merchant_fee", "fee", "frais"},
    {"col_merchant_tax", "tax", "taxe"},
    {"col_paid_out", "paid out", "versé"},
    {"earlier_was_dismissed",
     "It has the money of {slice}, which was dismissed. If that was paid another way, reject this and take "
     "the sum out of the wallet.",
     "Il contient l'argent de {slice}, qui a été écarté. S'il a été payé autrement, rejetez celui-ci et "
     "retirez la somme du portefeuille."},
    {"earlier_not_released",
     "It has the money of {slice}, which was held and never released. Its timeline has the reason, which may "
     "still apply.",
     "Il contient l'argent de {slice}, retenu et jamais libéré. Son historique en donne le motif, qui peut "
     "encore valoir."},
    {"account_has_returned", "The same bank account has returned {slice}: {reason}.",
     "Le même compte bancaire a retourné {slice} : {reason}."},

    {"hold_awaits_balance",
     "{account} at {bank} needs a later statement than {day}, with a balance. Import and accept all since "
     "the backup.",
     "Il faut à {account} chez {bank} un relevé postérieur au {day}, avec un solde. Importez et acceptez "
     "tous ceux depuis la sauvegarde."},
    {"hold_awaits_file", "The statement {file} may show a lost payment. Accept or withdraw it.",
     "Le relevé {file} peut montrer un paiement perdu. Acceptez-le ou retirez-le."},
    {"hold_awaits_break",
     "The break {break} of {amount} on {account} may be a lost payment, or hide one. Import any missing "
     "statement, have lost orders sent again, and reconcile. Close what is left to its owner, credits first, "
     "and book its fee and tax by a journal entry.",
     "L'écart {break} de {amount} sur {account} peut être un paiement perdu, ou en cacher un. Importez "
     "tout relevé manquant, faites renvoyer les ordres perdus, et rapprochez. Imputez le reste à son "
     "titulaire, les crédits d'abord, et passez ses frais et sa taxe par une écriture."},
    {"hold_awaits_comparison", "Compare again: settlectl statement reconcile --account {account}",
     "Rapprochez de nouveau : settlectl statement reconcile --account {account}"},
    {"hold_awaits_order",
     "{account} shows {id} as paid. If it is in doubt, resolve it. If it waits for the connector that has "
     "paid it, and that is not Mojaloop, release it. Otherwise reject it, reconcile, and close its break to "
     "its owner.",
     "{account} montre {id} comme payé. S'il est en doute, résolvez-le. S'il attend le connecteur qui l'a "
     "payé, et que ce n'est pas Mojaloop, libérez-le. Sinon rejetez-le, rapprochez, et imputez son écart à "
     "son titulaire."},
    {"hold_awaits_debit",
     "The debit of {amount} in line {line} of {account} is not booked, and may be a lost payment. "
     "Reconcile, then decide its suggestion or close its break to its owner.",
     "Le débit de {amount} à la ligne {line} de {account} n'est pas comptabilisé, et peut être un "
     "paiement perdu. Rapprochez, puis tranchez sa suggestion ou imputez son écart à son titulaire."},
    {"hold_awaits_ignored",
     "The break {break} of {amount} was closed without a booking, and the balance of {account} still "
     "differs. Import any missing statement, or book the debit by a journal entry and match it.",
     "L'écart {break} de {amount} a été clôturé sans écriture, et le solde de {account} diffère encore. "
     "Importez tout relevé manquant, ou passez le débit par une écriture et rapprochez-la."},
    {"hold_awaits_owner",
     "The break {break} has {amount} in suspense, and may be a lost payment, or hide one. Close it again: "
     "to its owner or, with an opposite item that cancels it, both to cost.",
     "L'écart {break} a {amount} en compte d'attente, et peut être un paiement perdu, ou en cacher un. "
     "Clôturez-le de nouveau : vers son titulaire ou, avec un poste contraire qui l'annule, tous deux vers "
     "cost."},
    {"hold_awaits_pending",
     "The pending debit in line {line} of {file} may be a lost payment. Import the statement that shows "
     "its end.",
     "Le débit en attente à la ligne {line} de {file} peut être un paiement perdu. Importez le relevé qui "
     "en montre l'issue."},
    {"hold_awaits_match",
     "The match {match} of {amount} on {account} has no reference, and may take a lost payment for a new "
     "one. Undo it, or import the next day's statement.",
     "Le rapprochement {match} de {amount} sur {account} n'a pas de référence, et peut prendre un paiement "
     "perdu pour un nouveau. Annulez-le, ou importez le relevé du lendemain."},
    {"hold_awaits_transfers",
     "Any waiting payment between customers may be a lost one, so the hold ends only if all can be paid. "
     "Release those that were paid before the restore, in their old order, and reject new ones that cannot "
     "be paid. A freeze keeps a payer from sending more. The first of {count}: {ids}. {cause}",
     "Tout paiement en attente entre clients peut être un paiement perdu : le blocage ne prend fin que si "
     "tous peuvent être payés. Libérez ceux qui ont été payés avant la restauration, dans leur ordre "
     "d'origine, et rejetez les nouveaux qui ne peuvent pas l'être. Un gel empêche un payeur d'en envoyer "
     "d'autres. Les premiers sur {count} : {ids}. {cause}"},
    {"hold_awaits_payroll",
     "The payroll {job} has yet to send rows to our wallets, which may be lost payments. Resume it if it is "
     "paused, and decide the rows that it waits for. A long one may need a higher "
     "settlement.max_waiting_per_client. Stop it only if it is new.",
     "La paie {job} doit encore envoyer des lignes vers nos portefeuilles, qui peuvent être des paiements "
     "perdus. Reprenez-la si elle est en pause, et décidez des lignes qu'elle attend. Si elle est longue, "
     "augmentez settlement.max_waiting_per_client. Ne l'arrêtez que si elle est nouvelle."},
    {"only_its_sender_cancels",
     "This payment may have been made before a backup was restored. Its sender can cancel it, or two people "
     "can reject it.",
     "Ce paiement a pu être fait avant la restauration d'une sauvegarde. Son émetteur peut l'annuler, ou "
     "deux personnes peuvent le rejeter."},
    {"what_stops_it", "What stops {id}: {why}", "Ce qui arrête {id} : {why}"},
    {"awaits_its_review", "it needs its own review", "il exige son propre examen"},
    {"awaits_its_window", "its window has not opened", "sa fenêtre n'est pas encore ouverte"},
    {"hold_awaits_both", "{first} Also: {second}", "{first} De plus : {second}"},
    {"paid_before_restore",
     "a statement shows that it was paid before a backup was restored: do not order it again, unless it "
     "also shows its return",
     "un relevé montre qu'il a été payé avant la restauration d'une sauvegarde : ne l'ordonnez pas de "
     "nouveau, sauf s'il montre aussi son retour"},
    {"lost_order_is_booked", "{id} has booked this line since the last comparison",
     "{id} a comptabilisé cette ligne depuis le dernier rapprochement"},
    {"rail_must_answer_first",
     "{id} may have been paid before a backup was restored, and its rail has not answered yet. Try again "
     "later.",
     "{id} a pu être payé avant la restauration d'une sauvegarde, et son canal n'a pas encore répondu. "
     "Réessayez plus tard."},
    {"lost_order_has_come",
     "{id} has this reference and has booked this amount. Book only what is still missing, such as a charge.",
     "{id} porte cette référence et a comptabilisé ce montant. Ne comptabilisez que ce qui manque encore, "
     "des frais par exemple."},
    {"may_be_booked_by_hand",
     "{id} was paid before a backup was restored, and people may have booked it by hand since, also in a "
     "sum. If that booking is in suspense or on a wrong account, first move it to the customer. Then two "
     "people say whether the customer's account has the amount and the fee already. It completes within a "
     "minute, or when that account can pay the fee. For example: {command}",
     "{id} a été payé avant la restauration d'une sauvegarde, et a pu être comptabilisé à la main depuis, "
     "même dans un total. Si cette écriture est en suspens ou sur un mauvais compte, imputez-la d'abord au "
     "client. Puis deux personnes disent si le compte du client porte déjà le montant et les frais. Il "
     "aboutit dans la minute, ou dès que ce compte peut payer les frais. Par exemple : {command}"},
    {"awaits_no_booked_parts", "{name} is no payment that waits for this answer. Its break has the command.",
     "{name} n'est pas un paiement qui attend cette réponse. Son écart donne la commande."},
    {"found_since_proposal",
     "The lost order {id} has come again since this was proposed, and has booked itself. Reject this, and "
     "propose only what is still missing.",
     "L'ordre perdu {id} est revenu depuis cette proposition, et s'est comptabilisé. Rejetez-la, et ne "
     "proposez que ce qui manque encore."},
    {"booked_since_answer",
     "{name} has been booked by hand since this answer was proposed. Check the answer, and propose it again.",
     "{name} a été comptabilisé à la main depuis que cette réponse a été proposée. Vérifiez-la, puis "
     "refaites la proposition."},
    {"lost_payment_completes", "{id} completes. Its amount: {amount}. Its fee and tax: {fee}.",
     "{id} aboutit. Son montant : {amount}. Ses frais et leur taxe : {fee}."},
    {"part_is_booked", "booked by hand already, so no balance changes",
     "écriture déjà passée à la main, aucun solde ne change"},
    {"part_is_not_booked", "to be booked now", "écriture à passer maintenant"},
    {"late_line_has_entry",
     "The entry {id} was made after a restore and has no line yet, so it may have booked this money "
     "already. Match it with its lines by hand. If it is wrong, reverse it and reconcile.",
     "L'écriture {id}, passée après une restauration, n'a pas encore de ligne : elle a peut-être déjà "
     "comptabilisé cette somme. Rapprochez-la de ses lignes à la main. Si elle est fausse, extournez-la et "
     "rapprochez."},
    {"entry_must_be_undone",
     "This entry was made after a restore, and would stay on its customer's account, where its line could be "
     "booked again. Match it with its lines once they have come, or undo it: settlectl books reverse {id}",
     "Cette écriture, passée après une restauration, resterait sur le compte de son client, où sa ligne "
     "pourrait être comptabilisée de nouveau. Rapprochez-la de ses lignes à leur arrivée, ou annulez-la : "
     "settlectl books reverse {id}"},
    {"lost_payment_lacks_line",
     "{id} was paid before a backup was restored, and is booked, but no line of that time is matched with "
     "it. So a line or gap that you book may count it twice. Import the statement with its line and "
     "reconcile, or match the two by hand. Undo a match with a later line.",
     "{id} a été payé avant la restauration d'une sauvegarde et il est comptabilisé, mais aucune ligne de "
     "cette période ne lui est rapprochée. Comptabiliser une ligne ou un écart de solde peut donc le compter "
     "deux fois. Importez le relevé qui porte sa ligne et rapprochez, ou rapprochez-les à la main. Annulez "
     "un rapprochement avec une ligne ultérieure."},
    {"may_repeat_lost_debit",
     "after a restore, people have booked a debit of {amount} by hand, which may contain this very payment: "
     "ask the bank, and reject it if so, or it is paid twice",
     "après une restauration, un débit de {amount} a été comptabilisé à la main, et il peut contenir ce même "
     "paiement : interrogez la banque, et rejetez-le dans ce cas, sinon il est payé deux fois"},
    {"entry_may_be_a_transfer",
     "A backup was restored. A lost transfer or refund between customers is not booked by hand, nor is its "
     "fee: it would move twice when its order comes again.",
     "Une sauvegarde a été restaurée. Un transfert ou un remboursement perdu entre clients ne se "
     "comptabilise pas à la main, ni ses frais : il serait passé deux fois au retour de son ordre."},
    {"send_again_or_no_transfer",
     "have that order sent again, with its old key; or no_transfer, if the entry has no part of one",
     "faites renvoyer cet ordre, avec son ancienne clé ; ou no_transfer, si l'écriture n'en contient rien"},
    {"entry_was_taken_back",
     "The lost order {id} has come again, and may count this entry as its booking. A reversal would undo it "
     "twice. Wait for its line, or correct the wrong part with another entry.",
     "L'ordre perdu {id} est revenu, et tient peut-être cette écriture pour la sienne. Une extourne "
     "l'annulerait deux fois. Attendez sa ligne, ou corrigez la part fausse par une autre écriture."},
    {"remove_the_answer",
     "if this entry is no part of it, two people first remove their answer: settlectl record remove "
     "lost_payment {id}",
     "si cette écriture n'en fait pas partie, deux personnes retirent d'abord leur réponse : settlectl "
     "record remove lost_payment {id}"},
    {"lost_before_freeze",
     "for a frozen or listed account, only what was paid before that, after two people have set the record "
     "lost_request with this code",
     "pour un compte gelé ou listé, seulement ce qui a été payé avant, une fois que deux personnes ont créé "
     "l'enregistrement lost_request avec ce code"},
    {"hold_keeps_account",
     "Its statements may show payments that a restore has lost. Close it after the merchant_hold.",
     "Ses relevés peuvent montrer des paiements qu'une restauration a perdus. Clôturez-le après le "
     "merchant_hold."},
    {"wallet_may_be_paid_out",
     "a lost payment may have paid out the money that {id} takes, because a backup was restored ({name})",
     "un paiement perdu a pu dépenser la somme que prend {id}, car une sauvegarde a été restaurée ({name})"},
    {"row_may_have_other_reference",
     "a payroll that is uploaded or approved again has other references: reject this row if a statement "
     "shows its payment under another one, or it is paid twice",
     "une paie téléversée ou approuvée de nouveau a d'autres références : rejetez cette ligne si un relevé "
     "montre son paiement sous une autre, sinon elle est payée deux fois"},
    {"debit_shown_since_upload",
     "since this payroll's upload, a statement has shown a debit that a restore may have lost, {break}: "
     "reject this row if that has paid it, or else release it",
     "depuis le téléversement de cette paie, un relevé a montré un débit qu'une restauration a pu perdre, "
     "{break} : rejetez cette ligne s'il l'a payée, sinon libérez-la"},
    {"until_hold_ends", "{why}. It goes on by itself when that hold ends",
     "{why}. Il repart de lui-même à la fin de ce blocage"},
    {"settlement_not_sent_after_restore", "a backup was restored, so its money waits for the next settlement",
     "une sauvegarde a été restaurée : son montant attend le prochain reversement"},
    {"settlements_may_be_lost",
     "A restored backup may lack settlements and other payments, so orders from wallets and vostros wait, "
     "and no plan pays. Enter lost plans again, import the statements of all our accounts, have lost orders "
     "sent again, and close each other debit to its owner. Then two people end this: settlectl record remove "
     "merchant_hold {name}",
     "Une sauvegarde restaurée peut ignorer des reversements et d'autres paiements : les ordres des "
     "portefeuilles et des vostros attendent donc, et aucun plan ne paie. Ressaisissez les plans perdus, "
     "importez les relevés de tous nos comptes, faites renvoyer les ordres perdus, et imputez chaque autre "
     "débit à son titulaire. Puis deux personnes y mettent fin : settlectl record remove merchant_hold "
     "{name}"},
    {"end_merchant_hold",
     "Customers can spend what their accounts show: waiting orders leave, and plans pay. Approve only if "
     "each lost payment is booked to its owner, and no bank has one still to execute. Any other is paid "
     "twice. A lost transfer that has not been sent again may find its money spent.",
     "Les clients peuvent dépenser ce que montrent leurs comptes : les ordres en attente partent, et les "
     "plans paient. N'approuvez que si chaque paiement perdu est imputé à son titulaire, et qu'aucune banque "
     "n'en a encore à exécuter. Tout autre est payé deux fois. Un transfert perdu qui n'a pas été renvoyé "
     "risque de ne plus être couvert."},
    {"hold_outlasts_quarantine", "Lift the quarantine first.", "Levez d'abord la quarantaine."},
    {"needs_hold_after_restore",
     "Merchants' plans and settlement banks need security.controls = 2, because only that level keeps a "
     "restored backup from paying them again. Set it, restart, and back up the configuration.",
     "Les plans des marchands et les banques de règlement exigent security.controls = 2, car seul ce niveau "
     "empêche une sauvegarde restaurée de les payer de nouveau. Réglez-le, redémarrez, et sauvegardez la "
     "configuration."},
});
inline constexpr Says<merchant_catalogue> say_merchant;

}  // namespace settled
