// The views of the console, as they stand in its addresses.
import { readFileSync } from "node:fs";

const table = readFileSync(new URL("../src/frame/views.ts", import.meta.url), "utf8");
export const views = [...table.matchAll(/^ {2}(\w+): (?:\{ group|setting\()/gm)].map(([, name]) => name);
if (!views.includes("today")) throw new Error("the table of views has another form");
