// A real nats-server with JetStream, and its official client.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { jetstream, jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { until } from "./night.mjs";

export class Nats {
  folder = mkdtempSync(join(tmpdir(), "settled-nats-"));
  #child;

  constructor(port) {
    this.port = port;
    this.url = `nats://127.0.0.1:${port}`;
  }

  async start(...more) {
    const program = join(process.env.SETTLED_SOURCE, "build/tools/nats-server");
    this.#child = spawn(program, ["-a", "127.0.0.1", "-p", this.port, "-js", "-sd", this.folder, ...more]);
    let log = "";
    this.#child.stderr.on("data", (text) => {
      log += text;
    });
    const ended = once(this.#child, "close").then(() => Promise.reject(new Error(`NATS has ended:\n${log}`)));
    await Promise.race([ended, until("NATS starts", () => log.includes("Server is ready"))]);
  }

  signal = (name) => this.#child.kill(name);

  async stop(signal = "SIGKILL") {
    if (this.signal(signal)) await once(this.#child, "exit");
  }

  async end() {
    await this.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  async with(work) {
    const connection = await connect({ servers: this.url });
    try {
      return await work(connection, (await jetstreamManager(connection)).streams);
    } finally {
      await connection.close();
    }
  }

  /** All that the stream has, in its order. */
  messages = () =>
    this.with(async (connection) => {
      const all = [];
      const consumer = await jetstream(connection).consumers.get("SETTLED");
      for await (const one of await consumer.consume({ max_messages: 5_000 })) {
        all.push({ subject: one.subject, id: one.headers?.get("Nats-Msg-Id"), event: one.json() });
        if (one.info.pending === 0) break;
      }
      return all;
    });
}
