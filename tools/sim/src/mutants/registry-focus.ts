import type { Focus } from "../run/focus.ts";

/** Three clients change the schema registry at once, in a small cluster with little other load. */
export const registryFocus = {
  shape: {
    controllers: 1,
    combined: false,
    spareControllers: 0,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    partitions: 1,
    registryWriters: 3,
    hasForeignRegistry: false,
  },
  faults: ["reset"],
  intervalMs: 1_000,
} satisfies Focus;
