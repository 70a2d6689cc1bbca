import { expect, test } from "vitest";
import { Cluster } from "./cluster.ts";

test("a leader may be silent from its first message on, but not for ever (I11)", () => {
  const cluster = new Cluster({ voters: 3, pinned: true, raft: { silenceMs: 2_000 } });
  const roleAt = (nodeId: number, now: number) => {
    cluster.now = now;
    cluster.tick(cluster.host(nodeId));
    return cluster.host(nodeId).state?.role.kind;
  };
  roleAt(1, 1_000);
  cluster.stabilize([1, 2]);
  // Node 3 gets the pre-vote, the vote and one append.
  for (const envelope of cluster.link(1, 3).slice(0, 3)) cluster.deliver(envelope);

  expect([1, 2, 3].map((id) => roleAt(id, 3_100))).toEqual(["leader", "follower", "follower"]);
  expect([2, 3].map((id) => roleAt(id, 3_300))).toEqual(["prospective", "prospective"]);
});
