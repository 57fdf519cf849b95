// Pictures, where people would rather look than read. Each has its content in words too, for a screen reader.
import { signal } from "@preact/signals";
import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import type { Account, Incident, Sum } from "../api";
import { add, at, axisDay, axisTime, compact, grouped, milliseconds, money } from "../format";
import { Link, to } from "../route";
import { now, recentSamples, samples } from "../store";
import { lang, t } from "../text";

/** Changes when the colours do. */
export const theme = signal(0);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => theme.value++);
const colour = (name: string) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

const timeAxis: uPlot.Axis = { values: (_, all) => all.map((s) => axisTime(s * 1_000)) };
const courseAxis: uPlot.Axis = { values: (_, all) => all.map((s) => (axisTime(s * 1_000) === "00:00" ? axisDay : axisTime)(s * 1_000)) };
const dayAxis: uPlot.Axis = {
  splits: (chart) => [...chart.data[0]],
  values: (_, all) => all.map((s) => new Date(s * 1_000).toLocaleDateString(lang.value, { weekday: "short" })),
};

export interface Line {
  label: string;
  colour: string;
  values: (number | null)[];
  fill?: boolean;
  dashed?: boolean;
}
interface TimesProps {
  label: string;
  /** Seconds since 1970. */
  times: number[];
  lines: Line[];
  show: (value: number) => string;
  /** For the axis, if `show` is too long there. */
  short?: (value: number) => string;
  height?: number;
  /** One value for each day. */
  days?: boolean;
  /** Over hours or weeks. Its caption has the values under the pointer. "close": the scale begins near the lowest value. */
  course?: "from zero" | "close";
}

export function Times({ label, times, lines, show, short = show, height = 150, days = false, course }: TimesProps) {
  const [pointed, point] = useState<number | null>(null);
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  if (times.length === 1) [times, lines] = [[times[0]! - 5, ...times], lines.map((line) => ({ ...line, values: [null, ...line.values] }))];
  const looks = `${theme.value} ${lang.value} ${lines.map((line) => line.label).join()}`;
  const data = [times, ...lines.map((line) => line.values)] as uPlot.AlignedData;
  useEffect(() => {
    const ink = colour("ink-2");
    const hair = colour("line");
    const font = `12px ${getComputedStyle(document.body).fontFamily}`;
    const axis = { stroke: ink, font, grid: { stroke: hair, width: 1 }, ticks: { show: false } };
    const chart = new uPlot(
      {
        width: box.current!.clientWidth,
        height,
        legend: { show: false },
        cursor: { y: false, points: { size: 6 }, drag: { x: false, y: false } },
        scales: {
          x: { range: (_, first, last) => [Math.min(first, last - 900), last] },
          y: course === "close" ? {} : { range: (_, lowest, highest) => [Math.min(0, lowest * 1.15), Math.max(highest * 1.15, 1)] },
        },
        hooks: { setCursor: course ? [({ cursor }) => point(cursor.idx ?? null)] : [] },
        axes: [
          { ...axis, grid: { show: false }, size: 26, space: 70, ...(days ? dayAxis : course ? courseAxis : timeAxis) },
          { ...axis, size: 64, space: 34, values: (_, all) => all.map((value) => short(value)) },
        ],
        series: [
          {},
          ...lines.map((line) => ({
            label: line.label,
            stroke: colour(line.colour),
            width: 1.75,
            dash: line.dashed ? [4, 4] : [],
            fill: line.fill ? colour(`${line.colour}-soft`) : undefined,
            points: { show: days || times.length < 3 },
          })),
        ],
      },
      data,
      box.current!,
    );
    plot.current = chart;
    const watch = new ResizeObserver(() => chart.setSize({ width: box.current?.clientWidth ?? 300, height }));
    watch.observe(box.current!);
    return () => {
      watch.disconnect();
      chart.destroy();
    };
  }, [looks, height]);
  useEffect(() => plot.current?.setData(data));
  const last = (line: Line) => (course ? line.values.findLast((value) => value !== null) : line.values.at(-1)) ?? null;
  const caption = (line: Line) => {
    const value = course ? (line.values[pointed ?? -1] ?? null) : last(line);
    return value !== null ? show(value) : !course && "–";
  };
  const highest = (line: Line) => Math.max(0, ...line.values.map((value) => value ?? 0));
  const words = lines.map((line) => {
    const value = last(line);
    return t(course ? "course_in_words" : "line_in_words", {
      name: line.label,
      now: value === null ? "–" : show(value),
      most: show(highest(line)),
    });
  });
  return (
    <figure class="times">
      <figcaption>
        {lines.map((line) => (
          <span key={line.label}>
            <i style={{ background: `var(--${line.colour})` }} />
            {line.label} <b>{caption(line)}</b>
          </span>
        ))}
        {pointed !== null && <span>{at(times[pointed]! * 1_000)}</span>}
      </figcaption>
      <div ref={box} role="img" aria-label={`${label}. ${words.join(" ")}`} />
    </figure>
  );
}

