// The console in a browser, used by keyboard alone, against a settled with a bank that falls silent.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { answer, askForApproval } from "./first_day.mjs";
import { Night, until } from "./night.mjs";
import { barriers, foreign, heading, openPage, tabTo, verdict } from "./people.mjs";
import { views } from "./views.mjs";

let night;
let page;

const person = async (key) => openPage(await night.browser(), night.url, key);
const approve = ({ id, digest }) => night.ask("POST", `/api/v1/actions/${id}/approve`, { digest }, { "X-API-Key": night.keys.second });

before(async () => {
  night = await Night.begin();
  await night.pay(250_000, { wait: 10 });
  await night.silence();
  await Promise.all([1_250_041, 98_500, 410_000, 75_250].map((amount) => night.pay(amount)));
  await until("Dakar is silent", async () => (await night.bank("DAKAR")).state === "silent");
  page = await person();
});
after(() => night?.end());

test("the first view says once which bank is silent", async () => {
  await page.goto(night.url);
  await verdict(page, "Banque de Dakar (DAKAR) has not answered since");
  assert.equal(await page.getByText(/(silent|answered|answer from the bank) since/).count(), 1);
  await page.getByText(/Next check (now|in \d+\ss)\./).waitFor();
});

test("a bank's page draws its failed calls, and the money in doubt", async () => {
  const own = await person();
  await own.goto(`${night.url}/console/banks/DAKAR`);
  await own.locator(".strip", { hasText: "Banque de Dakar (DAKAR) silent since" }).waitFor();
  await own.getByRole("img", { name: /Calls without an answer.*now [1-9]/ }).waitFor();
  await own.getByRole("img", { name: /Money in doubt.*now [1-9][\d\s]+XOF/ }).waitFor();
  await own.context().close();
});

test("the doubts are added up for each payer, and the books say whether the money is enough", async () => {
  const own = await person();
  await own.goto(`${night.url}/console/doubt`);
  await own
    .locator("section", { hasText: "must not send again" })
    .getByRole("row", { name: /Banque Lagune.*payments/ })
    .waitFor();
  await own.keyboard.press("9");
  await own.getByText("No order waits for money").waitFor();
  await own.context().close();
});

test("by keyboard alone, the silent bank is held", async () => {
  await tabTo(page, "DAKAR");
  await page.keyboard.press("Enter");
  await tabTo(page, "Pause DAKAR");
  await page.keyboard.press("Enter");
  await page.getByText("No payment is sent to DAKAR any more.").waitFor();
  await page.keyboard.type("Their night desk does not answer the phone either");
  await page.keyboard.press("Enter");
  await page.locator(".strip", { hasText: "(DAKAR) paused since" }).waitFor();
  assert.equal((await night.bank("DAKAR")).hold.reason, "Their night desk does not answer the phone either");
  await page.locator(".strip", { hasText: "It did not answer our last call." }).waitFor();
});

test("what was not paid during an outage is shown by payer", async () => {
  await night.payAndCancel(61_000, "LOMETGTG");
  await page.keyboard.press("7");
  await page.getByLabel("During the outage").selectOption((await night.bank("DAKAR")).incident);
  await verdict(page, "1 payment of this outage of DAKAR is still unpaid");
  await page.getByRole("row", { name: /Caisse du Golfe.*1 payment.*61\s000/ }).waitFor();
});

