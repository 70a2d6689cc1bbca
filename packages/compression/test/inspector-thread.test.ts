import { once } from "node:events";
import type { Worker } from "node:worker_threads";
import { crc32c } from "@sordini/base";
import {
  permissiveRecordRules,
  BatchBuilder,
  opaqueBatch,
  readBatchHeader,
} from "@sordini/records";
import { expect, test, vi } from "vitest";
import { InspectorThread } from "../src/inspector-thread.ts";
import { inspectionMsMax } from "../src/limits.ts";

const check = { kind: "check", rules: permissiveRecordRules } as const;

function batch(valueBytes = 100) {
  const builder = new BatchBuilder({ bytesMax: 1 << 28 });
  builder.append({ key: null, value: Buffer.alloc(valueBytes, 65) }, 1000);
  const bytes = builder.build({ crc32c });
  return opaqueBatch(bytes, { position: 0, header: readBatchHeader(bytes, 0) });
}

/** An inspector that has answered once, and the thread with which it did. */
async function idleThread() {
  const inspector = new InspectorThread();
  const workers: Worker[] = [];
  const noteWorker = (worker: Worker) => workers.push(worker);
  process.on("worker", noteWorker);
  expect(await inspector.ask(batch(), check)).toEqual({ maxTimestamp: 1000 });
  process.off("worker", noteWorker);
  return { inspector, worker: workers[0]! };
}

test("a thread that ended while nobody asked is replaced, and refuses no sound batch", async () => {
  const { inspector, worker } = await idleThread();
  await worker.terminate();
  expect(await inspector.ask(batch(), check)).toEqual({ maxTimestamp: 1000 });
  await inspector.close();
});

test("what goes wrong in it between two questions ends no process", async () => {
  const { inspector, worker } = await idleThread();
  expect(() => worker.emit("error", new Error("out of memory"))).not.toThrow();
  await inspector.close();
});

test("a thread that ends while it is told a batch refuses that one, and no more", async () => {
  const { inspector, worker } = await idleThread();
  const asked = inspector.ask(batch(8 << 20), check);
  void worker.terminate();
  const message = expect.stringContaining("its thread ended");
  expect(await asked).toMatchObject({ message });
  expect(await inspector.ask(batch(), check)).toEqual({ maxTimestamp: 1000 });
  await inspector.close();
});

test("what takes too long may be tried again; the next is answered by another thread", async () => {
  const { inspector, worker } = await idleThread();
  const stopped = once(worker, "exit");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  try {
    const asked = inspector.ask(batch(), check);
    // No answer can come in between: this is still the turn of the question.
    vi.advanceTimersByTime(inspectionMsMax);
    const message = expect.stringContaining(`longer than ${inspectionMsMax} ms`);
    expect(await asked).toMatchObject({ error: "REQUEST_TIMED_OUT", message });
  } finally {
    vi.useRealTimers();
  }
  await stopped;
  expect(await inspector.ask(batch(), check)).toEqual({ maxTimestamp: 1000 });
  await inspector.close();
});
