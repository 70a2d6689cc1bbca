import { join } from "node:path";
import type { Chance } from "@sordini/toolkit/chance";
import { clientFault, type Heal } from "../../faults/client-fault.ts";
import { wrongClock } from "../../faults/degraded-node.ts";
import {
  type FaultContext,
  type FaultKind,
  FaultMissed,
  type PreparedFault,
} from "../../faults/fault.ts";
import { kill, prepareKill } from "../../faults/kill.ts";
import { latency } from "../../faults/latency.ts";
import { saveJsonLines } from "../../load/history-file.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../../runner/workload.ts";
import { checkGroup, rowsOfVerdict } from "./checkers.ts";
import type { Step } from "./events.ts";
import { Group } from "./group.ts";
import type { MemberProcess } from "./member-process.ts";
import { checkInstalled, type MemberClient } from "./members/catalogue.ts";
import { consumerProtocolTimes } from "./members/options.ts";
import { findCoordinator } from "./offsets-log.ts";
import { rowsOfTimings, timingsOf } from "./timings.ts";

export interface Lineups {
  /** In run order. A lineup is the set of client libraries that form the group. */
  readonly lineups: readonly (readonly MemberClient[])[];
  /** The time after which the next lineup takes over. */
  readonly lineupMs: number;
}

/** The server settings that a run with a consumer group needs. */
export const groupSettings = {
  "group.consumer.session.timeout.ms": String(consumerProtocolTimes.sessionTimeoutMs),
  "group.consumer.heartbeat.interval.ms": String(consumerProtocolTimes.heartbeatIntervalMs),
  // The coordinator must move only when a step moves it on purpose.
  "auto.leader.rebalance.enable": "false",
  "log.cleaner.enable": "false", // The checkers need every commit.
};

const groupSize = 6;
/** These faults of the cluster neither stall nor move the coordinator, so no session may expire. */
const mildFaults = [latency, wrongClock];

/** A consumer group that reads the plain load. Without lineups, its user adds the members. */
export class GroupsWorkload implements Workload {
  readonly setup = { settings: groupSettings, partitions: 12 };
  group!: Group;
  readonly #lineups: Lineups;
  #context!: WorkloadContext;
  #lineupIndex = -1;
  #startedMs = 0;
  #stableSinceMs = 0;
  #coordinatorId = 0;
  /** Ends the step of the cluster's current faults, if there are any. */
  #endBrokerStep: (() => void) | null = null;

  readonly faults: readonly FaultKind[] = [
    clientFault({
      name: "kill-member",
      description: "SIGKILL a member, and add another once its partitions have moved",
      inject: (chance) => this.#crash(chance),
    }),
    clientFault({
      name: "pause-member",
      description: "SIGSTOP a member until others own its partitions",
      inject: (chance) => this.#pause(chance),
    }),
    clientFault({
      name: "replace-member",
      description: "add a member, and let another leave",
      inject: (chance) => this.#replace(chance),
    }),
    {
      ...kill,
      name: "kill-coordinator",
      description: "SIGKILL the group's coordinator",
      prepare: (context, chance) => {
        const nodeId = this.#coordinatorId;
        // Another fault may already target the coordinator.
        if (!context.freeNodeIds.includes(nodeId)) return kill.prepare(context, chance);
        return prepareKill(context, { nodeId, chosenAs: "the coordinator" });
      },
    },
    {
      ...kill,
      name: "kill-in-rebalance",
      description: "SIGKILL the group's coordinator during a rebalance",
      scope: "exclusive",
      prepare: (context, chance) => this.#prepareKillInRebalance(context, chance),
    },
  ];

  constructor(lineups: Lineups = { lineups: [], lineupMs: Infinity }) {
    this.#lineups = lineups;
  }

