// Does the bank keep what its connector declares?
import { useState } from "preact/hooks";
import { type Certification, type Connector, post } from "../../api";
import { at } from "../../format";
import { Dialog, Facts, Field, Mark, Section, Trouble } from "../../kit/parts";
import { may, useAsked } from "../../store";
import { known, t } from "../../text";
import { callInWords } from "./exchanges";
import { Grid } from "../../kit/grid";

function Report({ report }: { report: Certification }) {
  const tones = { passed: "good", failed: "act", skipped: "quiet" } as const;
  return (
    <>
      <p>
        <Mark tone={report.passed ? "good" : "act"} />{" "}
        <b>{t(report.passed ? "certification_passed" : "certification_failed", { address: report.address, at: at(report.at) })}</b>
      </p>
      <Grid
        label={t("certification")}
        heads={[t("case_head"), t("case_sent"), t("case_believed"), t("case_true")]}
        rows={report.cases.map((one) => [
          one.name,
          <>
            <Mark tone={tones[one.result]} /> {t(`case_${one.name}`)}
          </>,
          one.sent.map(({ call, outcome, times }) => callInWords(call, outcome) + (times > 1 ? ` × ${times}` : "")).join(" · ") ||
            t("case_skipped"),
          one.believed ? t(`believed_${one.believed}`) : "–",
          <>
            {one.executions === undefined ? "–" : t("paid_times", { count: one.executions })}{" "}
            {one.finding && <span class="act">{t(`finding_${one.finding}`)}</span>}
          </>,
        ])}
      />
      <Facts
        rows={report.capabilities.map(({ name, holds }) => [
          known(`capability_${name}`, name),
          t(holds === null ? "case_skipped" : holds ? "capability_holds" : "capability_fails"),
        ])}
      />
      {report.truth === "answers" && <p class="hint">{t("certification_by_answers")}</p>}
    </>
  );
}

export function CertificationOf({ connector, path }: { connector: Connector; path: string }) {
  const last = useAsked<Certification>(`${path}/certification`, 0, ["connector.certification"]);
  const [asking, setAsking] = useState(false);
  const [payee, setPayee] = useState("");
  const possible = may("operations:write") && (connector.status === "testing" || connector.source === "sandbox");
  const certify = async () => {
    await post(`${path}/certification`, { payee: payee.trim() || undefined });
    last.again();
  };
  return (
    <Section
      title={t("certification")}
      aside={
        possible && (
          <button type="button" onClick={() => setAsking(true)}>
            {t("certify")}…
          </button>
        )
      }
    >
      {last.data ? (
        <Report report={last.data} />
      ) : last.refusal?.status === 404 ? (
        <p class="hint">{t("certification_none")}</p>
      ) : (
        <Trouble refusal={last.refusal} />
      )}
      {asking && (
        <Dialog
          title={t("certification")}
          effects={[t("certify_effect", { address: String(connector.settings.url) })]}
          verb={t("certify")}
          act={certify}
          close={() => setAsking(false)}
        >
          <Field label={t("certify_payee")} value={payee} change={setPayee} />
        </Dialog>
      )}
    </Section>
  );
}
