import { replicasOn } from "@sordini/metadata";
import type { Peer } from "@sordini/raft";
import { Chance } from "@sordini/toolkit/chance";
import { expect, test } from "vitest";
import { Nemesis } from "../../src/faults/nemesis.ts";
import { Topics } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

test("a broker with a failed directory is restarted, even if it has no logs", async () => {
  const small = await SmallCluster.started({ brokers: 4 });
  const { cluster } = small;
  const isEmpty = (id: number) => replicasOn(cluster.image, id).length === 0;
  const node = cluster.node(cluster.brokerIds.find(isEmpty) ?? 0);
  await small.until(() => node.broker?.isFenced === false);
  cluster.kill(node);
  node.start();
  await small.until(() => node.broker !== null);
  // The next thing it writes is its new broker epoch, in meta.properties.
  node.disk.failNext({ code: "EIO", operation: "rename" });
  await small.until(() => node.isOffline);
  expect([...(node.broker?.replicas ?? [])]).toEqual([]);

  const { incarnation } = node;
  new Nemesis(cluster, new Topics(cluster)).end();
  expect(node.incarnation).toBe(incarnation + 1);
  expect(node.isOffline).toBe(false);
  await small.until(() => node.broker?.isFenced === false);
  expect(node.isOffline).toBe(false);
});

test("a broker is restarted if it handles an injected error after the faults", async () => {
  const small = await SmallCluster.started();
  const { cluster } = small;
  const node = cluster.node(1);
  cluster.kill(node);
  node.start();
  await small.until(() => node.broker !== null);
  const { incarnation } = node;
  new Nemesis(cluster, new Topics(cluster)).end();

  // This stands for an error that was injected just before the end, and has not surfaced yet.
  node.disk.failNext({ code: "EIO", operation: "rename" });

  await small.until(() => node.incarnation > incarnation && node.broker?.isFenced === false);
  expect(node.isOffline).toBe(false);
});

test("no controller is retired while a voter change is pending", async () => {
  // With min.insync.replicas=3, no broker can be retired.
  const small = await SmallCluster.started({ minInsync: 3 });
  const { cluster } = small;
  const nemesis = new Nemesis(cluster, new Topics(cluster));
  const removed = cluster.voters.voters[2] as Peer;
  cluster.changeVoters({ kind: "removeVoter", peer: removed });
  await small.until(() => cluster.voters.isCertain);
  expect(cluster.voters.voters.length).toBe(2);

  // No controller has this directory id, so the leader waits in vain for it to catch up.
  const unknownPeer = { ...removed, directoryId: "of another disk" };
  cluster.changeVoters({ kind: "addVoter", peer: unknownPeer });
  expect(nemesis.retireSome(new Chance(1))).toEqual([]);

  await small.until(() => cluster.voters.isCertain);
  const retired = nemesis.retireSome(new Chance(1));
  expect(retired.map(({ nodeId }) => nodeId)).toEqual([removed.nodeId]);
});
