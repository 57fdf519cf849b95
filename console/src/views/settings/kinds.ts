// The fields of each kind of record. Its list, its form and what the second person reads are made of them.
import { type Page, type Shown, wayTerms } from "../../api";
import { amountField, currencyField, type Option, optionsOf, orAll, type Spec, type Values } from "../../kit/fields";
import { may, ofTheHouse, useAsked } from "../../store";
import { lang, t } from "../../text";
import { sayBands, sayConnectorPrices, sayLimit, sayRate, sayTax, sayWhoPays } from "./sentences";

export type Setting = Shown<"Record">;
export const useRecords = (kind: string) =>
  useAsked<Page<Setting>>(
    may("settings:read") || (!ofTheHouse() && ["client", "second_person"].includes(kind)) ? `/api/v1/records/${kind}` : null,
    60,
    ["record.", "rules."],
  );
export const byName = (all?: Page<Setting>): Option[] => all?.data.map(({ name, value }) => [name, String(value?.name ?? name)]) ?? [];
export const useParticipants = (): Option[] => [["house", t("the_house")], ...byName(useRecords("participant").data)];

export interface Kind {
  /** The parts of a record's name, which hyphens join. An owner comes after "@". */
  naming: Spec[];
  fields: Spec[];
  /** The fields that have a column in the list. Left out: one column says all. */
  columns?: string[];
  start?: Values;
  /** If it is changed at a route of its own. */
  path?: string;
  /** A change can hold from a later day on. */
  dated?: boolean;
}

const is = (field: string, ...some: string[]) => ({ when: (values: Values) => some.includes(String(values[field])) });
const id: Spec = { name: "id", label: "f_id", hint: "f_id_hint", needed: true };
const title: Spec = { name: "id", label: "f_name", needed: true };
const name: Spec = { name: "name", label: "f_name", needed: true };
const tier: Spec = { name: "tier", label: "f_tier", kind: "number", hint: "f_tier_hint" };
export const weekdays = (): Option[] =>
  [1, 2, 3, 4, 5, 6, 7].map((day) => [day, new Date(2024, 0, day).toLocaleDateString(lang.value, { weekday: "short" })]);
export const methodField = (): Spec => ({
  name: "method",
  label: "f_method",
  options: orAll(optionsOf("method", ["LOCAL_ACH", "SWIFT", "SEPA"])),
});

export const accountTerms: Spec[] = [
  { name: "floor", label: "f_floor", kind: "amount", hint: "f_floor_hint" },
  { name: "low_threshold", label: "f_low", kind: "amount" },
  { name: "high_threshold", label: "f_high", kind: "amount" },
  tier,
  { name: "external_id", label: "f_external_id" },
];
export const fundingFields: Spec[] = [
  { name: "reference", label: "bank_reference", hint: "f_funding_hint" },
  { name: "value_date", label: "value_date", kind: "date" },
];

const feeSchedule = (participants: Option[]): Kind => ({
  naming: [
    currencyField,
    { name: "charged", label: "f_charged", options: optionsOf("charged", ["collect", "payout", "transfer", "receive", ""]) },
    { name: "owner", label: "f_own_price", options: orAll(participants.filter(([one]) => one !== "house")) },
  ],
  fields: [
    {
      name: "bands",
      label: "f_bands",
      kind: "rows",
      of: (["up_to", "percent", "flat", "min", "max"] as const).map((part) => ({ name: part, label: `f_${part}`, kind: "amount" })),
      say: sayBands,
    },
    { name: "paid_by", label: "f_paid_by", options: optionsOf("paid_by", ["sender", "receiver"]), say: sayWhoPays },
  ],
  start: { charged: "collect", paid_by: "receiver", bands: [{}] },
  dated: true,
});

const connectorPrice: Kind = {
  naming: [{ ...title, label: "f_priced_connector" }],
  fields: [
    {
      name: "prices",
      label: "f_prices",
      kind: "rows",
      of: [
        currencyField,
        { name: "for", label: "f_charged", options: optionsOf("priced", ["", "collect", "pay"]) },
        { name: "bank", label: "f_priced_bank", kind: "code" },
        ...(["up_to", "percent", "flat", "min", "max"] as const).map((part) => ({
          name: part,
          label: `f_${part}` as const,
          kind: "amount" as const,
        })),
      ],
      say: sayConnectorPrices,
    },
  ],
  start: { prices: [{ currency: "XOF" }] },
  dated: true,
};

