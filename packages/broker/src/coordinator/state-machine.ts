import type { Failure, Millis, Offset } from "@sordini/base";
import type { ClusterEvent } from "@sordini/model";
import type { BatchToWrite, LogBatch, RecordCodec } from "./batch-codec.ts";

/** The types of one kind of coordinator, bundled so that the runtime needs one type parameter. */
export interface CoordinatorTypes {
  /** The image, which is a function of the log, plus any state that exists only in memory. */
  readonly state: { readonly image: unknown };
  readonly command: unknown;
  readonly reply: object;
  readonly record: unknown;
  /** The inputs of a plan other than the state and the command, such as the time and settings. */
  readonly context: unknown;
}

export type ImageOf<T extends CoordinatorTypes> = T["state"]["image"];

export type CompareImages = (partition: string, planned: unknown, replayed: unknown) => void;

/**
 * The pure logic of a coordinator. Its state is divided by key, such as a group id or a
 * transactional id. The key selects the partition, and each command and timer concerns one key.
 */
export interface StateMachine<T extends CoordinatorTypes> extends RecordCodec<T["record"]> {
  readonly emptyState: T["state"];
  /** Applies the batches, which are in log order, and returns the new image. It cannot fail. */
  replay(image: ImageOf<T>, batches: Iterable<LogBatch<T["record"]>>): ImageOf<T>;
  /** Returns all keys that have state in the image. */
  keysOf(image: ImageOf<T>): readonly string[];
  keyOf(command: T["command"]): string;
  /**
   * Rebuilds the in-memory state of `keys` from `state.image` alone. The runtime calls it for all
   * keys after a takeover, and for one key after an append for that key has failed.
   */
  rebuild(state: T["state"], keys: readonly string[], context: T["context"]): T["state"];
  /** Decides what a command does, without side effects. */
  plan(state: T["state"], command: T["command"], context: T["context"]): CoordinatorPlan<T>;
  /** Returns the monotonic time at which to run `wakeCommand` for the key, or Infinity. */
  wakeAt(state: T["state"], key: string): Millis;
  wakeCommand(key: string): T["command"];
  /** Checks a reply against the latest state just before it is sent, and may replace it. */
  revalidateReply?(state: T["state"], command: T["command"], reply: ReplyOf<T>): ReplyOf<T>;
}

export type ReplyOf<T extends CoordinatorTypes> = T["reply"] | Failure;

/** The outcome of a command. The runtime sends its replies only after its batch has committed. */
export interface CoordinatorPlan<T extends CoordinatorTypes> {
  /** The state after the command. Its image must be the result of replaying `batch`. */
  readonly state: T["state"];
  /** The batch to append, or null if the command writes nothing. */
  readonly batch: BatchToWrite<T["record"]> | null;
  /** The reply, or null to keep the request waiting until a later plan replies to it. */
  readonly reply: ReplyOf<T> | null;
  /** Replies to waiting requests of the same key, identified by `PendingCall.id`. */
  readonly deferredReplies?: readonly { readonly call: number; readonly reply: ReplyOf<T> }[];
  /** The events that the handler records after the commit. */
  readonly events?: readonly ClusterEvent[];
  /** True if the work did not fit in one batch. The command runs again after the commit. */
  readonly isPartial?: boolean;
  /** True if the key's in-memory state stays valid even if the batch fails to commit. */
  readonly survivesFailedAppend?: boolean;
}

/**
 * The impure companion of a state machine, with one instance for each shard. It supplies the
 * context of plans and runs effects, such as notifying clients or writing transaction markers.
 */
export interface ShardHandler<T extends CoordinatorTypes> {
  /** Returns the context of a plan for `principal`. Its batch will start at `nextOffset`. */
  context(nextOffset: Offset, principal: string): T["context"];
  /**
   * Called once the log is loaded. The handler resumes any effects that an earlier leader left
   * unfinished.
   */
  onLoaded(): void;
  /** Called after a plan or a rollback has changed the state of a key, before any commit. */
  onChanged?(change: StateChange<T>): void;
  /** Called when a plan and all earlier plans have committed. Start the plan's effects here. */
  onCommitted?(command: T["command"], plan: CoordinatorPlan<T>): void;
  /** Called when the shard stops. Effects must stop too, because another broker may take over. */
  onStopped(reason: Failure): void;
}

export interface StateChange<T extends CoordinatorTypes> {
  readonly key: string;
  readonly before: T["state"];
  /** The reply of the plan. It is null after a rollback and for a deferred reply. */
  readonly reply: ReplyOf<T> | null;
}
