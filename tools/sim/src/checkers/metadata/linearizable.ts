/**
 * Checks linearizability: whether some order of the operations explains all responses, with each
 * operation taking effect at one instant between its call and its return.
 *
 * This is the search of Wing and Gong ("Testing and verifying concurrent objects", 1993) with
 * Lowe's memoization ("Testing for linearizability", 2017). It picks an operation that was called
 * before the first unexplained return, checks its response against the model, and backtracks when
 * no operation fits. Each combination of chosen operations and resulting state is tried only once.
 *
 * The problem is NP-hard, so the search is capped. In practice it is cheap if the history is split
 * into independent parts, which Herlihy and Wing showed to be equivalent. See `linearizableByKey`.
 */

export interface Operation<Call, Response> {
  readonly call: Call;
  /** A time on any clock. A call and a return at the same time count as concurrent. */
  readonly calledAt: number;
  /**
   * Null if the outcome is unknown: the operation may take effect at any time after the call, or
   * never. Operations that definitely had no effect must be left out of the history.
   */
  readonly returned: { readonly at: number; readonly response: Response } | null;
}

/** The sequential specification of an object. */
export interface Model<State, Call, Response> {
  readonly initial: State;
  /**
   * Returns the state after the call, or undefined if the response is impossible. If the response
   * is unknown (undefined), it returns the state that the call would produce.
   */
  step(state: State, call: Call, response: Response | undefined): State | undefined;
  /** Returns a key that is equal for two states exactly if they are equal. */
  keyOf(state: State): string;
}

export type Linearizability<Call, Response> =
  | { readonly verdict: "yes" }
  /** `stuckAt` is the operation whose response no order can explain. */
  | { readonly verdict: "no"; readonly stuckAt: Operation<Call, Response> }
  /** The search reached its cap. Callers must treat this as a test failure. */
  | { readonly verdict: "unknown"; readonly visited: number };

/** The number of search states after which the search gives up. */
export const visitedMax = 500_000;

/** Checks a history against a model, visiting at most `limit` search states. */
export function linearizable<State, Call, Response>(
  model: Model<State, Call, Response>,
  history: readonly Operation<Call, Response>[],
  limit: number = visitedMax,
): Linearizability<Call, Response> {
  const timeline = new Timeline(history);
  const visited = new Set<string>();
  const path: { readonly entry: CallEntry<Call, Response>; readonly before: State }[] = [];
  let state = model.initial;
  let stuckAt: Operation<Call, Response> | null = null;
  let deepest = -1;
  let entry = timeline.first;
  while (timeline.openReturns > 0) {
    if (entry?.kind === "call") {
      const { call, returned } = entry.operation;
      const next = model.step(state, call, returned?.response);
      const name = next === undefined ? "" : timeline.keyWith(entry, model.keyOf(next));
      if (next === undefined || visited.has(name)) {
        entry = entry.next;
        continue;
      }
      if (visited.size >= limit) return { verdict: "unknown", visited: visited.size };
      visited.add(name);
      path.push({ entry, before: state });
      state = next;
      timeline.take(entry);
      entry = timeline.first;
      continue;
    }
    if (entry !== null && path.length > deepest) {
      deepest = path.length;
      stuckAt = entry.operation;
    }
    const last = path.pop();
    if (last === undefined) break;
    timeline.putBack(last.entry);
    state = last.before;
    entry = last.entry.next;
  }
  if (timeline.openReturns === 0 || stuckAt === null) return { verdict: "yes" };
  return { verdict: "no", stuckAt };
}

/** Checks the operations of each key separately. Different keys must never interact. */
export function* linearizableByKey<State, Call, Response>(
  model: Model<State, Call, Response>,
  history: Iterable<Operation<Call, Response>>,
  keyOf: (call: Call) => string,
): Generator<{ readonly key: string } & Linearizability<Call, Response>, void> {
  const parts = Map.groupBy(history, ({ call }) => keyOf(call));
  for (const [key, part] of parts) yield { key, ...linearizable(model, part) };
}