  async start(context: WorkloadContext): Promise<void> {
    checkInstalled(this.#lineups.lineups.flat());
    const { client, cluster, credentials, topic, partitions } = context;
    const { bootstrap } = cluster;
    this.#context = context;
    this.group = new Group(client, { bootstrap, credentials, topic, partitions, group: "chaos" });
    this.#startedMs = Date.now();
    await this.#changeLineupIfDue();
    this.#stableSinceMs = Date.now();
  }

  async beforeFaults(kinds: readonly FaultKind[]): Promise<void> {
    const { group } = this;
    group.beginStep(this.#stepOf("calm"), this.#stableSinceMs)();
    await this.#changeLineupIfDue();
    this.#coordinatorId = await findCoordinator(this.#context.client);
    if (kinds.every((kind) => kind.scope === "client" || mildFaults.includes(kind))) return;
    this.#endBrokerStep = group.beginStep(this.#stepOf("broker"));
  }

  async untilProgress(): Promise<void> {
    // Without preferred leader elections, one node would soon lead every partition. They also test
    // moving the coordinator away from a live broker.
    if (this.#endBrokerStep !== null) await this.#context.client.admin().electLeaders();
    await this.group.untilStable();
    this.#endBrokerStep?.();
    this.#endBrokerStep = null;
    this.#stableSinceMs = Date.now();
  }

  /** A short run still covers every lineup, and so the changes of the group's protocol. */
  async afterFaults(): Promise<void> {
    while (this.#lineupIndex + 1 < this.#lineups.lineups.length) await this.#changeLineup();
  }

  finish(): Promise<void> {
    return this.group.finish();
  }

  async verdict(): Promise<WorkloadVerdict> {
    const history = await this.group.history();
    const lines = [
      ...history.steps.map((step) => ({ ...step, atMs: step.fromMs })),
      ...history.events,
      ...history.commits.map((commit) => ({ kind: "stored", ...commit })),
    ];
    lines.sort((a, b) => a.atMs - b.atMs);
    await saveJsonLines(join(this.#context.directory, "group.jsonl"), lines);
    const verdict = checkGroup(history);
    const timings = timingsOf(history);
    const rows = [...rowsOfVerdict(verdict), ...timings.flatMap(rowsOfTimings)];
    return { figures: { ...verdict, timings }, rows, violations: verdict.violations };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.group?.[Symbol.asyncDispose]();
  }

  async #changeLineupIfDue(): Promise<void> {
    const { lineups, lineupMs } = this.#lineups;
    const index = this.#lineupIndex + 1;
    if (index >= lineups.length || (Date.now() - this.#startedMs) / lineupMs < index) return;
    await this.#changeLineup();
  }

  /** Replaces all members while the group is consuming, which may change its protocol (KIP-848). */
  async #changeLineup(): Promise<void> {
    this.#lineupIndex += 1;
    const lineup = this.#lineups.lineups[this.#lineupIndex] as readonly MemberClient[];
    this.#context.view.log(`${groupSize} members of ${lineup.join(", ")}`);
    const { group } = this;
    const old = group.running;
    for (let i = 0; i < groupSize; i++) group.add(lineup[i % lineup.length] as MemberClient);
    await group.untilBalanced();
    await Promise.all(old.map((member) => member.leave()));
    await group.untilStable();
  }

  async #crash(chance: Chance): Promise<Heal> {
    const victim = chance.pick(this.group.running);
    const ms = await this.#step("crash", victim, () => victim.kill());
    return async () => {
      await this.#step("join", null, () => this.group.add(victim.client));
      return `the group was stable without ${victim.name} after ${ms} ms`;
    };
  }

  /** Pauses a member past its session timeout, so it resumes with partitions that others own. */
  async #pause(chance: Chance): Promise<Heal> {
    const victim = chance.pick(this.group.running);
    const ms = await this.#step("pause", victim, () => victim.pause());
    return async () => {
      await this.#step("resume", victim, () => victim.resume());
      return `the group was stable without ${victim.name} after ${ms} ms`;
    };
  }

  async #replace(chance: Chance): Promise<Heal> {
    const victim = chance.pick(this.group.running);
    await this.#step("join", null, () => this.group.add(victim.client));
    return async () => {
      const ms = await this.#step("leave", victim, () => victim.leave());
      return `the group was stable without ${victim.name} after ${ms} ms`;
    };
  }

  /** One member leaves. Another is paused, so that the rebalance cannot end before the kill. */
  #prepareKillInRebalance(context: FaultContext, chance: Chance): PreparedFault {
    const { group } = this;
    const chosenAs = "the coordinator, during a rebalance";
    const killing = prepareKill(context, { nodeId: this.#coordinatorId, chosenAs });
    const paused = chance.pick(group.running);
    const leaving = chance.pick(group.running.filter((member) => member !== paused));
    const isCrash = chance.isHit(0.5);
    let wasRebalancing = false;
    return {
      ...killing,
      async setUp() {
        paused.pause();
        await leaving.leave();
        wasRebalancing = await group.isRebalancing();
      },
      async inject() {
        await killing.inject();
        group.add(leaving.client);
        if (!isCrash) return paused.resume();
        await paused.kill();
        group.add(paused.client);
      },
      async heal() {
        const evidence = await killing.heal();
        if (!wasRebalancing) throw new FaultMissed(`the group was stable without ${leaving.name}`);
        return evidence;
      },
    };
  }

  /** Acts, and returns the milliseconds until the group is stable again. */
  #step(kind: Step["kind"], victim: MemberProcess | null, act: () => unknown): Promise<number> {
    return this.group.step(this.#stepOf(kind, victim), async () => {
      await act();
      await this.group.untilStable();
    });
  }

  #stepOf(kind: Step["kind"], victim: MemberProcess | null = null) {
    const lineup = this.#lineups.lineups[this.#lineupIndex]?.join("+") ?? "";
    return { kind, victim: victim?.name ?? null, lineup };
  }
}
