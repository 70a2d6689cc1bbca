/** A topic, group or broker, or the cluster as a whole, whose settings are read or changed. */
export interface ConfigResource {
  readonly type: "topic" | "group" | "broker" | "cluster";
  /** The topic name, group id or node id. Use an empty string for the cluster-wide defaults. */
  readonly name: string;
}

/** A change to one setting, for `alterConfigs`. */
export interface ConfigChange {
  readonly resource: ConfigResource;
  readonly key: string;
  /** The new value, or null to revert to the default. */
  readonly value: string | null;
  /** For a list setting, adds or removes the items in `value` instead of replacing the list. */
  readonly items?: "append" | "subtract";
}

// The numbers by which Kafka's protocol names the properties of configs.

/** A broker resource with an empty name means the cluster's defaults. */
export const configResourceCodes = { topic: 2, broker: 4, cluster: 4, group: 32 } as const;

export const configSourceCodes = {
  topic: 1,
  broker: 2,
  cluster: 3,
  static: 4,
  default: 5,
  group: 8,
} as const;

/** Only Kafka has settings of the types "short" and "class". */
export const configTypeCodes = {
  boolean: 1,
  string: 2,
  int: 3,
  short: 4,
  long: 5,
  double: 6,
  list: 7,
  class: 8,
  password: 9,
} as const;

/** The operations of IncrementalAlterConfigs (KIP-339), at the index of their number. */
export const configOperations = ["set", "delete", "append", "subtract"] as const;

/** How a filter of DescribeClientQuotas matches the name of an entity (KIP-546). */
export const quotaMatchTypes = { exact: 0, default: 1, any: 2 };
