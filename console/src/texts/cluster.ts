// The texts about the nodes of a cluster: English, French. How {values} work: text.ts.
export const clusterTexts = {
  nodes: ["Nodes", "Nœuds"],
  node: ["Node", "Nœud"],
  node_role: ["Role", "Rôle"],
  node_version: ["Version", "Version"],
  node_schema: ["schema {number}", "schéma {number}"],
  node_lag: ["Events behind", "Événements de retard"],
  node_owner: ["Owner", "Propriétaire"],
  node_standby: ["Standby", "Secours"],
  node_away: ["Away", "Absent"],
  nodes_standbys: [
    "{count|{count} node can|{count} nodes can} take over",
    "{count|{count} nœud peut|{count} nœuds peuvent} prendre le relais",
  ],
  nodes_no_owner: ["{node} reaches no owner, so it takes no orders.", "{node} ne joint aucun propriétaire, et ne prend donc pas d'ordres."],
  nodes_old: ["The database does not answer, so this list is old.", "La base ne répond pas, cette liste est donc ancienne."],
  replication_synchronous: ["PostgreSQL: each commit waits for a standby", "PostgreSQL : chaque validation attend une réplique"],
  replication_asynchronous: ["PostgreSQL: commits wait for no standby", "PostgreSQL : les validations n'attendent aucune réplique"],
  replica_lag: ["{ms} ms behind", "{ms} ms de retard"],
  health_standbys: ["Standbys", "Nœuds de secours"],
  health_replication: ["Replication", "Réplication"],
} as const;
