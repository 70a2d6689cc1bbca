import type { Millis } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import type { Operation } from "../checkers/one-instant.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { ClusterClient } from "../workload/cluster-client.ts";
import { createSdk } from "../workload/sdk-client.ts";

export type Writes = readonly (readonly [item: string, value: string | null])[];

/** A client process with the real SDK. */
export class SdkClient extends ClusterClient {
  readonly sdk = createSdk(this.cluster, this.process, { requestTimeoutMs: 2_000 });
  readonly admin = this.sdk.admin();

  /** Repeats `attempt` for as long as it fails with a retriable error. */
  async retry<T>(attempt: () => Promise<T>): Promise<T> {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof SordiniError && error.retriable)) throw error;
        await this.process.sleep(100);
      }
    }
  }
}

/** Paces the clients of the original cluster, and records their operations. */
export class Load {
  readonly cluster: SimCluster;
  readonly operations: Operation[] = [];
  /** The partition and offset at which each record was acknowledged, by its value. */
  readonly positions = new Map<string, string>();
  /** The id with which each subject's only schema was acknowledged. */
  readonly schemaIds = new Map<string, number>();
  /** The ids of the records that are scheduled for long after the run. */
  readonly distantIds: string[] = [];
  #nameCount = 0;
  #burstEndMs: Millis = 0;
  #nextBurst = Promise.withResolvers<void>();

  constructor(cluster: SimCluster) {
    this.cluster = cluster;
  }

  /** Returns a key or a value that has not been used. */
  newName(): string {
    return `${++this.#nameCount}`;
  }

  /** Makes the clients busy. They are slow otherwise, as only operations near a cut test it. */
  burst(forMs: Millis): void {
    this.#burstEndMs = this.cluster.nowMs + forMs;
    this.#nextBurst.resolve();
    this.#nextBurst = Promise.withResolvers();
  }

  /** Waits until the client's next operation is due. */
  async pause({ chance, process }: ClusterClient): Promise<void> {
    if (this.cluster.nowMs > this.#burstEndMs) {
      await Promise.race([process.sleep(chance.within(0, 1_000)), this.#nextBurst.promise]);
    }
    await process.sleep(chance.within(0, 25));
  }

  /** Records an operation that has not been requested yet. */
  prepare(writes: Writes): Operation {
    const operation = { writes: new Map(writes), startedMs: Infinity, acknowledgedMs: Infinity };
    this.operations.push(operation);
    return operation;
  }

  /** Times `request`, which resolves to false if it was not acknowledged. Returns its result. */
  async perform<T>(operation: Operation, request: () => Promise<T>): Promise<T> {
    operation.startedMs = this.cluster.nowMs;
    const result = await request();
    if (result !== false) operation.acknowledgedMs = this.cluster.nowMs;
    return result;
  }

  /** Records and performs an operation on one item. */
  write<T>(write: Writes[number], request: () => Promise<T>): Promise<T> {
    return this.perform(this.prepare([write]), request);
  }
}
