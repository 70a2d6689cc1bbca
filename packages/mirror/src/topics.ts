// Creates mirrors, and keeps their partitions and settings like the source's. It deletes nothing.

import { sendAcceptedSettings } from "@sordini/base";
import { formatMirrorMark, restorePendingKey, restoreSourceKey } from "@sordini/model";
import { type Clusters, codeOf, offsetIn, type Side } from "./side.ts";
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
  const wanted = Object.fromEntries(copiedSettingsOf(original));
  // A copied default would be a choice, which waits for no group. Nothing expires in a mirror, and
  // `updateMirror` sets the key before the promotion if the target's default differs.
  const origin = await originOf(clusters.source, name, "retention.ms");
  if (origin === "default") delete wanted["retention.ms"];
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
    const minIsr = Number(settings["min.insync.replicas"]);
    const fittingIsr = hasFewer ? Math.min(minIsr, replicationFactor - 1) : minIsr;
    if (fittingIsr > 1) config["min.insync.replicas"] = String(fittingIsr);
    // The default is not passed on as a number, which would end an automatic factor.
    const isAboveDefault = replicationFactor > byDefault.replicationFactor;
    const topic = { name, partitions, config, ...(isAboveDefault && { replicationFactor }) };
    await admin.createTopics([topic], { ifNotExists: true });
  });
}

/** Returns the level from which a topic gets the value of a setting. */
async function originOf(side: Side, name: string, key: string) {
  const resource = { type: "topic", name } as const;
  const [described] = await side.call(({ admin }) => admin.describeConfigs([resource]));
  return described?.entries.find((entry) => entry.key === key)?.source;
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

/** Adds the partitions and applies the settings that the source's topic has gained. */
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
  const changed = copiedSettingsOf(original).filter(
    ([key, value]) =>
      !isSameValue(copy.settings[key], value) && !refusedSettings.has(`${name} ${key}=${value}`),
  );
  const resets = (await hasStaleDeadline(target, pair)) ? [[deadlineKey, null] as const] : [];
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

/** A topic's settings omit a default deadline, so a reset on the source leaves no value to copy. */
async function hasStaleDeadline(target: Side, { name, original, copy }: Pair): Promise<boolean> {
  if (deadlineKey in original.settings || !(deadlineKey in copy.settings)) return false;
  return (await originOf(target, name, deadlineKey)) === "topic";
}

function copiedSettingsOf({ settings }: Topic): [string, string][] {
  return Object.entries(settings).filter(([key]) => copiedKeys.includes(key));
}

/** Java prints some numbers differently, such as `1.0E-4`. */
function isSameValue(ours: string | undefined, theirs: string): boolean {
  return ours === theirs || Number(ours) === Number(theirs);
}
