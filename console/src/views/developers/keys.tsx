// The keys of people and systems.
import { KeyRound, Plus } from "lucide";
import { useState } from "preact/hooks";
import { type Page, post, type Shown, session } from "../../api";
import { bodyOf, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Empty, Named, Opens, PageHead, StateLabel } from "../../kit/page";
import { Trouble, When } from "../../kit/parts";
import { may, useAsked } from "../../store";
import { t } from "../../text";
import { byName, useRecords } from "../settings/kinds";
import { Revoke, RevokeStolen } from "./revoke";
import { Secret } from "./secret";

type Key = Shown<"Key", "key" | "first_half">;
const path = "/api/v1/keys";
const tones = { valid: "good", proposed: "wait", expired: "quiet", revoked: "quiet" } as const;
export const overlap: Spec[] = [{ name: "overlap_hours", label: "f_overlap", kind: "number", needed: true }];

export function ApiKeys() {
  const { data, refusal } = useAsked<Page<Key>>(path, 60, ["record."]);
  const clients = byName(useRecords("client").data);
  const [made, setMade] = useState<Key>();
  const specs: Spec[] = [
    { name: "client", label: "f_client", needed: true, options: clients, hint: "f_client_hint" },
    { name: "expires_in_days", label: "f_expires_in", kind: "number" },
  ];
  const stolen = (id: string, client: string) => (
    <Opens label={`${t("key_stolen")}…`} of={client} look="link">
      {(close) => <RevokeStolen path={`${path}/${id}`} client={client} close={close} />}
    </Opens>
  );
  const verbs = ({ id, client, passkey }: Key) => (
    <div class="verbs">
      {!passkey && (
        <Opens label={t("rotate")} of={client} look="link">
          {(close) => (
            <FormPanel
              single
              title={`${t("rotate")} · ${client}`}
              verb={t("rotate")}
              specs={overlap}
              start={{ overlap_hours: 24 }}
              close={close}
              act={(values) => post<Key>(`${path}/${id}/rotate`, bodyOf(overlap, values)).then(setMade)}
            />
          )}
        </Opens>
      )}
      <Opens label={t("revoke")} of={client} look="link">
        {(close) => <Revoke path={`${path}/${id}`} client={client} close={close} />}
      </Opens>
      {stolen(id, client)}
    </div>
  );
  return (
    <>
      <PageHead title={t("view_keys")} note={t("about_keys")}>
        {may("clients:write") && (
          <Opens label={t("new_key")} icon={Plus} look="primary">
            {(close) => (
              <FormPanel
                single
                title={t("new_key")}
                verb={t("make_key")}
                specs={specs}
                close={close}
                act={(values) => post<Key>(path, bodyOf(specs, values)).then(setMade)}
              />
            )}
          </Opens>
        )}
      </PageHead>
      <Trouble refusal={refusal} />
      <Secret text={made?.key ?? made?.first_half} title="new_key" hint={made?.first_half ? "first_half_hint" : "shown_once"} />
      {data && (
        <div class="card">
          {data.data.length ? (
            <Grid
              label={t("view_keys")}
              heads={[t("f_client"), t("record_key"), t("state"), t("made_by"), t("last_used"), t("expires"), ""]}
              rows={data.data.map((one) => [
                one.id,
                <b>
                  <Named name={clients.find(([name]) => name === one.client)?.[1]} code={one.client} />
                </b>,
                one.passkey ? t("passkey_word") : <code>{one.begins_with}…</code>,
                <StateLabel tone={tones[one.state]}>{t(`key_is_${one.state}`)}</StateLabel>,
                one.created_by,
                <When when={one.last_used_at} />,
                <When when={one.expires_at} />,
                (may("clients:write") || one.client === session.value?.client) &&
                  one.state !== "proposed" &&
                  (one.state === "valid" ? verbs(one) : stolen(one.id, one.client)),
              ])}
            />
          ) : (
            <Empty icon={KeyRound}>{t("keys_empty")}</Empty>
          )}
        </div>
      )}
    </>
  );
}
