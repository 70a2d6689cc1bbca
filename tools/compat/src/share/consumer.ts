import { acknowledgeTypes } from "@sordini/model";
import { assertEqual } from "../checks/context.ts";
import type { AdapterProcess } from "../clients/stdio-adapter.ts";

export interface Delivery {
  readonly value: string;
  readonly deliveryCount: number;
}

export type Outcome = Exclude<keyof typeof acknowledgeTypes, "gap">;

export interface JoinOptions {
  /** Default: "explicit". */
  readonly mode?: "implicit" | "explicit";
  /** If set, the consumer uses the record_limit mode (KIP-1206) with this limit. */
  readonly count?: number;
}

const waitMsMax = 60_000;

/** Drives the share consumer in an adapter, with the operations join, poll and acknowledge. */
export class ShareConsumer {
  readonly #adapter: AdapterProcess;

  constructor(adapter: AdapterProcess) {
    this.#adapter = adapter;
  }

  /** Closes the previous consumer, and joins the group that has the name of the topic. */
  async join(topic: string, options: JoinOptions = {}): Promise<void> {
    await this.#adapter.invoke("join", { group: topic, topic, mode: "explicit", ...options });
  }

  /** Waits for records for up to a second. */
  async poll(): Promise<Delivery[]> {
    return (await this.#adapter.invoke("poll", {})) as Delivery[];
  }

  /** Polls until there are records. Throws after a minute. */
  async next(): Promise<Delivery[]> {
    const deadlineMs = performance.now() + waitMsMax;
    while (performance.now() < deadlineMs) {
      const records = await this.poll();
      if (records.length > 0) return records;
    }
    throw new Error(`No record arrived within ${waitMsMax / 1000} s`);
  }

  /** Commits one outcome for each record of the last poll, and returns the partitions' errors. */
  async tryAcknowledge(outcomes: readonly Outcome[]): Promise<string[]> {
    const types = outcomes.map((outcome) => acknowledgeTypes[outcome]);
    return (await this.#adapter.invoke("acknowledge", { types })) as string[];
  }

  /** Like `tryAcknowledge`, but throws if a partition has an error. */
  async acknowledge(outcomes: readonly Outcome[]): Promise<void> {
    assertEqual(await this.tryAcknowledge(outcomes), [], "The list of acknowledgement errors");
  }

  /** Receives and acknowledges at least `count` deliveries, and returns them by poll. */
  async consume(count: number, outcomeOf: (record: Delivery) => Outcome = () => "accept") {
    const polls: Delivery[][] = [];
    while (polls.flat().length < count) {
      const records = await this.next();
      await this.acknowledge(records.map(outcomeOf));
      polls.push(records);
    }
    return polls;
  }
}
