import { apis, zeroUuid } from "@sordini/wire";
import { batch } from "../batches.ts";
import {
  awaitMetadata,
  commitRequest,
  createTopic,
  deleteRecordsRequest,
  describeConfigsRequest,
  fetchRequest,
  listOffsetsRequest,
  missingTopic,
  newTopic,
  nonMember,
  offsetFetchRequest,
  produceRequest,
  type Topic,
  timeoutMs,
  unknownId,
  untilServed,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";

/** The same requests before a topic exists, while it exists, and after it was deleted. */
export const topicLifecycle: Scenario = {
  name: "topic-lifecycle",
  async run(session) {
    const groupId = session.names.create("group");
    await useTopic(session, { state: "before creation", topic: missingTopic(session), groupId });
    const topic = await createTopic(session);
    await awaitMetadata(session);
    await useTopic(session, { state: "existing", topic, groupId });
    const byId = { topics: [{ topicId: topic.topicId }], timeoutMs };
    await session.compare(apis.deleteTopics, "by id", byId);
    await awaitMetadata(session);
    await session.compare(apis.deleteTopics, "by id again", byId);
    await session.until("the topic's offsets are deleted", async () => {
      const { groups } = await session.send(apis.offsetFetch, offsetFetchRequest(groupId, null));
      return groups[0]?.topics.length === 0;
    });
    await useTopic(session, { state: "deleted", topic, groupId });
    await session.send(apis.createTopics, { topics: [newTopic(topic.name)] });
    await untilServed(session, topic.name, 1);
    await awaitMetadata(session);
    await useTopic(session, { state: "created again, old id", topic, groupId });
  },
};

/** Requests that name a topic by its id (KIP-516), with every combination of name and id. */
export const topicIds: Scenario = {
  name: "topic-ids",
  async run(session) {
    const topic = await createTopic(session);
    const other = await createTopic(session, { alias: "other" });
    const names = { null: null, empty: "", "another topic's": other.name };
    const ids = { known: topic.topicId, unknown: unknownId, zero: zeroUuid };
    for (const [nameKind, name] of Object.entries(names)) {
      for (const [idKind, topicId] of Object.entries(ids)) {
        const label = `${nameKind} name, ${idKind} id`;
        const request = { topics: [{ name, topicId }], allowAutoTopicCreation: false };
        await session.compareVersions(apis.metadata, { label, since: 10 }, request);
      }
    }
    const mixed = [{ name: "", topicId: topic.topicId }, { name: other.name }];
    await session.compare(apis.metadata, "one id and one name", { topics: mixed });
    const twoIds = [topic, other, topic].map(({ topicId }) => ({ name: "", topicId }));
    await session.compare(apis.metadata, "several ids", { topics: twoIds });
    const deletions = {
      "empty name and id": [{ name: "", topicId: topic.topicId }],
      "the same id twice": [{ topicId: topic.topicId }, { topicId: topic.topicId }],
      "one topic by name and by id": [{ name: topic.name }, { topicId: topic.topicId }],
    };
    for (const [label, entries] of Object.entries(deletions)) {
      const topics = entries.map((entry) => ({ topicId: zeroUuid, ...entry }));
      await session.compare(apis.deleteTopics, label, { topics, timeoutMs });
    }
  },
};

/** Topic names at the limits of what is legal, automatic creation, and the offsets topic. */
export const topicNames: Scenario = {
  name: "topic-names",
  async run(session) {
    const existing = await createTopic(session, { alias: "a.b" });
    const padded = (length: number) => session.names.create("long").padEnd(length, "x");
    const names = {
      dot: ".",
      "two dots": "..",
      space: "a b",
      "non-ASCII": "é",
      "249 characters": padded(249),
      "250 characters": padded(250),
      colliding: existing.name.replace(".", "_"),
      "metadata topic": "__cluster_metadata",
    };
    for (const [label, name] of Object.entries(names)) {
      const creation = { topics: [newTopic(name)], validateOnly: true };
      await session.compare(apis.createTopics, { label, version: 4 }, creation);
      const topics = [{ name }];
      await session.compare(apis.metadata, label, { topics, allowAutoTopicCreation: false });
      await session.compare(apis.describeTopicPartitions, label, { topics });
      await session.compare(apis.describeConfigs, label, describeConfigsRequest({ name }, null));
      const request = produceRequest({ name, topicId: zeroUuid }, batch(["a"]));
      await session.compare(apis.produce, { label, version: 12 }, request);
    }
    await session.compare(apis.createTopics, "existing", { topics: [newTopic(existing.name)] });
    await session.compare(apis.metadata, "create an illegal name", { topics: [{ name: "a b" }] });
    for (const version of [0, 3, 4, 13]) {
      const topics = [{ name: session.names.create("automatic") }];
      await session.compare(apis.metadata, { label: "create", version }, { topics });
      await untilServed(session, topics[0]?.name ?? "", 1);
      await session.compare(apis.metadata, { label: "created", version }, { topics });
    }
    await useOffsetsTopic(session);
  },
};

/** Requests that are sent without waiting for responses take effect in order. */
export const pipelining: Scenario = {
  name: "pipelining",
  async run(session) {
    const topic = await createTopic(session);
    const member = nonMember(session.names.create("group"));
    const offsets = offsetFetchRequest(member.groupId, topic);
    await Promise.all(
      [1, 2, 3].flatMap((round) => {
        const label = `round ${round}`;
        return [
          session.compare(apis.produce, label, produceRequest(topic, batch([label]))),
          session.compare(apis.listOffsets, label, listOffsetsRequest(topic)),
          session.compare(apis.fetch, label, fetchRequest(topic, round - 1)),
          session.compare(apis.offsetCommit, label, commitRequest(member, topic, round)),
          session.compare(apis.offsetFetch, label, offsets),
          session.compare(apis.deleteRecords, label, deleteRecordsRequest(topic, round)),
          session.compare(apis.listOffsets, `${label}, earliest`, listOffsetsRequest(topic, -2)),
        ];
      }),
    );
    const name = session.names.create("pipelined");
    const create = (label: string) =>
      session.compare(apis.createTopics, { label, version: 4 }, { topics: [newTopic(name)] });
    const remove = (label: string) =>
      session.compare(apis.deleteTopics, { label, version: 5 }, { topicNames: [name], timeoutMs });
    await Promise.all([create("1"), create("2"), remove("3"), remove("4"), create("5")]);
  },
};

async function useTopic(session: Session, use: { state: string; topic: Topic; groupId: string }) {
  const { state: label, topic, groupId } = use;
  const { name } = topic;
  await session.compareVersions(apis.produce, label, produceRequest(topic, batch(["a"])));
  await session.compareVersions(apis.fetch, label, fetchRequest(topic, 0));
  await session.compareVersions(apis.listOffsets, label, listOffsetsRequest(topic));
  const metadata = { topics: [{ name }], allowAutoTopicCreation: false };
  await session.compareVersions(apis.metadata, { label, since: 4 }, metadata);
  await session.compareVersions(apis.offsetCommit, label, commitRequest(nonMember(groupId), topic));
  await session.compareVersions(apis.offsetFetch, label, offsetFetchRequest(groupId, topic));
  await session.compareVersions(apis.deleteRecords, label, deleteRecordsRequest(topic, 0));
}

async function useOffsetsTopic(session: Session): Promise<void> {
  const label = "offsets topic";
  const topic = { name: "__consumer_offsets", topicId: zeroUuid };
  const topics = [{ name: topic.name }];
  await session.compare(apis.metadata, label, { topics });
  await session.compare(apis.describeTopicPartitions, label, { topics });
  await session.compare(apis.produce, { label, version: 12 }, produceRequest(topic, batch(["a"])));
  await session.compare(apis.deleteRecords, label, deleteRecordsRequest(topic, 0));
  await session.compare(apis.createTopics, label, { topics: [newTopic(topic.name)] });
  const keys = ["cleanup.policy", "segment.bytes", "compression.type"];
  await session.compare(apis.describeConfigs, label, describeConfigsRequest(topic, keys));
  const growth = { topics: [{ name: topic.name, count: 3, assignments: null }], timeoutMs };
  await session.compare(apis.createPartitions, label, { ...growth, validateOnly: true });
}
