// The settings on which records depend. A replacing AlterConfigs and `ifNotExists` both refuse to
// leave such a setting at a default that deletes more or promises less than the chosen value.

/** Returns true if the `chosen` value protects records better than the `fallback` does. */
export type Protects = (chosen: string, fallback: string) => boolean;

export const differs: Protects = (chosen, fallback) => chosen !== fallback;
export const isLargerLimit: Protects = (chosen, fallback) => limitOf(chosen) > limitOf(fallback);
const isSmallerLimit: Protects = (chosen, fallback) => limitOf(chosen) < limitOf(fallback);

/** The rule of each topic setting that has one. Both values must be in their canonical form. */
export const protectiveTopicSettings: ReadonlyMap<string, Protects> = new Map([
  ["cleanup.policy", differs],
  ["retention.ms", isLargerLimit],
  ["retention.bytes", isLargerLimit],
  ["delete.retention.ms", isLargerLimit],
  ["min.compaction.lag.ms", isLargerLimit],
  // A larger value keeps history, and a smaller one is a deadline for erasing it.
  ["max.compaction.lag.ms", differs],
  ["remote.storage.enable", differs],
  ["remote.log.copy.disable", differs],
  ["local.retention.ms", isLargerLimit],
  ["local.retention.bytes", isLargerLimit],
  ["sordini.durability", (chosen, fallback) => chosen === "fsync" && fallback !== "fsync"],
  ["flush.messages", isSmallerLimit],
  ["flush.ms", isSmallerLimit],
  ["min.insync.replicas", isLargerLimit],
  [
    "unclean.leader.election.enable",
    (chosen, fallback) => chosen === "false" && fallback !== "false",
  ],
]);

/** Returns false for a setting that does nothing under a topic's policy and durability. */
export function hasEffect(
  key: string,
  { policy, durability }: { readonly policy: string; readonly durability: string },
): boolean {
  if (key.startsWith("flush.")) return durability !== "fsync";
  if (key === "retention.ms" || key === "retention.bytes") return policy.includes("delete");
  const isOfCleaner = key === "delete.retention.ms" || key.endsWith(".compaction.lag.ms");
  return !isOfCleaner || policy.includes("compact");
}

/** A negative value means that there is no limit. */
function limitOf(value: string): number {
  return Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value);
}
