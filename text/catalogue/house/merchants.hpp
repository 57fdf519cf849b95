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

    {"paid_before_restore",
     "a statement shows that it was paid before a backup was restored: do not order it again, unless it "
     "also shows its return",
     "un relevé montre qu'il a été payé avant la restauration d'une sauvegarde : ne l'ordonnez pas de "
     "nouveau, sauf s'il montre aussi son retour"},
    {"lost_order_is_booked", "the order of this line has come again as {id}, which books it",
     "l'ordre de cette ligne est revenu sous {id}, qui la comptabilise"},
    {"hold_keeps_account",
     "Its statements may show payments that a restore has lost. Close it after the merchant_hold.",
     "Ses relevés peuvent montrer des paiements qu'une restauration a perdus. Clôturez-le après le "
     "merchant_hold."},
    {"settlement_not_sent_after_restore", "a backup was restored, so its money waits for the next settlement",
     "une sauvegarde a été restaurée : son montant attend le prochain reversement"},
    {"needs_hold_after_restore",
     "Merchants' plans and settlement banks need security.controls = 2, because only that level keeps a "
     "restored backup from paying them again. Set it, restart, and back up the configuration.",
     "Les plans des marchands et les banques de règlement exigent security.controls = 2, car seul ce niveau "
     "empêche une sauvegarde restaurée de les payer de nouveau. Réglez-le, redémarrez, et sauvegardez la "
     "configuration."},
});
inline constexpr Says<merchant_catalogue> say_merchant;

}  // namespace settled
