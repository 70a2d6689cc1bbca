import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { Admin } from "@sordini/client";
import { Child } from "../../measuring/child.ts";
import { cpuSecondsOf, memoryMbOf } from "../../measuring/processes.ts";
import { type Bench, ownSide, type Row, type Samples } from "../../measuring/row.ts";
import { startSordini } from "../../systems/clusters.ts";
import { temporaryDirectory } from "../../systems/directory.ts";
import { Orders } from "./orders.ts";

const sides = [ownSide, "No timeouts"];
/** A store writes its held changes after five seconds. */
const quietMs = 7_000;
const waitMsMax = 900_000;

export const timeoutsRow: Row = {
  name: "streams-timeouts",
  title: "An idle app with a million waiting timeouts",
  groups: ["streams"],
  metrics: {
    idleMs: { label: "idle", unit: "CPU ms/s", better: "lower" },
    residentMb: { label: "memory", unit: "MB", better: "lower", isDetail: true },
  },
  seconds: ({ settings }) => 25 + 60 * settings.scale + settings.seconds,
  measure,
};

/** Compares the app with one that has read the same records, and has set no timeouts. */
async function measure({ settings }: Bench): Promise<Samples> {
  const keyCount = Math.ceil(1_000_000 * settings.scale);
  using directory = temporaryDirectory();
  await using cluster = await startSordini({ brokers: 1 });
  const orders = await Orders.create(cluster.client, "orders", { keyCount, keyOf: (_, id) => id });
  await orders.send(keyCount);
  await using children = new AsyncDisposableStack();
  const program = fileURLToPath(new URL("./waiting-app.ts", import.meta.url));
  const apps = sides.map((side, index) => {
    const name = `app-${index}`;
    const args = [cluster.bootstrap, name, join(directory.path, name), `${side === ownSide}`];
    return {
      side,
      name,
      child: children.use(new Child(side, [process.execPath, program, ...args])),
    };
  });
  for (const app of apps) await untilIdle(cluster.client.admin(), app, keyCount);
  const measured = apps.map(async ({ side, child }) => {
    const [startSeconds, startMs] = [cpuSecondsOf(child.pid), performance.now()];
    await sleep(1000 * settings.seconds);
    child.checkRunning();
    const idleMs = (1e6 * (cpuSecondsOf(child.pid) - startSeconds)) / (performance.now() - startMs);
    return [side, [{ idleMs, residentMb: memoryMbOf(child.pid, "VmRSS") }]] as const;
  });
  return Object.fromEntries(await Promise.all(measured));
}

/** Resolves once the app has committed all records, and its changelog has stopped growing. */
async function untilIdle(
  admin: Admin,
  { name, child }: { readonly name: string; readonly child: Child },
  records: number,
): Promise<void> {
  const sumOf = (offsets: readonly { offset: number | null }[]) =>
    offsets.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
  let previous = -1;
  for (let waitedMs = 0; waitedMs < waitMsMax; waitedMs += quietMs) {
    child.checkRunning();
    if (sumOf(await admin.listGroupOffsets(name)) >= records) {
      const changes = sumOf(await admin.listOffsets([`${name}-waits-changelog`], "latest"));
      if (changes === previous) return;
      previous = changes;
    }
    await sleep(quietMs);
  }
  throw new Error(`The app "${name}" has not finished its ${records} records`);
}
