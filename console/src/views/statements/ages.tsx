// The open breaks of statements, by how long they have been open.
import type { Break, Page } from "../../api";
import { count, listed, sums } from "../../format";
import { Section } from "../../kit/parts";
import { Link, to } from "../../route";
import { useAsked } from "../../store";
import { t } from "../../text";

const ages = [
  ["age_today", 0, 1],
  ["age_days", 1, 3],
  ["age_week", 3, 7],
  ["age_month", 7, 30],
  ["age_older", 30, Infinity],
] as const;

/** Without an account: of all. */
export function BreaksByAge({ account }: { account?: string }) {
  const { data } = useAsked<Page<Break>>("/api/v1/breaks?limit=200", 60, ["break."]);
  const open = (data?.data ?? []).filter(({ our_account }) => our_account && (!account || our_account === account));
  if (!open.length) return null;
  const groups = ages.map(([name, from, until]) => ({
    name,
    rows: open.filter(({ age_s }) => age_s >= from * 86_400 && age_s < until * 86_400),
  }));
  const most = Math.max(...groups.map(({ rows }) => rows.length));
  return (
    <Section title={t("breaks_by_age")} aside={<Link href={to("breaks")}>{t("view_breaks")}</Link>}>
      <dl class="bars">
        {groups.map(({ name, rows }) => (
          <div key={name}>
            <dt>{t(name)}</dt>
            <dd>
              <span class={name === "age_today" ? "bar" : "bar old"} style={{ width: `${(60 * rows.length) / most}%` }} />
              <b>{count(rows.length)}</b>
              {rows.length > 0 && " · "}
              {listed(sums(rows.map(({ amount, currency }) => ({ amount: amount ?? "0", currency: currency ?? "" }))))}
            </dd>
          </div>
        ))}
      </dl>
      {data?.next_cursor && <p class="hint">{t("breaks_first_200")}</p>}
    </Section>
  );
}
