// Addresses: /console/VIEW/ID?filters. Every view, filter and object has one, so it can be sent to a colleague.
import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";

export interface Place {
  view: string;
  id: string;
  filters: URLSearchParams;
}
const read = (): Place => {
  const [, , view = "", id = ""] = location.pathname.split("/");
  return { view: view || "today", id: decodeURIComponent(id), filters: new URLSearchParams(location.search) };
};
export const place = signal<Place>(read());
addEventListener("popstate", () => (place.value = read()));

export const to = (view: string, id = "", filters: Record<string, string> = {}): string => {
  const set = new URLSearchParams(Object.entries(filters).filter(([, value]) => value));
  return `/console/${view}${id && "/" + encodeURIComponent(id)}${set.size ? "?" + set.toString() : ""}`;
};

export function go(address: string, replace = false): void {
  history[replace ? "replaceState" : "pushState"](null, "", address);
  const before = place.value;
  place.value = read();
  if (before.view !== place.value.view || before.id !== place.value.id) {
    scrollTo(0, 0);
    // A screen reader begins with what the new view says.
    requestAnimationFrame(() => {
      if (!document.activeElement?.closest("main")) document.querySelector<HTMLElement>("main h1")?.focus({ preventScroll: true });
    });
  }
}
export function filter(name: string, value: string): void {
  const { view, id, filters } = place.value;
  go(to(view, id, { ...Object.fromEntries(filters), [name]: value }), true);
}

interface LinkProps {
  href: string;
  children: ComponentChildren;
  class?: string;
  tabIndex?: number;
  "aria-current"?: "page" | "true";
}
export function Link({ href, children, ...rest }: LinkProps) {
  const follow = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.button !== 0) return;
    event.preventDefault();
    go(href);
  };
  return (
    <a href={href} onClick={follow} {...rest}>
      {children}
    </a>
  );
}