test("by keyboard alone, a payment is found by its amount, and two people settle its doubt", async () => {
  await page.keyboard.press("/");
  await page.keyboard.type("1 250 041 XOF");
  await page.locator(".hits a").first().waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await heading(page, "041 XOF from ABIDCIAB to DAKRSNDA");
  await tabTo(page, "Record the bank's answer");
  await page.keyboard.press("Enter");
  await tabTo(page, "It has paid");
  await page.keyboard.press("Space");
  await tabTo(page, "How do you know?");
  await page.keyboard.type("Fatou Ndiaye of their treasury, by phone");
  await page.keyboard.press("Enter");
  await page.getByText("You asked for this. Another person must approve it.").waitFor();
  const code = await page.locator(".seal b").textContent();

  const second = await person(night.keys.second);
  await second.goto(`${night.url}/console`);
  await verdict(second, "(DAKAR)");
  await second.keyboard.press("6");
  await second.getByText("Fatou Ndiaye of their treasury, by phone").first().waitFor();
  assert.equal(await second.locator(".seal b").textContent(), code);
  await second.getByLabel("To approve, type the amount").waitFor();
  await tabTo(second, "To approve, type the amount");
  await second.keyboard.type("1250014");
  await second.keyboard.press("Enter");
  await second.getByText("Nothing was approved.").waitFor();
  await second.keyboard.press("Control+A");
  await second.keyboard.type("1 250 041 XOF");
  await second.keyboard.press("Enter");
  await verdict(second, "No decision waits for a signature");
  const paid = (await night.ask("GET", "/api/v1/settlements?amount=1250041")).data;
  assert.deepEqual(
    paid.map((payment) => payment.status),
    ["COMPLETED"],
  );
  await second.goto(`${night.url}/console/activity/${paid[0].id}`);
  await second.getByText(/Your staff recorded it as paid.*Fatou Ndiaye/).waitFor();
  await second.locator(".story").getByText("Recorded as paid, with dual approval. Booked.").waitFor();
  await second.context().close();
});

test("a request shows the one that it replaced, and can be withdrawn", async () => {
  const [{ settlement }] = (await night.ask("GET", "/api/v1/unknowns")).data;
  const request = (outcome) =>
    night.ask("POST", "/api/v1/actions", { operation: "resolve", outcome, settlements: [settlement], reason: "By phone" });
  await request("executed");
  const action = await request("not_executed");
  await page.goto(`${night.url}/console/signatures`);
  await page.locator(".letter").getByRole("link", { name: "Record 1 payment as paid" }).waitFor();
  await page.getByRole("button", { name: "Withdraw the request" }).press("Enter");
  await page.getByLabel("Reason").fill("The wrong payment");
  const [answer] = await Promise.all([page.waitForResponse(`**/api/v1/actions/${action.id}/reject`), page.keyboard.press("Enter")]);
  assert.deepEqual(answer.request().postDataJSON(), { reason: "The wrong payment" });
  assert.equal((await answer.json()).state, "rejected");
  await page.locator("dialog").waitFor({ state: "detached" });
});

test("a second person rejects one change of a rule, and approves the next", async () => {
  const rule = "/api/v1/records/risk_rule/huge";
  const propose = (above) =>
    night.ask("PUT", rule, { value: { check: "amount", currency: "GHS", above, action: "hold", text: "Too much" } });
  await propose("9");
  const second = await person(night.keys.second);
  await second.goto(`${night.url}/console/signatures`);
  await second.getByRole("link", { name: "Rule against fraud “huge”" }).press("Enter");
  const letter = second.getByRole("article", { name: "huge" });
  await letter.getByRole("button", { name: "Reject the request" }).press("Enter");
  await letter.getByLabel("Reason").fill("Zeros are missing");
  await second.keyboard.press("Enter");
  await letter.getByText("Rejected by").waitFor();

  const { proposal } = await propose("90000");
  await letter.getByLabel("type the code").press("Enter");
  await letter.getByText("Nothing was approved.").waitFor();
  assert.equal((await night.ask("GET", rule)).current, null);
  await second.keyboard.type(proposal.digest.slice(0, 8));
  await second.keyboard.press("Enter");
  await letter.getByText("Approved by").waitFor();
  assert.equal((await night.ask("GET", rule)).current.value.above, "90000");
  await second.getByRole("link", { name: "huge" }).waitFor({ state: "detached" });
  await second.context().close();
});

test("the shift says what is open, and takes a note about the outage", async () => {
  await page.goto(`${night.url}/console/shift`);
  await page.getByRole("link", { name: "1 outage" }).waitFor();
  await page.getByLabel("Note for the next shift").fill("Call them again at six");
  await page.keyboard.press("Enter");
  await page.locator(".log").getByText("Call them again at six").waitFor();
  await page.getByRole("button", { name: "Add a note" }).press("Enter");
  await page.getByLabel("Note", { exact: true }).fill("Lomé expects our call");
  await page.keyboard.press("Enter");
  await page.locator(".log").getByText("Lomé expects our call").waitFor();
});

