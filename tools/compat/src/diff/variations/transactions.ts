import { type Api, apis } from "@sordini/wire";
import { awaitMetadata, createStableGroup, createTopic, type Topic } from "../fixtures.ts";
import type { Session } from "../session.ts";
import {
  addPartitionsRequest,
  compareState,
  createProducer,
  endRequest,
  type Producer,
  transactionTimeoutMs,
  txnCommitRequest,
  write,
} from "../transaction-fixtures.ts";
import { type Case, type Template, variationsOf } from "./variations.ts";

/** Field variations of the transaction APIs. */
export const transactionVariations = [
  variationsOf(apis.initProducerId, {
    name: "transactional",
    prepare: withProducer(async (_, { transactionalId }) => ({
      request: { transactionalId, transactionTimeoutMs },
    })),
  }),
  variationsOf(apis.addPartitionsToTxn, {
    prepare: withProducer(async (session, producer, topic) => ({
      request: addPartitionsRequest(producer, topic),
      compareEffect: (label) => compareState(session, producer, label),
    })),
  }),
  variationsOf(apis.addOffsetsToTxn, {
    prepare: withProducer(async (session, producer) => ({
      // Only a fixed group id maps to the same partition of the offsets topic in every run.
      request: { ...producer, groupId: "group" },
      compareEffect: async (label) => {
        if (!label.endsWith("groupId = unknown")) await compareState(session, producer, label);
      },
    })),
  }),
  variationsOf(apis.endTxn, {
    prepare: withProducer(async (session, producer, topic) => {
      await session.send(apis.addPartitionsToTxn, addPartitionsRequest(producer, topic));
      return {
        request: endRequest(producer, "commit"),
        compareEffect: (label) => compareState(session, producer, label),
      };
    }),
  }),
  variationsOf(apis.txnOffsetCommit, {
    // Another group id may or may not map to the partition that the transaction has added.
    except: ["groupId"],
    prepare: withProducer(async (session, producer, topic) => {
      const member = await createStableGroup(session, topic);
      await session.send(apis.addOffsetsToTxn, { ...producer, ...member });
      return { request: txnCommitRequest(producer, member, { topic, offset: 7 }) };
    }),
  }),
  variationsOf(apis.writeTxnMarkers, {
    // Kafka never responds to a request that names a partition twice.
    except: ["markers.topics twice", "markers.topics.partitionIndexes twice"],
    prepare: withProducer(async (session, producer, topic) => {
      await write(session, producer, { topic, value: "a" });
      const topics = [{ name: topic.name, partitionIndexes: [0] }];
      const marker = { ...producer, transactionResult: false, coordinatorEpoch: 0, topics };
      return { request: { markers: [marker] } };
    }),
  }),
  variationsOf(apis.describeTransactions, {
    async prepare(session) {
      const { transactionalId } = await createOpenTransaction(session);
      return () => ({ request: { transactionalIds: [transactionalId] } });
    },
  }),
  variationsOf(apis.listTransactions, {
    // Whether the transaction is older than 0 ms depends on timing.
    except: ["durationFilter = 0"],
    async prepare(session) {
      const { producerId } = await createOpenTransaction(session);
      const filters = { stateFilters: ["Ongoing"], producerIdFilters: [producerId] };
      return () => ({ request: { ...filters, transactionalIdPattern: ".*-txn" } });
    },
  }),
];

/** Creates a version 1 producer for each case of a template, and one topic that all share. */
function withProducer<A extends Api>(
  createCase: (session: Session, producer: Producer, topic: Topic) => Promise<Case<A>>,
): Template<A>["prepare"] {
  return async (session) => {
    const topic = await createTopic(session);
    await awaitMetadata(session);
    return async () => createCase(session, await createProducer(session, 1), topic);
  };
}

async function createOpenTransaction(session: Session): Promise<Producer> {
  const producer = await createProducer(session, 1);
  await write(session, producer, { topic: await createTopic(session), value: "a" });
  return producer;
}
