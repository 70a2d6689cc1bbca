import type { ConfigEntry } from "@sordini/client";
import { defaultRetentionText, hasDefaultRetention, mirrorSourceOf } from "@sordini/model";
import { checkAddedPartitions, checkDeletedTopics } from "@sordini/streams/tools";
import * as v from "valibot";
import { readConfigs, setConfig, toConfigValue } from "../configs.ts";
import { change, query } from "../endpoint.ts";
import { EndpointError, throwIfAllFailed } from "../failures.ts";
import { wholeNumber } from "../inputs.ts";
import { identify, topicIdOf } from "../targets.ts";
import { describePartitions, readOffsets, readSizes } from "../topics/partitions.ts";
import {
  deleteRecords,
  deletionPlan,
  planDeletion,
  recordDeletion,
} from "../topics/record-deletion.ts";

const ofTopic = v.object({ topic: v.string() });

const confirmed = v.object({
  topic: v.string(),
  /** True if the preview has shown risks. It is what `--yes` is in the CLI. */
  acceptsRisks: v.optional(v.boolean(), false),
});

const newTopic = v.object({
  name: v.string(),
  partitions: v.exactOptional(wholeNumber),
  replicationFactor: v.exactOptional(wholeNumber),
  configs: v.array(v.tuple([v.string(), v.string()])),
});

export const topicEndpoints = {
  /** Reads only one broker's metadata, so that the names appear before the slower summaries. */
  "topics.list": query(v.object({}), async (_, { admin }) =>
    (await admin.listTopics())
      .map(({ name, partitions, replicationFactor }) => ({ name, partitions, replicationFactor }))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
  ),

  "topics.summaries": query(v.object({}), (_, { admin }) => admin.summarizeTopics()),

  /** Returns cumulative counters. The page computes rates from two results. */
  "topics.traffic": query(v.object({}), async (_, { admin }) => {
    const running = (await admin.describeCluster()).brokers.filter(({ fenced }) => !fenced);
    const nodeIds = running.map(({ nodeId }) => nodeId);
    const brokers = await admin.describeTraffic({ nodeIds, includeTopics: true });
    throwIfAllFailed(brokers);
    return brokers.map(({ nodeId, traffic }) => {
      if (traffic === null) return { nodeId, counters: null };
      const { startTimeMs, uptimeMs } = traffic;
      const topics = traffic.topics.map(({ topic, recordsIn }) => ({ topic, recordsIn }));
      return { nodeId, counters: { startTimeMs, uptimeMs, topics } };
    });
  }),

  "topics.identify": query(v.object({ topics: v.array(v.string()) }), ({ topics }, { admin }) =>
    identify(admin, topics),
  ),

  "topics.partitions": query(ofTopic, ({ topic }, { admin }) => describePartitions(admin, topic)),

  "topics.offsets": query(ofTopic, ({ topic }, { admin }) => readOffsets(admin, topic)),

  "topics.sizes": query(ofTopic, ({ topic }, { admin }) => readSizes(admin, topic)),

  "topics.moves": query(ofTopic, ({ topic }, { admin }) =>
    admin.listMoves({ partitions: [topic] }),
  ),

  "topics.configs": query(ofTopic, async ({ topic }, { admin }) => {
    const entries = await readConfigs(admin, { type: "topic", name: topic });
    const isDefault = hasDefaultRetention(entries) && (await admin.isSordini());
    return entries.map((entry): ConfigEntry & { readonly meaning?: string } =>
      isDefault && entry.key === "retention.ms"
        ? { ...entry, meaning: defaultRetentionText }
        : entry,
    );
  }),

  "topics.mirrorOf": query(ofTopic, async ({ topic }, { admin }) =>
    mirrorSourceOf(await readConfigs(admin, { type: "topic", name: topic })),
  ),

  "topics.groups": query(ofTopic, async ({ topic }, { admin }) => {
    // A topic that is missing or hidden must not look like one that no group reads.
    await admin.describeTopics([topic]);
    return admin.summarizeGroups({ topic });
  }),

  "topics.create": change("none", newTopic, async ({ configs, ...topic }, { admin }) => {
    const config = Object.fromEntries(
      configs.map(([key, text]) => [key, toConfigValue(key, text)]),
    );
    await admin.createTopics([{ ...topic, config }]);
  }),

  /** A value of null reverts to the default. */
  "topics.setConfig": change(
    "topic",
    v.object({ topic: v.string(), key: v.string(), value: v.nullable(v.string()) }),
    ({ topic, key, value }, { admin }) =>
      setConfig(admin, { resource: { type: "topic", name: topic }, key, value }),
  ),

  "topics.addPartitions": change(
    "topic",
    v.object({ ...confirmed.entries, count: wholeNumber }),
    async ({ topic, count, acceptsRisks }, { admin, client }) => {
      if (!acceptsRisks) {
        const { risks, warnings } = await checkAddedPartitions(client, topic);
        refuseRisks([...risks, ...warnings]);
      }
      await admin.createPartitions([{ name: topic, count }]);
    },
  ),

  "topics.setReplicationFactor": change(
    "topic",
    v.object({ topic: v.string(), replicationFactor: wholeNumber }),
    async ({ topic, replicationFactor }, { admin }) => {
      const changes = await admin.alterReplicationFactor(topic, replicationFactor);
      return { moves: changes.filter(({ from, to }) => from.length !== to.length).length };
    },
  ),

  "topics.previewDeleteRecords": query(recordDeletion, (input, { admin }) =>
    planDeletion(admin, input),
  ),

  "topics.deleteRecords": change("topic", deletionPlan, (plan, { admin }) =>
    deleteRecords(admin, plan, topicIdOf(plan)),
  ),

  "topics.delete": change(
    "topic",
    confirmed,
    async ({ topic, target, acceptsRisks }, { admin, client }) => {
      if (!acceptsRisks) refuseRisks(await checkDeletedTopics(client, [topic]));
      await admin.deleteTopics([{ name: topic, topicId: topicIdOf({ topic, target }) }]);
    },
  ),
};

/** Stops a change whose risks have arisen since its preview. The dialog then shows them. */
function refuseRisks(risks: readonly string[]): void {
  if (risks.length === 0) return;
  const message =
    "Nothing was changed, because the change has a new risk. Read it, and confirm again.";
  throw new EndpointError(message, { status: 409 });
}