test("an amount is found with commas between its thousands", async () => {
  await page.goto(`${night.url}/console/find?text=1,250,041`);
  await verdict(page, "1 thing matches");
  await page.goto(`${night.url}/console/find?text=1\u00a0250\u00a0041`); // as it is copied from a page
  await verdict(page, "1 thing matches");
});

test("by keyboard alone, the bank is released when it answers again", async () => {
  await night.answer();
  await page.keyboard.press("1");
  await tabTo(page, "DAKAR");
  await page.keyboard.press("Enter");
  await tabTo(page, "Resume DAKAR");
  await page.keyboard.press("Enter");
  await page.keyboard.type("They are back");
  await page.keyboard.press("Enter");
  await page.locator(".strip", { hasText: "No bank is silent" }).waitFor();
  assert.equal((await night.bank("DAKAR")).hold, null);
  await until("nothing is in doubt", async () => (await night.bank("DAKAR")).in_doubt.count === 0);
});

test("an order that was sent again leaves the unpaid ones, and leads to the new order", async () => {
  const [cancelled] = (await night.ask("GET", "/api/v1/settlements?still_owed=true&bank=LOMETGTG")).data;
  await page.goto(`${night.url}/console/failed`);
  await page
    .getByRole("row", { name: /another way/ })
    .getByRole("checkbox")
    .click();
  await page.getByRole("button", { name: "Send again" }).click();
  await page.getByText("1 was cancelled. Ask the payer first").waitFor();
  await page.locator("dialog").getByRole("button", { name: "Send again" }).click();
  await page.getByText(/^Paid at /).waitFor();
  await page.goto(`${night.url}/console/failed`);
  await page.getByText("Nothing of this time is left to send again.").waitFor();
  await page.goto(`${night.url}/console/activity/${cancelled.id}`);
  await page.getByRole("link", { name: "Show the new order" }).waitFor();
});

test("the shift's log has what was cancelled and what was sent again", async () => {
  await page.goto(`${night.url}/console/shift?since=2020-01-01T00:00:00Z`);
  await page.locator(".log li", { hasText: /1 payment was cancelled.*another way.*61\s000/ }).waitFor();
  await page.getByRole("link", { name: "1 payment was sent again." }).click();
  await heading(page, /61\s000/);
  await page.locator(".actions .state", { hasText: "Paid" }).waitFor();
});

test("a click leads into the search, and a second send is shown with the bank's proof", async () => {
  // Else the fault may strike a payment of the outage that is being sent again.
  await until("all payments have ended", async () =>
    (await night.ask("GET", "/api/v1/settlements")).data.every((each) => each.finalized_at),
  );
  await night.fault({ kind: "drop_before", count: 1 });
  await night.pay(777_001, { wait: 20 });
  await page.goto(`${night.url}/console`);
  await page.getByRole("link", { name: "Find a payment" }).click();
  await page.locator("#find:focus").waitFor();
  await page.keyboard.type("777001");
  await page.locator(".hits a").first().click();
  await page.getByText("it never got the order").waitFor();
  assert.equal(await page.locator(".story").getByText("reserved.").count(), 1);
});

test("a wrong decision of two people shows by itself when the bank is back", async () => {
  await page.goto(`${night.url}/console`);
  await page.getByRole("link", { name: "disagree about 1 payment" }).click();
  await page.getByText("The bank did not pay what we booked").click();
  await page.getByRole("button", { name: "Close it" }).click();
  await page.getByText(/The payer stays charged with 1\s250\s041\sXOF/).waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("link", { name: "Show the payment" }).click();
  await heading(page, "041 XOF from ABIDCIAB");
  await page.getByText("the bank says that it did not pay").waitFor();
  await page.goto(`${night.url}/console/find?text=1250041`);
  await page.getByText("the bank disagrees").waitFor();
});

