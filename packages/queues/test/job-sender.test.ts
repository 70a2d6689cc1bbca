import { Budget, crc32c, failure, RateLimitedLogger, utf8Decode, utf8Encode } from "@sordini/base";
import { ClusterView } from "@sordini/broker/feature";
import {
  emptySchedule,
  type Job,
  type JobContent,
  type ScheduleChange,
  type SchedulerCommand,
  schedulerMachine,
} from "@sordini/coordinators/scheduler";
import { emptyImage, replayAll } from "@sordini/metadata";
import { producerEpochMax } from "@sordini/model";
import {
  BatchBuilder,
  defaultPartitionOf,
  iterateBatches,
  iterateRecords,
  readBatchHeader,
  recordBytesOf,
} from "@sordini/records";
import { expect, test, vi } from "vitest";
import type { AppendOnceResult, IntendedBatch } from "../src/append-once.ts";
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

/** Returns a shard with the jobs "a" to "f", whose log has lost "f". A job's value is its id. */
function shardWith(content: Partial<JobContent>) {
  let state = schedulerMachine.emptyState;
  let sequence = 0;
  const run = (command: SchedulerCommand) => {
    const plan = schedulerMachine.plan(state, command, {
      nextOffset: 0,
      portion: { used: 0, limit: Infinity },
    });
    ({ state } = plan);
    return plan.batch?.records ?? [];
  };
  const alter = (changes: ScheduleChange[]) =>
    run({ kind: "alter", topicId, writerId: "w", sequence: sequence++, changes, nowMs: 0 });
  const timing = { dueMs: 0, deduplicateMs: 0, cron: "", timeZone: "" };
  const blank = { ...timing, partition: 0, key: null, headers: [] };
  const records = alter(
    "abcdef"
      .split("")
      .map((id) => ({ kind: "add", id, job: { ...blank, value: utf8Encode(id), ...content } })),
  );
  const builder = new BatchBuilder({ bytesMax: 4096 });
  for (const record of records.slice(0, 5))
    builder.append(schedulerMachine.encodeRecord(record), 0);
  const recordSets = [builder.build({ crc32c })];
  return {
    source: { logStart: 0, read: vi.fn(() => ({ recordSets, nextOffset: 5 })) },
    producerIds: nearlyExhaustedIds(),
    onEnded: vi.fn(),
    schedule: () => state.image.get(topicId) ?? emptySchedule,
    execute: vi.fn<JobSenderOptions["execute"]>(async (command) => Boolean(run(command))),
    cancel: (id: string) => alter([{ kind: "cancel", id }]),
  };
}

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

/** Returns producer ids from 7 on, each of which has two epochs left. */
function nearlyExhaustedIds() {
  let producerId = 7;
  const producerEpoch = producerEpochMax - 1;
  return {
    init: vi.fn(async (): Promise<object> => ({ producerId: producerId++, producerEpoch })),
  };
}