/** The money in doubt at one connector, or at all of them. Each currency has a chart of its own. */
export function MoneyInDoubt({ connector }: { connector: string }) {
  const recent = recentSamples.value;
  const amounts = recent.map(({ of }) =>
    (connector ? [of[connector]] : Object.values(of)).flatMap((each) => (each?.doubt ? [each.doubt] : [])),
  );
  const currencies = [...new Set(amounts.flat().flatMap(Object.keys))].sort();
  if (!currencies.length) return <p class="empty">{t("doubt_none")}</p>;
  return (
    <>
      {currencies.map((currency) => {
        const exact = amounts.map((all) => (all.length ? all.reduce((sum, each) => add(sum, each[currency] ?? "0"), "0") : null));
        // A number only places the line. The words show the exact amount.
        const values = exact.map((amount) => (amount === null ? null : Number(amount)));
        return (
          <Times
            key={currency}
            label={t("money_in_doubt")}
            times={recent.map((sample) => sample.at / 1_000)}
            height={130}
            show={(value) => money(exact[values.indexOf(value)] ?? "0", currency)}
            short={compact}
            lines={[{ label: connector || t("all_banks"), colour: "doubt", fill: true, values }]}
          />
        );
      })}
    </>
  );
}

/** The last hours of each bank: its answer times as a line, and a block where it was silent. */
export function Night({ names, incidents, hours = 12 }: { names: string[]; incidents: Incident[]; hours?: number }) {
  const end = Math.ceil(now.value / 60_000) * 60_000;
  const start = end - hours * 3_600_000;
  const x = (time: number) => ((Math.max(start, Math.min(end, time)) - start) / (end - start)) * 100;
  const step = 2 * 3_600_000;
  const offset = new Date(end).getTimezoneOffset() * 60_000;
  const ticks: number[] = [];
  for (let tick = Math.ceil((start - offset) / step) * step + offset; tick < end; tick += step) ticks.push(tick);
  return (
    <div class="night">
      {names.map((name) => {
        const outages = incidents.filter(
          (each) => each.connector === name && Date.parse(each.closed_at ?? new Date(end).toISOString()) > start,
        );
        const heard = samples.value
          .filter((sample) => sample.at >= start)
          .map((sample) => ({ at: sample.at, ms: sample.of[name]?.p95 ?? null }));
        const slowest = Math.max(0, ...heard.map((each) => each.ms ?? 0));
        let before: number | null = null;
        const path = heard
          .map(({ at: when, ms }) => {
            const point =
              ms === null ? "" : `${before === null ? "M" : "L"}${(x(when) * 10).toFixed(1)} ${(34 - (ms / slowest) * 30).toFixed(1)}`;
            before = ms;
            return point;
          })
          .join("");
        return (
          <div class="line" key={name}>
            <Link href={to("banks", name)}>{name}</Link>
            <div class="band">
              {path && (
                <svg viewBox="0 0 1000 36" preserveAspectRatio="none" role="img" aria-label={t("slowest", { time: milliseconds(slowest) })}>
                  <path d={path} />
                </svg>
              )}
              {outages.map((each) => {
                const from = x(Date.parse(each.opened_at));
                const until = x(each.closed_at ? Date.parse(each.closed_at) : end);
                const words = t(each.closed_at ? "outage_then" : "outage_now", {
                  from: at(each.opened_at),
                  until: at(each.closed_at),
                  most: each.most_in_doubt,
                });
                return (
                  <span
                    key={each.id}
                    class={`outage ${each.state}`}
                    title={words}
                    role="img"
                    aria-label={words}
                    style={{ left: `min(${from}%, 100% - 7px)`, width: `max(7px, ${until - from}%)` }}
                  />
                );
              })}
            </div>
            <span>{slowest ? milliseconds(slowest) : ""}</span>
          </div>
        );
      })}
      <div class="line hours" aria-hidden="true">
        <span />
        <div class="band">
          {ticks.map((tick) => (
            <span key={tick} style={{ left: `${x(tick)}%` }}>
              {axisTime(tick)}
            </span>
          ))}
        </div>
      </div>
    </div>
  );
}

export const isLow = ({ balance, low_threshold }: Account): boolean => low_threshold !== null && Number(balance) < Number(low_threshold);

/** What an account has, between the lowest balance that it may have and the most that it had to hold. */
export function Balance({ account, most }: { account: Account; most: number }) {
  const number = (text: string | null) => Number(text ?? 0);
  const floor = Math.min(0, number(account.floor));
  const reach = Math.max(most, number(account.balance), number(account.high_threshold), 1) - floor;
  const x = (value: number) => Math.max(0, Math.min(100, ((value - floor) / reach) * 100));
  const zero = x(0);
  const balance = x(number(account.balance));
  const free = x(number(account.balance) - number(account.held));
  const words = t("balance_in_words", {
    available: money(account.available ?? account.balance, account.currency),
    held: grouped(account.held),
    floor: grouped(account.floor ?? "0"),
  });
  return (
    <div class={`balance${isLow(account) ? " low" : ""}`} role="img" aria-label={words} title={words}>
      <span class="free" style={{ left: `${Math.min(zero, free)}%`, width: `${Math.abs(free - zero)}%` }} />
      <span class="held" style={{ left: `${free}%`, width: `${Math.max(0, balance - free)}%` }} />
      {floor < 0 && <span class="limit" style={{ left: `${zero}%` }} />}
      {account.low_threshold !== null && <span class="threshold" style={{ left: `${x(number(account.low_threshold))}%` }} />}
    </div>
  );
}

export const sumOf = (amounts: Sum[], currency: string): string =>
  amounts.filter((each) => each.currency === currency).reduce((sum, each) => add(sum, each.amount), "0");
