import { partitionKey } from "@sordini/base";
import { Changes } from "../changes.ts";
import { byPlace, placeName } from "../cluster/places.ts";
import type { BatchIteration } from "../consumer/batch-iteration.ts";
import { SordiniError } from "../errors.ts";
import type { TopicPartition } from "../types/topic.ts";
import { type Claim, type GroupPartition } from "./claim.ts";
import type { CommitQueue } from "./commit-queue.ts";
import type { HookName, Hooks } from "./hooks.ts";
import type { InHand } from "./in-hand.ts";
import type { Assignment } from "./session.ts";
import type { GroupSettings } from "./settings.ts";
import type { Starts } from "./starts.ts";

export interface ClaimsOptions {
  readonly group: GroupSettings;
  readonly iteration: BatchIteration;
  readonly starts: Starts;
  readonly commits: CommitQueue;
  readonly inHand: InHand;
  readonly hooks: Hooks;
  /** The program is a loop, in which `commit` counts the record in hand as finished. */
  readonly isLoop: boolean;
  readonly onChanged: () => void;
  /** The member owns less than its coordinator believes. */
  readonly onReleased: () => void;
  readonly onFailed: (error: unknown) => void;
}

/** A partition that the member is to have. */
interface Target extends GroupPartition {
  /** Null until it is known where reading begins. */
  claim: Claim | null;
}

/**
 * Leads the program from the partitions that it has to those that it is to have, one step at a
 * time. A partition is given up in this order, which is what keeps a rebalance from repeating or
 * skipping a record: no new work, the work in hand, `onRevoked`, the commit, and only then the
 * coordinator.
 */
export class Claims {
  readonly #options: ClaimsOptions;
  readonly #changes = new Changes();
  /** By topic id and partition. */
  #targets = new Map<string, Target>();
  /** Those that the program was told of, by name. */
  readonly #held = new Map<string, Claim>();
  /** Those that it has yet to be told it has lost. */
  readonly #lost: Claim[] = [];
  #isSettled = false;
  #isIdle = false;
  #isLeaving = false;
  /** No record of any partition may be handed out. */
  isExclusive = false;

  constructor(options: ClaimsOptions) {
    this.#options = options;
  }

