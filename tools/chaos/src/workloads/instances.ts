import { rmSync } from "node:fs";
import type { InstanceProcess } from "../cluster/instance-process.ts";
import type { Heal } from "../faults/client-fault.ts";
import { Freeze } from "../faults/freeze.ts";

/** Spawns a process with the given state directory. `number` counts all processes from 1. */
type Spawn = (number: number, stateDir: string) => InstanceProcess;

/** The processes of a workload, with their faults. Disposing of it kills them. */
export class Instances implements AsyncDisposable {
  /** Every process that was started, including those that have ended. */
  readonly all: InstanceProcess[] = [];
  readonly #spawn: Spawn;

  constructor(spawn: Spawn) {
    this.#spawn = spawn;
  }

  get running(): InstanceProcess[] {
    return this.all.filter(({ isRunning }) => isRunning);
  }

  start(stateDir: string): InstanceProcess {
    const instance = this.#spawn(this.all.length + 1, stateDir);
    this.all.push(instance);
    return instance;
  }

  /** Throws if a process has exited by itself. */
  check(): void {
    for (const instance of this.all) instance.check();
  }

  /** Ends a process and starts another. `wipe` kills it and deletes its state directory. */
  async replace(victim: InstanceProcess, how: "kill" | "wipe" | "stop"): Promise<Heal> {
    victim.check();
    await (how === "stop" ? victim.stop() : victim.kill());
    if (how === "wipe") rmSync(victim.stateDir, { recursive: true, force: true });
    const { name } = this.start(victim.stateDir);
    return () => `${victim.name} exited and was replaced by ${name}`;
  }

  pause(victim: InstanceProcess): Heal {
    const freeze = new Freeze([victim]);
    freeze.begin();
    return async () => `${victim.name} had ${await freeze.end()}`;
  }

  /** Stops the processes gracefully. Rejects if one fails. */
  async stop(): Promise<void> {
    await Promise.all(this.running.map((instance) => instance.stop()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.all.map((instance) => instance.kill()));
  }
}