test("money that was given back does not show as paid, and its statement names the payment", async () => {
  const [{ id, obligation_id }] = (await night.ask("GET", "/api/v1/settlements?amount=1250041")).data;
  await approve(await night.ask("POST", `/api/v1/settlements/${id}/compensate`, { reason: "The bank never got it" }));
  assert.deepEqual((await night.ask("GET", `/api/v1/breaks?settlement=${id}`)).data, []);
  for (const view of ["find?text=1250041", "failed", "activity"]) {
    await page.goto(`${night.url}/console/${view}`);
    await page.getByText("Refunded", { exact: true }).waitFor();
  }
  await page.goto(`${night.url}/console/shift?since=2020-01-01T00:00:00Z`);
  await page.getByText(/Given back to payers.*1\s250\s041/).waitFor();
  await page.getByRole("link", { name: "1 still unpaid" }).click();
  await verdict(page, "1 payment of the last 12 hours is still unpaid");
  await page.getByRole("row", { name: /Banque Lagune.*1\s250\s041/ }).waitFor();
  const account = (await night.ask("GET", "/api/v1/accounts")).data.find(({ bank }) => bank === "ABIDCIAB");
  const { entries } = await night.ask("GET", `/api/v1/accounts/${account.id}/statement?date=${new Date().toISOString().slice(0, 10)}`);
  assert.equal(entries.find(({ kind }) => kind === "compensation").obligation_id, obligation_id);
});

test("what a bank paid after we gave it up is not owed, and two people book it", async () => {
  await night.fault({ kind: "drop_answer", op: "ANY", rate: 1 });
  const { id } = await night.pay(555_001);
  await until("it is in doubt", async () => (await night.bank("DAKAR")).in_doubt.count === 1);
  await approve(await night.ask("POST", `/api/v1/unknowns/${id}/resolve`, { verdict: "not_executed", reason: "By phone" }));
  await page.goto(`${night.url}/console/activity/${id}`);
  await page.getByRole("button", { name: "Send again" }).click();
  await page.getByText("If they were wrong, the payee gets the money twice.").waitFor();
  await night.answer();
  await page.goto(`${night.url}/console/breaks`);
  await page.getByRole("button", { name: "Ask the banks now" }).click();
  await page.getByText("The banks are being asked.").waitFor();
  await page.goto(`${night.url}/console/activity/${id}`);
  await page.getByRole("button", { name: "Book it as paid" }).click();
  const owed = (await night.ask("GET", "/api/v1/settlements?still_owed=true")).data;
  assert.deepEqual(
    owed.map(({ amount }) => amount),
    ["1250041"],
  ); // which was given back above
  await page.getByLabel("Reason").fill("It is on their statement");
  await page.keyboard.press("Enter");
  await page.waitForURL("**/signatures/*");
  await approve((await night.ask("GET", "/api/v1/actions")).data[0]);
  await page.goto(`${night.url}/console/activity/${id}`);
  await page.getByText("Your staff recorded it as paid (default, approver): “It is on their statement”").waitFor();
});

test("by keyboard alone, a payment over two operators shows its way and the reasons for it", async () => {
  const { id } = await night.shop();
  await page.goto(`${night.url}/console`);
  await page.locator("h1").waitFor();
  await page.keyboard.press("w");
  await verdict(page, "GHS collected");
  await page.keyboard.press("l");
  await page
    .getByRole("row", { name: /\+233201234567/ })
    .first()
    .waitFor();
  await page.locator("[role=grid]").focus();
  await page.keyboard.press("Enter");
  await heading(page, "GHS from +233241234567 to +233201234567");
  assert.ok(page.url().endsWith(id));
  assert.equal(await page.locator(".way li").count(), 2);
  await page.getByText("Why this operator").first().waitFor();
  await page.getByText("We ask the payer for 30.00 GHS.").waitFor();
  assert.ok((await page.locator(".term.chosen").count()) > 0);
});

