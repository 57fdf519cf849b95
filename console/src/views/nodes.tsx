// Which node owns the ledger, and could another one take over? A single process shows nothing.
import type { Shown } from "../api";
import { grouped } from "../format";
import { Mark, Section } from "../kit/parts";
import { useAsked } from "../store";
import { t } from "../text";

function Node({ node }: { node: Shown<"ClusterNode"> }) {
  return (
    <tr>
      <td>
        <b>{node.name}</b> {node.name !== node.address && <small>{node.address}</small>}
      </td>
      <td>
        <Mark tone={node.role === "away" || node.trouble ? "act" : "good"} /> {t(`node_${node.role}`)} <small>{node.trouble}</small>
      </td>
      <td>
        {node.version} <small>{t("node_schema", { number: node.schema })}</small>
      </td>
      <td class="right">{grouped(String(node.lag_events))}</td>
    </tr>
  );
}

export function Nodes() {
  const cluster = useAsked<Shown<"Cluster">>("/api/v1/cluster", 5).data;
  if (!cluster?.answered_by) return null;
  const count = cluster.nodes.filter((node) => node.can_take_over).length;
  return (
    <Section title={t("nodes")} aside={<span>{t("nodes_standbys", { count })}</span>}>
      {!cluster.reaches_owner && <p class="trouble">{t("nodes_no_owner", { node: cluster.answered_by })}</p>}
      {cluster.database_trouble && <p class="trouble">{t("nodes_old")}</p>}
      <table class="plain">
        <thead>
          <tr>
            <th>{t("node")}</th>
            <th>{t("node_role")}</th>
            <th>{t("node_version")}</th>
            <th class="right">{t("node_lag")}</th>
          </tr>
        </thead>
        <tbody>
          {cluster.nodes.map((node) => (
            <Node key={node.address} node={node} />
          ))}
        </tbody>
      </table>
      <p>
        <Mark tone={cluster.synchronous && cluster.replicas.length > 0 ? "good" : "act"} />{" "}
        {t(cluster.synchronous ? "replication_synchronous" : "replication_asynchronous")}
        {cluster.replicas.map(({ name, lag_ms }) => (
          <span key={name}>
            {" "}
            · <b>{name}</b> {lag_ms !== undefined && t("replica_lag", { ms: lag_ms })}
          </span>
        ))}
      </p>
    </Section>
  );
}
