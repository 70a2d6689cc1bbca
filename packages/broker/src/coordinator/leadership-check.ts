import { Fifo, type Timer, type Timers } from "@sordini/base";
import { partitionOf } from "@sordini/metadata";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { MetadataSync } from "../controller/metadata-sync.ts";
import { internalTimeoutMs, leadershipProbeWaitMs } from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

export interface LeadershipCheckOptions {
  readonly view: Pick<ClusterView, "image">;
  readonly sync: Pick<MetadataSync, "barrier">;
  readonly timers: Pick<Timers, "after">;
}

interface PendingCheck {
  readonly probeId: number;
  readonly resolve: (isLeader: boolean) => void;
}

/**
 * Confirms that no other broker has replaced this one as the leader of a partition, without
 * writing and without trusting any clock (I41; docs/design/consumer-groups.md#stale-reads). Either
 * of two round trips is enough: one to every follower that could be elected, or one to the
 * controller quorum. The second is needed only while a follower does not respond.
 */
export class LeadershipCheck {
  readonly #leader: LeaderReplica;
  readonly #options: LeadershipCheckOptions;
  readonly #pending = new Fifo<PendingCheck>();
  #latestProbeId = 0;
  /** Set while a round trip to the controllers is scheduled or in flight. */
  #fallback: Timer | null = null;

  constructor(leader: LeaderReplica, options: LeadershipCheckOptions) {
    this.#leader = leader;
    this.#options = options;
    leader.followers.probes.onEcho = () => this.#settleEchoed();
  }

  /**
   * Resolves to true if no later leader had committed anything when this was called, and to false
   * if this broker has been replaced or could not find out in time.
   */
  confirm(): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#latestProbeId = this.#leader.followers.probe();
    this.#pending.push({ probeId: this.#latestProbeId, resolve });
    this.#settleEchoed();
    this.#scheduleFallback();
    return promise;
  }

  /** Resolves all pending checks to false. */
  stop(): void {
    this.#fallback?.cancel();
    this.#settle(this.#latestProbeId, false);
  }

  #settleEchoed(): void {
    const { followers, state } = this.#leader;
    this.#settle(followers.probes.confirmedId(state), this.#isLeaderInImage);
  }

  #scheduleFallback(): void {
    const oldest = this.#pending.first;
    if (oldest === undefined || this.#fallback !== null) return;
    const { timers } = this.#options;
    this.#fallback = timers.after(leadershipProbeWaitMs, () => void this.#fallBack(oldest));
  }

  /** Checks with the controllers, unless the followers have confirmed `oldest` meanwhile. */
  async #fallBack(oldest: PendingCheck): Promise<void> {
    if (this.#pending.first === oldest) {
      const probeId = this.#latestProbeId;
      const isCurrent = await this.#options.sync.barrier(internalTimeoutMs);
      this.#settle(probeId, isCurrent && this.#isLeaderInImage);
    }
    this.#fallback = null;
    this.#scheduleFallback();
  }

  /** Checks the metadata image, because the replica's role may lag behind it. */
  get #isLeaderInImage(): boolean {
    const { ref, state } = this.#leader;
    return partitionOf(this.#options.view.image, ref)?.leaderEpoch === state.leaderEpoch;
  }

  #settle(probeId: number, isLeader: boolean): void {
    while (this.#pending.first !== undefined && this.#pending.first.probeId <= probeId) {
      this.#pending.shift()?.resolve(isLeader);
    }
  }
}
