// Any number of instances may run these steps at the same time, and may crash after any of them:
//
// 1. Create the metadata topic, and write its header.
// 2. Claim the internal topics that are new.
// 3. Create them.
// 4. Record the manifest, their ids and the start offsets of new sources. No instance processes a
//    record before that.
// 5. Publish the description for tools.

import { counted } from "@sordini/base";
import { type ClientApi, type ClientLogger, SordiniError, type Topic } from "@sordini/client";
import type { Plan, Subtopology } from "../contracts/plan.ts";
import { StreamsError } from "../errors.ts";
import { topicNameOf } from "../topics.ts";
import { resolvePartitionCounts } from "../topology/partition-counts.ts";
import {
  checkCompatible,
  checkInternalTopics,
  checkTopicSettings,
  checkUserTopics,
} from "./checks.ts";
import { countMembers, createTopics, findTopicIds, findTopics, listTopics } from "./cluster.ts";
import { descriptionOf } from "./description.ts";
import {
  inputsOf,
  type InternalTopic,
  internalTopicsOf,
  type Manifest,
  manifestOf,
} from "./manifest.ts";
import type { AppMetadata } from "./metadata-entries.ts";
import {
  appendEntry,
  findConflictingClaims,
  metadataTopicOf,
  openMetadata,
  readMetadata,
  rereadMetadata,
} from "./metadata-topic.ts";
import { lookUpStarts, type SourceStart, withoutRecreated } from "./start-offsets.ts";
import { writeDescription } from "./status-topic.ts";
import { settingsOf } from "./topic-settings.ts";

export interface PrepareOptions {
  /** The replication factor of new internal topics. Default: the brokers' default. */
  readonly replicationFactor?: number | undefined;
  readonly deadLetter?: Topic | undefined;
  /** Where to start in the sources that are new to the app. Default: "earliest". */
  readonly from?: "earliest" | "latest" | undefined;
  /** Returns a random secret. It is called only if the app has no secret yet. */
  readonly newSecret: () => string;
  readonly logger?: ClientLogger | undefined;
}

export interface PreparedApp {
  /** The number of tasks of each subtopology. */
  readonly partitionCounts: Map<Subtopology, number>;
  /** The secret that all instances of the app share. */
  readonly secret: string;
  /** The ids with which the internal topics were created. */
  readonly topicIds: ReadonlyMap<string, string>;
}

export interface StartableApp extends PreparedApp {
  /** Where the tasks start in the user's topics if they have no committed offset. */
  readonly sourceStarts: readonly SourceStart[];
}

/** An attempt to record the manifest fails if an instance with another topology is first. */
const attemptsMax = 5;

/**
 * Checks a topology against the cluster and against the app's stored data, creates its internal
 * topics and records its manifest. Rejects with a `StreamsError` that says what to do.
 */
export async function prepareApp(
  client: ClientApi,
  plan: Plan,
  options: PrepareOptions,
): Promise<StartableApp> {
  const app = plan.name;
  const userTopics = await checkUserTopics(client, plan, options.deadLetter);
  const resolved = resolvePartitionCounts(plan, (topic) => userTopics.get(topic) as number);
  let metadata = await openMetadata(client, app, options);
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const recorded = metadata.manifest;
    const partitionCounts = keepRecordedCounts(resolved, recorded);
    const wanted = manifestOf(plan, partitionCounts);
    const additions = checkCompatible(app, { recorded, wanted });
    await checkInternalTopics(client, app, internalTopicsOf(app, recorded));
    if (attempt === 0) await prepareSinkSchemas(client, plan);
    if (JSON.stringify(wanted) === JSON.stringify(recorded)) {
      await checkTopicSettings(client, app, internalTopicsOf(app, recorded));
      const { secret, topicIds } = metadata;
      const inputs = inputsOf(wanted);
      const starts = metadata.sourceStarts.filter(({ topic }) => inputs.includes(topic));
      const sourceStarts = await withoutRecreated(client, starts);
      const deadLetterTopic =
        options.deadLetter === undefined ? null : topicNameOf(options.deadLetter);
      await writeDescription(client, app, descriptionOf(plan, deadLetterTopic));
      return { partitionCounts, secret, topicIds, sourceStarts };
    }
    metadata = await recordManifest(client, { metadata, wanted, additions }, options);
  }
  throw new StreamsError(
    "TOPOLOGY_CHANGED",
    `Instances of app "${app}" keep starting with different topologies. Deploy one version.`,
  );
}

