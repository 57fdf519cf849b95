// A list of which only the visible rows are drawn: 100,000 of them scroll like ten. It works by keyboard: arrows
// or j and k move, Enter opens, Space selects.
import { signal, type Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { go } from "../route";
import { count } from "../format";
import type { Listed } from "../store";
import { t } from "../text";

export interface Column<T> {
  head: string;
  /** Of the column, as CSS: "7rem", "1fr". */
  width: string;
  right?: boolean;
  /** Where it stands on a phone, which shows a row in lines: a b / c d / e. Left out: nowhere. */
  phone?: "a" | "b" | "c" | "d" | "e";
  cell: (row: T) => ComponentChildren;
}
interface Props<T> {
  label: string;
  columns: Column<T>[];
  list: Listed<T>;
  id: (row: T) => string;
  href?: (row: T) => string;
  /** In place of an address. */
  open?: (row: T) => void;
  /** The rows that are selected, by id. */
  selected?: Signal<Map<string, T>>;
  empty: ComponentChildren;
}

const narrow = matchMedia("(max-width: 860px)");
const phone = signal(narrow.matches);
narrow.addEventListener("change", () => (phone.value = narrow.matches));
const printing = signal(false);
addEventListener("beforeprint", () => (printing.value = true));
addEventListener("afterprint", () => (printing.value = false));

/** As many are printed. A list for an office has its own way: the export. */
const printed_max = 2_000;
let tables = 0;

/** A long text makes its row higher. A row that was never drawn counts with the least height. */
function useRowHeights(least: number) {
  const measured = useMemo(() => new Map<number, number>(), [least]);
  return {
    measured,
    topOf(index: number): number {
      let top = index * least;
      for (const [row, height] of measured) if (row < index) top += height - least;
      return top;
    },
    rowAt(offset: number): number {
      let index = 0;
      for (let top = 0; top < offset; ++index) top += measured.get(index) ?? least;
      return index;
    },
  };
}

export function Table<T>({ label, columns, list, id, href, open = href && ((row) => go(href(row))), selected, empty }: Props<T>) {
  const { rows } = list;
  const name = useRef(`table${++tables}`).current;
  const grid = useRef<HTMLDivElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const [active, setActive] = useState(0);
  const [seen, setSeen] = useState({ first: 0, last: 40 });
  const height = phone.value ? 58 : 40;
  const { measured, topOf, rowAt } = useRowHeights(height);
  /** The keyboard has moved to a row that is not in view yet. */
  const following = useRef(false);

  const look = () => {
    if (!body.current) return;
    for (const row of body.current.children)
      measured.set(Number(row.ariaRowIndex) - 2, Math.max(height, row.getBoundingClientRect().height));
    const first = Math.max(0, rowAt(-body.current.getBoundingClientRect().top) - 10);
    const last = first + Math.ceil(innerHeight / height) + 20;
    setSeen((before) => (before.first === first && before.last === last ? before : { first, last }));
  };
  useLayoutEffect(look, [rows.length, height]);
  useEffect(() => {
    addEventListener("scroll", look, { passive: true });
    addEventListener("resize", look);
    return () => {
      removeEventListener("scroll", look);
      removeEventListener("resize", look);
    };
  }, [height]);
  useEffect(() => {
    if (list.more && seen.last >= rows.length) list.next();
  }, [seen.last, rows, list.more]);

  const current = Math.min(active, rows.length - 1);
  const show = (index: number) => {
    const next = Math.max(0, Math.min(rows.length - 1, index));
    setActive(next);
    following.current = next !== current;
    bringIntoView(next);
  };
  const bringIntoView = (index: number) => {
    const drawn = document.getElementById(`${name}-${index}`);
    if (drawn) {
      following.current = false;
      drawn.scrollIntoView({ block: "nearest" });
    } else scrollBy(0, (body.current?.getBoundingClientRect().top ?? 0) + topOf(index));
  };
  useLayoutEffect(() => {
    if (following.current) bringIntoView(current);
  }, [seen]);
  const toggle = (row: T) => {
    if (!selected) return;
    const next = new Map(selected.value);
    if (!next.delete(id(row))) next.set(id(row), row);
    selected.value = next;
  };
  const press = (event: KeyboardEvent) => {
    const row = rows[current];
    if (!row || event.ctrlKey || event.metaKey || event.altKey) return;
    const page = Math.floor(innerHeight / height) - 6;
    const moves: Record<string, number> = {
      ArrowDown: current + 1,
      j: current + 1,
      ArrowUp: current - 1,
      k: current - 1,
      PageDown: current + page,
      PageUp: current - page,
      Home: 0,
      End: rows.length - 1,
    };
    const next = moves[event.key];
    if (next !== undefined) show(next);
    else if (event.key === "Enter" && open) open(row);
    else if (event.key === " " && selected) toggle(row);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  if (list.loaded && rows.length === 0 && !list.more) return <div class="empty">{empty}</div>;
  const from = printing.value ? 0 : Math.min(seen.first, rows.length);
  const until = Math.min(printing.value ? printed_max : seen.last, rows.length);
  const below = printing.value ? 0 : topOf(rows.length) - topOf(until);
  const widths = (selected ? "1.75rem " : "") + columns.map((column) => column.width).join(" ");
  const everything = selected && rows.length > 0 && rows.slice(0, 1_000).every((row) => selected.value.has(id(row)));
  return (
    <div
      ref={grid}
      class="table"
      role="grid"
      aria-label={label}
      aria-rowcount={list.more ? -1 : rows.length + 1}
      aria-multiselectable={selected ? true : undefined}
      tabIndex={0}
      onKeyDown={press}
      aria-activedescendant={rows.length ? `${name}-${current}` : undefined}
      style={{ "--columns": widths }}
    >
      <div class="head" role="row" aria-rowindex={1}>
        {selected && (
          <span role="columnheader">
            <input
              type="checkbox"
              checked={everything}
              aria-label={t("select_all", { count: Math.min(rows.length, 1_000) })}
              onChange={() => (selected.value = everything ? new Map() : new Map(rows.slice(0, 1_000).map((row) => [id(row), row])))}
            />
          </span>
        )}
        {columns.map((column) => (
          <span role="columnheader" class={column.right ? "right" : ""} key={column.head}>
            {column.head}
          </span>
        ))}
      </div>
      <div ref={body} role="rowgroup" class="rows" style={{ padding: `${topOf(from)}px 0 ${below}px` }}>
        {rows.slice(from, until).map((row, at) => {
          const index = from + at;
          const chosen = selected?.value.has(id(row));
          return (
            <div
              key={id(row)}
              id={`${name}-${index}`}
              role="row"
              aria-rowindex={index + 2}
              aria-selected={selected ? !!chosen : undefined}
              class={`row${index === current ? " active" : ""}${chosen ? " chosen" : ""}${open ? " opens" : ""}`}
              onClick={(event) => {
                if ((event.target as HTMLElement).closest("a, button, input") || getSelection()?.toString()) return;
                setActive(index);
                open?.(row);
              }}
            >
              {selected && (
                <span role="gridcell" class="pick">
                  <input type="checkbox" tabIndex={-1} checked={chosen} onChange={() => toggle(row)} aria-label={t("select_row")} />
                </span>
              )}
              {columns.map((column) => (
                <span
                  role="gridcell"
                  key={column.head}
                  class={`${column.right ? "right" : ""} ${column.phone ? `on-${column.phone}` : "off-phone"}`}
                >
                  {column.cell(row)}
                </span>
              ))}
            </div>
          );
        })}
      </div>
      {(list.more || printing.value) && rows.length > 0 && (
        <div class="rest">{list.more ? t("rows_so_far", { count: rows.length }) : count(rows.length)}</div>
      )}
    </div>
  );
}
