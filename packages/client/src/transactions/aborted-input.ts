import { partitionName } from "../cluster/topic-partitions.ts";
import { SordiniError } from "../errors.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Counts the items that loops have received, to order them against the events of transactions. */
let deliveries = 0;

/** The part of a member's ownership that `LoopInput` reads. */
interface Owner extends TopicPartition {
  /** Increases with each seek or offset reset. */
  readonly round: number;
  readonly isReleased: boolean;
  /** Above zero while the loop's body is processing an item of the partition. */
  readonly openCount: number;
}

/** An iterator over a batch. Its position is the offset after its latest record. */
interface Cursor {
  readonly position: number;
}

/** The records of one partition that a loop has received, and that no commit covers yet. */
export class LoopInput {
  readonly owner: Owner;
  /** The first of these offsets, and the offset after the last. */
  from = 0;
  to = 0;
  /** The owner's round at the latest delivery. */
  round = -1;
  /** The value of `deliveries` after the latest delivery. */
  deliveredAt = 0;
  /** The batch that the loop's body is processing. */
  batch: { readonly cursor: Cursor | null } | null = null;
  /** The loop's group, from the first delivery on. */
  groupId: string | null = null;

  constructor(owner: Owner) {
    this.owner = owner;
  }

  onDelivered(offset: number, nextOffset: number): void {
    if (this.round !== this.owner.round) this.from = offset;
    this.round = this.owner.round;
    this.to = nextOffset;
    this.deliveredAt = ++deliveries;
  }

  onCommitted(offset: number): void {
    this.from = Math.max(this.from, offset);
  }
}

type PartitionOffset = TopicPartition & { readonly offset: number };

interface Abort {
  /** The value of `deliveries` at the abort. */
  readonly at: number;
  /** How far the loops had read at the abort. */
  readonly ends: ReadonlyMap<LoopInput, number>;
}

/** Records whose output an abort may have discarded. */
interface Gap extends Pick<LoopInput, "from" | "to" | "round"> {
  readonly abort: Abort;
  /**
   * Whether the loop had one of them while the transaction was open. Earlier records were either
   * collected for the transaction or filtered out, which the SDK cannot tell apart.
   */
  readonly isCertain: boolean;
  /** The iterator that was reading a batch at the abort, and its position then. */
  readonly inBatch: { readonly cursor: Cursor; readonly position: number } | null;
}

/**
 * Keeps a producer's transactions from committing offsets past the input of an aborted one. A
 * transaction may abort before it names its consumer, so an abort concerns all loops of the client.
 */
export class AbortedInput {
  readonly #inputs: () => readonly LoopInput[];
  readonly #gaps = new Map<LoopInput, Gap>();

  constructor(inputs: () => readonly LoopInput[]) {
    this.#inputs = inputs;
  }