function riskRule(): Kind {
  const looksBack = is("check", "count", "total");
  return {
    naming: [title],
    fields: [
      { name: "check", label: "f_check", needed: true, options: optionsOf("check", ["amount", "count", "total", "new_payee", "number"]) },
      { ...currencyField, needed: false, ...is("check", "amount", "count", "total", "new_payee") },
      { name: "above", label: "f_above", kind: "amount", needed: true, ...is("check", "amount", "total", "new_payee") },
      { name: "above", label: "f_above", kind: "number", needed: true, ...is("check", "count") },
      {
        name: "by",
        label: "f_counted_by",
        needed: true,
        options: optionsOf("counted_by", ["payer", "payee", "pair", "device"]),
        ...looksBack,
      },
      { name: "window_s", label: "f_seconds", kind: "number", needed: true, ...looksBack },
      { name: "from", label: "f_amount_min", kind: "amount", ...looksBack },
      { name: "to", label: "f_amount_max", kind: "amount", ...looksBack },
      { name: "numbers", label: "f_numbers", kind: "list", hint: "f_list_hint", needed: true, ...is("check", "number") },
      { name: "action", label: "f_action", needed: true, options: optionsOf("then", ["hold", "refuse", "pass"]) },
      { name: "text", label: "f_text", needed: true },
      { name: "hours", label: "f_hours", hint: "f_hours_hint" },
      tier,
      { name: "decide_within_s", label: "f_decide_within", kind: "number" },
    ],
    columns: ["check", "currency", "above", "action"],
    start: { check: "amount", action: "hold" },
    dated: true,
  };
}

const settlementWindow = (): Kind => ({
  path: "/api/v1/windows",
  naming: [title],
  fields: [
    { ...currencyField, needed: false },
    methodField(),
    { name: "zone", label: "f_zone", needed: true },
    { name: "weekdays", label: "f_weekdays", kind: "many", needed: true, options: weekdays() },
    { name: "calendar", label: "record_calendar" },
    {
      name: "sessions",
      label: "f_sessions",
      kind: "rows",
      of: (["opens", "cut_off", "closes"] as const).flatMap((part): Spec[] => [
        { name: part, label: `f_${part}`, kind: "time" },
        {
          name: `${part}_day`,
          label: "day",
          kind: "number",
          options: [
            [-1, t("day_before")],
            [0, t("same_day")],
            [1, t("day_after")],
          ],
        },
      ]),
    },
    { name: "resolves_gridlock", label: "f_resolves_gridlock", kind: "flag" },
    { name: "effective_from", label: "f_from_day", kind: "date" },
    { name: "effective_to", label: "f_to_day", kind: "date" },
  ],
  columns: ["currency", "zone", "weekdays", "sessions"],
  start: { zone: "Africa/Abidjan", weekdays: [1, 2, 3, 4, 5], sessions: [{ opens: "08:00", cut_off: "15:00", closes: "15:30" }] },
});

const holiday = (): Spec[] => [
  name,
  { name: "kind", label: "f_type", options: optionsOf("holiday", ["single", "fixed", "easter", "nth_weekday", "last_weekday"]) },
  { name: "date", label: "f_date", kind: "date", ...is("kind", "single") },
  { name: "day", label: "day", kind: "number", ...is("kind", "fixed") },
  { name: "month", label: "f_month", kind: "number", ...is("kind", "fixed", "nth_weekday", "last_weekday") },
  { name: "days", label: "f_after_easter", kind: "number", ...is("kind", "easter") },
  { name: "nth", label: "f_nth", kind: "number", ...is("kind", "nth_weekday") },
  { name: "weekday", label: "day", kind: "number", options: weekdays(), ...is("kind", "nth_weekday", "last_weekday") },
  {
    name: "observance",
    label: "f_observance",
    options: optionsOf("observance", ["as_it_falls", "sunday_to_monday", "weekend_to_next_weekday"]),
  },
  { name: "first_year", label: "f_first_year", kind: "number" },
  { name: "last_year", label: "f_last_year", kind: "number" },
  { name: "provisional", label: "provisional", kind: "flag" },
];

