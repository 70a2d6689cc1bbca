import { Backoff } from "@sordini/base";
import { indexByPartition, partitionName } from "../cluster/topic-partitions.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import type { FetchedRecord } from "../consumer/record.ts";
import { ProducerFencedError, SordiniError, TransactionOutcomeUnknownError } from "../errors.ts";
import type { Ownership, Work } from "../group/ownership.ts";
import { type Commits, dueOf } from "../group/commit-queue.ts";
import type { Membership } from "../group/membership.ts";
import { fetchCommitted } from "../group/committed-offsets.ts";
import { heldOutputBytesMax, leaveWaitMs, loggedBackoffMsMax } from "../limits.ts";
import { Notifier } from "../retries/notifier.ts";
import { isTransient, throwIfReleased } from "../transactions/failures.ts";
import type { TransactionalRecordProducer } from "../transactions/producer.ts";
import type { ProducerTransaction } from "../transactions/transaction.ts";
import type { HandlerContext, TransactionalHandler } from "../types/group.ts";
import { rejected } from "../retries/waiting.ts";
import type { DeadLetters, HandlerFailure } from "./dead-letters.ts";
import { type HeldRecord, Outbox } from "./outbox.ts";
import type { Processor } from "./processor.ts";
import { type Input, Refusals } from "./refusals.ts";

export interface ExactlyOnceOptions {
  readonly cluster: LeadersContext;
  readonly groupId: string;
  readonly producer: TransactionalRecordProducer;
  readonly handler: TransactionalHandler<FetchedRecord>;
  readonly deadLetters: DeadLetters | null;
  readonly commitIntervalMs: number;
  /** Creates the member, which commits through the given object. */
  readonly newMembership: (commits: Commits) => Membership;
}

interface Output {
  readonly records: readonly HeldRecord[];
  readonly isDeadLetter: boolean;
}

interface QueuedOutput {
  readonly records: readonly HeldRecord[];
  readonly input: Input;
}

/** For each partition, the offset of its first record whose output is not known to be committed. */
type Sources = Map<Ownership, number>;

/**
 * Commits the output of handlers together with the offsets of their records
 * (docs/design/sdk.md#transactions).
 *
 * A record's output is queued at the moment when its ownership's offset moves past it. The queue
 * and the ownerships' offsets therefore always match, and a transaction may end at any time by
 * taking both at once. It never waits for a handler, and handlers keep running while it commits.
 */
export class ExactlyOnce implements Processor<Output>, Commits {
  readonly membership: Membership;
  readonly #options: ExactlyOnceOptions;
  readonly #changes = new Notifier();
  readonly #closing = new AbortController();
  readonly #refusals: Refusals;
  #queue: QueuedOutput[] = [];
  #queuedBytes = 0;
  /** The sources of the output that the next commit will include. */
  #sources: Sources = new Map();
  /** The sources of the commit that is running or has failed. */
  #committing: Sources = new Map();
  /** The member's requests for a commit, oldest first. */
  readonly #requests = new Set<PromiseWithResolvers<void>>();
  #isDue = false;
  #mustRewind = false;
  #failure: { readonly reason: unknown } | null = null;
  #loop: Promise<void> | null = null;

  constructor(options: ExactlyOnceOptions) {
    this.#options = options;
    this.#refusals = new Refusals(options.cluster.metadata);
    this.membership = options.newMembership(this);
  }

  get isBlocked(): boolean {
    return this.#mustRewind || this.#queuedBytes >= heldOutputBytesMax;
  }

  /** Fences the previous instance, which also releases the offsets that it left pending. */
  async prepare(signal: AbortSignal | undefined): Promise<void> {
    const { producer, deadLetters } = this.#options;
    const tx = await producer.transaction({ signal });
    await deadLetters?.check(tx, signal);
    await tx.abort();
    this.#loop = this.#run().catch((error: unknown) => this.#fail(error));
  }

  async handle(record: FetchedRecord, { attempt, signal }: HandlerContext): Promise<Output> {
    const { handler, cluster, producer } = this.#options;
    const ownership = this.membership.ownerships.find(record);
    if (ownership !== undefined) this.#refusals.check({ ownership, offset: record.offset });
    const tx = new Outbox(cluster.runtime.clock, producer.transactionalId);
    try {
      await handler(record, { attempt, signal, tx });
    } catch (error) {
      Outbox.close(tx);
      throw error;
    }
    return { records: Outbox.close(tx), isDeadLetter: false };
  }

  deadLetter(record: FetchedRecord, failure: HandlerFailure): Output {
    const { deadLetters, cluster, producer } = this.#options;
    if (deadLetters === null) throw failure.error;
    const tx = new Outbox(cluster.runtime.clock, producer.transactionalId);
    const ownership = this.membership.ownerships.find(record);
    const form = ownership && this.#refusals.letterFormOf({ ownership, offset: record.offset });
    tx.send(deadLetters.topic, deadLetters.letterFor(record, failure, form ?? "whole"));
    return { records: Outbox.close(tx), isDeadLetter: true };
  }

