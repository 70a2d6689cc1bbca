import { assert } from "../assert.ts";
import { type Failure, isFailure } from "../errors.ts";
import type { Timers } from "../ports.ts";
import type { Steps } from "../steps.ts";
import type { AppendOutcome, Effect, InDoubt, Refused, ReplicatedLog } from "./replicated-log.ts";

/** The pure part of a replicated state machine. */
export interface Core<State, Command, Change, Reply> {
  /**
   * Decides what `command` does to `state`, without side effects. A slow plan returns steps,
   * between which the pipeline yields to the event loop.
   */
  plan(
    state: State,
    command: Command,
  ): Decided<State, Change, Reply> | Steps<Decided<State, Change, Reply>>;
  /** Returns the state after one change. Replay cannot fail. */
  replay(state: State, change: Change): State;
  /** Encodes the changes of one decision as one log entry. */
  encode(changes: readonly Change[]): Uint8Array;
}

export type Decided<State, Change, Reply> = Decision<State, Change, Reply> | Failure;

export interface Decision<State, Change, Reply> {
  /** The changes to append. If there are none, the reply describes the existing state. */
  readonly changes: readonly Change[];
  readonly reply: Reply;
  /** The state that replaying the changes produces. */
  readonly state: State;
}

/** The outcome of a command. */
export type Outcome<Reply> =
  /** The command's changes, and all changes that its reply depends on, have committed. */
  | { readonly outcome: "done"; readonly reply: Reply }
  /** The state machine rejected the command, based on state that has committed. */
  | { readonly outcome: "failed"; readonly failure: Failure }
  /** The changes exceed the size limit of an entry. Nothing was appended. */
  | { readonly outcome: "tooLarge"; readonly sizeBytes: number }
  | Refused
  | InDoubt;

export interface PipelineLimits {
  /** The largest encoded size of one command's changes. */
  readonly entryBytesMax: number;
  /** The number of uncommitted commands, and of their bytes, at which `isFull` becomes true. */
  readonly commandsInFlightMax: number;
  readonly bytesInFlightMax: number;
}

export interface CommandPipelineOptions<State, Command, Change, Reply> {
  readonly core: Core<State, Command, Change, Reply>;
  readonly log: ReplicatedLog<State>;
  readonly limits: PipelineLimits;
  readonly timers: Pick<Timers, "soon">;
  /** Called when a command's changes have committed. The calls come in the order of the log. */
  readonly onCommitted?: (command: Command) => void;
  /**
   * Called when a command's changes are too large or fail to commit. The call is synchronous, so it
   * precedes the planning of any other command.
   */
  readonly onDiscarded?: (command: Command, outcome: "tooLarge" | "refused" | "inDoubt") => void;
}

interface InFlight<Change> {
  readonly changes: readonly Change[];
  readonly sizeBytes: number;
}

/**
 * Executes commands for one term of leadership. Each command is planned against the state that the
 * earlier commands will produce, so it does not wait for their commits, but it completes only after
 * its own commit. A slow command is planned in time slices, and later commands wait until it has
 * been appended. The next term uses a new pipeline, which starts from the committed state.
 */
export class CommandPipeline<State, Command, Change, Reply> {
  readonly #options: CommandPipelineOptions<State, Command, Change, Reply>;
  readonly #inFlight = new Set<InFlight<Change>>();
  #bytesInFlight = 0;
  /** The committed state plus all changes in flight, or null if it must be recomputed. */
  #planned: { readonly state: State } | null = null;
  /** The latest append in flight. A command that is planned now may depend on it. */
  #lastAppend: Promise<AppendOutcome> | null = null;
  /** Resolves when the command that is being planned in time slices is appended or abandoned. */
  #slowPlan: Promise<void> | null = null;
  /** The number of failed appends. A plan that depends on one must not be appended. */
  #failures = 0;
  #isStopped = false;

  constructor(options: CommandPipelineOptions<State, Command, Change, Reply>) {
    this.#options = options;
  }

  /** Whether so much is in flight that callers should reject commands that can be retried. */
  get isFull(): boolean {
    const { commandsInFlightMax, bytesInFlightMax } = this.#options.limits;
    return this.#inFlight.size >= commandsInFlightMax || this.#bytesInFlight >= bytesInFlightMax;
  }

