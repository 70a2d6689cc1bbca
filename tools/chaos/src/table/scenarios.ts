import { setTimeout as sleep } from "node:timers/promises";
import { type DiskLoss, diskLosses, prepareLoss } from "../disks/disk-loss.ts";
import type { Machine } from "../disks/machine.ts";
import type { SystemFault, SystemFaults } from "../disks/system-faults.ts";
import { FaultMissed } from "../faults/fault.ts";
import type { Network } from "../network/network.ts";
import type { Probe } from "./probe.ts";

/** The three nodes by their roles before the fault. The active controller is also a follower. */
export interface ScenarioContext {
  readonly leader: Machine;
  readonly follower: Machine;
  readonly controller: Machine;
  readonly probe: Probe;
  readonly system: SystemFaults;
  readonly network: Network;
}

/** One row of the table. */
export interface Scenario {
  readonly name: string;
  readonly title: string;
  readonly usesProxies?: boolean;
  /** Injects the fault and ends it. Resolves to evidence that it took effect. */
  run(context: ScenarioContext): Promise<string>;
}

/** Kafka needs up to 1.5 times `replica.lag.time.max.ms`, or 45 s, to shrink an ISR. */
const faultSeconds = 50;
const clockSeconds = 10;
/** How long a node stays down. It exceeds the session timeouts of both products. */
const downMs = 15_000;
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
    async run({ network, leader, follower }) {
      const link = network.link({ from: leader.nodeId, to: follower.nodeId });
      link.set({ isBlocked: true });
      await sleep(faultSeconds * 1000);
      link.set({});
      if (link.traffic.heldBytes === 0) throw new FaultMissed("No traffic was blocked");
      return `${link.traffic.heldBytes} bytes were blocked`;
    },
  },
  {
    name: "wrong-clock",
    title: `The leader's clock is 30 days ahead for ${clockSeconds} s`,
    run: systemFault("leader", { clockOffsetSeconds: monthSeconds }, clockSeconds),
  },
];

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
async function crashAll({ leader, follower, controller }: ScenarioContext): Promise<void> {
  await Promise.all([leader, follower, controller].map((node) => node.kill()));
  await Promise.all([follower.start(), controller.start()]);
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
