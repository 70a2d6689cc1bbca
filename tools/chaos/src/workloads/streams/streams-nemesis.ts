import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { nodeNames } from "../../faults/victims.ts";
import type { LiveView } from "../../support/live-view.ts";
import type { RunContext } from "../../load-run.ts";
import { AppView } from "../app-view.ts";
import { InstanceProcess } from "../../cluster/instance-process.ts";
import { loyalty, payments } from "./topology.ts";

/** How often each fault has been injected. A kill is one SIGKILL of one process. */
export interface FaultCounts {
  instanceKills: number;
  /** The instance kills after which the state directory was deleted. */
  wipes: number;
  brokerKills: number;
  zombies: number;
  restarts: number;
}

const instanceCount = 3;
const calmMsMax = 1500;
const inputs = [payments.name, `${loyalty.name}-by-account-repartition`];

/** Runs the instances of the app, and injects faults into them and into the brokers. */
export class StreamsNemesis implements AsyncDisposable {
  readonly app: AppView;
  readonly counts: FaultCounts;
  readonly #context: RunContext;
  readonly #view: LiveView;
  /** Every process that was started, including those that have ended. */
  readonly #processes: InstanceProcess[] = [];

  constructor(context: RunContext, view: LiveView, counts: FaultCounts) {
    this.#context = context;
    this.#view = view;
    this.counts = counts;
    this.app = new AppView(context.client, loyalty.name, () => this.#processes);
    for (let number = 1; number <= instanceCount; number++) {
      this.#start(join(context.cluster.directory, `state-${number}`));
    }
  }

  get running(): InstanceProcess[] {
    return this.#processes.filter(({ isRunning }) => isRunning);
  }

  /** Injects every kind of fault in random order, again and again, until `kills` are reached. */
  async run(kills: number): Promise<void> {
    const { chance, clock } = this.#context;
    const { counts } = this;
    await this.app.untilBalanced();
    await this.app.untilProgress(inputs);
    while (counts.instanceKills + counts.brokerKills < kills) {
      const round = this.#faults();
      while (round.length > 0) {
        // This pause is short, so that some faults hit a rebalance or a hydration.
        await sleep(chance.between(0, calmMsMax));
        const startedMs = clock.now();
        const description = await round.splice(chance.between(0, round.length - 1), 1)[0]?.();
        await this.app.untilProgress(inputs);
        const elapsedMs = Math.round(clock.now() - startedMs);
        this.#view.log(`${description}; every task was committing again after ${elapsedMs} ms`);
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#processes.map((each) => each.kill()));
  }

  /** Each fault resolves to its description. */
  #faults(): (() => Promise<string>)[] {
    const killOwner = async (wipe: boolean) => this.#kill(await this.#pickOwner(), { wipe });
    const together = async (faults: Promise<string>[]) => (await Promise.all(faults)).join(", ");
    return [
      () => killOwner(false),
      () => killOwner(true),
      () => this.#killBroker(),
      () => together([this.#killBroker(), killOwner(false)]),
      () => together(this.running.map((each, index) => this.#kill(each, { wipe: index === 0 }))),
      () => this.#makeZombie(),
      () => this.#restart(),
    ];
  }

  async #kill(victim: InstanceProcess, { wipe }: { wipe: boolean }): Promise<string> {
    await victim.kill();
    this.counts.instanceKills++;
    if (wipe) {
      rmSync(victim.stateDir, { recursive: true, force: true });
      this.counts.wipes++;
    }
    this.#start(victim.stateDir);
    return `kill -9 ${victim.name}${wipe ? " and wipe its state" : ""}`;
  }

  async #killBroker(): Promise<string> {
    const { nodeIds } = await this.#context.nemesis.killAndRecover("random");
    this.counts.brokerKills++;
    return `kill -9 ${nodeNames(nodeIds)}`;
  }

  /** Pauses an instance until others have committed in its tasks, and then lets it continue. */
  async #makeZombie(): Promise<string> {
    const { app } = this;
    const victim = await this.#pickOwner();
    victim.signal("SIGSTOP");
    const what = `${victim.name} has lost its partitions`;
    await app.until(what, async () => !(await app.assignments()).has(victim.name));
    await app.untilProgress(inputs);
    victim.signal("SIGCONT");
    await app.untilBalanced();
    this.counts.zombies++;
    return `Pause ${victim.name} until it is a zombie`;
  }

  async #restart(): Promise<string> {
    const victim = await this.#pickOwner();
    await victim.stop();
    this.#start(victim.stateDir);
    this.counts.restarts++;
    return `Restart ${victim.name} gracefully`;
  }

  /** Picks an instance that has partitions, because a fault of any other would prove little. */
  async #pickOwner(): Promise<InstanceProcess> {
    let owners: InstanceProcess[] = [];
    await this.app.until("an instance has partitions", async () => {
      const assignments = await this.app.assignments();
      owners = this.running.filter(({ name }) => assignments.has(name));
      return owners.length > 0;
    });
    return this.#context.chance.pick(owners);
  }

  #start(stateDir: string): void {
    const { cluster, chance } = this.#context;
    const isStandby = chance.isHit(0.5);
    const name = `instance-${this.#processes.length + 1}${isStandby ? "-standby" : ""}`;
    const instance = new InstanceProcess({
      name,
      program: new URL("./instance.ts", import.meta.url),
      bootstrap: cluster.bootstrap,
      stateDir,
      logFile: join(cluster.directory, `${name}.log`),
      environment: { STANDBY: String(isStandby) },
    });
    this.#processes.push(instance);
  }
}
