// For the benchmark's case `pages`. Prints a name and a figure on each line: the compressed script in kB, and for each view
// the milliseconds from its address to its last answer drawn, in a browser with an empty cache.
import { gzipSync } from "node:zlib";
import { launchBrowser } from "./night.mjs";
import { openPage } from "./people.mjs";
import { views } from "./views.mjs";

const { SETTLED_URL: url, SETTLED_API_KEY: key } = process.env;
const read = (path) => fetch(url + path, { headers: { "X-API-Key": key } });
const packed = async (name) => gzipSync(await (await read(`/console/assets/${name}.js`)).text()).length / 1_000;
const first = async (list) => `${list}/${(await (await read(`/api/v1/${list}?limit=1`)).json()).data[0].id}`;
console.log("script", (await packed("main")) + (await packed("worker")));

function noteAnswers() {
  const real = fetch;
  const seen = { open: 0, last: 0, refused: [] };
  globalThis.seen = seen;
  globalThis.fetch = async (...request) => {
    ++seen.open;
    const answer = await real(...request);
    await answer.clone().text();
    if (!answer.ok && answer.status !== 404) seen.refused.push(answer.url);
    requestAnimationFrame(() =>
      setTimeout(() => {
        --seen.open;
        seen.last = performance.now();
      }),
    );
    return answer;
  };
}

const browser = await launchBrowser();
try {
  for (const view of [...views, await first("accounts"), await first("activity")]) {
    const page = await openPage(browser, url, key);
    await page.addInitScript(noteAnswers);
    await page.goto(`${url}/console/${view}`);
    const { last, refused } = await page.evaluate(async () => {
      const { seen } = globalThis;
      while (!seen.last || seen.open || performance.now() < seen.last + 150) await new Promise((resolve) => setTimeout(resolve, 50));
      return seen;
    });
    if (refused.length) throw new Error(`refused: ${refused}`);
    console.log(view.replace(/\/.*/, "-one"), last);
    await page.context().close();
  }
} finally {
  await browser.close();
}
