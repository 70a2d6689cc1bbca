import type { PartitionRef } from "@sordini/metadata";
import { isFailure } from "@sordini/base";
import { describe, expect, test } from "vitest";
import type { CursorResult, FetchCursor, FetchPartition, FetchRound } from "../src/api.ts";
import {
  fetchCursorsPerCallerMax,
  fetchHeldBytesPerCallerMax,
  fetchLooksPerTurnMax,
} from "../src/limits.ts";
import { callerAt, callFrom, valuesOf } from "./client.ts";
import { TestCluster } from "./cluster.ts";

type Results = readonly CursorResult<FetchPartition>[];

const round: FetchRound = {
  minBytes: 1,
  maxWaitMs: 5000,
  bytesMax: 1 << 20,
  isolation: "readCommitted",
};

/** One broker and a topic of so many partitions. */
async function start(partitions = 1) {
  const cluster = await TestCluster.start([1]);
  const topic = await cluster.topic("flights", { partitions });
  const at = (partition: number): PartitionRef => ({ ...topic, partition });
  return { cluster, at, open: (caller = "test") => opened(cluster, caller) };
}

function opened(cluster: TestCluster, caller: string): FetchCursor<FetchPartition> {
  const cursor = cluster.broker(1).openCursor<FetchPartition>(callerAt(caller));
  if (isFailure<FetchCursor<FetchPartition>>(cursor)) throw new Error(cursor.message);
  return cursor;
}

function place(ref: PartitionRef, offset = 0, bytesMax = 1 << 20): FetchPartition {
  return { ...ref, leaderEpoch: -1, offset, bytesMax };
}

/** Begins a round; its results appear once they are there. */
function begin(cursor: FetchCursor<FetchPartition>, asked = round): { results?: Results } {
  const begun: { results?: Results } = {};
  cursor.next(asked, (results) => (begun.results = results));
  return begun;
}

function valuesIn(results: Results | undefined): string[] {
  return (results ?? []).flatMap(({ result }) =>
    "error" in result ? [result.error] : result.runs.flatMap(valuesOf),
  );
}

function bytesIn(results: Results): number {
  return results.reduce((sum, { result }) => sum + ("error" in result ? 0 : result.sizeBytes), 0);
}

