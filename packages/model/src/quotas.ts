/** Kafka's keys of the quotas for users and client ids (KIP-13, KIP-124, KIP-599). */
export const clientQuotaKeysByName = {
  producerByteRate: "producer_byte_rate",
  consumerByteRate: "consumer_byte_rate",
  requestPercentage: "request_percentage",
  controllerMutationRate: "controller_mutation_rate",
} as const;

/** Kafka's key of each quota. The connection rate applies to IP addresses (KIP-612). */
export const quotaKeysByName = {
  ...clientQuotaKeysByName,
  connectionCreationRate: "connection_creation_rate",
} as const;

/** Kafka's name of each type of entity that can have a quota. */
export const quotaEntityTypesByName = { user: "user", clientId: "client-id", ip: "ip" } as const;
