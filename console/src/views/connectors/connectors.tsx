// How are the banks connected, and what have we said to them?
import { useState } from "preact/hooks";
import { type Connector, call, type Exchange, type Page, post, query, type Refusal, type Shown } from "../../api";
import { count, lasting, milliseconds } from "../../format";
import { Answer, Dialog, Facts, Field, Loaded, Mark, Section, Trouble, toneOfBank } from "../../kit/parts";
import { go, Link, place, to } from "../../route";
import { may, useAsked } from "../../store";
import { known, t } from "../../text";
import { useProposals } from "../proposal";
import { CertificationOf } from "./certification";
import { written } from "./changes";
import { Connect } from "./connect";
import { Exchanges } from "./exchanges";
import { ConnectorForm } from "./form";
import { Grid } from "../../kit/grid";
import { connectorState } from "../../bank_names";

const changes = ["record.", "connector."];

function State({ connector }: { connector: Connector }) {
  return (
    <span class="state">
      <Mark tone={toneOfBank[connector.state]} />
      {connectorState(connector)}
    </span>
  );
}

function OpenChanges({ name }: { name?: string }) {
  const waiting = useProposals().open.filter(({ id }) => (name ? id === `connector:${name}` : id.startsWith("connector:")));
  return (
    <>
      {waiting.map(({ id }) => (
        <p key={id}>
          <Mark tone="wait" /> <Link href={to("signatures", id)}>{t("connector_waits", { name: id.replace("connector:", "") })}</Link>
        </p>
      ))}
    </>
  );
}

function AllConnectors() {
  const asked = useAsked<{ data: Connector[] }>("/api/v1/connectors", 5, changes);
  const [adding, setAdding] = useState(false);
  const all = asked.data?.data;
  return (
    <>
      <Answer>
        {all ? t("connectors_active", { count: all.filter(({ status }) => status === "active").length }) : t("view_connectors")}
      </Answer>
      <Trouble refusal={asked.refusal} />
      <OpenChanges />
      <div class="card">
        <Grid
          label={t("view_connectors")}
          heads={[t("connector_name"), t("connector_type"), t("banks"), t("connector_priority"), t("connector_status"), t("state")]}
          rows={(all ?? []).map((one) => [
            one.name,
            <Link href={to("connectors", one.name)}>{one.name}</Link>,
            one.type,
            written(one.banks) || t("connector_all_banks"),
            one.priority || "–",
            t(`connector_status_${one.status}`),
            <>
              <State connector={one} /> <span class="act">{one.trouble}</span>
            </>,
          ])}
        />
      </div>
      <div class="actions">
        <button type="button" class="primary" disabled={!may("settings:write")} onClick={() => setAdding(true)}>
          {t("connect_bank")}…
        </button>
      </div>
      {adding && <Connect offer="all" close={() => setAdding(false)} />}
    </>
  );
}

function Levers({ connector, path, done }: { connector: Connector; path: string; done: () => void }) {
  const [open, setOpen] = useState<"change" | "remove" | "reset" | null>(null);
  const [reason, setReason] = useState("");
  const [refusal, setRefusal] = useState<Refusal>();
  const { name, source } = connector;
  const close = () => setOpen(null);
  const check = () => {
    setRefusal(undefined);
    post(`${path}/health`).then(done, setRefusal);
  };
  return (
    <>
      <div class="actions">
        <button type="button" disabled={!may("settings:write") || source === "sandbox"} onClick={() => setOpen("change")}>
          {t("connector_change")}…
        </button>
        <button type="button" disabled={!may("operations:write")} onClick={check}>
          {t("connector_check")}
        </button>
        <button type="button" disabled={!may("operations:write")} onClick={() => setOpen("reset")}>
          {t("connector_reset")}…
        </button>
        <button type="button" disabled={!may("settings:write") || source !== "record"} onClick={() => setOpen("remove")}>
          {t("connector_remove")}…
        </button>
      </div>
      <Trouble refusal={refusal} />
      {open === "change" && <ConnectorForm connector={connector} close={close} />}
      {open === "reset" && (
        <Dialog
          title={t("connector_reset")}
          effects={[t("connector_reset_effect")]}
          verb={t("connector_reset")}
          close={close}
          act={() => post(`${path}/reset-circuit`, { reason: reason.trim() || undefined }).then(done)}
        >
          <Field label={t("reason")} value={reason} change={setReason} focus />
        </Dialog>
      )}
      {open === "remove" && (
        <Dialog
          title={t("connector_remove_title", { name })}
          effects={[t("connector_remove_effect"), t("connector_second_person")]}
          verb={t("connector_propose")}
          danger
          close={close}
          act={() => call("DELETE", path).then(() => go(to("signatures", `connector:${name}`)))}
        />
      )}
    </>
  );
}