/**
 * Like `prepareApp`, but changes nothing, and needs access to only the metadata topic. The plan's
 * stores must have been created by an instance. The app may have further stores.
 */
export async function describeApp(client: ClientApi, plan: Plan): Promise<PreparedApp> {
  const app = plan.name;
  const topics = await findTopics(client, [metadataTopicOf(app)]);
  const metadata = topics.size === 0 ? null : await readMetadata(client, app);
  if (metadata === null || metadata.manifest === null) {
    throw new StreamsError(
      "MISSING_TOPIC",
      `App "${app}" has no state, because it has never run or was reset. Start an instance first.`,
    );
  }
  const { manifest, secret, topicIds } = metadata;
  const partitionCounts = new Map(
    plan.subtopologies.map((each) => [each, recordedCountOf(each, manifest) ?? 0]),
  );
  const wanted = manifestOf(plan, partitionCounts);
  const differing = wanted.stores.filter(
    ({ name, layout }) =>
      !manifest.stores.some((store) => store.name === name && store.layout === layout),
  );
  if (differing.length === 0) return { partitionCounts, secret, topicIds };
  const sentences = differing.map(
    ({ name, layout }) => `App "${app}" has no store "${name}" with the layout "${layout}".`,
  );
  throw new StreamsError(
    "TOPOLOGY_CHANGED",
    `${sentences.join(" ")} Use the same topology as the app's instances.`,
  );
}

/**
 * Registers or looks up the schemas of the sinks. A refusal concerns every record, so it must fail
 * the start instead of the first result. The client keeps the ids for the instance's producer.
 */
async function prepareSinkSchemas(client: ClientApi, plan: Plan): Promise<void> {
  for (const node of plan.subtopologies.flatMap(({ nodes }) => nodes)) {
    if (node.kind !== "sink" || typeof node.topic === "string") continue;
    const { name: topic, key, value } = node.topic;
    if (key?.preparation === undefined && value?.preparation === undefined) continue;
    await using producer = client.producer({ idempotent: false });
    await producer.ready(node.topic).catch((cause: unknown) => {
      if (!(cause instanceof SordiniError) || cause.retriable) throw cause;
      throw new SordiniError(
        cause.code,
        `App "${plan.name}" cannot write to its sink "${topic}", so it does not start. Check the ` +
          `sink's schema, its subject in the registry and the app's permissions. ${cause.message}`,
        { topic, cause },
      );
    });
  }
}

function recordedCountOf(subtopology: Subtopology, manifest: Manifest): number | undefined {
  const store = manifest.stores.find((each) =>
    subtopology.stores.some(({ name }) => name === each.name),
  );
  const source = manifest.sources.find((each) =>
    subtopology.sources.some(({ topicName }) => topicName === each.topic),
  );
  return (store ?? source)?.partitions;
}

/**
 * A subtopology that reads only repartition topics works with any number of partitions. It keeps
 * the number that it has, so partitions can be added to the topics before a `keyBy`.
 */
function keepRecordedCounts(
  resolved: ReadonlyMap<Subtopology, number>,
  recorded: Manifest | null,
): Map<Subtopology, number> {
  const counts = new Map(resolved);
  if (recorded === null) return counts;
  for (const [subtopology, count] of resolved) {
    if (!subtopology.sources.every(({ isRepartition }) => isRepartition)) continue;
    counts.set(subtopology, recordedCountOf(subtopology, recorded) ?? count);
  }
  return counts;
}

