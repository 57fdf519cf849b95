// What "Connect a bank" asks for each kind of bank, and the request that the answers become.
import { amountField, applying, bodyOf, currencyField, type Option, type Spec, type Values } from "../../kit/fields";
import { lang, type TextId, t } from "../../text";

/** A country in which an operator has our float. */
type Market = [code: string, currency: string, mtnName?: string];
interface Kind {
  /** How we reach it. With "ledger" no message leaves. */
  over: "api" | "files" | "ledger";
  /** Only an operator has them. */
  markets?: Market[];
  /** The questions of its own. Each has the name of its setting. */
  asks: Spec[];
  secrets: (values: Values) => Secret[];
}
export type Secret =
  | "secret"
  | "ssh_key"
  | "bearer_token"
  | "token"
  | "client_secret"
  | "api_key"
  | "pin"
  | "cache_url"
  | "client_certificate"
  | "client_key"
  | `${"collection" | "disbursement"}_${"subscription_key" | "key"}`;

const isSftp = ({ url }: Values) => /^\s*sftp:/.test(String(url));
const needed = (name: string, label: TextId, more: Partial<Spec> = {}): Spec => ({ name, label, needed: true, ...more });
const clientId = needed("client_id", "ask_client_id");
const sftpLogin = [
  needed("user", "ask_user", { when: isSftp }),
  needed("host_key", "ask_host_key", { hint: "ask_host_key_hint", when: isSftp }),
];
const fileSecrets = (values: Values): Secret[] => [isSftp(values) ? "ssh_key" : "bearer_token"];
const takesFiles = (...own: Spec[]): Kind => ({
  over: "files",
  asks: [
    ...sftpLogin,
    needed("holder_name", "ask_holder_name"),
    needed("holder_town", "ask_holder_town"),
    needed("holder_country", "ask_holder_country", { kind: "code", hint: "ask_holder_country_hint" }),
    ...own,
    { name: "refuses_duplicates", label: "ask_refuses_duplicates", kind: "flag" },
  ],
  secrets: fileSecrets,
});

const kinds = {
  rest_bank: { over: "api", asks: [needed("key_id", "ask_key_id")], secrets: () => ["secret"] },
  iso20022: takesFiles(),
  swift_mt: takesFiles(needed("holder_bic", "ask_holder_bic", { kind: "code" })),
  ach_file: takesFiles(needed("layout", "ask_layout", { hint: "ask_layout_hint" })),
  statements: { over: "files", asks: sftpLogin, secrets: fileSecrets },
  on_us: { over: "ledger", asks: [], secrets: () => [] },
  pawapay: {
    over: "api",
    markets: [
      ["PAWA-BF", "XOF"],
      ["PAWA-BJ", "XOF"],
      ["PAWA-CI", "XOF"],
      ["PAWA-GH", "GHS"],
      ["PAWA-SN", "XOF"],
    ],
    asks: [],
    secrets: () => ["token"],
  },
  mtn_momo: {
    over: "api",
    markets: [
      ["MTN-CI", "XOF", "mtnivorycoast"],
      ["MTN-GH", "GHS", "mtnghana"],
    ],
    asks: [
      needed("collection_user", "ask_collection_user"),
      { name: "disbursement_user", label: "ask_disbursement_user", hint: "ask_disbursement_user_hint" },
    ],
    secrets: ({ disbursement_user }) => [
      "collection_subscription_key",
      "collection_key",
      ...(disbursement_user ? (["disbursement_subscription_key", "disbursement_key"] as const) : []),
    ],
  },
  at_money: { over: "api", markets: [["AT-GH", "GHS"]], asks: [clientId], secrets: () => ["client_secret", "pin"] },
  telecel_cash: {
    over: "api",
    markets: [["TELECEL-GH", "GHS"]],
    asks: [needed("service_provider_code", "ask_short_code"), needed("public_key", "ask_public_key")],
    secrets: () => ["api_key"],
  },
  pi_spi: {
    over: "api",
    markets: [["PISPI-WA", "XOF"]],
    asks: [
      needed("token_url", "ask_token_url"),
      clientId,
      { name: "scope_prefix", label: "ask_scope_prefix", hint: "ask_scope_prefix_hint" },
      needed("alias", "ask_alias"),
      needed("account", "ask_number"),
      { name: "keeps_payments", label: "ask_keeps_payments", kind: "flag" },
    ],
    secrets: () => ["client_secret", "api_key"],
  },
  mojaloop_sdk: {
    over: "api",
    markets: [
      ["MOJA-CI", "XOF"],
      ["MOJA-GH", "GHS"],
    ],
    asks: [
      needed("fee_max_percent", "ask_fee_max", { kind: "number" }),
      { name: "waits_for_acceptance", label: "ask_waits_for_acceptance", kind: "flag" },
    ],
    secrets: () => ["cache_url"],
  },
} satisfies Record<string, Kind>;

