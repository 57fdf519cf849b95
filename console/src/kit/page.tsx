// The parts of a page. kit.css draws them.
import { Download, type IconNode, Inbox } from "lucide";
import { type ComponentChildren, h } from "preact";
import { useState } from "preact/hooks";
import { download, type Refusal } from "../api";
import type { Listed } from "../store";
import { t } from "../text";
import { Mark, type Tone, Trouble } from "./parts";
import { filter, place } from "../route";
import { Control, type Spec } from "./fields";

export function Icon({ of }: { of: IconNode }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      {of.map(([tag, attributes]) => h(tag, attributes))}
    </svg>
  );
}

/** The children are what can be done here. `below`: something more urgent has the page's first heading. */
export function PageHead({
  title,
  note,
  below,
  children,
}: {
  title: string;
  note?: ComponentChildren;
  below?: boolean;
  children?: ComponentChildren;
}) {
  return (
    <header class="page-head">
      <div>
        {below ? <h2>{title}</h2> : <h1 tabIndex={-1}>{title}</h1>}
        {note && <p>{note}</p>}
      </div>
      <div class="actions">{children}</div>
    </header>
  );
}

export function Card({ title, aside, children }: { title: ComponentChildren; aside?: ComponentChildren; children: ComponentChildren }) {
  return (
    <section class="card">
      <header>
        <h2>{title}</h2>
        {aside}
      </header>
      {children}
    </section>
  );
}

interface FigureProps {
  label: string;
  children: ComponentChildren;
  note?: ComponentChildren;
  chosen?: boolean;
  choose?: () => void;
}
export function FigureCard({ label, children, note, chosen, choose }: FigureProps) {
  const inside = (
    <>
      <span>{label}</span>
      <b>{children}</b>
      <small>{note}</small>
    </>
  );
  return choose ? (
    <button type="button" class="card figure-card" aria-pressed={chosen} onClick={choose}>
      {inside}
    </button>
  ) : (
    <div class="card figure-card">{inside}</div>
  );
}

export function StateLabel({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return (
    <span class="state">
      <Mark tone={tone} />
      {children}
    </span>
  );
}

export function Empty({ icon = Inbox, children }: { icon?: IconNode; children: ComponentChildren }) {
  return (
    <p class="empty-state">
      <Icon of={icon} />
      {children}
    </p>
  );
}

/** A name before its code. */
export function Named({ name, code }: { name?: string | null; code?: string | null }) {
  return (
    <>
      {name || code || "–"} {name && code && <small>{code}</small>}
    </>
  );
}

/** The filters stand in the address, under the names of the API's parameters. */
export function Filters({ specs, children }: { specs: Spec[]; children?: ComponentChildren }) {
  return (
    <div class="filters">
      {specs.map((spec) => (
        <Control
          key={spec.name}
          spec={spec}
          value={place.value.filters.get(spec.name) ?? ""}
          change={(value) => filter(spec.name, String(value))}
          lazy
        />
      ))}
      {children}
    </div>
  );
}
export const filtersHere = () => Object.fromEntries(place.value.filters);

export const More = ({ of }: { of: Pick<Listed<unknown>, "more" | "next"> }) =>
  of.more ? (
    <button type="button" onClick={of.next}>
      {t("next_page")}
    </button>
  ) : null;

/** A button that saves a file, or says why there is none. */
export function Downloads({ path, children }: { path: string; children: string }) {
  const [refusal, setRefusal] = useState<Refusal>();
  return (
    <>
      <button type="button" onClick={() => download(path).then(() => setRefusal(undefined), setRefusal)}>
        <Icon of={Download} />
        {children}
      </button>
      <Trouble refusal={refusal} />
    </>
  );
}

interface OpensProps {
  label: string;
  of?: string;
  icon?: IconNode;
  look?: "primary" | "link";
  children: (close: () => void) => ComponentChildren;
}
/** A button with the panel or dialog that it opens. `of` tells the buttons of a list apart for a screen reader. */
export function Opens({ label, of, icon, look, children }: OpensProps) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class={look} aria-haspopup="dialog" aria-label={of && `${label} ${of}`} onClick={() => setOpen(true)}>
        {icon && <Icon of={icon} />}
        {label}
      </button>
      {open && children(() => setOpen(false))}
    </>
  );
}