describe("a cursor", () => {
  test("goes on where its last round ended", async () => {
    const { cluster, at, open } = await start();
    const cursor = open();
    cursor.assign(place(at(0)));
    for (const value of ["a", "b"]) {
      const begun = begin(cursor);
      await cluster.at(1).produce(at(0), [value]);
      await cluster.time.settle();
      expect(valuesIn(begun.results)).toEqual([value]);
    }
  });

  test("looks at what has news and at nothing else", async () => {
    const { cluster, at, open } = await start(50);
    const cursor = open();
    for (let i = 0; i < 50; i++) cursor.assign(place(at(i)));
    const begun = begin(cursor);
    await cluster.time.settle();
    const reads = countReads(cluster);
    await cluster.at(1).produce(at(7), ["a"]);
    await cluster.time.settle();
    expect([valuesIn(begun.results), reads()]).toEqual([["a"], 1]);
  });

  test("a partition that is added while it waits is served, and costs one look", async () => {
    const { cluster, at, open } = await start(50);
    await cluster.at(1).produce(at(49), ["a"]);
    const cursor = open();
    for (let i = 0; i < 49; i++) cursor.assign(place(at(i)));
    const begun = begin(cursor);
    await cluster.time.settle();
    const reads = countReads(cluster);
    cursor.assign(place(at(49)));
    await cluster.time.settle();
    expect([valuesIn(begun.results), reads()]).toEqual([["a"], 1]);
  });

  test("a partition that is forgotten is not answered, nor is what was read of it", async () => {
    const { cluster, at, open } = await start(2);
    const cursor = open();
    cursor.assign(place(at(0)));
    cursor.assign(place(at(1)));
    const begun = begin(cursor, { ...round, minBytes: 100 });
    await cluster.at(1).produce(at(0), ["a"]);
    await cluster.time.settle();
    cursor.forget(at(0));
    await cluster.at(1).produce(at(1), ["b".repeat(100)]);
    await cluster.time.settle();
    expect(valuesIn(begun.results)).toEqual(["b".repeat(100)]);
  });

  test("keeps what it read until there is enough, and reads no batch twice", async () => {
    const { cluster, at, open } = await start();
    const cursor = open();
    cursor.assign(place(at(0)));
    const begun = begin(cursor, { ...round, minBytes: 200 });
    await cluster.time.settle();
    const reads = countReads(cluster);
    for (const value of ["a", "b", "c"]) {
      await cluster.at(1).produce(at(0), [value]);
      await cluster.time.settle();
    }
    expect([valuesIn(begun.results), reads()]).toEqual([["a", "b", "c"], 3]);
  });

  test("when the time is over it answers with what there is", async () => {
    const { cluster, at, open } = await start();
    const cursor = open();
    cursor.assign(place(at(0)));
    const begun = begin(cursor, { ...round, minBytes: 1000, maxWaitMs: 300 });
    await cluster.at(1).produce(at(0), ["a"]);
    await cluster.time.advance(250);
    expect(begun.results).toBeUndefined();
    await cluster.time.advance(70);
    expect(valuesIn(begun.results)).toEqual(["a"]);
  });

  test("everybody has a turn when one partition alone could fill each answer", async () => {
    const { cluster, at, open } = await start(2);
    for (let i = 0; i < 3; i++) await cluster.at(1).produce(at(0), [`${i}`]);
    await cluster.at(1).produce(at(1), ["other"]);
    const cursor = open();
    cursor.assign(place(at(0), 0, 1)); // one batch a round
    cursor.assign(place(at(1), 0, 1));
    const seen: string[][] = [];
    for (let i = 0; i < 4; i++) {
      const begun = begin(cursor, { ...round, bytesMax: 1 });
      await cluster.time.settle();
      seen.push(valuesIn(begun.results));
    }
    expect(seen).toEqual([["0"], ["other"], ["1"], ["2"]]);
  });

  test("an answer that a disk has half filled is not filled up batch by batch", async () => {
    const { cluster, at, open } = await start();
    const values = ["a", "b", "c", "d"].map((letter) => letter.repeat(300_000));
    for (const value of values) await cluster.at(1).produce(at(0), [value]);
    readFromDisk(cluster);
    const reads = countReads(cluster);
    const cursor = open();
    cursor.assign(place(at(0)));
    const begun = begin(cursor);
    await cluster.time.settle();
    expect(valuesIn(begun.results)).toEqual(values.slice(0, 3));
    expect(reads()).toBe(1);
  });

  test("an answer into which many small logs of a disk fit is filled with them", async () => {
    const { cluster, at, open } = await start(20);
    for (let i = 0; i < 20; i++) await cluster.at(1).produce(at(i), [`${i}`]);
    readFromDisk(cluster);
    const cursor = open();
    for (let i = 0; i < 20; i++) cursor.assign(place(at(i)));
    const begun = begin(cursor);
    await cluster.time.settle();
    expect(valuesIn(begun.results)).toEqual(Array.from({ length: 20 }, (_, i) => `${i}`));
  });

  test("a partition that fails is answered and forgotten", async () => {
    const { cluster, at, open } = await start();
    const cursor = open();
    cursor.assign(place(at(9)));
    cursor.assign(place(at(0)));
    const begun = begin(cursor);
    await cluster.time.advance(1);
    expect(valuesIn(begun.results)).toEqual(["UNKNOWN_TOPIC_OR_PARTITION"]);
    expect(cursor.size).toBe(1);
  });

  test("a partition that failed is not looked at again before that is answered", async () => {
    const { cluster, at, open } = await start(2);
    await cluster.at(1).produce(at(0), ["a"]);
    for (const { ref, log } of cluster.broker(1).replicas) {
      if (ref.partition === 0 && log !== null) log.read = () => new Promise(() => {});
    }
    const reads = countReads(cluster);
    const cursor = open();
    cursor.assign(place(at(0), 0, 1000));
    cursor.assign(place(at(1), 1));
    begin(cursor);
    await cluster.time.settle();
    await cluster.at(1).produce(at(1), ["a", "b"]);
    await cluster.time.settle();
    expect(reads()).toBe(1);
  });

  test("a wide one is looked at in turns", async () => {
    const { cluster, at, open } = await start(3);
    const cursor = open();
    const unknown = { topicId: "x".repeat(22) };
    for (let i = 0; i < 2 * fetchLooksPerTurnMax; i++) {
      cursor.assign(place({ ...unknown, partition: i }));
    }
    const other = open("other");
    other.assign(place(at(0)));
    const order: string[] = [];
    await cluster.at(1).produce(at(0), ["a"]);
    cursor.next(round, () => order.push("wide"));
    other.next(round, () => order.push("narrow"));
    await cluster.time.advance(1);
    expect(order).toEqual(["narrow", "wide"]);
  });
});

