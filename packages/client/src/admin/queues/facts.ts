import { sleep } from "@sordini/base";
import type { QueueFacts } from "@sordini/model/health";
import { indexByPartition, partitionName } from "../../cluster/topic-partitions.ts";
import type { SordiniError } from "../../errors.ts";
import type { DescribedConfig } from "../../types/admin.ts";
import type { QueueDescription } from "../../types/queue-admin.ts";
import { type InspectionContext, withShortTimeout } from "../kafka-facts.ts";
import { Warnings } from "../warnings.ts";
import { listQueues } from "./describe.ts";

/** Dead letters count as stuck if their partition has written none for this long. */
const deadLetterWaitMs = 1_500;

/** By resource name: the values of its configs, or the error with which reading them failed. */
type Configs = ReadonlyMap<string, Map<string, string | null> | SordiniError>;

/**
 * Collects the facts about queues for a health check. `expectedCount` is the number of queues that
 * the brokers have reported. Each of the `gaps` is a sentence about something that was not checked.
 */
export async function inspectQueues(
  context: InspectionContext,
  expectedCount: number,
): Promise<{ readonly queues: QueueFacts[]; readonly gaps: readonly string[] }> {
  const listing = await withShortTimeout(context, "ShareGroupDescribe", listQueues(context));
  if (listing.error !== null) return { queues: [], gaps: [listing.error.message] };
  const { queues, complete } = listing.value;
  const warnings = new Warnings();
  const stuck = await findStuck(context, queues, warnings);
  const groups = await readConfigs(context, "group", stuck);
  const targetOf = (group: string) => valueOf(groups, group, "errors.deadletterqueue.topic.name");
  const sources = queues.flatMap((each) => (each.unfinished === 0 ? [] : each.topics));
  const targets = stuck.flatMap((group) => targetOf(group) ?? []);
  const topics = await readConfigs(context, "topic", [...new Set([...sources, ...targets])]);
  for (const name of sources) warnings.valueOrNull(topics.get(name), "A retention is unknown");
  const isHidden = complete && queues.length < expectedCount;
  return {
    queues: queues.map((queue) => ({
      group: queue.group,
      workers: queue.workers.length,
      waiting: queue.unfinished ?? 0,
      expired: queue.expired ?? 0,
      topics: queue.topics.map((name) => sourceFacts(queue, name, topics)),
      isDeadLetteringStuck: stuck.includes(queue.group),
      deadLetterTopic: targetFacts(targetOf(queue.group), topics),
    })),
    gaps: [
      ...(isHidden ? ["Only the queues that you may describe were checked."] : []),
      ...listing.value.warnings,
      ...warnings.sentences,
    ],
  };
}

/**
 * Returns the groups whose dead letters are not being written. It reads the counts a second time,
 * because a healthy queue also has dead letters in flight.
 */
async function findStuck(
  context: InspectionContext,
  queues: readonly QueueDescription[],
  warnings: Warnings,
): Promise<string[]> {
  if (!queues.some(({ deadLettering }) => deadLettering)) return [];
  await sleep(context.runtime.timers, deadLetterWaitMs);
  const later = await withShortTimeout(context, "ShareGroupDescribe", listQueues(context));
  warnings.add("Dead letters were not checked", later.error);
  if (later.error !== null) return [];
  const earlier = new Map(queues.map((each) => [each.group, indexByPartition(each.partitions)]));
  const stuck = later.value.queues.filter(({ group, partitions }) =>
    partitions.some((now) => {
      const before = earlier.get(group)?.get(partitionName(now));
      return before?.deadLettering && now.deadLettering && before.dead === now.dead;
    }),
  );
  return stuck.map(({ group }) => group);
}

async function readConfigs(
  context: InspectionContext,
  type: "group" | "topic",
  names: readonly string[],
): Promise<Configs> {
  const call = context.admin.describeConfigs(names.map((name) => ({ type, name })));
  const outcome = await withShortTimeout(context, "DescribeConfigs", call);
  const toValues = (described: unknown) =>
    new Map((described as DescribedConfig).entries.map(({ key, value }) => [key, value]));
  const resultAt = (index: number) => {
    if (outcome.error === null) return toValues(outcome.value[index]);
    const item = outcome.error.items?.[index];
    return item === undefined ? outcome.error : (item.error ?? toValues(item.value));
  };
  return new Map(names.map((name, index) => [name, resultAt(index)]));
}

function valueOf(configs: Configs, name: string, key: string): string | null {
  const values = configs.get(name);
  return (values instanceof Map && values.get(key)) || null;
}

function sourceFacts({ partitions }: QueueDescription, name: string, topics: Configs) {
  const own = partitions.filter(({ topic }) => topic === name);
  const deletes = valueOf(topics, name, "cleanup.policy")?.includes("delete");
  const retentionMs = deletes ? Number(valueOf(topics, name, "retention.ms")) : -1;
  return {
    name,
    oldestAgeMs: own.reduce((max, { oldestAgeMs }) => Math.max(max, oldestAgeMs ?? 0), 0),
    retentionMs: retentionMs < 0 ? Infinity : retentionMs,
    messageBytesMax: Number(valueOf(topics, name, "max.message.bytes")),
  };
}

function targetFacts(name: string | null, topics: Configs): QueueFacts["deadLetterTopic"] {
  if (name === null) return null;
  const values = topics.get(name);
  if (!(values instanceof Map)) {
    return values?.code === "UNKNOWN_TOPIC_OR_PARTITION" ? { name, config: null } : null;
  }
  const config = {
    acceptsDeadLetters: values.get("errors.deadletterqueue.group.enable") === "true",
    isCompacted: values.get("cleanup.policy")?.includes("compact") === true,
    messageBytesMax: Number(values.get("max.message.bytes")),
  };
  return { name, config };
}
