import { isFailure } from "@sordini/base";
import type { Controller } from "@sordini/controller";
import { isMember, type Voter, type VoterChange, type VotersAt } from "@sordini/raft";
import type { SimProcess } from "../world/sim-process.ts";
import type { Counts } from "./counts.ts";
import type { Shape } from "./shape.ts";
import type { SimNode } from "./sim-node.ts";

export interface KnownVoters {
  /** The newest voter set that a running controller knows. */
  readonly voters: readonly Voter[];
  /**
   * True if no other set can become effective without a new request. After the first voter change,
   * that requires all controllers to agree and no change to be pending. If controllers join
   * automatically, all of them must also be voters.
   */
  readonly isCertain: boolean;
}

/** Follows the voter set of a simulated cluster, and the changes that were requested. */
export class VoterWatch {
  readonly #shape: Shape;
  readonly #counts: Counts;
  /** The committed voter set, which is kept even while no running controller knows it. */
  #committedVoters: VotersAt = { index: -1, voters: [] };
  /** The requested voter changes, each with the process that executes it. */
  readonly #voterChanges: { readonly by: SimProcess; isDone: boolean }[] = [];

  constructor(shape: Shape, counts: Counts) {
    this.#shape = shape;
    this.#counts = counts;
  }

  newestAmong(machines: Iterable<SimNode>): KnownVoters {
    const controllers = [...machines].filter(({ roles }) => roles.controller);
    const cores = controllers.flatMap(({ controller }) => controller?.raft.core ?? []);
    const sets = cores.map(({ log }) => log.voters.entries.at(-1) as VotersAt);
    const newest = [...sets, this.#committedVoters].reduce((a, b) => (b.index > a.index ? b : a));
    // Indexes cannot be compared, because a snapshot stores the set under its own index.
    const isSame = sets.every(({ voters }) => isSameSet(voters, newest.voters));
    const isCommitted = cores.some(({ commit }) => commit >= newest.index);
    const isAgreed = cores.length === controllers.length && isSame && isCommitted;
    const isSettled = this.#voterChanges.every(({ by, isDone }) => isDone || by.isDead);
    const { autoJoin } = this.#shape.controller;
    const isJoining = autoJoin && cores.some(({ self }) => !isMember(newest.voters, self));
    const isInitial = !autoJoin && this.#voterChanges.length === 0;
    const isCertain = isInitial || (isAgreed && isSettled && !isJoining);
    return { voters: newest.voters, isCertain };
  }

  /** Sends a voter change to the node's controller. */
  change({ controller, process }: SimNode, change: VoterChange): void {
    if (!controller || !process) return;
    const pending = { by: process, isDone: false };
    this.#voterChanges.push(pending);
    process.run(() => {
      void controller.changeVoters(change).then((response) => {
        pending.isDone = true;
        this.#counts.add(isFailure(response) ? "voter change refused" : `voters: ${change.kind}`);
      });
    });
  }

  /** Remembers the voter set that this controller has committed. */
  noteCommit(controller: Controller): void {
    const { log, commit } = controller.raft.core;
    this.#committedVoters =
      log.voters.entries.findLast(({ index }) => index <= commit) ?? this.#committedVoters;
  }
}

function isSameSet(a: readonly Voter[], b: readonly Voter[]): boolean {
  return a.length === b.length && a.every((voter) => isMember(b, voter));
}
