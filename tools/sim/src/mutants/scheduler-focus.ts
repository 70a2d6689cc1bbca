import type { Focus } from "../run/focus.ts";

/** Two clients schedule records, in a small cluster with little other load. */
export const schedulerFocus = {
  shape: {
    controllers: 1,
    combined: false,
    spareControllers: 0,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    partitions: 1,
    scheduleWriters: 2,
  },
  faults: ["kill", "coordinator deposed"],
  intervalMs: 500,
} satisfies Focus;
