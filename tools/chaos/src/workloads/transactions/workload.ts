import { join } from "node:path";
import * as currentSdk from "@sordini/client";
import { Chance } from "@sordini/toolkit/chance";
import type { CommittedRead, RecordedTransaction } from "@sordini/toolkit/history";
import { untilWithRetries } from "@sordini/toolkit/until";
import { replicated } from "../../cluster/cluster-view.ts";
import { rotations } from "../../cluster/rotations.ts";
import type { Sdk } from "../../cluster/sdk.ts";
import { saveJsonLines } from "../../load/history-file.ts";
import type { Workload, WorkloadContext, WorkloadVerdict } from "../../runner/workload.ts";
import {
  CommittedReader,
  type CommittedReaderOptions,
  readAllCommitted,
} from "./committed-reader.ts";
import { Transactor } from "./transactor.ts";
import { rowsOfTransactions, verdictOf } from "./verdict.ts";

const topic = "chaos-transactions";
const partitions = 6;
/** One transactional id runs with each of these timeouts. */
const requestTimeoutsMs = [1_000, 1_000, 30_000, 30_000];
const transactionalIds = requestTimeoutsMs.map((_, index) => `chaos-${index + 1}`);
const readers = 2;
/** This is below the transaction timeout, so that a timeout cannot pass as a recovery. */
const progressMsMax = 30_000;

/** Transactional producers and `read_committed` readers on a topic of their own. */
export class TransactionsWorkload implements Workload {
  readonly faults = [];
  readonly #sdk: Sdk;
  readonly #history = { transactions: [] as RecordedTransaction[], reads: [] as CommittedRead[] };
  #context!: WorkloadContext;
  #transactors: readonly Transactor[] = [];
  #readers: readonly CommittedReader[] = [];

  constructor(sdk: Sdk = currentSdk) {
    this.#sdk = sdk;
  }

  async start(context: WorkloadContext): Promise<void> {
    this.#context = context;
    const chance = new Chance(context.options.seed);
    await context.client.admin().createTopics([replicated(topic, partitions)]);
    this.#readers = this.#readerOptions("tail").map((options) => new CommittedReader(options));
    this.#transactors = requestTimeoutsMs.map((requestTimeoutMs, index) => {
      return new Transactor({
        ...context,
        bootstrap: context.cluster.bootstrap,
        sdk: this.#sdk,
        transactionalId: transactionalIds[index] as string,
        requestTimeoutMs,
        topic,
        partitions,
        chance: new Chance(chance.between(0, 2 ** 32 - 1)),
        onEnded: (transaction) => this.#history.transactions.push(transaction),
      });
    });
    for (const transactor of this.#transactors) transactor.start();
    await this.untilProgress();
  }

  async untilProgress(): Promise<void> {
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
    const { cluster, credentials } = this.#context;
    await using client = new this.#sdk.Client({ bootstrap: cluster.bootstrap, ...credentials });
    await this.#checkNothingHangs(client);
    for (const options of this.#readerOptions("final")) await readAllCommitted(options);
  }

  async verdict(): Promise<WorkloadVerdict> {
    await this[Symbol.asyncDispose]();
    const { transactions, reads } = this.#history;
    const path = join(this.#context.directory, "transactions.jsonl");
    await saveJsonLines(path, [...transactions, ...reads]);
    const verdict = verdictOf(this.#history);
    const successors = this.#transactors.reduce((sum, { replaced }) => sum + replaced, 0);
    return {
      figures: { ...verdict, successors },
      rows: [...rowsOfTransactions(verdict), ["  successors", String(successors)]],
      violations: [...this.#failures.map(({ message }) => message), ...verdict.violations],
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#transactors, ...this.#readers].map((each) => each.stop()));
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
    const { cluster, credentials, clock } = this.#context;
    const onRead = (read: CommittedRead): void => void this.#history.reads.push(read);
    return rotations(cluster.bootstrap, readers).map((bootstrap, index) => {
      const name = `${prefix}-${index + 1}`;
      return { sdk: this.#sdk, name, bootstrap, credentials, topic, partitions, clock, onRead };
    });
  }

  get #failures(): readonly Error[] {
    return [...this.#transactors, ...this.#readers].flatMap(({ failure }) => failure ?? []);
  }
}
