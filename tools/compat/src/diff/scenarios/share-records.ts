import { errorName } from "@sordini/base";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import { apis } from "@sordini/wire";
import { batch } from "../batches.ts";
import {
  awaitMetadata,
  createFilledTopic,
  createTopic,
  deleteRecordsRequest,
  fetchRequest,
  produceRequest,
  type Topic,
} from "../fixtures.ts";
import { withAliases } from "../names.ts";
import type { Scenario, Session } from "../session.ts";
import {
  acknowledgement,
  createQueue,
  joinQueue,
  resetRequest,
  Worker,
} from "../share-fixtures.ts";
import { awaitMarkers, createProducer, end, write } from "../transaction-fixtures.ts";

const noWait = { maxWaitMs: 0 };
const exactlyOne = { shareAcquireMode: 1, maxRecords: 1 };

/** What happens to locks when a share session is replaced, changed and closed. */
export const shareSessions: Scenario = {
  name: "share-sessions",
  async run(session) {
    const topic = await createFilledTopic(session);
    await awaitMetadata(session);
    const queue = await createQueue(session, topic);
    const [a, b] = [new Worker(session, queue), new Worker(session, queue)];
    await a.compareFetch("open");
    await b.compareFetch("open while all are locked", noWait);
    await b.compareFetch("idle", noWait);
    await b.compareFetch("idle and incremental", { ...noWait, topics: [] });
    const forgottenTopicsData = [{ topicId: topic.topicId, partitions: [0] }];
    await a.compareFetch("forget", { ...noWait, topics: [], forgottenTopicsData });
    await a.compareAcknowledge("after forgetting", [acknowledgement([0, 0], "accept")]);
    await a.compareFetch("replace", { ...noWait, shareSessionEpoch: 0 });
    const member = await joinQueue(session, queue, a.connection);
    await session.send(apis.shareGroupHeartbeat, { ...member, memberEpoch: -1 });
    await b.compareFetch("after the holder has left the group", noWait);
    const closing = { shareSessionEpoch: -1 };
    await a.compareAcknowledge("close", [acknowledgement([1, 1], "accept")], closing);
    await a.compareAcknowledge("close again", [], closing);
    await b.compareFetch("after the holder has closed");
    await session.send(apis.alterShareGroupOffsets, resetRequest(queue, 4));
    // Sordini's error code depends on whether the leader has already noticed the reset.
    const stale = b.acknowledgeRequest([acknowledgement([2, 3], "accept")]);
    const { connection } = b;
    const { responses } = await session.send(apis.shareAcknowledge, stale, { connection });
    const error = errorName(responses[0]?.partitions[0]?.errorCode ?? 0);
    if (error !== "NOT_LEADER_OR_FOLLOWER" && error !== "INVALID_RECORD_STATE") {
      throw new Error(`An acknowledgement from before a reset has the result ${error}`);
    }
    await new Worker(session, queue).compareFetch("after a reset");
  },
};

/** Valid and invalid acknowledgements, renewals and expired locks. */
export const shareAcknowledgements: Scenario = {
  name: "share-acknowledgements",
  async run(session) {
    const topic = await createFilledTopic(session);
    await awaitMetadata(session);
    const queue = await createQueue(session, topic);
    const worker = await new Worker(session, queue).acquire(4);
    await new Worker(session, queue).acquire(2);
    const accept = (first: number, last = first) => acknowledgement([first, last], "accept");
    const renewal = [acknowledgement([0, 1], "renew")];
    const isRenewAck = true;
    const zeros = { maxWaitMs: 0, minBytes: 0, maxBytes: 0, maxRecords: 0, batchSize: 0 };
    await worker.compareAcknowledge("renew", renewal, { isRenewAck });
    await worker.compareFetch("renew", { isRenewAck, ...zeros }, renewal);
    await worker.compareFetch("records of another member", noWait, [accept(4, 5)]);
    const cases = {
      "renew without the flag": renewal,
      "own records and those of another member": [accept(0, 1), accept(4, 5)],
      "never acquired": [accept(6, 7)],
      descending: [accept(2), accept(0)],
      overlapping: [accept(0, 2), accept(1, 3)],
      "too few types": [acknowledgement([0, 2], "accept", "accept")],
      "one type for each offset": [acknowledgement([0, 3], "accept", "release", "reject", "gap")],
      "below the start": [accept(0)],
      released: [accept(1)],
      repeated: [accept(2)],
    };
    for (const [label, batches] of Object.entries(cases)) {
      await worker.compareAcknowledge(label, batches);
    }
    await worker.compareFetch("after a release");

    const fixed = await createQueue(session, topic, { "share.renew.acknowledge.enable": "false" });
    const refused = await new Worker(session, fixed).acquire(2);
    await refused.compareAcknowledge("renewal disabled", renewal, { isRenewAck });
    const brief = await createQueue(session, topic, { "share.record.lock.duration.ms": "1000" });
    const slow = await new Worker(session, brief).acquire(6);
    await new Worker(session, brief).compareFetch("expired");
    await slow.compareAcknowledge("expired", [accept(0, 5)]);
  },
};

