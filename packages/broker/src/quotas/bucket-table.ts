import type { Millis } from "@sordini/base";
import { quotaEntityKey, type Quotas, type ResolvedQuota } from "@sordini/metadata";
import { type QuotaKey, quotaPolicies } from "./policies.ts";
import { TokenBucket } from "./token-bucket.ts";

/** A quota that applies to a client, with the keys under which its bucket is stored. */
export interface Limit {
  readonly key: QuotaKey;
  /** The `quotaEntityKey` of the entity on which the quota is set. */
  readonly entityKey: string;
  readonly perSecond: number;
  readonly bucketId: string;
  /** The bucket to use while the table is full. A client cannot choose it. */
  readonly overflowId: string;
}

/** Prepares a resolved quota for lookups in a `BucketTable`. */
export function limitOf(key: QuotaKey, { entity, value, sharedBy }: ResolvedQuota): Limit {
  const entityKey = quotaEntityKey(entity);
  return {
    key,
    entityKey,
    perSecond: rateOf(key, value),
    bucketId: `${key} ${quotaEntityKey(sharedBy)}`,
    overflowId: `${key} overflow ${entityKey} ${sharedBy.user ?? ""}`,
  };
}

const sweepIntervalMs = 1_000;

/**
 * The token buckets of one broker. Clients can invent any number of client ids, so the table is
 * bounded. Only full buckets are dropped, which means that no client can get rid of its debt. While
 * no bucket can be dropped, the new clients of each user share one.
 */
export class BucketTable {
  readonly #entries = new Map<string, { limit: Limit; readonly bucket: TokenBucket }>();
  readonly #sizeMax: number;
  readonly #policies: typeof quotaPolicies;
  #nextSweepAtMs = Number.NEGATIVE_INFINITY;

  constructor(sizeMax: number, policies = quotaPolicies) {
    this.#sizeMax = sizeMax;
    this.#policies = policies;
  }

  get size(): number {
    return this.#entries.size;
  }

  /** Returns the bucket of a limit. It may be dropped later, so the caller must not keep it. */
  bucketOf(limit: Limit, nowMs: Millis): TokenBucket {
    const hasOwn = this.#entries.has(limit.bucketId) || this.#makeSpace(nowMs);
    const id = hasOwn ? limit.bucketId : limit.overflowId;
    let entry = this.#entries.get(id);
    if (entry === undefined) {
      entry = { limit, bucket: new TokenBucket(limit.perSecond, this.#policies[limit.key]) };
      this.#entries.set(id, entry);
    }
    entry.limit = limit;
    entry.bucket.setRate(limit.perSecond, nowMs);
    return entry.bucket;
  }

  /** Applies changed quotas, and drops the buckets of those that were removed. */
  update(quotas: Quotas, nowMs: Millis): void {
    for (const [id, { limit, bucket }] of this.#entries) {
      const value = quotas.get(limit.entityKey)?.values.get(limit.key);
      if (value === undefined) this.#entries.delete(id);
      else bucket.setRate(rateOf(limit.key, value), nowMs);
    }
  }

  /** Returns whether the table has space for another bucket. */
  #makeSpace(nowMs: Millis): boolean {
    if (this.#entries.size >= this.#sizeMax && nowMs >= this.#nextSweepAtMs) {
      this.#nextSweepAtMs = nowMs + sweepIntervalMs;
      for (const [id, { bucket }] of this.#entries) {
        if (bucket.isFull(nowMs)) this.#entries.delete(id);
      }
    }
    return this.#entries.size < this.#sizeMax;
  }
}

/** The result stays finite even for the largest value that a quota can have. */
function rateOf(key: QuotaKey, value: number): number {
  return Math.min(value, Number.MAX_SAFE_INTEGER) * (quotaPolicies[key].tokensPerUnit ?? 1);
}
