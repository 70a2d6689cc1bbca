import { utf8Decode, utf8Encode } from "@sordini/base";
import { type BatchToWrite, type LogBatch, toLogBatch } from "../src/coordinator/batch-codec.ts";
import type { CoordinatorPlan, StateMachine } from "../src/coordinator/state-machine.ts";

// A small state machine that has nothing to do with groups. It keeps named counters. An addition
// inside a transaction stays pending until that producer's marker, and a request can wait until a
// counter changes. Waiting requests exist only in memory and time out after a second.

interface Addition {
  readonly key: string;
  readonly amount: number;
}

interface CounterImage {
  readonly totals: Readonly<Record<string, number>>;
  readonly pending: readonly (Addition & { producerId: number; producerEpoch: number })[];
  /** One line for each replayed record or marker, starting with its offset. */
  readonly history: readonly string[];
}

interface CounterState {
  readonly image: CounterImage;
  readonly watchers: Readonly<Record<string, { call: number; until: number } | undefined>>;
}

export type CounterCommand = { readonly key: string } & (
  | { readonly kind: "add"; readonly amount: number; readonly producerId?: number }
  | { readonly kind: "end"; readonly producerId: number; readonly result: "commit" | "abort" }
  | { readonly kind: "watch"; readonly call: number }
  | { readonly kind: "wake" }
);

export interface CounterTypes {
  readonly state: CounterState;
  readonly command: CounterCommand;
  readonly reply: { readonly total: number };
  readonly record: Addition;
  readonly context: { readonly now: number; readonly nextOffset: number };
}

export const counterMachine: StateMachine<CounterTypes> = {
  emptyState: { image: { totals: {}, pending: [], history: [] }, watchers: {} },
  encodeRecord: ({ key, amount }) => ({ key: utf8Encode(key), value: utf8Encode(`${amount}`) }),
  decodeRecord: ({ key, value }) => ({ key: utf8Decode(key), amount: Number(utf8Decode(value!)) }),
  replay: (image, batches) => [...batches].reduce(replay, image),
  keysOf: ({ totals }) => Object.keys(totals),
  keyOf: ({ key }) => key,
  rebuild: ({ image, watchers }, keys) => {
    const others = Object.entries(watchers).filter(([key]) => !keys.includes(key));
    return { image, watchers: Object.fromEntries(others) };
  },
  plan,
  wakeAt: ({ watchers }, key) => watchers[key]?.until ?? Infinity,
  wakeCommand: (key) => ({ kind: "wake", key }),
};

function replay(image: CounterImage, batch: LogBatch<Addition>): CounterImage {
  const { producerId, producerEpoch } = batch;
  const producer = `${producerId}/${producerEpoch}`;
  if (batch.kind === "marker") {
    const ended = image.pending.filter((each) => each.producerId === producerId);
    const line = `${batch.offset}: ${batch.result} ${producer} by ${batch.coordinatorEpoch}`;
    return {
      totals: batch.result === "commit" ? ended.reduce(add, image.totals) : image.totals,
      pending: image.pending.filter((each) => !ended.includes(each)),
      history: [...image.history, line],
    };
  }
  const additions = batch.records.map(({ record }) => ({ ...record, producerId, producerEpoch }));
  const suffix = batch.isTransactional ? ` in ${producer}` : "";
  const lines = batch.records.map(({ offset, record }) => {
    return `${offset}: ${record.key}+${record.amount}${suffix}`;
  });
  const history = [...image.history, ...lines];
  return batch.isTransactional
    ? { ...image, pending: [...image.pending, ...additions], history }
    : { ...image, totals: additions.reduce(add, image.totals), history };
}

function add(totals: CounterImage["totals"], { key, amount }: Addition): CounterImage["totals"] {
  return { ...totals, [key]: (totals[key] ?? 0) + amount };
}

function plan(
  state: CounterState,
  command: CounterCommand,
  { now, nextOffset }: CounterTypes["context"],
): CoordinatorPlan<CounterTypes> {
  const { key } = command;
  if (command.kind === "watch") {
    const watchers = { ...state.watchers, [key]: { call: command.call, until: now + 1_000 } };
    return { state: { ...state, watchers }, batch: null, reply: null };
  }
  const batch = batchOf(command);
  const image = batch === null ? state.image : replay(state.image, toLogBatch(batch, nextOffset));
  const reply = { total: image.totals[key] ?? 0 };
  const watcher = state.watchers[key];
  const isChanged = reply.total !== (state.image.totals[key] ?? 0);
  if (watcher === undefined || (!isChanged && watcher.until > now)) {
    return { state: { ...state, image }, batch, reply };
  }
  const watchers = { ...state.watchers, [key]: undefined };
  const deferredReplies = [{ call: watcher.call, reply }];
  return { state: { image, watchers }, batch, reply, deferredReplies };
}

function batchOf(command: CounterCommand): BatchToWrite<Addition> | null {
  if (command.kind === "end") {
    const { producerId, result } = command;
    return { kind: "marker", producerId, producerEpoch: 3, result, coordinatorEpoch: 9 };
  }
  if (command.kind !== "add") return null;
  const { key, amount, producerId } = command;
  const records = [{ key, amount }];
  if (producerId === undefined) return { kind: "data", records };
  return { kind: "data", records, transaction: { producerId, producerEpoch: 3 } };
}
