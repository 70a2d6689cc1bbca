import type { NodeId } from "@sordini/base";
import type { BrokerDelta } from "@sordini/metadata";
import type { FollowerReplica } from "../replicas/follower-replica.ts";
import { ReplicationReceiver, type ReplicationReceiverOptions } from "./receiver.ts";

/** The receivers of this broker, one for each leader broker that it follows. */
export class ReplicationReceivers {
  readonly #options: ReplicationReceiverOptions;
  readonly #receivers = new Map<NodeId, ReplicationReceiver>();
  readonly #leaders = new Map<FollowerReplica, NodeId>();

  constructor(options: ReplicationReceiverOptions) {
    this.#options = options;
  }

  /** Follows the leader that the replica names; attaches anew if it followed already. */
  follow(followed: FollowerReplica): void {
    const { leader } = followed;
    if (this.#leaders.get(followed) !== leader) this.unfollow(followed);
    this.#leaders.set(followed, leader);
    let receiver = this.#receivers.get(leader);
    if (receiver === undefined) {
      receiver = new ReplicationReceiver(leader, this.#options);
      this.#receivers.set(leader, receiver);
    }
    receiver.add(followed);
  }

  unfollow(followed: FollowerReplica): void {
    const leader = this.#leaders.get(followed);
    if (leader === undefined) return;
    this.#leaders.delete(followed);
    const receiver = this.#receivers.get(leader);
    receiver?.remove(followed);
    if (receiver?.isEmpty !== true) return;
    receiver.stop();
    this.#receivers.delete(leader);
  }

  /** The replica's log became durable further. */
  report(followed: FollowerReplica): void {
    const leader = this.#leaders.get(followed);
    if (leader !== undefined) this.#receivers.get(leader)?.report(followed);
  }

  onBrokers(deltas: readonly BrokerDelta[]): void {
    for (const { brokerId } of deltas) {
      this.#receivers.get(brokerId)?.refresh({ isNewEpoch: false });
    }
  }

  /** Our own broker epoch changed: leaders must know us by the new one. */
  onOwnEpoch(): void {
    for (const receiver of this.#receivers.values()) receiver.refresh({ isNewEpoch: true });
  }

  stop(): void {
    for (const receiver of this.#receivers.values()) receiver.stop();
    this.#receivers.clear();
    this.#leaders.clear();
  }
}
