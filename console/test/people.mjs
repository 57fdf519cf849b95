// A person at the console: a browser of their own, and a keyboard.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
/** Requests of any page to another server. */
export const foreign = [];

export async function openPage(browser, url, key, locale = "en-GB") {
  const context = await browser.newContext({ locale, viewport: { width: 1280, height: 800 } });
  context.on("request", (request) => {
    if (!request.url().startsWith(url) && !request.url().startsWith("data:")) foreign.push(request.url());
  });
  const own = await context.newPage();
  own.setDefaultTimeout(15_000);
  own.on("pageerror", (error) => assert.fail(`the page failed: ${error.stack}`));
  if (key) await context.request.post(`${url}/api/v1/session`, { data: { key }, headers: { Origin: url } });
  return own;
}

/** Presses Tab until something with this text has the focus. */
export async function tabTo(own, text) {
  for (let presses = 0; presses < 80; ++presses) {
    await own.keyboard.press("Tab");
    const focused = await own.evaluate(() => {
      const element = document.activeElement;
      if (element === document.body) return "";
      return element.getAttribute("aria-label") ?? element.labels?.[0]?.textContent ?? element.textContent;
    });
    if (focused.includes(text)) return;
  }
  assert.fail(`Tab does not lead to "${text}"`);
}

/** Presses Tab or Shift+Tab until this control has the focus. */
export async function reach(control) {
  for (let presses = 0; presses < 200; ++presses) {
    const key = await control.evaluate((element) => {
      if (element === document.activeElement) return null;
      return document.activeElement.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING ? "Tab" : "Shift+Tab";
    });
    if (!key) return;
    await control.page().keyboard.press(key);
  }
  assert.fail(`Tab does not lead to ${control}`);
}

export const heading = (own, text) => own.locator("h1", { hasText: text }).waitFor();
/** The sentence below a page's title. */
export const verdict = (own, text) => own.locator(".verdict", { hasText: text }).waitFor();

/** What axe-core finds serious. */
export async function barriers(own, rules = {}) {
  await own.evaluate(axe);
  const { violations } = await own.evaluate((only) => globalThis.axe.run(only), rules);
  return violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(({ id, nodes }) => `${own.url()}: ${id}: ${nodes[0].html}`);
}

/** What a person does in the page that `current` returns. */
export const handsOn = (door, current) => ({
  visit: (view) => current().goto(`${door.url}/console/${view}`),
  sees: (text) => current().getByText(text).first().waitFor(),
  press: (name) => current().getByRole("button", { name }).last().click(),
  field: (label) => current().locator("dialog[open]").getByLabel(label, { exact: true }),
});
