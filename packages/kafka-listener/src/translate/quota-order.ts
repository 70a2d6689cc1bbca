import { inHashMapOrder, stringHash } from "@sordini/base";

interface Entry {
  readonly entity: readonly { readonly entityType: string; readonly entityName: string | null }[];
}

/** The initial capacities of the maps in which Kafka keeps the entries and an entity's parts. */
interface Capacities {
  readonly entries?: number;
  readonly parts?: number;
}

/**
 * Sorts the entries of a quota response, and the parts of each entity, as Kafka's hash maps do.
 * Clients other than Java's pass these lists on unchanged, so applications rely on their order.
 */
export function inKafkaOrder<E extends Entry>(entries: readonly E[], capacities: Capacities): E[] {
  return inHashMapOrder(entries, hashOf, capacities.entries).map((entry) => ({
    ...entry,
    entity: inHashMapOrder(entry.entity, (part) => stringHash(part.entityType), capacities.parts),
  }));
}

/** Returns `ClientQuotaEntity.hashCode()`. */
function hashOf({ entity }: Entry): number {
  let hash = 31;
  for (const { entityType, entityName } of entity) {
    hash = (hash + (stringHash(entityType) ^ stringHash(entityName ?? ""))) | 0;
  }
  return hash;
}
