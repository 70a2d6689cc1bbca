import type { Clock, Millis, NodeId } from "@sordini/base";
import { isMember, type Peer, type Voter } from "@sordini/raft";

/**
 * The wall clocks that the other voters have sent with their Raft messages
 * (docs/design/compaction.md#clocks). A new active controller already knows the clocks of the
 * majority that elected it.
 */
export class VoterClocks {
  readonly #clock: Clock;
  readonly #voters: () => readonly Voter[];
  readonly #offsetsMs = new Map<NodeId, Millis>();

  constructor(clock: Clock, voters: () => readonly Voter[]) {
    this.#clock = clock;
    this.#voters = voters;
  }

  /** Records what a controller's wall clock shows now, unless it is only an observer. */
  record(from: Peer, wallMs: Millis): void {
    if (!isMember(this.#voters(), from)) return;
    this.#offsetsMs.set(from.nodeId, wallMs - this.#clock.monotonicMs());
  }

  /** Each other voter's last known wall clock minus this controller's monotonic clock. */
  get offsetsMs(): Millis[] {
    return this.#voters().flatMap(({ nodeId }) => this.#offsetsMs.get(nodeId) ?? []);
  }
}
