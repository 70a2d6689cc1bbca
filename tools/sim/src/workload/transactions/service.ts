import type { Millis } from "@sordini/base";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import type { Ledger } from "./ledger.ts";

/**
 * The longest timeout that `drawTimeoutMs` returns. Only its timeout ends a transaction that a
 * Kafka client leaves open when the load stops, so it must be well below the deadline of L6.
 */
const drawnTimeoutMsMax: Millis = 20_000;

export interface ServiceOptions {
  readonly cluster: SimCluster;
  readonly ledger: Ledger;
  readonly transactionalId: string;
}

/** A service with one transactional id, whose supervisor replaces the instances that end. */
export abstract class Service extends LoadLoop {
  readonly transactionalId: string;
  protected readonly cluster: SimCluster;
  protected readonly ledger: Ledger;
  protected readonly supervisor: ClusterClient;
  #churnStoppedMs: Millis | null = null;
  #hasRecovered = false;

  constructor({ cluster, ledger, transactionalId }: ServiceOptions) {
    super();
    this.transactionalId = transactionalId;
    this.cluster = cluster;
    this.ledger = ledger;
    this.supervisor = new ClusterClient(cluster);
  }

  /** True once a transaction has committed after `stopChurn`. */
  get hasRecovered(): boolean {
    return this.#hasRecovered;
  }

  /** From now on the instances only commit, and no fault is injected into them. */
  stopChurn(): void {
    this.#churnStoppedMs = this.cluster.nowMs;
  }

  protected get isChurnStopped(): boolean {
    return this.#churnStoppedMs !== null;
  }

  /**
   * Some timeouts are so short that the abort races with the transaction's requests. They grow once
   * the churn has stopped, because a slow cluster may never meet the usual one.
   */
  protected drawTimeoutMs(): Millis {
    const { nowMs, shape } = this.cluster;
    const { chance } = this.supervisor;
    if (this.#churnStoppedMs !== null) {
      const grownMs = shape.transactionTimeoutMs + Math.floor(nowMs - this.#churnStoppedMs);
      return Math.min(grownMs, drawnTimeoutMsMax);
    }
    return chance.isHit(0.3) ? chance.between(5, 150) : shape.transactionTimeoutMs;
  }

  protected onCommitted(): void {
    this.#hasRecovered = this.isChurnStopped;
  }
}
