// Prepares a queue's group and dead-letter topic before a worker joins.

import { retry } from "@sordini/base";
import { configResourceCodes } from "@sordini/model";
import { apis } from "@sordini/wire";
import { readShareGroup } from "../admin/queues/share-groups.ts";
import { needsSordini } from "../cluster/calls.ts";
import { throwIfError } from "../cluster/coordinators.ts";
import type { TopicInfo } from "../cluster/metadata.ts";
import type { BrokerConnection } from "../connection/broker-connection.ts";
import { isUnknownTopic, SordiniError } from "../errors.ts";
import { throwIfFatal } from "../fatal-errors.ts";
import { lagMsMax } from "../limits.ts";
import { invalid } from "../options.ts";
import type { ConfigResource } from "../types/admin.ts";
import { pause } from "../waiting.ts";
import type { QueueContext } from "./context.ts";
import type { WorkerSettings } from "./settings.ts";

/** How a worker treats failed jobs on this cluster. */
export interface FailurePolicy {
  readonly isSordini: boolean;
  readonly attempts: number;
  readonly deadLetter: string;
}

type Configs = Readonly<Record<string, string | null>>;

interface Change {
  readonly current: Configs;
  readonly wanted: Configs;
}

const topicsKey = "sordini.share.queue.topics";
const limitKey = "share.delivery.count.limit";
const deadLetterKey = "errors.deadletterqueue.topic.name";
const optIn = { "errors.deadletterqueue.group.enable": "true" };
/** Without these, a leader would skip jobs or deliver aborted ones. */
const readConfigs = {
  "share.auto.offset.reset": "earliest",
  "share.isolation.level": "read_committed",
};
/** The space for the headers that a dead letter has in addition to those of its job. */
const addedHeadersBytes = 32 << 10;
const registrationPollMs = 100;

/**
 * Creates the dead-letter topic, and sets the group's configs where they differ. An error names the
 * missing ACL and the command to run. Once the queue's topic has been found, the setup waits for
 * unavailable brokers, as a running worker does.
 */
export async function setUpQueue(
  context: QueueContext,
  settings: WorkerSettings,
): Promise<FailurePolicy> {
  const { brokers, metadata, topicTimeoutMs, signal, wait } = context;
  const lookup = { topicTimeoutMs, timeoutMs: brokers.requestTimeoutMs, signal, wait };
  const topic = await metadata.lookUp(context.topic.name, lookup);
  const onError = (error: unknown): void => {
    throwIfFatal(context.runtime, error);
    if (isUnknownTopic(error)) throw error;
    wait?.failed(error);
    brokers.rotate();
  };
  return retry({ ...context.runtime, signal, onError }, () => configure(context, settings, topic));
}

async function configure(
  context: QueueContext,
  settings: WorkerSettings,
  topic: TopicInfo,
): Promise<FailurePolicy> {
  const { group } = context;
  const { isSordini } = await requireQueues(context);
  if (!isSordini && settings.retry?.backoffMs !== undefined && settings.backoffMsMax > 0) {
    throw needsSordini("A queue's retry.backoffMs");
  }
  const resource = { type: "group", name: group } as const;
  const current = await configsOf(context, resource);
  const deadLetter = settings.deadLetter ?? (await defaultDeadLetter(context, current));
  if (deadLetter === topic.name) {
    throw invalid(`deadLetter must differ from the queue's own topic, got "${deadLetter}"`);
  }
  const attempts =
    limitKey in current ? settings.attempts : await fitAttempts(context, settings, topic);
  // Kafka may drop a job at the limit, so one more delivery lets a worker write the dead letter.
  const limit = isSordini
    ? Math.max(attempts, 2)
    : Math.max(attempts + 1, Number(current[limitKey]));
  const supported = Object.entries({
    [limitKey]: String(limit),
    "share.renew.acknowledge.enable": "true",
    [deadLetterKey]: deadLetter,
    "errors.deadletterqueue.copy.record.enable": "true",
  }).filter(([key]) => key in current);
  const wanted = { ...readConfigs, ...Object.fromEntries(supported) };
  const conflict = conflictOf(context, { current, wanted });
  if (conflict !== null) throw conflict;
  await setUpDeadLetters(context, topic, {
    name: deadLetter,
    wanted: deadLetterKey in current ? optIn : {},
  });
  if (topicsKey in current) await register(context, { current, wanted });
  await alter(context, resource, { current, wanted });
  return { isSordini, attempts, deadLetter };
}

