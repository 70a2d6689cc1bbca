import { Client } from "@sordini/client";
import type { NodeProcess } from "@sordini/testing";
import { untilWithRetries } from "@sordini/toolkit/until";
import { type DiskLoss, diskLosses, prepareLoss } from "../disks/disk-loss.ts";
import { type FaultContext, type FaultKind, startNode } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

interface LostDiskOptions extends Pick<FaultKind, "name" | "description"> {
  readonly losses: readonly DiskLoss[];
  /** All nodes fail. They also lose their unsynced data if the run has loop disks. */
  readonly failsPower?: boolean;
  /** Runs after the other nodes have restarted. Without it, all nodes start together. */
  readonly whileOff?: (context: FaultContext, victim: NodeProcess) => Promise<void>;
}

const maxMs = 30_000;

/** The faults in which one node's disk loses data that it had synced. */
export const lostDisks: readonly FaultKind[] = [
  lostDisk({
    name: "empty-disk",
    description: "kill a node and empty its disk",
    losses: ["emptied"],
  }),
  lostDisk({
    name: "stale-disk",
    description: "kill a node and roll its disk back by 3 s",
    losses: ["rolled back"],
  }),
  lostDisk({
    name: "blackout",
    description: "kill all nodes, and empty, roll back or corrupt one disk",
    losses: diskLosses,
    failsPower: true,
  }),
  lostDisk({
    name: "stays-off",
    description: "a blackout after which two nodes must serve without the third",
    losses: diskLosses,
    failsPower: true,
    whileOff: untilServedWithout,
  }),
  lostDisk({
    name: "unregister",
    description: "a blackout after which one node is unregistered and returns empty",
    losses: ["emptied"],
    failsPower: true,
    whileOff: unregister,
  }),
];

function lostDisk({
  name,
  description,
  losses,
  failsPower = false,
  whileOff,
}: LostDiskOptions): FaultKind {
  return {
    name,
    description,
    scope: "exclusive",
    holdMs: { min: 200, max: 3000 },
    needs: failsPower ? ["fsync"] : [],
    prepare(context, chance) {
      const { cluster, disks, partitions, view } = context;
      const { nodeId, chosenAs } = pickVictim(context, chance);
      const victim = cluster.node(nodeId);
      const killed = failsPower ? cluster.nodes : [victim];
      const nodeIds = killed.map((node) => node.nodeId);
      const loss = chance.pick(losses);
      let apply: () => Promise<string>;
      let evidence = "";
      return {
        text: `${name}: the disk of node ${nodeId} (${chosenAs}) is ${loss}`,
        nodeIds,
        affected: affectedBy(nodeIds, partitions),
        async setUp() {
          await view.untilAllVote({ count: cluster.nodes.length, maxMs });
          apply = await prepareLoss(victim, loss);
        },
        async inject() {
          const unpowered = failsPower ? [...disks.values()] : [];
          await Promise.all(unpowered.map((disk) => disk.mark()));
          await Promise.all(killed.map((node) => node.kill()));
          await Promise.all(unpowered.map((disk) => disk.losePower()));
          evidence = await apply();
        },
        async heal() {
          if (whileOff !== undefined) {
            await Promise.all(killed.filter((node) => node !== victim).map(startNode));
            await whileOff(context, victim);
          }
          await Promise.all(killed.filter((node) => !node.isRunning).map(startNode));
          await view.untilAllVote({ count: cluster.nodes.length, maxMs });
          return evidence;
        },
      };
    },
  };
}

async function untilServedWithout({ view }: FaultContext, { nodeId }: NodeProcess): Promise<void> {
  await untilWithRetries(
    { what: `every partition is served without node ${nodeId}`, maxMs },
    async () => {
      const partitions = await view.partitions();
      return partitions.every(
        ({ leader, isr }) => leader !== null && isr.length >= 2 && !isr.includes(nodeId),
      );
    },
  );
}

async function unregister({ cluster }: FaultContext, { nodeId }: NodeProcess): Promise<void> {
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  await untilWithRetries({ what: `broker ${nodeId} is fenced`, maxMs }, async () => {
    const { brokers } = await admin.describeCluster();
    return brokers.some((broker) => broker.nodeId === nodeId && broker.fenced);
  });
  await admin.unregisterBroker(nodeId);
}