test("by keyboard alone, a payment that a rule holds is found with its reason", async () => {
  const { id } = await night.suspect();
  await page.keyboard.press("i");
  await page.locator("li", { hasText: "Few people send so much" }).getByRole("link").first().press("Enter");
  await page.getByRole("button", { name: "Release" }).waitFor();
  assert.ok(page.url().endsWith(id));
});

test("a file shows its errors and the account that pays, and is paid after its approval", async () => {
  await page.goto(`${night.url}/console/files`);
  await page.getByLabel("Paid from").selectOption(await page.locator("option", { hasText: "Caisse du Golfe" }).getAttribute("value"));
  await page.getByLabel("Drop a file").setInputFiles(await night.salaries());
  await page.getByText(/"Salaire" \(column C\) and "Net à payer" \(column D\)/).waitFor();
  await page.getByLabel("Column of the amounts").fill("Net à payer");
  await page.getByRole("button", { name: "Check salaires.csv again" }).press("Enter");
  await page.getByRole("row", { name: /77 12.*country code/ }).waitFor();
  await page.locator("li", { hasText: /Row 3 · Moussa Ba Column "Téléphone".*Needed: a number with its country code/ }).waitFor();
  await page.locator("dd", { hasText: /^Salaire$/ }).waitFor();
  await page.getByRole("button", { name: "Submit for approval" }).press("Enter");
  await verdict(page, /to approve$/);
  await page.reload(); // as the colleague who gets its address
  await page.getByRole("button", { name: /^Pay / }).press("Enter");
  await page.getByText("The money leaves the account Caisse du Golfe").waitFor();
  await page.locator("dialog").getByRole("button", { name: /^Pay / }).press("Enter");
  await verdict(page, "Done: 1 paid, 1 not paid");
});

test("the hub shows who is missing, and a break shows who looks after it", async () => {
  await night.hub();
  await page.goto(`${night.url}/console/hub`);
  await page.getByText("wave-sn").first().waitFor();
  const { data } = await night.ask("GET", "/api/v1/breaks");
  await page.goto(`${night.url}/console/breaks/${data.find(({ kind }) => kind === "notice_conflict").id}`);
  await page.locator("dd", { hasText: "no owner yet" }).waitFor();
  await page.getByRole("button", { name: "Add a note" }).press("Enter");
  await page.getByLabel("Note", { exact: true }).fill("I call MTN at eight");
  await page.keyboard.press("Enter");
  await page.locator("dd", { hasText: "I call MTN at eight" }).waitFor();
  assert.equal(await page.locator("dd", { hasText: "no owner yet" }).count(), 0);
});

test("a statement is dropped, a suggestion is accepted by keyboard, and a charge shows as the difference", async () => {
  const nostro = await night.ask("POST", "/api/v1/accounts", { kind: "nostro", bank: "BAMKMLBA", currency: "XOF", external_id: "ML77" });
  for (const reference of ["DEP-1", "DEP-2"])
    await night.ask("POST", `/api/v1/accounts/${nostro.id}/fund`, { amount: "500", currency: "XOF", reference });
  const day = new Date().toISOString().slice(2, 10).replaceAll("-", "");
  const lines = [`:61:${day}C500,NTRFNONREF//A`, `:61:${day}C500,NTRFNONREF//B`, `:61:${day}D35,NCHGNONREF//C`, ":86:<b>Frais</b>"];
  const file = [":20:1", ":25:ML77", ":28C:1", `:60F:C${day}XOF0,`, ...lines, `:62F:C${day}XOF965,`, "-", ""].join("\n");
  const own = await person();
  await own.goto(`${night.url}/console/statements`);
  await own.getByLabel("The bank's file").setInputFiles({ name: "bamako.sta", mimeType: "text/plain", buffer: Buffer.from(file) });
  await heading(own, "bamako.sta");
  await verdict(own, "not accepted yet");
  await own.getByRole("link", { name: "ML77" }).click();
  await verdict(own, /the bank has 35\sXOF less than our books/);
  await own.getByText("<b>Frais</b>").waitFor();
  await own.locator(".bars div", { hasText: /under a day\s*1 · 35\sXOF/ }).waitFor();
  await own.getByText("1 of 4").waitFor();
  await tabTo(own, "Accept");
  await own.keyboard.press("a");
  await own.getByRole("heading", { name: "Suggestions" }).waitFor({ state: "detached" });
  const { data } = await night.ask("GET", `/api/v1/matches?state=matched&account=${nostro.id}`);
  assert.deepEqual(data.map(({ reason }) => reason).sort(), ["amount", "by_hand"]);
  views.push(`statements/${nostro.id}`);
  await own.context().close();
});

