import type { CursorResult, FetchCursor, FetchPartition } from "@sordini/broker";
import { expect, test } from "vitest";
import {
  consumeAnswersUnderWayMax,
  consumeCreditBytesMax,
  consumeUnderWayBytesMax,
} from "../../src/limits.ts";
import { callersBy } from "../../src/services/callers.ts";
import { ConsumeSession } from "../../src/services/consume.ts";

// A partition that always has more, answered as often as it is asked for, and a client that reads
// when the test says so.

class Reader {
  written = 0;
  readonly taken: (() => void)[] = [];
  sentBytes = 0;
  hasRoom = true;
  isClosed = false;
  refusal: string | null = null;
  /** Asks for another partition, with credit. */
  readonly ask: () => void;
  #soon: (() => void)[] = [];

  constructor(answerBytes: number) {
    let receive: (message: unknown) => void = () => undefined;
    const stream = {
      on: (event: string, listener: never) => {
        if (event === "data") receive = listener;
      },
      write: (_message: unknown, taken: () => void) => {
        this.written += 1;
        this.taken.push(taken);
        return false;
      },
      getPeer: () => "reader:1",
      metadata: { get: () => [] },
      end: () => undefined,
      emit: (_event: "error", error: Error) => {
        this.refusal = error.message;
        return true;
      },
    };
    const openCursor = () => this.#cursor(answerBytes) as FetchCursor<never>;
    const failed = () => ({ errorCode: 1, errorMessage: "no", currentLeader: null });
    void new ConsumeSession(
      { broker: { openCursor }, failed },
      stream,
      callersBy("CLIENTS")(stream),
    );
    const ref = { topicId: "t", partition: 0, leaderEpoch: -1, assignmentId: 1, offset: 0 };
    this.ask = () => {
      receive({ creditBytes: consumeCreditBytesMax, assign: [ref], unassign: [] });
      this.turns();
    };
    this.ask();
  }

  turns(): void {
    for (let turn = 0; turn < 100; turn++) for (const each of this.#soon.splice(0)) each();
  }

  #cursor(sizeBytes: number): FetchCursor<FetchPartition> {
    let asked: FetchPartition | null = null;
    const bounds = { highWatermark: 9, lastStable: 9, logStart: 0 };
    const result = { ...bounds, runs: [], sizeBytes, nextOffset: 1 };
    const answer = (): CursorResult<FetchPartition>[] => [{ requested: asked as never, result }];
    const hasRoom = () => this.hasRoom;
    return {
      size: 1,
      get hasCapacity() {
        return hasRoom();
      },
      assign: (partition) => (asked = partition),
      forget: () => undefined,
      standing: () => result,
      next: (_round, done) => void this.#soon.push(() => done(answer())),
      sent: (bytes) => (this.sentBytes += bytes),
      close: () => {
        this.isClosed = true;
      },
    };
  }
}

test.each([
  ["small ones do not wait for each other", 100, consumeAnswersUnderWayMax],
  ["up to so many bytes", consumeUnderWayBytesMax / 4, 4],
  ["one large one is under way at a time", consumeUnderWayBytesMax, 1],
])("answers that have not left: %s", (_, answerBytes, underWay) => {
  const reader = new Reader(answerBytes);
  expect(reader.written).toBe(underWay);
  reader.taken.shift()?.();
  reader.turns();
  expect([reader.written, reader.sentBytes]).toEqual([underWay + 1, answerBytes]);
});

test("a stream that is refused holds nothing from then on, and is heard no more", () => {
  const reader = new Reader(consumeUnderWayBytesMax);
  reader.hasRoom = false;
  reader.ask();
  expect(reader.refusal).toContain("hold as many partitions as they may");
  expect(reader.isClosed).toBe(true);
  reader.hasRoom = true;
  for (const taken of reader.taken) taken();
  reader.ask();
  expect(reader.written).toBe(1);
});
