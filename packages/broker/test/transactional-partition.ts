import { crc32c, type Failure, isFailure, type NodeId, type Offset } from "@sordini/base";
import type { TransactionVersion } from "@sordini/model";
import type { PartitionRef } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { onTestFinished, vi } from "vitest";
import type { ProduceSuccess } from "../src/api.ts";
import type { ClusterView } from "../src/controller/cluster-view.ts";
import { PartitionMarkerWriter } from "../src/produce/marker-writer.ts";
import type { Partition } from "../src/replicas/partition.ts";
import { PartitionTable } from "../src/replicas/partition-table.ts";
import type { MarkerRequest } from "../src/ports/transaction-ports.ts";
import { Verifier } from "../src/transactions/verifier.ts";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";
import { abortedInMemory } from "./transactional-topic.ts";

/** A batch with one record. By default it is the first of producer 1's transaction in epoch 0. */
export interface Write {
  readonly id?: number;
  readonly epoch?: number;
  readonly sequence?: number;
  readonly value?: string;
  readonly isTransactional?: boolean;
  /** Null sends a request without a transactional id. */
  readonly version?: TransactionVersion | null;
  readonly acks?: number;
  readonly caller?: string;
  readonly timeoutMs?: number;
}

/** The offset of a write, "stored" for a marker, or an error name. It is undefined until then. */
export interface Response {
  outcome?: number | string;
}

/** One partition on real brokers. The test plays the transaction coordinator. */
export class TransactionalPartition {
  readonly cluster: TestCluster;
  readonly ref: PartitionRef;
  /** Responds to the verifications that are waiting, oldest first. */
  readonly verifications: ((verdict: Failure | null) => void)[] = [];

  constructor(cluster: TestCluster, ref: PartitionRef) {
    this.cluster = cluster;
    this.ref = ref;
    const spy = vi
      .spyOn(Verifier.prototype, "verify")
      .mockImplementation(() => new Promise((resolve) => this.verifications.push(resolve)));
    onTestFinished(() => spy.mockRestore());
  }

  static async start(
    replicas: readonly NodeId[] = [1],
    configs: Readonly<Record<string, string>> = {},
  ): Promise<TransactionalPartition> {
    const cluster = await TestCluster.start(replicas);
    return new TransactionalPartition(cluster, await cluster.topic("a", { replicas, configs }));
  }

  get leaderId(): NodeId {
    return this.cluster.state(this.ref).leader;
  }

  replica(nodeId = this.leaderId): Partition {
    return [...this.cluster.broker(nodeId).replicas][0] as Partition;
  }

  /** Returns a replica's last stable offset, and its aborted transactions as "id:first-marker". */
  stateOn(nodeId = this.leaderId) {
    const { producers } = this.replica(nodeId);
    const aborted = abortedInMemory(this.replica(nodeId))?.map(
      (each) => `${each.producerId}:${each.firstOffset}-${each.markerOffset}`,
    );
    return { lastStable: producers?.lastStable, aborted };
  }

  /** Sends a batch without waiting. */
  send(write: Write = {}): Response {
    const { id = 1, epoch = 0, sequence = 0, isTransactional = true, version = 1 } = write;
    const { acks = -1, caller = "test", timeoutMs = 5_000 } = write;
    const builder = new BatchBuilder({ bytesMax: 4 << 20 });
    builder.append({ value: write.value ?? "x" }, this.cluster.time.wallMs());
    const producer = { id, epoch, baseSequence: sequence, isTransactional };
    const batches = builder.build({ crc32c, producer });
    const response: Response = {};
    void this.cluster.broker(this.leaderId).api.produce(
      {
        acks,
        partitions: [{ ...this.ref, leaderEpoch: -1, batches }],
        transaction: version === null ? undefined : { transactionalId: `id-${id}`, version },
        onResult(_, result) {
          response.outcome = isFailure<ProduceSuccess>(result) ? result.error : result.baseOffset;
        },
      },
      callFrom(caller, timeoutMs),
    );
    return response;
  }

  /** Sends a batch, verifies its transaction if the leader asks, and returns the outcome. */
  async write(write: Write = {}): Promise<Response["outcome"]> {
    const response = this.send(write);
    await this.verify(null);
    return this.outcomeOf(response);
  }

  /** Gives the verdict to all waiting verifications. */
  async verify(verdict: Failure | null): Promise<void> {
    await this.cluster.time.advance(1);
    for (const respond of this.verifications.splice(0)) respond(verdict);
    await this.cluster.time.advance(1);
  }

  /** Sends a marker without waiting. By default it aborts producer 1's transaction in epoch 0. */
  sendMarker(marker: Partial<MarkerRequest> = {}): Response {
    const partitions = new PartitionTable();
    partitions.add(this.replica());
    const view = this.cluster.broker(this.leaderId).api.metadata as ClusterView;
    const writer = new PartitionMarkerWriter({
      partitions,
      view,
      clock: this.cluster.time,
      crc32c,
    });
    const request: MarkerRequest = {
      producerId: 1,
      producerEpoch: 0,
      result: "abort",
      coordinatorEpoch: 0,
      version: 1,
      partition: this.ref,
      ...marker,
    };
    const response: Response = {};
    void writer.writeMarker(request, 5_000).then((failed) => {
      response.outcome = failed?.error ?? "stored";
    });
    return response;
  }

  mark(marker: Partial<MarkerRequest> = {}): Promise<Response["outcome"]> {
    return this.outcomeOf(this.sendMarker(marker));
  }

  async outcomeOf(response: Response): Promise<Response["outcome"]> {
    await this.cluster.time.until(() => response.outcome !== undefined);
    return response.outcome;
  }

  configure(key: string, value: number): Promise<void> {
    const changes = [{ resource: { type: "cluster", name: "" } as const, key, value: `${value}` }];
    this.cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    return this.cluster.time.advance(10);
  }

  async deleteBelow(beforeOffset: Offset): Promise<void> {
    const partitions = [{ ...this.ref, leaderEpoch: -1, beforeOffset }];
    void this.cluster.at(this.leaderId).deleteRecords(partitions, callFrom("test"));
    await this.cluster.time.advance(200);
  }
}
