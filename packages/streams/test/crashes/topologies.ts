// Together, these topologies use every operator. Aggregates concatenate their values, so that a
// lost, repeated or reordered record shows in the results.
import { json, string } from "@sordini/client";
import { hopping, type Sources, type Stream, session, tumbling } from "../../src/index.ts";

const text = (name: string) => ({ name, key: string, value: json<string>() }) as const;

export const left = text("left");
export const right = text("right");
/** The only topic that `Table.to` writes, whose records depend on when commits happen. */
export const latest = text("latest");
const out = text("out");
const loop = text("loop");

/** Waits for a time that the run chooses. */
export type Pause = () => Promise<void>;

export interface TestTopology {
  readonly name: string;
  readonly define: (sources: Sources, pause: Pause) => void;
}

const empty = () => "";
const concat = (all: string, value: string) => all + value;
const pair = (a: string, b: string | null) => `${a}+${b}`;
const merge = (a: string, b: string) => `(${a}|${b})`;

function refusing(letter: string) {
  return (value: string): string => {
    if (value.includes(letter)) throw new Error(`refused ${value}`);
    return value;
  };
}

function slowly(pause: Pause, mapper = (value: string) => value) {
  return async (value: string): Promise<string> => {
    await pause();
    return mapper(value);
  };
}

/** Collects a key's values until its timer fires. A "c" cancels the timer of the last record. */
function withTimers(input: Stream<string | null, string>, name: string) {
  return input.process<{ values: string; atMs: number }, string>(name, {
    onRecord(value, context) {
      const state = context.get();
      if (state !== undefined && value.includes("c")) context.cancelTimer(state.atMs);
      context.set({ values: (state?.values ?? "") + value, atMs: context.timeMs + 4 });
      context.setTimer(context.timeMs + 4);
    },
    onTimer(context) {
      const state = context.get();
      context.emit(state?.values ?? "none");
      context.delete();
      if (state !== undefined) context.setTimer(context.timeMs + 3);
    },
  });
}

export const topologies: readonly TestTopology[] = [
  {
    name: "stateless operators and a repartition",
    define({ stream }) {
      const letters = stream(left)
        .merge(stream(right))
        .flatMap((value) => value.split(""))
        .filter((letter) => letter !== "0")
        .keyBy("by-letter", (letter) => letter);
      letters.count("counts").changes().map(String).to(out);
      letters
        .aggregate("all", empty, (all, value) => (all.length > 1 ? null : all + value))
        .to(latest);
    },
  },
  {
    name: "time windows that feed each other",
    define({ stream }) {
      const windows = stream(left)
        .window(hopping({ sizeMs: 6, advanceMs: 3, graceMs: 1 }))
        .aggregate("hops", empty, concat);
      windows.changes().to(out);
      const totals = windows.closed().window(tumbling({ sizeMs: 5, graceMs: 2 }));
      totals.aggregate("totals", empty, concat).closed().to(out);
    },
  },
  {
    name: "sessions",
    define({ stream }) {
      const sessions = stream(left)
        .merge(stream(right))
        .window(session({ gapMs: 3, graceMs: 2 }))
        .aggregate("sessions", empty, concat, { merge });
      sessions.changes().to(out);
      sessions.closed().to(out);
    },
  },
  {
    name: "joins of tables",
    define({ stream, table }) {
      const rights = table(right);
      const lefts = stream(left, { tombstones: true }).toTable("lefts");
      stream(left).join(rights, pair, { version: "as-of" }).to(out);
      stream(left)
        .leftJoin(
          rights.map((value) => value.toUpperCase()),
          pair,
        )
        .to(out);
      lefts
        .join(
          rights.filter((value) => !value.includes("b")),
          pair,
        )
        .changes()
        .to(out);
      lefts.leftJoin(rights, pair).to(latest);
    },
  },
  {
    name: "joins of streams",
    define({ stream }) {
      const window = { withinMs: { before: 2, after: 4 }, graceMs: 1 };
      stream(left)
        .join(stream(right), pair, { name: "inner", ...window })
        .to(out);
      stream(left)
        .leftJoin(stream(right), pair, { name: "outer", ...window })
        .to(out);
    },
  },
  {
    name: "timers and a topic that is both written and read",
    define({ stream }) {
      const fired = withTimers(stream(left).merge(stream(loop)), "timers");
      fired.to(out);
      fired
        .filter((value) => value.length === 2)
        .map((value) => `<${value}>`)
        .to(loop);
    },
  },
  {
    name: "dead letters of records and of windows",
    define({ stream }) {
      const values = stream(left).merge(stream(right));
      const windows = values.window(tumbling({ sizeMs: 4, graceMs: 0 }));
      values.aggregate("all", empty, concat).changes().to(out);
      const closed = windows.aggregate("windows", empty, concat).closed();
      closed.count("closed").changes().map(String).to(out);
      closed.map(refusing("b")).to(out);
      values.map(refusing("a")).to(out);
    },
  },
  {
    name: "state before, between and after calls of mapAsync",
    define({ stream, table }, pause) {
      const first = withTimers(stream(left), "timers").merge(stream(left));
      const second = first
        .flatMap((value) => [value, value.toUpperCase()])
        .mapAsync(slowly(pause, refusing("A")), { concurrency: 3 })
        .leftJoin(table(right), pair);
      const windows = second.window(tumbling({ sizeMs: 4, graceMs: 3 }));
      const third = windows.aggregate("windows", empty, concat).closed().mapAsync(slowly(pause));
      third.merge(first).aggregate("all", empty, concat).to(latest);
      first.to(out);
      second.map(refusing("B")).to(out);
      third.to(out);
    },
  },
];
