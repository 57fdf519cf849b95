// The button of each step of the checklist, and the small forms that no other page has.
import type { ComponentChildren } from "preact";
import { type Account, call, get, type Page, post, type Shown } from "../../api";
import { amountField, bodyOf, type Spec, type Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Opens } from "../../kit/page";
import { go, Link, to } from "../../route";
import { may } from "../../store";
import { t } from "../../text";
import { OpenAccount } from "../accounts/changes";
import { LoadList } from "../compliance/lists";
import { Connect } from "../connectors/connect";
import { useOwnAccounts } from "../house/own_accounts";
import { SettleNow } from "../merchants/merchants";
import { recordPath } from "../proposal";

export type Step = Shown<"Setup">["steps"][number];
interface FormProps {
  subject: string;
  close: () => void;
}

function MarkAccount({ close }: FormProps) {
  const specs: Spec[] = [{ name: "account", label: "setup_which_account", needed: true, options: useOwnAccounts().options }];
  const mark = async ({ account }: Values) => {
    const { data } = await get<Page<Shown<"Record">>>("/api/v1/records/own_account");
    const before = data.find(({ name }) => name === account)?.value;
    return call("PUT", recordPath("own_account", String(account)), { value: { ...before, safeguarding: true } });
  };
  return <FormPanel title={t("setup_do_mark_account")} verb={t("connector_propose")} specs={specs} act={mark} close={close} />;
}

function GiveNumber({ subject, close }: FormProps) {
  const specs: Spec[] = [{ name: "external_id", label: "ask_number", hint: "ask_number_hint", needed: true }];
  const save = (values: Values) => call("PATCH", `/api/v1/accounts/${subject}`, bodyOf(specs, values));
  return <FormPanel title={t("setup_do_give_number")} verb={t("save")} specs={specs} act={save} close={close} />;
}

function Collect({ subject: account, close }: FormProps) {
  const specs: Spec[] = [{ name: "payer_msisdn", label: "f_payer_msisdn", hint: "f_msisdn_hint", needed: true }, amountField];
  const collect = async (values: Values, once: Record<string, string>) => {
    const { currency } = await get<Account>(`/api/v1/accounts/${account}`);
    const order = { type: "collect", account, currency, ...bodyOf(specs, values) };
    go(to("activity", (await post<{ id: string }>("/api/v1/payments/initiate", order, once)).id));
  };
  return (
    <FormPanel
      keyed="first collection"
      title={t("setup_do_collect")}
      verb={t("setup_do_collect")}
      specs={specs}
      act={collect}
      close={close}
    >
      <p>{t("setup_collect_effect")}</p>
    </FormPanel>
  );
}

export function StepButton({ step: { name, action, subject }, isNext }: { step: Step; isNext: boolean }) {
  if (!action || (["invite", "add_merchant"].includes(action) && !may("clients:write"))) return null;
  const ofOperator = name === "operator";
  const label = t(action !== "connect" ? `setup_do_${action}` : ofOperator ? "connect_operator" : "connect_bank");
  const about = subject ?? "";
  const link = (href: string) => (
    <Link class={isNext ? "button primary" : "button"} href={href}>
      {label}
    </Link>
  );
  const opens = (form: (close: () => void) => ComponentChildren) => (
    <Opens key={action} label={label} look={isNext ? "primary" : undefined}>
      {form}
    </Opens>
  );
  switch (action) {
    case "invite":
      return link(`${to("people")}?invite`);
    case "add_merchant":
      return link(`${to("merchants")}?add`);
    case "approve":
      return link(to("signatures", about));
    case "record_deposit":
      return link(to("accounts", about));
    case "show_merchant":
      return link(to("merchants", about));
    case "show_payout":
      return link(to("activity", about));
    case "read_manual":
      return (
        <a class="button" href="/manual/operate/standby.html" target="_blank" rel="noopener">
          {label}
        </a>
      );
    case "connect":
      return opens((close) => <Connect offer={ofOperator ? "operators" : "banks"} close={close} />);
    case "open_account":
      return opens((close) => <OpenAccount kind={ofOperator ? "nostro" : "treasury"} close={close} />);
    case "load_list":
      return opens((close) => <LoadList close={close} />);
    case "give_number":
      return opens((close) => <GiveNumber subject={about} close={close} />);
    case "mark_account":
      return opens((close) => <MarkAccount subject={about} close={close} />);
    case "collect":
      return opens((close) => <Collect subject={about} close={close} />);
    case "settle":
      return opens((close) => <SettleNow merchant={about} title={label} close={close} />);
  }
}
