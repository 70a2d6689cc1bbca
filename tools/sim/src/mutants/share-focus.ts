import type { Focus } from "../run/focus.ts";

/** The leaders of a share group's partitions keep changing, in a cluster with little other load. */
export const shareFocus = {
  shape: {
    controllers: 1,
    combined: false,
    spareControllers: 0,
    minInsync: 1,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    partitions: 1,
    retention: { retentionMs: -1, retentionBytes: -1 },
    shareMembers: 3,
    usesQueueWorkers: false,
  },
  faults: ["kill", "clean restart", "slow links"],
  intervalMs: 500,
} satisfies Focus;