  /** Stops appending, because the leadership has ended. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Plans the command, appends its changes, and resolves once the outcome is known. */
  async submit(command: Command): Promise<Outcome<Reply>> {
    while (this.#slowPlan !== null) await this.#slowPlan;
    if (this.#isStopped) return notLeading;
    const before = this.plannedState();
    const planned = this.#options.core.plan(before, command);
    if (!("next" in planned)) return this.#execute(command, before, planned);
    const first = planned.next();
    if (first.done === true) return this.#execute(command, before, first.value);
    return this.#planInSlices(command, before, planned);
  }

  async #planInSlices(
    command: Command,
    before: State,
    steps: Steps<Decided<State, Change, Reply>>,
  ): Promise<Outcome<Reply>> {
    const { timers } = this.#options;
    const failures = this.#failures;
    const { promise: slowPlan, resolve: onDone } = Promise.withResolvers<void>();
    this.#slowPlan = slowPlan;
    let result: Promise<Outcome<Reply>> | null = null;
    try {
      while (result === null) {
        await new Promise<void>((resolve) => timers.soon(resolve));
        if (this.#isStopped) return notLeading;
        if (this.#failures > failures) return stalePlan;
        const step = steps.next();
        // The append must happen before waiting commands resume, as they are planned on top of it.
        if (step.done === true) result = this.#execute(command, before, step.value);
      }
    } finally {
      this.#slowPlan = null;
      onDone();
    }
    return result;
  }

  async #execute(
    command: Command,
    before: State,
    decided: Decided<State, Change, Reply>,
  ): Promise<Outcome<Reply>> {
    if (isFailure(decided)) {
      return (await this.#confirm()) ?? { outcome: "failed", failure: decided };
    }
    const { changes, reply, state } = decided;
    if (changes.length === 0) return (await this.#confirm()) ?? { outcome: "done", reply };
    const { core, limits } = this.#options;
    const entry = core.encode(changes);
    const sizeBytes = entry.length;
    if (sizeBytes > limits.entryBytesMax) {
      this.#options.onDiscarded?.(command, "tooLarge");
      return { outcome: "tooLarge", sizeBytes };
    }
    const effect = { before, after: state };
    this.#planned = { state };
    const end = await this.#append(command, entry, { changes, effect });
    return end.outcome === "committed" ? { outcome: "done", reply } : end;
  }

  /** Returns the committed state plus all changes in flight. The next command is planned on it. */
  plannedState(): State {
    const { core, log } = this.#options;
    // The committed state is never cached, because the log may have other writers.
    if (this.#inFlight.size === 0) return log.committed();
    if (this.#planned !== null) return this.#planned.state;
    let state = log.committed();
    for (const { changes } of this.#inFlight) {
      for (const change of changes) state = core.replay(state, change);
    }
    this.#planned = { state };
    return state;
  }

  #append(
    command: Command,
    entry: Uint8Array,
    { changes, effect }: { readonly changes: readonly Change[]; readonly effect: Effect<State> },
  ): Promise<AppendOutcome> {
    const item = { changes, sizeBytes: entry.length };
    this.#inFlight.add(item);
    this.#bytesInFlight += item.sizeBytes;
    const end = new Promise<AppendOutcome>((resolve) => {
      const done = (result: AppendOutcome): void => {
        this.#settle(item, result);
        if (result.outcome === "committed") this.#options.onCommitted?.(command);
        else this.#options.onDiscarded?.(command, result.outcome);
        resolve(result);
      };
      this.#options.log.append(entry, done, effect);
    });
    // The log may have refused the entry already. Earlier appends are then still the latest ones.
    if (this.#inFlight.has(item)) this.#lastAppend = end;
    return end;
  }

  /** Runs synchronously in the log's callback, after the committed state has been updated. */
  #settle(item: InFlight<Change>, { outcome }: AppendOutcome): void {
    assert(this.#inFlight.delete(item), "the log completed an append twice");
    this.#bytesInFlight -= item.sizeBytes;
    if (outcome !== "committed") this.#failures += 1;
    // Failed changes must leave the planned state, and committed ones are now in the log's state.
    if (outcome !== "committed" || this.#inFlight.size === 0) this.#planned = null;
    if (this.#inFlight.size === 0) this.#lastAppend = null;
  }

  /**
   * Validates a reply that comes without changes. It may depend on changes that are still in
   * flight, or this node may have lost its leadership without knowing it (B35, I12). Returns null
   * if the reply may be sent.
   */
  async #confirm(): Promise<Refused | null> {
    const [last, refused] = await Promise.all([this.#lastAppend, this.#options.log.confirm()]);
    // This command appended nothing, so its own outcome is not in doubt.
    if (last?.outcome === "inDoubt") return { ...notLeading, leaderId: last.leaderId };
    return last?.outcome === "refused" ? last : refused;
  }
}

const notLeading: Refused = { outcome: "refused", reason: "notLeading", leaderId: null };

/** The state that the command was planned on did not commit. A retry gets a new plan. */
const stalePlan: Refused = { outcome: "refused", reason: "busy", leaderId: null };
