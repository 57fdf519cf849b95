// The beneficiary of a payout: one that the account has paid before, or a new one.
import { useState } from "preact/hooks";
import { type Account, type Page, query, type Slice } from "../../api";
import { at, money } from "../../format";
import { Control, type Option, type Spec, type Values } from "../../kit/fields";
import { may, useAsked } from "../../store";
import { t } from "../../text";

export const beneficiaryFields: Spec[] = [
  { name: "name", label: "beneficiary_name", needed: true },
  { name: "account_number", label: "beneficiary_account_number", needed: true },
  { name: "bank", label: "f_bic", kind: "code" },
  { name: "town", label: "beneficiary_town", hint: "beneficiary_abroad" },
  { name: "country", label: "beneficiary_country", kind: "code" },
  ...(["street", "postcode", "clearing_number"] as const).map(
    (name): Spec => ({ name, label: `beneficiary_${name}`, when: (values) => !!(values.country || values[name]) }),
  ),
];

function typedAs({ beneficiary }: Slice): Values {
  const given: Values = { ...beneficiary, account_number: beneficiary.iban || beneficiary.account_number };
  return Object.fromEntries(beneficiaryFields.map(({ name }) => [name, given[name] ?? ""]));
}

export function KnownBeneficiaries({ values, change }: { values: Values; change: (values: Values) => void }) {
  const [name, setName] = useState("");
  const account = values.account as Account | undefined;
  const path = account && may("transfers:read") ? `/api/v1/accounts/${account.id}/beneficiaries${query({ name, limit: 50 })}` : null;
  const page = useAsked<Page<Slice>>(path, 0).data;
  const known = page?.data.map(typedAs) ?? [];
  if (!name && !known.length) return null;
  // With the last payment, which tells two accounts of one name apart.
  const options = (page?.data ?? []).map(
    (last, index): Option => [
      index,
      [last.beneficiary.name, known[index]?.account_number, money(last.amount, last.currency), at(last.created_at)].join(" · "),
    ],
  );
  const hasNamesake = known.some(
    (one) => one.name === values.name && values.account_number && one.account_number !== String(values.account_number).replace(/\s/g, ""),
  );
  const chosen = known.findIndex((one) => ["name", "account_number", "bank"].every((field) => one[field] === values[field]));
  return (
    <>
      {(name || page?.next_cursor) && (
        <Control spec={{ name: "", label: "beneficiary_search" }} value={name} change={(typed) => setName(String(typed))} lazy />
      )}
      <Control
        spec={{ name: "", label: "beneficiary_known", options }}
        value={chosen < 0 ? "" : chosen}
        change={(index) => index !== "" && change({ ...values, ...known[Number(index)] })}
      />
      {hasNamesake && <p class="trouble">{t("beneficiary_namesake")}</p>}
    </>
  );
}