/** Returns the group's dead-letter topic, unless the queue of another topic has chosen it. */
async function defaultDeadLetter(context: QueueContext, current: Configs): Promise<string> {
  const { group, topic } = context;
  const derived = `dlq.${group.replaceAll(/[^\w.-]/g, "_")}`.slice(0, 249);
  const configured = current[deadLetterKey] || derived;
  if (configured === derived) return derived;
  if (topicsKey in current) {
    const topics = topicsOf(current);
    return topics.length === 0 || topics.includes(topic.name) ? configured : derived;
  }
  const { stored } = await readShareGroup(context, group);
  return stored.every((each) => each.topic === topic.name) ? configured : derived;
}

function topicsOf(configs: Configs): string[] {
  return configs[topicsKey]?.match(/[^,\s]+/g) ?? [];
}

/**
 * Returns an error if the change would affect the queue of another topic. On Kafka it cannot,
 * because each worker counts its own attempts and writes its own dead letters.
 */
function conflictOf({ group, topic }: QueueContext, { current, wanted }: Change): Error | null {
  const other = topicsOf(current).find((name) => name !== topic.name);
  const keys = [limitKey, deadLetterKey].filter((key) => current[key] !== wanted[key]);
  if (other === undefined || !current[deadLetterKey] || keys.length === 0) return null;
  const textOf = (configs: Configs): string =>
    keys.map((key) => `${key}=${configs[key]}`).join(" ");
  return invalid(
    `The queues of topics "${topic.name}" and "${other}" share the group "${group}", so they ` +
      `need the same attempts and deadLetter, but the group has ${textOf(current)}. Omit the ` +
      `group option of a new queue, or change both queues with: ` +
      `sordini config set --group ${group} ${textOf(wanted)}`,
  );
}

/**
 * Adds the topic to the group's list of queues. Two queues that start together both find a group
 * without configs. The controller orders their appends, so the first in the list sets the configs,
 * and the other waits for them and compares. It stops waiting in case the first has died.
 */
async function register(context: QueueContext, { current, wanted }: Change): Promise<void> {
  const { admin, runtime, signal, group, topic } = context;
  const resource = { type: "group", name: group } as const;
  const entry = { resource, key: topicsKey, value: topic.name };
  const isNew = !topicsOf(current).includes(topic.name);
  if (isNew) {
    const all = { ...wanted, [topicsKey]: [...topicsOf(current), topic.name].join(",") };
    const advice = adviceOnChanges(resource, changesOf({ current, wanted: all }));
    signal?.throwIfAborted();
    await withAclAdvice(admin.alterConfigs([{ ...entry, items: "append" }]), advice);
  }
  let latest = isNew ? await configsOf(context, resource) : current;
  for (let waitedMs = 0; waitedMs < lagMsMax; waitedMs += registrationPollMs) {
    if (latest[deadLetterKey] || topicsOf(latest)[0] === topic.name) break;
    await pause(runtime, registrationPollMs, signal);
    latest = await configsOf(context, resource);
  }
  const conflict = conflictOf(context, { current: latest, wanted });
  if (conflict === null) return;
  if (isNew) await admin.alterConfigs([{ ...entry, items: "subtract" }]);
  throw conflict;
}

/** Rejects with UNSUPPORTED_VERSION unless the cluster can renew locks and limit a fetch. */
async function requireQueues({ brokers }: QueueContext): Promise<{ isSordini: boolean }> {
  const capabilities = await brokers.capabilities();
  if (capabilities.versionOf(apis.shareFetch, { minVersion: 2 }) !== null) return capabilities;
  const message = "Queues need the share groups of Sordini or of Kafka 4.2; upgrade the cluster";
  throw new SordiniError("UNSUPPORTED_VERSION", message);
}

/**
 * Rejects with a retriable error until this broker has applied the group's configs. A leader
 * chooses a group's start offset only once, at the first fetch.
 */
export async function checkConfigsAt(
  connection: BrokerConnection,
  { group, brokers }: QueueContext,
): Promise<void> {
  const resource = {
    resourceType: configResourceCodes.group,
    resourceName: group,
    configurationKeys: Object.keys(readConfigs),
  };
  const body = { resources: [resource], includeSynonyms: false, includeDocumentation: false };
  const request = { api: apis.describeConfigs, body, timeoutMs: brokers.requestTimeoutMs };
  const { results } = await connection.request(request);
  const configs = results.flatMap((result) => throwIfError(result).configs);
  for (const [key, wanted] of Object.entries(readConfigs)) {
    if (configs.some(({ name, value }) => name === key && value === wanted)) continue;
    const message = `The leader does not have the config ${key}=${wanted} for group "${group}"`;
    throw new SordiniError("LEADER_NOT_AVAILABLE", message);
  }
}

