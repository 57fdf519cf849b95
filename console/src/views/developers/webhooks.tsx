// Webhooks, and what was delivered to each.
import { Plus, Webhook as WebhookIcon } from "lucide";
import { useState } from "preact/hooks";
import { call, get, type Page, post, query, type Refusal, type Shown } from "../../api";
import { count } from "../../format";
import { bodyOf, optionsOf, orAll, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, Filters, filtersHere, Opens, PageHead, StateLabel } from "../../kit/page";
import { Dialog, Trouble, When } from "../../kit/parts";
import { go, Link, place, to } from "../../route";
import { may, ofTheHouse, useAsked, useList } from "../../store";
import { t } from "../../text";
import { overlap } from "./keys";
import { Secret } from "./secret";

type Webhook = Shown<"Webhook", "secret">;
const path = "/api/v1/webhooks";
const tones = {
  enabled: "good",
  disabled: "quiet",
  paused: "act",
  gone: "act",
  failed: "act",
  delivered: "good",
  pending: "wait",
} as const;
const State = ({ state }: { state: keyof typeof tones }) => <StateLabel tone={tones[state]}>{t(`hook_${state}`)}</StateLabel>;
const fields: Spec[] = [
  { name: "url", label: "f_url", needed: true },
  { name: "types", label: "f_events", kind: "list", hint: "f_events_hint", needed: true },
  { name: "description", label: "f_description" },
  { name: "enabled", label: "hook_enabled", kind: "flag" },
];

const madeBy = ({ created_by }: Webhook): string => `${t("made_by")} ${created_by}`;
const mayChange = (): boolean => (ofTheHouse() ? may("clients:write") : may("transfers:write") || may("settlements:write"));

function Deliveries({ id }: { id: string }) {
  const list = useList<Shown<"Delivery">>(`${path}/${id}/deliveries${query({ state: filtersHere().state })}`, 3);
  const [said, setSaid] = useState("");
  const send = (verb: string, body = {}) =>
    post<{ queued?: number }>(`${path}/${id}/${verb}`, body).then(
      ({ queued = 1 }) => setSaid(t("deliveries_queued", { count: queued })),
      (error: Refusal) => setSaid(error.message || t("no_answer_to_change")),
    );
  return (
    <Card title={t("deliveries")} aside={<span role="status">{said}</span>}>
      <Filters specs={[{ name: "state", label: "state", options: orAll(optionsOf("hook", ["delivered", "pending", "failed"])) }]}>
        <button type="button" disabled={!mayChange()} onClick={() => send("test")}>
          {t("send_test")}
        </button>
        <button type="button" disabled={!mayChange()} onClick={() => send("resend")}>
          {t("resend_failed")}
        </button>
      </Filters>
      <Trouble refusal={list.refusal} />
      {list.rows.length > 0 ? (
        <Grid
          label={t("deliveries")}
          heads={[t("f_event"), t("state"), t("f_answer"), t("f_attempts"), t("f_date"), ""]}
          rows={list.rows.map((one) => [
            String(one.number),
            one.subject?.startsWith("set_") ? (
              <Link href={to("activity", one.subject)}>
                <code>{one.type}</code>
              </Link>
            ) : (
              <code>{one.type}</code>
            ),
            <State state={one.state} />,
            one.error || one.status,
            count(one.attempts),
            <When when={one.last_at} seconds />,
            <div class="verbs">
              <button
                type="button"
                class="link"
                aria-label={`${t("resend")} ${one.type}`}
                disabled={!mayChange()}
                onClick={() => send("resend", { delivery: one.number })}
              >
                {t("resend")}
              </button>
            </div>,
          ])}
        />
      ) : (
        list.loaded && <Empty>{t("deliveries_empty")}</Empty>
      )}
      {list.more && (
        <button type="button" onClick={list.next}>
          {t("next_page")}
        </button>
      )}
    </Card>
  );
}

/** It sends only the fields that were changed here, so it undoes no change of a colleague. */
function Edit({ hook, close }: { hook: Webhook; close: () => void }) {
  const [start] = useState<Values>({ ...hook, enabled: hook.state === "enabled" });
  const save = async (values: Values) => {
    const changed = fields.filter(({ name }) => values[name] !== start[name]).map(({ name }) => [name, bodyOf(fields, values)[name] ?? ""]);
    if (changed.length) await call("PATCH", `${path}/${hook.id}`, Object.fromEntries(changed));
  };
  return <FormPanel title={t("edit")} verb={t("save")} specs={fields} start={start} close={close} act={save} />;
}

