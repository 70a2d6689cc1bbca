// Prepares a queue's group and dead-letter topic before a worker joins (docs/adr/0108).

import { retry } from "@sordini/base";
import { configResourceCodes } from "@sordini/model";
import { apis } from "@sordini/wire";
import { needsSordini } from "../cluster/calls.ts";
import { throwIfError } from "../cluster/coordinators.ts";
import type { TopicInfo } from "../cluster/metadata.ts";
import type { BrokerConnection } from "../connection/broker-connection.ts";
import { isUnknownTopic, SordiniError } from "../errors.ts";
import { throwIfFatal } from "../fatal-errors.ts";
import { invalid } from "../options.ts";
import type { ConfigResource } from "../types/admin.ts";
import type { QueueContext } from "./context.ts";
import type { WorkerSettings } from "./settings.ts";

/** How a worker treats failed jobs on this cluster. */
export interface FailurePolicy {
  readonly isSordini: boolean;
  readonly attempts: number;
  readonly deadLetter: string;
}

type Configs = Readonly<Record<string, string | null>>;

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
  const defaultName = `dlq.${group.replaceAll(/[^\w.-]/g, "_")}`.slice(0, 249);
  const deadLetter = settings.deadLetter ?? (current[deadLetterKey] || defaultName);
  if (deadLetter === topic.name) {
    throw invalid(`deadLetter must differ from the queue's own topic, got "${deadLetter}"`);
  }
  const attempts =
    limitKey in current ? settings.attempts : await fitAttempts(context, settings, topic);
  // Kafka may drop a job at the limit, so one more delivery lets a worker write the dead letter.
  const limit = isSordini
    ? Math.max(attempts, 2)
    : Math.max(attempts + 1, Number(current[limitKey]));
  await setUpDeadLetters(context, topic, {
    name: deadLetter,
    wanted: deadLetterKey in current ? optIn : {},
  });
  const supported = Object.entries({
    [limitKey]: String(limit),
    "share.renew.acknowledge.enable": "true",
    [deadLetterKey]: deadLetter,
    "errors.deadletterqueue.copy.record.enable": "true",
  }).filter(([key]) => key in current);
  const wanted = { ...readConfigs, ...Object.fromEntries(supported) };
  await alter(context, resource, { current, wanted });
  return { isSordini, attempts, deadLetter };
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
  { current, wanted }: { readonly current: Configs; readonly wanted: Configs },
): Promise<void> {
  const changes = Object.entries(wanted)
    .filter(([key, value]) => current[key] !== value)
    .map(([key, value]) => ({ resource, key, value }));
  if (changes.length === 0) return;
  const { type, name } = resource;
  const configs = changes.map(({ key, value }) => `${key}=${value}`).join(" ");
  const target = type === "group" ? "that group and its dead-letter topic" : `that ${type}`;
  signal?.throwIfAborted();
  await withAclAdvice(admin.alterConfigs(changes), {
    action: `set the configs of ${type} "${name}"`,
    grant: `AlterConfigs on ${target}, or run: sordini config set --${type} ${name} ${configs}`,
  });
  runtime.log?.info({ [type]: name, configs }, "Changed the configs of a queue");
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
