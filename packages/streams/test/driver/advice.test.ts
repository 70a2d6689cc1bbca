// Each row provokes one refusal of a deployment, and then follows each way out that it names,
// except for a reset of the whole app.

import { describe, expect, test } from "vitest";
import { MemoryApp } from "../../src/driver/memory-app.ts";
import { noFaults } from "../../src/driver/scenario.ts";
import { type Sources, type Stream, topology, tumbling } from "../../src/index.ts";
import { planOf } from "../../src/topology/plans.ts";
import { text } from "../task/harness.ts";

type Events = Stream<string | null, string>;
type Version = (input: Events, sources: Sources) => unknown;

interface Way {
  /** Default: the version that was refused. */
  readonly version?: Version;
  readonly from?: "latest";
  /** Whether to run the reset command that the refusal contains. */
  readonly resets?: true;
  /** Whether the previous version first runs until it is idle. */
  readonly drains?: true;
}

interface Refusal {
  readonly old: Version;
  readonly prepare?: (app: MemoryApp) => unknown;
  readonly next: Version;
  readonly from?: "latest";
  /** By the words with which the refusal advises them. */
  readonly ways: Record<string, Way>;
}

const planFor = (version: Version) =>
  planOf(topology("app", (sources) => void version(sources.stream(text("in")), sources)));
const send = (app: MemoryApp, timestampMs = 60, topic = "in") =>
  app.topics.get(topic)?.append({ key: "k", value: "v", timestampMs });
const grow = (app: MemoryApp) => app.topics.get("in")?.growTo(3);

const keyed =
  (name: string, next: Version): Version =>
  (input, sources) =>
    next(input.keyBy(name, String), sources);
const both =
  (...versions: Version[]): Version =>
  (input, sources) =>
    versions.map((each) => each(input, sources));
const reading =
  (topic: string, next: Version, options = {}): Version =>
  (_, sources) =>
    next(sources.stream(text(topic), options), sources);
const merged =
  (next: Version): Version =>
  (input, sources) =>
    next(input.merge(sources.stream(text("more"))), sources);
const count =
  (name: string): Version =>
  (input) =>
    input.count(name);
const copy: Version = (input) => input.to(text("out"));
const timers: Version = (input) => input.process("timers", { onRecord() {}, onTimer() {} });
const counts =
  (name: string, next: Version): Version =>
  (input, sources) =>
    next(input.count(name).changes().map(String), sources);
const to =
  (topic: string): Version =>
  (input) =>
    input.to(text(topic));

function windows(
  name: string,
  { sizeMs = 10, graceMs = 0, isFinal = true, next = copy } = {},
): Version {
  return (input, sources) => {
    const all = input.window(tumbling({ sizeMs, graceMs })).count(name);
    next((isFinal ? all.closed() : all.changes()).map(String), sources);
  };
}

function leftJoin(name: string, withinMs: number, next: Version): Version {
  return (input, sources) =>
    next(
      input.leftJoin(sources.stream(text("more")), String, { name, withinMs, graceMs: 0 }),
      sources,
    );
}

function lookUp(name: string, version: "latest" | "as-of"): Version {
  return (input, { table }) => input.join(table(text("rows"), { name }), String, { version });
}

const renameOrReset = (version: Version): Refusal["ways"] => ({
  "a new name": { version },
  "streams reset": { resets: true },
});