type Type = keyof typeof kinds;
export type Offer = "banks" | "operators" | "all";
const kindOf = ({ type }: Values): Kind | undefined => kinds[type as Type];
const marketOf = (values: Values): Market | undefined => {
  const markets = kindOf(values)?.markets;
  return markets?.length === 1 ? markets[0] : markets?.find(([code]) => code === values.market);
};
const isOperator = (values: Values) => !!kindOf(values)?.markets;
const isCalled = (values: Values) => !!kindOf(values) && kindOf(values)?.over !== "ledger";
const isPayingBank = (values: Values) => isCalled(values) && !isOperator(values) && values.type !== "statements";
const asksForAccount = (values: Values) => isCalled(values) && values.status === "active";
const opensAccount = (values: Values) => asksForAccount(values) && !!values.opens_account;
const opensAtBank = (values: Values) => opensAccount(values) && !isOperator(values);

export const secretsOf = (values: Values): Secret[] => [
  ...(kindOf(values)?.secrets(values) ?? []),
  ...(isCalled(values) && !isSftp(values) && values.shows_certificate ? (["client_certificate", "client_key"] as const) : []),
];

const when = (condition: (values: Values) => boolean, specs: Spec[]): Spec[] =>
  specs.map((spec) => ({ ...spec, when: (values) => condition(values) && (spec.when?.(values) ?? true) }));

/** `secrets` shows where to store them. */
export function questions(offer: Offer, secrets: Spec["control"]): Spec[] {
  const all = Object.entries<Kind>(kinds) as [Type, Kind][];
  const offered = all.filter(([type, { markets }]) =>
    offer === "all" ? true : offer === "operators" ? markets : !markets && type !== "on_us" && type !== "statements",
  );
  const countries = new Intl.DisplayNames(lang.value, { type: "region" });
  const choices = (...pairs: [string, TextId][]): Option[] => pairs.map(([value, words]) => [value, t(words)]);
  const ownQuestions = ([type, { asks, markets = [] }]: [Type, Kind]) =>
    when(
      (values) => values.type === type,
      [
        needed("market", "ask_market", {
          options: markets.map(([code]) => [code, countries.of(code.slice(-2)) ?? code]),
          when: () => markets.length > 1,
        }),
        ...asks,
      ],
    );
  const anySecret = new Set(all.flatMap(([type]) => secretsOf({ type, disbursement_user: "any", shows_certificate: true })));
  return [
    needed("type", "ask_kind", { options: offered.map(([type]) => [type, t(`connect_${type}`)]) }),
    ...when(
      (values) => !!kindOf(values),
      [needed("title", "ask_title"), needed("bic", "ask_bic", { kind: "code", when: (values) => !isOperator(values) })],
    ),
    ...when(isCalled, [
      needed("status", "ask_status", { options: choices(["active", "answer_live"], ["testing", "answer_test"]) }),
      needed("url", "ask_url", { hint: "ask_url_hint", when: (values) => kindOf(values)?.over === "api" }),
      needed("url", "ask_folders", { hint: "ask_folders_hint", when: (values) => kindOf(values)?.over === "files" }),
    ]),
    ...all.flatMap(ownQuestions),
    needed("not_found_final_after_ms", "ask_not_found", {
      kind: "number",
      hint: "ask_not_found_hint",
      when: (values) => kindOf(values)?.over === "api" && (values.type !== "pi_spi" || !!values.keeps_payments),
    }),
    ...when(isPayingBank, [
      needed("banks", "ask_reach", { options: choices(["all", "answer_all_banks"], ["own", "answer_own_customers"]) }),
      { name: "slice_max", label: "ask_slice_max", hint: "ask_slice_max_hint", kind: "code" },
    ]),
    { name: "opens_account", label: "ask_opens_account", kind: "flag", when: asksForAccount },
    ...when(opensAtBank, [
      needed("kind", "ask_account_use", { options: choices(["treasury", "answer_payouts"], ["nostro", "answer_between_banks"]) }),
      { ...currencyField, label: "ask_currency", hint: "ask_currency_hint" },
      needed("external_id", "ask_number", { hint: "ask_number_hint" }),
    ]),
    ...when(opensAccount, [
      { ...amountField, name: "opening_balance", label: "ask_balance", hint: "ask_balance_hint", needed: false },
      needed("reference", "ask_statement", { when: ({ opening_balance }) => /[1-9]/.test(String(opening_balance ?? "")) }),
      { name: "safeguarding", label: "ask_safeguarding", kind: "flag" },
    ]),
    ...when(isCalled, [
      { name: "has_special_network", label: "ask_special_network", kind: "flag", when: (values) => !isSftp(values) },
      ...when(
        (values) => !!values.has_special_network && !isSftp(values),
        [
          { name: "ca_file", label: "ask_ca_file", hint: "ask_ca_file_hint" },
          { name: "proxy", label: "ask_proxy", hint: "ask_proxy_hint" },
          { name: "shows_certificate", label: "ask_shows_certificate", kind: "flag" },
        ],
      ),
      { name: "secrets", label: "secrets_title", control: secrets, when: ({ elsewhere }) => !elsewhere },
      { name: "elsewhere", label: "ask_elsewhere", kind: "flag" },
      ...[...anySecret.add("ssh_key")].map((secret) =>
        needed(secret, `secret_${secret}`, {
          hint: "setting_is_secret",
          when: (values) => !!values.elsewhere && secretsOf(values).includes(secret),
        }),
      ),
    ]),
  ];
}

