// Each step is defined twice: with the library's operators, and as a naive computation over all
// records at once, which knows nothing of partitions, arrival order or watermarks.

import { string } from "@sordini/client";
import { hopping, type Sources, type Stream, session, tumbling } from "../../src/index.ts";

export interface Event {
  readonly key: string;
  readonly value: string;
  readonly timeMs: number;
}

export type Events = Stream<string | null, string>;

export interface BuildContext extends Sources {
  /** Names the step's store, and the topic that is its second input. */
  readonly name: string;
  readonly graceMs: number;
  /** Is added to the grace period of windows and joins, which must not change their results. */
  readonly extraGraceMs?: number;
  /** How many keys a `keyBy` produces. Default: 4. */
  readonly keyCount?: number;
}

export interface BatchContext extends Pick<BuildContext, "name" | "graceMs" | "keyCount"> {
  /** The records of the step's second input. */
  readonly others: readonly Event[];
}

export interface Step {
  /**
   * What the step reads besides the previous step. A fixed and a latest table are written first.
   * The rows of a fixed table have time 0, and those of a latest table have any time.
   */
  readonly reads?: "stream" | "fixed table" | "latest table" | "changing table";
  /** True if the step has no grace period, so that its input must be in order. */
  readonly needsOrder?: boolean;
  build(input: Events, context: BuildContext): Events;
  batch(input: readonly Event[], context: BatchContext): Event[];
}

export const topicNamed = (name: string) =>
  ({ name: originalOf(name), key: string, value: string }) as const;

/** A renamed step keeps its topic and its results. */
const originalOf = (name: string) => name.replace(/_.*/, "");

export function lineOf({ key, value, timeMs }: Event): string {
  return `${key} = ${value} at ${timeMs}`;
}

export const keys = ["a", "b", "c", "d", "e", "f"];
/** This time is in the year 2286. */
export const futureMs = 10_000_000_000_000;
export const keyAt = (index: number) => keys[index] ?? `${keys[index % keys.length]}${index}`;
const sizeMs = 10;
const gapMs = 4;
const withinMs = { before: 3, after: 6 };

const unchanged: Step = { build: (input) => input, batch: (input) => [...input] };

const filter: Step = {
  build: (input) => input.filter(isKept),
  batch: (input) => input.filter(({ value, key }) => isKept(value, key)),
};

const mapAsync: Step = {
  build: (input) => input.mapAsync(markSlowly, { concurrency: 3 }),
  batch: (input) => input.map((event) => ({ ...event, value: `${event.value}'` })),
};

const keyBy: Step = {
  build: (input, context) => input.keyBy(`${context.name}-keys`, (value) => newKey(value, context)),
  batch: (input, context) => input.map((each) => ({ ...each, key: newKey(each.value, context) })),
};

const merge: Step = {
  reads: "stream",
  build: (input, { name, stream }) =>
    input.merge(stream(topicNamed(name), { maxFutureMs: futureMs })),
  batch: (input, { others }) => [...input, ...others],
};

const sessions: Step = {
  build: (input, { name, graceMs, extraGraceMs = 0 }) =>
    input
      .window(session({ gapMs, graceMs: graceMs + extraGraceMs }))
      .aggregate(name, noValues, withValue, { merge: (earlier, later) => [...earlier, ...later] })
      .closed()
      .map((values, _key, { startMs }) => listOf(startMs, values)),
  batch(input) {
    const eventsOf = byKey(input);
    const startOf = (event: Event): number => {
      const earlier = eventsOf(event.key).find(
        ({ timeMs }) => timeMs < event.timeMs && timeMs >= event.timeMs - gapMs,
      );
      return earlier === undefined ? event.timeMs : startOf(earlier);
    };
    return collect(input, (event) => [startOf(event)]);
  },
};

/** Collects each key's values until a timer fires. A timer that fires early splits a result. */
const timers: Step = {
  build: (input, { name, graceMs }) =>
    input.process<{ atMs: number; value: string }[], string>(name, {
      onRecord(value, context) {
        const atMs = deadlineOf(context.timeMs, graceMs);
        context.set([...(context.get() ?? []), { atMs, value }]);
        context.setTimer(atMs);
      },
      onTimer(context) {
        const all = context.get() ?? [];
        const due = all.filter(({ atMs }) => atMs === context.timeMs).map(({ value }) => value);
        context.emit(listOf(context.timeMs, due));
        context.set(all.filter(({ atMs }) => atMs !== context.timeMs));
      },
    }),
  batch: (input, { graceMs }) =>
    collect(input, ({ timeMs }) => [deadlineOf(timeMs, graceMs)]).map((result) => ({
      ...result,
      timeMs: deadlineOf(result.timeMs, graceMs),
    })),
};

