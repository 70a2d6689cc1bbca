// This program runs in a pod, where it can reach the brokers. It reads its settings from the first
// line of stdin, and answers that line and each further one with a `LoadReport`. When stdin ends,
// it reads the whole topic, and prints the checkers' `LoadVerdict`.
import { createInterface } from "node:readline";
import { Client } from "@sordini/client";
import type { Verdict } from "@sordini/toolkit/history";
import { ClusterView } from "../cluster/cluster-view.ts";
import type { Credentials } from "../cluster/credentials.ts";
import { ClusterLoad } from "../load/cluster-load.ts";
import { openSordini } from "../load/generators/sordini.ts";
import { checkHistoryFile, HistoryFile } from "../load/history-file.ts";
import { readEverything, TailReader } from "../load/reader.ts";
import type { Delivery } from "../load/recovery.ts";
import { RunClock } from "../support/run-clock.ts";

export interface LoadSettings {
  readonly bootstrap: string;
  readonly credentials: Credentials;
  readonly topic: string;
  readonly partitions: number;
}

/** A report is sent once all replicas are in sync and each partition has accepted a new record. */
export interface LoadReport {
  readonly acknowledged: number;
  /** The longest time that a record has waited for its acknowledgement since the last report. */
  readonly slowestMs: number;
}

export interface LoadVerdict extends Verdict {
  readonly sent: number;
  readonly lastFailure: string;
}

const recordsPerSecond = 500;
const waitMsMax = 300_000;

const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const settings = JSON.parse((await input.next()).value as string) as LoadSettings;
const { bootstrap, credentials, topic } = settings;
const history = new HistoryFile("/tmp/history.jsonl");
const common = { ...settings, history, clock: new RunClock() };

let slowestMs = 0;
const load = new ClusterLoad({
  ...common,
  openGenerator: openSordini,
  bootstraps: [bootstrap, bootstrap, bootstrap],
  recordsPerSecond,
  onDelivery({ sentAtMs, acknowledgedAtMs }: Delivery) {
    slowestMs = Math.max(slowestMs, Math.round(acknowledgedAtMs - sentAtMs));
  },
});
const tail = new TailReader({ ...common, name: "tail" });
const client = new Client({ bootstrap, ...credentials });

await load.start();
tail.start();
do {
  await untilRecovered();
  send({ acknowledged: load.acknowledged, slowestMs });
  slowestMs = 0;
} while ((await input.next()).done !== true);

await load.stop();
await readEverything({ ...common, name: "last" });
await Promise.all([tail.stop(), load.close(), client.close()]);
history.close();
send({ ...(await checkHistoryFile(history.path)), sent: load.sent, lastFailure: load.lastFailure });

async function untilRecovered(): Promise<void> {
  await new ClusterView(client.admin(), topic).untilInSync(waitMsMax);
  const recovery = load.recoveryOf(load.partitionNumbers);
  if ((await recovery.within(waitMsMax)) === null) {
    throw new Error(`Partitions ${recovery.waiting.join(", ")} accept no records`);
  }
  load.stopTracking(recovery);
}

function send(message: LoadReport | LoadVerdict): void {
  process.stdout.write(`${JSON.stringify(message)}\n`);
}
