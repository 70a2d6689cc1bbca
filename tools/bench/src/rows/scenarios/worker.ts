// A worker process of a scenario. It writes its events synchronously, so they survive a crash.

import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { QueueSettings, Work, WorkerSettings } from "./system.ts";
import { type SystemName, systems } from "./systems.ts";

/** The argument of a worker process. */
export interface WorkerOrder {
  readonly system: SystemName;
  readonly address: string;
  readonly queue: QueueSettings;
  readonly worker: WorkerSettings;
  readonly eventFile: string;
}

export interface WorkerEvent {
  readonly what: "started" | "succeeded";
  readonly id: number;
}

const apiCallsPerSecond = 10;
const api = { windowEndMs: 0, calls: 0, refusals: new Map<number, number>() };

const order = JSON.parse(process.argv[2] as string) as WorkerOrder;
const queue = await systems[order.system].open(order.address, order.queue);
process.once("SIGTERM", () => void queue[Symbol.asyncDispose]().then(() => process.exit(0)));
process.once("disconnect", () => process.exit(0));
await queue.run(async (work) => {
  const { id, blockMs, waitMs, end } = work;
  note({ what: "started", id });
  if (blockMs !== undefined) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, blockMs);
  if (waitMs !== undefined) await sleep(waitMs);
  if (end === "crash") process.kill(process.pid, "SIGKILL");
  if (end === "throw") throw new Error(`Job ${id} fails on purpose`);
  if (work.apiRefusals !== undefined && !callApi(work)) return "postpone";
  note({ what: "succeeded", id });
  return "done";
}, order.worker);

function note(event: WorkerEvent): void {
  appendFileSync(order.eventFile, `${JSON.stringify(event)}\n`);
}

/** Returns false if the API refuses the call. */
function callApi({ id, apiRefusals = 0 }: Work): boolean {
  if (performance.now() >= api.windowEndMs) {
    api.windowEndMs = performance.now() + 1_000;
    api.calls = 0;
  }
  if (++api.calls > apiCallsPerSecond) return false;
  const refusals = api.refusals.get(id) ?? 0;
  if (refusals === apiRefusals) return true;
  api.refusals.set(id, refusals + 1);
  return false;
}
