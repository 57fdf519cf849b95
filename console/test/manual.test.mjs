// The manual as the server shows it at /manual.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { Door, freePort } from "./door.mjs";
import { launchBrowser } from "./night.mjs";
import { foreign, openPage } from "./people.mjs";

const door = new Door(await freePort());
const source = (file) => readFileSync(`${process.env.SETTLED_SOURCE}/${file}`, "utf8");
const textAt = async (path) => {
  const answer = await fetch(door.url + path);
  assert.equal(answer.status, 200, path);
  return answer.text();
};
let browser, page;

before(async () => {
  await door.start({});
  browser = await launchBrowser();
  page = await openPage(browser, door.url, door.first);
});
after(async () => {
  await browser?.close();
  await door.end();
});

test("a search for a word of the trade finds its guide first, and asks no other host", async () => {
  const guides = { "maker-checker": "two-people", VAT: "fees", "false positive": "compliance" };
  for (const [words, guide] of Object.entries(guides)) {
    await page.goto(`${door.url}/manual`);
    await page.getByRole("textbox", { name: "Search" }).pressSequentially(words);
    await page.locator(`.md-search-result__item:first-child > a[href*="guides/${guide}.html"]`).first().waitFor();
  }
  assert.deepEqual(foreign, []);
});

test("a view of the console links to its guide, in the reader's language", async () => {
  await page.goto(`${door.url}/console/files`);
  assert.equal(await page.getByRole("link", { name: "Manual" }).getAttribute("href"), "/manual/guides/payroll.html");
  await page.getByRole("button", { name: "Français" }).click();
  assert.equal(await page.getByRole("link", { name: "Manuel" }).getAttribute("href"), "/manual/fr/payroll.html");
});

test("each page that the console links to exists", async () => {
  const links = source("console/src/frame/manual.tsx");
  const english = [...links.matchAll(/: "(\w+\/[\w-]+)",/g)].map((one) => one[1]);
  const french = /\/\(([\w|-]+)\)/.exec(links)[1].split("|");
  assert.ok(english.length > 20);
  for (const name of [...english, ...french.map((one) => `fr/${one}`)]) await textAt(`/manual/${name}.html`);
});

test("each alert links to a section that exists", async () => {
  const links = [...source("deploy/prometheus/alerts.yml").matchAll(/runbook_url: ".*?(\/manual\/.*)#(.*)"/g)];
  assert.ok(links.length > 20);
  for (const [, path, section] of links) assert.ok((await textAt(path)).includes(`id="${section}"`), section);
});
