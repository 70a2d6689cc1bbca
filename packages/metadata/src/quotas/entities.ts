import { clientQuotaKeysByName, quotaEntityTypesByName, quotaKeysByName } from "@sordini/model";
import { PersistentMap } from "../persistent-map.ts";

/** The quotas that apply to users and client ids (KIP-13, KIP-124, KIP-599). */
export const clientQuotaKeys = Object.values(clientQuotaKeysByName);

/** The quotas that apply to IP addresses (KIP-612). */
export const ipQuotaKeys = [quotaKeysByName.connectionCreationRate] as const;

export type ClientQuotaKey = (typeof clientQuotaKeys)[number];

/** The entity types, under their names in Kafka's protocol. */
const quotaEntityTypes = Object.values(quotaEntityTypesByName);

export type QuotaEntityType = (typeof quotaEntityTypes)[number];

/**
 * The subject of a quota: a user, a client id, both, or an IP address. A null name selects the
 * default entity of its type.
 */
export type QuotaEntity = { readonly [Type in QuotaEntityType]?: string | null };

/** One part of an entity as a request gives it, which has not been validated yet. */
export interface QuotaEntityPart {
  readonly type: string;
  readonly name: string | null;
}

/** Sets or removes one quota of an entity. */
export interface QuotaSet {
  readonly kind: "quotaSet";
  readonly v: 1;
  readonly entity: QuotaEntity;
  readonly key: string;
  /** Null removes the quota. */
  readonly value: number | null;
}

export interface EntityQuotas {
  readonly entity: QuotaEntity;
  readonly values: PersistentMap<string, number>;
}

/** All quotas by `quotaEntityKey`. An entity without quotas has no entry. */
export type Quotas = PersistentMap<string, EntityQuotas>;

/** Returns a string that is equal for equal entities, and different for all others. */
export function quotaEntityKey(entity: QuotaEntity): string {
  return JSON.stringify(partsOfEntity(entity).flatMap(({ type, name }) => [type, name]));
}

/** Lists the parts of an entity in the order of `quotaEntityTypes`. */
export function partsOfEntity(entity: QuotaEntity): readonly QuotaEntityPart[] {
  return quotaEntityTypes.flatMap((type) => {
    const name = entity[type];
    return name === undefined ? [] : [{ type, name }];
  });
}

/** Returns whether a type from a request is one of `quotaEntityTypes`. */
export function isQuotaEntityType(type: string): type is QuotaEntityType {
  return (quotaEntityTypes as readonly string[]).includes(type);
}

/** Returns the quotas after `record`. */
export function replayQuotaSet(quotas: Quotas, { entity, key, value }: QuotaSet): Quotas {
  const entityKey = quotaEntityKey(entity);
  const before = quotas.get(entityKey)?.values ?? PersistentMap.empty<string, number>();
  const values = value === null ? before.delete(key) : before.set(key, value);
  return values.size > 0 ? quotas.set(entityKey, { entity, values }) : quotas.delete(entityKey);
}

/** Returns the records that recreate `quotas`, sorted by entity and key. */
export function* quotaRecords(quotas: Quotas): Generator<QuotaSet, void, undefined> {
  for (const { entity, values } of sortedEntities(quotas)) {
    for (const key of values.keys().toSorted()) {
      yield { kind: "quotaSet", v: 1, entity, key, value: values.get(key) as number };
    }
  }
}

/** Returns the quotas of all entities, sorted by `quotaEntityKey`. */
export function sortedEntities(quotas: Quotas): readonly EntityQuotas[] {
  const keys = quotas.keys().toSorted();
  return keys.map((key) => quotas.get(key) as EntityQuotas);
}
