import type { NodeId } from "@sordini/base";
import type { FollowerReplica } from "../replicas/follower-replica.ts";
import { pushSizeBytes, type ReplicaPush } from "../ports/replication-stream.ts";
import type { ReplicationThrottle } from "./replication-throttle.ts";

export interface WithheldPositionsOptions {
  readonly nodeId: NodeId;
  readonly throttle: ReplicationThrottle;
  /** Called when a position that was withheld may be reported. */
  readonly release: (replica: FollowerReplica) => void;
}

/**
 * Enforces the receiving rate on one replication stream. A throttled replica reports its position
 * only after its pushes have been charged to the rate. The leader sends only a window beyond
 * that position (see `CatchUpQueue`), while the other partitions of the stream are unaffected.
 */
export class WithheldPositions {
  readonly #options: WithheldPositionsOptions;
  /** The bytes that each replica has received and that are not charged yet, oldest first. */
  readonly #unchargedBytes = new Map<FollowerReplica, number>();
  readonly #wake = (): void => this.#charge();

  constructor(options: WithheldPositionsOptions) {
    this.#options = options;
  }

  has(replica: FollowerReplica): boolean {
    return this.#unchargedBytes.has(replica);
  }

  /**
   * Call this for each appended push. A replica that has reached the high watermark is released at
   * once, because from then on the leader may wait for it before it commits.
   */
  onAppended(replica: FollowerReplica, push: ReplicaPush): void {
    const { nodeId: followerId, throttle, release } = this.#options;
    const isBehind = replica.logEnd < push.highWatermark;
    const unchargedBytes = this.#unchargedBytes.get(replica) ?? 0;
    if (isBehind && throttle.limits("follower", { ref: replica.ref, followerId })) {
      this.#unchargedBytes.set(replica, unchargedBytes + pushSizeBytes(push));
      this.#charge();
    } else if (unchargedBytes > 0) {
      throttle.receiving.take(unchargedBytes + pushSizeBytes(push));
      this.#unchargedBytes.delete(replica);
      release(replica);
    }
  }

  delete(replica: FollowerReplica): void {
    this.#unchargedBytes.delete(replica);
  }

  clear(): void {
    this.#unchargedBytes.clear();
    this.#options.throttle.receiving.cancel(this.#wake);
  }

  #charge(): void {
    const { throttle, release } = this.#options;
    for (const [replica, bytes] of this.#unchargedBytes) {
      if (!throttle.receiving.admits(this.#wake)) return;
      throttle.receiving.take(bytes);
      this.#unchargedBytes.delete(replica);
      release(replica);
    }
  }
}
