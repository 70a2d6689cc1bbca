import type { Clock, Millis } from "@sordini/base";
import type { GroupOptions } from "../types/group.ts";
import type { TopicPartition } from "../types/topic.ts";

export type HookName = "onAssigned" | "onRevoked" | "onLost";

/** Calls the application's rebalance hooks, and tracks the one that is running. */
export class Hooks {
  readonly #options: GroupOptions;
  readonly #clock: Clock;
  /** The running hook, with the first of its partitions. */
  running: { name: HookName; topicPartition: TopicPartition; sinceMs: Millis } | null = null;

  constructor(options: GroupOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  /** Calls the hook unless `partitions` is empty. Calls must not overlap. */
  async call(name: HookName, partitions: readonly TopicPartition[]): Promise<void> {
    const hook = this.#options[name];
    const [topicPartition] = partitions;
    if (hook === undefined || topicPartition === undefined) return;
    this.running = { name, topicPartition, sinceMs: this.#clock.monotonicMs() };
    try {
      await hook(partitions.map(({ topic, partition }) => ({ topic, partition })));
    } finally {
      this.running = null;
    }
  }
}
