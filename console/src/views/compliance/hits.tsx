// A hit: our party and the list's entry, side by side.
import { useEffect, useState } from "preact/hooks";
import { call, changes, post, type Refusal, type Shown, tryOut } from "../../api";
import { reasonField } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Card, Opens, StateLabel } from "../../kit/page";
import { Facts, Section, Trouble } from "../../kit/parts";
import { Link, to } from "../../route";
import { may } from "../../store";
import { lang, t } from "../../text";
import { followProposal } from "../settings/record_form";
import { FreezeIt } from "./freezes";

export type Hit = Shown<"ScreeningHit">;
type Subject = { settlement?: string; account?: string | null; name?: string };

export function HitCard({ hit, subject, payment }: { hit: Hit; subject: Subject; payment?: Shown<"Screening"> }) {
  const { entry } = hit;
  const aliases = [...entry.aliases, ...entry.weak_aliases].join("; ");
  const state = hit.frozen ? "is_frozen" : hit.holds ? "hit_holds" : hit.cleared ? "hit_cleared" : "hit_passes";
  return (
    <Card
      title={t("hit_score", { score: hit.score, reason: hit.reason })}
      aside={<StateLabel tone={hit.holds ? "held" : "quiet"}>{t(state)}</StateLabel>}
    >
      <div class="two">
        <Facts
          rows={[
            [t("hit_ours"), <b>{hit.name}</b>],
            [t("birth_date"), hit.birth_date ?? "–"],
            hit.stated_birth_date && [t("stated_birth_date"), hit.stated_birth_date],
            hit.party && [t("hit_party"), hit.account ? <Link href={to("accounts", hit.account)}>{hit.party}</Link> : hit.party],
            payment?.payer && [t("hit_payer"), payment.payer],
            payment?.payee && [t("hit_payee"), payment.payee],
            payment?.purpose && [t("hit_purpose"), payment.purpose],
          ]}
        />
        <Facts
          rows={[
            [t("hit_entry", { list: hit.list }), <b>{hit.listed_name}</b>],
            [t("birth_date"), entry.born.join("; ") || "–"],
            entry.name !== hit.listed_name && [t("f_name"), entry.name],
            [t("f_reference"), entry.reference],
            aliases && [t("hit_aliases"), aliases],
            entry.note && [t("hit_note"), entry.note],
          ]}
        />
      </div>
      {hit.holds && !subject.name && may("compliance:write") && (
        <div class="actions">
          {hit.approval ? (
            <Link class="button" href={to("todo", "", { kind: "approval", topic: "namesake" })}>
              {t("waits_for_signature")}
            </Link>
          ) : (
            <Opens label={t("hit_clear")} of={hit.name}>
              {(close) => (
                <FormPanel
                  title={`${hit.name} ≠ ${entry.name}`}
                  verb={t("ask_second_person")}
                  specs={[{ ...reasonField, hint: "hit_clear_hint" }]}
                  act={({ reason }) => post("/api/v1/namesakes", { ...subject, hit: hit.id, reason }).then(followProposal)}
                  close={close}
                />
              )}
            </Opens>
          )}
          {hit.account && !hit.frozen && <FreezeIt subject={{ account: hit.account }} name={hit.name} />}
          {!hit.account && !subject.settlement && (
            <Opens label={t("hit_dismiss")} of={hit.name}>
              {(close) => (
                <FormPanel
                  title={hit.name}
                  verb={t("hit_dismiss")}
                  specs={[]}
                  act={() => call("DELETE", `/api/v1/screening-hits/${hit.id}`)}
                  close={close}
                >
                  <p>{t("hit_dismiss_note")}</p>
                </FormPanel>
              )}
            </Opens>
          )}
        </div>
      )}
    </Card>
  );
}

export function HitsOf({ subject }: { subject: Subject }) {
  const [{ found, refusal }, setAnswer] = useState<{ found?: Shown<"Screening">; refusal?: Refusal }>({});
  useEffect(() => {
    let wanted = may("operations:read");
    if (wanted)
      tryOut<Shown<"Screening">>("/api/v1/screenings", subject).then(
        (found) => wanted && setAnswer({ found }),
        (refusal: Refusal) => wanted && setAnswer({ refusal }),
      );
    return () => {
      wanted = false;
    };
  }, [subject.settlement, subject.name, changes.value, lang.value]);
  if (!found) return <Trouble refusal={refusal} />;
  if (!found.hits.length) return subject.name ? <p>{t("hits_none")}</p> : null;
  return (
    <Section title={t("hits_of_payment")}>
      {found.hits.map((hit) => (
        <HitCard key={hit.id} hit={hit} subject={subject} payment={found} />
      ))}
    </Section>
  );
}
