// Some texts are in the database or under a signature, and so the API has them in English only.
// This gives the usual ones in French. A line of any other form stays as it is.
import { known, lang } from "./text";
import { recordedTexts } from "./texts/recorded";

const forms = Object.entries(recordedTexts).map(([en, fr]) => ({
  pattern: new RegExp(`^${en.replace(/[.()]/g, "\\$&").replace(/\{(\w+)\}/g, "(?<$1>.+?)")}$`),
  fr,
}));

function inFrench(line: string): string {
  for (const { pattern, fr } of forms) {
    const found = pattern.exec(line);
    if (!found) continue;
    return fr.replace(/\{(\w+)\}/g, (_, name: string) => {
      const value = found.groups?.[name] ?? "";
      if (name === "status") return known(`status_${value}`, value);
      return name === "text" ? inFrench(value) : value;
    });
  }
  return line;
}

export const recorded = (text?: string | null): string => (lang.value === "fr" ? text?.replace(/.+/g, inFrench) : text) ?? "";
