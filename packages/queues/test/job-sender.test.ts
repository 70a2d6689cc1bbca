import {
  Budget,
  crc32c,
  type Failure,
  failure,
  RateLimitedLogger,
  utf8Decode,
  utf8Encode,
} from "@sordini/base";
import { ClusterView } from "@sordini/broker/feature";
import {
  emptySchedule,
  type Job,
  type JobContent,
  schedulerMachine,
} from "@sordini/coordinators/scheduler";
import { emptyImage, type PartitionRef, replayAll } from "@sordini/metadata";
import {
  BatchBuilder,
  defaultPartitionOf,
  iterateBatches,
  iterateRecords,
  recordBytesOf,
} from "@sordini/records";
import { expect, test, vi } from "vitest";
import { JobSender, type JobSenderOptions } from "../src/scheduler/job-sender.ts";
import { WaitingJobs } from "../src/scheduler/waiting-jobs.ts";
import { MemoryLog, VirtualTime } from "@sordini/broker/test-virtual-time";

const topicId = "AAAAAAAAAAAAAAAAAAAAAg";
const retriable = failure("NOT_ENOUGH_REPLICAS", "The ISR is too small");
const invalid = failure("INVALID_RECORD", "The record is invalid");

/** Returns a view of a topic whose batches have space for two jobs. */
function viewWith(leaders: readonly number[]): ClusterView {
  const view = new ClusterView(topicId, { known: 1 }, { staticConfigs: new Map() });
  const resource = { type: "topic", name: "a" } as const;
  const state = { topicId, replicas: [0], isr: [0], leaderEpoch: 0, partitionEpoch: 0 };
  view.image = replayAll(emptyImage, [
    { kind: "topic", v: 1, topicId, name: "a", internal: false },
    { kind: "configSet", v: 1, resource, key: "max.message.bytes", value: "80" },
    ...leaders.map(
      (leader, partition) => ({ kind: "partition", v: 1, ...state, partition, leader }) as const,
    ),
  ]);
  return view;
}

/** Returns the scheduler's log, with the jobs "a" to "e". The value of a job is its id. */
function sourceWith(content: Partial<JobContent>) {
  const builder = new BatchBuilder({ bytesMax: 4096 });
  for (const id of "abcde") {
    const value = {
      partition: 0,
      key: null,
      value: utf8Encode(id),
      headers: [],
      dueMs: 0,
      ...content,
    };
    builder.append(schedulerMachine.encodeRecord({ kind: "job", topicId, id, value }), 0);
  }
  const recordSets = [builder.build({ crc32c })];
  return { logStart: 0, read: () => ({ recordSets, nextOffset: 5 }) };
}

const jobOf = (id: string): Job => ({ id, offset: "abcdef".indexOf(id), dueMs: 0, sizeBytes: 10 });
const idsOf = (jobs: readonly Job[]) => jobs.map(({ id }) => id).join("");

function valuesOf(bytes: Uint8Array): string {
  let values = "";
  for (const batch of iterateBatches(bytes)) {
    for (const { value } of iterateRecords(recordBytesOf(bytes, batch), batch.header)) {
      values += utf8Decode(value!);
    }
  }
  return values;
}

function start(content: Partial<JobContent> = {}, leaders = [0, 0, 0]) {
  const time = new VirtualTime();
  const log = new MemoryLog();
  const view = viewWith(leaders);
  const waiting = new WaitingJobs(emptySchedule);
  const inFlightBytes = new Budget({ total: 1000 });
  const replaced = new Set<string>();
  const delivered: Job[] = [];
  const append = vi.fn<(batch: string) => Promise<Failure | null>>().mockResolvedValue(null);
  const sender = new JobSender({
    view,
    clock: time,
    timers: time,
    crc32c,
    waiting,
    inFlightBytes,
    source: sourceWith(content),
    warnings: new RateLimitedLogger({ log, now: () => 0, pauseMs: 0 }),
    leaders: {
      append: (ref: PartitionRef, bytes: Uint8Array) =>
        append(`${ref.partition}:${valuesOf(bytes)}`),
    },
    isWanted: ({ id }: Job) => !replaced.has(id),
    onAppended: (jobs: readonly Job[]) => delivered.push(...jobs),
  } as unknown as JobSenderOptions);
  return {
    time,
    log,
    waiting,
    inFlightBytes,
    replaced,
    append,
    send: async (ids: string) => {
      const sent = sender.send(view.image.topics.get(topicId)!, ids.split("").map(jobOf));
      await Promise.all([sent, time.advance(50)]);
    },
    /** Makes the next append wait, and returns the function that ends it. */
    holdAppend: () => {
      const { promise, resolve } = Promise.withResolvers<Failure | null>();
      append.mockReturnValueOnce(promise);
      return (result: Failure | null) => {
        resolve(result);
        return time.advance(1);
      };
    },
    batches: () => append.mock.calls.join(" "),
    delivered: () => idsOf(delivered),
    /** Takes all jobs that will be retried. */
    retried: () => idsOf(Array.from({ length: 5 }, () => waiting.take(Number.MAX_VALUE)).flat()),
  };
}

