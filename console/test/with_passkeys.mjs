// What people do with passkeys in the console. Chromium's virtual authenticator stands for their devices.
import assert from "node:assert/strict";
import { barriers } from "./people.mjs";

/** Gives this page a device that verifies its user. Returns a function that counts the device's signatures. */
export async function giveDevice(page) {
  const chromium = await page.context().newCDPSession(page);
  await chromium.send("WebAuthn.enable");
  const options = { protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const device = await chromium.send("WebAuthn.addVirtualAuthenticator", { options });
  return async () => (await chromium.send("WebAuthn.getCredentials", device)).credentials[0].signCount;
}

/** Returns the link that the page shows after an invitation. */
export const shownLink = (page) => page.locator(".secret code").innerText();

/** Opens the link, creates the passkey, and returns its code. */
export async function acceptInvitation(page, link) {
  await page.goto(link);
  await page.getByRole("heading", { name: /Welcome|Bienvenue/ }).waitFor();
  assert.deepEqual(await barriers(page), []);
  await page.getByRole("button", { name: /Create my passkey|Créer ma clé d'accès/ }).click();
  return page.locator(".spoken-code").innerText();
}

/** Presses the button of the request that is open. Returns the server's answer. */
export async function pressApprove(page) {
  const [answer] = await Promise.all([page.waitForResponse("**/approve"), page.locator("form.approve button").click()]);
  return answer;
}

/** The approver finds the request in the work queue, and enters the code. Returns the server's answer. */
export async function enterCode(approver, url, name, code, advice = "Never take it from") {
  await approver.goto(`${url}/console/todo`);
  await approver.getByRole("link", { name: `Passkey for ${name}` }).click();
  await approver.getByText(advice).waitFor();
  assert.deepEqual(await barriers(approver), []);
  await approver.getByLabel("The code that this person reads out").fill(code);
  return pressApprove(approver);
}

/** REQUIRES: the page shows the code of an invitation. */
export async function signInAfterInvitation(page) {
  await page.getByRole("button", { name: /Sign in|Se connecter/ }).click();
  await page.locator("main#view h1").first().waitFor();
}
