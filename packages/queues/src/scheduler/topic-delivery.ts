import {
  isFailure,
  type Millis,
  type Offset,
  retryBackoffMs,
  type Timer,
  type TopicId,
} from "@sordini/base";
import { type Shard, slowRetryMs } from "@sordini/broker/feature";
import {
  compareDue,
  emptySchedule,
  type Schedule,
  type SchedulerCommand,
  type SchedulerReply,
} from "@sordini/coordinators/scheduler";
import { isImporting, isTopicDeleted, type TopicImage } from "@sordini/metadata";
import { JobSender } from "./job-sender.ts";
import type { DeliveryOptions, SchedulerTypes } from "./types.ts";
import { WaitingJobs } from "./waiting-jobs.ts";

export interface TopicDeliveryOptions extends DeliveryOptions {
  readonly shard: Shard<SchedulerTypes>;
  /** Called when the topic has no state left. The delivery has then stopped. */
  readonly onEmpty: () => void;
}

/** The minimum time between the starts of two rounds. It forms batches, and paces a backlog. */
const roundIntervalMs = 10;
/** A client's last request is forgotten after between one and two of these periods. */
const writerIdleMs = 15 * 60_000;
/** Expired ids stay in memory this much longer, so that many are removed in one commit. */
const idExpiryDelayMs = 1_000;

/** Passes the due jobs of one topic to its sender in rounds, and removes what has expired. */
export class TopicDelivery {
  readonly #waiting = new WaitingJobs();
  readonly #topicId: TopicId;
  readonly #options: TopicDeliveryOptions;
  readonly #sender: JobSender;
  #writerExpiry: { readonly atMs: Millis; readonly belowOffset: Offset };
  #timer: { readonly timer: Timer; readonly atMs: Millis } | null = null;
  #notBeforeMs: Millis = 0;
  #isRunning = false;
  #isStopped = false;

