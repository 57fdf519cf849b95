// A picture of each view, for people to look at: on empty books, with the demo's month, and in an outage. node screenshots.mjs FOLDER
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Door, freePort } from "./door.mjs";
import { takePictures } from "./pictures.mjs";
import { Night, until } from "./night.mjs";
import { views as plainViews } from "./views.mjs";

/** Views of one thing, each with the list of the API that has such things, and their key if it is not `id`. */
const listsOfDetails = [
  ["accounts", "accounts"],
  ["activity", "activity"],
  ["breaks", "breaks"],
  ["connectors", "connectors", "name"],
  ["files", "bulk"],
  ["activity", "payouts"],
  ["statements", "bank-statements"],
  ["statements", "reconciliations", "account"],
];

const folder = process.argv[2];
for (const scene of ["empty", "month"]) {
  const door = new Door(await freePort());
  if (scene === "month") await door.settlectl("demo", "--days", "30");
  await door.start(scene === "month" && { SECRET_KEY: readFileSync(join(door.folder, "data/secret_key"), "utf8").trim() });
  const details = [];
  for (const [view, list, key = "id"] of listsOfDetails) {
    const [first] = (await door.ask(door.first, "GET", list)).data;
    if (first) details.push(`${view}/${first[key]}`);
  }
  await takePictures(door.url, [...plainViews, "today?days=30", "find?text=cocody", ...details], join(folder, scene)).finally(() =>
    door.end(),
  );
}

const views = [...plainViews.filter((view) => view !== "find"), "banks/DAKAR", "find?text=1250041", "signatures/risk_rule:large"];
const night = await Night.begin();
try {
  const from = ["ABIDCIAB", "COTOBJBJ", "LOMETGTG"];
  const send = async (count) => {
    for (let i = 0; i < count; ++i) await night.pay(50_000 + ((i * 7_919) % 400_000), { from: from[i % 3] });
  };
  await send(120);
  await night.silence();
  await night.pay(1_250_041);
  await send(40);
  await until("Dakar is silent", async () => (await night.bank("DAKAR")).state === "silent");
  await send(30);
  for (const payer of from) await night.payAndCancel(61_000, payer);
  const overOperators = await night.shop();
  await night.suspect();
  await night.hub();
  const doubts = (await night.ask("GET", "/api/v1/unknowns")).data.slice(0, 12).map((each) => each.settlement);
  await night.ask("POST", "/api/v1/actions", {
    operation: "resolve",
    outcome: "executed",
    settlements: doubts,
    reason: "Statement of tonight, lines 1 to 12",
  });
  await night.ask("PUT", "/api/v1/records/risk_rule/large", {
    value: { check: "amount", currency: "GHS", above: "800", action: "hold", text: "Few people send so much" },
    reason: "Too many are held",
  });
  await sleep(3_000);
  const browser = await night.browser();
  const upload = await browser.newPage();
  await upload.goto(`${night.url}/console/files`);
  await upload
    .locator("select")
    .first()
    .selectOption(await upload.locator("option", { hasText: "Lagune" }).first().getAttribute("value"));
  await upload.locator("summary").click();
  await upload.getByLabel("Column of the amounts").fill("Net à payer");
  await upload.locator("[type=file]").setInputFiles(await night.salaries());
  await upload.waitForURL("**/files/*");
  views.push(upload.url().split("/console/")[1]);
  await upload.close();
  await takePictures(night.url, [...views, `activity/${doubts[0]}`, `activity/${overOperators.id}`], join(folder, "outage"));
  console.log(`The pictures are in ${folder}.`);
} finally {
  await night.end();
}
