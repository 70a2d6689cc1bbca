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
