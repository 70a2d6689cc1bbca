import { type Failure, failure, isFailure, type Millis } from "@sordini/base";
import {
  bytes,
  type Caller,
  type CallPeer,
  findLeaderReplica,
  type GroupsApi,
  type LeaderReplica,
  partitionFields,
  type PeerMethod,
  peerMethod,
  type ProducePath,
  quantity,
  type ReplicaLookup,
  serving,
  shareCountFields,
} from "@sordini/broker/feature";
import { partitionOf, type PartitionRef } from "@sordini/metadata";
import * as v from "valibot";
import { appendIntended, appendOnce, type IntendedBatch } from "../append-once.ts";
import type {
  LoadedShareState,
  LoadShareState,
  LogOffsets,
  PartitionLeaders,
  ShareStateStore,
  WriteShareState,
} from "../queue-ports.ts";

export interface QueueCallsOptions extends ReplicaLookup {
  readonly callPeer: CallPeer;
  readonly groups: ShareStateStore & Pick<GroupsApi, "coordinatorOf">;
  readonly produce: ProducePath;
}

const partitionSchema = v.object(partitionFields);
// The receiver keeps the pages, which must not keep the whole message in memory.
const copiedBytes = v.pipe(
  bytes,
  v.transform((view) => new Uint8Array(view)),
);
const stateFields = {
  stateEpoch: quantity,
  progress: v.object({
    start: quantity,
    next: quantity,
    lastEpoch: v.pipe(v.number(), v.safeInteger(), v.minValue(-1)),
    counts: v.object(shareCountFields),
  }),
  pages: v.array(v.object({ index: quantity, content: copiedBytes })),
};

const loadShareState = peerMethod<LoadShareState, LoadedShareState>({
  name: "loadShareState",
  route: "stream",
  request: v.object({
    kind: v.literal("loadShareState"),
    groupId: v.string(),
    partition: partitionSchema,
    leaderEpoch: quantity,
    initialOffset: quantity,
    creator: v.exactOptional(v.string()),
  }),
  response: v.object(stateFields),
});

const writeShareState = peerMethod<WriteShareState, null>({
  name: "writeShareState",
  route: "stream",
  request: v.object({
    kind: v.literal("writeShareState"),
    groupId: v.string(),
    partition: partitionSchema,
    leaderEpoch: v.exactOptional(quantity),
    sequence: quantity,
    ...stateFields,
  }),
  response: v.null(),
});

const readOffsets = peerMethod({
  name: "readOffsets",
  route: "stream",
  request: v.object({ partition: partitionSchema }),
  response: v.object({ logStart: quantity, highWatermark: quantity }),
});

export const brokerItself: Caller = {
  address: "queues",
  listener: "",
  clientId: "",
  principal: "",
};

/** Routes the calls of share groups and of the scheduler, and serves those for this broker. */
export class QueueCalls implements ShareStateStore, PartitionLeaders {
  readonly peerCalls = [
    serving(loadShareState, (request, ms) => this.#options.groups.loadShareState(request, ms)),
    serving(writeShareState, (request, ms) => this.#options.groups.writeShareState(request, ms)),
    serving(appendIntended, (request, ms) => appendOnce(this.#options, request, ms)),
    serving(readOffsets, ({ partition }) => this.#readOffsets(partition)),
  ];
  readonly #options: QueueCallsOptions;

  constructor(options: QueueCallsOptions) {
    this.#options = options;
  }

  loadShareState(request: LoadShareState, timeoutMs: Millis) {
    return this.callCoordinator(loadShareState, request, timeoutMs);
  }

  writeShareState(request: WriteShareState, timeoutMs: Millis) {
    return this.callCoordinator(writeShareState, request, timeoutMs);
  }

  appendOnce(request: IntendedBatch, timeoutMs: Millis) {
    return this.callLeader(appendIntended, request, timeoutMs);
  }

  offsetsOf(partition: PartitionRef, timeoutMs: Millis) {
    return this.callLeader(readOffsets, { partition }, timeoutMs);
  }

  async callCoordinator<Request extends { readonly groupId: string }, Response>(
    method: PeerMethod<Request, Response>,
    request: Request,
    timeoutMs: Millis,
  ): Promise<Response | Failure> {
    const { groups, callPeer } = this.#options;
    const nodeId = await groups.coordinatorOf(request.groupId, { caller: brokerItself, timeoutMs });
    return typeof nodeId === "number" ? callPeer(method, request, { nodeId, timeoutMs }) : nodeId;
  }

  async callLeader<Request extends { readonly partition: PartitionRef }, Response>(
    method: PeerMethod<Request, Response>,
    request: Request,
    timeoutMs: Millis,
  ): Promise<Response | Failure> {
    const { view, callPeer } = this.#options;
    const ref = request.partition;
    const state = partitionOf(view.image, ref);
    if (state === undefined) return view.notLeaderError(ref);
    if (state.leader >= 0) return callPeer(method, request, { nodeId: state.leader, timeoutMs });
    const name = `${view.topicName(ref.topicId)}-${ref.partition}`;
    return failure("LEADER_NOT_AVAILABLE", `${name} has no leader`);
  }

  #readOffsets(ref: PartitionRef): LogOffsets | Failure {
    const leader = findLeaderReplica(this.#options, { ...ref, leaderEpoch: -1 });
    if (isFailure<LeaderReplica>(leader)) return leader;
    return { logStart: leader.logStart, highWatermark: leader.highWatermark };
  }
}