describe("cursors are bounded", () => {
  test("so many a caller, then it is refused and the others are not", async () => {
    const { cluster, open } = await start();
    const cursors = Array.from({ length: fetchCursorsPerCallerMax }, () => open("greedy"));
    const refused = cluster.broker(1).openCursor(callerAt("greedy"));
    expect(refused).toMatchObject({ error: "THROTTLING_QUOTA_EXCEEDED" });
    open("other").close();
    cursors[0]?.close();
    open("greedy");
  });

  test("a caller that does not read what it was answered is read no more", async () => {
    const { cluster, at, open } = await start();
    const batch = "x".repeat(900_000);
    await cluster.at(1).produce(at(0), [batch]);
    const answers: number[] = [];
    for (let i = 0; i < 40; i++) {
      const cursor = open("greedy");
      cursor.assign(place(at(0)));
      cursor.next(round, (results) => answers.push(results.length)); // and never asks again
    }
    await cluster.time.advance(1000);
    expect(answers.length * batch.length).toBeLessThanOrEqual(
      fetchHeldBytesPerCallerMax + 2 * batch.length,
    );
    const modest = open("modest");
    modest.assign(place(at(0)));
    const begun = begin(modest);
    await cluster.time.settle();
    expect(valuesIn(begun.results)).toEqual([batch]);
  });

  test("what is being read from a disk counts before it is there", async () => {
    const { cluster, at, open } = await start();
    await cluster.at(1).produce(at(0), ["x".repeat(900_000)]);
    const [replica] = cluster.broker(1).replicas;
    if (replica?.log) replica.log.read = () => new Promise(() => {});
    const reads = countReads(cluster);
    for (let i = 0; i < 40; i++) {
      const cursor = open("greedy");
      cursor.assign(place(at(0)));
      begin(cursor);
    }
    await cluster.time.settle();
    expect(reads()).toBe(fetchHeldBytesPerCallerMax / round.bytesMax);
  });

  // Also one who was sent all that he may have and asks for no more for long: a paused consumer.
  test.each(["close", "sent"] as const)(
    "those who wait for room go on when there is some (%s)",
    async (how) => {
      const { cluster, at, open } = await start();
      await cluster.at(1).produce(at(0), ["x".repeat(900_000)]);
      const cursors = Array.from({ length: 40 }, () => open("greedy"));
      let answered = 0;
      for (const cursor of cursors) {
        cursor.assign(place(at(0)));
        cursor.next({ ...round, maxWaitMs: 60_000 }, (results) => {
          answered += 1;
          const bytes = bytesIn(results);
          cluster.time.after(10, () => (how === "sent" ? cursor.sent(bytes) : cursor.close()));
        });
      }
      await cluster.time.advance(1000);
      expect(answered).toBe(40);
      for (const cursor of cursors) cursor.close();
    },
  );
});

