import { type Millis, shuffled } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { blockTowardsOne } from "./network-faults.ts";

/**
 * Kills a process (F1). Its connections are reset, so the other nodes notice immediately. Sometimes
 * one node misses the reset, and still considers the old process alive when the new one starts
 * (B33).
 */
const kill: Fault = {
  name: "kill",
  weight: 4,
  inject(nemesis, chance) {
    const target = pickTarget(nemesis, chance);
    if (target === null) return null;
    const downMs = nemesis.pickDownMs(chance);
    const unaware = chance.isHit(0.3) ? blockTowardsOne(nemesis, chance, target.nodeId) : null;
    nemesis.cluster.kill(target);
    nemesis.startLater(target, downMs);
    const note = unaware === null ? "" : `, unnoticed by n${unaware}`;
    return `n${target.nodeId} for ${downMs} ms${note}`;
  },
};

/** Cuts a machine's power (F14). Unsynced data may be lost, and no connection is reset. */
const powerLoss: Fault = {
  name: "power loss",
  weight: 4,
  inject(nemesis, chance) {
    const target = pickTarget(nemesis, chance);
    if (target === null || nemesis.cluster.shape.durability !== "fsync") return null;
    losePower(nemesis, target, chance);
    return `n${target.nodeId}`;
  },
};

/** Cuts the power of all machines at the same time. */
const blackout: Fault = {
  name: "blackout",
  weight: 1,
  inject(nemesis, chance) {
    if (nemesis.cluster.shape.durability !== "fsync") return null;
    const running = nemesis.cluster.nodes();
    loseAllPower(nemesis, chance);
    return `${running.length} nodes`;
  },
};

/** Kills every process. */
const killAll: Fault = {
  name: "kill all",
  weight: 1,
  inject(nemesis, chance) {
    const running = nemesis.cluster.nodes();
    for (const node of running) {
      nemesis.cluster.kill(node);
      nemesis.startLater(node, nemesis.pickDownMs(chance));
    }
    return `${running.length} nodes`;
  },
};

/** Crashes one node repeatedly, including during its recovery (F4). */
const storm: Fault = {
  name: "restart storm",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickTarget(nemesis, chance);
    if (target === null) return null;
    const times = chance.between(2, 5);
    let atMs = 0;
    for (let i = 0; i < times; i++) {
      nemesis.later(atMs, `storm over n${target.nodeId}`, () => {
        if (target.isRunning) losePowerOrKill(nemesis, target, chance);
        nemesis.startLater(target, 1);
      });
      atMs += chance.within(1, 60);
    }
    return `n${target.nodeId}, ${times} times`;
  },
};

/** Pauses one process or a majority, as SIGSTOP does (F2). */
const pause: Fault = {
  name: "pause",
  weight: 3,
  inject(nemesis, chance) {
    const { awake } = nemesis;
    if (awake.length === 0) return null;
    const count = chance.isHit(0.2) ? Math.ceil(awake.length / 2) : 1;
    const paused = awake.slice(0, count);
    if (count === 1) paused[0] = chance.pick(awake);
    const forMs = chance.pick([10, 100, 400, 2_000]);
    for (const { process } of paused) {
      process?.pause();
      nemesis.later(forMs, "resumes", () => process?.resume());
    }
    return `${names(paused)} for ${forMs} ms`;
  },
};

/** Shuts a node down cleanly and starts it again (F3). */
const restart: Fault = {
  name: "clean restart",
  weight: 2,
  inject(nemesis, chance) {
    const target = pickTarget(nemesis, chance);
    if (target === null || target.process?.isPaused === true) return null;
    const downMs = nemesis.pickDownMs(chance);
    restartCleanly(nemesis, target, downMs);
    return `n${target.nodeId} for ${downMs} ms`;
  },
};

/** Restarts all brokers in turn, without waiting for them to catch up (F3). */
const rolling: Fault = {
  name: "rolling restart",
  weight: 2,
  inject(nemesis, chance) {
    const brokerIds = shuffled(chance.rng, nemesis.cluster.brokerIds);
    const pauseMs = chance.pick([20, 100, 300]);
    for (const [i, id] of brokerIds.entries()) {
      nemesis.later(i * pauseMs, `n${id} is upgraded`, () => {
        const target = nemesis.awake.find(({ nodeId }) => nodeId === id);
        if (target !== undefined) restartCleanly(nemesis, target, 5);
      });
    }
    return `${brokerIds.join(" ")}, one every ${pauseMs} ms`;
  },
};

/** Shuts the node down, and starts it `downMs` after its process has ended. */
export function restartCleanly(nemesis: Nemesis, target: SimNode, downMs: Millis): void {
  target.stop(() => {
    nemesis.cluster.ended(target);
    nemesis.startLater(target, downMs);
  });
}

function losePowerOrKill(nemesis: Nemesis, target: SimNode, chance: Chance): void {
  const { cluster } = nemesis;
  if (cluster.shape.durability === "fsync" && chance.isHit(0.5)) {
    target.losePower("reset");
    cluster.ended(target);
  } else cluster.kill(target);
}

/** Cuts a machine's power and schedules its restart. */
export function losePower(nemesis: Nemesis, target: SimNode, chance: Chance): void {
  target.losePower("silent");
  nemesis.cluster.ended(target);
  nemesis.startLater(target, nemesis.pickDownMs(chance));
}

/** Cuts the power of the running machines among `nodes`, and schedules their restarts. */
export function loseAllPower(
  nemesis: Nemesis,
  chance: Chance,
  nodes = nemesis.cluster.nodes(),
): void {
  for (const node of nodes) if (node.isRunning) losePower(nemesis, node, chance);
}

/** Picks a running node, with a bias towards the active controller. */
function pickTarget({ cluster }: Nemesis, chance: Chance): SimNode | null {
  const running = cluster.nodes();
  if (running.length === 0) return null;
  const { active } = cluster;
  if (active !== undefined && chance.isHit(0.25)) return active;
  return chance.pick(running);
}

function names(nodes: readonly SimNode[]): string {
  return nodes.map(({ nodeId }) => `n${nodeId}`).join(" ");
}

export const processFaults: readonly Fault[] = [
  kill,
  powerLoss,
  blackout,
  killAll,
  storm,
  pause,
  restart,
  rolling,
];
