// Pictures of views in each size, language and scheme of colours. It names those that are wider than their screen.
import { join } from "node:path";
import { launchBrowser } from "./night.mjs";

const sizes = { desktop: { width: 1360, height: 860 }, phone: { width: 390, height: 844 } };

export async function takePictures(url, views, folder) {
  const browser = await launchBrowser();
  for (const locale of ["en-GB", "fr-SN"]) {
    const page = await browser.newPage({ locale, timezoneId: "Africa/Dakar" });
    for (const view of views) {
      await page.goto(`${url}/console/${view}`);
      await page.locator("h1").waitFor();
      await page.waitForTimeout(600);
      for (const [size, viewport] of Object.entries(sizes)) {
        await page.setViewportSize(viewport);
        for (const colorScheme of ["light", "dark"]) {
          await page.emulateMedia({ colorScheme });
          await page.waitForTimeout(60);
          const name = view.replace(/\?.*/, "").replace(/\/.*/, "-one");
          await page.screenshot({ path: join(folder, `${size}-${locale.slice(0, 2)}-${colorScheme}`, `${name}.png`) });
        }
        if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
          console.log(`Too wide: ${view}, ${size}, ${locale}`);
      }
    }
    await page.close();
  }
  await browser.close();
}