/** Reports each key that stays silent. Each record cancels the timer of the one before. */
const silence: Step = {
  needsOrder: true,
  build: (input, { name }) =>
    input.process<number, string>(name, {
      onRecord(_value, context) {
        if (context.timeMs >= futureMs) return;
        context.cancelTimer(context.get() ?? 0);
        context.set(context.timeMs + sizeMs);
        context.setTimer(context.timeMs + sizeMs);
      },
      onTimer: (context) => context.emit(`${context.key}@${context.timeMs}`),
    }),
  batch: (input) =>
    [...Map.groupBy(input, ({ key }) => key)].flatMap(([key, events]) => {
      const times = [...new Set(events.map(({ timeMs }) => timeMs))];
      return times
        .filter((lastMs) => !times.some((timeMs) => timeMs > lastMs && timeMs < lastMs + sizeMs))
        .map((lastMs) => ({ key, value: `${key}@${lastMs + sizeMs}`, timeMs: lastMs + sizeMs }));
    }),
};

/** Joins with a table that does not change, and whose rows may be newer than the records. */
const latestTable: Step = {
  reads: "latest table",
  build: (input, { name, table }) => input.leftJoin(table(topicNamed(name)), pairOf),
  batch(input, context) {
    const others = context.others.map((row) => ({ ...row, timeMs: 0 }));
    return tableJoin("fixed table").batch(input, { ...context, others });
  },
};

/** Joins with a table whose updates for one key come from several partitions. */
const rekeyedTable: Step = {
  reads: "changing table",
  needsOrder: true,
  build(input, context) {
    const updates = keyBy.build(context.stream(topicNamed(context.name)), context);
    return input.leftJoin(updates.toTable(context.name), pairOf);
  },
  batch(input, context) {
    const others = keyBy.batch(context.others, context).sort((a, b) => a.timeMs - b.timeMs);
    return tableJoin("changing table").batch(input, { ...context, others });
  },
};

/** Joins with the number of records that a step has emitted from a second input. */
function countedTable(source: Step): Step {
  return {
    reads: "changing table",
    needsOrder: true,
    build(input, context) {
      const updates = source.build(context.stream(topicNamed(context.name)), context);
      const counts = updates.count(`${context.name}-counts`).map(String);
      return input.leftJoin(counts, pairOf);
    },
    batch(input, context) {
      const updatesOf = byKey(source.batch(context.others, context));
      return input.map(({ key, value, timeMs }) => {
        const { length } = updatesOf(key).filter((each) => each.timeMs <= timeMs);
        return { key, value: pairOf(value, length === 0 ? null : String(length)), timeMs };
      });
    },
  };
}

/** Joins each record with the number of records so far in its own stream and in a second one. */
const mergedTable: Step = {
  reads: "changing table",
  needsOrder: true,
  build: (input, context) =>
    input.leftJoin(merge.build(input, context).count(context.name).map(String), pairOf),
  batch: (input, context) =>
    countedTable(unchanged).batch(input, { ...context, others: merge.batch(input, context) }),
};

/** Joins with a table that the stream feeds through a `keyBy` back into its own subtopology. */
const loopedTable: Step = {
  needsOrder: true,
  build: (input, context) =>
    input.leftJoin(keyBy.build(input, context).count(context.name).map(String), pairOf),
  batch: (input, context) => countedTable(keyBy).batch(input, { ...context, others: input }),
};

export const steps = {
  filter,
  mapAsync,
  keyBy,
  merge,
  tumbling: timeWindows(sizeMs),
  hopping: timeWindows(4),
  sessions,
  timers,
  silence,
  join: streamJoin({ isLeft: false, rekeysRight: false }),
  leftJoin: streamJoin({ isLeft: true, rekeysRight: false }),
  leftJoinRekeyed: streamJoin({ isLeft: true, rekeysRight: true }),
  fixedTable: tableJoin("fixed table"),
  latestTable,
  changingTable: tableJoin("changing table"),
  rekeyedTable,
  windowTable: countedTable(timeWindows(4)),
  sessionTable: countedTable(sessions),
  timerTable: countedTable(timers),
  mergedTable,
  loopedTable,
} satisfies Record<string, Step>;

export type StepName = keyof typeof steps;