export const kindsWith = (participants: Option[] = []) =>
  ({
    participant: {
      naming: [id],
      fields: [
        name,
        { name: "kind", label: "f_type", needed: true, options: optionsOf("participant", ["merchant", "bank", "wallet_operator"]) },
        { name: "bic", label: "f_bic", kind: "code" },
        { name: "dfsp", label: "f_dfsp" },
      ],
      columns: ["kind", "bic"],
      start: { kind: "merchant" },
    },
    client: {
      naming: [id],
      fields: [
        name,
        { name: "participant", label: "f_works_for", needed: true, options: participants },
        {
          name: "role",
          label: "f_role",
          needed: true,
          hint: "f_role_hint",
          options: optionsOf("role", ["viewer", "operator", "approver", "admin", "payroll", "accounting", "compliance", "treasurer"]),
        },
        { name: "person", label: "f_person", kind: "flag" },
        { name: "email", label: "f_email", hint: "f_email_hint" },
        { name: "language", label: "f_language", options: optionsOf("language", ["en", "fr"]) },
        { name: "scopes", label: "f_scopes", kind: "list", hint: "f_scopes_hint" },
      ],
      columns: ["participant", "role", "person"],
      start: { participant: "house", role: "operator", person: true },
    },
    fee_schedule: feeSchedule(participants),
    connector_price: connectorPrice,
    fee_tax: {
      naming: [currencyField],
      fields: [
        { name: "percent", label: "f_percent", kind: "amount", needed: true, say: sayTax },
        { name: "included", label: "f_tax_included", kind: "flag" },
      ],
      dated: true,
    },
    wallet_limits: {
      naming: [currencyField, { ...tier, needed: true }],
      fields: (["transfer_max", "balance_max", "day_max", "month_max", "month_in_max"] as const).map(
        (limit): Spec => ({ name: limit, label: `f_${limit}`, kind: "amount", say: sayLimit(limit, `say_${limit}`) }),
      ),
      dated: true,
    },
    bulk_limits: {
      naming: [currencyField],
      fields: [
        { ...amountField, name: "one_person_max", label: "f_one_person_max", say: sayLimit("one_person_max", "say_one_person_max") },
      ],
    },
    rate_limit: {
      naming: [{ ...title, label: "f_client" }],
      fields: [
        { name: "requests", label: "f_requests", kind: "number", needed: true, say: sayRate },
        { name: "seconds", label: "f_seconds", kind: "number", needed: true },
      ],
    },
    risk_rule: riskRule(),
    routing: {
      naming: [{ ...title, label: "f_currency", hint: "f_routing_hint" }],
      fields: wayTerms.map((term): Spec => ({ name: term, label: `term_${term}`, kind: "number", needed: true })),
      columns: [...wayTerms],
      start: { id: "default", number: 40, success: 25, cost: 20, funds: 10, speed: 5 },
    },
    window: settlementWindow(),
    calendar: {
      path: "/api/v1/calendars",
      naming: [title],
      fields: [{ name: "rules", label: "view_holidays", kind: "rows", of: holiday() }],
      start: { rules: [] },
    },
    // These two are proposed on the page of an account.
    account_terms: { naming: [], fields: accountTerms },
    funding: { naming: [], fields: [amountField, currencyField, ...fundingFields] },
  }) satisfies Record<string, Kind>;
export type KindName = keyof ReturnType<typeof kindsWith>;
export const useKind = (kind: string): Kind | undefined => kindsWith(useParticipants())[kind as KindName];

/** "XOF-collect" as "XOF, collections". */
export function nameInWords(kind: string, recorded: string): string {
  const [general, ...owner] = recorded.split("@");
  const [currency, rest = ""] = general!.split("-");
  if (kind === "fee_schedule") return [currency, optionsOf("charged", [rest])[0]![1], ...owner].join(" · ");
  return kind === "wallet_limits" ? `${currency} · ${t("f_tier")} ${rest}` : recorded;
}