function start(content: Partial<JobContent> = {}, leaders = [0, 0, 0], shard = shardWith(content)) {
  const time = new VirtualTime();
  const log = new MemoryLog();
  const view = viewWith(leaders);
  const waiting = new WaitingJobs();
  const inFlightBytes = new Budget({ total: 1000 });
  const topic = view.image.topics.get(topicId)!;
  const jobs = [...shard.schedule().byDue];
  /** The producer id, the epoch and the `fromOffset` of each append. */
  const stamps: string[] = [];
  const append = vi.fn(async (_batch: string): Promise<AppendOnceResult> => ({ baseOffset: 0 }));
  const offsetsOf = vi.fn<() => Promise<object>>().mockResolvedValue({ highWatermark: 3 });
  const sender = new JobSender({
    view,
    clock: time,
    timers: time,
    crc32c,
    waiting,
    inFlightBytes,
    ...shard,
    warnings: new RateLimitedLogger({ log, now: () => 0, pauseMs: 0 }),
    leaders: {
      offsetsOf,
      appendOnce: ({ partition, batch, fromOffset }: IntendedBatch) => {
        const header = readBatchHeader(batch, 0);
        stamps.push(`${header.producerId}/${header.producerEpoch}@${fromOffset}`);
        return append(`${partition.partition}:${valuesOf(batch)}`);
      },
    },
  } as unknown as JobSenderOptions);
  return {
    sender,
    time,
    log,
    waiting,
    inFlightBytes,
    shard,
    stamps,
    offsetsOf,
    retry: async (afterMs = 1_000) => {
      await time.advance(afterMs);
      sender.retry(topic);
      await time.advance(1);
    },
    append,
    send: async (ids: string) => {
      const sent = sender.send(
        topic,
        jobs.filter(({ id }) => ids.includes(id)),
        0,
      );
      await Promise.all([sent, time.advance(50)]);
    },
    /** Makes the next append wait, and returns the function that ends it. */
    holdAppend: () => {
      const { promise, resolve } = Promise.withResolvers<AppendOnceResult>();
      append.mockReturnValueOnce(promise);
      return (result: AppendOnceResult) => {
        resolve(result);
        return time.advance(1);
      };
    },
    batches: () => append.mock.calls.join(" "),
    delivered: () => idsOf(jobs.filter((job) => !shard.schedule().byDue.get(job))),
    /** Takes all jobs that will be retried. */
    retried: () => idsOf(Array.from({ length: 5 }, () => waiting.take(Number.MAX_VALUE)).flat()),
  };
}

test("jobs are appended in order, and count as delivered only after the commit", async () => {
  const { send, holdAppend, batches, delivered, retried, inFlightBytes } = start();
  const end = holdAppend();
  await send("abcde");
  expect([delivered(), inFlightBytes.used]).toEqual(["", 18]);
  await end({ baseOffset: 0 });
  expect([batches(), delivered(), retried()]).toEqual(["0:ab", "ab", "cde"]);
  expect(inFlightBytes.used).toBe(0);
});

test("later jobs wait for the append in flight, and no longer", async () => {
  const { send, holdAppend, batches, waiting, time } = start();
  const end = holdAppend();
  await send("a");
  await send("bc");
  await end({ baseOffset: 0 });
  expect([batches(), idsOf(waiting.take(time.monotonicMs()))]).toEqual(["0:a", "bc"]);
});

test.each([retriable, invalid])(
  "after $error, the same batch is sent again later",
  async (error) => {
    const { send, append, retry, batches, stamps, delivered, log } = start();
    append.mockResolvedValueOnce(error).mockResolvedValueOnce(9);
    await send("ab");
    await retry(0);
    await send("c");
    expect([batches(), delivered()]).toEqual(["0:ab", ""]);
    await retry();
    await retry(0);
    expect([batches(), delivered()]).toEqual(["0:ab 0:ab 0:ab", "ab"]);
    expect(stamps).toEqual(["7/32766@3", "7/32766@3", "7/32766@9"]);
    expect(log.lines).toMatchObject([{ fields: { topic: "a", error: error.error } }]);
  },
);

test("a successor repeats an intent before later jobs, even if partitions were added", async () => {
  const first = start({ partition: -1, key: utf8Encode("k") }, [0]);
  await first.send("a");
  first.holdAppend();
  await first.send("b");
  const { retry, batches, stamps, delivered, waiting } = start({}, [0, 0, 0], first.shard);
  expect(waiting.isIdle(0)).toBe(false);
  await retry(0);
  expect([batches(), delivered(), stamps]).toEqual(["0:b", "b", first.stamps.slice(1)]);
});

test("each batch has a new epoch, and the last epoch is followed by a new producer", async () => {
  const { send, stamps } = start();
  for (const id of "abc") await send(id);
  expect(stamps).toEqual(["7/32766@3", "7/32767@3", "8/32766@3"]);
});

test.each(["partition", "shard"])("no intent is stored while the %s fails", async (failing) => {
  const { send, offsetsOf, shard, batches, retried, waiting, time } = start();
  if (failing === "shard") shard.execute.mockResolvedValue(false);
  else offsetsOf.mockResolvedValue(retriable);
  await send("ab");
  expect(waiting.readyAtMs).toBeGreaterThan(time.monotonicMs());
  expect([batches(), retried(), shard.schedule().intents.size]).toEqual(["", "ab", 0]);
});

