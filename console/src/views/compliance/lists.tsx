// Which sanctions lists are in force, what has changed in them, and which wallets they hold.
import { useState } from "preact/hooks";
import { post, type Shown } from "../../api";
import { count, fullDay } from "../../format";
import type { Spec, Values } from "../../kit/fields";
import { FormPanel } from "../../kit/form";
import { Card, Empty, Filters, filtersHere, More, Opens, PageHead } from "../../kit/page";
import { Facts, Section, Trouble, When } from "../../kit/parts";
import { Link, to } from "../../route";
import { may, useList } from "../../store";
import { t } from "../../text";
import { type Hit, HitCard, HitsOf } from "./hits";

type List = Shown<"ScreeningList">;
const filesIn = (values: Values) => (values.files ?? []) as File[];

function ChooseFiles({ values, change }: { values: Values; change: (values: Values) => void }) {
  return (
    <label class="field drop">
      <span>{t("list_files")}</span>
      <input type="file" multiple onChange={({ currentTarget }) => change({ ...values, files: [...(currentTarget.files ?? [])] })} />
      <b class="button" aria-hidden="true">
        {t("choose_file")}
      </b>
      <small>
        {filesIn(values)
          .map(({ name }) => name)
          .join(", ")}
      </small>
    </label>
  );
}

const upload: Spec[] = [
  { name: "name", label: "list_name", hint: "list_name_hint", needed: true },
  { name: "files", label: "list_files", needed: true, control: ChooseFiles },
];

function load(values: Values): Promise<List> {
  const form = new FormData();
  for (const file of filesIn(values)) form.append("file", file);
  return post<List>(`/api/v1/screening-lists/${encodeURIComponent(String(values.name).trim().toLowerCase())}`, form);
}

export const LoadList = ({ done, close }: { done?: (list: List) => void; close: () => void }) => (
  <FormPanel title={t("list_load")} verb={t("list_load")} specs={upload} act={(values) => load(values).then(done)} close={close} />
);

function ListCard({ list: { name, current, proposed } }: { list: List }) {
  return (
    <Card title={name} aside={proposed && <Link href={to("signatures", `screening_list:${name}`)}>{t("change_waits_here")}</Link>}>
      {current ? (
        <>
          <Facts
            rows={[
              current.date && [t("list_date"), fullDay(current.date)],
              [t("list_entries"), count(current.entries)],
              [
                t("list_loaded"),
                <>
                  <When when={current.at} /> · {current.loaded_by}
                </>,
              ],
            ]}
          />
          {(["added", "changed", "removed"] as const)
            .filter((part) => current[part].count)
            .map((part) => (
              <details key={part}>
                <summary>
                  {t(`list_${part}`)} ({count(current[part].count)})
                </summary>
                <p>
                  {current[part].first.join("; ")}
                  {current[part].count > current[part].first.length && " …"}
                </p>
              </details>
            ))}
        </>
      ) : (
        <p>{t("list_not_in_force")}</p>
      )}
    </Card>
  );
}

export function Screening() {
  const lists = useList<List>("/api/v1/screening-lists", 60, ["record."]);
  const hits = useList<Hit>("/api/v1/screening-hits", 60, ["record.", "screening."]);
  const [loaded, setLoaded] = useState<List>();
  const { name } = filtersHere();
  return (
    <>
      <PageHead title={t("view_screening")} note={t("lists_note")}>
        {may("compliance:write") && (
          <Opens label={t("list_load")} look="primary">
            {(close) => <LoadList done={setLoaded} close={close} />}
          </Opens>
        )}
      </PageHead>
      <Trouble refusal={lists.refusal ?? hits.refusal} />
      {loaded?.warnings.map(({ message }) => (
        <p key={message} class="trouble" role="status">
          {message}
        </p>
      ))}
      {lists.loaded && !lists.rows.length && <Empty>{t("lists_none")}</Empty>}
      <div class="cards">
        {lists.rows.map((list) => (
          <ListCard key={list.name} list={list} />
        ))}
      </div>
      <More of={lists} />
      <Filters specs={[{ name: "name", label: "hits_try" }]} />
      {name && <HitsOf subject={{ name }} />}
      <Section title={t("hits_of_wallets")}>
        {hits.loaded && !hits.refusal && !hits.rows.length && <Empty>{t("hits_none")}</Empty>}
        {hits.rows.map((hit) => (
          <HitCard key={hit.id + hit.account} hit={hit} subject={hit.account ? { account: hit.account } : {}} />
        ))}
        <More of={hits} />
      </Section>
    </>
  );
}
