// Do the books balance? May we send? Is there enough in each account until the cut-off?
import type { Account, Jobs, Page, Settlement, Shown } from "../api";
import { Balance, isLow } from "../kit/charts";
import { countdown, grouped, lasting, listed, sums } from "../format";
import { accountName } from "../kit/fields";
import { Grid } from "../kit/grid";
import { Answer, Loaded, Mark, Section, Since } from "../kit/parts";
import { Link, place, to } from "../route";
import { banks, now, useAsked } from "../store";
import { known, t } from "../text";
import { bankInWords } from "./banks";
import { Nodes } from "./nodes";

type Invariants = Shown<"Invariants">;
type Health = Shown<"HealthDetailed">;
type Window = Shown<"NextWindow">;

/** The server's detail is English. It is shown where only it can say what is wrong. */
function healthInWords({ name, ok, detail }: Health["items"][0]): string {
  const bank = banks.value?.find((each) => name === `rail:${each.name}`);
  return (bank && bankInWords(bank)) || (ok ? t(name === "sending" ? "sending_allowed" : "in_order") : detail);
}

export function Books() {
  const books = useAsked<Invariants>("/api/v1/invariants", 15);
  const health = useAsked<Health>("/api/v1/health/detailed", 5);
  const accounts = useAsked<Page<Account>>("/api/v1/accounts?limit=200", 10, ["account."]);
  const jobs = useAsked<Jobs>("/api/v1/jobs", 30);
  const pending = useAsked<Page<Settlement>>("/api/v1/settlements?status=PENDING&limit=200", 15).data;
  const check = books.data;
  const bad = health.data?.items.filter((item) => !item.ok) ?? [];
  return (
    <>
      <Answer
        title={t("view_books")}
        tone={check?.ok === false ? "act" : undefined}
        note={health.data && (health.data.ready ? t("takes_orders", { count: health.data.in_flight }) : t("takes_no_orders"))}
      >
        {!check
          ? t("view_books")
          : check.ok === null
            ? t("books_unchecked")
            : check.ok
              ? t("books_right", { ago: lasting(now.value - Date.parse(check.checked_at ?? "")) })
              : t("books_wrong")}
      </Answer>
      {accounts.data && pending && <Enough accounts={accounts.data} pending={pending} />}
      <Loaded asked={accounts}>{(page) => <Accounts all={page.data} />}</Loaded>
      <Nodes />
      <div class="two">
        <Section title={t("service")}>
          <Loaded asked={health}>
            {(found) => (
              <ul class="checks">
                {[...bad, ...found.items.filter((item) => item.ok)].map((item, index) => (
                  <li key={index}>
                    <Mark tone={item.ok ? "good" : "act"} /> <b>{known(`health_${item.name}`, item.name.replace(/^rail:/, ""))}</b> ·{" "}
                    <span title={item.detail}>{healthInWords(item)}</span>
                  </li>
                ))}
              </ul>
            )}
          </Loaded>
        </Section>
        <Section title={t("check_of_books")}>
          <Loaded asked={books}>
            {(found) => (
              <ul class="checks">
                {found.failure && (
                  <li>
                    <Mark tone="act" /> <b>{t("check_failed")}</b> <span>{found.failure}</span>
                  </li>
                )}
                {found.invariants.map((rule) => (
                  <li key={rule.name}>
                    <Mark tone={rule.violations ? "act" : "good"} /> <b>{known(`rule_${rule.name.replaceAll(" ", "_")}`, rule.name)}</b>{" "}
                    <span>{rule.violations ? `${grouped(String(rule.violations))}: ${rule.example}` : ""}</span>
                  </li>
                ))}
              </ul>
            )}
          </Loaded>
        </Section>
      </div>
      <Section title={t("jobs")}>
        <Loaded asked={jobs}>
          {(found) => (
            <Grid
              label={t("jobs")}
              heads={[t("f_name"), t("what_it_is"), t("job_result"), t("since")]}
              rows={found.data.map((job) => [
                job.name,
                <span title={job.name}>
                  <Mark tone={job.last_ok === false ? "act" : job.last_ok ? "good" : "quiet"} /> {known(`job_${job.name}`, job.name)}
                </span>,
                known(`purpose_${job.name}`, job.purpose),
                job.last_result_words,
                <Since when={job.last_ended} />,
              ])}
            />
          )}
        </Loaded>
      </Section>
    </>
  );
}

/** An account has too little if it is below its threshold, or if orders wait for its money. */
function Enough({ accounts, pending }: { accounts: Page<Account>; pending: Page<Settlement> }) {
  const low = accounts.data.filter(isLow);
  const starved = pending.data.filter(({ waiting }) => waiting?.for === "liquidity");
  return (
    <>
      {low.length > 0 && (
        <p class="trouble">
          {t("accounts_low", { names: low.map(({ bank, name, currency }) => `${bank ?? name} ${currency}`).join(", ") })}
        </p>
      )}
      {starved.length > 0 && (
        <p class="trouble">
          <Link href={to("waiting")}>{t("wait_for_money", { count: starved.length, sum: listed(sums(starved)) })}</Link>
        </p>
      )}
      {low.length + starved.length === 0 && !pending.next_cursor && (
        <p>
          <Mark tone="good" /> {t("enough_money")}
        </p>
      )}
    </>
  );
}

function Accounts({ all }: { all: Account[] }) {
  const wanted = place.value.id;
  const currencies = [...new Set(all.filter((account) => account.kind !== "wallet").map((account) => account.currency))].sort();
  return (
    <>
      {currencies.map((currency) => (
        <Currency
          key={currency}
          currency={currency}
          wanted={wanted}
          all={all.filter((account) => account.currency === currency && ["nostro", "vostro", "treasury"].includes(account.kind))}
        />
      ))}
    </>
  );
}

function Currency({ currency, all, wanted }: { currency: string; all: Account[]; wanted: string }) {
  const window = useAsked<Window>(`/api/v1/windows/next?currency=${currency}`, 60, ["rules.", "record."]);
  const end = window.data?.next_cut_off;
  const most = Math.max(...all.map((account) => Number(account.balance)), 1);
  if (!all.length) return null;
  return (
    <Section
      title={`${t("accounts_in")} ${currency}`}
      aside={end ? <span>{t("cut_off_in", { time: countdown(Date.parse(end) - now.value) })}</span> : <span>{window.data?.reason}</span>}
    >
      <table class="plain accounts">
        <thead>
          <tr>
            <th>{t("account")}</th>
            <th class="right">{t("available")}</th>
            <th class="picture">{t("beside_largest")}</th>
            <th class="right">{t("held_money")}</th>
            <th class="right">{t("limit")}</th>
          </tr>
        </thead>
        <tbody>
          {all.map((account) => (
            <tr key={account.id} class={account.id === wanted ? "chosen" : ""}>
              <td>
                <Link href={to("accounts", account.id)}>{accountName(account)}</Link>{" "}
                <small>{known(`kind_${account.kind}`, account.kind)}</small>
              </td>
              <td class="right money">{grouped(account.available ?? account.balance)}</td>
              <td class="picture">
                <Balance account={account} most={most} />
              </td>
              <td class="right money">{Number(account.held) === 0 ? "–" : grouped(account.held)}</td>
              <td class="right money">{grouped(account.floor ?? "0")}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}