test("what was answered counts until it has left, in the next rounds too", async () => {
  const { cluster, at, open } = await start();
  const cursor = open("greedy");
  cursor.assign(place(at(0)));
  const answers: number[] = [];
  for (let count = 0; count < 2 + fetchHeldBytesPerCallerMax / 900_000; count++) {
    await cluster.at(1).produce(at(0), ["x".repeat(900_000)]);
  }
  const next = (): void =>
    cursor.next(round, (results) => {
      answers.push(bytesIn(results));
      next();
    });
  next();
  await cluster.time.settle();
  const heldBytes = answers.reduce((sum, bytes) => sum + bytes, 0);
  expect(heldBytes).toBeGreaterThanOrEqual(fetchHeldBytesPerCallerMax);
  expect(heldBytes - (answers.at(-1) ?? 0)).toBeLessThan(fetchHeldBytesPerCallerMax);
  const before = answers.length;
  cursor.sent(answers[0] as number);
  await cluster.time.settle();
  expect(answers).toHaveLength(before + 1);
  cursor.close();
});

test("what was read of a partition that then fails is held by nobody", async () => {
  const { cluster, at, open } = await start();
  const cursor = open("greedy");
  const size = 900_000;
  for (let i = 0; i * size <= fetchHeldBytesPerCallerMax; i++) {
    const name = `passing-${i}`;
    const passing = await cluster.topic(name);
    cursor.assign(place(passing));
    const begun = begin(cursor, { ...round, minBytes: round.bytesMax });
    await cluster.at(1).produce(passing, ["x".repeat(size)]);
    await cluster.time.settle();
    expect(begun.results).toBeUndefined(); // there is not enough yet
    cluster.controller.run({ kind: "deleteTopics", names: [name], topicIds: [] });
    await cluster.time.advance(20);
    expect(valuesIn(begun.results)).toEqual(["UNKNOWN_TOPIC_ID"]);
  }
  await cluster.at(1).produce(at(0), ["a"]);
  cursor.assign(place(at(0)));
  const begun = begin(cursor);
  await cluster.time.settle();
  expect(valuesIn(begun.results)).toEqual(["a"]);
  cursor.close();
});

/** From now on nothing of the broker's logs is there at once. */
function readFromDisk(cluster: TestCluster): void {
  for (const { log } of cluster.broker(1).replicas) {
    if (log === null) continue;
    const read = log.read.bind(log);
    log.read = (request) => Promise.resolve(read(request));
  }
}

/** Counts what is read of the broker's logs from now on. */
function countReads(cluster: TestCluster): () => number {
  let count = 0;
  for (const { log } of cluster.broker(1).replicas) {
    if (log === null) continue;
    const read = log.read.bind(log);
    log.read = (request) => {
      count += 1;
      return read(request);
    };
  }
  return () => count;
}

test("a reader whose records are deleted while they come from the disk is told so", async () => {
  const { cluster, at, open } = await start();
  for (const value of ["a", "b"]) await cluster.at(1).produce(at(0), [value]);
  await cluster.shutdown(1);
  await cluster.startBroker(1);
  await cluster.time.advance(100);
  const disk = cluster.disks.get(1)!;
  disk.onOperation = ({ kind }) => {
    if (kind !== "read") return undefined;
    disk.onOperation = undefined;
    return new Promise<void>((resolve) => void cluster.time.after(200, resolve));
  };
  const cursor = open();
  cursor.assign(place(at(0)));
  const begun = begin(cursor);
  await cluster.time.settle();
  const asked = { ...at(0), leaderEpoch: -1, beforeOffset: 1 };
  void cluster.broker(1).deleteRecords([asked], callFrom("test"));
  await cluster.time.until(() => begun.results !== undefined);
  const next = begin(cursor);
  await cluster.time.until(() => next.results !== undefined);
  expect([begun, next].flatMap(({ results }) => valuesIn(results))).toEqual([
    "OFFSET_OUT_OF_RANGE",
  ]);
});
