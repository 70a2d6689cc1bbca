import type { RaftNode } from "@sordini/controller";
import type { Image } from "@sordini/metadata";
import type { Entry, Index, Peer, RaftState, Term, Voter } from "@sordini/raft";
import type { NodeView, RaftSend } from "../cluster-view.ts";
import { peerName } from "./peer-name.ts";

/** The state of a running controller after an event, and at the previous observation. */
export interface ControllerObservation {
  readonly peer: Peer;
  /** The result of `peerName`. Rules use it as the key of state that outlives the process. */
  readonly name: string;
  readonly core: RaftState;
  readonly term: Term;
  readonly log: RaftNode["entries"];
  readonly applied: Index;
  readonly image: Image;
  /** True if the controller plans commands on `image`. */
  readonly isActive: boolean;
  /** Null at the first observation of this process. */
  readonly before: ControllerFacts | null;
  readonly change: LogChange;
}

/** Checks some Raft invariants across all nodes. Throws `InvariantViolation`. */
export interface RaftRule {
  check?(observation: ControllerObservation): void;
  onSend?(send: RaftSend): void;
  /** The controller has forgotten its latest promises. The rules of the quorum still apply. */
  onRolledBack?(peer: Peer): void;
}

export interface ControllerFacts {
  readonly term: Term;
  readonly commit: Index;
  readonly applied: Index;
  readonly base: Index;
  readonly isLeader: boolean;
  readonly voters: readonly Voter[];
}

/** How a log has changed since the previous observation. */
export interface LogChange {
  /** The first index that was dropped or replaced, or null if there is none. */
  readonly truncatedFrom: Index | null;
  /** New entries up to the end of the log, in order. */
  readonly added: readonly Entry[];
}

/** Observes one controller process from its first event to its end. */
export class ControllerObserver {
  readonly incarnation: number;
  readonly #mirror = new LogMirror();
  #before: ControllerFacts | null = null;

  constructor(incarnation: number) {
    this.incarnation = incarnation;
  }

  observe({ controller }: NodeView): ControllerObservation | null {
    if (controller === null) return null;
    const { raft, image, isActive } = controller;
    const { core, entries: log, applied, self: peer } = raft;
    const change = this.#mirror.follow(log);
    const { term } = core.disk.hardState;
    const before = this.#before;
    this.#before = {
      term,
      commit: core.commit,
      applied,
      base: log.base,
      isLeader: core.role.kind === "leader",
      voters: core.log.voters.current,
    };
    const name = peerName(peer);
    return { peer, name, core, term, log, applied, image, isActive, before, change };
  }
}

const noChange: LogChange = { truncatedFrom: null, added: [] };

/**
 * A shallow copy of a log. Entries keep their identity while they are in a log, so an unchanged
 * last entry proves an unchanged log. An event without changes therefore costs one comparison.
 */
export class LogMirror {
  #base: Index = 0;
  #entries: readonly Entry[] = [];

  follow(log: RaftNode["entries"]): LogChange {
    const { base, last } = log;
    const top = last > base ? log.range({ from: last, to: last })[0] : undefined;
    if (base === this.#base && last === this.#last && top === this.#at(last)) return noChange;
    const entries = last > base ? log.range({ from: base + 1, to: last }) : [];
    let kept = Math.min(last, this.#last);
    while (kept > base && entries[kept - base - 1] !== this.#at(kept)) kept--;
    kept = Math.max(kept, base);
    const truncatedFrom = kept < this.#last ? kept + 1 : null;
    this.#base = base;
    this.#entries = entries;
    return { truncatedFrom, added: entries.slice(kept - base) };
  }

  get #last(): Index {
    return this.#base + this.#entries.length;
  }

  #at(index: Index): Entry | undefined {
    return this.#entries[index - this.#base - 1];
  }
}
