import {
  anonymousPrincipal,
  type Failure,
  failure,
  type LogSink,
  retryBackoffMs,
  type Timers,
  unreachable,
} from "@sordini/base";
import type { TransactionMarker } from "@sordini/model";
import { CommandPipeline, type Decision, type Outcome } from "@sordini/base/pipeline";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import {
  coordinatorBytesInFlightMax,
  coordinatorCommandsInFlightMax,
  costPerTickMax,
} from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import { type BatchCodec, type LogBatch, type Marker, toLogBatch } from "./batch-codec.ts";
import { CoordinatorLog, type CoordinatorLogOptions } from "./coordinator-log.ts";
import { type DeferredCall, DeferredCalls } from "./deferred-calls.ts";
import { FailedAppends } from "./failed-appends.ts";
import { KeyTimers } from "./key-timers.ts";
import { type Accounting, Ledger } from "./ledger.ts";
import type { PendingCall } from "./pending-call.ts";
import type {
  CompareImages,
  CoordinatorPlan,
  CoordinatorTypes,
  ImageOf,
  ReplyOf,
  ShardHandler,
  StateMachine,
} from "./state-machine.ts";

export interface ShardOptions<T extends CoordinatorTypes, H extends ShardHandler<T>>
  extends Pick<
    CoordinatorLogOptions<unknown>,
    "view" | "sync" | "hasControllerSession" | "isLinearizable" | "steps"
  > {
  readonly machine: StateMachine<T>;
  readonly accounting?: Accounting<T>;
  readonly createHandler: (shard: Shard<T>) => H;
  readonly codec: BatchCodec<T["record"]>;
  readonly clock: ClusterClock;
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
  readonly log: LogSink;
  /** Returns the error code for a command whose batch exceeds the topic's `max.message.bytes`. */
  readonly tooLargeError: (command: T["command"]) => Failure["error"];
  /** See `BrokerOptions.compareImages`. */
  readonly compareImages?: CompareImages | undefined;
  readonly onLoaded: () => void;
  /** Called when the log cannot be read. The shard is useless, but a new one may succeed. */
  readonly onUnreadable: () => void;
  /** Called when this broker stops leading the partition. */
  readonly onEnded: () => void;
}

/** The part of a shard that its `ShardHandler` may use. */
export interface Shard<T extends CoordinatorTypes> {
  readonly leader: LeaderReplica;
  /** The state after the latest plan. It includes changes that have not committed yet. */
  readonly state: T["state"];
  /** The image of the batches that have committed. */
  readonly committedImage: ImageOf<T>;
  /** Returns why the shard cannot serve requests, or null if it can. */
  checkActive(): Failure | null;
  /**
   * Runs a client's command, and replies to `call` after the commit or from a later plan. The
   * command is planned and appended synchronously.
   */
  submit(command: T["command"], call: PendingCall<T["reply"]>): Promise<void>;
  /**
   * Appends a transaction marker synchronously, and resolves to null once `committedImage` includes
   * it. A marker concerns no single key, so it changes only the image.
   */
  appendMarker(marker: TransactionMarker): Promise<Failure | null>;
  /**
   * Runs a command that the coordinator issues itself. Resolves after the commit to the reply, or
   * to null if the reply is deferred.
   */
  execute(command: T["command"]): Promise<ReplyOf<T> | null>;
  /** Runs the key's wake command now. */
  wake(key: string): void;
}

/** A command on its way through the pipeline. */
interface Operation<T extends CoordinatorTypes> {
  readonly command: T["command"];
  readonly call: PendingCall<T["reply"]> | null;
  /** Null until the command has been planned. */
  plan: CoordinatorPlan<T> | null;
  /** The waiting requests to which the plan replies. */
  readonly released: (DeferredCall<T> & { readonly reply: ReplyOf<T> })[];
}

type Batch<T extends CoordinatorTypes> = LogBatch<T["record"]>;

/**
 * Runs a state machine on one partition of an internal topic for as long as this broker leads it.
 * The shard loads the log, plans commands, appends their batches, replies after the commit and
 * fires timers. Every write to the partition must go through it, including transaction markers,
 * because a plan assumes that it knows the offset of its batch
 * (docs/design/consumer-groups.md#coordinators). If a client writes to it anyway, commands fail
 * with a retriable error until its records have been replayed.
 */
