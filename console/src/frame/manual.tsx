// The links from the console into the manual, which the server has at /manual.
import { lang, t } from "../text";
import type { Group } from "./views";

const pageOfGroup: Record<Group, string> = {
  today: "guides/console",
  payments: "start/concepts",
  accounts: "start/concepts",
  todo: "guides/two-people",
  reconciliation: "guides/reconciliation",
  books: "guides/accounting",
  compliance: "guides/compliance",
  connections: "operate/connect-a-bank",
  developers: "operate/security",
  settings: "reference/records",
};
const pageOfView: Record<string, string> = {
  setup: "start/set-up",
  files: "guides/payroll",
  wallets: "guides/wallets",
  payouts: "guides/payouts",
  netting: "guides/netting",
  merchants: "guides/merchant-settlements",
  liquidity: "guides/treasury",
  breaks: "guides/breaks",
  doubt: "operate/runbook",
  treasury: "guides/treasury",
  cover: "guides/treasury",
  hub: "guides/hub",
  webhooks: "guides/events",
  people: "operate/passkeys",
  team: "operate/passkeys",
  fees: "guides/fees",
  limits: "guides/fees",
  fraud: "guides/fees",
  windows: "guides/banks",
  holidays: "guides/banks",
};
const inFrench =
  /\/(concepts|set-up|payroll|payouts|reconciliation|treasury|accounting|compliance|merchant-settlements|hub|breaks|connect-a-bank|passkeys|runbook)$/;

/** `page` is a path in the folder docs, without its ending. */
function addressOf(page: string): string {
  const french = lang.value === "fr" && inFrench.exec(page);
  return `/manual/${french ? `fr/${french[1]}` : page}.html`;
}

/** Returns the address of a section that the server names as "docs/operate/runbook.md#disk". */
export const addressOfSection = (section: string): string => section.replace(/^docs/, "/manual").replace(".md", ".html");

export function ManualLink({ view }: { view?: { name: string; group: Group } }) {
  return (
    <a class="long" href={view ? addressOf(pageOfView[view.name] ?? pageOfGroup[view.group]) : "/manual/"} target="_blank" rel="noopener">
      {t("manual")}
    </a>
  );
}