  /** Returns the guard of a transaction that begins now. */
  begin(): InputGuard {
    const beganAt = deliveries;
    const sent = new Map<LoopInput, number>();
    const addOffsets: InputGuard["addOffsets"] = (offsets) => {
      for (const [input, offset] of offsets) sent.set(input, offset);
      if (this.#gaps.size > 0) this.#throwIfSkipping(sent);
    };
    return {
      addOffsets,
      addGroupOffsets: (groupId, offsets) => addOffsets(this.#inputsOf(groupId, offsets)),
      onCommitted: () => this.#onCommitted(sent),
      onAborted: () => this.#onAborted(beganAt),
    };
  }

  #inputsOf(groupId: string, offsets: readonly PartitionOffset[]): [LoopInput, number][] {
    const byPartition = new Map(offsets.map((each) => [partitionName(each), each.offset]));
    return this.#inputs().flatMap((input) => {
      const offset = byPartition.get(partitionName(input.owner));
      return input.groupId === groupId && offset !== undefined ? [[input, offset]] : [];
    });
  }

  #onAborted(beganAt: number): void {
    this.#dropResolved();
    const inputs = this.#inputs().filter(({ from, to }) => from < to);
    const abort = { at: deliveries, ends: new Map(inputs.map((input) => [input, input.to])) };
    for (const input of inputs) {
      const { owner, from, to, round, deliveredAt } = input;
      const isCertain = deliveredAt >= beganAt || owner.openCount > 0;
      if (this.#gaps.has(input) || (!isCertain && round !== owner.round)) continue;
      const cursor = input.batch?.cursor ?? null;
      const inBatch = cursor && { cursor, position: cursor.position };
      this.#gaps.set(input, { abort, from, to, round, isCertain, inBatch });
    }
  }

  /** A transaction that commits aborted input is a retry, which resolves that whole abort. */
  #onCommitted(sent: ReadonlyMap<LoopInput, number>): void {
    const retried = new Set(this.#passedBy(sent).map(({ gap }) => gap.abort));
    for (const [input, { abort }] of this.#gaps) if (retried.has(abort)) this.#gaps.delete(input);
    for (const [input, offset] of sent) input.onCommitted(offset);
  }

  /** A retry has only input from before the abort. With later input, the loop has moved on. */
  #throwIfSkipping(sent: ReadonlyMap<LoopInput, number>): void {
    this.#dropResolved();
    for (const { owner, gap, sentOffset } of this.#passedBy(sent)) {
      const { at, ends } = gap.abort;
      const hasMovedOn = [...sent].some(
        ([input, offset]) => input.deliveredAt > at && offset > (ends.get(input) ?? input.from),
      );
      if (hasMovedOn) throw skippedError(owner, gap);
      // A retry of a whole batch reads it with a new iterator, so this one stays where it was.
      const { from, inBatch } = gap;
      if (inBatch === null || inBatch.position <= from) continue;
      if (Math.min(inBatch.cursor.position, sentOffset) > inBatch.position) {
        throw skippedError(owner, { from, to: inBatch.position });
      }
    }
  }

  #passedBy(sent: ReadonlyMap<LoopInput, number>) {
    return [...this.#gaps].flatMap(([input, gap]) => {
      const sentOffset = sent.get(input) ?? -1;
      return sentOffset > gap.from ? [{ owner: input.owner, gap, sentOffset }] : [];
    });
  }

  /**
   * Drops the gaps that a seek or a commit has resolved, or that a new owner reads again. A program
   * that has resolved one gap knows of the abort, so its uncertain gaps are filtered records.
   */
  #dropResolved(): void {
    const handled = new Set<Abort>();
    for (const [input, { abort, from, round }] of this.#gaps) {
      const isResolved = input.owner.round !== round || input.from > from;
      if (isResolved) handled.add(abort);
      if (isResolved || input.owner.isReleased) this.#gaps.delete(input);
    }
    for (const [input, { abort, isCertain }] of this.#gaps) {
      if (!isCertain && handled.has(abort)) this.#gaps.delete(input);
    }
  }
}

/** The view that one transaction has of `AbortedInput`. */
export interface InputGuard {
  /** Throws `INVALID_REQUEST` if the offsets added so far would skip aborted input. */
  addOffsets(offsets: Iterable<readonly [LoopInput, number]>): void;
  /** Like `addOffsets`, for the partitions that a loop of this client reads in that group. */
  addGroupOffsets(groupId: string, offsets: readonly PartitionOffset[]): void;
  onCommitted(): void;
  /** Also called for an unknown outcome, which a later `onCommitted` can correct. */
  onAborted(): void;
}

function skippedError(
  { topic, partition }: TopicPartition,
  { from, to }: Pick<Gap, "from" | "to">,
): SordiniError {
  const message =
    "These offsets would skip the input of an aborted transaction, because the loop has moved on " +
    `without a seek. To read offsets ${from} to ${to - 1} again, call consumer.seek({ topic: ` +
    `"${topic}", partition: ${partition}, to: ${from} }) after the abort. To skip them on ` +
    `purpose, seek to ${to} instead. After a seek, read no more of the current batch.`;
  return new SordiniError("INVALID_REQUEST", message, { topic, partition });
}
