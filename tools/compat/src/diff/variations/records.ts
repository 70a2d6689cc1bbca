import { apis } from "@sordini/wire";
import { batch } from "../batches.ts";
import {
  createFilledTopic,
  createProducerId,
  createTopic,
  deleteRecordsRequest,
  fetchRequest,
  initProducerRequest,
  listOffsetsRequest,
  produceRequest,
} from "../fixtures.ts";
import { variationsOf } from "./variations.ts";

/** Field variations of the APIs that read and write partitions. */
export const recordVariations = [
  variationsOf(apis.produce, {
    // There is no response with acks=0, and a timeout of zero races with the append. Kafka
    // never responds to null records, because its error handling throws.
    except: ["acks = 0", "timeoutMs", "topicData.partitionData.records = null"],
    prepare: async (session) => async () => {
      const topic = await createTopic(session);
      return {
        request: produceRequest(topic, batch(["a"])),
        compareEffect: (label) =>
          session.compare(apis.listOffsets, label, listOffsetsRequest(topic)),
      };
    },
  }),
  variationsOf(apis.fetch, {
    // Followers replicate over gRPC, so the fields of a follower's Fetch have no counterpart.
    except: ["replicaId", "replicaState"],
    async prepare(session) {
      const request = fetchRequest(await createFilledTopic(session), 2);
      return () => ({ request });
    },
  }),
  variationsOf(apis.listOffsets, {
    except: ["timeoutMs"],
    async prepare(session) {
      const request = listOffsetsRequest(await createFilledTopic(session));
      return () => ({ request });
    },
  }),
  variationsOf(apis.deleteRecords, {
    except: ["timeoutMs"],
    prepare: async (session) => async () => {
      const topic = await createFilledTopic(session);
      const earliest = listOffsetsRequest(topic, -2);
      return {
        request: deleteRecordsRequest(topic, 3),
        compareEffect: (label) => session.compare(apis.listOffsets, label, earliest),
      };
    },
  }),
  variationsOf(apis.initProducerId, {
    async prepare(session) {
      await createProducerId(session);
      return () => ({ request: initProducerRequest });
    },
  }),
  variationsOf(apis.offsetForLeaderEpoch, {
    async prepare(session) {
      const { name } = await createFilledTopic(session);
      const topics = [{ topic: name, partitions: [{ partition: 0, leaderEpoch: 0 }] }];
      return () => ({ request: { replicaId: -1, topics } });
    },
  }),
  variationsOf(apis.describeProducers, {
    async prepare(session) {
      const topic = await createTopic(session);
      const producer = { id: await createProducerId(session), epoch: 0, baseSequence: 0 };
      await session.send(apis.produce, produceRequest(topic, batch(["a", "b"], { producer })));
      return () => ({ request: { topics: [{ name: topic.name, partitionIndexes: [0] }] } });
    },
  }),
  variationsOf(apis.describeLogDirs, {
    async prepare(session) {
      const { name } = await createFilledTopic(session);
      return () => ({ request: { topics: [{ topic: name, partitions: [0] }] } });
    },
  }),
];
