import type { TransactionVersion } from "@sordini/model";
import { apis } from "@sordini/wire";
import { baseTimeMs, batch } from "../batches.ts";
import {
  createTopic,
  deleteRecordsRequest,
  fetchRequest,
  listOffsetsRequest,
  produceRequest,
  type Topic,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";
import {
  addPartitionsRequest,
  awaitMarkers,
  committedFetchRequest,
  compareState,
  createProducer,
  createTimedOutProducer,
  end,
  endRequest,
  type Producer,
  restart,
  results,
  transactionTimeoutMs,
  versionsOf,
  withEpochDelta,
  write,
  writeRequest,
} from "../transaction-fixtures.ts";

/** What consumers and admin tools see while two producers interleave their transactions. */
export function transactionReads(protocol: TransactionVersion): Scenario {
  return {
    name: `transaction-reads-tv${protocol}`,
    async run(session) {
      const topic = await createTopic(session);
      const first = await createProducer(session, protocol);
      const second = await createProducer(session, protocol);
      await session.send(apis.produce, produceRequest(topic, batch(["plain"])));
      await write(session, first, { topic, value: "aborted" });
      await write(session, second, { topic, value: "committed" });
      const late = batch([{ value: "late", timestamp: baseTimeMs + 10 }]);
      await session.send(apis.produce, produceRequest(topic, late));
      await observe(session, topic, "both open");
      await end(session, second, "commit");
      await observe(session, topic, "second committed");
      const next = await end(session, first, "abort");
      await observe(session, topic, "first aborted");
      await write(session, next, { topic, value: "open", sequence: protocol === 1 ? 1 : 0 });
      await observe(session, topic, "next open");
      await session.compareVersions(apis.fetch, "all versions", committedFetchRequest(topic));
      const latest = { ...listOffsetsRequest(topic), isolationLevel: 1 };
      await session.compareVersions(apis.listOffsets, "all versions", latest);
      for (const offset of [2, 5, 6, 7, 8]) {
        await session.compare(apis.fetch, `offset ${offset}`, committedFetchRequest(topic, offset));
      }
      await session.compare(apis.deleteRecords, "into aborted", deleteRecordsRequest(topic, 2));
      await session.compare(apis.fetch, "start deleted", committedFetchRequest(topic, 2));
      await session.compare(apis.deleteRecords, "past open", deleteRecordsRequest(topic, 7));
      await session.compare(apis.fetch, "open deleted", committedFetchRequest(topic, 7));
      await session.compare(apis.listOffsets, "open deleted", latest);
      await end(session, next, "abort");
      await session.compare(apis.fetch, "deleted and aborted", committedFetchRequest(topic, 7));
    },
  };
}

/** Transactional batches that a partition must refuse, and the sequence numbers that it expects. */
export function transactionWrites(protocol: TransactionVersion): Scenario {
  const version = versionsOf[protocol].produce;
  return {
    name: `transaction-writes-tv${protocol}`,
    async run(session) {
      const topic = await createTopic(session);
      const other = await createTopic(session, { alias: "other" });
      const produce = (label: string, producer: Producer, sequence: number) => {
        const request = writeRequest(producer, { topic, value: `sequence ${sequence}`, sequence });
        return session.compare(apis.produce, { label, version }, request);
      };
      const producer = await restart(session, await createProducer(session, protocol));
      const first = writeRequest(producer, { topic, value: "first" });
      const refused = { "no id": null, "unknown id": session.names.create("unknown") };
      for (const [label, transactionalId] of Object.entries(refused)) {
        await session.compare(apis.produce, { label, version }, { ...first, transactionalId });
      }
      await produce("future epoch", withEpochDelta(producer, 1), 0);
      await produce("old epoch", withEpochDelta(producer, -1), 0);
      await produce("other producer id", { ...producer, producerId: 1 << 30 }, 0);
      if (protocol === 1) {
        await session.compareVersions(apis.produce, { label: "not added", until: version }, first);
        await session.send(apis.addPartitionsToTxn, addPartitionsRequest(producer, topic));
      }
      await Promise.all([0, 1, 2].map((next) => produce(`pipelined ${next}`, producer, next)));
      await produce("retry", producer, 1);
      await produce("gap", producer, 4);
      const stamp = { id: producer.producerId, epoch: producer.producerEpoch, baseSequence: 3 };
      const plain = produceRequest(topic, batch(["plain"], { producer: stamp }));
      await session.compare(apis.produce, { label: "plain batch", version }, plain);

      const next = await end(session, producer, "commit");
      await produce("ended transaction", producer, 3);
      const elsewhere = writeRequest(producer, { topic: other, value: "late" });
      await session.compare(apis.produce, { label: "ended, other topic", version }, elsewhere);
      if (protocol === 1) {
        await session.send(apis.addPartitionsToTxn, addPartitionsRequest(next, topic));
      }
      await produce("next transaction continues the sequence", next, 3);
      await produce("next transaction restarts the sequence", next, 0);
      await restart(session, next);
      await produce("fenced", next, protocol === 1 ? 4 : 1);
      await session.compare(apis.fetch, "what was stored", committedFetchRequest(topic));
    },
  };
}

/** EndTxn in every state, with each result, and with the previous, current and next epoch. */
export function transactionEnds(protocol: TransactionVersion): Scenario {
  const version = versionsOf[protocol].endTxn;
  return {
    name: `transaction-ends-tv${protocol}`,
    async run(session) {
      const states = statesOf(session, protocol, await createTopic(session));
      for (const [state, createInState] of Object.entries(states)) {
        for (const [epoch, delta] of Object.entries({ previous: -1, current: 0, next: 1 })) {
          for (const result of results) {
            const producer = withEpochDelta(await createInState(), delta);
            const label = `${result} in ${state}, ${epoch} epoch`;
            await session.compare(apis.endTxn, { label, version }, endRequest(producer, result));
            await compareState(session, producer, `after ${label}`);
          }
        }
      }
    },
  };
}

/** InitProducerId of a new instance, and of a producer that wants its next epoch (KIP-360). */
export function transactionFencing(protocol: TransactionVersion): Scenario {
  return {
    name: `transaction-fencing-tv${protocol}`,
    async run(session) {
      const topic = await createTopic(session);
      const instances = {
        "new instance": (p: Producer) => ({ ...p, producerId: -1, producerEpoch: -1 }),
        "current epoch": (p: Producer) => p,
        "previous epoch": (p: Producer) => withEpochDelta(p, -1),
        "other producer id": (p: Producer) => ({ ...p, producerId: 1 << 30 }),
      };
      for (const [state, createInState] of Object.entries(statesOf(session, protocol, topic))) {
        for (const [instance, identityOf] of Object.entries(instances)) {
          const producer = await createInState();
          const label = `${instance} in ${state}`;
          const request = { ...identityOf(producer), transactionTimeoutMs };
          await session.compare(apis.initProducerId, label, request);
          await awaitMarkers(session, producer);
          await session.compare(apis.initProducerId, `${label}, retry`, request);
        }
      }
      const fenced = await createProducer(session, protocol);
      await restart(session, await restart(session, fenced));
      await compareRefusals(session, { producer: fenced, topic }, "fenced");
      const timedOut = await createTimedOutProducer(session, protocol, topic);
      await compareRefusals(session, { producer: timedOut, topic }, "timed out");
    },
  };
}

/** WriteTxnMarkers, which `kafka-transactions.sh abort` sends to a partition. */
export const transactionMarkers: Scenario = {
  name: "transaction-markers",
  async run(session) {
    const cases = {
      abort: {},
      commit: { transactionResult: true },
      "old producer epoch": { producerEpoch: 0 },
      "old coordinator epoch": { coordinatorEpoch: -1 },
      "protocol 2, same epoch": { transactionVersion: 2 },
      "protocol 2, next epoch": { transactionVersion: 2, producerEpoch: 2 },
    };
    for (const [label, fields] of Object.entries(cases)) {
      const topic = await createTopic(session);
      const producer = await restart(session, await createProducer(session, 1));
      await write(session, producer, { topic, value: "committed" });
      await end(session, producer, "commit");
      await write(session, producer, { topic, value: "open", sequence: 1 });
      const topics = [{ name: topic.name, partitionIndexes: [0] }];
      const abort = { ...producer, transactionResult: false, coordinatorEpoch: 0, topics };
      const request = { markers: [{ ...abort, ...fields }] };
      await session.compare(apis.writeTxnMarkers, label, request);
      await session.compare(apis.fetch, `after ${label}`, committedFetchRequest(topic));
      await session.compare(apis.writeTxnMarkers, `${label}, retry`, request);
    }
  },
};

/** Returns a function for each state that creates a producer with the coordinator's epoch. */
function statesOf(session: Session, protocol: TransactionVersion, topic: Topic) {
  // The restart makes the epoch 1, so that a previous epoch exists.
  const empty = async () => restart(session, await createProducer(session, protocol));
  const ongoing = async () => {
    const producer = await empty();
    await write(session, producer, { topic, value: "a" });
    return producer;
  };
  return {
    Empty: empty,
    Ongoing: ongoing,
    CompleteCommit: async () => end(session, await ongoing(), "commit"),
    CompleteAbort: async () => end(session, await ongoing(), "abort"),
    "timed out": async () => {
      return withEpochDelta(await createTimedOutProducer(session, protocol, topic), 1);
    },
  };
}

/** Sends every request of a producer that has lost its epoch, in each version of its protocol. */
async function compareRefusals(
  session: Session,
  { producer, topic }: { readonly producer: Producer; readonly topic: Topic },
  label: string,
): Promise<void> {
  const { protocol } = producer;
  const range = (api: keyof (typeof versionsOf)[1]) => {
    const lastOfProtocol1 = versionsOf[1][api];
    return protocol === 1
      ? { label, until: lastOfProtocol1 }
      : { label, since: lastOfProtocol1 + 1 };
  };
  const record = { topic, value: "refused" };
  await session.compareVersions(apis.produce, range("produce"), writeRequest(producer, record));
  await session.compareVersions(apis.endTxn, range("endTxn"), endRequest(producer, "commit"));
  if (protocol === 1) {
    const addPartitions = addPartitionsRequest(producer, topic);
    await session.compareVersions(apis.addPartitionsToTxn, label, addPartitions);
    await session.compareVersions(apis.addOffsetsToTxn, label, { ...producer, groupId: "group" });
  }
  const init = { ...producer, transactionTimeoutMs };
  await session.compareVersions(apis.initProducerId, { label, since: 3 }, init);
}

async function observe(session: Session, topic: Topic, state: string): Promise<void> {
  const timestamps = { latest: -1, "max timestamp": -3, "time of offset 3": baseTimeMs + 10 };
  for (const [isolationLevel, isolation] of ["uncommitted", "committed"].entries()) {
    const label = `${state}, ${isolation}`;
    await session.compare(apis.fetch, label, { ...fetchRequest(topic), isolationLevel });
    for (const [name, timestamp] of Object.entries(timestamps)) {
      const request = { ...listOffsetsRequest(topic, timestamp), isolationLevel };
      await session.compare(apis.listOffsets, `${label}, ${name}`, request);
    }
  }
  const topics = [{ name: topic.name, partitionIndexes: [0] }];
  await session.compare(apis.describeProducers, state, { topics });
  await session.compare(apis.listTransactions, state, { stateFilters: [], producerIdFilters: [] });
}
