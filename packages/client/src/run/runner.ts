import { Notifier } from "../notifier.ts";
import type { FetchedBatch, FetchedRecord } from "../consumer/record.ts";
import { NonRetriableError, SerializationError } from "../errors.ts";
import type { Claim } from "../group/claim.ts";
import type { Membership } from "../group/membership.ts";
import { backlogShareMax } from "../limits.ts";
import { processChannel } from "../runtime/channels.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { ProcessEvent } from "../types/diagnostics.ts";
import type { HandlerContext } from "../types/group.ts";
import { pause, withJitter } from "../waiting.ts";
import { Backlog, type Task } from "./backlog.ts";
import type { Processor } from "./processor.ts";
import type { RunSettings } from "./settings.ts";

export interface RunnerOptions<Output> extends RunSettings {
  readonly runtime: Runtime;
  readonly groupId: string;
  readonly membership: Membership;
  readonly processor: Processor<Output>;
  /** The limit for all backlogs together. */
  readonly backlogBytesMax: number;
}

/**
 * Implements `consumer.run`. It takes batches from the iteration only while a handler is idle, so
 * slow handlers apply backpressure to the brokers. A partition with a large backlog is paused so
 * that it cannot use up the buffer of the others.
 */
export class Runner<Output> {
  readonly #options: RunnerOptions<Output>;
  /** In round-robin order. */
  readonly #backlogs = new Map<Claim, Backlog>();
  readonly #demand = new Notifier();
  #wantsBatches = false;
  #running = 0;

