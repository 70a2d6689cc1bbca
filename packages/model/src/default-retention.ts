import { mirrorSourceOf } from "./mirrors.ts";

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
  const expires = find("cleanup.policy")?.value?.includes("delete") === true;
  return expires && find("retention.ms")?.source === "default" && mirrorSourceOf(settings) === null;
}
