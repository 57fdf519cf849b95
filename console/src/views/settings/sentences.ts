// Prices, plans and limits as people say them. A record's `currency` is added to its amounts where it is known.
import type { Shown } from "../../api";
import { at as timeOf, grouped, isZero, lasting } from "../../format";
import type { Values } from "../../kit/fields";
import { lang, type TextId, t } from "../../text";

const sumOf = (amount: unknown, currency: unknown): string => [grouped(String(amount)), currency].filter(Boolean).join("\u00a0");
const percentOf = (percent: unknown): string => `${grouped(String(percent))}\u00a0%`;
const isSet = (amount: unknown): boolean => amount !== undefined && amount !== null;
const countsFor = (amount: unknown): boolean => isSet(amount) && !isZero(String(amount));

/** "250 XOF plus 0.5 %, at most 2 500 XOF". */
function feeOf({ flat, percent, min, max }: Values, currency: unknown): string {
  const parts = [countsFor(flat) && sumOf(flat, currency), countsFor(percent) && percentOf(percent)].filter(Boolean);
  return [
    parts.join(" + ") || sumOf(0, currency),
    countsFor(min) && t("say_at_least", { sum: sumOf(min, currency) }),
    isSet(max) && t("say_at_most", { sum: sumOf(max, currency) }),
  ]
    .filter(Boolean)
    .join(", ");
}

export function sayBands({ bands, currency }: Values): string[] {
  const all = bands as Values[];
  const sentences = all.map((band, index) => {
    const values = { fee: feeOf(band, currency), from: sumOf(all[index - 1]?.up_to, currency), to: sumOf(band.up_to, currency) };
    if (isSet(band.up_to)) return t(index ? "say_band_between" : "say_band_up_to", values);
    return t(index ? "say_band_above" : "say_band_all", values);
  });
  const last = all.at(-1)?.up_to;
  return isSet(last) ? [...sentences, t("say_band_free", { from: sumOf(last, currency) })] : sentences;
}

export const sayWhoPays = ({ paid_by }: Values): string[] => [t(paid_by === "receiver" ? "say_payee_pays" : "say_payer_pays")];

export const sayTax = ({ percent, included }: Values): string[] => [
  t(included ? "say_tax_included" : "say_tax_added", { percent: percentOf(percent) }),
];

export const sayConnectorPrices = ({ prices }: Values): string[] =>
  (prices as Values[]).map((price) => {
    const which = [
      t(`say_priced_${(price.for as "collect" | "pay" | undefined) || "both"}`, { currency: String(price.currency) }),
      price.bank && t("say_priced_at", { bank: String(price.bank) }),
      isSet(price.up_to) && t("say_priced_up_to", { sum: sumOf(price.up_to, price.currency) }),
    ];
    return t("say_price", { which: which.filter(Boolean).join(" "), fee: feeOf(price, price.currency) });
  });

/** Returns the `say` of a field that is one amount. */
export const sayLimit =
  (field: string, text: TextId) =>
  (record: Values): string[] => [t(text, { sum: sumOf(record[field], record.currency) })];

export const sayRate = ({ requests, seconds }: Values): string[] => [
  t("say_rate", { count: Number(requests), time: Number(seconds) % 60 ? `${seconds} s` : lasting(Number(seconds) * 1_000) }),
];

/** Monday is 1. */
function everyOf(weekdays: number[]): string {
  if (weekdays.length % 7 === 0) return t("say_every_day");
  const names = weekdays.map((day) => new Date(2024, 0, day).toLocaleDateString(lang.value, { weekday: "long" }));
  return t("say_every", { days: new Intl.ListFormat(lang.value).format(names) });
}

/** Says when a merchant is paid next. For a plan that is due already, the server gives the present time. */
export function sayNextTime(time: string | null): string {
  if (!time) return t("next_waits");
  return Date.parse(time) <= Date.now() ? t("next_is_due") : timeOf(time);
}

export function sayPlan(plan: NonNullable<Shown<"Merchant">["wallets"][number]["plan"]>, currency: string): string[] {
  const { at, delay_days, weekdays, holder, account_number, bank, reserve, minimum } = plan;
  return [
    t("say_plan", { days: everyOf(weekdays ?? []), at, holder, number: account_number, bank }),
    delay_days ? t("say_plan_delay", { count: delay_days }) : t("say_plan_same_day"),
    ...(countsFor(reserve) ? [t("say_plan_reserve", { sum: sumOf(reserve, currency) })] : []),
    ...(countsFor(minimum) ? [t("say_plan_minimum", { sum: sumOf(minimum, currency) })] : []),
  ];
}
