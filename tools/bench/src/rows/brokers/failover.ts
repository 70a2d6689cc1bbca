import { setTimeout as sleep } from "node:timers/promises";
import { ExactConnection } from "@sordini/client/internal";
import { apis } from "@sordini/wire";
import { memoryMbOf } from "../../measuring/processes.ts";
import type { Figures, Row } from "../../measuring/row.ts";
import { alternate } from "../../measuring/turns.ts";
import { isVersion, type Node, startCluster, type System } from "../../systems/clusters.ts";
import {
  type Condition,
  createTopic,
  untilPartitions,
  untilWritable,
} from "../../systems/topics.ts";
import { timed } from "../../systems/timing.ts";

const samplesMax = 3;
const idleMs = 4000;
const duration = { unit: "s", better: "lower" } as const;

/** Each sample gets a new cluster, because a load would have grown the heap. */
export const failoverRow: Row = {
  name: "failover",
  title: "A new cluster",
  groups: ["brokers"],
  metrics: {
    crashS: { ...duration, label: "failover after a crash" },
    freezeS: { ...duration, label: "failover after a freeze" },
    startS: { ...duration, label: "start" },
    idleMb: { label: "idle memory", unit: "MB", better: "lower" },
  },
  seconds: ({ systems, settings }) =>
    Math.min(samplesMax, settings.samples) *
    systems.reduce((total, system) => total + (isVersion(system) ? 14 : 45), 0),
  async measure({ systems, settings }) {
    // The first start on a machine fills the compile cache, which later starts do not pay for.
    for (const version of systems.filter(isVersion)) {
      await using cluster = await startCluster(version);
      await createTopic(cluster, { partitions: 3, replicas: 3 });
    }
    const contenders = systems.map((each) => ({ side: each.side, turn: () => measure(each) }));
    return alternate(contenders, Math.min(samplesMax, settings.samples));
  },
};

/**
 * Measures a new cluster with three partitions, of which each node leads one:
 *
 * - `startS` lasts from spawning the nodes until every partition has acknowledged a record.
 * - `idleMb` is the resident memory of the largest node after an idle time.
 * - `freezeS` lasts from SIGSTOP of a node, which is not the active controller, until every
 *   partition has acknowledged a record again. `crashS` is the same for SIGKILL.
 */
async function measure(system: System): Promise<Figures> {
  await using cluster = await startCluster(system);
  const { nodes } = cluster;
  const topic = await createTopic(cluster, { partitions: nodes.length, replicas: nodes.length });
  const startS = (performance.now() - cluster.spawnedMs) / 1000;
  await sleep(idleMs);
  const idleMb = Math.max(...nodes.map((node) => memoryMbOf(node.pid(), "VmRSS")));

  const fail = async (signal: NodeJS.Signals, candidates: readonly Node[]) => {
    const isInSync: Condition = ({ isrNodes }) => isrNodes.length === nodes.length;
    for (const node of nodes) {
      await untilPartitions({ node, topic }, "all replicas are in sync", isInSync);
    }
    const controllerId = await activeControllerOf(nodes[0]);
    const victim = candidates.find(({ nodeId }) => nodeId !== controllerId) as Node;
    const survivors = nodes.filter((node) => node !== victim);
    const seconds = await timed(() => {
      process.kill(victim.pid(), signal);
      return untilWritable({ nodes: survivors }, topic);
    });
    return { victim, survivors, seconds };
  };
  const freeze = await fail("SIGSTOP", nodes);
  process.kill(freeze.victim.pid(), "SIGCONT");
  // The node that was frozen leads no partition now, so another one crashes.
  const crash = await fail("SIGKILL", freeze.survivors);
  return { startS, idleMb, freezeS: freeze.seconds, crashS: crash.seconds };
}

/** Kafka's Metadata response names a random broker as the controller, so this asks the quorum. */
async function activeControllerOf({ address }: Node): Promise<number> {
  using connection = new ExactConnection(address);
  const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
  const response = await connection.request(apis.describeQuorum, 1, { topics });
  const leaderId = response.topics[0]?.partitions[0]?.leaderId ?? -1;
  if (leaderId < 0) throw new Error("The idle cluster has no active controller");
  return leaderId;
}
