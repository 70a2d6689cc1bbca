import type { Clock } from "@sordini/base";
import { type ClientApi, type ConsumerOptions, string, type Transaction } from "@sordini/client";
import {
  type CommittedStore,
  LocalState,
  type LocalStateOptions,
  MemoryStoreProvider,
  type Subtopology,
} from "@sordini/streams/internal";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, withCluster } from "../sdk-groups/fixture.ts";

export const changelog = { name: "shop-counts-changelog", key: string, value: string } as const;
export const target = { store: "counts", partition: 0 };
export const never = new AbortController().signal;
export const hourMs = 3_600_000;

type Entries = Record<string, string | null>;

/** A changelog with two partitions on three real brokers, in virtual time. */
export class HydrationFixture {
  readonly cluster: GroupFixture;
  readonly stores = new MemoryStoreProvider("instance");
  /** The reason of each rebuild. */
  readonly rebuilds: unknown[] = [];
  readonly errors: unknown[] = [];
  /** Moves the clocks of the instances, but neither their timers nor the brokers. */
  skippedMs = 0;
  readonly #producer;

  constructor(cluster: GroupFixture) {
    this.cluster = cluster;
    this.#producer = cluster.sdk.producer({ transactionalId: "owner" });
  }

  async create(settings: Record<string, string> = {}): Promise<void> {
    const config = { "cleanup.policy": "compact", "retention.ms": "-1", ...settings };
    const topic = { name: changelog.name, partitions: 2, replicationFactor: 3, config };
    await this.cluster.sdk.admin().createTopics([topic]);
  }

  async start(options: Partial<LocalStateOptions> = {}, layout = "count"): Promise<LocalState> {
    const { cluster } = this.cluster.small;
    const process = cluster.newClient();
    const clock: Clock = {
      monotonicMs: () => process.monotonicMs() + this.skippedMs,
      wallMs: () => process.wallMs() + this.skippedMs,
    };
    const stores = [{ name: "counts", changelogTopic: changelog.name, layout }];
    const subtopology = { sources: [{ topicName: "orders" }], nodes: [], stores };
    const state = new LocalState({
      client: createSdk(cluster, process),
      clock,
      timers: process,
      stores: this.stores,
      partitionCounts: new Map([[subtopology as unknown as Subtopology, 2]]),
      logger: {
        debug() {},
        info() {},
        warn: ({ reason }, message) => {
          if (message.includes("will be rebuilt")) this.rebuilds.push(reason);
        },
      },
      onError: (error) => this.errors.push(error),
      ...options,
    });
    await state.start();
    return state;
  }

  /** Starts an instance, hydrates partition 0, and returns its entries after closing again. */
  async hydrate(options: Partial<LocalStateOptions> = {}, layout?: string): Promise<Entries> {
    const state = await this.start(options, layout);
    const entries = await entriesOf(await state.acquire(target, never));
    await state.close();
    return entries;
  }

  /** Writes the entries in a transaction that stays open. */
  async begin(entries: Entries, partition = 0) {
    const transaction: Transaction = await this.#producer.transaction();
    const records = Object.entries(entries).map(([key, value]) => ({ key, value, partition }));
    const sent = await transaction.sendMany(changelog, records);
    return { transaction, nextOffset: (sent.at(-1)?.offset as number) + 1 };
  }

  /** Returns the offset after the last record. */
  async commit(entries: Entries, partition = 0): Promise<number> {
    const { transaction, nextOffset } = await this.begin(entries, partition);
    await transaction.commit();
    return nextOffset;
  }

  /** Returns the committed values that the changelog still has. */
  async values(): Promise<(string | null)[]> {
    const consumer = this.cluster.sdk.consumer({ from: "earliest", stopAtEnd: true });
    const values = [];
    for await (const { value } of consumer.subscribe(changelog)) values.push(value);
    return values;
  }

  /** Returns a client whose consumers fetch only after `started`, and pause after each batch. */
  slowClient(started: Promise<void>, overrides: ConsumerOptions = {}): ClientApi {
    const { cluster } = this.cluster.small;
    const process = cluster.newClient();
    const client = createSdk(cluster, process);
    const newConsumer = client.consumer.bind(client);
    client.consumer = (options) => {
      const consumer = newConsumer({ ...options, ...overrides });
      const batches = consumer.batches.bind(consumer);
      consumer.batches = async function* (sources, iteration) {
        await started;
        for await (const batch of batches(sources, iteration)) {
          yield batch;
          await process.sleep(10);
        }
      };
      return consumer;
    };
    return client;
  }

  sleep(delayMs: number): Promise<void> {
    return this.cluster.process.sleep(delayMs);
  }
}

export async function entriesOf(store: CommittedStore): Promise<Entries> {
  return Object.fromEntries(await store.scan({ from: "", to: "~", limit: 100_000 }));
}

export function withChangelog(
  body: (fixture: HydrationFixture) => Promise<void>,
  settings: Record<string, string> = {},
) {
  return withCluster(1, async (cluster) => {
    const fixture = new HydrationFixture(cluster);
    await fixture.create(settings);
    await body(fixture);
  });
}