  finish(work: Work, { records, isDeadLetter }: Output): void {
    const { ownership, offset } = work;
    if (ownership.isReleased) return;
    work.onPassed = () => {
      if (!this.#sources.has(ownership)) this.#sources.set(ownership, offset);
      const input = { ownership, offset, isDeadLetter };
      if (records.length > 0) this.#queue.push({ records, input });
      for (const { sizeBytes } of records) this.#queuedBytes += sizeBytes;
      this.#changes.notify();
    };
    ownership.finish(work);
  }

  drain(): boolean {
    if (this.#sources.size > 0) this.#commitSoon();
    return this.#sources.size === 0 && this.#committing.size === 0;
  }

  /** Resolves once a transaction has committed the offsets of all partitions as they are then. */
  add(): Promise<void> {
    if (this.#failure !== null) return rejected(this.#failure.reason);
    const request = Promise.withResolvers<void>();
    this.#requests.add(request);
    this.#commitSoon();
    return request.promise;
  }

  /** Called when the partitions are lost. A transaction with their output then aborts at once. */
  failAll(reason: unknown): void {
    for (const { reject } of this.#requests) reject(reason);
    this.#requests.clear();
    this.#commitSoon();
  }

  async close(): Promise<void> {
    this.#closing.abort(new SordiniError("CLIENT_CLOSED", "The consumer is closed"));
    await this.#options.producer.close({ timeoutMs: leaveWaitMs });
    this.#commitSoon();
    await this.#loop;
  }

  async #run(): Promise<void> {
    const { producer, cluster, groupId } = this.#options;
    const { runtime } = cluster;
    const backoff = new Backoff(runtime, this.#closing.signal);
    for (;;) {
      let tx: ProducerTransaction | null = null;
      try {
        // This settles the previous transaction, so that the offsets to rewind to are final.
        tx = await producer.transaction();
        if (this.#mustRewind) await this.#rewind();
        await this.#fill(tx);
        await this.#commit(tx);
        backoff.reset();
      } catch (error) {
        this.#mustRewind = true;
        await tx?.[Symbol.asyncDispose]();
        const isRefusal = error instanceof SordiniError && (await this.#refusals.examine(error));
        if (!isRefusal && !isRecoverable(error)) throw error;
        runtime.log?.warn({ group: groupId, err: error }, "Retrying a transaction of a consumer");
        await backoff.pause({ maxMs: loggedBackoffMsMax });
      }
    }
  }

  /** Sends output as it arrives, until the transaction is due. */
  async #fill(tx: ProducerTransaction): Promise<void> {
    const { cluster, commitIntervalMs } = this.#options;
    const timer = cluster.runtime.timers.after(commitIntervalMs, () => this.#commitSoon());
    try {
      while (!this.#isDue && this.#requests.size === 0) {
        if (this.#queue.length > 0) await this.#sendQueue(tx);
        else await this.#changes.next();
      }
    } finally {
      timer.cancel();
    }
  }

  async #commit(tx: ProducerTransaction): Promise<void> {
    const { ownerships } = this.membership;
    // Nothing may be awaited between here and the start of `#sendQueue`, which takes the queue.
    const requests = [...this.#requests];
    const due = dueOf(
      ownerships.held.flatMap((ownership) => (ownership.isAccepted ? [{ ownership }] : [])),
    );
    this.#isDue = false;
    this.#committing = this.#sources;
    this.#sources = new Map();
    throwIfReleased(this.#committing.keys());
    if (due.length > 0) void tx.sendGroupOffsets(this.membership.toGroupOffsets(due));
    await this.#sendQueue(tx);
    await tx.commit();
    for (const { ownership, progress } of due) {
      ownership.committed(progress);
      this.#refusals.onCommitted(ownership, progress.offset);
    }
    this.#committing = new Map();
    for (const request of requests) {
      this.#requests.delete(request);
      request.resolve();
    }
    this.membership.wake();
  }

  async #sendQueue(tx: ProducerTransaction): Promise<void> {
    for (const { records, input } of this.#takeQueue()) {
      const onDelivery = (failure: unknown): void => {
        if (failure !== null) this.#refusals.onSendFailed(failure, input);
      };
      try {
        for (const { topic, record } of records) {
          while (!tx.enqueue(topic, record, onDelivery)) await tx.ready(topic);
        }
      } catch (failure) {
        this.#refusals.onSendFailed(failure, input);
        throw failure;
      }
    }
  }

  #takeQueue(): readonly QueuedOutput[] {
    const queue = this.#queue;
    const wasBlocked = this.isBlocked;
    this.#queue = [];
    this.#queuedBytes = 0;
    if (wasBlocked) this.membership.wake();
    return queue;
  }

  /**
   * Drops all uncommitted output, and returns to the records that produced it. The group's offsets
   * are read back, because only they tell how a commit with an unknown outcome has ended. They are
   * comparable with the sources, because every start, seek and offset reset is committed before a
   * record that follows it is handled.
   */
  async #rewind(): Promise<void> {
    const { cluster, groupId } = this.#options;
    const { ownerships, iteration } = this.membership;
    const partitions = ownerships.held;
    const context = { ...cluster, signal: this.#closing.signal };
    const query = { groupId, partitions, requireStable: true };
    const committed = indexByPartition(await fetchCommitted(context, query));
    for (const [ownership, firstOffset] of new Map([...this.#sources, ...this.#committing])) {
      if (ownership.isReleased) continue;
      const found = committed.get(partitionName(ownership));
      const committedOffset = found?.topicId === ownership.topicId ? found.offset : -1;
      // A lower offset may be out of range, and another reset to "latest" would skip records.
      iteration.moveTo(ownership.assigned, Math.max(committedOffset, firstOffset));
    }
    this.#sources = new Map();
    this.#committing = new Map();
    this.#takeQueue();
    this.#mustRewind = false;
    this.membership.wake();
  }

  #commitSoon(): void {
    this.#isDue = true;
    this.#changes.notify();
  }

  #fail(error: unknown): void {
    if (this.#closing.signal.aborted) return;
    const isFenced = error instanceof SordiniError && error.cause instanceof ProducerFencedError;
    const reason = isFenced ? error.cause : error;
    this.#failure = { reason };
    this.membership.fail(reason);
    this.failAll(reason);
  }
}

function isRecoverable(error: unknown): boolean {
  if (error instanceof TransactionOutcomeUnknownError) return true;
  return error instanceof SordiniError && isTransient(error);
}
