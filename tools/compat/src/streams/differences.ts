// The deliberate differences between Kafka Streams and `@sordini/streams`. A rule is used only
// after a node to which it applies has disagreed with the unchanged Kafka Streams.

import { isDeepStrictEqual } from "node:util";
import { unmatchedSuffix } from "./callbacks.ts";
import type { Case, CaseNode, InputRecord, Operation, Output } from "./cases.ts";

/** A node, and what its inputs have emitted. */
export interface Site {
  readonly node: CaseNode;
  readonly inputs: readonly Output[];
}

export interface Difference {
  readonly name: string;
  readonly description: string;
  readonly appliesTo: (site: Site) => boolean;
  /**
   * Without this function, the case runs again while `StreamsOracle.java` removes the difference,
   * and must then agree exactly. With it, the function compares the node's outputs in each step,
   * and the nodes downstream are compared only up to the first step that differs.
   */
  readonly accepts?: (step: StepOutputs, site: Site) => boolean;
  /** A minimal case, and what its last node emits in each library. */
  readonly example: Case & { readonly kafka: string[]; readonly sordini: string[] };
}

export interface StepOutputs {
  readonly kafka: readonly Output[];
  readonly sordini: readonly Output[];
}

const stream: Operation = { op: "stream", tombstones: true };
const counts = { aggregator: "count", emit: "changes", graceMs: 0 } as const;
const join = { op: "streamJoin", beforeMs: 2, afterMs: 2, graceMs: 0 } as const;

export const differences: readonly Difference[] = [
  {
    name: "null-value-in-window",
    description:
      "A windowed aggregation skips a record whose value is null, as other aggregations do. " +
      "Kafka Streams counts it, and passes it to the aggregator.",
    appliesTo: ({ node, inputs }) => "emit" in node && inputs.some(([, , value]) => value === null),
    example: {
      nodes: [
        nodeOf("in", stream),
        nodeOf("out", { op: "timeWindow", sizeMs: 10, advanceMs: 10, ...counts }, ["in"]),
      ],
      records: [["in", "a", null, 1]],
      kafka: ["step 0: a=1 at 1 in 0..10"],
      sordini: [],
    },
  },
  {
    name: "null-key-in-repartition",
    description:
      "keyBy fails a record whose new key is null, so these cases filter it out first. Kafka " +
      "Streams drops it, unless a left join of a stream follows somewhere downstream.",
    appliesTo: ({ node }) => node.op === "keyBy",
    example: {
      nodes: [
        nodeOf("in", stream),
        nodeOf("table", { op: "table" }),
        nodeOf("keyed", { op: "keyBy" }, ["in"]),
        nodeOf("out", { op: "streamTableJoin", isLeft: true }, ["keyed", "table"]),
      ],
      records: [["in", "a", "t", 1]],
      kafka: ["step 0: null=t?out at 1"],
      sordini: [],
    },
  },
  {
    name: "self-merge",
    description:
      "Merging a stream with itself emits each record twice. Kafka Streams emits it once, unless " +
      "there is any operator between the stream and the merge.",
    appliesTo: ({ node }) => node.op === "merge" && node.inputs[0] === node.inputs[1],
    example: {
      nodes: [nodeOf("in", stream), nodeOf("out", { op: "merge" }, ["in", "in"])],
      records: records("in a 1"),
      kafka: ["step 0: a=0 at 1"],
      sordini: ["step 0: a=0 at 1", "step 0: a=0 at 1"],
    },
  },
  {
    name: "initial-as-old-value",
    description:
      "A table's filter emits a tombstone only for a key that it has accepted before. Kafka " +
      "Streams takes the initial value of an aggregate for the old value of a new key, and so " +
      "can emit a tombstone for a key that the table never had.",
    appliesTo: ({ node }) => node.op === "tableFilter" || (node.op === "tableJoin" && node.isLeft),
    example: {
      nodes: [
        nodeOf("in", stream),
        nodeOf("all", { op: "aggregate", aggregator: "concat" }, ["in"]),
        nodeOf("out", { op: "tableFilter" }, ["all"]),
      ],
      records: [["in", "a", "u", 1]],
      kafka: ["step 0: a=null at 1"],
      sordini: [],
    },
  },
  {
    name: "session-retention",
    description:
      "A session can still grow when the stream time equals its end plus the gap and the grace " +
      "period. Kafka Streams also considers it open, but with the default retention its store " +
      "has dropped the session one millisecond earlier, so an overlapping session begins.",
    appliesTo: ({ node }) => node.op === "sessionWindow",
    example: {
      nodes: [
        nodeOf("in", stream),
        nodeOf("out", { op: "sessionWindow", gapMs: 5, ...counts }, ["in"]),
      ],
      records: records("in a 0", "in b 5", "in a 5"),
      kafka: ["step 0: a=1 at 0 in 0..0", "step 1: b=1 at 5 in 5..5", "step 2: a=1 at 5 in 5..5"],
      sordini: [
        "step 0: a=1 at 0 in 0..0",
        "step 1: b=1 at 5 in 5..5",
        "step 2: a=null at 0 in 0..0",
        "step 2: a=2 at 5 in 0..5",
      ],
    },
  },
  {
    name: "join-retention",
    description:
      "A join of two streams keeps a record until the time of the join exceeds the record's own " +
      "plus both bounds and the grace period. Kafka Streams drops it one millisecond earlier, " +
      "and measures each side by its own time, so a late record can find other partners.",
    appliesTo: ({ node }) => node.op === "streamJoin",
    example: {
      nodes: joinOf({ ...join, isLeft: false }),
      records: records("right a 0", "left b 100", "left a 1"),
      kafka: ["step 2: a=2&0 at 1"],
      sordini: [],
    },
  },
  {
    name: "unmatched-timing",
    description:
      "A left join of two streams emits an unmatched record as soon as its window and the grace " +
      "period have passed. Kafka Streams ignores the grace period for a record that arrives out " +
      "of order, lets records with a null key or value advance the time, and often waits until " +
      "the window of a newer record has closed too.",
    appliesTo: ({ node }) => node.op === "streamJoin" && node.isLeft,
    example: {
      nodes: joinOf({ ...join, isLeft: true, graceMs: 10 }),
      records: records("right b 5", "left a 1", "right a 2"),
      kafka: ["step 1: a=1?out at 1", "step 2: a=1&2 at 2"],
      sordini: ["step 2: a=1&2 at 2"],
    },
  },
  {
    name: "late-in-left-join",
    description:
      "A late record gives no result in a left join of two streams. A left record is also " +
      "late if its window has closed and it finds no partner. Kafka Streams joins a late record " +
      "with what is still buffered, or emits it as unmatched.",
    appliesTo: ({ node }) => node.op === "streamJoin" && node.isLeft,
    example: {
      nodes: joinOf({ ...join, isLeft: true }),
      records: records("right b 100", "left a 1"),
      kafka: ["step 1: a=1?out at 1"],
      sordini: [],
    },
  },
  {
    name: "unmatched-order",
    description:
      "A left join of two streams emits the unmatched records whose windows a record has closed " +
      "after the results of that record. Kafka Streams emits them before.",
    appliesTo: ({ node }) => node.op === "streamJoin" && node.isLeft,
    accepts: onlyPostponesUnmatched,
    example: {
      nodes: joinOf({ ...join, isLeft: true }),
      records: records("left a 0", "right b 2", "left b 3"),
      kafka: ["step 2: a=0?out at 0", "step 2: b=2&1 at 3"],
      sordini: ["step 2: b=2&1 at 3", "step 2: a=0?out at 0"],
    },
  },
];

