// What hosted services accept and report as the settings of a topic.

export interface TopicPolicy {
  /** Returns whether a new topic may have this setting. */
  readonly allows?: (key: string, value: string) => boolean;
  /** The values that the service reports in place of Kafka's. */
  readonly reported?: Readonly<Record<string, string>>;
}

const mebibyte = 1 << 20;

/** From docs.confluent.io/cloud/current/topics/manage.html, and its users' errors. */
const confluentRanges: Readonly<Record<string, readonly [min: number, max: number]>> = {
  "max.message.bytes": [0, 8 * mebibyte],
  "segment.bytes": [50 * mebibyte, Infinity],
  "delete.retention.ms": [0, 60_566_400_000],
};

export const confluentCloudTopics: TopicPolicy = {
  allows(key, value) {
    const range = confluentRanges[key];
    return range === undefined || (range[0] <= Number(value) && Number(value) <= range[1]);
  },
};

/** By default Redpanda keeps tombstones, which its config_response_utils.cc reports as -1. */
export const redpandaTopics: TopicPolicy = { reported: { "delete.retention.ms": "-1" } };

/** A stricter policy than any of those, which allows only these keys. */
export function onlyKeys(...keys: readonly string[]): TopicPolicy {
  return { allows: (key) => keys.includes(key) };
}
