// The frame around the views, and its keys.
import { computed, effect, untracked } from "@preact/signals";
import { render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { isDown, session, signedOut } from "./api";
import { longDay } from "./format";
import { beginAtHome } from "./frame/home";
import { Keys } from "./frame/keys";
import { Menu } from "./frame/menu";
import { Strip, Top } from "./frame/top";
import { myViews, viewHere } from "./frame/views";
import { Invitation } from "./invitation";
import { go, place, to } from "./route";
import { arrive, SignIn } from "./sign_in";
import { connect, live, may, now, troubled } from "./store";
import { lang, t } from "./text";
import { useLeadToSetup } from "./views/setup/setup";

/** Apart from the frame, which is not drawn again each second. */
const PrintedDay = () => <p class="printed">{longDay(now.value)}</p>;

function Console() {
  const [help, setHelp] = useState(false);
  const head = useRef<HTMLDivElement>(null);
  const View = viewHere()?.show;
  const isUndecided = useLeadToSetup();
  useEffect(() => {
    const watch = new ResizeObserver(() => document.documentElement.style.setProperty("--top", `${head.current?.offsetHeight ?? 0}px`));
    watch.observe(head.current!);
    const press = (event: KeyboardEvent) => {
      const { target, key } = event;
      const writes = target instanceof HTMLElement && target.matches("input:not([type=checkbox]):not([type=radio]), textarea, select");
      if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
      if (key === "Escape" && !writes && place.value.id) return go(to(place.value.view));
      if (writes || localStorage.getItem("keys") === "off") return;
      const wanted = myViews().find((view) => view.key === key);
      if (wanted) go(to(wanted.name));
      else if (key === "/" && may("operations:read")) {
        const field = document.getElementById("find");
        if (field) field.focus();
        else go(to("find"));
      } else if (key === "?") setHelp(true);
      else return;
      event.preventDefault();
    };
    addEventListener("keydown", press);
    return () => {
      watch.disconnect();
      removeEventListener("keydown", press);
    };
  }, []);
  return (
    <>
      <a class="skip" href="#view">
        {t("skip")}
      </a>
      <div class="fixed-top" ref={head}>
        <Top help={() => setHelp(true)} />
        <Strip />
      </div>
      <PrintedDay />
      <div class={`frame${live.value.live ? "" : " stale"}`}>
        <Menu />
        <main id="view" tabIndex={-1}>
          {View ? !isUndecided && <View /> : <h1>{t("no_such_view")}</h1>}
        </main>
      </div>

      {help && <Keys close={() => setHelp(false)} />}
    </>
  );
}

/** The views stay behind the sign-in, so that a form outlives its session. */
const App = () => (
  <>
    {session.value && <Console />}
    {signedOut.value && <SignIn />}
    {!session.value && !signedOut.value && (
      <p class="empty-state" role="status">
        {t("no_answer")}
      </p>
    )}
  </>
);
const client = computed(() => session.value?.client);

effect(() => {
  const here = viewHere();
  const view = here && t(`view_${here.name}`);
  const down = troubled.value.filter(isDown).map((bank) => bank.name);
  document.title = [down.length ? `■ ${down.join(", ")}` : "", view, "settled"].filter(Boolean).join(" · ");
});
const isInvited = place.value.view === "invitation";
// First the session: the views and the shared worker need its cookie.
void (isInvited ? Promise.resolve() : arrive()).then(() => {
  effect(() => {
    document.documentElement.lang = lang.value;
    if (client.value) connect(client.value);
  });
  effect(() => void (client.value && untracked(beginAtHome)));
  render(isInvited ? <Invitation /> : <App />, document.getElementById("page")!);
});
