// A worker whose handlers block the event loop. It prints the offset of each job that it starts.

import { setImmediate, setTimeout } from "node:timers/promises";
import { Client } from "../../src/index.ts";

const [bootstrap = "", group = "", firstCount, options = "{}"] = process.argv.slice(2);
/** This many jobs resume together after an await. With 0, each job blocks as soon as it starts. */
const firstJobs = Number(firstCount);
/** The other jobs resume just after the worker has acknowledged the first ones. */
const acknowledged = Promise.withResolvers<void>();
const client = new Client({ bootstrap, ...JSON.parse(options) });
process.stdin.resume().once("end", () => void client.close({ timeoutMs: 0 }));
await client.queue(group, { group }).run(
  async ({ offset }) => {
    process.stdout.write(`${offset}\n`);
    if (offset < firstJobs) await waitForDatabase();
    else if (firstJobs > 0) await acknowledged.promise;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, offset === 0 ? 200 : 250);
    if (offset === firstJobs - 1) process.nextTick(() => acknowledged.resolve(setImmediate()));
  },
  { concurrency: 50 },
);

/** Takes several ticks even on a busy machine, so that the worker's next fetch is written first. */
async function waitForDatabase(): Promise<void> {
  for (let tick = 0; tick < 3; tick++) await setImmediate();
  await setTimeout(50);
}
