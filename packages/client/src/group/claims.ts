import { partitionKey } from "@sordini/base";
import { Notifier } from "../notifier.ts";
import { indexByPartition, partitionName } from "../cluster/topic-partitions.ts";
import type { BatchIteration } from "../consumer/batch-iteration.ts";
import { SordiniError } from "../errors.ts";
import type { TopicPartition } from "../types/topic.ts";
import { type Claim, type GroupPartition } from "./claim.ts";
import type { Commits } from "./commit-queue.ts";
import type { HookName, Hooks } from "./hooks.ts";
import type { ActiveWork } from "./active-work.ts";
import type { Assignment } from "./protocol.ts";
import type { GroupSettings } from "./settings.ts";
import type { Starts } from "./starts.ts";

export interface ClaimsOptions {
  readonly group: GroupSettings;
  readonly iteration: BatchIteration;
  readonly starts: Starts;
  readonly commits: Commits;
  readonly activeWork: ActiveWork;
  readonly hooks: Hooks;
  /**
   * True if the application uses a `for await` loop instead of `run`. In a loop, `commit` counts
   * the current record as finished.
   */
  readonly isLoop: boolean;
  /** True if finished work is final. With transactions or manual commits, only a commit is. */
  readonly keepsWork: boolean;
  readonly onChanged: () => void;
  /** Called after the member has released partitions, so that it can notify the coordinator. */
  readonly onReleased: () => void;
  readonly onFailed: (error: unknown) => void;
}

/** A partition in the member's target assignment. */
interface Target extends GroupPartition {
  /** Null until the start offset is known. */
  claim: Claim | null;
}

/**
 * Reconciles the partitions that the application holds with its target assignment, one step at a
 * time. To avoid repeating or skipping records, a revocation always follows this order: stop new
 * work, finish active work, call `onRevoked`, commit, and only then notify the coordinator.
 */
export class Claims {
  readonly #options: ClaimsOptions;
  readonly #changes = new Notifier();
  /** Keyed by topic id and partition. */
  #targets = new Map<string, Target>();
  /** The partitions that were announced to the application, keyed by `partitionName`. */
  readonly #held = new Map<string, Claim>();
  /** Lost partitions for which `onLost` has not been called yet. */
  readonly #lost: Claim[] = [];
  /** The last claim on each lost partition that has not come back, keyed by `partitionName`. */
  readonly #previous = new Map<string, Claim>();
  #isSettled = false;
  #isIdle = false;
  #isLeaving = false;
  /** While true, no record of any partition may be delivered. */
  isExclusive = false;

  constructor(options: ClaimsOptions) {
    this.#options = options;
  }

