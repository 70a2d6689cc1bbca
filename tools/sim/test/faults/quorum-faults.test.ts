import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { Nemesis } from "../../src/faults/nemesis.ts";
import { quorumFaults } from "../../src/faults/quorum-faults.ts";
import { Topics } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

async function injected(name: string): Promise<{ small: SmallCluster; nemesis: Nemesis }> {
  const small = await SmallCluster.started();
  const nemesis = new Nemesis(small.cluster, new Topics(small.cluster));
  const fault = quorumFaults.find((each) => each.name === name);
  expect(fault?.inject(nemesis, new Chance(1))).toContain(`n${small.cluster.active?.nodeId}`);
  return { small, nemesis };
}

test("successive Raft leaders crash until the faults end", async () => {
  const { small, nemesis } = await injected("Raft leader crashes");
  const { cluster } = small;
  const starts = () =>
    cluster.controllerIds.reduce((sum, id) => sum + cluster.node(id).incarnation, 0);
  const before = starts();
  await small.until(() => starts() >= before + 4);
  nemesis.end();
  await small.until(() => cluster.active !== undefined && cluster.nodes().length === 6);
  const atEnd = starts();
  await small.pass(5_000);
  expect(starts()).toBe(atEnd);
  expect(cluster.active).toBeDefined();
});

test("an isolated controller resigns, and later follows the new leader", async () => {
  const { small } = await injected("controller cut off");
  const { cluster } = small;
  const { active: old } = cluster;
  await small.until(() => cluster.active !== undefined && cluster.active !== old);
  await small.until(() => old?.controller?.raft.leader?.nodeId === cluster.active?.nodeId);
});
