// A worker of the queues workload. It writes its events synchronously, so they survive a SIGKILL.

import { openSync, writeSync } from "node:fs";
import { join } from "node:path";
import { Client, type ClientLogger } from "@sordini/client";
import { group, type JobEvent, jobsTopic, work } from "./jobs.ts";

const { SORDINI_BOOTSTRAP: bootstrap = "", INSTANCE: worker = "", STATE_DIR = "" } = process.env;

const file = openSync(join(STATE_DIR, worker), "a");
const logger: ClientLogger = { debug: () => undefined, info: log, warn: log };
await using client = new Client({ bootstrap, clientId: worker, logger });
const queue = client.queue(jobsTopic, { group });
process.once("SIGTERM", () => void queue.close());
await work(queue, note);

function note(id: number, what: JobEvent["what"]): void {
  const event: JobEvent = { id, worker, what, atMs: Date.now() };
  writeSync(file, `${JSON.stringify(event)}\n`);
}

function log(fields: object, message: string): void {
  console.log(new Date().toISOString(), message, JSON.stringify(fields));
}