/** By the words with which each gives its reason. */
const refusals: Record<string, Refusal> = {
  "would no longer meet": {
    old: count("a"),
    prepare: grow,
    next: count("a"),
    ways: { "call keyBy": { version: keyed("k", count("b")) } },
  },
  "has gained partitions": {
    old: count("a"),
    prepare: grow,
    next: count("b"),
    ways: { "call keyBy": { version: keyed("k", count("b")) } },
  },
  "has changed from": {
    old: keyed("k", windows("a")),
    next: keyed("k", windows("a", { sizeMs: 20 })),
    ways: renameOrReset(keyed("k", windows("b", { sizeMs: 20 }))),
  },
  "Filling it needs": {
    old: windows("a", { next: count("n") }),
    next: windows("b", { sizeMs: 20, next: count("n") }),
    ways: {
      'a new name for the store "n"': { version: windows("b", { sizeMs: 20, next: count("m") }) },
    },
  },
  'from "a left join': {
    old: leftJoin("a", 20, windows("w")),
    next: leftJoin("a", 5, windows("w")),
    ways: {
      'a new name for the store "w" and a new sink topic': {
        version: leftJoin("b", 5, windows("v", { next: to("new") })),
      },
    },
  },
  "would now be sorted": {
    old: keyed("k", windows("a")),
    next: keyed("k", both(windows("a"), timers)),
    ways: { "their own keyBy": { version: both(keyed("k", windows("a")), keyed("l", timers)) } },
  },
  "no longer be sorted": {
    old: keyed("k", both(windows("a"), timers)),
    next: keyed("k", windows("a")),
    ways: { "and then run": { drains: true, resets: true } },
  },
  "was computed from": {
    old: count("a"),
    next: keyed("k", count("a")),
    ways: renameOrReset(keyed("k", count("b"))),
  },
  "no longer decode": {
    old: reading("more", keyed("k", count("a"))),
    next: keyed("k", count("a")),
    ways: {
      "merge it": { version: merged(keyed("k", count("a"))) },
      "new names": { version: keyed("l", count("b")) },
      "streams reset": { resets: true },
    },
  },
  "kept no history": {
    old: lookUp("a", "latest"),
    prepare: send,
    next: lookUp("a", "as-of"),
    ways: { "no lag": { drains: true }, ...renameOrReset(lookUp("b", "as-of")) },
  },
  "no longer has the old rows": {
    old: lookUp("a", "as-of"),
    next: keyed("k", lookUp("a", "as-of")),
    ways: renameOrReset(keyed("k", lookUp("b", "as-of"))),
  },
  "would be late": {
    old: both(windows("a"), to("more")),
    next: merged(windows("a")),
    ways: {
      "leave them out": { from: "latest" },
      "a new sink topic": { version: merged(windows("b", { next: to("new") })) },
    },
  },
  "already been written": {
    old: keyed("k", counts("a", copy)),
    next: keyed("l", counts("b", copy)),
    ways: {
      "a new sink topic": { version: keyed("l", counts("b", to("new"))) },
      "start it empty": { from: "latest" },
    },
  },
  "repeat or overlap": {
    old: windows("a"),
    next: windows("b", { graceMs: 5 }),
    from: "latest",
    ways: {
      "a new sink topic": {
        version: windows("b", { graceMs: 5, next: to("new") }),
        from: "latest",
      },
    },
  },
  "the past state": {
    old: count("a"),
    next: counts("a", count("b")),
    ways: {
      "a branch of its own": { version: keyed("k", counts("c", count("b"))) },
      "start it empty": { from: "latest" },
    },
  },
  "have been deleted": {
    old: count("a"),
    async prepare(app) {
      app.deploy(planFor(copy));
      send(app);
      await app.settle();
      for (const log of app.topics.get("in")?.partitions ?? []) log.deleteBefore(log.endOffset);
    },
    next: count("a"),
    ways: renameOrReset(count("b")),
  },
  "wait in its topic": {
    old: keyed("k", copy),
    async prepare(app) {
      send(app);
      await app.settle({ choicesMax: 1 });
    },
    next: keyed("l", copy),
    ways: { "no lag": { drains: true }, "discard them": { resets: true } },
  },
  "wait in it for a watermark": {
    old: keyed("k", both(count("a"), timers)),
    async prepare(app) {
      send(app);
      await app.settle({ idlePartitions: false });
    },
    next: keyed("k", count("a")),
    ways: { "are idle": { drains: true }, "discard them": { resets: true } },
  },
  "closed with other options": {
    old: windows("a"),
    async prepare(app) {
      app.deploy(planFor(windows("a", { graceMs: 100 })));
      await app.settle();
    },
    next: windows("b", { graceMs: 100 }),
    ways: {
      "wait until event time": { drains: true },
      "a new sink topic": { version: windows("b", { graceMs: 100, next: to("new") }) },
    },
  },
  "receives from the windows": {
    old: windows("a"),
    next: windows("a", { isFinal: false }),
    ways: { "another topic": { version: windows("a", { isFinal: false, next: to("new") }) } },
  },
  "The event time of": {
    old: reading("more", windows("a")),
    next: reading("more", windows("a"), { time: () => 1 }),
    ways: { "Undo the change": { version: reading("more", windows("a")) } },
  },
};

describe.for(Object.entries(refusals))(
  "after the refusal %j",
  ([reason, { old, prepare, next, from, ways }]) => {
    test.for(Object.entries(ways))("the advice %j lets the app start", async ([advice, way]) => {
      const app = new MemoryApp(planFor(old), {
        partitionCountOf: () => 2,
        deadLetterTopic: null,
        scenario: noFaults,
      });
      for (const topic of ["rows", "more", "in"]) send(app, 1, topic);
      send(app, 50);
      await app.settle();
      await prepare?.(app);
      const deploy = async () => app.deploy(planFor(next), from && { from });
      const message = await deploy().then(() => "It was accepted.", String);
      expect(message).toContain(reason);
      expect(message).toContain(advice);
      expect(message.includes("--store")).toBe(Object.values(ways).some(({ resets }) => resets));
      expect(message).not.toMatch(/\b(part|misfit|route|mark|holder)s?\b/);

      if (way.drains) await app.advanceTime(200);
      const resetStores = way.resets ? (message.match(/(?<=--store )[\w-]+/g) ?? []) : [];
      app.deploy(planFor(way.version ?? next), { from: way.from ?? "earliest", resetStores });
      const { processed } = app.counts;
      send(app, 300);
      await app.settle();
      expect(app.counts.processed).toBeGreaterThan(processed);
    });
  },
);
