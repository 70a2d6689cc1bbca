// An instance for tests to kill or stop. It prints a line once it runs tasks, and closes when its
// standard input ends.

import { once } from "node:events";
import { setTimeout } from "node:timers/promises";
import { Client } from "@sordini/client";
import { wordCount } from "./word-count.ts";

const [bootstrap = "", name = "", stateDir = ""] = process.argv.slice(2);
await using client = new Client({ bootstrap });
const producer = { transactionTimeoutMs: 10_000 };
await using app = await wordCount(name).app.start(client, { stateDir, producer });
while (!app.tasks.some(({ state }) => state === "running")) await setTimeout(10);
process.stdout.write("running\n");
await once(process.stdin.resume(), "end");