  constructor(topicId: TopicId, options: TopicDeliveryOptions) {
    this.#topicId = topicId;
    this.#options = options;
    this.#writerExpiry = this.#nextWriterExpiry();
    this.#sender = new JobSender({
      ...options,
      source: options.shard.leader,
      waiting: this.#waiting,
      schedule: () => (this.#isStopped ? emptySchedule : this.#schedule),
      execute: async (command) => !this.#isStopped && (await this.#execute(command)) !== null,
      onEnded: () => this.wake(),
    });
  }

  /** Called when a change of the order of delivery has committed. */
  onChanged({ added = [], removed = [] }: SchedulerReply): void {
    const nowMs = this.#reachedMs;
    for (const job of added) this.#waiting.onAdded(job, nowMs);
    for (const job of removed) this.#waiting.onRemoved(job);
    this.wake();
  }

  /** Sets the timer for the next round. Call it whenever there may be new work. */
  wake(): void {
    if (this.#isRunning || this.#isStopped) return;
    const { clock, timers } = this.#options;
    const nowMs = clock.monotonicMs();
    // The regular check notices a jump of the wall clock, a deleted topic and idle writers.
    const atMs = Math.max(this.#notBeforeMs, nowMs + Math.min(slowRetryMs, this.#idleMs()));
    if (this.#timer !== null && this.#timer.atMs <= atMs) return;
    this.#timer?.timer.cancel();
    this.#timer = { atMs, timer: timers.after(Math.ceil(atMs - nowMs), () => void this.#run()) };
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.timer.cancel();
  }

  get #schedule(): Schedule {
    return this.#options.shard.committedImage.get(this.#topicId) ?? emptySchedule;
  }

  /** A time that has been reached, even if one of several clocks is wrong. */
  get #reachedMs(): Millis {
    return this.#options.clock.schedulingTime()?.earliestMs ?? -Infinity;
  }

  /** Returns the time until a round has something to do. */
  #idleMs(): Millis {
    // A restore adds overdue jobs in any order. Sending some before it has finished would deliver
    // them ahead of jobs that were due earlier.
    const { view, clock } = this.#options;
    if (isImporting(view.image, view.topicName(this.#topicId) ?? "")) return Infinity;
    const retryAtMs = Math.min(this.#waiting.readyAtMs, this.#sender.retryAtMs);
    const dueMs = Math.min(this.#waiting.nextDueMs(this.#schedule.byDue), this.#idExpiryMs);
    return Math.max(0, Math.min(retryAtMs - clock.monotonicMs(), dueMs - this.#reachedMs));
  }

  get #idExpiryMs(): Millis {
    return this.#schedule.remembered.firstExpiryMs + idExpiryDelayMs;
  }

  async #run(): Promise<void> {
    const { clock, view, onEmpty } = this.#options;
    this.#timer = null;
    this.#isRunning = true;
    this.#notBeforeMs = clock.monotonicMs() + roundIntervalMs;
    const topic = view.image.topics.get(this.#topicId);
    if (topic === undefined) await this.#dropIfDeleted();
    else if (clock.monotonicMs() >= this.#writerExpiry.atMs) await this.#expireWriters();
    else if (this.#idleMs() === 0) await this.#deliver(topic);
    this.#isRunning = false;
    if (this.#schedule !== emptySchedule) return this.wake();
    this.stop();
    onEmpty();
  }

  async #deliver(topic: TopicImage): Promise<void> {
    const { clock, inFlightBytes } = this.#options;
    const { topicId } = topic;
    const nowMs = this.#reachedMs;
    if (nowMs >= this.#idExpiryMs) await this.#execute({ kind: "expireIds", topicId, nowMs });
    // The budget always admits a topic with nothing in flight. Any number of topics may be due at
    // once, so their total needs a limit too.
    const isOverrun = inFlightBytes.used >= 4 * inFlightBytes.total;
    if (isOverrun || !inFlightBytes.hasCapacity(topicId)) return;
    this.#sender.retry(topic);
    const retried = this.#waiting.take(clock.monotonicMs());
    const due = this.#waiting.takeDue(this.#schedule.byDue, nowMs);
    const sorted = [...retried, ...due].sort(compareDue);
    // After the cursor has moved back, both lists can have the same job.
    const jobs = sorted.filter((job, i) => i === 0 || compareDue(job, sorted[i - 1] ?? job) > 0);
    if (jobs.length > 0) await this.#sender.send(topic, jobs, nowMs);
  }

  /** Removes the jobs of a missing topic, but only if the metadata lists its deletion (I90). */
  async #dropIfDeleted(): Promise<void> {
    const { view, clock, log, warnings } = this.#options;
    const topicId = this.#topicId;
    const count = this.#schedule.byId.size;
    if (!isTopicDeleted(view.image, topicId)) {
      this.#notBeforeMs = clock.monotonicMs() + slowRetryMs;
      if (count === 0) return;
      warnings.report("UNKNOWN_TOPIC_ID", {
        logMessage: "Keeping the scheduled records of a topic that the metadata lacks",
        fields: { topicId, count },
      });
      return;
    }
    const reply = await this.#execute({ kind: "dropTopic", topicId });
    if (reply === null || count === 0) return;
    log.info("Removed the scheduled records of a deleted topic", { topicId, count });
  }

  async #expireWriters(): Promise<void> {
    const { belowOffset } = this.#writerExpiry;
    this.#writerExpiry = this.#nextWriterExpiry();
    await this.#execute({ kind: "expireWriters", topicId: this.#topicId, belowOffset });
  }

  #nextWriterExpiry() {
    const { clock, shard } = this.#options;
    return { atMs: clock.monotonicMs() + writerIdleMs, belowOffset: shard.leader.highWatermark };
  }

  /**
   * Runs a command on the shard. If it fails, this resolves to null and delays the next round. A
   * failed command may still store its `AppendIntent`. This leadership then ends, and the next
   * leader delivers the jobs that the intent lists.
   */
  async #execute(command: SchedulerCommand): Promise<SchedulerReply | null> {
    const reply = await this.#options.shard.execute(command);
    if (reply !== null && !isFailure(reply)) return reply;
    this.#notBeforeMs = this.#options.clock.monotonicMs() + retryBackoffMs;
    return null;
  }
}
