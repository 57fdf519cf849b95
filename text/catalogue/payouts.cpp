// Texts about payouts to bank accounts. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/payouts.hpp"

namespace settled {

constexpr decltype(payout_catalogue) payout_catalogue = std::to_array<Phrase>({
    // The beneficiary.
    {"iban_or_number", "a beneficiary has either an iban or an account_number",
     "un bénéficiaire a soit un iban, soit un account_number"},
    {"one_account", "an IBAN, or a RIB of the UEMOA, or an account number with its bank",
     "un IBAN, un RIB de l'UEMOA, ou un numéro de compte avec sa banque"},
    {"account_number_form", "4 to 34 letters and digits", "4 à 34 lettres et chiffres"},
    {"bank_unknown", "this account number does not name its bank",
     "ce numéro de compte ne désigne pas sa banque"},
    {"bic_or_clearing", "the bank's BIC, or its clearing number with the country",
     "le BIC de la banque, ou son code de compensation avec le pays"},
    {"account_of_other_bank", "the directory says that {listed} keeps this account, and not {named}",
     "selon l'annuaire, ce compte est tenu par {listed}, et non par {named}"},

    // Cutting.
    {"no_paying_bank", "no connector pays accounts at {bank} by {method}",
     "aucun connecteur ne paie les comptes chez {bank} par {method}"},
    {"a_paying_bank", "another method; or the institution sets up a connector with paying_bank",
     "une autre méthode ; ou l'établissement configure un connecteur avec paying_bank"},
    {"no_treasury", "the institution has no treasury account in {currency} at {bank}",
     "l'établissement n'a pas de compte de trésorerie en {currency} chez {bank}"},
    {"open_treasury",
     "the institution runs: settlectl account open --kind treasury --bank {bank} --currency {currency} "
     "--external-id NUMBER",
     "l'établissement exécute : settlectl account open --kind treasury --bank {bank} --currency {currency} "
     "--external-id NUMÉRO"},
    {"treasury_short", "the treasury accounts cannot pay {amount} now",
     "les comptes de trésorerie ne peuvent pas payer {amount} maintenant"},
    {"less_or_funded", "a smaller amount, or the same after the institution has topped them up",
     "un montant plus petit, ou le même après leur approvisionnement par l'établissement"},
    {"above_all_limits",
     "{amount} is above the limits of the banks. A payout has at most {slices} parts, and a row of a file "
     "has one",
     "{amount} dépasse les plafonds des banques. Un virement a au plus {slices} parts, et une ligne de "
     "fichier en a une"},
    {"promised_to_payouts",
     "the account cannot pay {amount}, because payouts that wait need {promised} of it",
     "le compte ne peut pas payer {amount}, car des virements en attente en demandent {promised}"},
    {"no_payout_in_quarantine",
     "The books were restored from a backup, and may have lost this payout. None is accepted until the "
     "quarantine ends.",
     "Les livres ont été restaurés d'une sauvegarde et ont peut-être perdu ce virement. Aucun n'est accepté "
     "avant la fin de la quarantaine."},
    {"waits_for_next_session", "it waits for the next session", "il attend la prochaine séance"},

    // Dead letters.
    {"no_dead_letter", "{id} is no failed payout", "{id} n'est pas un virement échoué"},
    {"a_dead_letter", "a failed payout, as settlectl payout dead-letters lists them",
     "un virement échoué, que liste settlectl payout dead-letters"},
    {"slice_of_a_file", "{id} is a row of a file", "{id} est une ligne d'un fichier"},
    {"rerun_the_file", "a re-run of the file {file}, or a corrected file",
     "une relance du fichier {file}, ou un fichier corrigé"},
    {"slice_followed", "{id} was sent again already, as {next}", "{id} a déjà été renvoyée, sous {next}"},

    // Answers of banks, returns and recalls.
    {"reason_with_code", "{words} ({code})", "{words} ({code})"},
    {"bank_has_refused", "The bank has refused it: {reason}.", "La banque l'a refusé : {reason}."},
    {"given_back_by_house", "The institution has refunded {amount}.",
     "L'établissement a remboursé {amount}."},
    {"came_back", "The bank has returned {amount}: {reason}.", "La banque a retourné {amount} : {reason}."},
    {"came_back_already", "{amount} of {id} has come back already",
     "{amount} de {id} ont déjà été retournés"},
    {"return_of_unpaid", "{id} is {status} here, so nothing of it can come back",
     "{id} est {status} ici, rien ne peut donc en revenir"},
    {"return_too_large", "{returned} cannot come back of {id}, which has paid {amount}",
     "{returned} ne peuvent pas revenir de {id}, qui a payé {amount}"},
    {"nothing_to_recall", "{id} is {status}: its bank has nothing to give back",
     "{id} est {status} : sa banque n'a rien à rendre"},
    {"a_sent_payment", "a payment that the bank has, or has paid",
     "un paiement que la banque a reçu ou payé"},
    {"cannot_recall", "{connector} has no message to recall a payment",
     "{connector} n'a pas de message de rappel"},
    {"ask_the_bank_yourself", "ask the bank in another way; its statement then shows the return",
     "demandez à la banque par une autre voie ; son relevé montrera le retour"},

    // The API.
    {"no_such_payout", "There is no such payout.", "Ce virement n'existe pas."},
    {"payout_has_left", "No part of {id} can be cancelled: each is final, or may be at its bank.",
     "Aucune part de {id} ne peut être annulée : chacune est terminée ou peut être à sa banque."},
    {"recall_instead", "a recall, which the institution's staff request with dual approval",
     "un rappel, que l'établissement demande avec double validation"},
    {"name_for_bank", "the name of the account's holder, which the bank needs",
     "le nom du titulaire du compte, que la banque exige"},
    {"may_have_left_before_restore",
     "the books were restored from a backup, and it may have been sent since: compare with the bank's "
     "statement",
     "les livres ont été restaurés d'une sauvegarde, et il a pu partir depuis : comparez avec le relevé de "
     "la banque"},
    {"slice_is_replayed", "{id} is a part of a payout, which has no retry",
     "{id} est une part de virement, qui ne se relance pas ainsi"},
    {"replay_instead", "if it has failed: settlectl payout replay {id}",
     "s'il a échoué : settlectl payout replay {id}"},
    {"slice_compensated", "The money was given back to the payer with dual approval, by {entry}.",
     "L'argent a été rendu au payeur avec double validation, par {entry}."},
    {"treasury_has_no_number",
     "the treasury account {account} has no approved number at its bank (external_id)",
     "le compte de trésorerie {account} n'a pas de numéro approuvé chez sa banque (external_id)"},
    {"set_its_number", "the institution runs: settlectl account set {account} --external-id NUMBER",
     "l'établissement lance : settlectl account set {account} --external-id NUMERO"},
});

}  // namespace settled
