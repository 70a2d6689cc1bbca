// A worker for tests to kill. It prints a line for each job, and finishes none.

import { Client } from "../../src/index.ts";

const [bootstrap = "", group = ""] = process.argv.slice(2);
const client = new Client({ bootstrap });
process.stdin.resume().once("end", () => void client.close({ timeoutMs: 0 }));
await client.queue(group, { group }).run(
  () => {
    process.stdout.write("started\n");
    return new Promise(() => {});
  },
  { concurrency: 6, retry: { attempts: 2 } },
);