interface ManifestUpdate {
  readonly metadata: AppMetadata;
  readonly wanted: Manifest;
  readonly additions: readonly string[];
}

/** Tries to record the next manifest, and resolves to the metadata afterwards. */
async function recordManifest(
  client: ClientApi,
  { metadata, wanted, additions }: ManifestUpdate,
  { replicationFactor, from = "earliest", logger }: PrepareOptions,
): Promise<AppMetadata> {
  const { app, revision } = metadata;
  const memberCount = additions.length > 0 ? await countMembers(client, app) : 0;
  const existing = await listTopics(client);
  // Another instance writes to the metadata before it creates a topic or joins the group. This read
  // follows the two calls above, so it includes the entries for every topic and member that they
  // have found.
  const current = await rereadMetadata(client, app);
  if (current.revision !== revision) return current;
  if (memberCount > 0) throw oldInstancesError(app, { memberCount, additions });

  const created = new Set(internalTopicsOf(app, current.manifest).map(({ name }) => name));
  const topics = internalTopicsOf(app, wanted).filter(({ name }) => !created.has(name));
  await claimTopics(client, current, { topics, existing });
  const absent = topics
    .filter(({ name }) => !existing.has(name))
    .map(({ name, kind, partitions }) => ({ name, partitions, config: settingsOf(kind) }));
  await createTopics(client, absent, replicationFactor);
  await checkInternalTopics(client, app, topics);

  const names = topics.map(({ name }) => name);
  const topicIds = Object.fromEntries(await findTopicIds(client, names));
  const known = new Set(current.sourceStarts.map(({ topic }) => topic));
  const newSources = inputsOf(wanted).filter((topic) => !known.has(topic));
  const updated = await appendEntry(client, app, {
    kind: "manifest",
    revision: revision + 1,
    manifest: wanted,
    topicIds,
    sourceStarts: await lookUpStarts(client, newSources, from),
  });
  if (additions.length > 0 && JSON.stringify(updated.manifest) === JSON.stringify(wanted)) {
    logger?.warn(
      { app, additions },
      "New parts of the topology will not see the records that were already processed",
    );
  }
  return updated;
}

/** Records that `topics` belong to the app. Rejects if one of them belongs to anything else. */
async function claimTopics(
  client: ClientApi,
  { app, claimed }: AppMetadata,
  { topics, existing }: { topics: readonly InternalTopic[]; existing: ReadonlyMap<string, number> },
): Promise<void> {
  const names = topics.map(({ name }) => name);
  const unclaimed = names.filter((name) => !claimed.has(name));
  const taken = unclaimed.find((name) => existing.has(name));
  if (taken !== undefined) {
    throw new StreamsError(
      "INVALID_INTERNAL_TOPIC",
      `Topic "${taken}" already exists, but app "${app}" did not create it, so it may belong to ` +
        "another app. Rename the app, the store or the keyBy, or delete the topic if it is unused.",
    );
  }
  if (unclaimed.length > 0) await appendEntry(client, app, { kind: "claim", topics: unclaimed });
  // Each app writes its claim before it reads the other's, so at least one sees the collision.
  const [collision] = await findConflictingClaims(client, app, names);
  if (collision === undefined) return;
  const [topic, other] = collision;
  throw new StreamsError(
    "INVALID_INTERNAL_TOPIC",
    `Apps "${app}" and "${other}" both need the internal topic "${topic}". Rename the store or ` +
      `the keyBy in app "${app}", or reset app "${other}" if it is unused.`,
  );
}

function oldInstancesError(
  app: string,
  { memberCount, additions }: { memberCount: number; additions: readonly string[] },
): StreamsError {
  return new StreamsError(
    "APP_RUNNING",
    `App "${app}" still has ${counted(memberCount, "instance")} with the previous topology, ` +
      `which would commit records without these additions: ${additions.join(" ")} Stop all ` +
      "instances, and then start the new version. A killed instance counts until its session " +
      "expires.",
  );
}