/** Whether the outputs are equal, except that results of new records overtake unmatched ones. */
function onlyPostponesUnmatched({ kafka, sordini }: StepOutputs, { node, inputs }: Site): boolean {
  const isUnmatched = ([, , value]: Output) => value?.endsWith(unmatchedSuffix(node)) === true;
  const isOfNewRecord = ([step, key, , timeMs]: Output) =>
    inputs.some((input) => input[0] === step && input[1] === key && input[3] === timeMs);
  const remaining = [...kafka];
  for (const output of sordini) {
    const index = remaining.findIndex((each) => isDeepStrictEqual(each, output));
    if (index === -1 || !remaining.slice(0, index).every(isUnmatched)) return false;
    if (index > 0 && isUnmatched(output) && !isOfNewRecord(output)) return false;
    remaining.splice(index, 1);
  }
  return remaining.length === 0;
}

function nodeOf(id: string, operation: Operation, inputs: readonly string[] = []): CaseNode {
  return { id, ...operation, inputs, salt: 0 };
}

function joinOf(operation: Operation): CaseNode[] {
  const sources = [nodeOf("left", stream), nodeOf("right", stream)];
  return [...sources, nodeOf("out", operation, ["left", "right"])];
}

/** Parses records of the form `TOPIC KEY TIME`. The value of each is its index. */
function records(...lines: string[]): InputRecord[] {
  return lines.map((line, step) => {
    const [topic = "", key = "", time] = line.split(" ");
    return [topic, key, String(step), Number(time)];
  });
}
