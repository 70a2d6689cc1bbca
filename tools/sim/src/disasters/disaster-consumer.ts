import { type Consumer, string } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import type { RecordName } from "@sordini/toolkit/history";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { rackOf } from "../cluster/shape.ts";
import { createSdk } from "../workload/sdk-client.ts";
import { permanentTopic } from "../workload/topics.ts";
import type { SimProcess } from "../world/sim-process.ts";
import type { DisasterRun } from "./disaster-run.ts";

const catchUpMsMax = 60_000;
const pollMs = 20;

/** An SDK consumer that reads through all disasters, and must skip nothing (KIP-320). */
export class DisasterConsumer {
  readonly #run: DisasterRun;
  readonly #process: SimProcess;
  readonly #consumer: Consumer;
  readonly #received = new Set<RecordName>();
  #failure: Error | null = null;

  constructor(run: DisasterRun) {
    const { cluster } = run;
    this.#run = run;
    this.#process = cluster.newClient();
    this.#consumer = createSdk(cluster, this.#process, { requestTimeoutMs: 2_000 }).consumer({
      from: 0,
      outOfRange: "earliest",
      topicTimeoutMs: catchUpMsMax,
      rack: rackOf(cluster.shape, this.#process.nodeId) ?? "",
    });
    this.#read().catch((error: unknown) => (this.#failure = error as Error));
    void this.#pauseInOutages();
  }

  /** Resumes the consumer. Throws InvariantViolation (I24) unless it receives all these records. */
  async checkReceives(names: readonly RecordName[]): Promise<void> {
    const { acknowledged, cluster } = this.#run;
    const isMissing = (name: RecordName): boolean =>
      !this.#received.has(name) && (acknowledged.get(name) ?? -1) >= this.#run.deletedTo;
    const untilMs = cluster.nowMs + catchUpMsMax;
    for (let name = names.find(isMissing); name !== undefined; name = names.find(isMissing)) {
      const offset = acknowledged.get(name) as number;
      const position = this.#consumer.position({ topic: permanentTopic, partition: 0 }) ?? 0;
      // A position beyond the record proves nothing until the consumer has read a later record.
      const hasPassed = names.slice(names.indexOf(name)).some((each) => this.#received.has(each));
      if (hasPassed || this.#failure !== null || cluster.nowMs >= untilMs) {
        const state = this.#failure?.message ?? `its position is ${position}`;
        const message = `the consumer did not receive record ${name} at offset ${offset}: ${state}`;
        throw new InvariantViolation("I24", message);
      }
      this.#process.run(() => this.#consumer.resume(this.#consumer.assignment));
      await this.#run.advance(pollMs);
    }
  }

  async #read(): Promise<void> {
    let lastOffset = -1;
    const records = this.#consumer.subscribe({ name: permanentTopic, value: string });
    for await (const { offset, value } of records) {
      if (offset <= lastOffset) this.#run.cluster.counts.add("consumer rewinds");
      lastOffset = offset;
      this.#received.add(Number(value));
    }
  }

  /** While the consumer is paused, a truncated log can grow beyond the consumer's position. */
  async #pauseInOutages(): Promise<void> {
    for (;;) {
      await this.#process.sleep(10 * pollMs);
      const topic = topicByName(this.#run.cluster.image, permanentTopic);
      const isOffline = topic?.partitions.get(0)?.leader === -1;
      if (isOffline) this.#consumer.pause(this.#consumer.assignment);
    }
  }
}
