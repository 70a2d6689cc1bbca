import { setTimeout as sleep } from "node:timers/promises";
import type { Client, Transaction, TransactionalProducer } from "@sordini/client";
import type { Chance } from "@sordini/toolkit/chance";
import type { RecordedTransaction, TransactionOutcome } from "@sordini/toolkit/history";
import type { Credentials } from "../../cluster/credentials.ts";
import type { Sdk } from "../../cluster/sdk.ts";
import type { RunClock } from "../../support/run-clock.ts";

export interface TransactorOptions {
  readonly sdk: Sdk;
  readonly transactionalId: string;
  readonly bootstrap: string;
  readonly credentials?: Credentials | undefined;
  /** A timeout that is shorter than a failover makes commits end with an unknown outcome. */
  readonly requestTimeoutMs: number;
  readonly topic: string;
  readonly partitions: number;
  readonly chance: Chance;
  readonly clock: RunClock;
  readonly onEnded: (transaction: RecordedTransaction) => void;
}

interface OpenTransaction {
  readonly tx: Transaction;
  readonly name: string;
  readonly writes: { value: string; partition: string; offset: number | null }[];
  /** Each promise resolves when a send has succeeded or failed. */
  readonly sends: Promise<unknown>[];
}

type Ending = Pick<RecordedTransaction, "outcome" | "commitRequestedAtMs">;

const writesMax = 8;
const pauseMsMax = 40;
/** A close or a takeover must begin within this time to race with a commit. */
const raceMsMax = 10;

/**
 * Runs random transactions under one transactional id, with a succession of producers, and reports
 * what each producer was told.
 */
export class Transactor {
  readonly #options: TransactorOptions;
  readonly #client: Client;
  #producer: TransactionalProducer;
  #isStopped = false;
  #begun = 0;
  #finished: Promise<void> = Promise.resolve();
  committed = 0;
  /** The number of producers that were replaced by a successor. */
  replaced = 0;
  /** An error that no fault can explain. It ends the transactor. */
  failure: Error | null = null;

  constructor(options: TransactorOptions) {
    const { bootstrap, credentials, transactionalId, requestTimeoutMs } = options;
    this.#options = options;
    this.#client = new options.sdk.Client({
      bootstrap,
      ...credentials,
      clientId: transactionalId,
      requestTimeoutMs,
    });
    this.#producer = this.#client.producer({ transactionalId });
  }

  start(): void {
    this.#finished = this.#run().catch((error: Error) => {
      const message = `${this.#options.transactionalId} failed: ${error.message}`;
      this.failure = new Error(message, { cause: error });
    });
  }

  /** Lets the current transaction end, and closes the producer. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#finished;
    await this.#client.close();
  }

  async #run(): Promise<void> {
    const { chance, onEnded } = this.#options;
    for (let tx = await this.#begin(); tx !== null; tx = await this.#begin()) {
      const open = await this.#write(tx);
      let ending: Ending = { outcome: "unknown" };
      try {
        ending = await this.#end(open);
        await Promise.all(open.sends);
      } finally {
        onEnded({ name: open.name, writes: open.writes, ...ending });
      }
      if (ending.outcome === "committed") this.committed++;
      await sleep(chance.between(0, pauseMsMax));
    }
  }

  /** Begins a transaction, however long the coordinator is unavailable. Returns null if stopped. */
  async #begin(): Promise<Transaction | null> {
    while (!this.#isStopped) {
      try {
        return await this.#producer.transaction();
      } catch (error) {
        if (!(error instanceof this.#options.sdk.SordiniError && error.retriable)) throw error;
        await sleep(pauseMsMax);
      }
    }
    return null;
  }

  /** Sends records to random partitions. Some of them are still in flight when this returns. */
  async #write(tx: Transaction): Promise<OpenTransaction> {
    const { transactionalId, topic, partitions, chance } = this.#options;
    const name = `${transactionalId}/${++this.#begun}`;
    const open: OpenTransaction = { tx, name, writes: [], sends: [] };
    for (let left = chance.between(1, writesMax); left > 0; left--) {
      const partition = chance.between(0, partitions - 1);
      const value = `${name}/${open.writes.length}`;
      const write = { value, partition: `${topic}-${partition}`, offset: null as number | null };
      const send = tx.send(topic, { value, partition }).then(
        ({ offset }) => (write.offset = offset),
        () => null, // `commit` reports the failure.
      );
      open.writes.push(write);
      open.sends.push(send);
      if (chance.isHit(0.3)) await send;
    }
    return open;
  }

  async #end({ tx }: OpenTransaction): Promise<Ending> {
    const draw = this.#options.chance.within(0, 1);
    if (draw < 0.7) return this.#commit(tx);
    if (draw < 0.85) return tx.abort().then(() => ({ outcome: "aborted" }));
    if (draw < 0.9) return this.#commitAfterTakeover(tx);
    if (draw < 0.95) return this.#commitDuringTakeover(tx);
    return this.#closeDuringCommit(tx);
  }

  async #commit(tx: Transaction): Promise<Ending> {
    const { sdk, chance, clock } = this.#options;
    const commitRequestedAtMs = clock.now();
    let outcome = await outcomeOf(sdk, tx.commit());
    if (outcome === "unknown" && chance.isHit(0.5)) outcome = await outcomeOf(sdk, tx.commit());
    return { outcome, commitRequestedAtMs };
  }

  /** The old producer is a zombie: it tries to commit after its successor has fenced it. */
  async #commitAfterTakeover(tx: Transaction): Promise<Ending> {
    await using _zombie = this.#replaceProducer();
    const isFenced = await this.#takeOver();
    const ending = await this.#commit(tx);
    if (!isFenced) return ending;
    if (ending.outcome === "committed") throw new Error("A fenced producer committed");
    return { outcome: "aborted" };
  }

  async #commitDuringTakeover(tx: Transaction): Promise<Ending> {
    await using _predecessor = this.#replaceProducer();
    const commit = this.#raceDelay().then(() => this.#commit(tx));
    const [ending] = await Promise.all([commit, this.#takeOver()]);
    return ending;
  }

  /** The producer disappears without waiting for its commit, as if it had crashed. */
  async #closeDuringCommit(tx: Transaction): Promise<Ending> {
    const predecessor = this.#replaceProducer();
    const close = this.#raceDelay().then(() => predecessor.close({ timeoutMs: 0 }));
    const [ending] = await Promise.all([this.#commit(tx), close]);
    return ending;
  }

  /** Creates a successor, and returns the old producer, which is not fenced yet. */
  #replaceProducer(): TransactionalProducer {
    const predecessor = this.#producer;
    this.#producer = this.#client.producer({ transactionalId: this.#options.transactionalId });
    this.replaced++;
    return predecessor;
  }

  /** Makes the current producer fence its predecessor. Returns false if stopped before that. */
  async #takeOver(): Promise<boolean> {
    const tx = await this.#begin();
    await tx?.abort();
    return tx !== null;
  }

  #raceDelay(): Promise<void> {
    return sleep(this.#options.chance.between(0, raceMsMax));
  }
}

async function outcomeOf(sdk: Sdk, commit: Promise<void>): Promise<TransactionOutcome> {
  try {
    await commit;
    return "committed";
  } catch (error) {
    if (error instanceof sdk.TransactionAbortedError) return "aborted";
    if (error instanceof sdk.TransactionOutcomeUnknownError) return "unknown";
    throw error;
  }
}