function timeWindows(advanceMs: number): Step {
  const startsOf = ({ timeMs }: Event) =>
    Array.from({ length: sizeMs }, (_, ageMs) => timeMs - ageMs).filter(
      (startMs) => startMs >= 0 && startMs % advanceMs === 0,
    );
  const windowsOf = (graceMs: number) =>
    advanceMs === sizeMs ? tumbling({ sizeMs, graceMs }) : hopping({ sizeMs, advanceMs, graceMs });
  return {
    build: (input, { name, graceMs, extraGraceMs = 0 }) =>
      input
        .window(windowsOf(graceMs + extraGraceMs))
        .aggregate(name, noValues, withValue)
        .closed()
        .map((values, _key, { startMs }) => listOf(startMs, values)),
    batch: (input) => collect(input, startsOf),
  };
}

function streamJoin({ isLeft, rekeysRight }: { isLeft: boolean; rekeysRight: boolean }): Step {
  return {
    reads: "stream",
    build(input, context) {
      const { name, graceMs, extraGraceMs = 0, stream } = context;
      const source = stream(topicNamed(name), { maxFutureMs: futureMs });
      const right = rekeysRight ? keyBy.build(source, context) : source;
      const options = { name, withinMs, graceMs: graceMs + extraGraceMs };
      return isLeft ? input.leftJoin(right, pairOf, options) : input.join(right, pairOf, options);
    },
    batch(input, context) {
      const rightOf = byKey(rekeysRight ? keyBy.batch(context.others, context) : context.others);
      return input.flatMap(({ key, value, timeMs }) => {
        const partners = rightOf(key)
          .filter((other) => other.timeMs >= timeMs - withinMs.before)
          .filter((other) => other.timeMs <= timeMs + withinMs.after);
        if (isLeft && partners.length === 0) return [{ key, value: pairOf(value, null), timeMs }];
        return partners.map((other) => ({
          key,
          value: pairOf(value, other.value),
          timeMs: Math.max(timeMs, other.timeMs),
        }));
      });
    },
  };
}

/** Joins each record with the value that the table had at the record's time. */
function tableJoin(reads: "fixed table" | "changing table"): Step {
  return {
    reads,
    needsOrder: reads === "changing table",
    build: (input, { name, table }) =>
      input.leftJoin(table(topicNamed(name)), pairOf, { version: "as-of" }),
    batch(input, { others }) {
      const rowsOf = byKey(others);
      return input.map(({ key, value, timeMs }) => {
        const row = rowsOf(key).findLast((other) => other.timeMs <= timeMs);
        return { key, value: pairOf(value, row?.value ?? null), timeMs };
      });
    },
  };
}

function byKey(events: readonly Event[]): (key: string) => readonly Event[] {
  const groups = Map.groupBy(events, ({ key }) => key);
  return (key) => groups.get(key) ?? [];
}

/** Returns one result for each key and group, with the largest time of its records. */
function collect(input: readonly Event[], groupsOf: (event: Event) => number[]): Event[] {
  return [...Map.groupBy(input, ({ key }) => key)].flatMap(([key, events]) =>
    Array.from(new Set(events.flatMap(groupsOf)), (group) => {
      const members = events.filter((event) => groupsOf(event).includes(group));
      const values = members.map(({ value }) => value);
      const timeMs = Math.max(...members.map((member) => member.timeMs));
      return { key, value: listOf(group, values), timeMs };
    }),
  );
}

/** Drops half of the keys, and so often everything that a partition has. */
function isKept(value: string, key: string | null): boolean {
  return key !== null && key < "d" && hashOf(value) % 4 > 0;
}

async function markSlowly(value: string): Promise<string> {
  for (let ticks = hashOf(value) % 20; ticks > 0; ticks--) await Promise.resolve();
  return `${value}'`;
}

function deadlineOf(timeMs: number, graceMs: number): number {
  return timeMs - (timeMs % sizeMs) + sizeMs + graceMs;
}

function newKey(value: string, { name, keyCount = 4 }: BuildContext | BatchContext): string {
  return keyAt(hashOf(originalOf(name) + value) % keyCount);
}

function hashOf(text: string): number {
  return Buffer.from(text).reduce((hash, byte) => (hash * 31 + byte) % 1009, 0);
}

function noValues(): string[] {
  return [];
}

function withValue(values: string[], value: string): string[] {
  return [...values, value];
}

function listOf(group: number, values: readonly string[]): string {
  return `${group}[${values.toSorted().join(" ")}]`;
}

function pairOf(left: string, right: string | null): string {
  return `(${left}+${right})`;
}
