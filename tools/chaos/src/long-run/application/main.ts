// The application of the long run. After SIGTERM it stops writing, and checks the last results.

import { setMaxListeners } from "node:events";
import { Client, type ClientLogger } from "@sordini/client";
import { RunLog, sampleIntervalMs } from "../run-log.ts";
import { runCompaction } from "./compaction.ts";
import type { Access, Context } from "./context.ts";
import { runPayments } from "./payments.ts";
import { runQueue } from "./queue.ts";
import { runClicks } from "./tiering.ts";
import { runVisits } from "./visits.ts";

const { STATE_DIR: directory = "", ACCESS = "" } = process.env;
const access = JSON.parse(ACCESS) as Access;
const log = new RunLog(directory);
setMaxListeners(20, log.signal);
process.once("SIGTERM", () => log.stop());

const logger: ClientLogger = { debug: () => undefined, info: print, warn: print };
await using client = new Client({ ...access.admin, logger });
const context: Context = { client, access, directory, log, committed: { count: 0 } };
const workloads = [runPayments, runCompaction, runClicks, runQueue, runVisits];
await Promise.all([
  ...workloads.map((run) => log.attempt(run.name, () => run(context))),
  log.every(sampleIntervalMs, "Writing the counts", () => log.flush()),
]);
log.flush();

function print(fields: object, message: string): void {
  console.log(new Date().toISOString(), message, JSON.stringify(fields));
}