function Figures({ stats: { operations, breakers } }: { stats: Shown<"ConnectorStats"> }) {
  if (!operations.length) return <p class="hint">{t("exchanges_none")}</p>;
  return (
    <Grid
      label={t("connector_figures")}
      heads={[t("calls_operation"), t("calls_count"), t("calls_failed"), t("calls_median"), "p95", t("calls_breaker")]}
      rows={operations.map(({ operation, calls, failures, p50_ms, p95_ms }) => [
        operation,
        known(`call_${operation}`, operation),
        count(calls),
        count(failures),
        milliseconds(p50_ms),
        milliseconds(p95_ms),
        operation === "send" || operation === "inquiry" ? t(`breaker_is_${breakers[operation]}`) : "–",
      ])}
    />
  );
}

function ageOf({ secrets }: Connector, setting: string): string {
  const secret = secrets.find((one) => one.setting === setting);
  if (secret?.expires_at) return t("secret_ends", { day: secret.expires_at.slice(0, 10) });
  return secret?.rotated_at ? t("secret_age", { age: lasting(Date.now() - Date.parse(secret.rotated_at)) }) : "";
}

function OneConnector({ name }: { name: string }) {
  const path = `/api/v1/connectors/${encodeURIComponent(name)}`;
  const [cursor, setCursor] = useState<string | null>(null);
  const asked = useAsked<Connector>(path, 5, changes);
  const stats = useAsked<Shown<"ConnectorStats">>(`${path}/stats`, 15, changes);
  // Not by the clock: a call that is open must stay while it is read.
  const log = useAsked<Page<Exchange>>(`${path}/logs${query({ limit: 20, cursor })}`, 0, changes);
  const connector = asked.data;
  if (!connector) return <Answer note={<Trouble refusal={asked.refusal} />}>{name}</Answer>;
  const again = () => {
    setCursor(null);
    for (const part of [asked, stats, log]) part.again();
  };
  const about = [
    connector.type,
    t(`connector_status_${connector.status}`),
    t(`connector_source_${connector.source}`, { version: connector.version }),
  ];
  return (
    <>
      <Answer
        note={
          <>
            <State connector={connector} /> · {about.join(" · ")}. {connector.text}
          </>
        }
      >
        {name}
      </Answer>
      <p class="trouble">{connector.trouble}</p>
      <OpenChanges name={name} />
      <Levers connector={connector} path={path} done={again} />
      <Section title={t("connector_settings")}>
        <Facts
          rows={Object.entries(connector.settings).map(([setting, value]) => [
            setting,
            <>
              {written(value)} <small>{ageOf(connector, setting)}</small>
            </>,
          ])}
        />
      </Section>
      <Section title={t("connector_figures")}>
        <Loaded asked={stats}>{(data) => <Figures stats={data} />}</Loaded>
      </Section>
      <CertificationOf connector={connector} path={path} />
      <Section title={t("exchanges")}>
        <Loaded asked={log}>{({ data }) => <Exchanges exchanges={data} />}</Loaded>
        <div class="actions">
          <button type="button" onClick={again}>
            {t("exchanges_newest")}
          </button>
          <button type="button" disabled={!log.data?.next_cursor} onClick={() => setCursor(log.data?.next_cursor ?? null)}>
            {t("exchanges_older")}
          </button>
        </div>
      </Section>
    </>
  );
}

export function Connectors() {
  const { id } = place.value;
  return id ? <OneConnector key={id} name={id} /> : <AllConnectors />;
}
