import {
  type Clock,
  type DirectoryId,
  PersistentProblemLogger,
  type LogSink,
  type Millis,
  type NodeId,
  type Timer,
  type Timers,
  type Problem,
  problemCheckIntervalMs,
} from "@sordini/base";
import type { Peer, RaftOptions, Voter } from "@sordini/raft";
import { voterSilentMs } from "../limits.ts";

const noLeader = "Waiting for a quorum: no controller is the leader";
const someUnreachable = "Some controllers are unreachable";
const someCannotVote = "Some controllers cannot vote because their directory id has changed";

export interface QuorumMonitorOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly log: LogSink;
  readonly raft: Pick<RaftOptions, "silenceMs">;
  /** Returns this node's view of the quorum. */
  readonly quorum: () => {
    readonly self: Peer;
    readonly leaderId: NodeId | null;
    readonly voters: readonly Voter[];
  };
}

/** The directory id and the time of the last message from a voter's node id. */
interface LastContact {
  readonly directoryId: DirectoryId;
  readonly atMs: Millis;
}

/**
 * Logs rate-limited warnings about voters that are unreachable or cannot vote. The leader hears
 * from all voters, and so does every node during an election. A follower hears only from its
 * leader, so it leaves the reporting to the leader. A controller that lost its disk returns with a
 * new directory id and cannot vote, which both it and the other controllers report.
 */
export class QuorumMonitor {
  readonly #options: QuorumMonitorOptions;
  readonly #problems: PersistentProblemLogger;
  readonly #lastContacts = new Map<NodeId, LastContact>();
  #timer: Timer | null = null;

  constructor(options: QuorumMonitorOptions) {
    this.#options = options;
    this.#problems = new PersistentProblemLogger({
      ...options,
      resolvedMessage: "The quorum is healthy again",
    });
  }

  start(): void {
    this.#timer = this.#options.timers.after(problemCheckIntervalMs, () => {
      this.start();
      this.#problems.update(this.#findProblem());
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** Records a message from a controller. Messages from non-voters are ignored. */
  recordMessage({ nodeId, directoryId }: Peer): void {
    const { clock, quorum } = this.#options;
    const isKnown = this.#lastContacts.has(nodeId);
    if (!isKnown && !quorum().voters.some((voter) => voter.nodeId === nodeId)) return;
    this.#lastContacts.set(nodeId, { directoryId, atMs: clock.monotonicMs() });
  }

  #findProblem(): Problem | null {
    const { self, leaderId, voters } = this.#options.quorum();
    const ids = (of: readonly Voter[]) => of.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
    const replaced = ids(voters.filter((voter) => this.#hasOtherDirectory(voter)));
    if (leaderId !== null && leaderId !== self.nodeId) {
      if (!replaced.includes(self.nodeId)) return null;
      const logMessage =
        "This controller cannot vote: its directory id differs from the one in the voter set";
      return { logMessage, fields: { voters: ids(voters), advice: replaceAdvice(self.nodeId) } };
    }
    const silent = ids(voters.filter((voter) => this.#isSilent(voter)));
    const [first] = replaced;
    // A node without directory ids has never joined a quorum. Either this is its first start, or
    // its disk was replaced or emptied by a recovery (docs/design/metadata-quorum.md#voters).
    const isNew = leaderId === null && voters.some(({ directoryId }) => directoryId === null);
    const advice = isNew ? { advice: newDirectoryAdvice } : {};
    const fields = { missing: silent, voters: ids(voters), ...advice };
    if (first === undefined) {
      if (leaderId === null) return { logMessage: noLeader, fields };
      return silent.length === 0 ? null : { logMessage: someUnreachable, fields };
    }
    const all = { ...fields, withOtherDirectory: replaced };
    if (leaderId === null) {
      return { logMessage: noLeader, fields: { ...all, advice: "see docs/recover-a-quorum.md" } };
    }
    return { logMessage: someCannotVote, fields: { ...all, advice: replaceAdvice(first) } };
  }

  #isSilent({ nodeId }: Voter): boolean {
    const { clock, quorum, raft } = this.#options;
    if (nodeId === quorum().self.nodeId) return false;
    const atMs = this.#lastContacts.get(nodeId)?.atMs ?? Number.NEGATIVE_INFINITY;
    return atMs < clock.monotonicMs() - Math.max(voterSilentMs, raft.silenceMs);
  }

  #hasOtherDirectory({ nodeId, directoryId }: Voter): boolean {
    const { self } = this.#options.quorum();
    const known = nodeId === self.nodeId ? self : this.#lastContacts.get(nodeId);
    return directoryId !== null && known !== undefined && known.directoryId !== directoryId;
  }
}

const newDirectoryAdvice =
  "This controller's directory is new. The first start of a cluster needs all controllers, and " +
  "a later start needs those that hold the metadata. Start the missing controllers";

function replaceAdvice(nodeId: NodeId): string {
  const commands = `sordini quorum remove ${nodeId}, then sordini quorum add ${nodeId}`;
  return `If the old disk is permanently lost, run: ${commands}`;
}
