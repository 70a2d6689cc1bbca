// Creates mirrors, and keeps their partitions and settings like the source's. It deletes nothing.

import { sendAcceptedSettings } from "@sordini/base";
import { formatMirrorMark, restorePendingKey, restoreSourceKey } from "@sordini/model";
import { type Clusters, codeOf, offsetIn } from "./side.ts";
import { hasAppEntries } from "./streams.ts";
import {
  copiedKeys,
  hasPolicy,
  type Pair,
  partitionsOf,
  retentionKeys,
  type Topic,
} from "./survey.ts";

const deadlineKey = "max.compaction.lag.ms";
const minimumKey = "min.insync.replicas";

interface Creation {
  readonly clusterId: string;
  /** Leaves out the records before this Unix time in milliseconds. */
  readonly sinceMs: number | undefined;
}

/** Creates the mirror of a topic, unless another process has just done so. */
export async function createMirror(
  clusters: Clusters,
  original: Topic,
  { clusterId, sinceMs }: Creation,
): Promise<void> {
  const { name, topicId, partitions, settings } = original;
  const starts = sinceMs === undefined ? undefined : await startsOf(clusters, original, sinceMs);
  // Our defaults are known only once the topic exists. `updateMirror` then resets what equals them.
  const wanted = Object.fromEntries(copiedSettingsOf(original));
  wanted[restorePendingKey] = "true";
  wanted[restoreSourceKey] = formatMirrorMark({ clusterId, topicId, starts });
  await clusters.target.call(async ({ admin }) => {
    const trial = { validateOnly: true, ifNotExists: true };
    const { config, byDefault } = await sendAcceptedSettings(wanted, {
      requiredKeys: [...retentionKeys, restorePendingKey, restoreSourceKey],
      async send(tried) {
        const [valid] = await admin.createTopics([{ name, partitions, config: tried }], trial);
        return { config: { ...tried }, byDefault: valid };
      },
      onRefused: warnOfRefusal(clusters, name),
    });
    if (byDefault === undefined) return;
    // A broker that is down counts, so that a restart does not cost the topic a replica for good.
    const { brokers } = await admin.describeCluster();
    const brokerCount = brokers.filter(({ mode }) => mode !== "draining").length;
    const fitting = Math.min(original.replicationFactor, brokerCount);
    const replicationFactor = Math.max(byDefault.replicationFactor, fitting);
    // With fewer replicas than on the source, the topic must still survive the loss of one.
    const hasFewer = replicationFactor < original.replicationFactor;
    const minIsr = Number(settings[minimumKey]);
    const fittingIsr = hasFewer ? Math.min(minIsr, replicationFactor - 1) : minIsr;
    if (fittingIsr > 1) config[minimumKey] = String(fittingIsr);
    // The default is not passed on as a number, which would end an automatic factor.
    const isAboveDefault = replicationFactor > byDefault.replicationFactor;
    const topic = { name, partitions, config, ...(isAboveDefault && { replicationFactor }) };
    await admin.createTopics([topic], { ifNotExists: true });
  });
}

/** Returns undefined if the whole topic is copied, as it must be if its old records are state. */
async function startsOf({ source }: Clusters, original: Topic, timestampMs: number) {
  if (hasPolicy(original, "compact") || (await hasAppEntries(source, original))) return undefined;
  const partitions = partitionsOf(original);
  const logStarts = await source.offsets(partitions, "start");
  // The ends come first, so that a record which arrives between the lookups is not left out.
  const ends = await source.offsets(partitions, "stable");
  const found = await source.call(({ admin }) => admin.listOffsets(partitions, { timestampMs }));
  const starts = found.map((each) => Math.min(each.offset ?? Infinity, offsetIn(ends, each)));
  const skips = partitions.some((each, index) => (starts[index] ?? 0) > offsetIn(logStarts, each));
  return skips ? starts : undefined;
}

/** Adds the partitions that the source's topic has gained, and follows its settings. */
export async function updateMirror(clusters: Clusters, pair: Pair): Promise<void> {
  const { target, refusedSettings } = clusters;
  const { name, original, copy } = pair;
  if (copy.partitions < original.partitions) {
    await target
      .call(({ admin }) => admin.createPartitions([{ name, count: original.partitions }]))
      .catch((error: unknown) => {
        // Another process has added them first.
        if (codeOf(error) !== "INVALID_PARTITIONS") throw error;
      });
  }
  const resource = { type: "topic", name } as const;
  const needed = copiedKeys.map((key) => [key, valueToSet(pair, key)] as const);
  const changed = needed.flatMap(([key, value]) =>
    typeof value !== "string" || refusedSettings.has(`${name} ${key}=${value}`)
      ? []
      : [[key, value] as const],
  );
  for (const [key, value] of changed) {
    // An operator may have changed the copy, and must learn that the change did not last.
    const own = copy.origins[key];
    if (own?.source !== "topic") continue;
    clusters.warn(`${name}: ${key} changes from ${own.value} to the source's ${value}.`);
  }
  const resets = needed.flatMap(([key, value]) => (value === null ? [[key, null] as const] : []));
  // The minimum must fit the copy's replicas, so only the creation sets it.
  const isMinimumCopied = copy.settings[minimumKey] === original.settings[minimumKey];
  if (isMinimumCopied && valueToSet(pair, minimumKey) === null) resets.push([minimumKey, null]);
  await target.call(({ admin }) =>
    sendAcceptedSettings(Object.fromEntries(changed), {
      requiredKeys: retentionKeys,
      async send(settings, options) {
        const entries = [...Object.entries(settings), ...resets];
        const changes = entries.map(([key, value]) => ({ resource, key, value }));
        if (changes.length > 0) await admin.alterConfigs(changes, options);
      },
      onRefused: warnOfRefusal(clusters, name),
    }),
  );
}

/** Also remembers the setting, so that later polls do not send it again. */
function warnOfRefusal({ warn, refusedSettings }: Clusters, name: string) {
  return (setting: string, reason: string) => {
    refusedSettings.set(`${name} ${setting}`, true);
    warn(`${name}: Sordini refuses the source's ${setting}, so it is not copied. ${reason}`);
  };
}

/**
 * Returns the value that the copy must set, null if it must reset its own, or undefined. A copy
 * sets what the source's topic sets, and a default of the source only if ours differs. Tools that
 * manage topics would otherwise find settings that their files do not have.
 */
function valueToSet({ original, copy }: Pair, key: string): string | null | undefined {
  const [value, theirs, ours] = [original.settings[key], original.origins[key], copy.origins[key]];
  const isOwn = ours?.source === "topic";
  // A topic's settings omit a default deadline, so a reset on the source leaves no value to copy.
  if (value === undefined) return isOwn && key === deadlineKey ? null : undefined;
  const isChoice =
    theirs?.source === "topic" || (key === "retention.ms" && theirs?.source !== "default");
  if (!isChoice && isOwn && isSameValue(ours.overriddenValue, value)) return null;
  // A default retention keeps records longer than a chosen one of the same value.
  const lacksChoice = theirs?.source === "topic" ? !isOwn : isChoice && ours?.source === "default";
  return lacksChoice || !isSameValue(copy.settings[key], value) ? value : undefined;
}

function copiedSettingsOf({ settings }: Topic): [string, string][] {
  return Object.entries(settings).filter(([key]) => copiedKeys.includes(key));
}

/** Java prints some numbers differently, such as `1.0E-4`. */
function isSameValue(ours: string | null | undefined, theirs: string): boolean {
  return ours === theirs || (Boolean(ours) && theirs !== "" && Number(ours) === Number(theirs));
}
