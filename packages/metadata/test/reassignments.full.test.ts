import { isFailure, Prng } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import {
  brokerModeOf,
  changesPerPlanMax,
  type Command,
  configsOf,
  type Image,
  isLive,
  isUnderReplicated,
  leadershipsOf,
  originalReplicas,
  partitionOf,
  partitionsOf,
  type PartitionState,
  plan,
  reassignmentsMax,
  reassignmentsOf,
  replicaCountOf,
  type ReplyTo,
  targetReplicas,
  topicByName,
  topicsOf,
} from "../src/index.ts";
import { contextWith, history, type Step } from "./histories.ts";
import { parseCommand } from "./script.ts";
import { World } from "./world.ts";

/** A cluster of the brokers 0 to 5 that runs the commands of the golden scripts. */
class Cluster extends World {
  constructor(...lines: readonly string[]) {
    super();
    this.do("brokers 0 1 2 3 4 5");
    this.do(...lines);
  }

  /** Returns the output of the last command. */
  do(...lines: readonly string[]): string {
    return lines.map((line) => this.run(parseCommand(line))).at(-1) ?? "";
  }

  /** Commits a command without the checks of `submit`, which are slow for large topics. */
  apply<C extends Command>(command: C): ReplyTo<C> {
    const planned = plan(this.image, command, this.context);
    if (isFailure(planned)) throw new Error(planned.message);
    this.image = planned.image;
    return planned.reply;
  }

  partition(number = 0): PartitionState {
    return topicByName(this.image, "t")?.partitions.get(number) as PartitionState;
  }
}

describe("a move", () => {
  test("O1: does not complete with a smaller ISR when it lowers the replication factor", () => {
    const cluster = new Cluster("create t assign=0:0,1,2,3,4", "alter 0 t-0 isr=0,1");
    cluster.do("move t-0 to=2,3,4,5", "alter 0 t-0 isr=0,1,5", "alter 0 t-0 isr=0,1,2,3,5");
    expect(cluster.partition()).toMatchObject({ replicas: [2, 3, 4, 5, 0, 1], leader: 0 });
    cluster.do("alter 0 t-0 isr=0,1,2,3,4,5");
    const target = [2, 3, 4, 5];
    expect(cluster.partition()).toMatchObject({ replicas: target, isr: target, leader: 2 });
  });

  test("to one replica needs a confirmation of the current partition epoch (I58)", () => {
    const cluster = new Cluster("create t assign=0:0,1", "move t-0 to=1");
    const outdated = cluster.partition();
    cluster.do("move t-0 to=0");
    cluster.apply({ kind: "confirmMoves", partitions: [outdated] });
    expect(cluster.partition().replicas).toEqual([0, 1]);
    cluster.do("confirm");
    expect(cluster.partition().replicas).toEqual([0]);
  });

  test("O2: is not blocked by a dead replica that stays", () => {
    const cluster = new Cluster("create t assign=0:0,1,2 min.insync.replicas=2", "fence 1");
    cluster.do("move t-0 to=1,2,3", "alter 0 t-0 isr=0,2,3");
    expect(cluster.partition()).toMatchObject({ replicas: [1, 2, 3], isr: [2, 3], leader: 2 });
  });

  test.each(["false", "true"])(
    "O3: keeps its leader if it is cancelled while the original replicas are down (unclean: %s)",
    (unclean) => {
      const cluster = new Cluster(
        `create t assign=0:0,1 unclean.leader.election.enable=${unclean}`,
      );
      cluster.do("move t-0 to=2,3", "alter 0 t-0 isr=0,1,2", "fence 0", "fence 1");
      expect(cluster.do("move t-0")).toContain("INVALID_REPLICA_ASSIGNMENT");
      expect(cluster.partition()).toMatchObject({ isr: [2], leader: 2 });
    },
  );

  test("O3: is not cancelled in favour of an original replica that is shutting down", () => {
    const cluster = new Cluster("create t assign=0:0", "move t-0 to=1,2", "shutdown 0");
    cluster.do("alter 0 t-0 isr=0,1");
    expect(cluster.do("move t-0")).toContain("INVALID_REPLICA_ASSIGNMENT");
    expect(cluster.partition().isr).toContain(1);
  });

  test("elects a replica that it is still copying only at an operator's request", () => {
    const cluster = new Cluster("create t assign=0:0 unclean.leader.election.enable=true");
    cluster.do("move t-0 to=1", "fence 0", "report");
    expect(cluster.partition()).toMatchObject({ replicas: [1, 0], isr: [0], leader: -1 });
    cluster.do("elect unclean t-0");
    expect(cluster.partition()).toMatchObject({ replicas: [1], isr: [1], leader: 1 });
  });

  test("O7: is replaced by a new target, and cancelling reverts to the first assignment", () => {
    const cluster = new Cluster("create t assign=0:1,0", "move t-0 to=2,3", "move t-0 to=3,4");
    const reassignment = { adding: [3, 4], removing: [0, 1], original: [1, 0] };
    expect(cluster.partition()).toMatchObject({ replicas: [3, 4, 0, 1], reassignment });
    cluster.do("reload", "move t-0");
    expect(cluster.partition().replicas).toEqual([1, 0]);
    expect(reassignmentsOf(cluster.image)).toEqual([]);
  });

  test("O9: does not disturb new partitions, elections or the deletion of its topic", () => {
    const cluster = new Cluster("create t assign=0:0,1", "move t-0 to=2,3", "grow t to=2");
    expect(cluster.partition(1).replicas).toHaveLength(2);
    expect(cluster.do("elect preferred t-0")).toContain("Preferred replica 2 is not in sync");
    cluster.do("alter 0 t-0 isr=0,1,2", "elect preferred t-0");
    expect(cluster.partition()).toMatchObject({ leader: 2, reassignment: { adding: [2, 3] } });
    cluster.do("delete t");
    expect([cluster.image.reassignments.size, cluster.image.replicasByBroker.size]).toEqual([0, 0]);
  });

  test("O10: does not make its partition under-replicated", () => {
    const cluster = new Cluster("create t assign=0:0,1", "move t-0 to=1,2,3");
    expect(isUnderReplicated(cluster.partition())).toBe(false);
    cluster.do("fence 1");
    expect(isUnderReplicated(cluster.partition())).toBe(true);
  });

  test("O13: leads away from a dead broker that is draining or was unregistered", () => {
    const cluster = new Cluster("create t assign=0:0,1,2", "fence 1", "fence 2", "mode 1 draining");
    expect(cluster.do("unregister 2")).toContain("replicasLeft=1");
    cluster.do("move t-0 to=0,1,3", "alter 0 t-0 isr=0,3");
    cluster.do("move t-0 to=0,3,4", "alter 0 t-0 isr=0,3,4");
    expect([1, 2].map((id) => replicaCountOf(cluster.image, id))).toEqual([0, 0]);
  });

  test("O15: rejects an ISR change that was proposed before the replica left and came back", () => {
    const cluster = new Cluster("create t assign=0:0,1", "move t-0 to=0,2");
    const { leaderEpoch } = cluster.partition();
    cluster.do("move t-0", "move t-0 to=0,2");
    const late = cluster.do(`alter 0 t-0 isr=0,1,2 leaderEpoch=${leaderEpoch}`);
    expect(late).toContain("FENCED_LEADER_EPOCH");
  });
});

