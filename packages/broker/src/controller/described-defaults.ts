import { requiredIsrSize } from "@sordini/base";
import { offsetRetentionMsOf, type RecordRetention } from "@sordini/coordinators";
import type { DescribedConfig } from "@sordini/metadata";

const int32Max = 2 ** 31 - 1;

/** What a topic gets if its creator chooses nothing. */
export interface NewTopicDefaults extends RecordRetention {
  readonly replicationFactor: number;
}

/**
 * Replaces the defaults of a broker that depend on the topic with the values for a new topic. Tools
 * write the described values back, and the built-in ones would then turn off both protections.
 */
export function withDefaultsOfNewTopic(
  configs: readonly DescribedConfig[],
  topic: NewTopicDefaults,
): DescribedConfig[] {
  const offsetMinutes = Math.ceil(offsetRetentionMsOf(topic) / 60_000);
  const defaults = new Map([
    ["min.insync.replicas", requiredIsrSize("automatic", topic.replicationFactor)],
    ["offsets.retention.minutes", Math.min(offsetMinutes, int32Max)],
  ]);
  return configs.map((config) => {
    const value = defaults.get(config.key)?.toString();
    if (value === undefined) return config;
    const described = <T extends { readonly source: string }>(each: T): T =>
      each.source === "default" ? { ...each, value } : each;
    return { ...described(config), synonyms: config.synonyms.map(described) };
  });
}
