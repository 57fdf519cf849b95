// Texts about connections to banks, payments that a bank does not take, and actors.
// text/catalogue/general.cpp says how one is written.
#include "text/catalogue/banks/rails.hpp"

namespace settled {

constexpr decltype(rail_catalogue) rail_catalogue = std::to_array<Phrase>({
    // Why a payment has ended.
    {"lost_too_often", "The payment was sent to {connector} {times} times, and never arrived there.",
     "Le paiement a été envoyé {times} fois à {connector}, et n'y est jamais arrivé."},
    {"turned_away_too_often", "{connector} turned the payment away {times} times.",
     "{connector} a renvoyé le paiement {times} fois."},

    // Why a call has failed. `words` are those of the HTTP library.
    {"connector_mute", "the connector did not answer", "le connecteur n'a pas répondu"},
    {"connector_late", "the connector did not answer in time", "le connecteur n'a pas répondu à temps"},
    {"held_back_locked_out", "our access to {connector} failed: {why}",
     "notre accès à {connector} a échoué : {why}"},
    {"held_back_silent", "{connector} did not answer", "{connector} n'a pas répondu"},
    {"held_back_unpaid", "{connector} took no payment", "{connector} n'a pris aucun paiement"},
    {"held_back_unpaid_for", "{connector} took no payment for {bank}",
     "{connector} n'a pris aucun paiement pour {bank}"},
    {"held_back_busy", "{connector} has as many payments as it takes",
     "{connector} a autant de paiements qu'il en accepte"},
    {"failed_before_restart", "it failed before the restart", "l'échec date d'avant le redémarrage"},
    {"call_timed_out", "{words}", "délai dépassé ({words})"},
    {"call_unreachable", "{words}", "serveur injoignable ({words})"},
    {"call_unknown_host", "{words}", "nom inconnu ({words})"},
    {"call_cut_off", "{words}", "connexion perdue ({words})"},

    // What is wrong with a connection.
    {"cause_silent", "No answer from the bank: {failure}.", "Pas de réponse de la banque : {failure}."},
    {"cause_locked_out", "Our access to the bank has failed since {time}: {failure}.",
     "Notre accès à la banque échoue depuis {time} : {failure}."},
    {"cause_not_paying", "The bank answers questions, but has taken no payment since {time}.",
     "La banque répond aux questions, mais n'a pris aucun paiement depuis {time}."},
    {"cause_not_paying_for", "The bank answers questions, but has taken no payment for {banks} since {time}.",
     "La banque répond aux questions, mais n'a pris aucun paiement pour {banks} depuis {time}."},
    {"bank_locked_out", "{cause} Payments wait.", "{cause} Les paiements attendent."},
    {"bank_not_paying", "{cause} These payments wait, and one is tried from time to time. Call the bank.",
     "{cause} Ces paiements attendent, et l'un d'eux est essayé de temps en temps. Appelez la banque."},
    {"bank_unreached",
     "The bank did not answer the check at {time}: {failure}. Check its address and the network.",
     "La banque n'a pas répondu au contrôle de {time} : {failure}. Vérifiez son adresse et le réseau."},
    {"bank_held_and", "{held} Besides: {cause}", "{held} De plus : {cause}"},
    {"still_waiting", "we are still waiting", "nous attendons toujours"},
    {"not_reached_yet", "not reached since the start", "pas jointe depuis le démarrage"},

    // Actors.
    {"no_actor", "there is no actor \"{name}\"", "il n'y a pas d'acteur « {name} »"},
    {"an_actor", "a name of GET /api/v1/actors", "un nom de GET /api/v1/actors"},
    {"actor_not_parked", "the actor {name} is not parked", "l'acteur {name} n'est pas à l'arrêt"},
    {"a_parked_actor",
     "an actor in the state parked. The job retry starts parked settlements, and a paused file is resumed",
     "un acteur à l'état parked. La tâche retry relance les règlements à l'arrêt, et un fichier en pause se "
     "reprend"},
    {"no_kill_in_production", "actors are killed in development only",
     "un acteur ne peut être tué qu'en développement"},
});

}  // namespace settled
