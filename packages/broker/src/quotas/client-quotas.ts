import { BoundedMap, type Clock, type Millis, type Timer, type Timers } from "@sordini/base";
import {
  type ClientQuotaKey,
  type Image,
  type Quotas,
  resolveClientQuota,
  resolveIpQuota,
} from "@sordini/metadata";
import type { Caller, CallerId } from "../admission/caller.ts";
import type { MetadataView } from "../api.ts";
import type { BrokerMeter } from "../ports/meter.ts";
import { BucketTable, type Limit, limitOf } from "./bucket-table.ts";
import {
  bucketsMax,
  quotaPolicies,
  recentlyThrottledMs,
  throttledConnectionsMax,
  throttleMsMax,
} from "./policies.ts";
import type { Delay, Throttle } from "./throttle.ts";
import { TokenBucket } from "./token-bucket.ts";

export interface ClientQuotasOptions {
  readonly view: Pick<MetadataView, "setting"> & { readonly image: Pick<Image, "quotas"> };
  readonly clock: Clock;
  readonly timers: Timers;
  readonly meter?: BrokerMeter | undefined;
  /** A client may use this much time's worth of its `controller_mutation_rate` at once. */
  readonly mutationBurstMs?: Millis | undefined;
}

/** The client whose quotas are charged, and the throttle of its connection if it can be paused. */
export interface ChargedClient {
  readonly caller: Caller;
  readonly throttle?: Throttle | undefined;
}

/** One quota as one client sees it. If the quota is removed, the account becomes unlimited. */
export interface QuotaAccount {
  /** The most that the client may use at once. */
  burst(): number;
  /** How long the client has to wait, or 0 if it is within the quota. */
  delayMs(): Millis;
  /** Uses some of the quota, and pauses the connection if that leaves a debt. */
  charge(amount: number): void;
  /** Undoes part of a charge, and shortens the pause accordingly. */
  refund(amount: number): void;
  /** Pauses the connection and returns true if there is a debt for which it has not waited yet. */
  pauseIfInDebt(): boolean;
}

/** The name of the limit that a new connection exceeds. */
export type ConnectionRateLimit = "connection_creation_rate" | "max.connection.creation.rate";

/** Enforces the quotas in the metadata on this broker (docs/design/requests.md#pipeline). */
export class ClientQuotas {
  readonly #options: ClientQuotasOptions;
  readonly #buckets: BucketTable;
  readonly #allConnections = new TokenBucket(1, quotaPolicies.connection_creation_rate);
  /** A function for each running delay, which shortens it if the quota now allows that. */
  readonly #delays = new Set<() => void>();
  /** The latest delay of each connection, oldest first. */
  readonly #latestDelays = new BoundedMap<
    CallerId,
    { caller: Caller; key: ClientQuotaKey; atMs: Millis }
  >(throttledConnectionsMax);
  #quotas: Quotas;
  /** Caches the limits of each connection. Null means unlimited. */
  #limits = new WeakMap<Caller, Map<ClientQuotaKey, Limit | null>>();

  constructor(options: ClientQuotasOptions) {
    const burstMs = options.mutationBurstMs ?? quotaPolicies.controller_mutation_rate.burstMs;
    const policies = { ...quotaPolicies, controller_mutation_rate: { burstMs } };
    this.#buckets = new BucketTable(bucketsMax, policies);
    this.#options = options;
    this.#quotas = options.view.image.quotas;
  }

  /** True if the cluster has no quota at all. */
  get isEmpty(): boolean {
    return this.#quotas.size === 0;
  }

