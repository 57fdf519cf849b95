// The next holidays of each calendar. One that is announced is added with its date.
import { type Page, post, type Shown } from "../../api";
import { fullDay } from "../../format";
import { bodyOf, type Spec } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Card, Opens, PageHead, StateLabel } from "../../kit/page";
import { Trouble } from "../../kit/parts";
import { may, useAsked } from "../../store";
import { lang, t } from "../../text";
import { frenchHolidays } from "../../texts/holidays";
import { useRecords } from "./kinds";
import { followProposal, RecordForm } from "./record_form";
import { AddRecord, Proposed, Replaces } from "./records";

const nameOf = (name: string): string => (lang.value === "fr" && Object.hasOwn(frenchHolidays, name) && frenchHolidays[name]) || name;

const holiday: Spec[] = [
  { name: "name", label: "f_name", needed: true },
  { name: "date", label: "f_date", kind: "date", needed: true },
];

export function Holidays() {
  const { data, refusal } = useAsked<Page<Shown<"Calendar">>>("/api/v1/calendars", 60, ["rules.", "record."]);
  const records = useRecords("calendar").data?.data;
  const verbs = (name: string) => (
    <div class="verbs">
      <Opens label={t("add_holiday")} of={name} look="link">
        {(close) => (
          <FormPanel
            title={`${t("add_holiday")} · ${name}`}
            verb={t("save")}
            specs={holiday}
            close={close}
            act={(values) => post(`/api/v1/calendars/${encodeURIComponent(name)}/holidays`, bodyOf(holiday, values)).then(followProposal)}
          >
            <Replaces id={`calendar:${name}`} />
          </FormPanel>
        )}
      </Opens>
      <Opens label={t("edit")} of={name} look="link">
        {(close) => <RecordForm kind="calendar" record={records?.find((one) => one.name === name)} close={close} />}
      </Opens>
    </div>
  );
  return (
    <>
      <PageHead title={t("view_holidays")} note={t("about_holidays")}>
        <AddRecord kind="calendar" />
      </PageHead>
      <Trouble refusal={refusal} />
      <Proposed kinds={["calendar"]} />
      <div class="cards">
        {data?.data.map(({ name, next }) => (
          <Card key={name} title={nameOf(name)} aside={records && may("settings:write") && verbs(name)}>
            <ul class="lines">
              {next
                .filter(({ date }) => Date.parse(date) > Date.now() - 86_400_000)
                .slice(0, 8)
                .map((day) => (
                  <li key={day.date + day.name}>
                    <div>{nameOf(day.name)}</div>
                    {day.provisional && <StateLabel tone="wait">{t("provisional")}</StateLabel>}
                    <small>{fullDay(day.date)}</small>
                  </li>
                ))}
            </ul>
          </Card>
        ))}
      </div>
    </>
  );
}
