// A worker of the queues workload. It writes its events synchronously, so they survive a SIGKILL.

import { openSync, writeSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, type ClientLogger } from "@sordini/client";
import { attempts, type ChaosJob, deadTopic, group, type JobEvent, jobsTopic } from "./jobs.ts";

const { SORDINI_BOOTSTRAP: bootstrap = "", INSTANCE: worker = "", STATE_DIR = "" } = process.env;

const file = openSync(join(STATE_DIR, worker), "a");
const logger: ClientLogger = { debug: () => undefined, info: log, warn: log };
await using client = new Client({ bootstrap, clientId: worker, logger });
const queue = client.queue(jobsTopic, { group });
process.once("SIGTERM", () => void queue.close());
await queue.run(
  async ({ value }, { attempt }) => {
    const { id, kind, workMs } = value as ChaosJob;
    note(id, "started");
    await sleep(workMs);
    const fails = kind === "poison" || (kind === "failing" && attempt < 3);
    note(id, fails ? "failed" : "done");
    if (fails) throw new Error(`Job ${id} fails on purpose`);
  },
  { concurrency: 50, retry: { attempts, backoffMs: [100, 1_000] }, deadLetter: deadTopic },
);

function note(id: number, what: JobEvent["what"]): void {
  const event: JobEvent = { id, worker, what, atMs: Date.now() };
  writeSync(file, `${JSON.stringify(event)}\n`);
}

function log(fields: object, message: string): void {
  console.log(new Date().toISOString(), message, JSON.stringify(fields));
}
