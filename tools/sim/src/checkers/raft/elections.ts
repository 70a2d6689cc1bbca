import { isMember, type Peer, type Term } from "@sordini/raft";
import { type ClusterView, InvariantViolation, type RaftSend } from "../cluster-view.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";
import { diskOf, peerName } from "./peer-name.ts";

/**
 * Checks that each term has at most one leader and one vote per voter, and that both are durable
 * before a message reveals them (I1). Also checks that a controller's term never decreases, even
 * across restarts (I2). This catches a vote that is not persisted, and a term that a truncation
 * lowers (B11).
 */
export class Elections implements RaftRule {
  readonly #cluster: ClusterView;
  readonly #leaders = new Map<Term, string>();
  readonly #votes = new Map<string, string>();
  /** The highest term that each controller has sent in a message. */
  readonly #sentTerm = new Map<string, Term>();

  constructor(cluster: ClusterView) {
    this.#cluster = cluster;
  }

  check({ name, peer, core, term, before }: ControllerObservation): void {
    // A controller that has lost its term also knows that it must not vote (I13).
    if (before === null && !core.canVote) this.#sentTerm.set(name, term);
    const floor = before?.term ?? this.#sentTerm.get(name) ?? 0;
    if (term < floor) throw new InvariantViolation("I2", `${name} went from ${floor} to ${term}`);
    if (core.role.kind !== "leader") return;
    this.#checkSingleLeader(name, term);
    const isNew = before?.isLeader !== true || before.term !== term;
    // A leader that removes itself may be elected again to commit that (Raft thesis, 4.2.2).
    const sets = core.log.voters.entries.slice(-2);
    if (!isNew || sets.some(({ voters }) => isMember(voters, peer))) return;
    throw new InvariantViolation("I14", `${name} was elected in ${term} but is not a voter`);
  }

  onRolledBack(peer: Peer): void {
    const name = peerName(peer);
    this.#sentTerm.delete(name);
    for (const key of this.#votes.keys())
      if (key.startsWith(`${name} in `)) this.#votes.delete(key);
  }

  onSend({ from, to, message }: RaftSend): void {
    const name = peerName(from);
    switch (message.kind) {
      case "preVote":
      case "preVoteReply":
        return; // A pre-vote carries a term that may never be reached.
      case "append":
      case "snapshotChunk":
        // The sender's term may have advanced while this message waited for the disk.
        this.#checkSingleLeader(name, message.term);
        break;
      case "vote":
        this.#checkVote(from, name, message.term);
        this.#checkSentTerm(name, message.term);
        break;
      case "voteReply":
        if (message.granted) this.#checkVote(from, peerName(to), message.term);
        this.#checkSentTerm(name, message.term);
        break;
      default:
        this.#checkSentTerm(name, message.term);
    }
    this.#checkDurable(from, message.term);
  }

  #checkSingleLeader(name: string, term: Term): void {
    const other = this.#leaders.get(term);
    this.#leaders.set(term, name);
    if (other === undefined || other === name) return;
    throw new InvariantViolation("I1", `${other} and ${name} both lead term ${term}`);
  }

  #checkVote(voter: RaftSend["from"], candidate: string, term: Term): void {
    const name = peerName(voter);
    const key = `${name} in ${term}`;
    const other = this.#votes.get(key);
    this.#votes.set(key, candidate);
    if (other !== undefined && other !== candidate) {
      throw new InvariantViolation("I1", `${key} voted for ${other} and for ${candidate}`);
    }
    const disk = diskOf(this.#cluster, voter);
    if (disk === undefined || disk.term > term) return;
    if (disk.vote !== null && disk.term === term && peerName(disk.vote) === candidate) return;
    throw new InvariantViolation("I1", `the vote of ${key} for ${candidate} was sent unsynced`);
  }

  #checkSentTerm(name: string, term: Term): void {
    const sentTerm = this.#sentTerm.get(name) ?? 0;
    if (term < sentTerm)
      throw new InvariantViolation("I2", `${name} went from ${sentTerm} to ${term}`);
    this.#sentTerm.set(name, term);
  }

  #checkDurable(from: RaftSend["from"], term: Term): void {
    const disk = diskOf(this.#cluster, from);
    if (disk === undefined || disk.term >= term) return;
    const text = `${peerName(from)} sent a message in term ${term}, but has synced ${disk.term}`;
    throw new InvariantViolation("I2", text);
  }
}
