// Texts about the nodes of a cluster. text/catalogue/general.cpp says how one is written.
#include "text/catalogue/cluster.hpp"

namespace settled {

constexpr decltype(cluster_catalogue) cluster_catalogue = std::to_array<Phrase>({
    {"cluster_no_owner", "This node reaches no owner of the ledger. Retry in some seconds",
     "Ce nœud ne joint aucun propriétaire du grand livre. Réessayez dans quelques secondes"},
    {"cluster_owner_lost",
     "The node that owned the ledger was lost during this request, so its outcome is unknown",
     "Le nœud propriétaire du grand livre a été perdu pendant cette requête, son résultat est donc inconnu"},
    {"cluster_none", "This process is in no cluster. See docs/operate/cluster.md",
     "Ce processus ne fait partie d'aucun cluster. Voir docs/operate/cluster.md"},
    {"cluster_no_standby", "no standby can take over", "aucun nœud de secours ne peut prendre le relais"},
    {"cluster_not_standby", "{node} is no standby that can take over",
     "{node} n'est pas un nœud de secours qui peut prendre le relais"},
    {"cluster_see_nodes", "a node that `settlectl server cluster` shows as a standby",
     "un nœud que « settlectl server cluster » montre comme nœud de secours"},

    // What is wrong with a node
    {"node_stops", "it is stopping", "il s'arrête"},
    {"node_other_settings",
     "its settings for money differ: {names}. Make them equal, or set its cluster.settings_revision to "
     "{revision}",
     "ses réglages qui touchent à l'argent diffèrent : {names}. Alignez-les, ou mettez son "
     "cluster.settings_revision à {revision}"},
    {"node_older_schema", "the database has schema {theirs}, and this version knows {ours}. Upgrade the node",
     "la base a le schéma {theirs}, et cette version connaît le {ours}. Mettez le nœud à jour"},
    {"node_asynchronous",
     "the database has no synchronous standby, so a failover could lose acknowledged orders. Use Patroni's "
     "synchronous_mode_strict, or set cluster.replication to provider or accept_loss",
     "la base n'a pas de réplique synchrone, une bascule pourrait donc perdre des ordres acquittés. Utilisez "
     "synchronous_mode_strict de Patroni, ou mettez cluster.replication à provider ou accept_loss"},
    {"node_clock", "its clock is {seconds} s away from the database's. Set both by NTP",
     "son horloge s'écarte de {seconds} s de celle de la base. Réglez les deux par NTP"},
    {"node_refused", "the other nodes refuse to connect to it ({why})",
     "aucun autre nœud ne lui parle ({why})"},
    {"node_start_failed", "its last takeover has failed ({why})", "sa dernière reprise a échoué ({why})"},
    {"node_outsider", "a process outside the cluster owns the ledger. Stop it",
     "un processus extérieur au cluster détient le grand livre. Arrêtez-le"},

    // settlectl server cluster
    {"col_node", "node", "nœud"},
    {"col_node_role", "role", "rôle"},
    {"col_node_address", "address", "adresse"},
    {"col_node_version", "build", "version"},
    {"col_node_schema", "schema", "schéma"},
    {"col_node_lag", "events behind", "événements de retard"},
    {"role_owner", "owner", "propriétaire"},
    {"role_standby", "standby", "secours"},
    {"role_away", "away", "absent"},
    {"node_has_trouble", "{node}: {why}.", "{node} : {why}."},
    {"node_reaches_none", "{node} reaches no owner. See docs/operate/runbook.md#cluster",
     "{node} ne joint aucun propriétaire. Voir docs/fr/runbook.md#cluster"},
    {"cluster_list_is_old", "This list is old, because the database cannot be used: {why}",
     "Cette liste est ancienne, car la base est inutilisable : {why}"},
    {"database_synchronous", "PostgreSQL: each commit waits for a standby.",
     "PostgreSQL : chaque validation attend une réplique."},
    {"database_asynchronous", "PostgreSQL: commits wait for no standby.",
     "PostgreSQL : les validations n'attendent aucune réplique."},
    {"replica_lag", "{name} ({state}) is {ms} ms and {bytes} bytes behind.",
     "{name} ({state}) a {ms} ms et {bytes} octets de retard."},
    {"replica_hidden", "{name} is connected. To see its lag, grant pg_monitor to our role.",
     "{name} est connectée. Pour voir son retard, accordez pg_monitor à notre rôle."},
    {"handed_over", "{from} has handed the ledger over to {to}.", "{from} a passé le grand livre à {to}."},
    {"not_handed_over", "{node} has not taken over within 90 s. See settlectl server cluster, and its log.",
     "{node} n'a pas pris le relais en 90 s. Voir settlectl server cluster, et son journal."},
});

}  // namespace settled
