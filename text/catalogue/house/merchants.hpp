// Texts about merchants' settlements. text/catalogue/general.hpp says how a text is written.
#pragma once

#include "text/say.hpp"

namespace settled {

inline constexpr auto merchant_catalogue = std::to_array<Phrase>({
    {"own_price_name", "a name such as XOF-collect@shop, where shop is a participant",
     "un nom tel que XOF-collect@shop, où shop est un participant"},
    {"plan_pays_to",
     "From now on, the money of {merchant} in the wallet {wallet} is paid automatically to {name}, account "
     "{account} at {bank}.",
     "Désormais, les fonds de {merchant} dans le portefeuille {wallet} sont versés d'office à {name}, compte "
     "{account} chez {bank}."},
    {"plan_terms",
     "It is paid at {time} every {days}. Delay in days: {delay}. Minimum: {minimum}. Reserve: {reserve}.",
     "Le versement a lieu à {time} chaque {days}. Délai en jours : {delay}. Minimum : {minimum}. Réserve : "
     "{reserve}."},
    {"plan_any_day", "day", "jour"},
    {"plan_monday", "Monday", "lundi"},
    {"plan_tuesday", "Tuesday", "mardi"},
    {"plan_wednesday", "Wednesday", "mercredi"},
    {"plan_thursday", "Thursday", "jeudi"},
    {"plan_friday", "Friday", "vendredi"},
    {"plan_saturday", "Saturday", "samedi"},
    {"plan_sunday", "Sunday", "dimanche"},
    {"plan_days_and", "{first} and {second}", "{first} et {second}"},
    {"kept_as_reserve",
     "the wallet has {left} for this payment, and {amount} is asked. The rest is the reserve of its plan, "
     "which only refunds may use",
     "le portefeuille dispose de {left} pour ce paiement, et {amount} est demandé. Le reste est la réserve "
     "de son plan, que seuls les remboursements peuvent utiliser"},
    {"refund_takes_reserve",
     "This refund can take its whole amount from the merchant's reserve, which only the institution may "
     "allow",
     "Ce remboursement peut être pris en entier sur la réserve du marchand, ce que seul l'établissement peut "
     "autoriser"},
    {"house_refunds", "a smaller amount, more money in the wallet, or a refund that the institution sends",
     "un montant plus faible, plus de fonds dans le portefeuille, ou un remboursement envoyé par "
     "l'établissement"},
    {"other_plan_came_first",
     "Since this was proposed, the merchant has got a plan with another bank account, so this account must "
     "wait. Propose it again.",
     "Depuis cette proposition, le marchand a reçu un plan avec un autre compte bancaire : celui-ci doit "
     "donc attendre. Refaites la proposition."},
    {"plan_has_other_account",
     "This is another bank account than before. The merchant is told, and it gets nothing for 48 hours. "
     "Settlements to the former account are cancelled unless they have been sent.",
     "Ce compte bancaire diffère du précédent. Le marchand est averti, et rien n'y est versé pendant 48 "
     "heures. Les reversements vers l'ancien compte sont annulés s'ils ne sont pas encore partis."},
    {"plan_ends",
     "The wallet {id} is no longer paid out. Its merchant can then spend its reserve of {amount}.",
     "Le portefeuille {id} n'est plus reversé. Son marchand pourra alors dépenser sa réserve de {amount}."},
    {"next_settlement_pays",
     "This payout cannot be replayed: the merchant's next settlement pays its money again.",
     "Ce virement ne peut pas être rejoué : le prochain règlement du marchand en reverse le montant."},
    {"plan_has_changed", "Its plan has just changed. The next run takes the new one.",
     "Son plan vient de changer. Le prochain passage prendra le nouveau."},
    {"earlier_payout_may_be_paid",
     "It includes the money of {slice}, and no bank has shown that this has come back.",
     "Il contient le montant de {slice}, dont aucune banque n'a montré le retour."},
    {"no_merchants_wallet",
     "{name} is no wallet of a participant. A plan has the id of its wallet as its name.",
     "{name} n'est pas le portefeuille d'un participant. Un plan porte l'identifiant de son portefeuille."},
    {"wallet_is_of", "For this wallet, merchant must be {merchant} and currency must be {currency}.",
     "Pour ce portefeuille, merchant doit valoir {merchant} et currency {currency}."},
    {"no_such_merchant", "There is no such merchant.", "Ce marchand n'existe pas."},
    {"no_merchant_settlement", "No merchant's settlement has this id.",
     "Aucun règlement de marchand n'a cet identifiant."},
    {"merchant_has_no_plan",
     "No wallet of this merchant has a plan. Set a merchant_plan, with dual approval.",
     "Aucun portefeuille de ce marchand n'a de plan. Définissez un merchant_plan, avec double validation."},
    {"new_account_waits", "Its bank account has changed, and gets nothing before {time}.",
     "Son compte bancaire a changé, et rien n'y est versé avant {time}."},
    {"not_settled_because", "{merchant} ({wallet}) is not settled: {why}",
     "{merchant} ({wallet}) n'est pas réglé : {why}"},
    {"job_merchants", "merchants' settlements made: {count}; postponed: {held}",
     "règlements de marchands effectués : {count} ; reportés : {held}"},
    {"own_payrolls_max",
     "A participant can have {count} drafts, and one file that is being checked. Stop a draft, or wait.",
     "Un participant peut avoir {count} brouillons, et un fichier en cours de contrôle. Arrêtez un "
     "brouillon, ou attendez."},
    {"merchant_signs_first", "{merchant} has its own dual approval. Its approver signs this file first.",
     "{merchant} a sa propre double validation. Son approbateur signe d'abord ce fichier."},
    {"house_approves_next", "This file is signed. The institution approves it next.",
     "Ce fichier est signé. L'établissement l'approuve ensuite."},
    {"only_uploader_submits", "Only {client}, who has uploaded this file, can submit it.",
     "Seul {client}, qui a déposé ce fichier, peut le soumettre."},
    {"not_submitted", "{file} is still a draft. {client} must submit it first.",
     "{file} est encore un brouillon. {client} doit d'abord le soumettre."},
    {"ctl_submit_next", "This is a draft. When it is right, run: settlectl bulk submit {file}",
     "Ceci est un brouillon. Quand il est correct, lancez : settlectl bulk submit {file}"},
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
     "It includes the money of {slice}, which was dismissed. If that was paid another way, reject this and "
     "take the sum out of the wallet.",
     "Il contient l'argent de {slice}, qui a été écarté. S'il a été payé autrement, rejetez celui-ci et "
     "retirez la somme du portefeuille."},
    {"earlier_not_released",
     "It includes the money of {slice}, which was in review and never released. Its timeline has the reason, "
     "which may still apply.",
     "Il contient l'argent de {slice}, mis en examen et jamais libéré. Son historique en donne le motif, qui "
     "peut encore valoir."},
    {"account_has_returned", "The same bank account has returned {slice}: {reason}.",
     "Le même compte bancaire a retourné {slice} : {reason}."},
    {"plan_needs_address",
     "A bank account needs both its holder's town and country if it is abroad, or if it has a town.",
     "Un compte bancaire exige la ville et le pays de son titulaire s'il est à l'étranger, ou si une ville "
     "est indiquée."},
    {"account_was_replaced", "The merchant's bank account was replaced. The next settlement pays this money.",
     "Le compte bancaire du marchand a été remplacé. Le prochain reversement paiera ce montant."},
    {"window_opens_at", "Its settlement window opens at {time}, and a plan that is due is paid then.",
     "Sa fenêtre de règlement ouvre à {time} : un plan échu sera payé à ce moment."},
    {"attempt_is_unpaid", "{payout} was not paid. It is tried once on each business day.",
     "{payout} n'a pas été payé. Une tentative a lieu chaque jour ouvré."},
    {"account_is_dead",
     "The bank has not paid {payout}: {reason}. Replace the bank account, or check it and settle the "
     "merchant by hand.",
     "La banque n'a pas payé {payout} : {reason}. Remplacez le compte bancaire, ou vérifiez-le et lancez le "
     "reversement à la main."},
    {"people_have_rejected",
     "Your staff have rejected or cancelled {payout}. Settle the merchant by hand when it may be paid again.",
     "{payout} a été rejeté ou annulé par des personnes. Lancez le reversement à la main quand le marchand "
     "peut de nouveau être payé."},
    {"concern_merchant_overdue", "A merchant's settlement is overdue",
     "Le reversement d'un marchand est en retard"},
    {"remedy_merchant_overdue",
     "Remove the cause. The job merchants tries again every ten minutes, unless the cause asks for a person.",
     "Levez la cause. La tâche merchants réessaie toutes les dix minutes, sauf si la cause demande une "
     "personne."},
    {"concern_merchant_waits", "A merchant's settlement waits", "Le reversement d'un marchand attend"},
    {"remedy_merchant_waits", "It is paid automatically when its cause is gone.",
     "Il sera payé d'office quand sa cause aura pris fin."},
    {"further_merchants", "further wallets: {count}", "autres portefeuilles : {count}"},
    {"ctl_next_settlement", "The next settlement is at {time}, and has {amount} {currency} so far.",
     "Le prochain reversement a lieu à {time}, et s'élève pour l'instant à {amount} {currency}."},
    {"ctl_merchant_debt", "It has owed {amount} {currency} for reversed sales since {time}.",
     "Il doit {amount} {currency} pour des ventes annulées depuis {time}."},

    {"sale_is_not_paid",
     "The sale {sale} is not paid in our books, so it cannot be reversed. Wait for its outcome.",
     "La vente {sale} n'est pas payée dans nos livres et ne peut donc pas être annulée. Attendez son issue."},
    {"sale_was_reversed", "The operator has reversed {sale}, so its customer has the money.",
     "L'opérateur a annulé {sale} : son client a donc reçu l'argent."},
    {"sale_in_dispute",
     "A statement of the operator may have reversed {sale}, so its customer may have the money.",
     "Un relevé de l'opérateur a peut-être annulé {sale} : son client a peut-être déjà reçu l'argent."},
    {"after_its_break", "a refund after the institution has closed the break of this sale",
     "un remboursement après la clôture de l'écart de cette vente par l'établissement"},
    {"account_debt", "the debt of a wallet ({holder})", "la dette d'un portefeuille ({holder})"},
    {"debt_by_ledger",
     "Only the ledger opens and changes the account of a debt. A journal entry can write its balance off.",
     "Seul le grand livre ouvre et modifie le compte d'une dette. Une écriture peut en passer le solde en "
     "perte."},
    {"wallet_has_debt", "the wallet owes {amount} for reversed sales",
     "le portefeuille doit {amount} pour des ventes annulées"},
    {"larger_amounts_are_free",
     "Warning: no band is for amounts above {amount}, so these are free. A last band without up_to would "
     "charge them.",
     "Attention : aucune tranche ne couvre les montants supérieurs à {amount}, qui sont donc gratuits. Une "
     "dernière tranche sans up_to les facturerait."},

    {"line_collection", "Sales", "Ventes"},
    {"line_refund", "Refunds", "Remboursements"},
    {"line_reversal", "Reversed sales", "Ventes annulées"},
    {"line_payout", "Payments and settlements", "Paiements et reversements"},
    {"line_debt", "Debt", "Dette"},
    {"line_other", "Other entries", "Autres écritures"},
    {"line_total", "Total", "Total général"},
    {"line_opening_balance", "Opening balance", "Solde initial"},
    {"line_closing_balance", "Closing balance", "Solde final"},
    {"line_reserve", "Reserve", "Réserve"},
    {"line_payout_fee", "Fee of this settlement", "Frais de ce reversement"},
    {"line_kept", "Kept for other payments", "Conservé pour d'autres paiements"},
    {"line_paid_out", "Paid out", "Reversé"},
    {"fees_title", "Fees and tax of {month}", "Frais et taxes de {month}"},
    {"fees_of", "Merchant: {name} ({id})", "Marchand : {name} ({id})"},
    {"fees_so_far", "This month has not ended, so these sums are provisional.",
     "Ce mois n'est pas terminé : ces montants sont provisoires."},
    {"fees_none", "There was no payment in this month.", "Il n'y a eu aucun paiement ce mois-ci."},
    {"fees_count", "Number", "Nombre"},
    {"fees_gross", "Amount", "Montant"},
    {"fees_fee", "Fees without tax", "Frais hors taxe"},
    {"fees_tax", "Tax (VAT)", "Taxe (TVA)"},
    {"fees_total", "Fees with tax", "Frais TTC"},
    {"fees_month_form", "a month that has begun, such as 2027-01", "un mois commencé, tel que 2027-01"},

    {"paid_before_restore",
     "a statement shows that it was paid before a backup was restored: do not order it again, unless it "
     "also shows its return",
     "un relevé montre qu'il a été payé avant la restauration d'une sauvegarde : ne l'ordonnez pas de "
     "nouveau, sauf s'il montre aussi son retour"},
    {"lost_order_is_booked", "the order of this line has come again as {id}, which books it",
     "l'ordre de cette ligne est revenu sous {id}, qui la comptabilise"},
    {"hold_keeps_account",
     "Its statements may show payments that a restore has lost. Close it after the recovery is signed off.",
     "Ses relevés peuvent montrer des paiements qu'une restauration a perdus. Clôturez-le après la "
     "validation de la reprise."},
    {"settlement_not_sent_after_restore", "a backup was restored, so its money waits for the next settlement",
     "une sauvegarde a été restaurée : son montant attend le prochain reversement"},
});
inline constexpr Says<merchant_catalogue> say_merchant;

}  // namespace settled
