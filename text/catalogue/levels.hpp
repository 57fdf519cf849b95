// What `doctor` says about the level of controls. text/catalogue/general.hpp says how a text is written.
#pragma once
#include "text/say.hpp"

namespace settled {

inline constexpr auto level_catalogue = std::to_array<Phrase>({
    // What is open at level 1.
    {"hole_keys", "one admin can make a key that moves a participant's or a customer's money",
     "un seul administrateur peut créer une clé qui déplace l'argent d'un participant ou d'un client"},
    {"hole_wallets",
     "one person can pay any sum from customers' wallets, and from banks that are no participants",
     "une seule personne peut payer n'importe quelle somme depuis les portefeuilles des clients et les "
     "banques qui ne sont pas participantes"},
    {"hole_matches", "one key can close a break, by a match or by withdrawing a statement",
     "une seule clé peut mettre fin à un écart, par un rapprochement ou en retirant un relevé"},
    {"hole_suspense", "one key can book on suspense and on fee income",
     "une seule clé peut comptabiliser sur le compte d'attente et sur les produits de frais"},
    {"hole_all_currencies",
     "a participant's daily limit leaves the currencies that it does not list without any limit",
     "le plafond journalier d'un participant laisse sans limite les devises qu'il ne cite pas"},
    {"hole_beneficiary", "one key can change the beneficiary of a merchant's payout",
     "une seule clé peut changer le bénéficiaire du virement d'un marchand"},
    {"hole_equal_payout", "an equal payout is paid again without a warning",
     "un virement identique est payé à nouveau sans avertissement"},
    {"hole_copied_credits", "a credit that two statement files show can be given to its owner twice",
     "un crédit que deux fichiers de relevé montrent peut être attribué deux fois à son titulaire"},
    {"hole_near_matches", "a payment to a listed name is sent if the name is misspelt",
     "un paiement vers un nom inscrit sur une liste est envoyé si ce nom est mal orthographié"},
    {"hole_listed_deposits", "a wallet that matches a sanctions list can get a deposit",
     "un portefeuille qui correspond à une liste de sanctions peut recevoir un dépôt"},
    {"hole_tipping_off", "the code blocked_party tells a merchant that a party is on a sanctions list",
     "le code blocked_party révèle à un marchand qu'une partie figure sur une liste de sanctions"},
    {"hole_refunds", "a refund obeys only the lists of numbers among the rules against fraud",
     "parmi les règles antifraude, un remboursement n'obéit qu'aux listes de numéros"},
    {"hole_waiting_orders",
     "the rules against fraud count an order when it is received, so orders that have waited can be sent "
     "together above a total",
     "les règles antifraude comptent un ordre à son arrivée : des ordres en attente peuvent partir ensemble "
     "au-delà d'un total"},
    {"hole_restore",
     "after a restore, customers can spend money that lost payments have spent, and with a new data folder a "
     "lost payroll can pay again",
     "après une restauration, les clients peuvent dépenser ce que des paiements perdus ont dépensé, et avec "
     "un dossier de données neuf une paie perdue peut payer de nouveau"},
    {"hole_treasury", "one merchant can use up the treasury accounts",
     "un seul marchand peut épuiser les comptes de trésorerie"},
    {"hole_sdk",
     "a Mojaloop SDK without cache_url is believed, also if its test features mix up the hub's answers",
     "un SDK Mojaloop sans cache_url est cru, même si ses fonctions de test mélangent les réponses du hub"},
    {"hole_test_keys", "production takes test keys", "la production accepte les clés de test"},
    {"hole_sign_in",
     "an old login at the identity provider signs a person in, and any application's token stands for that "
     "person",
     "une ancienne connexion au fournisseur d'identité ouvre une session, et le jeton de toute application "
     "vaut pour cette personne"},
    {"hole_secrets", "a connector's record can name any file or variable as its secret",
     "l'enregistrement d'un connecteur peut désigner tout fichier ou toute variable comme secret"},
    {"hole_seals", "seals do not cover the payee's account and the obligation",
     "les sceaux ne couvrent ni le compte du bénéficiaire ni l'obligation"},
    // What level 2 stops.
    {"stops_test_key",
     "the key {key} of {client} is a test key, which strict controls refuse. Make a new one: settlectl key "
     "add {client} --two-people",
     "la clé {key} de {client} est une clé de test, que les contrôles stricts refusent. Créez-en une autre : "
     "settlectl key add {client} --two-people"},
    {"stops_lone_key",
     "the key {key} of {client} was made by {maker} alone, so under strict controls it only reads. Replace "
     "it: settlectl key rotate {key} --two-people",
     "la clé {key} de {client} a été créée par {maker} seul : sous contrôles stricts, elle ne fait que lire. "
     "Remplacez-la : settlectl key rotate {key} --two-people"},
    {"stops_configured",
     "under strict controls the keys of the configuration have a person's daily limit. Give a program that "
     "pays with one a client of its own",
     "sous contrôles stricts, les clés de la configuration ont la limite quotidienne d'une personne. Donnez "
     "un client propre à tout programme qui paie avec l'une d'elles"},
    {"stops_lone_identity",
     "one person has made the identity {identity} of {client}, so strict controls refuse its tokens. Remove "
     "it, and make it anew",
     "une seule personne a créé l'identité {identity} de {client} : les contrôles stricts refusent ses "
     "jetons. Supprimez-la, puis recréez-la"},
    {"stops_person_token",
     "under strict controls the tokens of {client} (identity {identity}) work only in the console, because "
     "oidc.applications names no application",
     "sous contrôles stricts, les jetons de {client} (identité {identity}) ne valent que dans la console, "
     "car oidc.applications ne nomme aucune application"},
    {"stops_secret",
     "the connector {connector} has the secret {reference}, which security.connector_secrets does not allow. "
     "It keeps running, but under strict controls no other connector can name it",
     "le connecteur {connector} a le secret {reference}, que security.connector_secrets n'autorise pas. Il "
     "continue de fonctionner, mais sous contrôles stricts aucun autre connecteur ne peut le désigner"},
    {"too_few_people",
     "under strict controls, fewer than two people could sign in to request and to approve. Revoke their "
     "expired keys: the two keys of the configuration then stand in, until they have enrolled two people",
     "moins de deux personnes peuvent se connecter sous contrôles stricts pour demander et approuver. "
     "Révoquez leurs clés expirées : les deux clés de la configuration les remplacent alors, jusqu'à ce "
     "qu'elles aient inscrit deux personnes"},
    {"play_money",
     "{amount} in {count} deposits were booked outside production. Check that a bank has this money, or "
     "begin with an empty ledger",
     "{amount} en {count} dépôts ont été comptabilisés hors production. Vérifiez qu'une banque détient cet "
     "argent, ou repartez d'un grand livre vide"},
    {"controls_unchecked", "the level of controls was not checked: that needs the key of an admin",
     "le niveau des contrôles n'a pas été vérifié : il faut la clé d'un administrateur"},
    {"level_is_highest", "strict controls (level 2): no one person moves or hides other people's money",
     "contrôles stricts (niveau 2) : aucune personne seule ne déplace ni ne dissimule l'argent d'autrui"},
    {"match_needs_strict", "{match} It stops a payment only under strict controls (security.controls = 2).",
     "{match} Cela n'arrête un paiement que sous contrôles stricts (security.controls = 2)."},
    {"open_at_level_1", "open at level 1: {hole}. security.controls = 2 closes it",
     "ouvert au niveau 1 : {hole}. security.controls = 2 y met fin"},
    {"hole_account_number", "one person can give an account its first number at a bank",
     "une seule personne peut donner à un compte son premier numéro en banque"},
});
inline constexpr Says<level_catalogue> say_level;

}  // namespace settled
