import type { Focus } from "../run/focus.ts";

/** A cluster in which the checks of the control plane apply (I76). */
export const overloadFocus: Focus = {
  shape: {
    controllers: 3,
    spareControllers: 0,
    producers: 1,
    readers: 1,
    thinkMs: 300,
    partitions: 1,
    raftLoss: 0,
    controller: { heartbeatIntervalMs: 500, sessionTimeoutMs: 3_000 },
  },
  faults: ["all disks slow", "starvation"],
  intervalMs: 1_500,
};
