import { ClusterClient } from "@sordini/client/internal";
import { defaultControllerConfig } from "@sordini/controller";
import { defaultRaftOptions } from "@sordini/raft";
import { Chance } from "@sordini/toolkit/chance";
import { keepsAll, type Shape } from "../../src/cluster/shape.ts";
import { asKafka3 } from "../../src/network/kafka3-view.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { GroupFixture, orders } from "../sdk-groups/fixture.ts";
import { type Conditions, slowHost } from "./slow-host.ts";

export interface WorldOptions extends Conditions {
  readonly seed: number;
  /** If true, the SDK uses classic groups and version 1 of transactions. */
  readonly looksLikeKafka3?: boolean;
}

export const partitionCount = 3;
const sessionMs = 45_000;
const runMsMax = 30 * 60_000;

/** The brokers have the timeouts of production, and little to do in the background. */
const shape: Partial<Shape> = {
  controllers: 1,
  combined: true,
  raft: defaultRaftOptions,
  controller: defaultControllerConfig,
  storage: {},
  retention: keepsAll,
  segmentBytes: 1 << 20,
  replicaLagMs: 30_000,
  configs: {
    "group.consumer.session.timeout.ms": `${sessionMs}`,
    // A job may run again when its lock expires, so a lock has to outlast the longest block.
    "group.share.record.lock.duration.ms": "60000",
    "offsets.retention.check.interval.ms": "600000",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms": "10000",
    "transactional.id.expiration.ms": "86400000",
    "sordini.log.scrubber.backoff.ms": "86400000",
    "log.cleaner.backoff.ms": "86400000",
    "log.roll.ms": "86400000",
    "log.message.timestamp.before.max.ms": "86400000",
  },
};

/** A healthy cluster. Only the clients from `newHost` are subject to the conditions. */
export class SlowWorld extends GroupFixture {
  readonly options: WorldOptions;
  readonly chance: Chance;

  constructor(small: SmallCluster, options: WorldOptions) {
    super(small, partitionCount);
    this.options = options;
    this.chance = new Chance(options.seed);
  }

  /** Runs a program on a new cluster that has the topic `orders`. */
  static async run(options: WorldOptions, program: (world: SlowWorld) => Promise<void>) {
    const small = await SmallCluster.started(shape);
    const world = new SlowWorld(small, options);
    let isOver = false;
    const finished = world.create(orders.name, partitionCount).then(() => program(world));
    const running = small.world.run(runMsMax, () => isOver);
    const inTime = running.then((isDone) => {
      if (!isDone) throw new Error("The program did not finish within 30 virtual minutes");
    });
    await Promise.all([finished.finally(() => (isOver = true)), inTime]);
  }

  /** Returns a client with default options, in a process of its own. */
  newHost() {
    const { cluster } = this.small;
    const host = slowHost(cluster, this.options, this.chance);
    const { process } = host;
    const sockets = this.options.looksLikeKafka3 ? asKafka3(host, sessionMs) : host;
    const bootstrap = cluster.brokerIds.map((id) => `node-${id}:${id}`);
    const runtime = { clock: process, timers: process, rng: this.chance.rng, sockets };
    return { process, client: new ClusterClient({ bootstrap }, runtime) };
  }

  /** Waits for the condition. Rejects if one of the loops ends first. */
  async waitFor(condition: () => boolean | Promise<boolean>, loops: readonly Promise<unknown>[]) {
    const ended = Promise.race(loops).then(() => Promise.reject(new Error("A loop has ended")));
    const poll = async (): Promise<void> => {
      while (!(await condition())) await this.process.sleep(5_000);
    };
    await Promise.race([poll(), ended]);
  }

  /** Returns the committed values of a topic, as numbers. */
  async read(name: string): Promise<number[]> {
    const values: number[] = [];
    await using consumer = this.sdk.consumer({ from: "earliest", stopAtEnd: true });
    for await (const { value } of consumer.subscribe({ ...orders, name })) {
      values.push(Number(value));
    }
    return values;
  }
}
