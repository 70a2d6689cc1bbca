// A member of a classic group, with eager rebalances and automatic commits.

import { Kafka, type LogEntry, logLevel } from "kafkajs";
import { kafkajsSecurityOf } from "../../../cluster/credentials.ts";
import { options, report, untilAskedToLeave } from "./program.ts";

const { topic } = options;
let generation = -1;
let owned: readonly number[] = [];

const consumer = new Kafka({
  brokers: options.bootstrap.split(","),
  ...kafkajsSecurityOf(options.credentials),
  // kafkajs looks for a new coordinator only after it has exhausted its retries on the dead one.
  retry: { initialRetryTime: 100, retries: 3 },
  logLevel: logLevel.DEBUG,
  logCreator: () => readLog,
}).consumer({
  groupId: options.group,
  sessionTimeout: options.sessionTimeoutMs,
  heartbeatInterval: options.heartbeatIntervalMs,
  maxWaitTimeInMs: 100, // kafkajs sends heartbeats only between fetches.
  retry: { initialRetryTime: 100, retries: 3 },
});

consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
  release();
  owned = payload.memberAssignment[topic] ?? [];
  report({ kind: "assigned", partitions: owned, epoch: generation });
});
consumer.on(consumer.events.REBALANCING, release);
consumer.on(consumer.events.COMMIT_OFFSETS, ({ payload }) => {
  for (const { partition, offset } of payload.topics.flatMap(({ partitions }) => partitions)) {
    // `partition` is a string at run time, despite its declared type.
    report({ kind: "committed", partition: Number(String(partition)), offset: Number(offset) });
  }
});
consumer.on(consumer.events.CRASH, ({ payload }) => {
  release();
  report({ kind: "error", message: payload.error.message });
  if (!payload.restart) void run();
});

const askedToLeave = untilAskedToLeave();
await consumer.connect();
await consumer.subscribe({ topics: [topic], fromBeginning: true });
await run();
await askedToLeave;
await consumer.disconnect();
// If its coordinator has just died, kafkajs stops without a LeaveGroup request.
release();
// After a broker restart, kafkajs may leak a handle that would keep the process alive.
process.stdout.write("", () => process.exit(0));

function run(): Promise<void> {
  return consumer.run({
    eachBatchAutoResolve: false,
    eachBatch: async (payload) => {
      const { partition, messages } = payload.batch;
      // After a leader change, kafkajs rejoins without stopping its workers (`recoverFromFetch`),
      // so it may deliver batches of partitions that it no longer owns.
      if (!owned.includes(partition)) return;
      const offsets = messages.map(({ offset }) => Number(offset));
      report({ kind: "processed", partition, offsets });
      payload.resolveOffset(payload.batch.lastOffset());
    },
  });
}

function release(): void {
  if (owned.length > 0) report({ kind: "released", partitions: owned });
  owned = [];
}

/**
 * Parses the debug log, because kafkajs has no event that carries the generation, and none that
 * precedes every join and leave.
 */
function readLog({ log }: LogEntry): void {
  if (log.message === "Received assignment") generation = log.generationId as number;
  if (/^Request (Join|Leave)Group/.test(log.message)) release();
}
