// Who has a passkey or an invitation. An admin invites, cancels and revokes here.
import { UserPlus } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { call, type Page, post, type Shown } from "../../api";
import { at } from "../../format";
import { bodyOf, type Option, optionsOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Empty, Icon, Named, Opens } from "../../kit/page";
import { Dialog, Trouble } from "../../kit/parts";
import { passkeysWorkHere } from "../../passkey";
import { filter, Link, place, to } from "../../route";
import { may, ofTheHouse, useAsked } from "../../store";
import { lang, t } from "../../text";
import { Revoke } from "../developers/revoke";
import { Secret } from "../developers/secret";
import { type Setting, useKind, useRecords } from "./kinds";

type Invitation = Shown<"Invitation", "link">;
type Row = [string, ...ComponentChildren[]];
const path = "/api/v1/invitations";
const rolesOfTeams = ["viewer", "operator", "approver", "admin"];

export const InvitationLink = ({ link, hint }: { link?: string; hint: "invitation_link_hint" | "merchant_link_hint" }) => (
  <Secret text={link && location.origin + link} title="invitation_link" hint={hint} />
);

function InviteForm({ people, made, close }: { people: Setting[]; made: (one: Invitation) => void; close: () => void }) {
  const { fields } = useKind("client")!;
  const ofClient = (name: string): Spec => fields.find((spec) => spec.name === name)!;
  const [role, participant, email] = [ofClient("role"), ofClient("participant"), ofClient("email")];
  const ofInstitution = (values: Values) => ofTheHouse() && values.participant === "house";
  const when = (values: Values) => !values.client;
  const options = people.map(({ name, value }): Option => [name, String(value?.name ?? name)]);
  const specs: Spec[] = [
    { name: "client", label: "invite_whom", options: [["", t("invite_new_person")], ...options], when: () => people.length > 0 },
    { name: "name", label: "invite_name", needed: true, when },
    { ...participant, when: (values) => when(values) && ofTheHouse() && participant.options!.length > 1 },
    { ...role, when: (values) => when(values) && ofInstitution(values) },
    { ...role, options: optionsOf("role", rolesOfTeams), when: (values) => when(values) && !ofInstitution(values) },
    { ...email, when },
  ];
  const invite = async (values: Values, once: Record<string, string>) => {
    const known = people.find(({ name }) => name === values.client);
    const more = known ? { participant: known.value?.participant } : { language: lang.value };
    made(await post<Invitation>(path, { ...bodyOf(specs, values), ...more }, once));
  };
  return (
    <FormPanel title={t("invite_person")} verb={t("invite_verb")} specs={specs} start={{ participant: "house" }} act={invite} close={close}>
      <p class={passkeysWorkHere() ? "hint" : "trouble"}>{t(passkeysWorkHere() ? "invite_about" : "passkeys_not_here")}</p>
      {!ofTheHouse() && <p class="hint">{t("team_counts_as_one")}</p>}
    </FormPanel>
  );
}

function invitationRow({ id, client, approval, expires_at }: Invitation, name: string): Row {
  return [
    id,
    <b>
      <Named name={name} code={client} />
    </b>,
    approval ? <Link href={to("signatures", approval)}>{t("invitation_waits")}</Link> : t("invitation_open", { at: at(expires_at) }),
    <Opens label={t("invitation_cancel")} of={name} look="link">
      {(close) => (
        <Dialog
          title={name}
          verb={t("invitation_cancel")}
          danger
          effects={[t("invitation_cancel_effect")]}
          act={() => call("DELETE", `${path}/${id}`)}
          close={close}
        />
      )}
    </Opens>,
  ];
}

function passkeyRow({ id, client, created_at }: Shown<"Key">, name: string): Row {
  return [
    id,
    <b>
      <Named name={name} code={client} />
    </b>,
    t("passkey_since", { at: at(created_at) }),
    <Opens label={t("revoke")} of={name} look="link">
      {(close) => <Revoke path={`/api/v1/keys/${id}`} client={name} close={close} />}
    </Opens>,
  ];
}

function AllPasskeys() {
  const invitations = useAsked<Page<Invitation>>(path, 60, ["record."]);
  const keys = useAsked<Page<Shown<"Key">>>("/api/v1/keys", 60, ["record."]);
  const people = useRecords("client").data?.data.filter(({ value }) => value?.person) ?? [];
  const [inviting, setInviting] = useState(place.value.filters.has("invite"));
  useEffect(() => filter("invite", ""), []); // A reload must not open the form again.
  const [made, setMade] = useState<Invitation>();
  const nameOf = (client: string) => String(people.find(({ name }) => name === client)?.value?.name ?? client);
  const rows = [
    ...(invitations.data?.data ?? []).map((one) => invitationRow(one, one.name ?? nameOf(one.client))),
    ...(keys.data?.data ?? [])
      .filter(({ passkey, state }) => passkey && state === "valid")
      .map((key) => passkeyRow(key, nameOf(key.client))),
  ];
  const invite = (
    <button type="button" class="primary" onClick={() => setInviting(true)}>
      <Icon of={UserPlus} />
      {t("invite_person")}
    </button>
  );
  return (
    <>
      <InvitationLink link={made?.link} hint="invitation_link_hint" />
      <Card title={t("passkeys_title")} aside={invite}>
        <Trouble refusal={invitations.refusal ?? keys.refusal} />
        {rows.length ? (
          <Grid label={t("passkeys_title")} heads={[t("f_name"), t("state"), ""]} rows={rows} />
        ) : (
          keys.data && <Empty icon={UserPlus}>{t("passkeys_none")}</Empty>
        )}
      </Card>
      {inviting && <InviteForm people={people} made={setMade} close={() => setInviting(false)} />}
    </>
  );
}

export const Passkeys = () => (may("clients:write") ? <AllPasskeys /> : null);