test("a sheet's question is answered with a button, and its reading is shown, corrected and kept", async () => {
  await night.ask("POST", "/api/v1/accounts", { kind: "nostro", bank: "NIAMNENI", currency: "XOF", external_id: "NE5501" });
  const day = new Date().toISOString().slice(0, 10);
  const sheet = `Compte : NE5501\nDate;Libellé;Montant;Agence\n${day};Retrait;700;Plateau\n`;
  const own = await person();
  await own.goto(`${night.url}/console/statements`);
  await own.getByLabel("The bank's file").setInputFiles({ name: "niamey.csv", mimeType: "text/csv", buffer: Buffer.from(sheet) });
  await own.getByText('The amount "700" in row 3 may be money in or money out.').waitFor();
  await own.getByRole("button", { name: "All rows are money in" }).click();
  await own.getByRole("row", { name: /Retrait.*booked.*\s700/ }).waitFor();
  await own.locator("dd", { hasText: /^Agence$/ }).waitFor();
  await own.getByText("Correct the reading").click();
  await own.getByLabel("If no amount has a sign").selectOption("out");
  await own.getByRole("button", { name: "Read it again" }).click();
  await own.getByRole("row", { name: /Retrait.*booked.*[-−]700/ }).waitFor();
  await own.getByRole("button", { name: "Read the next sheets of NIAMNENI like this" }).click();
  await until("the mapping is kept", async () =>
    (await night.ask("GET", "/api/v1/records/statement_mapping")).data.some((one) => one.name === "NIAMNENI"),
  );
  assert.match(
    JSON.stringify(await night.ask("GET", "/api/v1/records/statement_mapping/NIAMNENI")),
    /"titles":"date,libelle,montant,agence"/,
  );
});

test("no view has a serious barrier", async () => {
  const [payment] = (await night.ask("GET", "/api/v1/settlements?currency=XOF")).data;
  const [wallet] = (await night.ask("GET", "/api/v1/payments")).data;
  for (const scheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme: scheme });
    for (const view of [...views, `activity/${payment.id}`, `activity/${wallet.id}`, "banks/DAKAR"]) {
      await page.goto(`${night.url}/console/${view}`);
      await page.locator("h1").waitFor();
      await page.waitForTimeout(200); // its lists
      // In the dark only the colours are other ones.
      assert.deepEqual(await barriers(page, scheme === "dark" ? { runOnly: ["color-contrast"] } : {}), []);
    }
  }
});

test("100,000 rows scroll, and only the visible ones are drawn", async () => {
  const rows = Array.from({ length: 100_000 }, (_, index) => ({
    settlement: `set_${index}`,
    kind: "doubt",
    amount: String(index),
    currency: "XOF",
    owner: "DAKAR",
    since: new Date().toISOString(),
    attempts: 1,
  }));
  await page.route("**/api/v1/unknowns?*", (route) => route.fulfill({ json: { data: rows, next_cursor: null } }));
  await page.goto(`${night.url}/console/doubt`);
  await page.getByText("set_0", { exact: true }).waitFor();
  await page.locator("[role=grid]").focus();
  await page.keyboard.press("End");
  await page.getByText("set_99999", { exact: true }).waitFor();
  assert.ok((await page.locator("[role=row]").count()) < 100);
  await page.unroute("**/api/v1/unknowns?*");
});

