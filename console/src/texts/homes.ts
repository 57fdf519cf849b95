// The homes of the treasurer, the accountant and the merchant, and prices, plans and limits as sentences.
export const homeTexts = {
  // The treasurer.
  role_treasurer: ["Treasurer", "Trésorier"],
  available_in: ["Available in {currency}", "Disponible en {currency}"],
  sums_of_some_accounts: [
    "These sums have only the {count} most urgent accounts. The trial balance has all of them.",
    "Ces totaux ne portent que sur les {count} comptes les plus urgents. La balance générale les contient tous.",
  ],
  more_on_its_way: ["and {sum} on its way", "et {sum} en route"],
  nothing_on_its_way: ["Nothing is on its way.", "Rien n'est en route."],
  top_ups_to_make: ["Recommended top-ups", "Recharges recommandées"],
  no_top_up_needed: ["No account needs a top-up.", "Aucun compte n'a besoin d'une recharge."],
  transfers_on_their_way: ["Money in transit", "Fonds en transit"],
  earlier_transfers: ["Earlier transfers", "Virements précédents"],
  outlook_incoming: ["On its way", "En route"],
  advice_dry: ["Runs dry: {dry}.", "À sec : {dry}."],
  advice_busy_day: ["A busy day would empty this account.", "Une journée chargée viderait ce compte."],
  advice_send_now: ["Send {sum} now.", "Envoyez {sum} dès maintenant."],
  advice_send_by: ["Send {sum} by {by}.", "Envoyez {sum}, au plus tard : {by}."],
  advice_counts_incoming: [
    "This comes on top of {sum} that is on its way or waits for approval.",
    "Cela s'ajoute à {sum} en route ou en attente d'approbation.",
  ],
  advice_incoming_is_enough: [
    "{sum} is on its way or waits for approval, and is enough for now.",
    "{sum} sont en route ou en attente d'approbation, et suffisent pour l'instant.",
  ],
  own_has_arrived: ["Arrived", "Arrivé"],
  reject_transfer: ["Reject", "Rejeter"],
  log_transfer_arrived: ["A treasury transfer has arrived.", "Un virement de trésorerie est arrivé."],
  log_entry_booked: ["A journal entry was booked.", "Une écriture a été comptabilisée."],

  // The accountant.
  view_closing: ["Closing", "Clôture"],
  closing_note: [
    "What is still open at the end of a month or a day. An open point does not prevent the closing, which records it for your auditor.",
    "Ce qui reste ouvert à la fin d'un mois ou d'un jour. Un point ouvert n'empêche pas la clôture, qui le consigne pour votre auditeur.",
  ],
  closing_checks: ["Each day since the last closing is being checked…", "Chaque jour depuis la dernière clôture est en cours de contrôle…"],
  next_to_close: ["The next one to close", "Le prochain à clôturer"],
  period_not_over: ["This period has not ended yet.", "Cette période n'est pas encore terminée."],
  points_open: ["{count|1 point is|{count} points are} open.", "{count|1 point est ouvert|{count} points sont ouverts}."],
  point_open: ["Open", "Ouvert"],
  point_done: ["Done", "Fait"],
  done_statements: ["Each account has its accepted statement.", "Chaque compte a son relevé accepté."],
  done_breaks: ["No break is open.", "Aucun écart n'est ouvert."],
  done_suspense: ["No item is in suspense.", "Aucun suspens en compte d'attente."],
  done_fundings: ["Each deposit by hand is on a statement.", "Chaque dépôt saisi à la main figure sur un relevé."],
  done_own_transfers: ["Each treasury transfer has arrived.", "Chaque virement de trésorerie est arrivé."],
  done_payments: ["Each payment is final.", "Chaque paiement est terminé."],
  done_entries: ["No entry waits for approval.", "Aucune écriture n'attend d'approbation."],
  done_cover: ["Customers' money is covered at the end.", "Les fonds des clients sont couverts à la fin."],
  done_short_days: ["No day had a shortfall.", "Aucun jour n'a présenté d'insuffisance."],
  done_unproved_days: ["No business day lacks a statement.", "Aucun jour ouvré n'est sans relevé."],
  point_short_days: [
    "Days on which customers' money was not covered: {count}.",
    "Jours où les fonds des clients n'étaient pas couverts : {count}.",
  ],
  point_unproved_days: [
    "Business days for which a statement is missing: {count}.",
    "Jours ouvrés pour lesquels il manque un relevé : {count}.",
  ],
  statement_stands: ["Statement: {standing}", "Relevé : {standing}"],
  never_compared: ["Never compared", "Jamais rapprochés"],
  never_compared_note: ["No statement of these accounts has been imported yet.", "Aucun relevé de ces comptes n'a encore été importé."],
  statements_never: [
    "{count|1 account has|{count} accounts have} never been compared",
    "{count|1 compte n'a jamais été rapproché|{count} comptes n'ont jamais été rapprochés}",
  ],

  // The merchant.
  pay_salaries: ["Pay salaries", "Payer des salaires"],
  see_settlements: ["My settlements", "Mes reversements"],

  // Prices.
  say_at_least: ["at least {sum}", "au moins {sum}"],
  say_at_most: ["at most {sum}", "au plus {sum}"],
  say_band_all: ["The fee is {fee}.", "Les frais sont de {fee}."],
  say_band_up_to: ["Up to {to}, the fee is {fee}.", "Jusqu'à {to}, les frais sont de {fee}."],
  say_band_between: ["Above {from} and up to {to}, the fee is {fee}.", "Au-delà de {from} et jusqu'à {to}, les frais sont de {fee}."],
  say_band_above: ["Above {from}, the fee is {fee}.", "Au-delà de {from}, les frais sont de {fee}."],
  say_band_free: ["Above {from}, there is no fee.", "Au-delà de {from}, il n'y a pas de frais."],
  say_payer_pays: ["The payer pays it.", "Ils sont à la charge du payeur."],
  say_payee_pays: ["The payee pays it.", "Ils sont à la charge du bénéficiaire."],
  say_tax_added: ["A tax of {percent} is added to each fee.", "Une taxe de {percent} s'ajoute aux frais."],
  say_tax_included: ["Each fee includes a tax of {percent}.", "Les frais comprennent une taxe de {percent}."],
  say_price: ["{which} cost {fee}.", "{which} coûtent {fee}."],
  say_priced_both: ["Collections and payments in {currency}", "Les encaissements et paiements en {currency}"],
  say_priced_collect: ["Collections in {currency}", "Les encaissements en {currency}"],
  say_priced_pay: ["Payments in {currency}", "Les paiements en {currency}"],
  say_priced_at: ["at {bank}", "chez {bank}"],
  say_priced_up_to: ["up to {sum}", "jusqu'à {sum}"],

  // Limits.
  say_transfer_max: ["One payment can be at most {sum}.", "Un paiement ne peut pas dépasser {sum}."],
  say_balance_max: ["The balance can be at most {sum}.", "Le solde ne peut pas dépasser {sum}."],
  say_day_max: ["At most {sum} can be sent in a day.", "Les envois sont limités à {sum} par jour."],
  say_month_max: ["At most {sum} can be sent in a month.", "Les envois sont limités à {sum} par mois."],
  say_month_in_max: ["At most {sum} can be received in a month.", "Les réceptions sont limitées à {sum} par mois."],
  say_one_person_max: ["One person alone can pay a file of up to {sum}.", "Une personne seule peut payer un fichier jusqu'à {sum}."],
  say_rate: [
    "This client can send {count} {count|request|requests} in {time}.",
    "Ce client peut envoyer {count} {count|requête|requêtes} en {time}.",
  ],

  // Plans.
  say_plan: [
    "This wallet is paid out {days} at {at} UTC, to {holder}, account {number} at {bank}.",
    "Ce portefeuille est reversé {days} à {at} UTC, à {holder}, compte {number} chez {bank}.",
  ],
  say_every_day: ["every day", "chaque jour"],
  say_every: ["every {days}", "chaque {days}"],
  say_plan_same_day: ["Sales can be paid out on the day on which they are made.", "Les ventes peuvent être reversées le jour même."],
  say_plan_delay: [
    "A day's sales are due {count|the next day|{count} days later}.",
    "Les ventes d'un jour sont dues {count|le lendemain|{count} jours plus tard}.",
  ],
  say_plan_reserve: ["A reserve of {sum} stays in the wallet.", "Une réserve de {sum} reste dans le portefeuille."],
  say_plan_minimum: ["Less than {sum} waits for the next settlement.", "Moins de {sum} attend le reversement suivant."],
} as const;
