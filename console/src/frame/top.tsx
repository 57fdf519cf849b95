// The top of each page: who is here, whether it is live, and which bank is silent.
import { Search } from "lucide";
import { useState } from "preact/hooks";
import { answers, isDown, session } from "../api";
import { bankTitle, useBankNames } from "../bank_names";
import { at, clockTime, lasting, zone } from "../format";
import { Icon } from "../kit/page";
import { Mark, toneOfBank } from "../kit/parts";
import { Link, place, to } from "../route";
import { signOut } from "../sign_in";
import { banks, live, may, now, troubled } from "../store";
import { lang, speak, t } from "../text";
import { homeView } from "./home";
import { ManualLink } from "./manual";
import { viewHere } from "./views";

export function Strip() {
  useBankNames();
  const all = banks.value;
  const bad = troubled.value;
  const view = viewHere()?.name;
  const isHeadline = bad.length > 0 && (view === "today" || (view === "banks" && !place.value.id));
  if (!all || isHeadline) return null;
  return (
    <div class="strip" role="region" aria-label={t("banks")}>
      {bad.map((bank) => (
        <Link key={bank.name} class={isDown(bank) ? "down" : bank.state} href={to("banks", bank.name)}>
          <Mark tone={toneOfBank[bank.state]} />
          <b>{bankTitle(bank)}</b> {t(bank.since ? `strip_${bank.state}` : `now_${bank.state}`, { since: at(bank.since) })}
          {bank.since && <small>{lasting(now.value - Date.parse(bank.since))}</small>}
          {bank.hold && <small>{t(answers(bank) ? "held_answers" : "held_silent")}</small>}
        </Link>
      ))}
      {bad.length < all.length && (
        <Link class="calm" href={to("banks")}>
          <Mark tone="good" /> {t(bad.length ? "no_other_silent" : "none_silent")}
        </Link>
      )}
    </div>
  );
}

/** Never silently out of date. */
function Live() {
  const { live: answers, since, stream } = live.value;
  if (!answers)
    return (
      <span class="live off" role="status">
        <Mark tone="act" /> {t("not_live", { since: clockTime(since) })}
      </span>
    );
  return (
    <span class="live" role="status" title={t(stream ? "live_hint" : "live_slow")}>
      <Mark tone={stream ? "good" : "wait"} /> <span class="long">{t("live")}</span>
    </span>
  );
}

export function Top({ help }: { help: () => void }) {
  const [leaving, setLeaving] = useState(false);
  const who = session.value;
  return (
    <header class="top">
      <Link class="name" href={to(homeView())}>
        settled
      </Link>
      {who && <span class={`place ${who.production ? "production" : ""}`}>{t(who.production ? "production" : "development")}</span>}
      <Live />
      <span class="clock">
        {clockTime(now.value)} <small>{zone()}</small>
      </span>
      {may("operations:read") && (
        <Link class="search" href={to("find")}>
          <span class="long">{t("find")}</span>
          <span class="brief" role="img" aria-label={t("view_find")}>
            <Icon of={Search} />
          </span>
          <kbd>/</kbd>
        </Link>
      )}
      <span class="me">
        <button type="button" class="plain" aria-expanded={leaving} onClick={() => setLeaving(!leaving)}>
          {who?.client ?? "…"}
        </button>
        {leaving && (
          <button type="button" onClick={() => void signOut()}>
            {t("sign_out")}
          </button>
        )}
      </span>
      <button type="button" class="plain" lang={lang.value === "fr" ? "en" : "fr"} onClick={() => speak(lang.value === "fr" ? "en" : "fr")}>
        <span class="long">{lang.value === "fr" ? "English" : "Français"}</span>
        <span class="brief">{lang.value === "fr" ? "EN" : "FR"}</span>
      </button>
      <ManualLink view={viewHere()} />
      <button type="button" class="plain" aria-label={t("keys")} onClick={help}>
        ?
      </button>
    </header>
  );
}