/** Which records a fetch acquires, and which batches it returns. */
export const shareAcquisition: Scenario = {
  name: "share-acquisition",
  async run(session) {
    const workerOf = async (topic: Topic, configs = {}) =>
      new Worker(session, await createQueue(session, topic, configs));
    const filled = await createFilledTopic(session);
    await (await workerOf(filled)).compareFetch("batch size", { batchSize: 2 });
    const late = await workerOf(filled);
    await session.send(apis.deleteRecords, deleteRecordsRequest(filled, 3));
    await late.compareFetch("start deleted");

    const large = await createTopic(session);
    const records = Array.from({ length: 8 }, () => "x".repeat(200));
    await session.send(apis.produce, produceRequest(large, batch(records)));
    await (await workerOf(large)).compareFetch("one record of a large batch", exactlyOne);
    const failing = await workerOf(large);
    for (let delivery = 1; delivery <= 5; delivery++) {
      await failing.compareFetch(`delivery ${delivery}`);
      const released = acknowledgement([0, delivery < 4 ? 7 : 1], "release");
      if (delivery < 5) await failing.compareAcknowledge(`delivery ${delivery}`, [released]);
    }

    const topic = await createTopic(session);
    for (const value of ["commit", "abort", "commit", "open"] as const) {
      const producer = await createProducer(session, 2);
      await write(session, producer, { topic, value });
      if (value !== "open") await end(session, producer, value);
      await awaitMarkers(session, producer);
    }
    for (const level of ["read_uncommitted", "read_committed"]) {
      await (await workerOf(topic, { "share.isolation.level": level })).compareFetch(level);
    }
  },
};

/** The dead letters of a rejected record and of one that reaches the limit (KIP-1191). */
export const shareDeadLetters: Scenario = {
  name: "share-dead-letters",
  async run(session) {
    const topic = await createFilledTopic(session);
    for (const copies of ["false", "true"]) {
      const configs = { "errors.deadletterqueue.group.enable": "true" };
      const dead = await createTopic(session, { alias: "dead", configs });
      const queue = await createQueue(session, topic, {
        "errors.deadletterqueue.topic.name": dead.name,
        "errors.deadletterqueue.copy.record.enable": copies,
        "share.delivery.count.limit": "2",
      });
      const worker = await new Worker(session, queue).acquire(6);
      const [rejected, exhausted] = [`rejected, copy ${copies}`, `at the limit, copy ${copies}`];
      await worker.compareAcknowledge(rejected, [acknowledgement([0, 1], "reject", "release")]);
      session.observe(apis.fetch, `dead letter ${rejected}`, await readRecord(session, dead, 0));
      await worker.acquire(1);
      await worker.compareAcknowledge(exhausted, [acknowledgement([1, 1], "release")]);
      session.observe(apis.fetch, `dead letter ${exhausted}`, await readRecord(session, dead, 1));
    }
  },
};

/** Waits for a record, and returns its key, value and headers as text. */
async function readRecord(session: Session, topic: Topic, offset: number) {
  const request = { ...fetchRequest(topic, offset), minBytes: 1, maxWaitMs: 20_000 };
  const { responses } = await session.send(apis.fetch, request);
  const bytes = responses[0]?.partitions[0]?.records ?? new Uint8Array(0);
  const [located] = iterateBatches(bytes);
  const [record] = located ? iterateRecords(recordBytesOf(bytes, located), located.header) : [];
  if (record === undefined) throw new Error(`${topic.name} has no record at offset ${offset}`);
  const text = (field: Uint8Array | null) => field && withAliases(Buffer.from(field).toString());
  const headers = Object.fromEntries(
    record.readHeaders().map(({ key, value }) => [key, text(value)]),
  );
  return { key: text(record.key), value: text(record.value), headers };
}