  get held(): readonly Claim[] {
    return [...this.#held.values()];
  }

  /** What it reads, or may yet begin to. */
  get owned(): readonly GroupPartition[] {
    return [...this.#targets.values(), ...this.#held.values()];
  }

  /** It reads all that it is to read. */
  get isWhole(): boolean {
    return this.#isSettled && this.#isIdle && this.#held.size === this.#targets.size;
  }

  find(place: TopicPartition): Claim | undefined {
    return this.#held.get(placeName(place));
  }

  assign({ partitions, isSettled }: Assignment): void {
    if (this.#isLeaving) return;
    const before = this.#targets;
    const targets = partitions.map((each) => before.get(keyOf(each)) ?? { ...each, claim: null });
    this.#targets = new Map(targets.map((target) => [keyOf(target), target]));
    this.#isSettled = isSettled;
    const added = targets.filter((target) => !before.has(keyOf(target)));
    if (added.length > 0) this.#search(added);
    for (const [key, { claim }] of before) {
      if (this.#targets.has(key)) continue;
      if (claim !== null && this.find(claim) === claim) this.#revoke(claim);
      else this.#options.onReleased();
    }
    this.#wake();
  }

  /** Others may have the partitions already: nothing is waited for, and nothing committed. */
  lose(why: unknown): void {
    const { commits, inHand } = this.#options;
    this.#targets = new Map();
    this.#isSettled = false;
    for (const claim of this.held) {
      this.#lost.push(claim);
      this.#drop(claim, why);
    }
    commits.failAll(why);
    inHand.onLost();
    this.#wake();
  }

  /** Gives all partitions up, and takes no more. */
  leave(): void {
    this.assign({ partitions: [], isSettled: false });
    this.#isLeaving = true;
  }

  /** Resolves once it has left, and the program has heard all. */
  async follow(): Promise<void> {
    for (;;) {
      this.isExclusive = false;
      const step = this.#nextStep();
      this.#isIdle = step === null;
      this.#options.onChanged();
      if (step === null && this.#isLeaving) return;
      await (step?.catch(this.#options.onFailed) ?? this.#changes.until(() => !this.#isIdle));
    }
  }

  /** Commits what is finished, unless the program does that itself. */
  async autoCommit(claims: readonly Claim[]): Promise<void> {
    const { group, commits } = this.#options;
    const due = group.autoCommitMs === false ? [] : claims.filter(({ isAccepted }) => isAccepted);
    try {
      // Also of nothing: commits that the program has asked for come before what follows.
      await commits.add(due.map((claim) => ({ claim })));
    } catch (error) {
      // That partitions are lost is for `onLost` to tell.
      if (!claims.some((claim) => claim.isReleased)) throw error;
    }
  }

  #nextStep(): Promise<void> | null {
    const { hooks, inHand } = this.#options;
    if (this.#lost.length > 0) return hooks.call("onLost", this.#lost.splice(0));
    const revoked = this.held.filter((claim) => claim.isRevoked);
    if (revoked.length > 0) return this.#release(revoked);
    const found = [...this.#targets.values()].flatMap(({ claim }) =>
      claim === null || this.find(claim) === claim ? [] : [claim],
    );
    if (found.length === 0) return null;
    this.isExclusive = this.#stopsLoop("onAssigned");
    // A handler from before a loss must not run beside its successor, nor commit in its place.
    const busy = byPlace(inHand.all.map(({ claim }) => claim));
    const free = found.filter((claim) =>
      this.isExclusive ? busy.size === 0 : !busy.has(placeName(claim)),
    );
    if (free.length > 0) return this.#take(free);
    return Promise.race([inHand.changed(), this.#changes.next()]);
  }

  /** A commit in the hook would take the record that the loop is at for finished. */
  #stopsLoop(hook: HookName): boolean {
    return this.#options.isLoop && this.#options.group[hook] !== undefined;
  }

  /** The loop need not wait for the commit that follows. */
  async #tell(hook: HookName, claims: readonly Claim[]): Promise<void> {
    await this.#options.hooks.call(hook, claims);
    this.isExclusive = false;
    this.#options.onChanged();
  }

  #search(targets: readonly Target[]): void {
    const { iteration, starts, onFailed } = this.#options;
    // A partition that went and came back is another target: its offset may have moved since.
    const left = () =>
      targets.filter((each) => each.claim === null && this.#targets.get(keyOf(each)) === each);
    const onFound = (claims: readonly Claim[]): void => {
      const found = new Map(claims.map((claim) => [keyOf(claim), claim]));
      for (const target of left()) target.claim = found.get(keyOf(target)) ?? null;
      this.#wake();
    };
    iteration
      .asking((context) => starts.find(context, { left, onFound }))
      .catch((error: unknown) => {
        if (!iteration.isOver) onFailed(error);
      });
  }

  async #take(claims: readonly Claim[]): Promise<void> {
    const { iteration } = this.#options;
    for (const claim of claims) {
      this.#held.set(placeName(claim), claim);
      claim.assigned.pauses.add("rebalance");
    }
    iteration.add(claims.map(({ assigned }) => assigned));
    await this.#tell("onAssigned", claims);
    for (const claim of claims) claim.isAccepted = true;
    // Where a new group begins: after a crash "latest" would be another place.
    await this.autoCommit(claims);
    for (const { isRevoked, assigned } of claims) {
      if (!isRevoked) iteration.resume(assigned, "rebalance");
    }
  }

  #revoke(claim: Claim): void {
    claim.revoked.abort();
    this.#options.iteration.pause(claim.assigned, "rebalance");
  }

  async #release(claims: readonly Claim[]): Promise<void> {
    const { inHand, onReleased } = this.#options;
    const kept = () => claims.filter((claim) => !claim.isReleased);
    this.isExclusive = this.#stopsLoop("onRevoked");
    try {
      await inHand.without(({ claim }) => this.isExclusive || claim.isRevoked);
      await this.#tell("onRevoked", kept());
      await this.autoCommit(claims);
    } finally {
      for (const claim of kept()) this.#drop(claim, notOwned(claim));
      onReleased();
    }
  }

  #drop(claim: Claim, why: unknown): void {
    this.#held.delete(placeName(claim));
    this.#options.iteration.remove(claim.assigned);
    claim.revoked.abort();
    claim.released.abort(why);
  }

  #wake(): void {
    this.#isIdle = false;
    this.#changes.tell();
  }
}

export function notOwned({ topic, partition }: TopicPartition): SordiniError {
  const what = `${topic}-${partition} is not assigned to this consumer: only its owner commits it`;
  return new SordiniError("INVALID_REQUEST", what, { topic, partition });
}

function keyOf({ topicId, partition }: GroupPartition): string {
  return partitionKey(topicId, partition);
}
