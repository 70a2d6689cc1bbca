import { createWriteStream } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import * as currentSdk from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import type { CommittedRead, RecordedTransaction } from "@sordini/toolkit/history";
import { untilWithRetries } from "@sordini/toolkit/until";
import { ClusterView } from "../../cluster/cluster-view.ts";
import { rotations } from "../../cluster/rotations.ts";
import type { Sdk } from "../../cluster/sdk.ts";
import type { Workload, WorkloadContext } from "../../runner/workload.ts";
import {
  CommittedReader,
  type CommittedReaderOptions,
  readAllCommitted,
} from "./committed-reader.ts";
import { Transactor } from "./transactor.ts";
import { type TransactionsVerdict, verdictOf } from "./verdict.ts";

const topic = "chaos-transactions";
const partitions = 6;
/** One transactional id runs with each of these timeouts. */
const requestTimeoutsMs = [1_000, 1_000, 30_000, 30_000];
const transactionalIds = requestTimeoutsMs.map((_, index) => `chaos-${index + 1}`);
const readers = 2;
/** This is below the transaction timeout, so that a timeout cannot pass as a recovery. */
const progressMsMax = 30_000;
const inSyncMsMax = 60_000;

/** Transactional producers and `read_committed` readers on a topic of their own. */
export class TransactionsWorkload implements Workload {
  readonly #sdk: Sdk;
  readonly #chance: Chance;
  readonly #history = { transactions: [] as RecordedTransaction[], reads: [] as CommittedRead[] };
  #context: WorkloadContext | null = null;
  #transactors: readonly Transactor[] = [];
  #readers: readonly CommittedReader[] = [];

  constructor(seed: number, sdk: Sdk = currentSdk) {
    this.#sdk = sdk;
    this.#chance = new Chance(seed);
  }

  async start(context: WorkloadContext): Promise<void> {
    this.#context = context;
    const config = { "min.insync.replicas": "2" };
    await context.admin.createTopics([{ name: topic, partitions, replicationFactor: 3, config }]);
    this.#readers = this.#readerOptions("tail").map((options) => new CommittedReader(options));
    this.#transactors = requestTimeoutsMs.map((requestTimeoutMs, index) => {
      return new Transactor({
        ...context,
        sdk: this.#sdk,
        transactionalId: transactionalIds[index] as string,
        requestTimeoutMs,
        topic,
        partitions,
        chance: new Chance(this.#chance.between(0, 2 ** 32 - 1)),
        onEnded: (transaction) => this.#history.transactions.push(transaction),
      });
    });
    for (const transactor of this.#transactors) transactor.start();
    await this.untilRecovered();
  }

  async untilRecovered(): Promise<void> {
    const counters = (): number[] => [
      ...this.#transactors.map(({ committed }) => committed),
      ...this.#readers.flatMap(({ positions }) => positions),
    ];
    const before = counters();
    const what = "every transactional id commits and every reader advances in every partition";
    await this.#until(what, () => counters().every((now, index) => now !== before[index]));
  }

  async finish(): Promise<void> {
    await Promise.all(this.#transactors.map((transactor) => transactor.stop()));
    const { bootstrap, credentials, admin } = this.#started;
    await using client = new this.#sdk.Client({ bootstrap, ...credentials });
    await this.#checkNothingHangs(client);
    for (const options of this.#readerOptions("final")) await readAllCommitted(options);
    // The run goes on to compare the replicas of all topics.
    for (const name of [topic, "__transaction_state"]) {
      await new ClusterView(admin, name).untilInSync(inSyncMsMax);
    }
  }

  async close(): Promise<readonly string[]> {
    await Promise.all([...this.#transactors, ...this.#readers].map((each) => each.stop()));
    const file = createWriteStream(join(this.#started.directory, "transactions.jsonl"));
    await pipeline(linesOf([...this.#history.transactions, ...this.#history.reads]), file);
    return [...this.#failures.map(({ message }) => message), ...this.verdict().violations];
  }

  verdict(): TransactionsVerdict {
    return verdictOf(this.#history);
  }

  /** The number of producers that were replaced by a successor. */
  get replaced(): number {
    return this.#transactors.reduce((sum, { replaced }) => sum + replaced, 0);
  }

  /**
   * Commits a last record to every partition, which a reader gets only if no earlier transaction is
   * still open. Then takes over every transactional id, which succeeds only if its coordinator is
   * not stuck in ending a transaction. In the opposite order, the takeovers would abort the
   * transactions that this looks for.
   */
  async #checkNothingHangs(client: currentSdk.Client): Promise<void> {
    const name = "chaos-last";
    await using producer = client.producer({ transactionalId: name });
    await using tx = await producer.transaction();
    const records = Array.from({ length: partitions }, (_, partition) => {
      return { partition, value: `${name}/${partition}` };
    });
    const writes = (await tx.sendMany(topic, records)).map(({ partition, offset }) => {
      return { value: `${name}/${partition}`, partition: `${topic}-${partition}`, offset };
    });
    await tx.commit();
    this.#history.transactions.push({ name, outcome: "committed", writes });
    await this.#until("no transaction hangs, so that the readers get the last records", () =>
      this.#readers.every(({ positions }) =>
        writes.every(({ offset }, partition) => (positions[partition] ?? 0) > offset),
      ),
    );
    for (const transactionalId of transactionalIds) {
      await using successor = client.producer({ transactionalId });
      await successor.transaction();
    }
  }

  #until(what: string, holds: () => boolean): Promise<void> {
    return untilWithRetries({ what, maxMs: progressMsMax }, async () => {
      const [failure] = this.#failures;
      if (failure !== undefined) throw failure;
      return holds();
    });
  }

  #readerOptions(prefix: string): CommittedReaderOptions[] {
    const { bootstrap: all, credentials, clock } = this.#started;
    const onRead = (read: CommittedRead): void => void this.#history.reads.push(read);
    return rotations(all, readers).map((bootstrap, index) => {
      const name = `${prefix}-${index + 1}`;
      return { sdk: this.#sdk, name, bootstrap, credentials, topic, partitions, clock, onRead };
    });
  }

  get #failures(): readonly Error[] {
    return [...this.#transactors, ...this.#readers].flatMap(({ failure }) => failure ?? []);
  }

  get #started(): WorkloadContext {
    if (this.#context === null) throw new Error("The workload has not been started");
    return this.#context;
  }
}

function* linesOf(values: readonly object[]): Generator<string> {
  for (const value of values) yield `${JSON.stringify(value)}\n`;
}
