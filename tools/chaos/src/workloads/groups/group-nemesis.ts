import { setTimeout as sleep } from "node:timers/promises";
import { ClusterView } from "../../cluster/cluster-view.ts";
import type { LiveView } from "../../support/live-view.ts";
import type { RunContext } from "../../load-run.ts";
import type { Step } from "./events.ts";
import type { Group } from "./group.ts";
import type { MemberProcess } from "./member-process.ts";
import type { MemberClient } from "./members/catalogue.ts";
import { findCoordinator, offsetsTopic } from "./offsets-log.ts";

export interface GroupNemesisParts extends RunContext {
  readonly group: Group;
  /** The client libraries, which are assigned to the members round-robin. */
  readonly lineup: readonly MemberClient[];
  readonly view: LiveView;
}

/** Injects a fault, and resolves when the group has recovered from it. */
type GroupFault = () => Promise<void>;

const groupSize = 6;
const calmMs = 2_000;
const rejoinMsMax = 60_000;
/**
 * The longest delay of a member's fault that accompanies a coordinator kill. The kill comes within
 * 500 ms, so either of the two may happen first.
 */
const overlapMsMax = 1_000;

/**
 * Injects faults into a group and its brokers. Each step begins only when the group is stable
 * again, so that every measurement belongs to one fault. A step throws if the group does not
 * stabilize.
 */
export class GroupNemesis {
  readonly #parts: GroupNemesisParts;

  constructor(parts: GroupNemesisParts) {
    this.#parts = parts;
  }

  /** Replaces all members while the group is consuming, which may change its protocol (KIP-848). */
  async takeOver(): Promise<void> {
    const { group, lineup, view } = this.#parts;
    view.log(`${groupSize} members of ${lineup.join(", ")}`);
    const old = group.running;
    for (let i = 0; i < groupSize; i++) group.add(lineup[i % lineup.length] as MemberClient);
    await group.untilBalanced();
    await Promise.all(old.map((member) => member.leave()));
    await group.untilStable();
  }

  /** Yields faults forever. Each shuffled round has three crashes and one of every other fault. */
  *faults(): Generator<GroupFault> {
    const crash = () => this.#crash();
    for (;;) {
      const round = [
        crash,
        crash,
        crash,
        () => this.#step("calm", null, () => sleep(calmMs)),
        () => this.#pause(),
        () => this.#growAndShrink(),
        () => this.#killBroker(),
        () => this.#killCoordinator(null),
        () => this.#killCoordinator(this.#victim()),
      ];
      while (round.length > 0)
        yield* round.splice(this.#parts.chance.between(0, round.length - 1), 1);
    }
  }

  async #crash(): Promise<void> {
    const victim = this.#victim();
    await this.#step("crash", victim, () => victim.kill());
    await this.#join(victim.client);
  }

  /** Pauses a member past its session timeout, so it resumes with partitions that others own. */
  async #pause(): Promise<void> {
    const victim = this.#victim();
    await this.#step("pause", victim, async () => victim.pause());
    await this.#step("resume", victim, async () => victim.resume());
  }

  async #growAndShrink(): Promise<void> {
    const victim = this.#victim();
    await this.#join(victim.client);
    await this.#step("leave", victim, () => victim.leave());
  }

  #join(client: MemberClient): Promise<void> {
    return this.#step("join", null, async () => this.#parts.group.add(client));
  }

  #killBroker(): Promise<void> {
    const { chance, cluster } = this.#parts;
    return this.#step("broker", null, () =>
      this.#killAndRecover(chance.pick(cluster.nodes).nodeId),
    );
  }

  /**
   * Kills the coordinator. If `victim` is given, the kill happens during a rebalance: the victim
   * crashes or leaves, and another member joins.
   */
  async #killCoordinator(victim: MemberProcess | null): Promise<void> {
    const { client, chance, group } = this.#parts;
    const nodeId = await findCoordinator(client);
    const [delayMs, isCrash] = [chance.between(0, overlapMsMax), chance.isHit(0.5)];
    const replace = async (): Promise<void> => {
      if (victim === null) return;
      group.add(victim.client);
      await sleep(delayMs);
      await (isCrash ? victim.kill() : victim.leave());
    };
    await this.#step("broker", victim, () =>
      Promise.all([this.#killAndRecover(nodeId), replace()]),
    );
  }

  async #killAndRecover(nodeId: number): Promise<void> {
    const { client, nemesis, view } = this.#parts;
    const role = (await findCoordinator(client)) === nodeId ? ", the coordinator" : "";
    view.log(`  kill -9 node ${nodeId}${role}`);
    await nemesis.killAndRecover({ nodeId });
    await new ClusterView(client.admin(), offsetsTopic).untilInSync(rejoinMsMax);
    // Without preferred leader elections, one node would soon lead every partition. They also test
    // moving the coordinator away from a live broker.
    await client.admin().electLeaders();
  }

  #victim(): MemberProcess {
    return this.#parts.chance.pick(this.#parts.group.running);
  }

  async #step(kind: Step["kind"], member: MemberProcess | null, act: () => Promise<unknown>) {
    const { group, lineup, nemesis, view } = this.#parts;
    const victim = member?.name ?? null;
    const ms = await group.step({ kind, victim, lineup: lineup.join("+") }, async () => {
      await act();
      await group.untilStable();
    });
    nemesis.checkAlive();
    view.log(`  ${kind.padEnd(7)}${(victim ?? "").padEnd(24)} stable after ${ms} ms`);
  }
}