interface CallEntry<Call, Response> extends Links<Call, Response> {
  readonly kind: "call";
  readonly number: number;
  /** Null if the outcome of the operation is unknown. */
  readonly returnEntry: ReturnEntry<Call, Response> | null;
}

interface ReturnEntry<Call, Response> extends Links<Call, Response> {
  readonly kind: "return";
}

interface Links<Call, Response> {
  readonly operation: Operation<Call, Response>;
  before: Entry<Call, Response> | null;
  next: Entry<Call, Response> | null;
}

type Entry<Call, Response> = CallEntry<Call, Response> | ReturnEntry<Call, Response>;

/** A linked list of the calls and returns that are not explained yet, ordered by time. */
class Timeline<Call, Response> {
  first: Entry<Call, Response> | null = null;
  openReturns = 0;
  readonly #taken: Uint32Array;

  constructor(history: readonly Operation<Call, Response>[]) {
    this.#taken = new Uint32Array(Math.ceil(history.length / 32));
    const moments = history.flatMap((operation, number) => momentsOf(operation, number));
    // Calls sort before returns of the same instant, so that those operations overlap.
    moments.sort((a, b) => a.at - b.at || rankOf(a.entry) - rankOf(b.entry));
    let before: Entry<Call, Response> | null = null;
    for (const { entry } of moments) {
      entry.before = before;
      if (before === null) this.first = entry;
      else before.next = entry;
      before = entry;
      if (entry.kind === "return") this.openReturns++;
    }
  }

  take(entry: CallEntry<Call, Response>): void {
    this.#flip(entry);
    this.#unlink(entry);
    if (entry.returnEntry === null) return;
    this.#unlink(entry.returnEntry);
    this.openReturns--;
  }

  /** Undoes `take`. Calls must be in reverse order, so that the entry's links are still valid. */
  putBack(entry: CallEntry<Call, Response>): void {
    this.#flip(entry);
    if (entry.returnEntry !== null) {
      this.#link(entry.returnEntry);
      this.openReturns++;
    }
    this.#link(entry);
  }

  /** Returns the memoization key of the taken operations plus `entry`, and the given state. */
  keyWith(entry: CallEntry<Call, Response>, state: string): string {
    this.#flip(entry);
    const name = `${this.#taken.join()} ${state}`;
    this.#flip(entry);
    return name;
  }

  #flip({ number }: CallEntry<Call, Response>): void {
    const word = number >>> 5;
    this.#taken[word] = (this.#taken[word] as number) ^ (1 << (number & 31));
  }

  #unlink({ before, next }: Entry<Call, Response>): void {
    if (before === null) this.first = next;
    else before.next = next;
    if (next !== null) next.before = before;
  }

  #link(entry: Entry<Call, Response>): void {
    const { before, next } = entry;
    if (before === null) this.first = entry;
    else before.next = entry;
    if (next !== null) next.before = entry;
  }
}

interface Moment<Call, Response> {
  readonly at: number;
  readonly entry: Entry<Call, Response>;
}

function momentsOf<Call, Response>(
  operation: Operation<Call, Response>,
  number: number,
): Moment<Call, Response>[] {
  const { calledAt, returned } = operation;
  const links = { operation, before: null, next: null };
  const returnEntry: ReturnEntry<Call, Response> | null =
    returned === null ? null : { kind: "return", ...links };
  const callEntry: CallEntry<Call, Response> = { kind: "call", number, returnEntry, ...links };
  const call: Moment<Call, Response> = { at: calledAt, entry: callEntry };
  if (returned === null || returnEntry === null) return [call];
  return [call, { at: returned.at, entry: returnEntry }];
}

function rankOf({ kind }: { readonly kind: "call" | "return" }): number {
  return kind === "call" ? 0 : 1;
}
