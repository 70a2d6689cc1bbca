import { type Producer, SordiniError } from "@sordini/client";
import {
  appPartitions,
  appTopics,
  beyondWallClockMs,
  futureMs,
  type Title,
  type Visit,
  visitSettings,
} from "../../checkers/streams/app.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { createSdk } from "../sdk-client.ts";
import type { AppLogs } from "./app-logs.ts";

const pages = ["a1", "a2", "d1", "d2"];
/** Bounds the cost of a run whose cluster recovers slowly. */
const visitsMax = 120;
const firstTimeMs = 1_000;
const promotionLeadMs = 5_000;
/** Covers the instances' `idlePartitionMs`, two of their polls and a commit. */
const silenceMs = 1_500;
const pollMs = 100;
/** With a shorter span of event time, no window would close, and no result could be compared. */
const spanMsMin = 2 * visitSettings.periodMs;

/**
 * Produces input that is ordered within the grace period. Event time advances only once all earlier
 * sends are acknowledged, so no record is late even if its partition was idle before.
 */
export class VisitFeeder extends LoadLoop {
  readonly #client: ClusterClient;
  readonly #producer: Producer;
  readonly #logs: AppLogs;
  /** The id of the only visit whose time is wrong but in the past. Many runs end before it. */
  readonly #futureId: number;
  readonly #hasPromotions: boolean;
  /** The partitions that receive records at the moment. */
  #partitions: readonly number[] = appPartitions;
  /** The revision of all pages that was last acknowledged. */
  #revision = 0;
  #nextId = 0;
  #eventTimeMs = firstTimeMs;
  #isSending = false;
  #isStopping = false;

  constructor(cluster: SimCluster, logs: AppLogs) {
    super();
    this.#logs = logs;
    this.#client = new ClusterClient(cluster);
    const sdk = createSdk(cluster, this.#client.process, { requestTimeoutMs: 2_000 });
    // A send that fails ends the input, so the timeout outlasts the faults.
    this.#producer = sdk.producer({ deliveryTimeoutMs: 60_000 });
    this.#futureId = this.#client.chance.between(0, visitsMax);
    this.#hasPromotions = this.#client.chance.isHit(0.5);
  }

  get isDone(): boolean {
    return this.isStopped && !this.#isSending;
  }

  /** Stops as soon as the input is long enough to have results. */
  stopWhenSufficient(): void {
    this.#isStopping = true;
  }

  /** Writes the history that the app finds when it first starts. */
  async sendBacklog(): Promise<void> {
    // A limit on producer state may refuse these sends, and is raised only later in the run.
    if (this.#client.cluster.shape.producerEntriesMax > 0) return;
    const count = this.#client.chance.pick([0, 15, 40]);
    while (this.#nextId < count && !this.isStopped) await this.#sendSome();
  }

  protected override async next(): Promise<void> {
    const { chance, process } = this.#client;
    await process.sleep(chance.within(0, 400));
    if (this.isStopped) return;
    const isSufficient = this.#isStopping && this.#eventTimeMs - firstTimeMs >= spanMsMin;
    if (!isSufficient && this.#nextId < visitsMax) return this.#sendSome();
    if (this.#hasPromotions) await this.#resumeAfterSilence();
    this.stop();
  }

  /**
   * Stays silent until the idle partitions have followed the promotions. It then adds visits to the
   * last windows, which must still be open, and closes those windows.
   */
  async #resumeAfterSilence(): Promise<void> {
    const { process } = this.#client;
    while (!this.isStopped && this.#logs.backlogOf(appTopics.promotions) !== undefined) {
      await process.sleep(pollMs);
    }
    await process.sleep(silenceMs);
    if (this.isStopped) return;
    await this.#awaitSends(pages.map((page) => this.#sendVisit(page, false)));
    this.#eventTimeMs += spanMsMin;
    if (!this.isStopped) await this.#sendSome();
  }

  async #sendSome(): Promise<void> {
    const { chance } = this.#client;
    if (chance.isHit(0.15)) {
      this.#partitions = chance.isHit(0.5) ? appPartitions : [chance.pick(appPartitions)];
    }
    this.#eventTimeMs += chance.between(0, visitSettings.sizeMs);
    if (chance.isHit(0.4)) await this.#awaitSends([this.#revise()]);
    if (this.isStopped) return;
    const isClockWrong = chance.isHit(0.08);
    const sends = Array.from({ length: chance.between(1, 5) }, () =>
      this.#sendVisit(chance.pick(pages), isClockWrong),
    );
    if (chance.isHit(0.4)) sends.push(this.#sendTitle(appTopics.titles, this.#eventTimeMs));
    if (this.#hasPromotions && chance.isHit(0.4)) {
      sends.push(this.#sendTitle(appTopics.promotions, this.#eventTimeMs + promotionLeadMs));
    }
    await this.#awaitSends(sends);
  }

  async #revise(): Promise<void> {
    const value = String(this.#revision + 1);
    await Promise.all(pages.map((key) => this.#send(appTopics.revisions, { key, value })));
    if (!this.isStopped) this.#revision++;
  }

  async #awaitSends(sends: readonly Promise<void>[]): Promise<void> {
    this.#isSending = true;
    await Promise.all(sends);
    this.#isSending = false;
  }

  #sendVisit(page: string, isClockWrong: boolean): Promise<void> {
    const { chance } = this.#client;
    const id = this.#nextId++;
    const delayMs = chance.pick([0, 0, 7, visitSettings.graceMs]);
    const ownMs = id === this.#futureId ? futureMs : this.#eventTimeMs - delayMs;
    const visit: Visit = {
      id,
      timeMs: isClockWrong ? beyondWallClockMs + id : ownMs,
      page,
      revision: this.#revision,
      isPurchase: chance.isHit(0.3),
    };
    const record = { value: JSON.stringify(visit), partition: chance.pick(this.#partitions) };
    return this.#send(appTopics.visits, record);
  }

  #sendTitle(topic: string, timeMs: number): Promise<void> {
    const title: Title = { timeMs, text: `title ${this.#nextId}` };
    const key = this.#client.chance.pick(pages);
    return this.#send(topic, { key, value: JSON.stringify(title) });
  }

  async #send(
    topic: string,
    record: { key?: string; value: string; partition?: number },
  ): Promise<void> {
    try {
      await this.#producer.send(topic, record);
    } catch (error) {
      if (!(error instanceof SordiniError) || error.code === "CLIENT_FAULT") throw error;
      // The record may still be written, and would be out of order if the time advanced.
      this.stop();
    }
  }
}