/** Bytes of the page's data. Compiled code is left out: it grows while the browser optimises. */
async function dataBytes(own) {
  const browser = await own.context().newCDPSession(own);
  let text = "";
  browser.on("HeapProfiler.addHeapSnapshotChunk", ({ chunk }) => (text += chunk));
  await browser.send("HeapProfiler.takeHeapSnapshot");
  await browser.detach();
  const {
    nodes,
    snapshot: { meta },
  } = JSON.parse(text);
  const size = meta.node_fields.indexOf("self_size");
  let bytes = 0;
  for (let at = 0; at < nodes.length; at += meta.node_fields.length)
    if (!["code", "native", "object shape"].includes(meta.node_types[0][nodes[at]])) bytes += nodes[at + size];
  return bytes;
}

/** For a moment after each answer, the tab holds about 70 KB more. A leak would be in each of the five looks. */
async function keptBytes(own) {
  const looks = [];
  while (looks.length < 5) {
    await own.waitForTimeout(700);
    looks.push(await dataBytes(own));
  }
  return Math.min(...looks);
}

test("200,000 events leave no more data in the tab than 20,000, and cause few requests", async (t) => {
  const own = await person();
  // The test writes the stream. Without a shared worker, the code that reads it is in the measured heap, too.
  await own.addInitScript(() => {
    delete globalThis.SharedWorker;
    const real = fetch;
    const body = new ReadableStream({
      start: (stream) => {
        globalThis.stream = stream;
      },
    });
    globalThis.fetch = async (path, options) => (path.startsWith("/api/v1/events") ? new Response(body) : real(path, options));
  });
  await own.goto(`${night.url}/console/books`);
  for (const part of [".accounts", ".checks", ".strip"]) await own.locator(part).first().waitFor();
  const accounts = (request) => request.url().includes("/api/v1/accounts");
  let requests = 0;
  own.on("request", (request) => (requests += accounts(request)));
  const send = (from, to) =>
    own.evaluate(
      async ([from, to]) => {
        const kinds = ["account.funded", "action.requested", "break.opened", "record.changed"];
        for (let id = from, text = ""; id < to; text = "") {
          do text += `id: 0-${id}\nevent: ${kinds[id % 4]}\ndata: {"id":"0-${id}"}\n\n`;
          while (++id % 10);
          globalThis.stream.enqueue(new TextEncoder().encode(text));
          if (id % 2_000 === 0) await new Promise((resolve) => setTimeout(resolve));
        }
      },
      [from, to],
    );
  const bytesAfter = async (from, to) => {
    await Promise.all([own.waitForResponse(accounts), send(from, to)]);
    await until("the stream is read", () => own.evaluate(() => globalThis.stream.desiredSize > 0));
    return keptBytes(own);
  };
  const start = Date.now();
  const few = await bytesAfter(0, 20_000);
  const many = await bytesAfter(20_000, 200_000);
  t.diagnostic(`${few} bytes, then ${many}; ${requests} requests`);
  // One byte kept for each event would be 180,000.
  assert.ok(many - few < 50_000, `${few} bytes became ${many}`);
  assert.ok(requests <= 1 + (Date.now() - start) / 1_000, `${requests} requests`);
  await own.context().close();
});

