import { type Index, isSame, type LogId, type Peer, type Term, type Voter } from "@sordini/raft";
import { type ClusterView, InvariantViolation, type RaftSend } from "../cluster-view.ts";
import type { RaftRule } from "./controller-observation.ts";
import { diskOf, peerName } from "./peer-name.ts";

/**
 * Checks that the entries a follower acknowledges are synced and match the leader's log (I8). This
 * catches acknowledgements of unsynced entries (B6), of a divergent tail (B7), and of entries that
 * replaced others while a sync was in flight (B9).
 */
export class Acknowledgements implements RaftRule {
  readonly #cluster: ClusterView;
  readonly #matches = new Map<string, { readonly term: Term; readonly match: Index }>();
  readonly #last = new Map<string, LogId>();

  constructor(cluster: ClusterView) {
    this.#cluster = cluster;
  }

  /** Returns the highest index that the voter acknowledged in `term`, or 0. */
  of(voter: Voter, term: Term): Index {
    const last = this.#matches.get(peerName(voter));
    return last?.term === term ? last.match : 0;
  }

  /** Returns the last entry that the named controller acknowledged. */
  lastOf(name: string): LogId | undefined {
    return this.#last.get(name);
  }

  onRolledBack(peer: Peer): void {
    this.#last.delete(peerName(peer));
  }

  onSend({ from, to, message }: RaftSend): void {
    if (message.kind !== "appendAccepted") return;
    const { term, match } = message;
    this.#checkDurable(from, match);
    this.#checkMatchesLeader(from, { to, term, match });
    const name = peerName(from);
    this.#matches.set(name, { term, match: Math.max(match, this.of(from, term)) });
    const own = diskOf(this.#cluster, from)?.termOf(match);
    if (own !== undefined) this.#last.set(name, { index: match, term: own });
  }

  #checkDurable(from: Peer, match: Index): void {
    const disk = diskOf(this.#cluster, from);
    if (disk === undefined || match <= disk.last) return;
    const text = `${peerName(from)} acknowledged ${match}, but has only synced ${disk.last}`;
    throw new InvariantViolation("I8", text);
  }

  #checkMatchesLeader(
    from: Peer,
    { to, term, match }: { readonly to: Voter; readonly term: Term; readonly match: Index },
  ): void {
    const own = diskOf(this.#cluster, from)?.termOf(match);
    const theirs = this.#leaderTermOf(to, { term, match });
    if (own === undefined || theirs === null || own === theirs) return;
    const text = `${peerName(from)} acknowledged ${match} of term ${own}`;
    throw new InvariantViolation("I8", `${text}, but the leader's entry has term ${theirs}`);
  }

  /** Returns null if that leader is gone or no longer has the entry. */
  #leaderTermOf(
    to: Voter,
    { term, match }: { readonly term: Term; readonly match: Index },
  ): Term | null {
    for (const { controller } of this.#cluster.nodes()) {
      if (controller === null || !isSame(to, controller.raft.self)) continue;
      const { role, disk, log } = controller.raft.core;
      if (role.kind === "leader" && disk.hardState.term === term) return log.termOf(match);
    }
    return null;
  }
}
