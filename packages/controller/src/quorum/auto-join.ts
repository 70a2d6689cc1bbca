import {
  abbreviateDirectoryId,
  isFailure,
  type LogSink,
  type Millis,
  type Timer,
  type Timers,
} from "@sordini/base";
import type { QuorumChange, QuorumVoters, Redirect } from "@sordini/metadata";
import { currentVoters, isMember, isSame, type Peer, type RaftState } from "@sordini/raft";
import { voterSilentMs } from "../limits.ts";

// `controller.quorum.auto.join.enable` (KIP-853; docs/design/metadata-quorum.md#voters). The leader
// makes the same voter changes that an operator would, so they are subject to the same checks (I10,
// I14).

/** The Raft core, and the current time on its clock. */
interface QuorumView {
  readonly core: RaftState;
  readonly now: Millis;
}

export interface AutoJoinOptions {
  readonly node: QuorumView;
  readonly changeVoters: (change: QuorumChange) => Promise<QuorumVoters | Redirect>;
  readonly timers: Timers;
  readonly log: LogSink;
}

/**
 * Makes voters of the observers while this node is the leader. It keeps no progress of its own, so
 * a new leader completes a replacement that its predecessor began.
 */
export class AutoJoin {
  readonly #options: AutoJoinOptions;
  #timer: Timer | null = null;
  #isChanging = false;
  /** The reason of the last refusal, which is not logged again. */
  #lastRefusal: string | null = null;

  constructor(options: AutoJoinOptions) {
    this.#options = options;
  }

  start(): void {
    const { node, timers } = this.#options;
    this.#timer = timers.after(node.core.options.electionTimeoutMs.min, () => {
      this.start();
      const change = this.#isChanging ? null : nextVoterChange(node);
      if (change !== null) void this.#apply(change);
    });
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  async #apply(change: QuorumChange): Promise<void> {
    const { changeVoters, log } = this.#options;
    this.#isChanging = true;
    const reply = await changeVoters(change);
    this.#isChanging = false;
    const { nodeId, directoryId } = change.peer;
    const fields = { voter: nodeId, directoryId: abbreviateDirectoryId(directoryId) };
    if (isFailure(reply)) {
      if (reply.message === this.#lastRefusal) return;
      this.#lastRefusal = reply.message;
      log.warn("Failed to change the voters automatically", { ...fields, reason: reply.message });
      return;
    }
    this.#lastRefusal = null;
    if (change.kind === "addVoter") log.info("Added a voter automatically", fields);
    else log.info("Removed a voter whose node has returned with a new directory", fields);
  }
}

/**
 * Returns the next change that an active observer needs to become a voter, or null. If a voter has
 * the same node id and another directory id, it is removed first, but only if it is not active. Two
 * running processes with one node id would otherwise keep replacing each other.
 */
function nextVoterChange(node: QuorumView): QuorumChange | null {
  const voters = currentVoters(node.core);
  const active = activePeers(node);
  for (const observer of active.filter((peer) => !isMember(voters, peer))) {
    const previous = voters.find(({ nodeId }) => nodeId === observer.nodeId);
    if (previous === undefined) return { kind: "addVoter", peer: observer };
    const { nodeId, directoryId } = previous;
    if (directoryId === null || active.some((peer) => isSame(previous, peer))) continue;
    return { kind: "removeVoter", peer: { nodeId, directoryId } };
  }
  return null;
}

/** Returns true if the change removes a running voter, which would be added again at once. */
export function wouldRejoin(node: QuorumView, { kind, peer }: QuorumChange): boolean {
  const isVoter = isMember(currentVoters(node.core), peer);
  return kind === "removeVoter" && isVoter && isMember(activePeers(node), peer);
}

/** Returns the leader and the controllers that have recently had its whole log. */
function activePeers({ core, now }: QuorumView): Peer[] {
  const { role, self, options } = core;
  if (role.kind !== "leader") return [];
  const since = now - Math.max(voterSilentMs, options.electionTimeoutMs.max);
  const followers = [...role.followers.values()].flatMap(({ peer, caughtUpAt }) => {
    const { nodeId, directoryId } = peer;
    return directoryId !== null && caughtUpAt > since ? [{ nodeId, directoryId }] : [];
  });
  return [self, ...followers];
}
