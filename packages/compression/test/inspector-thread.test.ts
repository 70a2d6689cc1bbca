import { once } from "node:events";
import type { Worker } from "node:worker_threads";
import { crc32c, requestTimeoutMsDefault } from "@sordini/base";
import {
  permissiveRecordRules,
  BatchBuilder,
  opaqueBatch,
  readBatchHeader,
} from "@sordini/records";
import { expect, test, vi } from "vitest";
import { InspectorThread } from "../src/inspector-thread.ts";

const check = { kind: "check", rules: permissiveRecordRules } as const;

function batch(valueBytes = 100) {
  const builder = new BatchBuilder({ bytesMax: 1 << 28 });
  builder.append({ key: null, value: Buffer.alloc(valueBytes, 65) }, 1000);
  const bytes = builder.build({ crc32c });
  return opaqueBatch(bytes, { position: 0, header: readBatchHeader(bytes, 0) });
}

/** Returns an inspector that has completed one query, and its worker. */
async function idleThread() {
  const inspector = new InspectorThread();
  const workers: Worker[] = [];
  const noteWorker = (worker: Worker) => workers.push(worker);
  process.on("worker", noteWorker);
  expect(await inspector.inspect(batch(), check)).toEqual({ maxTimestamp: 1000 });
  process.off("worker", noteWorker);
  return { inspector, worker: workers[0]! };
}

test("a worker that exited while idle is replaced without failing a batch", async () => {
  const { inspector, worker } = await idleThread();
  await worker.terminate();
  expect(await inspector.inspect(batch(), check)).toEqual({ maxTimestamp: 1000 });
  await inspector.close();
});

test("an error in an idle worker does not crash the process", async () => {
  const { inspector, worker } = await idleThread();
  expect(() => worker.emit("error", new Error("out of memory"))).not.toThrow();
  await inspector.close();
});

test("a worker that exits during a query fails only that query", async () => {
  const { inspector, worker } = await idleThread();
  const pending = inspector.inspect(batch(8 << 20), check);
  void worker.terminate();
  const message = expect.stringContaining("the worker thread exited");
  expect(await pending).toMatchObject({ message });
  expect(await inspector.inspect(batch(), check)).toEqual({ maxTimestamp: 1000 });
  await inspector.close();
});

test("a slow query fails with a retriable error, and the next uses a new worker", async () => {
  const { inspector, worker } = await idleThread();
  const stopped = once(worker, "exit");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  try {
    const pending = inspector.inspect(batch(), check);
    // The result cannot arrive first, because the event loop has not run since the query.
    vi.advanceTimersByTime(requestTimeoutMsDefault);
    const message = expect.stringContaining(`longer than ${requestTimeoutMsDefault} ms`);
    expect(await pending).toMatchObject({ error: "REQUEST_TIMED_OUT", message });
  } finally {
    vi.useRealTimers();
  }
  await stopped;
  expect(await inspector.inspect(batch(), check)).toEqual({ maxTimestamp: 1000 });
  await inspector.close();
});
