// The keys of the console, and their switch.
import { useEffect, useRef, useState } from "preact/hooks";
import { type TextId, t } from "../text";
import { myViews } from "./views";

export function Keys({ close }: { close: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [on, setOn] = useState(localStorage.getItem("keys") !== "off");
  useEffect(() => dialog.current?.showModal(), []);
  const rows: [string, TextId][] = [
    ["/", "key_find"],
    ["↑ ↓  j k", "key_rows"],
    ["↵", "key_open"],
    ["␣", "key_select"],
    ["Esc", "key_back"],
    ["?", "key_help"],
    ...myViews().flatMap(({ name, key }): [string, TextId][] => (key ? [[key, `view_${name}`]] : [])),
  ];
  return (
    <dialog ref={dialog} onClose={close} aria-labelledby="keys">
      <form method="dialog">
        <h2 id="keys">{t("keys")}</h2>
        <dl class="facts keys">
          {rows.map(([key, text]) => (
            <div key={key}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{t(text)}</dd>
            </div>
          ))}
        </dl>
        <label class="check">
          <input
            type="checkbox"
            checked={on}
            onChange={() => {
              localStorage.setItem("keys", on ? "off" : "on");
              setOn(!on);
            }}
          />
          {t("keys_on")}
        </label>
        <footer>
          <button type="submit">{t("close")}</button>
        </footer>
      </form>
    </dialog>
  );
}
