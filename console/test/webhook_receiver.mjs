// A receiver as a process of its own, which a test can kill: PORT FILE SECRET… The secret's place in that list is its path.
import { openSync, writeSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { Webhook } from "standardwebhooks";

const [port, file, ...secrets] = process.argv.slice(2);
const log = openSync(file, "a");
createServer(async (request, answer) => {
  const body = await text(request).catch(() => "");
  if (!body) return;
  const place = request.url.slice(1);
  const { id, data } = new Webhook(secrets[place]).verify(body, request.headers);
  writeSync(log, `${place} ${data.obligation_id} ${id}\n`);
  answer.end();
}).listen(port, "127.0.0.1", () => process.send?.("listening"));
