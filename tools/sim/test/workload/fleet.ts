import type { QueueRunOptions } from "@sordini/client";
import { createSdk } from "../../src/workload/sdk-client.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { orders } from "../sdk-groups/fixture.ts";
import { SlowWorld } from "../slow-world/world.ts";
import { waitLogger } from "../wait-logger.ts";

export type Work = (job: number, process: SimProcess, context: { signal: AbortSignal }) => unknown;

export const once = { retry: { attempts: 1 } };

/** The SDK's workers, each in its own process, on three brokers whose locks last a minute. */
export class Fleet {
  readonly world: SlowWorld;
  readonly starts: number[] = [];
  readonly startTimes: number[] = [];
  blockedReports = 0;

  constructor(world: SlowWorld) {
    this.world = world;
  }

  get nowMs(): number {
    return this.world.process.monotonicMs();
  }

  start(work: Work, options: QueueRunOptions, group?: string) {
    const { cluster } = this.world.small;
    const process = cluster.newClient();
    const client = createSdk(cluster, process, {
      logger: waitLogger(() => void this.blockedReports++),
    });
    const queue = client.queue(orders, group === undefined ? {} : { group });
    void queue.run(({ value }, context) => {
      if (process.isDead) return undefined;
      this.starts.push(Number(value));
      this.startTimes.push(this.nowMs);
      return work(Number(value), process, context);
    }, options);
    return { process, client, queue };
  }

  started(count: number): Promise<number> {
    return this.world.until(() => this.starts.length >= count, 120_000);
  }

  kill(process: SimProcess): void {
    process.kill();
    this.world.small.cluster.network.ended(process, "reset");
  }

  async block(process: SimProcess, ms: number): Promise<void> {
    process.pause();
    await this.world.process.sleep(ms);
    process.resume();
  }

  async restart(nodeId: number): Promise<void> {
    const { cluster } = this.world.small;
    await new Promise<void>((resolve) => cluster.node(nodeId).stop(resolve));
    await this.world.process.sleep(7_000);
    cluster.node(nodeId).start();
    await this.world.process.sleep(7_000);
  }

  /** Waits until no job is unfinished, and returns the number of starts and of dead jobs. */
  async drained(topic: string = orders.name) {
    for (;;) {
      await this.world.process.sleep(1_000);
      const { ready, active, retrying, dead } = await this.world.sdk.queue(topic).counts();
      if (ready + active + retrying === 0) return { starts: this.starts.length, dead };
    }
  }
}

export function withJobs(count: number, body: (fleet: Fleet, world: SlowWorld) => Promise<void>) {
  return SlowWorld.run({ seed: 1 }, async (world) => {
    await world.send(count);
    await body(new Fleet(world), world);
  });
}