  get held(): readonly Claim[] {
    return [...this.#held.values()];
  }

  /** The partitions that the member is reading or is about to read. */
  get owned(): readonly GroupPartition[] {
    return [...this.#targets.values(), ...this.#held.values()];
  }

  /** Whether the assignment is stable and the member is reading all of it. */
  get isComplete(): boolean {
    return this.#isSettled && this.#isIdle && this.#held.size === this.#targets.size;
  }

  find(topicPartition: TopicPartition): Claim | undefined {
    return this.#held.get(partitionName(topicPartition));
  }

  assign({ partitions, isSettled }: Assignment): void {
    if (this.#isLeaving) return;
    const before = this.#targets;
    const targets = partitions.map(
      (each) => before.get(partitionKey(each)) ?? { ...each, claim: null },
    );
    this.#targets = new Map(targets.map((target) => [partitionKey(target), target]));
    this.#isSettled = isSettled;
    const added = targets.filter((target) => !before.has(partitionKey(target)));
    if (added.length > 0) this.#search(added);
    for (const [key, { claim }] of before) {
      if (this.#targets.has(key)) continue;
      if (claim !== null && this.find(claim) === claim) this.#revoke(claim);
      else this.#options.onReleased();
    }
    this.#wake();
  }

  /** Drops all partitions without waiting or committing, since others may already own them. */
  lose(reason: unknown): void {
    const { commits, activeWork, keepsWork } = this.#options;
    this.#targets = new Map();
    this.#isSettled = false;
    for (const claim of this.held) {
      if (keepsWork) this.#previous.set(partitionName(claim), claim);
      this.#lost.push(claim);
      this.#drop(claim, reason);
    }
    commits.failAll(reason);
    activeWork.onLost();
    this.#wake();
  }

  /** Revokes all partitions and ignores further assignments. */
  leave(): void {
    this.assign({ partitions: [], isSettled: false });
    this.#isLeaving = true;
  }

  /** Runs the reconciliation loop. Resolves after `leave`, once all hooks have returned. */
  async reconcile(): Promise<void> {
    for (;;) {
      this.isExclusive = false;
      const step = this.#nextStep();
      this.#isIdle = step === null;
      this.#options.onChanged();
      if (step === null && this.#isLeaving) return;
      await (step?.catch(this.#options.onFailed) ?? this.#changes.until(() => !this.#isIdle));
    }
  }

  /** Commits finished work, unless auto-commit is disabled. */
  async autoCommit(claims: readonly Claim[]): Promise<void> {
    const { group, commits } = this.#options;
    const due = group.autoCommitMs === false ? [] : claims.filter(({ isAccepted }) => isAccepted);
    try {
      // Even an empty commit waits for the commits that the application requested earlier.
      await commits.add(due.map((claim) => ({ claim })));
    } catch (error) {
      // Lost partitions are reported through `onLost` instead.
      if (!claims.some((claim) => claim.isReleased)) throw error;
    }
  }

  /** Delivers no record of the claim until its current offset is committed. */
  restart(claim: Claim): void {
    this.#options.iteration.pause(claim.assigned, "rebalance");
    this.#start([claim]).catch(this.#options.onFailed);
  }

  #nextStep(): Promise<void> | null {
    const { hooks, activeWork } = this.#options;
    if (this.#lost.length > 0) return hooks.call("onLost", this.#lost.splice(0));
    const revoked = this.held.filter((claim) => claim.isRevoked);
    if (revoked.length > 0) return this.#release(revoked);
    const found = [...this.#targets.values()].flatMap(({ claim }) =>
      claim === null || this.find(claim) === claim ? [] : [claim],
    );
    if (found.length === 0) return null;
    this.isExclusive = this.#stopsLoop("onAssigned");
    // A handler from a lost claim must finish first, or it could commit for the new claim.
    const busy = indexByPartition(activeWork.all.map(({ claim }) => claim));
    const free = found.filter((claim) =>
      this.isExclusive ? busy.size === 0 : !busy.has(partitionName(claim)),
    );
    if (free.length > 0) return this.#take(free);
    return Promise.race([activeWork.changed(), this.#changes.next()]);
  }

  /**
   * Returns true if the loop must pause while the hook runs. Otherwise a commit in the hook would
   * include the record that the loop is still processing.
   */
  #stopsLoop(hook: HookName): boolean {
    return this.#options.isLoop && this.#options.group[hook] !== undefined;
  }

  /** Calls the hook, then lets the loop resume without waiting for the commit that follows. */
  async #callHook(hook: HookName, claims: readonly Claim[]): Promise<void> {
    await this.#options.hooks.call(hook, claims);
    this.isExclusive = false;
    this.#options.onChanged();
  }

  #search(targets: readonly Target[]): void {
    const { iteration, starts, onFailed } = this.#options;
    // Compare by identity: if a partition left and returned, its committed offset may differ.
    const left = () =>
      targets.filter(
        (each) => each.claim === null && this.#targets.get(partitionKey(each)) === each,
      );
    const onFound = (claims: readonly Claim[]): void => {
      const found = new Map(claims.map((claim) => [partitionKey(claim), claim]));
      for (const target of left()) target.claim = found.get(partitionKey(target)) ?? null;
      this.#wake();
    };
    iteration
      .withRequestContext((context) => starts.find(context, { left, onFound }))
      .catch((error: unknown) => {
        if (!iteration.isOver) onFailed(error);
      });
  }

  async #take(claims: readonly Claim[]): Promise<void> {
    const { iteration, activeWork } = this.#options;
    for (const claim of claims) {
      const name = partitionName(claim);
      const previous = this.#previous.get(name);
      if (previous !== undefined) claim.keepWorkOf(previous);
      this.#previous.delete(name);
      this.#held.set(name, claim);
      claim.earlierClaimsEndedMs = activeWork.lastReleaseMs;
      claim.assigned.pauses.add("rebalance");
    }
    iteration.add(claims.map(({ assigned }) => assigned));
    await this.#callHook("onAssigned", claims);
    for (const claim of claims) claim.isAccepted = true;
    await this.#start(claims);
  }

  /** Commits the start offsets first, because "latest" would be a later offset after a crash. */
  async #start(claims: readonly Claim[]): Promise<void> {
    const { iteration } = this.#options;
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
    const { activeWork, onReleased } = this.#options;
    const kept = () => claims.filter((claim) => !claim.isReleased);
    this.isExclusive = this.#stopsLoop("onRevoked");
    try {
      await activeWork.without(({ claim }) => this.isExclusive || claim.isRevoked);
      await this.#callHook("onRevoked", kept());
      await this.autoCommit(claims);
    } finally {
      for (const claim of kept()) this.#drop(claim, notOwned(claim));
      onReleased();
    }
  }

  #drop(claim: Claim, reason: unknown): void {
    this.#held.delete(partitionName(claim));
    this.#options.iteration.remove(claim.assigned);
    claim.revoked.abort();
    claim.released.abort(reason);
    this.#options.activeWork.onReleased();
  }

  #wake(): void {
    this.#isIdle = false;
    this.#changes.notify();
  }
}

export function notOwned({ topic, partition }: TopicPartition): SordiniError {
  const message = `Cannot commit ${topic}-${partition}: it is not assigned to this consumer`;
  return new SordiniError("INVALID_REQUEST", message, { topic, partition });
}