  constructor(options: RunnerOptions<Output>) {
    const { membership, processor } = options;
    this.#options = options;
    membership.hasBacklog = () =>
      [...this.#backlogs.values()].some(({ isEmpty }) => !isEmpty) || !processor.drain();
    membership.skip = (claim, offset) => (this.#backlogs.get(claim) ?? claim).skipTo(offset);
    membership.iteration.listen((batch) => this.#add(batch));
  }

  /** See `Consumer.run`. */
  async run(): Promise<void> {
    const { membership, processor } = this.#options;
    try {
      await membership.join((signal) => processor.prepare(signal));
      await Promise.all([this.#fetch(), this.#dispatch()]);
    } finally {
      await membership.leave();
      await processor.close();
      membership.throwIfFailed(); // A failure takes precedence over an abort reason.
    }
  }

  async #fetch(): Promise<void> {
    const { iteration } = this.#options.membership;
    do await this.#demand.until(() => this.#wantsBatches || iteration.isOver);
    while ((await iteration.next()).done !== true);
  }

  #add(batch: FetchedBatch): void {
    const { membership, orderBy } = this.#options;
    const claim = membership.claims.find(batch);
    if (claim === undefined) return;
    const backlog = this.#backlogs.get(claim) ?? new Backlog(claim, orderBy);
    this.#backlogs.set(claim, backlog);
    backlog.add(batch);
    this.#wantsBatches = false;
    membership.changes.notify();
  }

  async #dispatch(): Promise<void> {
    const { membership, processor, concurrency } = this.#options;
    while (!membership.iteration.isOver) {
      const tick = membership.yieldIfDue();
      if (tick !== null) {
        await tick;
        continue;
      }
      if (this.#running < concurrency && membership.mayDeliver && !processor.isBlocked) {
        if (this.#beginTask()) continue;
        this.#updateDemand();
      }
      await membership.changes.next();
    }
    this.#demand.notify();
  }

  /** Starts one task. Returns false if none is ready. */
  #beginTask(): boolean {
    for (const [claim, backlog] of this.#backlogs) {
      if (claim.isRevoked) this.#backlogs.delete(claim);
      if (claim.isRevoked || claim.assigned.pauses.has("application")) continue;
      const task = backlog.take();
      if (task === null) continue;
      this.#backlogs.delete(claim);
      this.#backlogs.set(claim, backlog);
      void this.#work(backlog, task);
      return true;
    }
    return false;
  }

  #updateDemand(): void {
    const { membership, backlogBytesMax } = this.#options;
    const { iteration } = membership;
    const shareBytes = backlogBytesMax * backlogShareMax;
    let heldBytes = 0;
    for (const { claim, bytes, isEmpty } of this.#backlogs.values()) {
      // Drop empty backlogs, because `#beginTask` scans them all and most partitions are idle.
      if (isEmpty) this.#backlogs.delete(claim);
      // Ignore partitions that the application paused, as it may need other records first.
      if (!claim.assigned.pauses.has("application")) heldBytes += bytes;
      if (bytes > shareBytes) iteration.pause(claim.assigned, "backlog");
      else if (bytes <= shareBytes / 2) iteration.resume(claim.assigned, "backlog");
    }
    this.#wantsBatches = heldBytes < backlogBytesMax;
    this.#demand.notify();
    if (this.#running === 0) iteration.wake();
  }

  async #work(backlog: Backlog, task: Task): Promise<void> {
    const { membership } = this.#options;
    this.#running += 1;
    try {
      await this.#process(task);
    } catch (error) {
      membership.fail(error);
    }
    this.#running -= 1;
    backlog.end(task);
    membership.activeWork.end(task.work);
    membership.changes.notify();
  }

  /** Finishes the record, unless a rebalance, seek or shutdown intervenes. */
  async #process({ record, work, round }: Task): Promise<void> {
    const { runtime, groupId, membership, processor, attempts, deadLetter, onError } =
      this.#options;
    const { claim } = work;
    for (let attempt = 1; !claim.isRevoked && claim.round === round; attempt++) {
      membership.activeWork.begin(work);
      try {
        const context = claim.contextOf(attempt);
        return processor.finish(work, await this.#handle(record, context));
      } catch (error) {
        const isLast = attempt >= attempts || !isRetriable(error);
        const { topic, partition, offset } = record;
        const fields = { group: groupId, topic, partition, offset, attempt, isLast, err: error };
        runtime.log?.warn(fields, "A handler failed");
        // The work is still active here, so a hanging `onError` is detected like a handler.
        if (onError) await onError(error, { topic, partition, offset, attempt, isLast });
        membership.activeWork.stopTimer(work);
        if (claim.isReleased || claim.round !== round) return;
        if (isLast) {
          if (deadLetter === undefined) throw error;
          // During shutdown, handlers often fail on closed resources. The record is not to blame.
          if (membership.iteration.isOver) return;
          const failure = { error, attempts: attempt };
          return processor.finish(work, await processor.deadLetter(record, failure));
        }
      }
      await this.#backOff(claim, attempt);
    }
  }

  #handle(record: FetchedRecord, context: HandlerContext): Output | Promise<Output> {
    const { processor, groupId: group } = this.#options;
    if (!processChannel.hasSubscribers) return processor.handle(record, context);
    // The function is async so that `asyncEnd` is published even if the handler throws at once.
    const handle = async (): Promise<Output> => processor.handle(record, context);
    const event: ProcessEvent = { group, record, attempt: context.attempt };
    return processChannel.tracePromise(() => event.wrapHandler?.(handle) ?? handle(), event);
  }

  /** Waits until the next attempt may start or the partition is revoked. */
  async #backOff(claim: Claim, attempt: number): Promise<void> {
    const { runtime, membership, backoffMsFirst, backoffMsMax } = this.#options;
    const delayMs = Math.min(backoffMsFirst * 2 ** Math.min(attempt - 1, 53), backoffMsMax);
    await pause(runtime, withJitter(runtime.rng, delayMs), claim.revoked.signal).catch(
      (error: unknown) => {
        if (!claim.isRevoked) throw error;
      },
    );
    await membership.changes.until(() => claim.isRevoked || membership.mayDeliver);
  }
}

function isRetriable(error: unknown): boolean {
  return !(error instanceof NonRetriableError || error instanceof SerializationError);
}
