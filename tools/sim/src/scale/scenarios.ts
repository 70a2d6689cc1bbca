import { assert, type Millis, type NodeId } from "@sordini/base";
import {
  configsOf,
  decodeRecords,
  type Image,
  leadershipsOf,
  replicasOn,
  topicByName,
} from "@sordini/metadata";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimNode } from "../cluster/sim-node.ts";
import { withoutRealWorld } from "../world/forbidden.ts";
import { type ClusterSize, LargeCluster } from "./large-cluster.ts";
import { addWork, noWork, type Work, WorkMeter } from "./work-meter.ts";

/** The work that one scenario caused, including the heartbeats during its `windowMs`. */
export interface Measurement {
  readonly scenario: ScenarioName;
  /** The metadata records that were committed. This is the size of the change. */
  readonly records: number;
  /** The work of the controller that is active at the end. */
  readonly controller: Work;
  /** The total work of the brokers, except the one that is killed and restarted. */
  readonly brokers: Work;
  /** The work of the broker that is killed and restarted. */
  readonly victim: Work;
}

export type ScenarioName = keyof typeof scenarios;

interface Scenario {
  run(large: LargeCluster): void | Promise<void>;
  /** Checks that the scenario has had its effect, so that all of its work has been counted. */
  isDone(image: Image): boolean;
}

/** Each scenario runs this long, which includes the periodic election of preferred leaders. */
export const windowMs: Millis = 10_000;
const victimId: NodeId = 1;
const topic = { type: "topic", name: "new" } as const;

/** The scenarios run in this order on one cluster. */
const scenarios = {
  idle: { run: () => undefined, isDone: () => true },
  "create a topic": {
    run: (large) => large.createTopic(topic.name, 10),
    isDone: (image) => topicByName(image, topic.name) !== undefined,
  },
  "change its config": {
    run: (large) => {
      const changes = [{ resource: topic, key: "retention.ms", value: "60000" }];
      return large.submit({ kind: "alterConfigs", changes, validateOnly: false });
    },
    isDone: (image) => configsOf(image, topic).size === 1,
  },
  "delete it": {
    run: (large) => large.submit({ kind: "deleteTopics", names: [topic.name], topicIds: [] }),
    isDone: (image) => topicByName(image, topic.name) === undefined,
  },
  "broker failure": {
    run: ({ cluster }) => cluster.kill(cluster.node(victimId)),
    isDone: (image) => replicasOn(image, victimId).every(({ isr }) => !isr.includes(victimId)),
  },
  "broker return": {
    run: ({ cluster }) => cluster.node(victimId).start(),
    isDone: (image) =>
      leadershipsOf(image, victimId).length > 0 &&
      replicasOn(image, victimId).every(
        ({ isr, leader, replicas }) => isr.includes(victimId) && leader === replicas[0],
      ),
  },
  "controller failover": {
    run: ({ cluster }) => cluster.kill(activeNodeOf(cluster)),
    isDone: (image) => image.brokers.values().every(({ fenced }) => !fenced),
  },
} satisfies Record<string, Scenario>;

/** Builds a cluster of this size and measures each scenario. Rejects if one does not complete. */
export async function measureScenarios(size: ClusterSize): Promise<readonly Measurement[]> {
  const meter = new WorkMeter();
  try {
    return await withoutRealWorld(async () => {
      const large = await LargeCluster.start(size, meter);
      await large.pass(windowMs);
      const measurements: Measurement[] = [];
      for (const name of Object.keys(scenarios) as ScenarioName[]) {
        measurements.push(await measure(name, large, meter));
      }
      return measurements;
    });
  } finally {
    meter.close();
  }
}

async function measure(
  name: ScenarioName,
  large: LargeCluster,
  meter: WorkMeter,
): Promise<Measurement> {
  const { cluster } = large;
  const scenario: Scenario = scenarios[name];
  const { appliedTo, nowMs: startMs } = cluster;
  meter.take();
  await scenario.run(large);
  await large.pass(startMs + windowMs - cluster.nowMs);
  const byNode = meter.take();
  const workOf = (nodeId: NodeId) => byNode.get(nodeId) ?? noWork();
  assert(scenario.isDone(cluster.image), `"${name}" did not complete within ${windowMs} ms`);
  const others = cluster.brokerIds.filter((brokerId) => brokerId !== victimId);
  return {
    scenario: name,
    records: countRecords(cluster, appliedTo + 1),
    controller: workOf(activeNodeOf(cluster).nodeId),
    brokers: others.map(workOf).reduce(addWork, noWork()),
    victim: workOf(victimId),
  };
}

/** Counts the committed records from this offset on. */
function countRecords(cluster: SimCluster, from: number): number {
  const entries = activeNodeOf(cluster).controller?.raft.entries;
  let count = 0;
  for (const { body } of entries?.range({ from, to: cluster.appliedTo }) ?? []) {
    if (body.kind === "records") count += decodeRecords(body.payload).length;
  }
  return count;
}

function activeNodeOf({ active }: SimCluster): SimNode {
  assert(active !== undefined, "no controller is active");
  return active;
}
