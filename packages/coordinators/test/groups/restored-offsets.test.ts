import { replayAll } from "@sordini/metadata";
import { restorePendingKey } from "@sordini/model";
import { describe, expect, test } from "vitest";
import { newWorld, play } from "./play.ts";
import type { World } from "./world.ts";

function restoreOffset({ coordinator }: World, topic: string, onlyIfSubscribed = false) {
  const resource = { type: "topic", name: topic } as const;
  coordinator.cluster = replayAll(coordinator.cluster, [
    { kind: "configSet", v: 1, resource, key: restorePendingKey, value: "true" },
  ]);
  const sender = { groupId: "g", memberId: "", instanceId: null, generation: -1, isImport: true };
  const offsets = [{ topic, partition: 0, offset: 3, leaderEpoch: -1, metadata: "" }];
  const command = { kind: "commitOffsets", ...sender, retentionMs: -1, offsets } as const;
  return coordinator.submit({ ...command, onlyIfSubscribed }).plan;
}

const stored = { offsets: [{ failure: null }] };
const classic = ["join g anna old", "sync g anna"];

describe.each([
  { group: "classic", setup: classic, heartbeat: "beat g anna" },
  { group: "rebalancing", setup: [...classic, "join g bob old"], heartbeat: "beat g anna" },
  { group: "consumer", setup: ["enter g anna", "report g anna"], heartbeat: "report g anna" },
  { group: "mixed", setup: [...classic, "enter g bob"], heartbeat: "beat g anna" },
])("a member of a $group group", ({ setup, heartbeat }) => {
  function heartbeatAfterRestoreOf(topic: string): string {
    const world = newWorld();
    play(world, ...setup);
    expect(restoreOffset(world, topic).reply).toMatchObject(stored);
    world.coordinator.failOver();
    return play(world, heartbeat);
  }

  test("must rejoin after the restore of its topic, even at a new coordinator", () => {
    expect(heartbeatAfterRestoreOf("flights")).toContain("UNKNOWN_MEMBER_ID");
  });

  test("is rewound only in a topic to which it subscribes", () => {
    const world = newWorld();
    play(world, ...setup);
    expect(restoreOffset(world, "trains", true).records).toEqual([]);
    expect(restoreOffset(world, "flights", true).reply).toMatchObject(stored);
  });

  test("is not disturbed by the restore of another topic", () => {
    expect(heartbeatAfterRestoreOf("trains")).not.toContain("UNKNOWN_MEMBER_ID");
  });
});
