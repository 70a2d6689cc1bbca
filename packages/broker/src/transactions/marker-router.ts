import { type Epoch, type Failure, isFailure, type Millis } from "@sordini/base";
import { findLeaderReplica, type ReplicaLookup } from "../replicas/find-leader.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import type { MarkerRequest, MarkerWriter } from "../ports/transaction-ports.ts";
import { checkTransactionTopic } from "./state-topic.ts";

export interface MarkerRouterOptions extends ReplicaLookup {
  /** Writes to the partitions of ordinary topics. */
  readonly data: MarkerWriter;
  /** Writes to `__consumer_offsets`, through the group coordinator. */
  readonly offsets: { readonly topic: string; readonly writer: MarkerWriter };
}

/** Passes each marker to the component that appends to its partition. */
export class MarkerRouter implements MarkerWriter {
  readonly #options: MarkerRouterOptions;

  constructor(options: MarkerRouterOptions) {
    this.#options = options;
  }

  /**
   * If the request has a `leaderEpoch`, the partition must be in that epoch. This rejects a marker
   * that was delayed while the leadership moved away and back, and whose retry another leader has
   * stored meanwhile.
   */
  async writeMarker(
    request: MarkerRequest & { readonly leaderEpoch?: Epoch },
    timeoutMs: Millis,
  ): Promise<Failure | null> {
    const { view, data, offsets } = this.#options;
    const { partition, leaderEpoch = -1 } = request;
    const topic = view.topicName(partition.topicId);
    const invalid = checkTransactionTopic(topic);
    if (invalid !== null) return invalid;
    const leader = findLeaderReplica(this.#options, { ...partition, leaderEpoch });
    if (isFailure<LeaderReplica>(leader)) return leader;
    // Without the topic's name, the marker could bypass the coordinator that owns the partition.
    if (topic === undefined) return view.notLeaderError(partition);
    return (topic === offsets.topic ? offsets.writer : data).writeMarker(request, timeoutMs);
  }
}
