import { setTimeout as sleep } from "node:timers/promises";
import type { Admin, MoveWaitOptions, PartitionMove, TopicDescription } from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import { untilWithRetries } from "@sordini/toolkit/until";
import type { RunContext } from "../runner/run.ts";
import type { Workload } from "../runner/workload.ts";
import type { Group } from "../workloads/groups/group.ts";
import { isPartlyCopied } from "./ballast.ts";
import { type BrokerPortion, checkDisk, checkEven } from "./checks.ts";

export interface ScalerParts extends RunContext {
  readonly group: Group;
  readonly transactions: Workload;
}

/** One completed change of the cluster's size. */
export interface Resize {
  readonly durationMs: number;
  readonly kill: MoveKill;
  /** The brokers afterwards. */
  readonly brokers: readonly BrokerPortion[];
}

/** A kill, with the move that was running both before and after it. */
export interface MoveKill {
  readonly nodeId: number;
  readonly role: VictimRole;
  readonly move: PartitionMove;
}

/** The source of a move is the partition's leader, and a target is a broker that copies from it. */
const victimRoles = ["source", "target", "controller"] as const;
type VictimRole = (typeof victimRoles)[number];

const addedBrokers = 2;
const downMsMax = 2_000;
const settleMsMax = 60_000;
const movesMsMax = 180_000;

/** Grows and shrinks a cluster as an operator would, and kills a broker during each change. */
export class Scaler {
  readonly #parts: ScalerParts;
  readonly #admin: Admin;
  readonly #chance: Chance;
  #added: number[] = [];

  constructor(parts: ScalerParts) {
    this.#parts = parts;
    this.#admin = parts.client.admin();
    this.#chance = new Chance(parts.options.seed);
  }