test("jobs are appended in order, and count as delivered only after the commit", async () => {
  const { send, holdAppend, batches, delivered, retried, inFlightBytes } = start();
  const end = holdAppend();
  await send("abcde");
  expect([delivered(), inFlightBytes.used]).toEqual(["", 50]);
  await end(null);
  expect([batches(), delivered(), retried()]).toEqual(["0:ab 0:cd 0:e", "abcde", ""]);
  expect(inFlightBytes.used).toBe(0);
});

test("later jobs wait for the append in flight, and no longer", async () => {
  const { send, holdAppend, batches, waiting, time } = start();
  const end = holdAppend();
  await send("a");
  await send("bc");
  await end(null);
  expect([batches(), idsOf(waiting.take(time.monotonicMs()))]).toEqual(["0:a", "bc"]);
});

test("after a retriable error, exactly the uncommitted jobs are retried later", async () => {
  const { send, append, batches, delivered, retried, waiting, time, log } = start();
  append.mockResolvedValueOnce(null).mockResolvedValueOnce(retriable);
  const startMs = time.monotonicMs();
  await send("abcde");
  expect(waiting.readyAtMs).toBeGreaterThan(startMs);
  expect([batches(), delivered(), retried()]).toEqual(["0:ab 0:cd", "ab", "cde"]);
  expect(log.lines).toMatchObject([{ fields: { topic: "a", error: retriable.error } }]);
});

test("a job that the leader refuses is kept, and does not block the others", async () => {
  const { send, append, batches, delivered, retried, log } = start();
  append.mockImplementation(async (batch) => (batch.includes("b") ? invalid : null));
  await send("abc");
  expect([batches(), delivered(), retried()]).toEqual(["0:ab 0:a 0:b 0:c", "ac", "b"]);
  expect(log.lines).toMatchObject([{ fields: { id: "b", error: invalid.error } }]);
});

test.each([
  ["is missing from the log", "f", {}],
  ["is too large", "a", { value: new Uint8Array(100) }],
])("a job that %s is kept", async (_, id, content) => {
  const { send, batches, delivered, retried } = start(content);
  await send(id);
  expect([batches(), delivered(), retried()]).toEqual(["", "", id]);
});

test("a job that is replaced while it is read is not sent", async () => {
  const { send, replaced, batches, retried } = start();
  const sent = send("ab");
  replaced.add("a");
  await sent;
  expect([batches(), retried()]).toEqual(["0:b", ""]);
});

test.each([
  { ids: "abc", id: "c", result: null, expected: ["0:ab", ""] },
  { ids: "abc", id: "b", result: retriable, expected: ["0:ab", "ac"] },
  { ids: "a", id: "a", result: invalid, expected: ["0:a", ""] },
  { ids: "ab", id: "a", result: invalid, expected: ["0:ab 0:b", ""] },
])("job $id of $ids is dropped if it is replaced during an append", async (each) => {
  const { send, holdAppend, replaced, batches, retried } = start();
  const end = holdAppend();
  await send(each.ids);
  replaced.add(each.id);
  await end(each.result);
  expect([batches(), retried()]).toEqual(each.expected);
});

test("a job with a key goes to the key's partition", async () => {
  const key = utf8Encode("k");
  const { send, batches } = start({ partition: -1, key });
  for (const id of "ab") await send(id);
  const partition = defaultPartitionOf(key, 3);
  expect(batches()).toBe(`${partition}:a ${partition}:b`);
});

test("jobs without a key rotate over the idle partitions that have a leader", async () => {
  const { send, holdAppend, batches } = start({ partition: -1 }, [0, -1, 0, 0]);
  holdAppend();
  for (const id of "abcd") await send(id);
  expect(batches()).toBe("0:a 2:b 3:c 2:d");
});

test("they also rotate if no partition has a leader", async () => {
  const { send, batches } = start({ partition: -1 }, [-1, -1]);
  for (const id of "ab") await send(id);
  expect(batches()).toBe("0:a 1:b");
});
