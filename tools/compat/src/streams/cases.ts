// A case is a topology and its input, as JSON. `StreamsOracle.java` runs it in Kafka Streams, and
// `sordini.ts` runs it in `@sordini/streams`.

export interface Case {
  /** Each node comes after its inputs. */
  readonly nodes: readonly CaseNode[];
  readonly records: readonly InputRecord[];
  /** The names of the deliberate differences that the Java program removes from Kafka Streams. */
  readonly adjustments?: readonly string[];
}

/** `topic` is the id of a source node. */
export type InputRecord = readonly [topic: string, key: Text, value: Text, timeMs: number];

export type Text = string | null;

export type CaseNode = Operation & {
  readonly id: string;
  readonly inputs: readonly string[];
  /** Varies the node's callbacks, such as which values a filter rejects. */
  readonly salt: number;
};

export type Operation =
  | { readonly op: "stream"; readonly tombstones: boolean }
  | { readonly op: "map" | "filter" | "flatMap" | "mapAsync" | "merge" | "keyBy" | "changes" }
  | { readonly op: "table" | "toTable" | "tableMap" | "tableFilter" }
  | { readonly op: "aggregate"; readonly aggregator: Aggregator }
  | { readonly op: "tableJoin" | "streamTableJoin"; readonly isLeft: boolean }
  | StreamJoin
  | TimeWindow
  | SessionWindow;

/** "concat" appends each value, which shows their order. "deleting" sometimes returns null. */
export type Aggregator = "count" | "concat" | "deleting";

export interface StreamJoin {
  readonly op: "streamJoin";
  readonly isLeft: boolean;
  readonly beforeMs: number;
  readonly afterMs: number;
  readonly graceMs: number;
}

interface Windowed {
  readonly aggregator: Aggregator;
  readonly emit: "changes" | "closed";
  readonly graceMs: number;
}

export interface TimeWindow extends Windowed {
  readonly op: "timeWindow";
  readonly sizeMs: number;
  readonly advanceMs: number;
}

export interface SessionWindow extends Windowed {
  readonly op: "sessionWindow";
  readonly gapMs: number;
}

/** What a node has emitted. `step` is the index of the input record that caused it. */
export type Output = readonly [
  step: number,
  key: Text,
  value: Text,
  timeMs: number,
  ...window: number[],
];

/** The outputs of every node, in order, by the node's id. */
export type Trace = Readonly<Record<string, readonly Output[]>>;

export type Runner = (testCase: Case) => Promise<Trace>;

export function isTable({ op }: Operation): boolean {
  return ["table", "toTable", "tableMap", "tableFilter", "tableJoin", "aggregate"].includes(op);
}

/** Returns a case as text, with one line for each node and record. */
export function formatCase({ nodes, records }: Case): string {
  const nodeLines = nodes.map(({ id, op, inputs, ...options }) => {
    return `  ${id} = ${op}(${inputs.join(", ")}) ${JSON.stringify(options)}`;
  });
  const recordLines = records.map(([topic, key, value, timeMs], step) => {
    return `  step ${step}: ${topic} receives ${key}=${value} at ${timeMs}`;
  });
  return [...nodeLines, ...recordLines].join("\n");
}

/** Returns an output as text, such as `step 2: a=x at 7 in 5..10`. */
export function formatOutput([step, key, value, timeMs, ...window]: Output): string {
  const bounds = window.length > 0 ? ` in ${window.join("..")}` : "";
  return `step ${step}: ${key}=${value} at ${timeMs}${bounds}`;
}
