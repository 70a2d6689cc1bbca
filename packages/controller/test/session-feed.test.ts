import { decodeRecords, emptyImage, type Image, replay } from "@sordini/metadata";
import { expect, test } from "vitest";
import { EntryLog } from "../src/raft-node/entry-log.ts";
import { snapshotParts } from "../src/limits.ts";
import { SessionFeed } from "../src/sessions/session-feed.ts";
import { SharedSnapshot, type SnapshotPart } from "../src/sessions/shared-snapshot.ts";

function imageOf(settings: { readonly count: number; readonly valueLength: number }): Image {
  const value = "x".repeat(settings.valueLength);
  let image = emptyImage;
  for (let topic = 0; topic < settings.count; topic++) {
    const resource = { type: "topic", name: `t${topic}` } as const;
    const key = "leader.replication.throttled.replicas";
    image = replay(image, { kind: "configSet", v: 1, resource, key, value });
  }
  return image;
}

/** Returns the snapshot parts that a new broker receives, grouped by event-loop tick. */
function partsByTick(image: Image): readonly (readonly SnapshotPart[])[] {
  const ticks: (() => void)[] = [];
  let sent: SnapshotPart[] = [];
  const feed = new SessionFeed({
    sink: { snapshot: (part) => sent.push(part) > 0, entries: () => true },
    next: 0,
    committed: () => ({ log: new EntryLog(10, []), applied: 10, image }),
    snapshot: () => new SharedSnapshot(image, 11),
    soon: (callback) => void ticks.push(callback),
  });
  feed.pump();
  const partsByTick = [sent];
  for (let next = ticks.shift(); next !== undefined; next = ticks.shift()) {
    sent = [];
    next();
    feed.pump(); // This simulates a commit in the same tick.
    partsByTick.push(sent);
  }
  return partsByTick;
}

function checkWhole(parts: readonly SnapshotPart[], image: Image): void {
  expect(parts.map(({ more }) => more)).toEqual(parts.map((part) => part !== parts.at(-1)));
  const whole = parts.flatMap(({ records }) => decodeRecords(records)).reduce(replay, emptyImage);
  expect([...whole.configs.keys()].sort()).toEqual([...image.configs.keys()].sort());
}

test("large records produce more parts rather than larger ones (B23)", () => {
  const image = imageOf({ count: 500, valueLength: 32_000 });
  const parts = partsByTick(image).flat();
  expect(parts.length).toBeGreaterThan(3);
  for (const { records } of parts) {
    expect(records.length).toBeLessThan(snapshotParts.bytesMax);
  }
  checkWhole(parts, image);
});

test("a large image is sent with one part per event-loop tick", () => {
  const image = imageOf({ count: 10_000, valueLength: 1 });
  const ticks = partsByTick(image);
  for (const parts of ticks) expect(parts.length).toBeLessThanOrEqual(1);
  for (const { records } of ticks.flat()) {
    expect(decodeRecords(records).length).toBeLessThanOrEqual(snapshotParts.recordsMax);
  }
  checkWhole(ticks.flat(), image);
});
