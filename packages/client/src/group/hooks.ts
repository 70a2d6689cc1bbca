import type { Millis } from "@sordini/base";
import { partitionName } from "../cluster/topic-partitions.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { GroupOptions } from "../types/group.ts";
import type { TopicPartition } from "../types/topic.ts";

export type HookName = "onAssigned" | "onRevoked" | "onLost";

const logLines = {
  onAssigned: { level: "info", message: "Partitions were assigned" },
  onRevoked: { level: "info", message: "Partitions were revoked" },
  onLost: { level: "warn", message: "Partitions were lost" },
} as const;

/** Logs rebalances, calls the application's hooks, and tracks the one that is running. */
export class Hooks {
  readonly #options: GroupOptions;
  readonly #runtime: Runtime;
  /** The running hook, with the first of its partitions. */
  running: { name: HookName; topicPartition: TopicPartition; sinceMs: Millis } | null = null;

  constructor(options: GroupOptions, runtime: Runtime) {
    this.#options = options;
    this.#runtime = runtime;
  }

  /** Calls the hook unless `partitions` is empty. Calls must not overlap. */
  async call(name: HookName, partitions: readonly TopicPartition[]): Promise<void> {
    const hook = this.#options[name];
    const [topicPartition] = partitions;
    if (topicPartition === undefined) return;
    const { level, message } = logLines[name];
    const { group } = this.#options;
    this.#runtime.log?.[level]({ group, partitions: partitions.map(partitionName) }, message);
    if (hook === undefined) return;
    this.running = { name, topicPartition, sinceMs: this.#runtime.clock.monotonicMs() };
    try {
      await hook(partitions.map(({ topic, partition }) => ({ topic, partition })));
    } finally {
      this.running = null;
    }
  }
}
