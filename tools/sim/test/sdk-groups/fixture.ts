import { offsetsTopic, coordinatorPartitionOf } from "@sordini/broker";
import {
  type ClientOptions,
  type ConsumedRecord,
  type Consumer,
  type ConsumerOptions,
  string,
} from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { createSdk } from "../../src/workload/sdk-client.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

export const orders = { name: "orders", key: string, value: string } as const;
export type Order = ConsumedRecord<string, string>;
type ServiceOptions = ConsumerOptions & Pick<ClientOptions, "logger">;
const group = "billing";

/** A group member in its own process. */
export interface Service {
  readonly process: SimProcess;
  readonly consumer: Consumer;
  /** The hooks that were called, each with its number of partitions. */
  readonly hookCalls: string[];
}

/** SDK group members and three real brokers, in virtual time. */
export class GroupFixture {
  readonly small: SmallCluster;
  readonly process: SimProcess;
  readonly sdk: ReturnType<typeof createSdk>;
  /** The values that any member has processed. */
  readonly seen: (string | null)[] = [];
  readonly #partitions: number;
  #sent = 0;

  constructor(small: SmallCluster, partitions: number) {
    this.small = small;
    this.#partitions = partitions;
    this.process = small.cluster.newClient();
    this.sdk = createSdk(small.cluster, this.process);
  }

  /** Creates `orders`, and then advances virtual time until the body has finished. */
  async runToEnd(body: () => Promise<void>, withinMs?: number): Promise<void> {
    let isOver = false;
    const finished = this.create(orders.name, this.#partitions).then(body);
    await Promise.all([
      finished.finally(() => (isOver = true)),
      this.small.until(() => isOver, withinMs),
    ]);
  }

  async create(name: string, partitions = 1): Promise<void> {
    const config = { "retention.ms": "-1", "retention.bytes": "-1" };
    await this.sdk.admin().createTopics([{ name, partitions, replicationFactor: 3, config }]);
  }

  /** Sends consecutive numbers, starting at 0, to the partitions in turn. */
  async send(count: number, keyOf: (n: number) => string | null = () => null): Promise<void> {
    const records = Array.from({ length: count }, () => {
      const n = this.#sent++;
      return { key: keyOf(n), value: `${n}`, partition: n % this.#partitions };
    });
    await using producer = this.sdk.producer({ batchBytes: 256 });
    await producer.sendMany(orders, records);
  }

  service({ logger, ...options }: ServiceOptions = {}): Service {
    const process = this.small.cluster.newClient();
    const hookCalls: string[] = [];
    const consumer = createSdk(this.small.cluster, process, { logger }).consumer({
      group,
      from: "earliest",
      onAssigned: ({ length }) => hookCalls.push(`assigned ${length}`),
      onRevoked: ({ length }) => hookCalls.push(`revoked ${length}`),
      onLost: ({ length }) => hookCalls.push(`lost ${length}`),
      ...options,
    });
    return { process, consumer, hookCalls };
  }

  /** Starts a service whose loop takes `workMs` for each record. */
  reader(options: ServiceOptions = {}, workMs = 1): Service & { readonly ended: Promise<void> } {
    const service = this.service({ autoCommitMs: 1_000, ...options });
    const read = async (): Promise<void> => {
      for await (const { value } of service.consumer.subscribe(orders)) {
        await service.process.sleep(workMs);
        this.seen.push(value);
      }
    };
    return { ...service, ended: read() };
  }

  kill({ process }: Service): void {
    process.kill();
    this.small.cluster.network.ended(process, "reset");
  }

  get coordinator() {
    return this.coordinatorOf(group);
  }

  coordinatorOf(groupId: string) {
    const { cluster } = this.small;
    const partitions = topicByName(cluster.image, offsetsTopic)?.partitions;
    return cluster.node(
      partitions?.get(coordinatorPartitionOf(groupId, partitions.size))?.leader ?? -1,
    );
  }

  /** Returns the committed offset of each partition. */
  async committed(): Promise<(number | null)[]> {
    const all = Array.from({ length: this.#partitions }, (_, partition) =>
      ordersPartition(partition),
    );
    return (await this.sdk.consumer({ group }).committed(all)).map(({ offset }) => offset);
  }

  /** Waits for the condition, and resolves to the elapsed virtual milliseconds. */
  async until(condition: () => boolean, withinMs = 20_000): Promise<number> {
    for (let ms = 0; ms < withinMs; ms += 5) {
      if (condition()) return ms;
      await this.process.sleep(5);
    }
    throw new Error(
      `the condition did not hold within ${withinMs} virtual ms: ${condition.toString()}`,
    );
  }

  untilEachHas(count: number, ...services: readonly Service[]): Promise<number> {
    return this.until(() => services.every(({ consumer }) => consumer.assignment.length === count));
  }
}

export function ordersPartition(partition: number) {
  return { topic: orders.name, partition };
}

/** Wraps a test body with a new cluster in which `orders` has this many partitions. */
export function withCluster(
  partitions: number,
  body: (withCluster: GroupFixture) => Promise<void>,
  withinMs?: number,
) {
  return async (): Promise<void> => {
    const fixture = new GroupFixture(await SmallCluster.started(), partitions);
    await fixture.runToEnd(() => body(fixture), withinMs);
  };
}