describe("large changes (B23)", () => {
  function clusterWith(partitionCount: number): Cluster {
    const cluster = new Cluster();
    const assignments = Array.from({ length: partitionCount }, (_, partition) => ({
      partition,
      replicas: [0, 1],
    }));
    const topic = { name: "t", partitions: -1, replicationFactor: -1, assignments, configs: [] };
    cluster.apply({ kind: "createTopics", topics: [topic], validateOnly: false });
    return cluster;
  }

  test("a broker hands over its leaderships in parts, and a dry run reports all of them", () => {
    const count = changesPerPlanMax + 5;
    const cluster = clusterWith(count);
    const enter = { kind: "setBrokerMode", brokerId: 0, mode: "maintenance" } as const;
    const dryRun = cluster.apply({ ...enter, validateOnly: true });
    expect(dryRun).toMatchObject({ remaining: 0, leadersMoved: count, leadershipsLeft: 0 });
    expect(cluster.apply({ ...enter, validateOnly: false }).remaining).toBe(5);
    // If the controller fails now, its successor's periodic election finishes the handover.
    cluster.apply({ kind: "electLeaders", election: "preferred", partitions: null });
    expect(leadershipsOf(cluster.image, 0)).toEqual([]);
  });

  test("the number of running moves is bounded", () => {
    const cluster = clusterWith(reassignmentsMax);
    const grow = { topic: "t", replicationFactor: 3, validateOnly: false };
    cluster.apply({ kind: "alterReplicationFactor", ...grow });
    const counts = [2, 3, 4, 5].map((id) => replicaCountOf(cluster.image, id));
    expect(new Set(counts)).toEqual(new Set([reassignmentsMax / 4]));
    const { results } = cluster.apply({
      kind: "alterReassignments",
      partitions: [{ topic: "t", partition: 0, replicas: [4, 5] }],
      allowReplicationFactorChange: true,
      validateOnly: false,
    });
    expect(results).toMatchObject([{ isMoving: true }]);
    const other = { name: "u", partitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    cluster.apply({ kind: "createTopics", topics: [other], validateOnly: false });
    const refused = cluster.apply({ kind: "alterReplicationFactor", ...grow, topic: "u" });
    expect(refused.results).toMatchObject([{ error: "POLICY_VIOLATION" }]);
  });
});

describe("in random histories", () => {
  interface Transition extends Step {
    readonly was: PartitionState;
    readonly now: PartitionState;
  }

  function transitionsOf(steps: readonly Step[]): readonly Transition[] {
    return steps.flatMap((step) =>
      topicsOf(step.after)
        .flatMap(partitionsOf)
        .flatMap((now) => {
          const was = partitionOf(step.before, now);
          return was === undefined ? [] : { ...step, was, now };
        }),
    );
  }

  async function always(check: (transition: Transition) => void): Promise<void> {
    const property = fc.property(history, (steps) => transitionsOf(steps).forEach(check));
    await fc.assert(property, { numRuns: 100 * inject("runsFactor") });
  }

  /** The number of in-sync replicas that a move to `replicas` needs. */
  function neededInSync(image: Image, state: PartitionState): number {
    const name = image.topics.get(state.topicId)?.name ?? "";
    const configured = configsOf(image, { type: "topic", name }).get("min.insync.replicas");
    const { length } = targetReplicas(state);
    return Math.min(Number(configured ?? (length >= 3 ? 2 : 1)), length);
  }

  const isCancellation = ({ command }: Step) =>
    command.kind === "alterReassignments" && command.partitions[0]?.replicas === null;
  const hasCompleted = (transition: Transition) =>
    !isCancellation(transition) &&
    originalReplicas(transition.was).some((id) => !transition.now.replicas.includes(id));

  test("O1: a move completes with a leader, its new replicas and enough in sync", async () => {
    await always((transition) => {
      if (!hasCompleted(transition)) return;
      const { was, now, after } = transition;
      const original = originalReplicas(was);
      const isSmaller = now.replicas.length < original.length;
      const required = now.replicas.filter((id) => isSmaller || !original.includes(id));
      expect(now.isr).toEqual(expect.arrayContaining(required));
      expect(now.isr.length).toBeGreaterThanOrEqual(neededInSync(after, now));
      expect(now.leader).not.toBe(-1);
    });
  });

  test("O2: no move goes on when it could complete, whichever change allowed that", async () => {
    await always(({ now, after }) => {
      if (now.reassignment === undefined || now.leader === -1) return;
      const { adding, original } = now.reassignment;
      const target = targetReplicas(now);
      const inSync = target.filter((id) => now.isr.includes(id) && isLive(after.brokers.get(id)));
      const awaited = target.length < original.length ? target : adding;
      const isWaiting =
        awaited.some((id) => !inSync.includes(id)) || inSync.length < neededInSync(after, now);
      const needsConfirmation = target.length === 1 && original.length > 1;
      expect(isWaiting || needsConfirmation).toBe(true);
      const confirm = { kind: "confirmMoves", partitions: [now] } as const;
      const records = isWaiting ? [] : [{ replicas: target, isr: target, leader: target[0] }];
      expect(plan(after, confirm, contextWith(new Prng(0)))).toMatchObject({ records });
    });
  });

  test("O3: no reassignment or change of a broker's mode takes a partition offline", async () => {
    const kinds = ["alterReassignments", "alterReplicationFactor", "setBrokerMode"];
    await always(({ command, was, now }) => {
      if (!kinds.includes(command.kind) || was.leader === -1) return;
      expect(now.leader).not.toBe(-1);
    });
  });

  test("O7: the original replicas stay the same until a cancellation reverts to them", async () => {
    await always((transition) => {
      const { was, now } = transition;
      if (now.reassignment === undefined && !isCancellation(transition)) return;
      expect(originalReplicas(now)).toEqual(originalReplicas(was));
    });
  });

  test("O10: starting or redirecting a move leaves the ISR as it is", async () => {
    await always(({ command, was, now }) => {
      if (command.kind !== "alterReassignments" || now.reassignment === undefined) return;
      expect(now.isr).toEqual(was.isr);
      expect(isUnderReplicated(now)).toBe(isUnderReplicated(was));
    });
  });

  test("a draining broker gets no new replica, and a repetition changes nothing", async () => {
    const kinds = ["alterReassignments", "alterReplicationFactor", "setBrokerMode"];
    const property = fc.property(history, (steps) => {
      for (const { before, after, command } of steps) {
        for (const id of [1, 2, 3, 4].filter((id) => brokerModeOf(before, id) === "draining")) {
          expect(replicaCountOf(after, id)).toBeLessThanOrEqual(replicaCountOf(before, id));
        }
        if (!kinds.includes(command.kind)) continue;
        expect(plan(after, command, contextWith(new Prng(0)))).toMatchObject({ records: [] });
      }
    });
    await fc.assert(property, { numRuns: 100 * inject("runsFactor") });
  });

  test("moves are completed, redirected and cancelled often enough to be tested", async () => {
    const all = (await fc.sample(history, { numRuns: 100, seed: 1 })).flatMap(transitionsOf);
    const ofMoves = all.filter(({ was, now }) => was.reassignment !== undefined && was !== now);
    const isRedirection = ({ was, now }: Transition) =>
      now.reassignment !== undefined && now.reassignment !== was.reassignment;
    const counts = [hasCompleted, isRedirection, isCancellation].map(
      (matches) => ofMoves.filter(matches).length,
    );
    expect(Math.min(...counts)).toBeGreaterThan(10);
  });
});
