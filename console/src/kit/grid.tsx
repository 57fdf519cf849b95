// A short table, all of which is drawn.
import type { ComponentChildren } from "preact";

interface Props {
  label: string;
  heads: string[];
  rows: [key: string, ...cells: ComponentChildren[]][];
  /** The columns from this one on have numbers. */
  numbersFrom?: number;
}
export function Grid({ label, heads, rows, numbersFrom = heads.length }: Props) {
  const look = (column: number) => (column >= numbersFrom ? "right" : undefined);
  return (
    <table class="plain grid" aria-label={label}>
      <thead>
        <tr>
          {heads.map((head, index) => (
            <th key={head} class={look(index)}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([key, ...cells]) => (
          <tr key={key}>
            {heads.map((head, index) => (
              <td key={head} data-head={head} class={look(index)}>
                <div>{cells[index]}</div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
