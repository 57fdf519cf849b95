// All views, by their names in addresses: where each stands in the menu, who sees it, and its key.
import { ArrowLeftRight, BookOpen, Cable, Code, House, Inbox, Scale, Settings, ShieldCheck, Wallet } from "lucide";
import type { FunctionComponent } from "preact";
import { place } from "../route";
import { inTeam, may, ofTheHouse } from "../store";
import { Accounts } from "../views/accounts/accounts";
import { Liquidity } from "../views/accounts/liquidity";
import { Activity } from "../views/activity/activity";
import { Banks } from "../views/banks";
import { Books } from "../views/books";
import { Breaks } from "../views/breaks";
import { Customers } from "../views/compliance/customers";
import { Freezes } from "../views/compliance/freezes";
import { Screening } from "../views/compliance/lists";
import { Connectors } from "../views/connectors/connectors";
import { Audit } from "../views/developers/audit";
import { ApiKeys } from "../views/developers/keys";
import { Webhooks } from "../views/developers/webhooks";
import { Doubt } from "../views/doubt";
import { Failed } from "../views/failed";
import { Files } from "../views/files";
import { Find } from "../views/find";
import { Accounting } from "../views/house/accounting";
import { Closing } from "../views/house/closing";
import { Cover } from "../views/house/cover";
import { Entries } from "../views/house/entries";
import { Treasury } from "../views/house/treasury";
import { Hub } from "../views/hub";
import { Merchants } from "../views/merchants/merchants";
import { Netting } from "../views/netting/netting";
import { Payouts } from "../views/payouts/payouts";
import { Holidays } from "../views/settings/holidays";
import { Passkeys } from "../views/settings/passkeys";
import { settingsPage } from "../views/settings/records";
import { Team } from "../views/settings/team";
import { Setup } from "../views/setup/setup";
import { Shift } from "../views/shift";
import { Signatures } from "../views/signatures";
import { Statements } from "../views/statements/statements";
import { Today } from "../views/today/today";
import { ToDo } from "../views/today/todo";
import { Waiting } from "../views/waiting";
import { Wallets } from "../views/wallets";

export const groups = {
  today: House,
  payments: ArrowLeftRight,
  accounts: Wallet,
  todo: Inbox,
  reconciliation: Scale,
  books: BookOpen,
  compliance: ShieldCheck,
  connections: Cable,
  developers: Code,
  settings: Settings,
};
export type Group = keyof typeof groups;

interface View {
  group: Group;
  show: FunctionComponent;
  scope: string;
  key?: string;
  /** A merchant's menu does not have it. */
  house?: boolean;
  /** Who has it without the scope. */
  also?: () => boolean;
}
const operations = "operations:read";
const setting = (show: FunctionComponent): View => ({ group: "settings", show, scope: "settings:read" });

const views = {
  today: { group: "today", show: Today, scope: "", key: "t" },
  shift: { group: "today", show: Shift, scope: operations, key: "0" },
  setup: { group: "today", show: Setup, scope: "settings:write", house: true },
  activity: { group: "payments", show: Activity, scope: "transfers:read", also: () => may("settlements:read"), key: "l" },
  files: { group: "payments", show: Files, scope: "transfers:read", key: "f" },
  payouts: { group: "payments", show: Payouts, scope: "transfers:read", key: "p", house: true },
  waiting: { group: "payments", show: Waiting, scope: operations, key: "3" },
  netting: { group: "payments", show: Netting, scope: operations },
  find: { group: "payments", show: Find, scope: operations, key: "5" },
  accounts: { group: "accounts", show: Accounts, scope: "accounts:read", key: "b" },
  merchants: { group: "accounts", show: Merchants, scope: "settings:read", also: () => !ofTheHouse() && may("accounts:read") },
  liquidity: { group: "accounts", show: Liquidity, scope: "accounts:read", key: "q", house: true },
  books: { group: "accounts", show: Books, scope: operations, key: "9" },
  todo: { group: "todo", show: ToDo, scope: "", key: "i" },
  signatures: { group: "todo", show: Signatures, scope: operations, key: "6", also: inTeam },
  doubt: { group: "todo", show: Doubt, scope: operations, key: "2" },
  failed: { group: "todo", show: Failed, scope: "settlements:read", key: "7", house: true },
  statements: { group: "reconciliation", show: Statements, scope: operations, key: "s" },
  breaks: { group: "reconciliation", show: Breaks, scope: operations, key: "8" },
  treasury: { group: "books", show: Treasury, scope: operations },
  cover: { group: "books", show: Cover, scope: operations },
  closing: { group: "books", show: Closing, scope: operations },
  accounting: { group: "books", show: Accounting, scope: operations },
  entries: { group: "books", show: Entries, scope: operations },
  screening: { group: "compliance", show: Screening, scope: operations },
  freezes: { group: "compliance", show: Freezes, scope: operations },
  customers: { group: "compliance", show: Customers, scope: operations },
  banks: { group: "connections", show: Banks, scope: operations, key: "1" },
  connectors: { group: "connections", show: Connectors, scope: operations, key: "c" },
  wallets: { group: "connections", show: Wallets, scope: operations, key: "w" },
  hub: { group: "connections", show: Hub, scope: operations, key: "h" },
  keys: { group: "developers", show: ApiKeys, scope: "clients:write", also: () => !ofTheHouse() },
  webhooks: { group: "developers", show: Webhooks, scope: "events:read" },
  audit: { group: "developers", show: Audit, scope: "events:read", house: true },
  participants: setting(settingsPage("participants", ["participant"])),
  people: setting(settingsPage("people", ["client"], Passkeys)),
  fees: setting(settingsPage("fees", ["fee_schedule", "fee_tax", "connector_price"])),
  limits: setting(settingsPage("limits", ["wallet_limits", "bulk_limits", "rate_limit"])),
  fraud: setting(settingsPage("fraud", ["risk_rule"])),
  routing: setting(settingsPage("routing", ["routing"])),
  windows: setting(settingsPage("windows", ["window"])),
  team: { group: "settings", show: Team, scope: "none", also: () => !ofTheHouse() },
  holidays: setting(Holidays),
} satisfies Record<string, View>;

const all = Object.entries<View>(views).map(([name, view]) => ({ ...view, name: name as keyof typeof views }));
const allowed = ({ scope, also }: View): boolean => !scope || may(scope) || !!also?.();

export const myViews = () => all.filter((view) => allowed(view) && (!view.house || ofTheHouse()));
/** An address opens a view also if the menu does not have it. */
export const viewHere = () => all.find((view) => view.name === place.value.view && allowed(view));
