import { setTimeout as sleep } from "node:timers/promises";
import {
  Client,
  type ClientOptions,
  type PartitionDescription,
  SordiniError,
} from "@sordini/client";
import type { HistoryEvent } from "@sordini/toolkit/history";
import type { RunClock } from "../support/run-clock.ts";

const sampleMs = 50;
/** A poll of a frozen node must not hide what the others know for long. */
const pollTimeoutMs = 500;
/** The `min.insync.replicas` of the plain load's topic. */
const inSyncMin = 2;

type Sample = Pick<PartitionDescription, "partition" | "leader" | "leaderEpoch" | "isr">;

/**
 * The periods in which a partition was seen to have a leader with too few replicas in sync. Only
 * the `acks=1` responses of those periods are outside the promise. A period that no poll has seen
 * excuses nothing.
 */
export class SmallIsrPeriods {
  readonly #periods = new Map<number, { readonly fromMs: number; toMs: number }[]>();
  readonly #leaderEpochs = new Map<number, number>();

  add({ partition, leader, leaderEpoch, isr }: Sample, atMs: number): void {
    // An isolated node responds with stale metadata.
    if (leader === null || leaderEpoch < (this.#leaderEpochs.get(partition) ?? -1)) return;
    this.#leaderEpochs.set(partition, leaderEpoch);
    const periods = this.#periods.getOrInsert(partition, []);
    const last = periods.at(-1);
    if (last?.toMs === Infinity) {
      if (isr.length >= inSyncMin) last.toMs = atMs;
    } else if (isr.length < inSyncMin) {
      // The ISR may have shrunk while the previous poll was waiting.
      periods.push({ fromMs: atMs - pollTimeoutMs - sampleMs, toMs: Infinity });
    }
  }

  /** Turns an acknowledgement in such a period into a send whose outcome is unknown. */
  excuse(event: HistoryEvent): HistoryEvent {
    if (event.kind !== "acknowledged") return event;
    const { partition, name, atMs } = event;
    const periods = this.#periods.get(partition) ?? [];
    if (!periods.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)) return event;
    return { kind: "failed", atMs, name, error: "acknowledged with too few replicas in sync" };
  }
}

export interface IsrWatchOptions {
  readonly clientOptions: ClientOptions;
  readonly topic: string;
  readonly clock: RunClock;
  readonly periods: SmallIsrPeriods;
}

/** Polls the ISRs of a topic. */
export class IsrWatch {
  readonly #options: IsrWatchOptions;
  #isStopped = false;
  #finished: Promise<void> = Promise.resolve();

  constructor(options: IsrWatchOptions) {
    this.#options = options;
  }

  start(): void {
    this.#finished = this.#watch();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#finished;
  }

  async #watch(): Promise<void> {
    const { clientOptions, topic, clock, periods } = this.#options;
    await using client = new Client({ ...clientOptions, requestTimeoutMs: pollTimeoutMs });
    const admin = client.admin();
    while (!this.#isStopped) {
      try {
        const [description] = await admin.describeTopics([topic]);
        for (const sample of description?.partitions ?? []) periods.add(sample, clock.now());
      } catch (error) {
        // The cluster may be briefly unavailable.
        if (!(error instanceof SordiniError)) throw error;
      }
      await sleep(sampleMs);
    }
  }
}
