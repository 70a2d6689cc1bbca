import { setImmediate as nextTick } from "node:timers/promises";
import type { ClientCursor, FetchPartition } from "@sordini/broker";
import { plaintextIdentity } from "@sordini/security";
import { expect, test } from "vitest";
import {
  consumeCreditBytesMax,
  consumeUnsentBytesMax,
  responsesInFlightMax,
} from "../../src/limits.ts";
import { type ConsumeOptions, ConsumeSession } from "../../src/services/consume.ts";
import { contextsOn } from "../../src/services/request-context.ts";

/** Consumes a partition that always has more records, and reads only when the test says so. */
class Consumer {
  writeCount = 0;
  /** The callbacks that report each written response as sent. */
  readonly unsent: (() => void)[] = [];
  sentBytes = 0;
  hasCapacity = true;
  isClosed = false;
  refusal: string | null = null;
  #receive: (message: unknown) => void = () => undefined;
  #assigned: FetchPartition[] = [];

  constructor(responseBytes: number) {
    const stream = {
      on: (event: string, listener: never) => {
        if (event === "data") this.#receive = listener;
      },
      write: (_message: unknown, onSent: () => void) => {
        this.writeCount += 1;
        this.unsent.push(onSent);
        return false;
      },
      getPeer: () => "consumer:1",
      metadata: { get: () => [] },
      identity: plaintextIdentity,
      principal: "User:ANONYMOUS",
      end: () => undefined,
      emit: (_event: "error", error: Error) => {
        this.refusal = error.message;
        return true;
      },
    };
    const offsets = { highWatermark: 9, lastStable: 9, logStart: 0, nextOffset: 1 };
    const result = { ...offsets, recordSets: [], sizeBytes: responseBytes };
    const broker = {
      openCursor: () => this.#cursor(),
      fetch: async () => this.#assigned.map((requested) => ({ requested, result })),
    } as ConsumeOptions["broker"];
    const failed = () => ({ errorCode: 1, errorMessage: "failed", currentLeader: null });
    void new ConsumeSession({ broker, failed }, stream, contextsOn("CLIENTS")(stream));
  }

  /** Assigns the partition and grants credit, and lets the session write all that it may. */
  async assign(): Promise<void> {
    const partition = { topicId: "t", partition: 0, leaderEpoch: -1, assignmentId: 1, offset: 0 };
    this.#receive({ creditBytes: consumeCreditBytesMax, assign: [partition], unassign: [] });
    await nextTick();
  }

  #cursor(): Partial<ClientCursor<FetchPartition>> {
    const hasCapacity = () => this.hasCapacity;
    return {
      size: 1,
      get hasCapacity() {
        return hasCapacity();
      },
      assign: (partition) => (this.#assigned = [partition]),
      sent: (bytes) => (this.sentBytes += bytes),
      close: () => (this.isClosed = true),
    };
  }
}

test.each([
  ["small responses are limited by their number", 100, responsesInFlightMax],
  ["medium responses are limited by their bytes", consumeUnsentBytesMax / 4, 4],
  ["large responses are written one at a time", consumeUnsentBytesMax, 1],
])("while a client does not read, %s", async (_, responseBytes, unsentCount) => {
  const consumer = new Consumer(responseBytes);
  await consumer.assign();
  expect(consumer.writeCount).toBe(unsentCount);
  consumer.unsent.shift()?.();
  await nextTick();
  expect([consumer.writeCount, consumer.sentBytes]).toEqual([unsentCount + 1, responseBytes]);
});

test("a refused stream closes its cursor and ignores later requests", async () => {
  const consumer = new Consumer(consumeUnsentBytesMax);
  await consumer.assign();
  consumer.hasCapacity = false;
  await consumer.assign();
  expect(consumer.refusal).toContain("Too many partitions");
  expect(consumer.isClosed).toBe(true);
  consumer.hasCapacity = true;
  for (const onSent of consumer.unsent) onSent();
  await consumer.assign();
  expect(consumer.writeCount).toBe(1);
});
