// Texts about the settings of connectors, profiles of banks, and certification. text/catalogue/general.cpp
// says how one is written.
#include "text/catalogue/banks/connectors.hpp"

namespace settled {

constexpr decltype(connector_catalogue) connector_catalogue = std::to_array<Phrase>({
    // What is wrong with a change.
    {"no_connector_type", "there is no type of connector \"{type}\"",
     "il n'y a pas de type de connecteur « {type} »"},
    {"connector_name_wrong", "\"{name}\" cannot be the name of a connector",
     "« {name} » ne peut pas être le nom d'un connecteur"},
    {"connector_name_form", "1 to 64 letters, digits, - and _; not house, netting, hub or reset-circuit",
     "1 à 64 lettres, chiffres, - et _ ; ni house, netting, hub ou reset-circuit"},
    {"connector_is_there", "there is a connector {name} already", "il y a déjà un connecteur {name}"},
    {"change_or_rename", "a change of it, or another name", "sa modification, ou un autre nom"},
    {"connector_keeps_type", "{name} has the type {type}, and its payments depend on that",
     "{name} est de type {type}, et ses paiements en dépendent"},
    {"a_new_connector", "a new connector with another name", "un nouveau connecteur sous un autre nom"},
    {"connector_of_sandbox", "{name} belongs to the sandbox", "{name} appartient au bac à sable"},
    {"connector_in_file", "{name} is defined in the configuration file, so the next start would add it again",
     "{name} est défini dans le fichier de configuration : le prochain démarrage le recréerait"},
    {"remove_from_file", "its removal from settled.toml, and a restart",
     "son retrait de settled.toml, puis un redémarrage"},
    {"connector_has_payments", "{name} has payments in flight: {count}",
     "{name} a des paiements en cours : {count}"},
    {"drain_first", "the status draining first, and this change when those payments are finished",
     "le statut draining, puis ce changement quand ils sont terminés"},
    {"secret_of_process",
     "this is one of the secrets of settled itself, which no bank may get. Name the bank's own",
     "c'est un des secrets de settled lui-même, qu'aucune banque ne doit recevoir. Nommez celui de la "
     "banque"},
    {"proposal_replaced", "This replaces the change that was waiting. Nothing of that one is kept.",
     "Ceci remplace le changement qui attendait. Rien n'en est gardé."},
    {"too_many_connectors", "there are {count} connectors, which is the limit",
     "il y a {count} connecteurs, ce qui est la limite"},
    {"setting_wrong", "{why}", "le réglage n'est pas admis ({why})"},
    {"secret_in_plain", "this is a secret in plain text, and it was not stored. Write where the secret is",
     "c'est un secret en clair, et il n'a pas été enregistré. Écrivez où se trouve le secret"},
    {"address_link_local", "this is a link-local or metadata address, where no bank is",
     "c'est une adresse de lien local ou de métadonnées, où il n'y a pas de banque"},
    {"secret_too_old", "Vault has not confirmed this secret for vault.cache_max_s. Check Vault",
     "Vault n'a pas confirmé ce secret depuis vault.cache_max_s. Vérifiez Vault"},

    // What is wrong with a connector that runs.
    {"connector_unusable", "It cannot be used, and its payments wait. {setting}: {why}",
     "Il est inutilisable, et ses paiements attendent. {setting} : {why}"},
    {"connector_not_replaced", "It runs with its former settings and secrets. {setting}: {why}",
     "Il tourne avec ses anciens réglages et secrets. {setting} : {why}"},

    // Profiles of banks.
    {"not_in_profile", "the profile of {bank} does not have {what}",
     "le profil de {bank} ne comprend pas {what}"},

    // Certification.
    {"not_for_testing", "{name} may carry real money, and a certification makes payments",
     "{name} peut porter de l'argent réel, et une certification fait des paiements"},
    {"address_was_live", "real payments have gone to the address of {name}",
     "des paiements réels sont partis vers l'adresse de {name}"},
    {"a_test_connector", "a connector with the status testing, at a test system",
     "un connecteur au statut testing, vers un système de test"},
    {"nothing_to_certify", "{name} sends nothing, so there is nothing to certify",
     "{name} n'envoie rien : il n'y a rien à certifier"},
    {"no_test_payee", "no test payee is known for {bank}. Name one",
     "aucun bénéficiaire de test n'est connu pour {bank}. Nommez-en un"},
    {"never_certified", "{name} has had no certification", "{name} n'a passé aucune certification"},
    {"paid_times", "paid {count} ×", "payé {count} ×"},
    {"setting_untried",
     "{name} could not be tried. Check the connector's addresses, its secrets, its API key and the test "
     "payee.",
     "{name} n'a pas pu être essayé. Vérifiez les adresses du connecteur, ses secrets, sa clé d'API et le "
     "bénéficiaire d'essai."},
    {"setting_is_right", "{name} = {value} is right.", "{name} = {value} convient."},
    {"setting_is_wrong", "{name} = {value} is refused. Set it to {other}.",
     "{name} = {value} est refusé. Réglez-le sur {other}."},
    {"capability_holds", "{capability}: holds", "{capability} : vérifié"},
    {"capability_fails", "{capability}: DOES NOT HOLD", "{capability} : FAUX"},
    {"capability_untried", "{capability}: not tried", "{capability} : non essayé"},
    {"certification_of", "Tried at {address}, on {time} UTC.", "Essayé à {address}, le {time} UTC."},
    {"certification_passed", "{name} has passed.", "{name} a réussi."},
    {"certification_failed", "{name} has NOT passed.", "{name} n'a PAS réussi."},
    {"truth_of_answers",
     "This is not the sandbox, so the results rest on the bank's own answers. Ask the bank to confirm each "
     "reference in its books.",
     "Ceci n'est pas le bac à sable : les résultats reposent sur les réponses de la banque. Demandez-lui de "
     "confirmer chaque référence dans ses livres."},

    // settlectl.
    {"connector_unchanged", "Nothing has changed.", "Rien n'a changé."},
    {"breakers_reset", "The breakers are closed.", "Les disjoncteurs sont fermés."},
    {"setting_form", "Write each setting as NAME=VALUE. `settlectl connector types` lists them.",
     "Écrivez chaque réglage sous la forme NOM=VALEUR. « settlectl connector types » les énumère."},
    {"setting_needed", "(needed)", "(requis)"},
    {"head_case", "case", "cas"},
    {"head_sent", "sent", "envoyé"},
    {"head_believed", "believed", "cru"},
    {"head_true", "true", "réel"},
    {"head_result", "result", "résultat"},
    {"always_on", "{setting} cannot be turned off. Leave it out",
     "{setting} ne peut pas être désactivé. Retirez-le"},
    {"head_priority", "priority", "priorité"},
    {"head_banks", "banks", "banques"},
    {"head_status", "status", "statut"},
    {"head_setting", "setting", "réglage"},
    {"head_default", "default", "par défaut"},
    {"head_meaning", "meaning", "sens"},
    {"head_allowed", "allowed", "admis"},
    {"head_operation", "operation", "opération"},
    {"head_calls", "calls", "appels"},
    {"head_failures", "failures", "échecs"},
    {"head_ends", "ends", "expire"},
});

}  // namespace settled
