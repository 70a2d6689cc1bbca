import type { Focus } from "../../src/run/focus.ts";

/** Three instances of a Streams app come and go, in a small cluster with little other load. */
export const streamsFocus = {
  shape: {
    controllers: 1,
    combined: false,
    spareControllers: 0,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    partitions: 1,
    streamsHosts: 3,
    deploysStreams: false,
    delayedCallFraction: 0.15,
  },
  faults: ["reset", "slow links", "late messages"],
  intervalMs: 500,
} satisfies Focus;

/** The instances also run different versions of the app. */
export const deploymentsFocus = {
  ...streamsFocus,
  shape: { ...streamsFocus.shape, brokers: 1, deploysStreams: true },
} satisfies Focus;
