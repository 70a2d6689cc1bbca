import type { TransactionResult } from "@sordini/model";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { decodeRecord, type Image, offsetsOf } from "../../src/groups/index.ts";
import { load, type LogEntry, type LoggedRecord } from "./coordinator.ts";
import { newWorld, play } from "./play.ts";

const groups = ["g", "h"];
const group = fc.constantFrom(...groups);
const partition = fc.constantFrom("flights-0", "flights-1", "trains-0");
const producer = fc.integer({ min: 1, max: 3 });
const offsets = fc
  .array(fc.tuple(partition, fc.nat(999)), { minLength: 1, maxLength: 3 })
  .map((pairs) => pairs.map((pair) => pair.join("=")).join(" "));

const inTransaction = fc
  .tuple(group, offsets, producer, fc.constantFrom("yes", "yes", "yes", "no"))
  .map(
    ([id, list, by, commits]) => `commit ${id} worker ${list} producer=${by} commits=${commits}`,
  );
const marker = fc
  .tuple(producer, fc.constantFrom("commit", "abort"))
  .map(([by, result]) => `marker ${by} ${result}`);
const other = fc.oneof(
  fc.tuple(group, offsets).map(([id, list]) => `commit ${id} admin ${list}`),
  fc.tuple(group, partition).map(([id, name]) => `delete-offsets ${id} ${name}`),
  group.map((id) => `delete-group ${id}`),
  fc.constantFrom("failover", "wait 700", "delete-topic trains\n\nwait 1\n\ntopic trains 2"),
);
const scripts = fc.array(fc.oneof(inTransaction, marker, other), { maxLength: 40, size: "max" });

function run(script: readonly string[]) {
  const world = newWorld();
  play(world, "settings offsetsRetentionMs=1000000", ...script);
  return { image: world.coordinator.state.image, log: world.coordinator.entries };
}

test("plans and replay agree, and each key has its last record that was not aborted", async () => {
  await fc.assert(
    fc.property(scripts, (script) => {
      const { image, log } = run(script);
      expect(contentOf(load(log))).toEqual(contentOf(image));
      const effective = log.flatMap((entry, index) =>
        "result" in entry || resultAt(log, index) !== "commit" ? [] : [asPlain(entry)],
      );
      expect(contentOf(image).committed).toEqual(contentOf(load(effective)).committed);
    }),
  );
});

test("the image is the same if the cleaner replaces the log at any point of a load", async () => {
  await fc.assert(
    fc.property(scripts, fc.nat(), fc.nat(), (script, loadedSeed, cleanedSeed) => {
      const { image, log } = run(script);
      const firstOpen = log.findIndex((_, index) => resultAt(log, index) === "open");
      const cleanedEnd = cleanedSeed % (1 + (firstOpen < 0 ? log.length : firstOpen));
      const cleaned = compact(log, cleanedEnd);
      const loadedEnd = loadedSeed % (log.length + 1);
      const mixed = [...log.slice(0, loadedEnd), ...cleaned.slice(loadedEnd)];
      expect(contentOf(load(mixed.filter((entry) => entry !== null)))).toEqual(contentOf(image));

      // A later pass removes the markers and tombstones, which no load needs any more.
      const final = cleaned.flatMap((entry, index) => {
        if (entry === null) return [];
        return index < cleanedEnd && ("result" in entry || entry.value === null) ? [] : [entry];
      });
      expect(contentOf(load(final))).toEqual(contentOf(image));
    }),
  );
});

/** Cleans the log below `end` as the cleaner does. A removed record becomes null. */
function compact(log: readonly LogEntry[], end: number): readonly (LogEntry | null)[] {
  const lastIndexes = new Map<string, number>();
  for (const [index, entry] of log.slice(0, end).entries()) {
    if ("result" in entry || resultAt(log, index) !== "commit") continue;
    lastIndexes.set(keyOf(entry), index);
  }
  return log.map((entry, index) => {
    if (index >= end || "result" in entry) return entry;
    return lastIndexes.get(keyOf(entry)) === index ? asPlain(entry) : null;
  });
}

/** Returns how an entry's transaction ended. Plain records and markers count as committed. */
function resultAt(log: readonly LogEntry[], index: number): TransactionResult | "open" {
  const entry = log[index] as LogEntry;
  if ("result" in entry || entry.producerId === undefined) return "commit";
  const markers = log.slice(index).filter((each) => "result" in each);
  return markers.find(({ producerId }) => producerId === entry.producerId)?.result ?? "open";
}

function keyOf(record: LoggedRecord): string {
  return JSON.stringify(decodeRecord(record).key);
}

function asPlain({ key, value }: LoggedRecord): LoggedRecord {
  return { key, value };
}

function contentOf(image: Image) {
  const { byGroup, byProducer, bytes } = image.pending;
  return {
    committed: groups.map((id) => offsetsOf(image, id)),
    byGroup: new Map([...byGroup].map(([id, keys]) => [id, new Map(keys)])),
    byProducer: new Map([...byProducer].map(([id, keys]) => [id, new Map(keys)])),
    bytes,
  };
}