  /** Adds two brokers and balances the cluster. Throws if a step or a check fails. */
  grow(): Promise<Resize> {
    const { cluster, view } = this.#parts;
    return this.#resize(async () => {
      while (this.#added.length < addedBrokers) {
        this.#added.push((await cluster.addBroker()).nodeId);
      }
      const { moves } = await this.#admin.startBalancing();
      view.log(`Added brokers ${this.#added.join(" and ")}; balancing takes ${moves.length} moves`);
      const kill = await this.#killDuringMove();
      await this.#untilBalancingEnds();
      return kill;
    });
  }

  /** Decommissions the brokers that `grow` added, and balances. Throws like `grow`. */
  shrink(): Promise<Resize> {
    const leaving = this.#added.splice(0);
    return this.#resize(async () => {
      for (const nodeId of leaving) await this.#admin.decommissionBroker(nodeId, { wait: false });
      this.#parts.view.log(`Decommissioning brokers ${leaving.join(" and ")}`);
      const kill = await this.#killDuringMove();
      for (const nodeId of leaving) {
        const what = `broker ${nodeId} is drained`;
        await this.#follow(what, (wait) => this.#admin.waitForDrain(nodeId, wait));
      }
      await this.#untilDisksMatch();
      for (const nodeId of leaving) await this.#remove(nodeId);
      // A drain gives no leaders to a broker that is down, so the kill can leave them uneven.
      const { moves } = await this.#admin.startBalancing();
      this.#parts.view.log(`Removed them; balancing takes ${moves.length} moves`);
      await this.#untilBalancingEnds();
      return kill;
    });
  }

  /** Waits until every replica is in sync and all clients make progress. */
  async untilHealthy(): Promise<void> {
    const { environment, clusterView, group, transactions } = this.#parts;
    environment.checkAlive();
    await clusterView.untilAllInSync(settleMsMax);
    await transactions.untilProgress();
    await group.untilStable();
  }

  async #resize(change: () => Promise<MoveKill>): Promise<Resize> {
    const { clock } = this.#parts;
    const startedMs = clock.now();
    const kill = await change();
    await this.untilHealthy();
    let brokers: readonly BrokerPortion[] = [];
    await this.#untilPasses("replicas and leaders are even", async () => {
      ({ brokers } = await this.#admin.describeCluster());
      return checkEven(brokers);
    });
    await this.#untilDisksMatch();
    return { durationMs: Math.round(clock.now() - startedMs), kill, brokers };
  }

  /** Kills and restarts a broker. Throws unless a move was running when it died. */
  async #killDuringMove(): Promise<MoveKill> {
    const { cluster, history, clock, group, view } = this.#parts;
    const role = this.#chance.pick(victimRoles);
    const downMs = this.#chance.between(0, downMsMax);
    const move = await this.#untilPartlyCopied();
    const nodeId = await this.#brokerWithRole(role, move);
    const kill = { nodeId, role, move };
    const what = `kill -9 ${describeKill(kill)}`;
    view.log(what);
    history.write({ kind: "fault", atMs: clock.now(), what });
    await group.step(brokerStep, async () => {
      await cluster.node(nodeId).kill();
      const moves = await this.#admin.listMoves({ partitions: [move] });
      if (moves.length === 0) throw new Error("The move ended before the kill was confirmed");
      await sleep(downMs);
      await cluster.node(nodeId).start();
      await group.untilStable();
    });
    return kill;
  }

  async #untilPartlyCopied(): Promise<PartitionMove> {
    let move: PartitionMove | undefined;
    await untilWithRetries({ what: "a move is partly copied", maxMs: settleMsMax }, async () => {
      move = (await this.#admin.listMoves()).find(isPartlyCopied);
      return move !== undefined;
    });
    return move as PartitionMove;
  }

  async #brokerWithRole(role: VictimRole, { leader, adding }: PartitionMove): Promise<number> {
    if (role === "controller") return (await this.#admin.describeQuorum()).leaderId;
    const nodeId = role === "source" ? leader : adding[0];
    if (typeof nodeId !== "number") throw new Error(`A move that is copying has no ${role}`);
    return nodeId;
  }

  /** Takes the last steps of a decommission: stopping the process, and unregistering it. */
  async #remove(nodeId: number): Promise<void> {
    await this.#parts.environment.retire(nodeId);
    const what = `broker ${nodeId} is unregistered`;
    await this.#follow(what, (wait) => this.#admin.decommissionBroker(nodeId, wait));
  }

  #untilBalancingEnds(): Promise<void> {
    return this.#follow("balancing has ended", (wait) => this.#admin.waitForBalancing(wait));
  }

  #untilDisksMatch(): Promise<void> {
    return this.#untilPasses("the disks hold only the assigned replicas", async () => {
      const topics = await this.#topics();
      return this.#parts.cluster.nodes.flatMap((node) => checkDisk(node, topics));
    });
  }

  async #topics(): Promise<readonly TopicDescription[]> {
    const names = (await this.#admin.listTopics()).map(({ name }) => name);
    return this.#admin.describeTopics(names);
  }

  /** Repeats `check` until it finds nothing. The error of a timeout has its last findings. */
  async #untilPasses(what: string, check: () => Promise<readonly string[]>): Promise<void> {
    let findings: readonly string[] = [];
    try {
      await untilWithRetries({ what, maxMs: settleMsMax }, async () => {
        this.#parts.environment.checkAlive();
        findings = await check();
        return findings.length === 0;
      });
    } catch (error) {
      throw new Error(`${(error as Error).message} (${findings.join("; ")})`, { cause: error });
    }
  }

  /** Gives a time limit to one of the SDK's waits. Its error says what the moves waited for. */
  async #follow(what: string, wait: (options: MoveWaitOptions) => Promise<unknown>): Promise<void> {
    const { view, environment } = this.#parts;
    const signal = AbortSignal.timeout(movesMsMax);
    let status = "";
    try {
      await wait({
        signal,
        onProgress: ({ moves, plannedCount, waits }) => {
          environment.checkAlive();
          status = [`${moves.length} moves are running, ${plannedCount} planned`, ...waits].join(
            "; ",
          );
          view.show(() => [`      ${status}`]);
        },
      });
    } catch (error) {
      if (error !== signal.reason) throw error;
      const message = `Timed out after ${movesMsMax} ms waiting until ${what} (${status})`;
      throw new Error(message, { cause: error });
    }
  }
}

/** During such a step, the group's checkers accept that a member's session may expire. */
const brokerStep = { kind: "broker", lineup: "sordini+kafkajs", victim: null } as const;

/** Says which broker was killed, and how far the move had come. */
export function describeKill({ nodeId, role, move }: MoveKill): string {
  const [left, total] = [move.bytesLeft, move.bytesTotal].map((bytes) => (bytes ?? 0) >> 10);
  const name = `${move.topic}-${move.partition}`;
  return `node ${nodeId} (the ${role}) while ${name} had ${left} of ${total} KiB left to copy`;
}