/** Returns a name for logs and addresses that no connector in `taken` has. */
export function nameOf({ title, type, status }: Values, taken: string[]): string {
  const words = String(title ?? "")
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .match(/[a-z0-9]+/g);
  const name = (words?.join("-").slice(0, 40) ?? String(type)) + (status === "testing" ? "-test" : "");
  let free = name;
  for (let n = 2; taken.includes(free); ++n) free = `${name}-${n}`;
  return free;
}

/** Returns nothing until the address has a host. The server tests a login only with secrets in the folder of its host. */
export function placeOf(secret: Secret, name: string, { url }: Values, prefixes: string[]): string | undefined {
  const host = /^\s*\w+:\/\/([\w.-]+)/.exec(String(url))?.[1];
  const prefix = prefixes.find((one) => !one.startsWith("env:")) ?? prefixes[0];
  if (!host || !prefix) return undefined;
  if (prefix.startsWith("env:")) return prefix + `${name}_${secret}`.toUpperCase().replaceAll("-", "_");
  return `${prefix}${host}/${name}${prefix.startsWith("vault:") ? "#" : "."}${secret}`;
}

/** Returns the body of POST /api/v1/connectors. */
export function requestOf(specs: Spec[], values: Values, name: string, prefixes: string[]) {
  const answers = bodyOf(specs, values);
  const { type, title, bic, banks, not_found_final_after_ms: seconds } = answers;
  const [operator, floatCurrency, mtnName] = marketOf(values) ?? [];
  const pick = (...names: string[]) => Object.fromEntries(names.map((one) => [one, answers[one]]));
  const own = applying(kindOf(values)?.asks ?? [], values).map((spec) => spec.name);
  const settings = {
    ...pick("url", "status", "slice_max", "ca_file", "proxy", ...own),
    ...Object.fromEntries(secretsOf(answers).map((secret) => [secret, answers[secret] ?? placeOf(secret, name, values, prefixes)])),
    banks: type === "statements" ? undefined : [banks === "all" ? "*" : (operator ?? bic)],
    paying_bank: isCalled(values) ? bic : undefined,
    target_environment: mtnName && (values.status === "testing" ? "sandbox" : mtnName),
    not_found_final_after_ms: seconds === undefined ? undefined : Number(seconds) * 1_000,
  };
  const account = {
    ...pick("external_id", "opening_balance", "reference", "safeguarding"),
    name: title,
    kind: answers.kind ?? "nostro",
    bank: operator ?? bic,
    currency: floatCurrency ?? answers.currency,
  };
  return { name, type, settings, accounts: opensAccount(values) ? [account] : undefined };
}
