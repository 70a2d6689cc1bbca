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
import type { Peer, Voter } from "@sordini/raft";
import { voterSilentMs } from "../limits.ts";

const noLeader = "waits for a quorum: no controller leads";
const missesSome = "the quorum misses controllers: it hears nothing of them";
const missesVotes = "the quorum misses votes: controllers came back with other directories";

export interface QuorumMonitorOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly log: LogSink;
  /** How this node sees the quorum. */
  readonly quorum: () => {
    readonly self: Peer;
    readonly leaderId: NodeId | null;
    readonly voters: readonly Voter[];
  };
}

/** Who was heard under a voter's node id, and when last. */
interface Heard {
  readonly directoryId: DirectoryId;
  readonly atMs: Millis;
}

/**
 * Tells of a quorum that misses somebody: whom, within seconds and at most so often. A leader hears
 * all voters, and while there is none everybody asks everybody; a follower with a leader hears that
 * one alone, and leaves the telling to it. Who came back with another directory, since its disk was
 * lost, is there but has no vote: it says so itself, and the others say it of it.
 */
export class QuorumMonitor {
  readonly #options: QuorumMonitorOptions;
  readonly #trouble: PersistentProblemLogger;
  readonly #heard = new Map<NodeId, Heard>();
  #timer: Timer | null = null;

  constructor(options: QuorumMonitorOptions) {
    this.#options = options;
    this.#trouble = new PersistentProblemLogger({
      ...options,
      resolvedMessage: "all is well with the quorum again",
    });
  }

  start(): void {
    this.#timer = this.#options.timers.after(problemCheckIntervalMs, () => {
      this.start();
      this.#trouble.update(this.#find());
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  /** A message came from that controller. Others than voters are not remembered. */
  heard({ nodeId, directoryId }: Peer): void {
    const { clock, quorum } = this.#options;
    const isKnown = this.#heard.has(nodeId);
    if (!isKnown && !quorum().voters.some((voter) => voter.nodeId === nodeId)) return;
    this.#heard.set(nodeId, { directoryId, atMs: clock.monotonicMs() });
  }

  #find(): Problem | null {
    const { self, leaderId, voters } = this.#options.quorum();
    const ids = (of: readonly Voter[]) => of.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
    const emptied = ids(voters.filter((voter) => this.#hasOtherDirectory(voter)));
    if (leaderId !== null && leaderId !== self.nodeId) {
      if (!emptied.includes(self.nodeId)) return null;
      const logMessage = "this controller has no vote: the voter of its id has another directory";
      return { logMessage, fields: { voters: ids(voters), advice: replaceAdvice(self.nodeId) } };
    }
    const silent = ids(voters.filter((voter) => this.#isSilent(voter)));
    const [first] = emptied;
    // Whoever knows no directories has not heard of a quorum: at the first start, or since its disk
    // was replaced or emptied by a recovery (docs/adr/0014).
    const isNew = leaderId === null && voters.some(({ directoryId }) => directoryId === null);
    const advice = isNew ? { advice: newDirectoryAdvice } : {};
    const fields = { missing: silent, voters: ids(voters), ...advice };
    if (first === undefined) {
      if (leaderId === null) return { logMessage: noLeader, fields };
      return silent.length === 0 ? null : { logMessage: missesSome, fields };
    }
    const all = { ...fields, withOtherDirectory: emptied };
    if (leaderId === null) {
      return { logMessage: noLeader, fields: { ...all, advice: "see docs/recover-a-quorum.md" } };
    }
    return { logMessage: missesVotes, fields: { ...all, advice: replaceAdvice(first) } };
  }

  #isSilent({ nodeId }: Voter): boolean {
    const { clock, quorum } = this.#options;
    if (nodeId === quorum().self.nodeId) return false;
    const atMs = this.#heard.get(nodeId)?.atMs ?? Number.NEGATIVE_INFINITY;
    return atMs < clock.monotonicMs() - voterSilentMs;
  }

  #hasOtherDirectory({ nodeId, directoryId }: Voter): boolean {
    const { self } = this.#options.quorum();
    const known = nodeId === self.nodeId ? self : this.#heard.get(nodeId);
    return directoryId !== null && known !== undefined && known.directoryId !== directoryId;
  }
}

const newDirectoryAdvice =
  "this controller's folder is new: the first start of a cluster needs all controllers, a later " +
  "one those that hold its metadata: start those that are missing";

function replaceAdvice(nodeId: NodeId): string {
  const commands = `sordini quorum remove ${nodeId}, then sordini quorum add ${nodeId}`;
  return `if the disk with that directory is lost for good: ${commands}`;
}
