import { apis, zeroUuid } from "@sordini/wire";
import {
  awaitMetadata,
  configList,
  createTopic,
  describeConfigsRequest,
  newTopic,
  resourceTypes,
  type Topic,
  timeoutMs,
  topicResource,
} from "../fixtures.ts";
import type { Session } from "../session.ts";
import { variationsOf } from "./variations.ts";

const initialConfigs = { "retention.ms": "86400000", "segment.ms": "86400000" };

/** Field variations of the APIs that describe and change topics and their configs. */
export const topicVariations = [
  variationsOf(apis.metadata, {
    async prepare(session) {
      const { name } = await createTopic(session);
      return () => ({ request: { topics: [{ name }], allowAutoTopicCreation: false } });
    },
    // Versions before 4 always create a missing topic; the scenario "topic-names" covers that.
    except: ["topics.name = unknown"],
  }),
  variationsOf(apis.describeTopicPartitions, {
    async prepare(session) {
      const { name } = await createTopic(session, { partitions: 3 });
      const cursor = { topicName: name, partitionIndex: 1 };
      return () => ({ request: { topics: [{ name }], cursor } });
    },
  }),
  variationsOf(apis.createTopics, {
    // With a timeout of zero, Kafka's response races with its controller.
    except: ["timeoutMs"],
    prepare: async (session) => () => {
      const configs = configList({ "retention.ms": "86400000" });
      return { request: { topics: [{ ...newTopic(session.names.create("topic")), configs }] } };
    },
  }),
  variationsOf(apis.createTopics, {
    name: "assigned",
    except: ["timeoutMs", "topics.name", "topics twice", "topics = []"],
    prepare: async (session) => () => {
      const topic = {
        ...newTopic(session.names.create("topic")),
        numPartitions: -1,
        replicationFactor: -1,
        assignments: [{ partitionIndex: 0, brokerIds: [1] }],
      };
      return { request: { topics: [topic], validateOnly: true } };
    },
  }),
  variationsOf(apis.deleteTopics, {
    except: ["timeoutMs"],
    prepare: async (session) => async () => {
      const topic = await createTopic(session);
      const topics = [{ name: topic.name, topicId: zeroUuid }];
      return {
        request: { topics, topicNames: [topic.name], timeoutMs },
        compareEffect: (label) => compareMetadata(session, topic, label),
      };
    },
  }),
  variationsOf(apis.createPartitions, {
    except: ["timeoutMs"],
    prepare: async (session) => async () => {
      const topic = await createTopic(session);
      const topics = [{ name: topic.name, count: 2, assignments: [{ brokerIds: [1] }] }];
      return { request: { topics, timeoutMs, validateOnly: false } };
    },
  }),
  variationsOf(apis.electLeaders, {
    except: ["timeoutMs"],
    async prepare(session) {
      const { name } = await createTopic(session);
      return () => ({ request: { topicPartitions: [{ topic: name, partitions: [0] }] } });
    },
  }),
  variationsOf(apis.describeConfigs, {
    async prepare(session) {
      const topic = await createTopic(session, { configs: initialConfigs });
      return () => ({ request: describeConfigsRequest(topic, ["retention.ms"]) });
    },
  }),
  variationsOf(apis.alterConfigs, {
    // Kafka never responds to this request.
    except: ["resources twice"],
    prepare: async (session) => async () => {
      const topic = await createTopic(session, { configs: initialConfigs });
      const configs = configList({ "retention.ms": "90000000" });
      return {
        request: { resources: [{ ...topicResource(topic), configs }], validateOnly: false },
        compareEffect: (label) => compareConfigs(session, topic, label),
      };
    },
  }),
  variationsOf(apis.incrementalAlterConfigs, {
    prepare: async (session) => async () => {
      const topic = await createTopic(session, { configs: initialConfigs });
      const configs = [{ name: "retention.ms", configOperation: 0, value: "90000000" }];
      return {
        request: { resources: [{ ...topicResource(topic), configs }], validateOnly: false },
        compareEffect: (label) => compareConfigs(session, topic, label),
      };
    },
  }),
  variationsOf(apis.listConfigResources, {
    async prepare(session) {
      await createTopic(session);
      return () => ({ request: { resourceTypes: [resourceTypes.topic] } });
    },
  }),
];

async function compareMetadata(session: Session, { name }: Topic, label: string): Promise<void> {
  await awaitMetadata(session);
  await session.compare(apis.metadata, label, {
    topics: [{ name }],
    allowAutoTopicCreation: false,
  });
}

async function compareConfigs(session: Session, topic: Topic, label: string): Promise<void> {
  await awaitMetadata(session);
  const request = describeConfigsRequest(topic, Object.keys(initialConfigs));
  await session.compare(apis.describeConfigs, { label, version: 1 }, request);
}
