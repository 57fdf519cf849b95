// The page with which each role begins.
import { go, to } from "../route";
import { may } from "../store";

/** Each home with the scope of its work. An operator has all these scopes, and begins with the overview. */
const homes = [
  ["treasury:write", "treasury"],
  ["reconciliation:write", "closing"],
] as const;

export function homeView(): string {
  const isSpecialist = may("operations:read") && !may("operations:write");
  return (isSpecialist && homes.find(([scope]) => may(scope))?.[1]) || "today";
}

/** Opens the home if the address names no view. */
export function beginAtHome(): void {
  if (/^\/console\/?$/.test(location.pathname) && homeView() !== "today") go(to(homeView()), true);
}