test("an intent whose end could not be stored is tried again", async () => {
  const { send, holdAppend, shard, retry, delivered } = start();
  const end = holdAppend();
  await send("a");
  shard.execute.mockResolvedValueOnce(false);
  await end({ baseOffset: 0 });
  await retry();
  expect(delivered()).toBe("a");
});

test.each([
  ["is missing from the log", "f", {}],
  ["is too large", "a", { value: new Uint8Array(100) }],
])("a job that %s is kept", async (_, id, content) => {
  const { send, batches, delivered, retried } = start(content);
  await send(id);
  expect([batches(), delivered(), retried()]).toEqual(["", "", id]);
});

test("a job that is cancelled while it is read is not sent", async () => {
  const { send, shard, batches, retried } = start();
  const sent = send("abc");
  shard.cancel("a");
  await sent;
  expect([batches(), retried()]).toEqual(["0:bc", ""]);
});

test("rounds are bounded, and find a job behind the cursor only when it is due", () => {
  const jobAt = (dueMs: number, sizeBytes = 1): Job => ({
    id: `${dueMs}`,
    dueMs,
    offset: dueMs,
    sizeBytes,
    deduplicateMs: 0,
  });
  let byDue = emptySchedule.byDue.with(jobAt(10, 1 << 20));
  for (let dueMs = 11; dueMs < 600; dueMs++) byDue = byDue.with(jobAt(dueMs));
  const waiting = new WaitingJobs();
  expect([9, 520, 520, 520].map((ms) => waiting.takeDue(byDue, ms).length)).toEqual([
    0, 1, 500, 10,
  ]);
  for (const dueMs of [1, 5]) waiting.onAdded(jobAt(dueMs), 2);
  expect([idsOf(waiting.take(0)), waiting.nextDueMs(byDue.with(jobAt(5)))]).toEqual(["1", 5]);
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

test("the delay before a retry grows with each failure", async () => {
  const { sender, send, append, retry, time } = start();
  expect(sender.retryAtMs).toBe(Infinity);
  append.mockResolvedValue(retriable);
  await send("a");
  const delayMs = () => sender.retryAtMs - time.monotonicMs();
  await retry(delayMs());
  const secondMs = delayMs();
  await retry(secondMs);
  expect(append).toHaveBeenCalledTimes(3);
  expect(delayMs()).toBeGreaterThan(secondMs);
});

test("a delivery reads its jobs once, skips cancelled ones, and reports its end", async () => {
  const { send, shard, offsetsOf } = start();
  shard.cancel("a");
  for (const id of "ab") await send(id);
  expect(shard.source.read).toHaveBeenCalledOnce();
  expect(shard.onEnded).toHaveBeenCalledOnce();
  expect(offsetsOf).toHaveBeenCalledWith({ topicId, partition: 0 }, expect.any(Number));
});

test("a missing record and a missing producer id are logged", async () => {
  const { send, shard, log, batches } = start({ partition: -1 });
  shard.producerIds.init.mockResolvedValueOnce(retriable);
  await send("af");
  expect(batches()).toBe("");
  expect(log.lines).toMatchObject([
    { fields: { id: "f", error: "CORRUPT_MESSAGE" } },
    { fields: { error: retriable.error } },
  ]);
});

test("a batch whose only job is cancelled does not block its partition", async () => {
  const { send, shard, offsetsOf, batches } = start();
  offsetsOf.mockImplementationOnce(async () => {
    shard.cancel("a");
    return { highWatermark: 3 };
  });
  for (const id of "ab") await send(id);
  expect(batches()).toBe("0:b");
});

test("a successor keeps an intent whose records it cannot read", async () => {
  const { holdAppend, send, shard } = start();
  holdAppend();
  await send("a");
  shard.source.logStart = 5;
  shard.source.read.mockReturnValue({ recordSets: [], nextOffset: 5 });
  const { retry, batches, delivered } = start({}, [0], shard);
  await retry(0);
  expect([batches(), delivered()]).toEqual(["", ""]);
});
