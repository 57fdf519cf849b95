// People know a bank by its name, not by that of our connector to it.
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Account, Connector, Page } from "./api";
import { banks, may, ofTheHouse, useAsked } from "./store";
import { t } from "./text";

const names = signal(new Map<string, string>());
const withNostro = signal<string[]>([]);
/** An operator's code has a hyphen, and a BIC has none. */
export const isOperator = (code: string | null): code is string => code?.includes("-") ?? false;

/** Once for the whole page. A bank has the name of its profile or of its vostro, an operator that of our float there. */
export function useBankNames(): void {
  const path = (kind: string) => (ofTheHouse() && may("accounts:read") ? `/api/v1/accounts?kind=${kind}&limit=200` : null);
  const nostros = useAsked<Page<Account>>(path("nostro"), 0).data?.data;
  const vostros = useAsked<Page<Account>>(path("vostro"), 0).data?.data;
  const profiles = useAsked<Page<{ bic: string; name: string }>>(ofTheHouse() && may("settings:read") ? "/api/v1/banks" : null, 0).data;
  useEffect(() => {
    const accounts = [...(nostros?.filter(({ bank }) => isOperator(bank)) ?? []), ...(vostros ?? [])];
    const all = [...accounts.map(({ bank, name }) => ({ bic: bank ?? "", name })), ...(profiles?.data ?? [])];
    names.value = new Map(all.filter(({ name }) => name).map(({ bic, name }) => [bic, name]));
    withNostro.value = [...new Set(nostros?.map(({ bank }) => bank ?? ""))];
  }, [nostros, vostros, profiles]);
}

export const bankName = (code: string): string => names.value.get(code) ?? code;

/** "Banque de Dakar (dakar)". A connector for all other banks is named by those of them that have our money. */
export function bankTitle(connector: Connector): string {
  const isItsOwn = (code: string) =>
    connector.banks.length
      ? connector.banks.includes(code)
      : !isOperator(code) && !banks.value?.some((other) => other.banks.includes(code));
  const used =
    connector.state === "not_paying" && connector.unpaid_banks.length ? connector.unpaid_banks : withNostro.value.filter(isItsOwn);
  const all = (used.length ? used : connector.banks).map(bankName);
  return all.length ? `${all.slice(0, 2).join(", ")}${all.length > 2 ? ` +${all.length - 2}` : ""} (${connector.name})` : connector.name;
}

export const connectorState = ({ state, last_answer_at }: Connector): string =>
  t(state === "working" && !last_answer_at ? "now_unreached" : `now_${state}`);
