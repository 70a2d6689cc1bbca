import type { Chance } from "@sordini/toolkit/chance";
import type { InstanceProcess } from "../cluster/instance-process.ts";
import { clientFault, type Heal } from "../faults/client-fault.ts";
import type { FaultContext, FaultKind, PreparedFault } from "../faults/fault.ts";
import { kill } from "../faults/kill.ts";
import type { AppView } from "./app-view.ts";
import type { Instances } from "./instances.ts";

/** The faults call these only after the workload has started. */
interface AppWorkload {
  readonly app: () => AppView;
  readonly untilProgress: () => Promise<void>;
}

/** The faults of the instances of a Streams app. */
export class AppFaults {
  readonly #instances: Instances;
  readonly #workload: AppWorkload;

  readonly kinds: readonly FaultKind[] = [
    clientFault({
      name: "kill-instance",
      description: "SIGKILL an instance, and restart it with its state",
      inject: async (chance) => this.#instances.replace(await this.#pickOwner(chance), "kill"),
    }),
    clientFault({
      name: "wipe-instance",
      description: "SIGKILL an instance, and restart it without its state",
      inject: async (chance) => this.#instances.replace(await this.#pickOwner(chance), "wipe"),
    }),
    clientFault({
      name: "kill-instances",
      description: "SIGKILL all instances, and wipe the state of one",
      inject: () => this.#killAll(),
    }),
    clientFault({
      name: "pause-instance",
      description: "SIGSTOP an instance until others have committed in its tasks",
      needs: ["procfs"],
      inject: async (chance) => this.#makeZombie(await this.#pickOwner(chance)),
    }),
    clientFault({
      name: "restart-instance",
      description: "SIGTERM an instance and restart it",
      inject: async (chance) => this.#instances.replace(await this.#pickOwner(chance), "stop"),
    }),
    {
      ...kill,
      name: "kill-in-hydration",
      description: "wipe an instance, and SIGKILL its successor or a node as it gets partitions",
      scope: "exclusive",
      prepare: (context, chance) => this.#prepareKillInHydration(context, chance),
    },
  ];

  constructor(instances: Instances, workload: AppWorkload) {
    this.#instances = instances;
    this.#workload = workload;
  }

  get #app(): AppView {
    return this.#workload.app();
  }

  async #killAll(): Promise<Heal> {
    const instances = this.#instances;
    const { running } = instances;
    await Promise.all(running.map((each, at) => instances.replace(each, at > 0 ? "kill" : "wipe")));
    return () => `${running.map(({ name }) => name).join(", ")} exited`;
  }

  /** The successor has no state, so it begins to hydrate when the rebalance gives it partitions. */
  #prepareKillInHydration(context: FaultContext, chance: Chance): PreparedFault {
    const successor = () => this.#instances.all.at(-1) as InstanceProcess;
    const killSuccessor = clientFault({
      name: "kill-successor",
      description: "kill -9 an instance",
      inject: () => this.#instances.replace(successor(), "kill"),
    });
    const killing = chance.pick([kill, killSuccessor]).prepare(context, chance);
    return {
      ...killing,
      text: `${killing.text} during a hydration`,
      setUp: async () => {
        await this.#instances.replace(await this.#pickOwner(chance), "wipe");
        const { name } = successor();
        const hasPartitions = async () => (await this.#app.assignments()).has(name);
        await this.#app.until(`${name} has partitions`, hasPartitions);
      },
    };
  }

  async #makeZombie(victim: InstanceProcess): Promise<Heal> {
    const app = this.#app;
    const resume = this.#instances.pause(victim);
    const what = `${victim.name} has lost its partitions`;
    await app.until(what, async () => !(await app.assignments()).has(victim.name));
    await this.#workload.untilProgress();
    return async () => {
      const evidence = await resume();
      await app.untilBalanced();
      return evidence;
    };
  }

  /** Picks an instance that has partitions, because a fault of any other would prove little. */
  async #pickOwner(chance: Chance): Promise<InstanceProcess> {
    let owners: InstanceProcess[] = [];
    await this.#app.until("an instance has partitions", async () => {
      const assignments = await this.#app.assignments();
      owners = this.#instances.running.filter(({ name }) => assignments.has(name));
      return owners.length > 0;
    });
    return chance.pick(owners);
  }
}
