import type { Clock, Timers } from "@sordini/base";
import { type Admin, type ClientLogger, SordiniError, type TopicPartition } from "@sordini/client";
import { StreamsError } from "../errors.ts";
import { abortable, sleep } from "./waiting.ts";

/** The state of one changelog partition. */
export interface Changelog {
  readonly topicId: string;
  readonly startOffset: number;
  /**
   * The high watermark. The last stable offset would be too low, because the marker of the
   * previous owner's committed transaction may not have reached this partition yet.
   */
  readonly endOffset: number;
  /** The topic's `delete.retention.ms`. */
  readonly deleteRetentionMs: number;
  /** The wall-clock time just before the lookup. */
  readonly atMs: number;
}

export interface ChangelogsOptions {
  readonly admin: Admin;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger?: ClientLogger | undefined;
  /** How long a topic may be unknown before it counts as deleted. A broker's metadata may lag. */
  readonly topicTimeoutMs: number;
}

/** The value with which changelogs are created. */
const deleteRetentionMsDefault = 24 * 3_600_000;
const retryMsMin = 50;
const retryMsMax = 1_000;

/** Looks up changelog partitions. */
export class Changelogs {
  readonly #options: ChangelogsOptions;
  /** The topics whose settings the client may not read, as is usual for a view. */
  readonly #denied = new Set<string>();

  constructor(options: ChangelogsOptions) {
    this.#options = options;
  }

  /** Retries for as long as brokers are unavailable. Rejects if the topic has been deleted. */
  async describe(target: TopicPartition, signal: AbortSignal): Promise<Changelog> {
    const { clock, timers, logger, topicTimeoutMs } = this.#options;
    let unknownSinceMs = Infinity;
    for (let delayMs = retryMsMin; ; delayMs = Math.min(2 * delayMs, retryMsMax)) {
      signal.throwIfAborted();
      try {
        return await abortable(this.#lookUp(target), signal);
      } catch (error) {
        if (!(error instanceof SordiniError && error.retriable)) throw error;
        const nowMs = clock.monotonicMs();
        unknownSinceMs = isUnknownTopic(error) ? Math.min(unknownSinceMs, nowMs) : Infinity;
        if (nowMs - unknownSinceMs >= topicTimeoutMs) throw deletedError(target.topic, error);
        logger?.debug({ ...target, err: error }, "Retrying the lookup of a changelog");
      }
      await sleep(timers, delayMs, signal);
    }
  }

  async #lookUp(target: TopicPartition): Promise<Changelog> {
    const { admin, clock } = this.#options;
    const atMs = clock.wallMs();
    const [[topic], [start], [end], deleteRetentionMs] = await Promise.all([
      admin.describeTopics([target.topic]),
      admin.listOffsets([target], "earliest"),
      admin.listOffsets([target], "latest", { isolation: "read_uncommitted" }),
      this.#deleteRetentionMsOf(target.topic),
    ]);
    return {
      topicId: topic?.topicId as string,
      startOffset: start?.offset as number,
      endOffset: end?.offset as number,
      deleteRetentionMs,
      atMs,
    };
  }

  async #deleteRetentionMsOf(name: string): Promise<number> {
    if (this.#denied.has(name)) return deleteRetentionMsDefault;
    try {
      const [described] = await this.#options.admin.describeConfigs([{ type: "topic", name }]);
      const entry = described?.entries.find(({ key }) => key === "delete.retention.ms");
      return Number(entry?.value ?? deleteRetentionMsDefault);
    } catch (error) {
      if (!isDenied(error)) throw error;
      this.#denied.add(name);
      return deleteRetentionMsDefault;
    }
  }
}

export function isUnknownTopic(error: unknown): boolean {
  if (!(error instanceof SordiniError)) return false;
  return error.code === "UNKNOWN_TOPIC_OR_PARTITION" || error.code === "UNKNOWN_TOPIC_ID";
}

export function isDenied(error: unknown): boolean {
  return error instanceof SordiniError && error.code === "TOPIC_AUTHORIZATION_FAILED";
}

export function deletedError(topic: string, cause?: unknown): StreamsError {
  return new StreamsError(
    "MISSING_TOPIC",
    `The changelog "${topic}" was deleted while it was in use, probably by a reset of the app. ` +
      "Start the app again, and then open its views again.",
    { cause },
  );
}
