// A short table, all of which is drawn.
import type { ComponentChildren } from "preact";

export function Grid({ label, heads, rows }: { label: string; heads: string[]; rows: [key: string, ...cells: ComponentChildren[]][] }) {
  return (
    <table class="plain grid" aria-label={label}>
      <thead>
        <tr>
          {heads.map((head) => (
            <th key={head}>{head}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([key, ...cells]) => (
          <tr key={key}>
            {heads.map((head, index) => (
              <td key={head} data-head={head}>
                <div>{cells[index]}</div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
