// A client that is removed, or gets another role, with what it takes along.
import { useEffect, useState } from "preact/hooks";
import { post, type Refusal, type Shown, session, tryOut } from "../../api";
import { Dialog, Trouble } from "../../kit/parts";
import { t } from "../../text";
import { recordTitle } from "../proposal";
import { type Setting, useRecords } from "./kinds";

type Removal = Shown<"ClientRemoved">;

const approves = (value: Setting["value"] | undefined): boolean =>
  !!value?.person && value.participant === "house" && ["admin", "approver"].includes(String(value.role));

/** Warns if, after this change, fewer than two of the institution's people would be admins or approvers. */
export function LastApprover({ name, after }: { name: string; after?: Setting["value"] }) {
  const approvers = useRecords("client").data?.data.filter(({ value }) => approves(value)) ?? [];
  const isLost = approvers.some((one) => one.name === name) && !approves(after);
  return isLost && approvers.length <= 2 ? <p class="trouble">{t("last_approver")}</p> : null;
}

export function RemoveClient({ name, close }: { name: string; close: () => void }) {
  const path = `/api/v1/clients/${encodeURIComponent(name)}/remove`;
  const [made, setMade] = useState<Removal>();
  const [refusal, setRefusal] = useState<Refusal>();
  const [kept, setKept] = useState<string[]>([]);
  useEffect(() => void tryOut<Removal>(path, { dry_run: true }).then(setMade, setRefusal), [path]);
  const keyInWords = ({ id, client, passkey }: Removal["keys"][number]) => t(passkey ? "made_passkey" : "made_key", { key: id, client });
  const seen = made?.keys.filter((key) => key.seen_whole) ?? [];
  const me = session.value?.client;
  return (
    <Dialog
      title={recordTitle(`client:${name}`)}
      verb={t("remove")}
      danger
      effects={[
        t("leaver_effect"),
        ...(made?.webhooks ?? []).map(({ origin }) => t("leaver_webhook", { origin })),
        ...(made?.keys ?? []).filter((key) => !key.seen_whole).map((key) => t("leaver_key_stays", { key: keyInWords(key) })),
      ]}
      missing={made || refusal ? undefined : t("leaver_list_loads")}
      close={close}
      act={() => post(path, { keep_keys: kept })}
    >
      <Trouble refusal={refusal} />
      {seen.length > 0 && <p>{t("leaver_keys", { name })}</p>}
      {seen.map((key) =>
        name === me ? (
          <p key={key.id}>{keyInWords(key)}</p>
        ) : (
          <label key={key.id} class="check">
            <input
              type="checkbox"
              checked={kept.includes(key.id)}
              onChange={() => setKept(kept.includes(key.id) ? kept.filter((id) => id !== key.id) : [...kept, key.id])}
            />
            {t("leaver_keep", { key: keyInWords(key) })}
          </label>
        ),
      )}
      {seen.some((key) => key.client === me && !kept.includes(key.id)) && <p class="trouble">{t("leaver_own_key")}</p>}
      <LastApprover name={name} />
    </Dialog>
  );
}
