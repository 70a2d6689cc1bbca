import type { Millis } from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { LoadLoop } from "../load-loop.ts";
import type { Recorder } from "../recorder.ts";
import { dataTopic } from "./accounts.ts";
import { Administrator } from "./administrator.ts";
import type { ClusterSecurity } from "./cluster-security.ts";
import { Delegate } from "./delegate.ts";
import { GuardedRecords } from "./guarded-records.ts";
import { RestrictedClient } from "./restricted-client.ts";
import { ThrottledProducer } from "./throttled-producer.ts";

/** The clients of a run with security. */
export class SecurityLoad {
  readonly #records: GuardedRecords;
  readonly #administrator: Administrator;
  readonly #throttled: ThrottledProducer;
  /** Every client except the throttled one. */
  readonly #churning: readonly LoadLoop[];

  constructor(cluster: SimCluster, security: ClusterSecurity, recorder: Recorder) {
    this.#records = new GuardedRecords(cluster, recorder);
    const options = { cluster, security, records: this.#records };
    this.#administrator = new Administrator(cluster, security.history);
    this.#throttled = new ThrottledProducer(options);
    this.#churning = [this.#administrator, new RestrictedClient(options), new Delegate(options)];
  }

  /** The partition to which the throttled user writes. */
  get partition(): PartitionState {
    return this.#records.partitionOf(dataTopic);
  }

  /** When the throttled user sent the last batch that was accepted. */
  get lastProgressMs(): Millis {
    return this.#throttled.lastProgressMs;
  }

  /** Must complete before any other client starts, because it creates their ACLs. */
  prepare(): Promise<void> {
    return this.#administrator.prepare();
  }

  start(): void {
    for (const client of [...this.#churning, this.#throttled]) client.start();
  }

  /** Stops every client except the throttled one. */
  stopChurn(): void {
    for (const client of this.#churning) client.stop();
  }

  stop(): void {
    this.stopChurn();
    this.#throttled.stop();
  }
}
