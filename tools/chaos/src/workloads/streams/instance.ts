// An instance of the streams workload. It responds to any message with the state of the whole app.

import { Client, type ClientLogger } from "@sordini/client";
import type { Result } from "../comparison.ts";
import { accounts, stateNames } from "./ledger.ts";
import { loyalty } from "./topology.ts";

const { SORDINI_BOOTSTRAP = "", INSTANCE = "", STATE_DIR = "", STANDBY } = process.env;

const logger: ClientLogger = { debug: () => undefined, info: log, warn: log };
await using client = new Client({ bootstrap: SORDINI_BOOTSTRAP, clientId: INSTANCE, logger });
const starting = loyalty.start(client, {
  stateDir: STATE_DIR,
  standby: STANDBY === "true",
  // Most state does not fit into this cache, so it is read from the disk.
  cacheBytes: 64 << 10,
  logger,
});
process.once("SIGTERM", () => void starting.then((started) => started.close()));
const app = await starting;
process.on("message", () => void readState().then((state) => process.send?.(state)));
await app.stopped;

async function readState(): Promise<Result[]> {
  const { accountTotals, accountWindows, shopWindows } = app.tables;
  const state: Result[] = [];
  for (const account of accounts) {
    const total = await accountTotals.get(account);
    if (total !== undefined) state.push([stateNames.total(account), [total.count, total.points]]);
  }
  for (const table of [accountWindows, shopWindows]) {
    for await (const { key, startMs, value } of table.entries()) {
      state.push([stateNames.window(key, startMs), value]);
    }
  }
  return state;
}

function log(fields: object, message: string): void {
  console.log(new Date().toISOString(), message, fields);
}
