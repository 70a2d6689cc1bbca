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

type EntityPart = keyof typeof quotaEntityTypesByName;
type Entity = Readonly<Partial<Record<EntityPart, string | null | undefined>>>;

/**
 * Returns an entity's own limits among the quotas that it selects as a filter. Those also include
 * the entities with more parts, such as its user with a client id.
 */
export function limitsOf<Limits>(
  entity: Entity,
  selected: readonly { readonly entity: Entity; readonly limits: Limits }[],
): Partial<Limits> {
  const partCount = (each: Entity) =>
    Object.values(each).filter((name) => name !== undefined).length;
  return selected.find((each) => partCount(each.entity) === partCount(entity))?.limits ?? {};
}
