import { restorePendingKey } from "./backups.ts";

/** How long a Sordini cluster keeps records if no `retention.ms` is set, as users read it. */
export const defaultRetentionText = "7 to 37 days";

/**
 * Returns whether the described settings of a topic on a Sordini cluster leave it the default
 * retention. Kafka's protocol reports only the seven days that are certain.
 */
export function hasDefaultRetention(
  settings: readonly {
    readonly key: string;
    readonly value: string | null;
    readonly source: string;
  }[],
): boolean {
  const find = (wanted: string) => settings.find(({ key }) => key === wanted);
  // Nothing expires in a mirror, or during a restore.
  if (find(restorePendingKey)?.value === "true") return false;
  const expires = find("cleanup.policy")?.value?.includes("delete") === true;
  return expires && find("retention.ms")?.source === "default";
}