  /** Applies the latest metadata. A quota that was raised or removed ends its delays early. */
  onMetadata(): void {
    const { quotas } = this.#options.view.image;
    if (quotas === this.#quotas) return;
    this.#quotas = quotas;
    this.#limits = new WeakMap();
    this.#buckets.update(quotas, this.#nowMs);
    for (const shorten of this.#delays) shorten();
  }

  /** Returns the client's account for a quota, or null if the client is unlimited. */
  accountOf({ caller, throttle }: ChargedClient, key: ClientQuotaKey): QuotaAccount | null {
    if (this.isEmpty || this.#limitOf(caller, key) === null) return null;
    const bucket = () => this.#bucketOf(this.#limitOf(caller, key));
    const { delayMsMax = throttleMsMax } = quotaPolicies[key];
    const delayMs = () => Math.min(bucket()?.debtMs(this.#nowMs) ?? 0, delayMsMax);
    const pause = (): boolean => {
      if (delayMs() === 0) return false;
      this.#options.meter?.onThrottled(key, delayMs());
      this.#rememberDelay(caller, key);
      throttle?.pause(key, (onOver) => this.#startDelay(delayMs, onOver));
      return true;
    };
    return {
      burst: () => bucket()?.capacity ?? Number.POSITIVE_INFINITY,
      delayMs,
      charge: (amount) => {
        bucket()?.take(amount, this.#nowMs);
        throttle?.onCharged(key);
        pause();
      },
      refund: (amount) => {
        bucket()?.take(-amount, this.#nowMs);
        for (const shorten of this.#delays) shorten();
      },
      pauseIfInDebt: () => throttle?.hasWaitedFor(key) !== true && pause(),
    };
  }

  /** Returns the quota that is delaying a connection or has just done so, or null. */
  throttledBy(connection: CallerId): ClientQuotaKey | null {
    const latest = this.#latestDelays.get(connection);
    if (latest === undefined) return null;
    const { caller, key, atMs } = latest;
    if (this.#nowMs - atMs < recentlyThrottledMs) return key;
    const remainingMs = this.accountOf({ caller }, key)?.delayMs() ?? 0;
    return remainingMs > 0 ? key : null;
  }

  /**
   * Counts a new client connection (KIP-612), or returns the limit that it would exceed. A refused
   * connection is not counted, so one address cannot use up the limit of the whole broker.
   */
  admitConnection(host: string): ConnectionRateLimit | null {
    const nowMs = this.#nowMs;
    const resolved = this.isEmpty ? null : resolveIpQuota(this.#quotas, host);
    const ofAddress = this.#bucketOf(resolved && limitOf("connection_creation_rate", resolved));
    if (ofAddress !== null && ofAddress.balance(nowMs) < 1) return "connection_creation_rate";
    this.#allConnections.setRate(this.#options.view.setting("max.connection.creation.rate"), nowMs);
    if (this.#allConnections.balance(nowMs) < 1) return "max.connection.creation.rate";
    ofAddress?.take(1, nowMs);
    this.#allConnections.take(1, nowMs);
    return null;
  }

  get #nowMs(): Millis {
    return this.#options.clock.monotonicMs();
  }

  #rememberDelay(caller: Caller, key: ClientQuotaKey): void {
    // Deleting the entry first makes it the newest one.
    this.#latestDelays.delete(caller.address);
    this.#latestDelays.set(caller.address, { caller, key, atMs: this.#nowMs });
  }

  #limitOf(caller: Caller, key: ClientQuotaKey): Limit | null {
    const limits = this.#limits.get(caller) ?? new Map<ClientQuotaKey, Limit | null>();
    const cached = limits.get(key);
    if (cached !== undefined) return cached;
    const { principal, clientId } = caller;
    const user = principal.slice(principal.indexOf(":") + 1);
    const resolved = resolveClientQuota(this.#quotas, key, { user, clientId });
    const limit = resolved && limitOf(key, resolved);
    this.#limits.set(caller, limits.set(key, limit));
    return limit;
  }

  #bucketOf(limit: Limit | null): TokenBucket | null {
    return limit && this.#buckets.bucketOf(limit, this.#nowMs);
  }

  /** The delay is never prolonged, so a connection waits no longer than its client was told. */
  #startDelay(delayMs: () => Millis, onOver: () => void): Delay {
    let endMs = Number.POSITIVE_INFINITY;
    let timer: Timer | null = null;
    const cancel = (): void => {
      timer?.cancel();
      this.#delays.delete(shorten);
    };
    const shorten = (): void => {
      const remainingMs = delayMs();
      if (this.#nowMs + remainingMs >= endMs) return;
      endMs = this.#nowMs + remainingMs;
      timer?.cancel();
      timer = this.#options.timers.after(remainingMs, () => {
        cancel();
        onOver();
      });
    };
    shorten();
    this.#delays.add(shorten);
    return { remainingMs: () => endMs - this.#nowMs, cancel };
  }
}
