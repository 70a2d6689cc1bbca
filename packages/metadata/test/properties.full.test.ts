import { isFailure, Prng } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import {
  applyBatch,
  type CommandKind,
  decodeRecords,
  deltaBetween,
  emptyImage,
  encodeImage,
  encodeRecords,
  imageToRecords,
  joinBatches,
  type MetadataRecord,
  plan,
  replay,
} from "../src/index.ts";
import { contextWith, history } from "./histories.ts";
import { checkImage, checkStep } from "./invariants.ts";

const runs = { numRuns: 40 * inject("runsFactor") };

describe("properties of random histories", () => {
  test("every image and every transition satisfies the invariants", async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        for (const { before, after } of steps) {
          checkImage(after);
          checkStep(before, after);
        }
      }),
      runs,
    );
  });

  test("image -> records -> image is the identity after every record", async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        let image = steps[0]?.before ?? emptyImage;
        for (const record of steps.flatMap((step) => step.records)) {
          image = replay(image, record);
          const snapshot = imageToRecords(image);
          const loaded = snapshot.reduce(replay, emptyImage);
          expect(imageToRecords(loaded)).toEqual(snapshot);
          expect(loaded).toEqual(image);
        }
      }),
      { numRuns: 40 },
    );
  });

  test("a snapshot has the same bytes regardless of its history", async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        const image = steps.at(-1)?.after ?? emptyImage;
        const bytes = encodeRecords(imageToRecords(image));
        const loaded = decodeRecords(bytes).reduce(replay, emptyImage);
        expect(encodeRecords(imageToRecords(loaded))).toEqual(bytes);
        for (const recordsMax of [1, 2, 7, 1_000]) {
          const parts = [...encodeImage(image, { recordsMax, bytesMax: 600 })];
          expect(joinBatches(parts)).toEqual(bytes);
        }
      }),
      runs,
    );
  });

  test("the delta of a batch equals the delta between the whole images", async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        for (const { before, after, records } of steps) {
          const applied = applyBatch(before, records);
          expect(applied.image).toEqual(after);
          expect(applied.delta).toEqual(deltaBetween({ before, after }));
        }
        const before = steps[0]?.before ?? emptyImage;
        const all = applyBatch(
          before,
          steps.flatMap((step) => step.records),
        );
        expect(all.image).toEqual(steps.at(-1)?.after ?? before);
        expect(all.delta).toEqual(deltaBetween({ before, after: all.image }));
      }),
      runs,
    );
  });

  test("topic ids, broker epochs and producer ids are never reused (I29, I46)", async () => {
    await fc.assert(
      fc.property(history, (steps) => {
        const given = steps.flatMap((step) => step.records).flatMap(assignedIds);
        expect(new Set(given).size).toBe(given.length);
      }),
      runs,
    );
  });

  test("retrying a command after a lost response changes nothing (B35)", async () => {
    const repeatable: ReadonlySet<CommandKind> = new Set([
      "registerBroker",
      "unfenceBroker",
      "fenceBroker",
      "shutDownBroker",
      "alterPartition",
      "alterConfigs",
    ] as const);
    await fc.assert(
      fc.property(history, (steps) => {
        for (const { after, command } of steps.filter((step) =>
          repeatable.has(step.command.kind),
        )) {
          const again = plan(after, command, contextWith(new Prng(0)));
          expect(isFailure(again) ? again : again.records).toEqual([]);
        }
      }),
      runs,
    );
  });

  test("the generated histories cover the relevant record kinds", async () => {
    const seen = new Map<string, number>();
    for (const steps of await fc.sample(history, { numRuns: 100, seed: 1 })) {
      for (const record of steps.flatMap((step) => step.records)) {
        const key = record.kind === "partitionChanged" && record.leader < 0 ? "dead" : record.kind;
        seen.set(key, (seen.get(key) ?? 0) + 1);
      }
    }
    const kinds = ["partitionChanged", "dead", "topicRemoved", "brokerUnregistered", "configSet"];
    expect(kinds.filter((kind) => (seen.get(kind) ?? 0) < 20)).toEqual([]);
  });
});

function assignedIds(record: MetadataRecord): readonly string[] {
  switch (record.kind) {
    case "topic":
      return [`topic ${record.topicId}`];
    case "brokerRegistered":
      return [`broker epoch ${record.brokerEpoch}`];
    case "producerIdsGiven":
      return [`producer ids below ${record.nextProducerId}`];
    default:
      return [];
  }
}