export class CoordinatorShard<T extends CoordinatorTypes, H extends ShardHandler<T>>
  implements Shard<T>
{
  readonly leader: LeaderReplica;
  readonly handler: H;
  readonly #options: ShardOptions<T, H>;
  readonly #log: CoordinatorLog<ImageOf<T>>;
  readonly #pipeline: CommandPipeline<ImageOf<T>, Operation<T> | Marker, Batch<T>, null>;
  readonly #ledger: Ledger<T>;
  readonly #timers: KeyTimers;
  readonly #deferred = new DeferredCalls<T>();
  readonly #failedAppends = new FailedAppends();
  /** The requests that are waiting for their commands to commit. */
  readonly #waiting = new Set<PendingCall<T["reply"]>>();
  #state: T["state"];
  #isLoaded = false;
  #stopReason: Failure | null = null;

  constructor(leader: LeaderReplica, options: ShardOptions<T, H>) {
    const { machine, codec, clock, timers, wheel } = options;
    this.leader = leader;
    this.#options = options;
    this.#state = machine.emptyState;
    this.#ledger = new Ledger(options.accounting);
    this.#timers = new KeyTimers({ clock, wheel, onDue: (key) => this.wake(key) });
    this.#log = new CoordinatorLog<ImageOf<T>>({
      ...options,
      leader,
      emptyImage: machine.emptyState.image,
      replay: (image, bytes) => machine.replay(image, codec.decode(bytes, this.#ledger)),
      onAdopting: (entry, { before, after }) =>
        options.compareImages?.(leader.name, after, machine.replay(before, codec.decode(entry))),
      onLoaded: () => this.#takeOver(),
      onUnreadable: (reason) => {
        const fields = { partition: leader.name, reason: reason.message };
        options.log.error("The coordinator cannot read its log and will retry", fields);
        this.#stop(reason);
        options.onUnreadable();
      },
      onCutOff: () => {
        for (const call of this.#waiting) call.respond(notWritten(leader));
      },
      onEnded: () => {
        this.#stop(failure("NOT_COORDINATOR", `This broker no longer leads ${leader.name}`));
        options.onEnded();
      },
    });
    this.#pipeline = new CommandPipeline<ImageOf<T>, Operation<T> | Marker, Batch<T>, null>({
      core: {
        plan: (image, write) =>
          "command" in write ? this.#plan(image, write) : this.#planMarker(image, write),
        replay: (image, batch) => machine.replay(image, [batch]),
        encode: ([batch]) => codec.encode(batch as Batch<T>, this.#ledger),
      },
      log: this.#log,
      limits: {
        entryBytesMax: leader.config.maxMessageBytes,
        commandsInFlightMax: coordinatorCommandsInFlightMax,
        bytesInFlightMax: coordinatorBytesInFlightMax,
      },
      timers,
      onDiscarded: (write, outcome) => {
        const batch = "command" in write ? (write.plan?.batch ?? null) : write;
        this.#ledger.markStale(this.#log.committed(), batch);
        const isKeyAffected = "command" in write && write.plan?.survivesFailedAppend !== true;
        const key = isKeyAffected ? machine.keyOf(write.command) : null;
        this.#failedAppends.add(key, { isInDoubt: outcome === "inDoubt" });
      },
    });
    this.handler = options.createHandler(this);
  }

  /** Starts loading the log. */
  start(): void {
    this.#log.start();
  }

  /** Stops observing the partition, so that a shard with an unreadable log can be replaced. */
  detach(): void {
    this.#log.stop();
  }

  get isLoading(): boolean {
    return this.#stopReason === null && !this.#isLoaded;
  }

  get state(): T["state"] {
    this.#rollBack();
    return this.#state;
  }

  get committedImage(): ImageOf<T> {
    return this.#log.committed();
  }

  checkActive(): Failure | null {
    if (this.#stopReason !== null || this.#isLoaded) return this.#stopReason;
    const message = `The coordinator is still loading ${this.leader.name}; retry`;
    return failure("COORDINATOR_LOAD_IN_PROGRESS", message);
  }

  async submit(command: T["command"], call: PendingCall<T["reply"]>): Promise<void> {
    this.#waiting.add(call);
    const reply = this.#checkCapacity() ?? (await this.#run(command, call));
    this.#waiting.delete(call);
    if (reply === null) call.cancelTimeout();
    else call.respond(reply);
  }

  async appendMarker(marker: TransactionMarker): Promise<Failure | null> {
    const refused = this.#checkCapacity();
    if (refused !== null) return refused;
    const outcome = await this.#pipeline.submit({ ...marker, kind: "marker" });
    this.#rollBack();
    return this.#errorOf(outcome, "MESSAGE_TOO_LARGE");
  }

  execute(command: T["command"]): Promise<ReplyOf<T> | null> {
    const refused = this.checkActive();
    return refused === null ? this.#run(command, null) : Promise.resolve(refused);
  }

  wake(key: string): void {
    void this.execute(this.#options.machine.wakeCommand(key));
  }

  /**
   * Returns the state for a request that only reads. Its `image` leaves out uncommitted records.
   * With `isLinearizable`, the shard first confirms that it still leads. Otherwise a newer
   * coordinator could have acknowledged a change that the result lacks.
   */
  async read({ isLinearizable }: { isLinearizable: boolean }): Promise<T["state"] | Failure> {
    const inactive = this.checkActive();
    if (inactive !== null) return inactive;
    const refused = await (isLinearizable
      ? this.#log.confirmLeadership()
      : this.#log.confirmRead());
    if (refused !== null) return this.#stopReason ?? unconfirmed(this.leader);
    return this.#stopReason ?? { ...this.state, image: this.#log.committed() };
  }

  #checkCapacity(): Failure | null {
    return this.checkActive() ?? (this.#pipeline.isFull ? overloaded(this.leader) : null);
  }

  #takeOver(): void {
    const { machine } = this.#options;
    const image = this.#log.committed();
    const keys = machine.keysOf(image);
    const rebuild = (slice: readonly string[]): void => {
      this.#state = machine.rebuild(this.#state, slice, this.#context());
      for (const key of slice) this.#ledger.measure(this.#state, key);
    };
    const startTimers = (slice: readonly string[]): void => {
      for (const key of slice) this.#timers.set(key, machine.wakeAt(this.state, key));
    };
    this.#state = { ...machine.emptyState, image };
    this.#inSlices(keys, rebuild, () => {
      this.#ledger.settle(this.#state);
      this.#isLoaded = true;
      this.#inSlices(keys, startTimers);
      this.handler.onLoaded();
      this.#options.onLoaded();
    });
  }

  /** Processes one slice of the keys now and one in each later step, unless the shard stops. */
  #inSlices(
    keys: readonly string[],
    work: (slice: readonly string[]) => void,
    onDone?: () => void,
  ) {
    const step = (start: number): void => {
      if (this.#stopReason !== null) return;
      const end = start + costPerTickMax;
      work(keys.slice(start, end));
      if (end < keys.length) this.#options.steps.enqueue(this, () => step(end));
      else onDone?.();
    };
    step(0);
  }

  /**
   * Undoes failed appends, if there were any. The image returns to the committed one plus the
   * appends still in flight, and the affected keys are rebuilt from it exactly as on takeover. This
   * runs on the next use of the state, because the log reports a series of failures one by one.
   */
  #rollBack(): void {
    const keys = this.#failedAppends.takeKeys(this.#log.committed());
    if (keys === null || this.#stopReason !== null) return;
    const { machine } = this.#options;
    const before = this.#state;
    const image = this.#pipeline.plannedState();
    this.#state = machine.rebuild({ ...before, image }, keys, this.#context());
    this.#ledger.settle(this.#state);
    for (const key of keys) {
      this.#ledger.measure(this.#state, key);
      this.#deferred.fail(key, notWritten(this.leader));
      const atMs = machine.wakeAt(this.#state, key);
      this.#timers.setWithBackoff(key, { atMs, delayMs: retryBackoffMs });
      this.handler.onChanged?.({ key, before, reply: null });
    }
  }

  #stop(reason: Failure): void {
    this.#stopReason = reason;
    this.#pipeline.stop();
    this.#ledger.close();
    this.#timers.clear();
    this.#deferred.failAll(reason);
    this.handler.onStopped(reason);
  }

  async #run(command: T["command"], call: Operation<T>["call"]): Promise<ReplyOf<T> | null> {
    for (;;) {
      const operation: Operation<T> = { command, call, plan: null, released: [] };
      this.#rollBack();
      const error = this.#errorOf(
        await this.#pipeline.submit(operation),
        this.#options.tooLargeError(command),
      );
      this.#rollBack();
      for (const released of operation.released) {
        released.call.respond(error ?? this.#revalidate(released.command, released.reply));
      }
      const { plan } = operation;
      if (error !== null || plan === null) return error;
      if (this.#stopReason === null) this.handler.onCommitted?.(command, plan);
      if (plan.isPartial !== true) return plan.reply && this.#revalidate(command, plan.reply);
    }
  }

  #plan(image: ImageOf<T>, operation: Operation<T>): Decision<ImageOf<T>, Batch<T>, null> {
    const { machine } = this.#options;
    const { command, call } = operation;
    const key = machine.keyOf(command);
    const before = { ...this.#state, image };
    const ledger = this.#ledger;
    ledger.settle(before);
    const principal = call?.principal ?? ledger.ownerOf(key);
    const plan = machine.plan(before, command, this.#context(principal));
    ledger.markStale(image, plan.batch);
    ledger.measure(plan.state, key, call?.principal);
    ledger.settle(plan.state, call?.principal);
    operation.plan = plan;
    this.#state = plan.state;
    if (plan.reply === null && call !== null) this.#deferred.add(key, { call, command });
    for (const { call: callId, reply } of plan.deferredReplies ?? []) {
      const deferred = this.#deferred.take(key, callId);
      if (deferred !== undefined) operation.released.push({ ...deferred, reply });
    }
    this.#timers.set(key, machine.wakeAt(plan.state, key));
    this.handler.onChanged?.({ key, before, reply: plan.reply });
    const changes = plan.batch === null ? [] : [toLogBatch(plan.batch, this.leader.logEnd)];
    return { changes, reply: null, state: plan.state.image };
  }

  #planMarker(before: ImageOf<T>, marker: Marker): Decision<ImageOf<T>, Batch<T>, null> {
    const changes = [toLogBatch<T["record"]>(marker, this.leader.logEnd)];
    const image = this.#options.machine.replay(before, changes);
    this.#state = { ...this.#state, image };
    this.#ledger.markStale(before, marker);
    this.#ledger.settle(this.#state);
    return { changes, reply: null, state: image };
  }

  #context(principal: string = anonymousPrincipal): T["context"] {
    return this.handler.context(this.leader.logEnd, principal);
  }

  #revalidate(command: T["command"], reply: ReplyOf<T>): ReplyOf<T> {
    return this.#options.machine.revalidateReply?.(this.#state, command, reply) ?? reply;
  }

  #errorOf(result: Outcome<null>, tooLargeError: Failure["error"]): Failure | null {
    switch (result.outcome) {
      case "done":
        return null;
      case "failed":
        return result.failure;
      case "tooLarge":
        return failure(
          tooLargeError,
          `The request needs a batch of ${result.sizeBytes} bytes, but ${this.leader.name} ` +
            `allows only ${this.leader.config.maxMessageBytes} (max.message.bytes)`,
        );
      case "refused":
        return this.#stopReason ?? notWritten(this.leader);
      case "inDoubt":
        return notWritten(this.leader);
      default:
        return unreachable(result);
    }
  }
}

function overloaded({ name }: LeaderReplica): Failure {
  const message = `The coordinator of ${name} has too many writes in flight; retry`;
  return failure("COORDINATOR_NOT_AVAILABLE", message);
}

function unconfirmed({ name }: LeaderReplica): Failure {
  const message = `The other replicas of ${name} did not confirm its leader and may be down; retry`;
  return failure("COORDINATOR_NOT_AVAILABLE", message);
}

function notWritten(leader: LeaderReplica): Failure {
  const reason = leader.checkAppendable(-1)?.message ?? `${leader.name} may have a new leader`;
  return failure("COORDINATOR_NOT_AVAILABLE", `The coordinator's write may have failed: ${reason}`);
}
