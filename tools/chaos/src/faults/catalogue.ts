import { damage } from "./damage.ts";
import { hungDisk, slowDisk, wrongClock } from "./degraded-node.ts";
import type { FaultKind } from "./fault.ts";
import { fullDisk } from "./full-disk.ts";
import { kill } from "./kill.ts";
import { killAll } from "./kill-all.ts";
import { latency } from "./latency.ts";
import { lostDisks } from "./lost-disk.ts";
import { oneWay, partition } from "./partition.ts";
import { pause } from "./pause.ts";
import { pauseMajority } from "./pause-majority.ts";
import { powerLoss } from "./power-loss.ts";
import { reset } from "./reset.ts";
import { restartStorm } from "./restart-storm.ts";
import { rollingRestart } from "./rolling-restart.ts";
import { slow } from "./slow.ts";

/** Every fault of the cluster, in the order in which --help lists them. */
export const faultKinds: readonly FaultKind[] = [
  kill,
  killAll,
  pause,
  pauseMajority,
  restartStorm,
  rollingRestart,
  partition,
  oneWay,
  latency,
  slow,
  reset,
  fullDisk,
  damage,
  powerLoss,
  ...lostDisks,
  hungDisk,
  slowDisk,
  wrongClock,
];

/** Returns the fault with this name. Throws if there is none; option parsing rules that out. */
export function faultKind(name: string, own: readonly FaultKind[] = []): FaultKind {
  const found = [...faultKinds, ...own].find((kind) => kind.name === name);
  if (found === undefined) throw new Error(`Unknown fault "${name}"`);
  return found;
}
