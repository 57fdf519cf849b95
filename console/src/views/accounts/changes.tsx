// Open, fund, limit and close an account; get its statement.
import { Download } from "lucide";
import { useState } from "preact/hooks";
import { type Account, call, download, post, query, session } from "../../api";
import { dayOf, money } from "../../format";
import { accountName, amountField, bodyOf, currencyField, optionsOf, type Spec, type Values } from "../../kit/fields";
import { Change, FormPanel } from "../../kit/form";
import { Opens } from "../../kit/page";
import { Dialog } from "../../kit/parts";
import { go, to } from "../../route";
import { t } from "../../text";
import { accountTerms, fundingFields, useParticipants } from "../settings/kinds";

import { Replaces } from "../settings/records";

const path = "/api/v1/accounts";
const isWallet = ({ kind }: Values) => kind === "wallet";

/** An answer with a record waits for a second person. */
const toSignature = (kind: string) => (answer: unknown) => {
  const { record } = answer as { record?: string };
  if (record) go(to("signatures", `${kind}:${record}`));
};

export function OpenAccount({ kind = "wallet", close }: { kind?: string; close: () => void }) {
  const specs: Spec[] = [
    { name: "kind", label: "f_type", needed: true, options: optionsOf("open", ["wallet", "vostro", "nostro", "treasury"]) },
    { name: "name", label: "f_name", needed: true },
    { name: "msisdn", label: "f_msisdn", hint: "f_msisdn_hint", needed: true, when: isWallet },
    { name: "bank", label: "f_bank_or_operator", hint: "f_bank_hint", kind: "code", needed: true, when: (values) => !isWallet(values) },
    currencyField,
    {
      name: "owner",
      label: "f_owner",
      options: useParticipants().map(([name, words]) => [name === "house" ? "" : name, words]),
      when: isWallet,
    },
    { name: "external_id", label: "f_external_id", when: (values) => values.kind === "nostro" },
    // No payout leaves a treasury account that has no number.
    { name: "external_id", label: "f_external_id", needed: true, when: (values) => values.kind === "treasury" },
  ];
  const open = async (values: Values, once: Record<string, string>) =>
    go(to("accounts", (await post<Account>(path, bodyOf(specs, values), once)).id));
  return (
    <FormPanel keyed="account" title={t("open_account")} verb={t("open_account")} specs={specs} start={{ kind }} act={open} close={close} />
  );
}

/** It sends only the fields that were changed here, so it undoes no change of a colleague. */
function Limits({ account, close }: { account: Account; close: () => void }) {
  const [start] = useState<Values>(account);
  const specs = accountTerms.filter(
    ({ name }) => ({ tier: account.kind === "wallet", external_id: ["nostro", "treasury"].includes(account.kind) })[name] ?? true,
  );
  const changes = (values: Values): Values => {
    const [before, after] = [bodyOf(specs, start), bodyOf(specs, values)];
    return Object.fromEntries(
      specs
        .filter(({ name }) => before[name] !== after[name])
        .map(({ name }) => [name, after[name] ?? { floor: "0", tier: 0 }[name] ?? null]),
    );
  };
  const now = bodyOf(specs, account);
  return (
    <FormPanel
      title={t("account_limits")}
      verb={t("save")}
      specs={specs}
      start={start}
      close={close}
      review={async (values) => (
        <>
          <Replaces id={`account_terms:${account.id}`} />
          <Change specs={specs} before={now} after={{ ...now, ...changes(values) }} />
        </>
      )}
      act={async (values) =>
        Object.keys(changes(values)).length && call("PATCH", `${path}/${account.id}`, changes(values)).then(toSignature("account_terms"))
      }
    />
  );
}

export function AccountChanges({ account }: { account: Account }) {
  const { id, currency, balance } = account;
  const name = accountName(account);
  const funding = [
    amountField,
    ...fundingFields.map((spec) => ({ ...spec, needed: spec.name === "reference" && session.value?.production })),
  ];
  const status = account.status === "open" ? "closed" : "open";
  return (
    <>
      <Opens label={t("fund")}>
        {(close) => (
          <FormPanel
            keyed={`funding ${id}`}
            title={t("fund_title", { name })}
            verb={t("fund")}
            specs={funding}
            close={close}
            review={async (values) => t("fund_effect", { name, sum: money(String(bodyOf(funding, values).amount), currency) })}
            act={(values, once) => post(`${path}/${id}/fund`, { ...bodyOf(funding, values), currency }, once).then(toSignature("funding"))}
          />
        )}
      </Opens>
      <Opens label={t("account_limits")}>{(close) => <Limits account={account} close={close} />}</Opens>
      <Opens key={status} label={t(`make_${status}`)}>
        {(close) => (
          <Dialog
            title={name}
            verb={t(`make_${status}`)}
            danger={status === "closed"}
            close={close}
            effects={[t(`make_${status}_effect`, { sum: money(balance, currency) })]}
            act={() => call("PATCH", `${path}/${id}`, { status }).then(toSignature("account_terms"))}
          />
        )}
      </Opens>
    </>
  );
}

export function Statement({ account }: { account: Account }) {
  const today = dayOf(Date.now());
  const specs: Spec[] = [
    { name: "from", label: "f_from_day", kind: "date", needed: true },
    { name: "to", label: "f_to_day", kind: "date", needed: true },
  ];
  return (
    <Opens label={t("account_statement")} icon={Download}>
      {(close) => (
        <FormPanel
          title={t("account_statement")}
          verb={t("download_csv")}
          specs={specs}
          start={{ from: `${today.slice(0, 8)}01`, to: today }}
          close={close}
          act={(values) => download(`${path}/${account.id}/statement${query({ ...(values as Record<string, string>), format: "csv" })}`)}
        />
      )}
    </Opens>
  );
}
