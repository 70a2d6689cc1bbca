import type { Focus } from "../run/focus.ts";

/** The object store has faults and the leaders change, in a cluster with little other load. */
export const storeFocus = {
  shape: {
    controllers: 1,
    combined: false,
    spareControllers: 0,
    minInsync: 1,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    partitions: 1,
    cleanerBackoffMs: 20,
    hasStore: true,
  },
  faults: ["kill", "clean restart", "pause", "isolate"],
  intervalMs: 800,
} satisfies Focus;
