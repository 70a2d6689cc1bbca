import { ServerError } from "@sordini/server-config/server-error";
import { expect, test } from "vitest";
import { runWithRestarts, type ServerEnd } from "../src/run-server.ts";

const silent = (): void => undefined;
const log = { debug: silent, info: silent, warn: silent, error: silent };

/** Simulates a sequence of runs, each of which ends or throws as given. */
async function outcomeOf(...runs: (ServerEnd | Error)[]): Promise<[string | null, number]> {
  let count = 0;
  const run = async (): Promise<ServerEnd> => {
    const next = runs[count++] as ServerEnd | Error;
    if (next instanceof Error) throw next;
    return next;
  };
  const reason = await runWithRestarts(run, {
    log,
    stop: new AbortController().signal,
    retryMs: 1,
  });
  return [reason, count];
}

const stopped: ServerEnd = { kind: "stopped" };
const restart: ServerEnd = { kind: "restart", reason: "disk space is available again" };
const full = new ServerError("no space left on device");

test("a restart is retried while the disk is full again", async () => {
  expect(await outcomeOf(restart, full, full, restart, stopped)).toEqual([null, 5]);
  expect(await outcomeOf(restart, { kind: "failed", reason: "replaced" })).toEqual(["replaced", 2]);
});

test("a ServerError is fatal in the first start, and any other error is always fatal", async () => {
  await expect(outcomeOf(full, stopped)).rejects.toThrow("no space left");
  await expect(outcomeOf(restart, new TypeError("x"), stopped)).rejects.toThrow("x");
});

test("a stop signal cancels the wait before a retry", async () => {
  const stopping = new AbortController();
  const runs = [restart, full];
  const run = async (): Promise<ServerEnd> => {
    const next = runs.shift();
    if (runs.length === 0) setTimeout(() => stopping.abort(), 1);
    if (next instanceof Error) throw next;
    return next as ServerEnd;
  };
  const options = { log, stop: stopping.signal, retryMs: 60_000 };
  expect(await runWithRestarts(run, options)).toBeNull();
});

test("a restarted server that requests another restart at once has to wait", async () => {
  const stopping = new AbortController();
  let count = 0;
  const run = async (): Promise<ServerEnd> => {
    if (++count === 2) setImmediate(() => stopping.abort());
    return count > 2 ? stopped : restart;
  };
  await runWithRestarts(run, { log, stop: stopping.signal, retryMs: 60_000 });
  expect(count).toBe(2);
});