test("two people add a connector with before and after, and it passes its certification", async () => {
  const [first, second] = [await person(), await person(night.keys.second)];
  const { url, key_id, secret } = (await night.bank("DAKAR")).settings;
  const press = (own, name) => own.getByRole("button", { name, exact: true }).press("Enter");
  const sign = async (shown) => {
    await first.waitForURL("**/signatures/*");
    await second.goto(first.url());
    await shown.waitFor();
    const { digest } = (await night.ask("GET", "/api/v1/records/connector/thies-test")).proposal;
    await second.locator(".approve input").fill(digest.slice(0, 8));
    await Promise.all([second.waitForResponse("**/approve"), second.keyboard.press("Enter")]);
  };
  await night.answer();
  await first.goto(`${night.url}/console/connectors`);
  await press(first, "Connect a bank…");
  await answer(first, {
    "want to connect": "A bank with a payment API",
    "its name": "Thiès",
    "its BIC": "THIESNDA",
    "live system": "Test: we certify it first",
    "address of its API": url,
    "know our key": key_id,
    "“not found” final": "30",
    "can it pay": "Only those of its own customers",
    "stored in another place": true,
    "share with the bank": "in plain text",
  });
  await press(first, "Test the connection");
  await first
    .getByRole("alert")
    .getByText(/share with the bank.*a secret in plain text/)
    .waitFor();
  await answer(first, { "share with the bank": secret });
  await press(first, "Test the connection");
  await first.getByText("can be tested only after the approval").waitFor();
  await askForApproval(first);
  await first.getByRole("link", { name: "thies-test waits for approval" }).click();
  await sign(second.getByText("It carries payments to THIESNDA."));

  await first.goto(`${night.url}/console/connectors/thies-test`);
  await press(first, "Change…");
  await first.getByLabel(/^banks/).fill("THIESNDA, MBOUSNDA");
  await press(first, "Ask for approval");
  await sign(second.getByRole("row", { name: "banks THIESNDA THIESNDA, MBOUSNDA" }));

  await first.goto(`${night.url}/console/connectors/thies-test`);
  await press(first, "Certify…");
  await press(first, "Certify");
  await first.getByText(`Passed at ${url}`).waitFor();
  await first.locator("summary", { hasText: "send → completed" }).first().press("Enter");
  await first.locator("details[open]", { hasText: `POST ${url}/payments` }).waitFor();
  await Promise.all([first.context().close(), second.context().close()]);
});

test("a dead letter is corrected, and its file shows the bank's answer", async () => {
  const treasury = await night.ask("POST", "/api/v1/accounts", {
    kind: "treasury",
    bank: "SANDSNDA",
    currency: "XOF",
    external_id: "SBX-1-XOF",
  });
  await night.ask("POST", `/api/v1/accounts/${treasury.id}/fund`, { amount: "1000000", currency: "XOF" });
  await fetch(`${night.endpoint.sandbox}/sandbox/faults`, {
    method: "POST",
    body: JSON.stringify({ kind: "refuse", op: "FILE", count: 1 }),
  });
  const [payer] = (await night.ask("GET", "/api/v1/accounts?kind=vostro")).data;
  const beneficiary = { name: "Awa Diop", account_number: "00123456", bank: "KAOLSNDA" };
  await night.ask("POST", "/api/v1/payouts", { account: payer.id, amount: "75000", currency: "XOF", beneficiary }, { Prefer: "wait=30" });
  const own = await person();
  await own.goto(`${night.url}/console/payouts?show=dead`);
  await verdict(own, "1 payment has failed");
  await own.getByRole("row", { name: /Awa Diop.*AC04/ }).click();
  await own.getByRole("button", { name: "Correct and send again…" }).press("Enter");
  await own.getByLabel("IBAN or account number").fill("SN09SN0100152000048500003035");
  await own.keyboard.press("Enter");
  await own.getByRole("alert").getByText("check digits").waitFor();
  await own.getByLabel("IBAN or account number").fill("SN08SN0100152000048500003035");
  await own.keyboard.press("Enter");
  await own
    .locator("section", { hasText: /Payment 2.*Paid/ })
    .getByRole("link", { name: /^fil_/ })
    .press("Enter");
  await own.getByRole("row", { name: /From sandbox_files.*pain.002/ }).waitFor();
  await own.getByRole("row", { name: /Awa Diop.*Paid/ }).waitFor();
  const [download] = await Promise.all([own.waitForEvent("download"), own.getByRole("link", { name: /^Download/ }).press("Enter")]);
  assert.match(readFileSync(await download.path(), "utf8"), /<IBAN>SN08SN0100152000048500003035</);
  await own.context().close();
});

test("a console that is cut off says so, and says when it is live again", async () => {
  await page.goto(`${night.url}/console`);
  await page.getByText("Live", { exact: true }).waitFor();
  night.settled.kill("SIGSTOP");
  await page.getByText("Not live since").waitFor();
  night.settled.kill("SIGCONT");
  await page.getByText("Live", { exact: true }).waitFor();
});

test("no request leaves the machine", () => assert.deepEqual(foreign, []));
