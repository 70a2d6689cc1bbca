// A worker whose handlers block the event loop. It prints the offset of each job that it starts.

import { setTimeout } from "node:timers/promises";
import { Client } from "../../src/index.ts";

const [bootstrap = "", group = "", mode, options = "{}"] = process.argv.slice(2);
const client = new Client({ bootstrap, ...JSON.parse(options) });
process.stdin.resume().once("end", () => void client.close({ timeoutMs: 0 }));
await client.queue(group, { group }).run(
  async ({ offset }) => {
    process.stdout.write(`${offset}\n`);
    if (mode === "after an await") await setTimeout(50);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 250);
  },
  { concurrency: 50 },
);
