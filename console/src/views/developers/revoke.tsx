// The end of a key, with what it has made.
import { useEffect, useState } from "preact/hooks";
import { call, post, type Shown, tryOut } from "../../api";
import { bodyOf, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Dialog, PaymentLink } from "../../kit/parts";
import { t } from "../../text";

type Made = Shown<"MadeWithKey">;
interface Props {
  path: string;
  client: string;
  close: () => void;
}

const linesOfMade = ({ keys, webhooks, identities, invitations, proposals, actions, files }: Made): string[] => [
  ...keys.map(({ id, client }) => t("made_key", { key: id, client })),
  ...webhooks.map(({ origin }) => t("made_webhook", { origin })),
  ...identities.map((name) => t("made_identity", { name })),
  ...invitations.map((id) => t("made_invitation", { id })),
  ...proposals.map((proposal) => t("made_proposal", proposal)),
  ...actions.map((id) => t("made_action", { id })),
  ...files.map((id) => t("made_file", { id })),
];

export function Revoke({ path, client, close }: Props) {
  const [left, setLeft] = useState<string[]>([]);
  // The revocation does not wait for the list.
  useEffect(
    () =>
      void tryOut<Made>(`${path}/revoke`, { dry_run: true }).then(
        (made) => setLeft(linesOfMade(made)),
        () => {},
      ),
    [path],
  );
  return (
    <Dialog
      title={`${t("revoke")} · ${client}`}
      verb={t("revoke")}
      danger
      effects={[t("revoke_effect"), ...(left.length ? [t("made_goes_on"), ...left] : [])]}
      close={close}
      act={() => call("DELETE", path)}
    />
  );
}

const theft: Spec[] = [{ name: "stolen_since", label: "f_stolen_since", kind: "datetime-local", needed: true, hint: "f_stolen_hint" }];

function Ending({ made }: { made: Made }) {
  const lines = linesOfMade(made);
  return (
    <>
      {[t("theft_ends"), ...(lines.length ? [t("theft_ends_too"), ...lines] : [])].map((line, place) => (
        <p key={place}>{line}</p>
      ))}
      {made.changes.length > 0 && (
        <p class="trouble">{t("theft_changes", { records: made.changes.map(({ kind, name }) => `${kind} ${name}`).join(", ") })}</p>
      )}
      {made.waiting_orders.length > 0 && <p class="trouble">{t("theft_orders")}</p>}
      {made.waiting_orders.map((id) => (
        <p key={id}>
          <PaymentLink id={id} />
        </p>
      ))}
    </>
  );
}

export function RevokeStolen({ path, client, close }: Props) {
  return (
    <FormPanel
      title={`${t("key_stolen")} · ${client}`}
      verb={t("revoke")}
      specs={theft}
      close={close}
      review={async (values) => <Ending made={await tryOut<Made>(`${path}/revoke`, { ...bodyOf(theft, values), dry_run: true })} />}
      act={(values) => post(`${path}/revoke`, bodyOf(theft, values))}
    />
  );
}