/**
 * Returns a number of attempts below the delivery limit that Kafka 4.2 has for all groups. Lowers
 * the default to fit, but throws INVALID_CONFIG if the application chose too many.
 */
async function fitAttempts(
  context: QueueContext,
  { attempts, retry: chosen }: WorkerSettings,
  { partitions }: TopicInfo,
): Promise<number> {
  const nodeId = partitions.find(({ leaderId }) => leaderId >= 0)?.leaderId;
  const name = String(nodeId ?? partitions[0]?.replicas[0]);
  const configs = await configsOf(context, { type: "broker", name });
  const limit = Number(configs[`group.${limitKey}`]);
  if (attempts < limit) return attempts;
  if (chosen === undefined && limit > 1) return limit - 1;
  throw invalid(
    `attempts must be below the brokers' group.${limitKey} (${limit}), got ${attempts}`,
  );
}

async function setUpDeadLetters(
  context: QueueContext,
  source: TopicInfo,
  { name, wanted }: { readonly name: string; readonly wanted: Readonly<Record<string, string>> },
): Promise<void> {
  const resource = { type: "topic", name } as const;
  const current = await configsOf(context, resource).catch((error: unknown) => {
    if (error instanceof SordiniError && isUnknownTopic(error)) return null;
    throw error;
  });
  if (current !== null) return alter(context, resource, { current, wanted });
  const ofSource = await configsOf(context, { type: "topic", name: source.name });
  const messageBytes = Number(ofSource["max.message.bytes"]) + addedHeadersBytes;
  const config = {
    ...wanted,
    "cleanup.policy": "delete",
    "retention.ms": "-1",
    "retention.bytes": "-1",
    "max.message.bytes": String(Math.min(messageBytes, 2 ** 31 - 1)),
  };
  const replicationFactor = source.partitions[0]?.replicas.length ?? 1;
  const flags = Object.entries(config).map(([key, value]) => `--config ${key}=${value}`);
  const topic = { name, partitions: 1, replicationFactor, config };
  context.signal?.throwIfAborted();
  await withAclAdvice(context.admin.createTopics([topic], { ifNotExists: true }), {
    action: `create its dead-letter topic "${name}"`,
    grant: `Create on that topic, or run: sordini topic create ${name} ${flags.join(" ")}`,
  });
}

async function configsOf({ admin }: QueueContext, resource: ConfigResource): Promise<Configs> {
  const { type, name } = resource;
  const described = await withAclAdvice(admin.describeConfigs([resource]), {
    action: `read the configs of ${type} "${name}"`,
    grant: `DescribeConfigs on ${type === "broker" ? "the cluster" : `that ${type}`}`,
  });
  const entries = described.flatMap((each) => each.entries);
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

async function alter(
  { admin, runtime, signal }: QueueContext,
  resource: ConfigResource,
  change: Change,
): Promise<void> {
  const configs = changesOf(change);
  const changes = Object.entries(configs).map(([key, value]) => ({ resource, key, value }));
  if (changes.length === 0) return;
  signal?.throwIfAborted();
  await withAclAdvice(admin.alterConfigs(changes), adviceOnChanges(resource, configs));
  runtime.log?.info({ [resource.type]: resource.name, configs }, "Changed the configs of a queue");
}

function changesOf({ current, wanted }: Change): Configs {
  return Object.fromEntries(
    Object.entries(wanted).filter(([key, value]) => current[key] !== value),
  );
}

function adviceOnChanges({ type, name }: ConfigResource, changes: Configs) {
  const configs = Object.entries(changes)
    .map(([key, value]) => `${key}=${value}`)
    .join(" ");
  const target = type === "group" ? "that group and its dead-letter topic" : `that ${type}`;
  return {
    action: `set the configs of ${type} "${name}"`,
    grant: `AlterConfigs on ${target}, or run: sordini config set --${type} ${name} ${configs}`,
  };
}

async function withAclAdvice<Result>(
  call: Promise<Result>,
  { action, grant }: { readonly action: string; readonly grant: string },
): Promise<Result> {
  try {
    return await call;
  } catch (cause) {
    if (!(cause instanceof SordiniError) || cause.retriable) throw cause;
    const fix = cause.code.endsWith("AUTHORIZATION_FAILED") ? ` Grant ${grant}` : "";
    const message = `The queue cannot ${action} (${cause.message}).${fix}`;
    throw new SordiniError(cause.code, message, { cause });
  }
}
