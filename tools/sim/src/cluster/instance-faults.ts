/**
 * The faults that can hit an instance of the Streams app (`workload/streams/host.ts`). A fault that
 * is listed twice occurs twice as often.
 */
export const instanceFaults = [
  "kill",
  "power loss",
  "lost disk",
  "close",
  "close",
  "pause",
  "pause",
  "isolate",
  "cut",
  "reset",
] as const;

export type InstanceFault = (typeof instanceFaults)[number];
