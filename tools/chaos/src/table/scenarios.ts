import { setTimeout as sleep } from "node:timers/promises";
import { type DiskLoss, diskLosses, prepareLoss } from "../disks/disk-loss.ts";
import { type Machine, pidOf } from "../disks/machine.ts";
import type { SystemFault, SystemFaults } from "../disks/system-faults.ts";
import { FaultMissed } from "../faults/fault.ts";
import type { Direction, Network } from "../network/network.ts";
import type { Probe } from "./probe.ts";

/** The three nodes by their roles before the fault. */
export interface ScenarioContext {
  readonly leader: Machine;
  readonly follower: Machine;
  /** The other follower. It is the active controller, unless the scenario asks otherwise. */
  readonly third: Machine;
  readonly probe: Probe;
  readonly system: SystemFaults;
  readonly network: Network;
}

/** One row of the table. */
export interface Scenario {
  readonly name: string;
  readonly title: string;
  readonly usesProxies?: boolean;
  readonly isLeaderController?: boolean;
  /** Injects the fault and ends it. Resolves to evidence that it took effect. */
  run(context: ScenarioContext): Promise<string>;
}

/** Kafka needs up to 1.5 times `replica.lag.time.max.ms`, or 45 s, to shrink an ISR. */
const faultSeconds = 50;
const clockSeconds = 10;
/** How long a node stays down. It exceeds the session timeouts of both products. */
const downMs = 15_000;
const silentSeconds = 20;
const monthSeconds = 30 * 86_400;

export const scenarios: readonly Scenario[] = [
  ...diskLosses.map(lostDisk),
  ...diskLosses.map((loss) => lostDiskInCrash(loss, { unregisters: false })),
  lostDiskInCrash("emptied", { unregisters: true }),
  {
    name: "crash-stays-off",
    title: "All nodes crash, and the leader stays off",
    async run(context) {
      await crashAll(context);
      return `node ${context.leader.nodeId} is down`;
    },
  },
  { name: "frozen", title: `The leader freezes for ${silentSeconds} s`, run: freezeLeader },
  {
    name: "frozen-controller",
    title: `The leader is also the active controller, and freezes for ${silentSeconds} s`,
    isLeaderController: true,
    run: freezeLeader,
  },
  {
    name: "cut-off",
    title: `The leader is cut off from the other nodes for ${silentSeconds} s`,
    usesProxies: true,
    async run({ network, leader, follower, third }) {
      const directions = [follower, third].flatMap(({ nodeId }) => [
        { from: leader.nodeId, to: nodeId },
        { from: nodeId, to: leader.nodeId },
      ]);
      return block(network, directions, silentSeconds);
    },
  },
  {
    name: "hung-disk",
    title: `The leader's disk hangs for ${faultSeconds} s`,
    run: systemFault("leader", { isHung: true }, faultSeconds),
  },
  {
    name: "slow-disk",
    title: `A follower's syncs take 2 s, for ${faultSeconds} s`,
    run: systemFault("follower", { syncDelayMs: 2000 }, faultSeconds),
  },
  {
    name: "one-way-cut",
    title: `Nothing from the leader reaches one follower for ${faultSeconds} s`,
    usesProxies: true,
    run: ({ network, leader, follower }) =>
      block(network, [{ from: leader.nodeId, to: follower.nodeId }], faultSeconds),
  },
  {
    name: "wrong-clock",
    title: `The leader's clock is 30 days ahead for ${clockSeconds} s`,
    run: systemFault("leader", { clockOffsetSeconds: monthSeconds }, clockSeconds),
  },
];

async function freezeLeader({ leader }: ScenarioContext): Promise<string> {
  process.kill(pidOf(leader), "SIGSTOP");
  await sleep(silentSeconds * 1000);
  process.kill(pidOf(leader), "SIGCONT");
  return `node ${leader.nodeId} was stopped`;
}

async function block(network: Network, directions: readonly Direction[], seconds: number) {
  const unblock = network.impose(directions, { isBlocked: true });
  await sleep(seconds * 1000);
  unblock();
  const { heldBytes } = network.trafficOf(directions);
  if (heldBytes === 0) throw new FaultMissed("No traffic was blocked");
  return `${heldBytes} bytes were blocked`;
}

function lostDisk(loss: DiskLoss): Scenario {
  return {
    name: loss.replace(" ", "-"),
    title: `The leader crashes, and its disk is ${loss}`,
    async run({ leader }) {
      const apply = await prepareLoss(leader, loss);
      await leader.kill();
      const evidence = await apply();
      await sleep(downMs);
      await leader.start();
      return evidence;
    },
  };
}

function lostDiskInCrash(loss: DiskLoss, { unregisters }: { unregisters: boolean }): Scenario {
  const whose = unregisters ? "the leader is unregistered and its" : "the leader's";
  return {
    name: `crash-${unregisters ? "unregistered" : loss.replace(" ", "-")}`,
    title: `All nodes crash, and ${whose} disk is ${loss}`,
    async run(context) {
      const { leader, follower, probe } = context;
      const apply = await prepareLoss(leader, loss);
      await crashAll(context);
      const evidence = await apply();
      if (unregisters) await probe.unregister({ brokerId: leader.nodeId, via: follower.nodeId });
      await leader.start();
      return evidence;
    },
  };
}

/** Kills all nodes, restarts the two followers, and lets them run without the leader. */
async function crashAll({ leader, follower, third }: ScenarioContext): Promise<void> {
  await Promise.all([leader, follower, third].map((node) => node.kill()));
  await Promise.all([follower.start(), third.start()]);
  await sleep(downMs);
}

function systemFault(
  role: "leader" | "follower",
  fault: SystemFault,
  seconds: number,
): Scenario["run"] {
  return async ({ [role]: node, system }) => {
    system.begin(node, fault);
    await sleep(seconds * 1000);
    system.end(node);
    const count = system.affectedCalls(node);
    if (count === 0) throw new FaultMissed(`No system call of node ${node.nodeId} was affected`);
    return `${count} system calls were affected`;
  };
}
