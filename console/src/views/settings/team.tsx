// A participant's own page: its clients, its daily sum, and the payments that wait for its second person.
import { Plus } from "lucide";
import { call, type Page, type Shown, session } from "../../api";
import { listed } from "../../format";
import { amountField, bodyOf, currencyField, optionsOf, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Grid } from "../../kit/grid";
import { Card, Named, Opens, PageHead } from "../../kit/page";
import { Trouble, When } from "../../kit/parts";
import { may, useAsked } from "../../store";
import { known, t } from "../../text";
import { recordPath } from "../proposal";
import { Decide, InWords } from "../signing";
import { RemoveClient } from "./departure";
import { useRecords } from "./kinds";
import { Passkeys } from "./passkeys";
import { followProposal } from "./record_form";
import { Proposed } from "./records";

function WaitingPayments() {
  const { data, refusal, again } = useAsked<Page<Shown<"OwnApproval">>>("/api/v1/approvals?limit=200", 10, ["settlement.", "action."]);
  if (!data?.data.length) return <Trouble refusal={refusal} />;
  return (
    <Card title={t("team_payments")}>
      {data.data.map((one) => (
        <article key={one.digest} class="letter" aria-label={listed([one])}>
          <p class="sum">
            <b>{listed([one])}</b>
          </p>
          <InWords words={one.words} />
          <p>
            {t("asked_for_by")} {one.requested_by}, <When when={one.requested_at} />
          </p>
          <Decide
            id={one.id}
            title={listed([one])}
            path={`/api/v1/approvals/${one.id}`}
            digest={one.digest}
            requester={one.requested_by}
            sum={one}
            done={again}
          />
        </article>
      ))}
    </Card>
  );
}

function NewMember({ participant, close }: { participant: string; close: () => void }) {
  const specs: Spec[] = [
    { name: "id", label: "f_id", hint: "f_id_hint", needed: true },
    { name: "name", label: "f_name", needed: true },
    { name: "role", label: "f_role", needed: true, options: optionsOf("role", ["viewer", "operator", "approver", "admin"]) },
    { name: "person", label: "f_person", kind: "flag" },
  ];
  return (
    <FormPanel
      title={t("record_client")}
      verb={t("save")}
      specs={specs}
      start={{ role: "operator", person: true }}
      close={close}
      act={async (values) => {
        const { id, ...value } = bodyOf(specs, values);
        followProposal(
          await call("PUT", recordPath("client", `${String(id)}@${participant}`), { value: { ...value, participant }, based_on: 0 }),
        );
      }}
    />
  );
}

function Members({ participant }: { participant: string }) {
  const { data, refusal } = useRecords("client");
  const changes = may("clients:write");
  const remove = (name: string) => (
    <Opens label={t("remove")} of={name} look="link">
      {(close) => <RemoveClient name={name} close={close} />}
    </Opens>
  );
  const add = (
    <Opens label={t("add")} of={t("record_client")} icon={Plus} look="primary">
      {(close) => <NewMember participant={participant} close={close} />}
    </Opens>
  );
  return (
    <Card title={t("team_members")} aside={changes && add}>
      <Trouble refusal={refusal} />
      <Grid
        label={t("team_members")}
        heads={[t("f_name"), t("f_role"), t("f_person"), ""]}
        rows={(data?.data ?? []).map(({ name, value }) => [
          name,
          <b>
            <Named name={value?.name as string} code={name} />
          </b>,
          known(`role_${String(value?.role)}`, ""),
          t(value?.person ? "yes" : "no"),
          changes && remove(name),
        ])}
      />
    </Card>
  );
}

function DailySum({ participant }: { participant: string }) {
  const { data } = useRecords("second_person");
  const sums = (data?.data[0]?.value?.daily_max ?? {}) as Record<string, string>;
  const all = Object.entries(sums).map(([currency, amount]) => ({ currency, amount }));
  const specs: Spec[] = [currencyField, { ...amountField, needed: false, hint: "team_sum_hint" }];
  const path = recordPath("second_person", participant);
  const save = ({ currency, amount }: Record<string, unknown>) => {
    const daily_max = { ...sums, [String(currency)]: amount };
    return Object.values(daily_max).some(Boolean) ? call("PUT", path, { value: { daily_max } }) : call("DELETE", path);
  };
  const edit = (
    <Opens label={t("edit")} of={t("record_second_person")}>
      {(close) => (
        <FormPanel
          title={t("record_second_person")}
          verb={t("save")}
          specs={specs}
          start={all[0]}
          close={close}
          act={(values) => save(bodyOf(specs, values)).then(followProposal)}
        >
          <p class="hint">{t("team_counts_as_one")}</p>
        </FormPanel>
      )}
    </Opens>
  );
  return (
    <Card title={t("record_second_person")} aside={may("clients:write") && edit}>
      {data && <p>{all.length ? t("team_sum", { sums: listed(all) }) : t("team_sum_none")}</p>}
    </Card>
  );
}

export function Team() {
  const participant = session.value?.participant ?? "";
  return (
    <>
      <PageHead title={t("view_team")} note={t("about_team")} />
      <WaitingPayments />
      <Proposed kinds={["client", "key", "invitation", "second_person"]} />
      <Passkeys />
      <Members participant={participant} />
      <DailySum participant={participant} />
    </>
  );
}
