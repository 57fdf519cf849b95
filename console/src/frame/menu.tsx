// The groups that this person may use, and the views of the open group.
import { count } from "../format";
import { Icon } from "../kit/page";
import { Link, to } from "../route";
import { banks } from "../store";
import { t } from "../text";
import { tasks, useTasks } from "../views/today/tasks";
import { homeView } from "./home";
import { type Group, groups, myViews, viewHere } from "./views";

export function Menu() {
  useTasks();
  const here = viewHere();
  const mine = myViews();
  const tabs = mine.filter(({ group }) => group === here?.group);
  const { counts } = tasks.value;
  const atBanks = (of: "in_doubt" | "waiting") => banks.value?.reduce((sum, bank) => sum + bank[of].count, 0) ?? 0;
  const badge = (name: string) => {
    const exact = { doubt: atBanks("in_doubt"), waiting: atBanks("waiting") }[name];
    const kind = { signatures: "approval", breaks: "break" }[name] ?? name;
    const number = exact ?? counts.reduce((sum, one) => sum + (name === "todo" ? one.mine : one.kind === kind ? one.count : 0), 0);
    return number > 0 && <b class="badge">{count(number)}</b>;
  };
  return (
    <>
      <nav class="menu" aria-label={t("menu")}>
        {(Object.keys(groups) as Group[]).map((group) => {
          const ofGroup = mine.filter((view) => view.group === group);
          const first = ofGroup.find(({ name }) => name === homeView()) ?? ofGroup[0];
          return (
            first && (
              <Link key={group} href={to(first.name)} aria-current={here?.group === group ? "true" : undefined}>
                <Icon of={groups[group]} />
                <span>{t(`group_${group}`)}</span>
                {group === "todo" && badge(group)}
              </Link>
            )
          );
        })}
      </nav>
      {tabs.length > 1 && (
        <nav class="tabs" aria-label={t("views")}>
          {tabs.map(({ name }) => (
            <Link key={name} href={to(name)} aria-current={here?.name === name ? "page" : undefined}>
              {t(`view_${name}`)}
              {badge(name)}
            </Link>
          ))}
        </nav>
      )}
    </>
  );
}
