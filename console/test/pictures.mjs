// Pictures of views in each size, language and scheme of colours. It names what is cut off.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { launchBrowser } from "./night.mjs";

const sizes = { desktop: { width: 1360, height: 860 }, phone: { width: 390, height: 844 } };

/** The texts of what is wider or higher than its place. */
export const cutOff = (page) =>
  page.evaluate(() =>
    [document.documentElement, ...document.querySelectorAll(":is(main, .top) :not(svg *, input, textarea, select)")]
      .filter((one) => {
        const { overflowX, overflowY } = getComputedStyle(one);
        const confined = overflowX !== "visible" || one.matches("html, dt, [role=gridcell]");
        const higher = overflowY === "hidden" && one.scrollHeight > one.clientHeight + 2;
        return one.clientWidth > 1 && confined && (one.scrollWidth > one.clientWidth + 1 || higher);
      })
      .map((one) => `${one.localName}.${one.className}: ${one.textContent.trim().slice(0, 60)}`),
  );

export async function takePictures(url, views, folder) {
  const browser = await launchBrowser();
  for (const locale of ["en-GB", "fr-SN"]) {
    const page = await browser.newPage({ locale, timezoneId: "Africa/Dakar" });
    for (const view of views) {
      await page.goto(`${url}/console/${view}`);
      await page.locator("h1").waitFor();
      await page.waitForTimeout(600);
      const name = view.replace(/\?(\w+).*/, "-$1").replace(/\/(\w{3}).*/, "-$1");
      for (const [size, viewport] of Object.entries(sizes)) {
        await page.setViewportSize(viewport);
        for (const colorScheme of ["light", "dark"]) {
          await page.emulateMedia({ colorScheme });
          await page.waitForTimeout(60);

          await page.screenshot({
            path: join(folder, `${size}-${locale.slice(0, 2)}-${colorScheme}`, `${name}.png`),
            fullPage: true,
            clip: { x: 0, y: 0, width: viewport.width, height: 2 * viewport.height },
          });
        }
        const [first] = await cutOff(page);
        if (first) console.log(`Cut off in ${view}, ${size}, ${locale}: ${first}`);
        if (size === "desktop") writeFileSync(join(folder, `${name}.${locale.slice(0, 2)}.txt`), await page.locator("body").innerText());
      }
    }
    await page.close();
  }
  await browser.close();
}