function OneWebhook({ id, made, tell }: { id: string; made?: Webhook; tell: (made: Webhook) => void }) {
  const own = `${path}/${encodeURIComponent(id)}`;
  const { data: hook, refusal } = useAsked<Webhook>(own, 30);
  if (!hook) return <PageHead title={t("view_webhooks")} note={<Trouble refusal={refusal} />} />;
  return (
    <>
      <PageHead
        title={hook.description || hook.url}
        note={
          <>
            <State state={hook.state} /> {hook.description && hook.url} <code>{hook.types.join(", ")}</code> {madeBy(hook)}
          </>
        }
      >
        {mayChange() && (
          <>
            {hook.state === "paused" && (
              <Opens label={t("hook_resume")} look="primary">
                {(close) => (
                  <Dialog
                    title={hook.url}
                    verb={t("hook_resume")}
                    effects={[t("hook_resume_effect")]}
                    close={close}
                    act={() => call("PATCH", own, { enabled: true })}
                  />
                )}
              </Opens>
            )}
            <Opens label={t("edit")}>{(close) => <Edit hook={hook} close={close} />}</Opens>
            <Opens label={t("new_secret")}>
              {(close) => (
                <FormPanel
                  single
                  title={t("new_secret")}
                  verb={t("rotate")}
                  specs={overlap}
                  start={{ overlap_hours: 24 }}
                  close={close}
                  act={(values) => post<Webhook>(`${own}/rotate`, bodyOf(overlap, values)).then(tell)}
                />
              )}
            </Opens>
            <Opens label={t("remove")}>
              {(close) => (
                <Dialog
                  title={hook.url}
                  verb={t("remove")}
                  danger
                  effects={[t("hook_remove_effect")]}
                  close={close}
                  act={() => call("DELETE", own).then(() => go(to("webhooks")))}
                />
              )}
            </Opens>
          </>
        )}
      </PageHead>
      {hook.paused_by && <p class="trouble">{t("hook_paused_why", { by: hook.paused_by })}</p>}
      <Secret text={made?.id === id ? made.secret : undefined} title="signing_secret" hint="shown_once" />
      <Deliveries id={hook.id} />
    </>
  );
}

function AllWebhooks({ tell }: { tell: (made: Webhook) => void }) {
  const list = useList<Webhook>(path, 30);
  const add = async (values: Values) => {
    const body = bodyOf(fields, values);
    // A repeat with an idempotency key would show the webhook without its secret.
    const { data } = await get<Page<Webhook>>(`${path}?limit=200`);
    if (data.some(({ url, types }) => url === body.url && String(types) === String(body.types))) throw new Error(t("exists_already"));
    const made = await post<Webhook>(path, body);
    tell(made);
    go(to("webhooks", made.id));
  };
  return (
    <>
      <PageHead title={t("view_webhooks")} note={t("about_webhooks")}>
        <a class="button" href="/api/docs" target="_blank" rel="noopener">
          {t("api_reference")}
        </a>
        {mayChange() && (
          <Opens label={t("new_webhook")} icon={Plus} look="primary">
            {(close) => (
              <FormPanel
                title={t("new_webhook")}
                verb={t("save")}
                specs={fields}
                start={{ types: "payment.*, refund.*, payout.*", enabled: true }}
                close={close}
                act={add}
              />
            )}
          </Opens>
        )}
      </PageHead>
      <Trouble refusal={list.refusal} />
      {list.loaded && (
        <div class="card">
          <ul class="lines">
            {list.rows.map((one) => (
              <li key={one.id}>
                <div>
                  <Link href={to("webhooks", one.id)}>{one.url}</Link>
                  <small>{[one.description, one.types.join(", "), madeBy(one)].filter(Boolean).join(" · ")}</small>
                </div>
                <State state={one.state} />
              </li>
            ))}
          </ul>
          {!list.rows.length && <Empty icon={WebhookIcon}>{t("webhooks_empty")}</Empty>}
          {list.more && (
            <button type="button" onClick={list.next}>
              {t("next_page")}
            </button>
          )}
        </div>
      )}
    </>
  );
}

export function Webhooks() {
  const [made, setMade] = useState<Webhook>();
  const { id } = place.value;
  return id ? <OneWebhook key={id} id={id} made={made} tell={setMade} /> : <AllWebhooks tell={setMade} />;
}
