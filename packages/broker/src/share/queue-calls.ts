import { type Failure, failure, isFailure, type Millis, type NodeId } from "@sordini/base";
import { partitionOf, type PartitionRef } from "@sordini/metadata";
import type { Caller } from "../admission/caller.ts";
import type { GroupsApi } from "../groups/api.ts";
import type { ProducePath } from "../produce/produce.ts";
import type {
  LoadShareState,
  LogOffsets,
  PartitionLeaders,
  ShareStateStore,
  WriteShareState,
} from "../queue-ports.ts";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { CallBroker, PeerOutcome, QueueRequest } from "../transaction-stream.ts";

export interface QueueCallsOptions extends ReplicaLookup {
  readonly callBroker: CallBroker;
  /** The group coordinator is created later, because it calls partition leaders itself. */
  readonly groups: () => ShareStateStore & Pick<GroupsApi, "coordinatorOf">;
  readonly produce: ProducePath;
}

const brokerItself: Caller = { address: "queues", listener: "", clientId: "", principal: "" };

/** Routes the calls of share groups and of the scheduler, and serves those for this broker. */
export class QueueCalls implements ShareStateStore, PartitionLeaders {
  readonly #options: QueueCallsOptions;

  constructor(options: QueueCallsOptions) {
    this.#options = options;
  }

  loadShareState(request: LoadShareState, timeoutMs: Millis) {
    return this.#callCoordinator(request, timeoutMs);
  }

  writeShareState(request: WriteShareState, timeoutMs: Millis) {
    return this.#callCoordinator(request, timeoutMs);
  }

  append(partition: PartitionRef, batch: Uint8Array, timeoutMs: Millis) {
    return this.#callLeader({ kind: "append", partition, batch }, timeoutMs);
  }

  offsetsOf(partition: PartitionRef, timeoutMs: Millis) {
    return this.#callLeader({ kind: "readOffsets", partition }, timeoutMs);
  }

  /** Runs a request that has been routed to this broker. */
  serve(request: QueueRequest, timeoutMs: Millis): Promise<PeerOutcome> {
    switch (request.kind) {
      case "loadShareState":
        return this.#options.groups().loadShareState(request, timeoutMs);
      case "writeShareState":
        return this.#options.groups().writeShareState(request, timeoutMs);
      case "append":
        return this.#appendLocally(request.partition, request.batch, timeoutMs);
      case "readOffsets":
        return Promise.resolve(this.#readOffsets(request.partition));
    }
  }

  async #callCoordinator<R extends LoadShareState | WriteShareState>(
    request: R,
    timeoutMs: Millis,
  ): Promise<PeerOutcome<R>> {
    const { groups, callBroker } = this.#options;
    const found = await groups().coordinatorOf(request.groupId, {
      caller: brokerItself,
      timeoutMs,
    });
    return typeof found === "number" ? callBroker(found, request, timeoutMs) : found;
  }

  async #callLeader<R extends QueueRequest>(
    request: R,
    timeoutMs: Millis,
  ): Promise<PeerOutcome<R>> {
    const found = this.#leaderOf(request.partition);
    return typeof found === "number" ? this.#options.callBroker(found, request, timeoutMs) : found;
  }

  #leaderOf(ref: PartitionRef): NodeId | Failure {
    const { view } = this.#options;
    const state = partitionOf(view.image, ref);
    if (state === undefined) return view.notLeaderError(ref);
    if (state.leader >= 0) return state.leader;
    const name = `${view.topicName(ref.topicId)}-${ref.partition}`;
    return failure("LEADER_NOT_AVAILABLE", `${name} has no leader`);
  }

  #appendLocally(ref: PartitionRef, batch: Uint8Array, timeoutMs: Millis): Promise<Failure | null> {
    // The batch is copied because the log keeps and modifies it, and the caller may send it again.
    const partitions = [{ ...ref, leaderEpoch: -1, batches: new Uint8Array(batch) }];
    const request = { caller: brokerItself, timeoutMs, acks: -1, partitions };
    return new Promise((resolve) => {
      this.#options.produce.produce(request, (_, result) => {
        resolve(isFailure(result) ? result : null);
      });
    });
  }

  #readOffsets(ref: PartitionRef): LogOffsets | Failure {
    const leader = findLeaderReplica(this.#options, { ...ref, leaderEpoch: -1 });
    if (isFailure<LeaderReplica>(leader)) return leader;
    return { logStart: leader.logStart, highWatermark: leader.highWatermark };
  }
}
