import type { Offset } from "@sordini/base";
import { InvariantViolation } from "./cluster-view.ts";

/** Only "chosen" sets `retention.ms`, to seven days. No worker ever finishes one of the "jobs". */
export const retainedTopics = ["large", "medium", "tiny", "jobs", "chosen"] as const;
export type RetainedTopic = (typeof retainedTopics)[number];
export type LogStarts = Readonly<Record<RetainedTopic, Offset>>;

/** Each round writes one segment with this many records to every topic. */
export const recordsPerRound = 2;

/** A disk that is over 70% full. */
export interface TightDisk {
  readonly topics: readonly RetainedTopic[];
  readonly excessBytes: number;
}

/**
 * Predicts each topic's log start from what the clients have done, in whole days (I113). It shares
 * no code or constant with the brokers.
 */
export class RetentionModel {
  day = 0;
  readonly rounds: { readonly day: number; readonly bytes: Record<RetainedTopic, number> }[] = [];
  /** The offset that each group has committed in the topics "medium" and "chosen". */
  readonly groups = new Map<string, Offset>();
  /** The highest log start that was allowed at any time so far. */
  readonly #allowed = new Map<RetainedTopic, Offset>();

  /** Returns the log start that retention must reach on disks with space. */
  startOf(topic: RetainedTopic): Offset {
    return this.endOfRecordsAged({ chosen: 7, jobs: 44 }[topic as string] ?? 37);
  }

  /** Returns the highest log start that a full disk can cause. */
  startUnderPressureOf(topic: RetainedTopic): Offset {
    return this.endOfRecordsAged(topic === "jobs" ? 14 : 7);
  }

  /** Returns the log starts after the disk has given up just enough, largest surplus first. */
  startsAfterRelief(before: LogStarts, { topics, excessBytes }: TightDisk): LogStarts {
    const starts = { ...before };
    const surplusOf = (topic: RetainedTopic) =>
      this.bytesBetween(topic, starts[topic], this.startUnderPressureOf(topic));
    // The disks are so small that 1% of their free space is less than 64 KiB.
    const matters = () => topics.reduce((sum, topic) => sum + surplusOf(topic), 0) > 65_536;
    for (let restBytes = excessBytes; restBytes > 0 && matters();) {
      const [topic] = topics.toSorted((a, b) => surplusOf(b) - surplusOf(a)) as [RetainedTopic];
      restBytes -= this.bytesBetween(topic, starts[topic], starts[topic] + recordsPerRound);
      starts[topic] += recordsPerRound;
    }
    return starts;
  }

  allow(topic: RetainedTopic, logStart: Offset): void {
    this.#allowed.set(topic, Math.max(this.#allowed.get(topic) ?? 0, logStart));
  }

  /** Throws InvariantViolation if the log start is higher than was ever allowed. */
  checkKept(topic: RetainedTopic, logStart: Offset): void {
    const allowed = Math.max(this.#allowed.get(topic) ?? 0, this.startOf(topic));
    if (logStart <= allowed) return;
    const text = `on day ${this.day}, topic ${topic} starts at ${logStart} instead of ${allowed}`;
    throw new InvariantViolation("I113", `retention has deleted too much: ${text}`);
  }

  /** Returns the groups whose offsets are at least `from` and below `to`, sorted by name. */
  groupsBetween(from: Offset, to: Offset): string[] {
    const behind = [...this.groups].filter(([, offset]) => from <= offset && offset < to);
    return behind.map(([groupId]) => groupId).sort();
  }

  endOfRecordsAged(days: number): Offset {
    return recordsPerRound * this.rounds.filter(({ day }) => this.day - day >= days).length;
  }

  bytesBetween(topic: RetainedTopic, from: Offset, to: Offset): number {
    const rounds = this.rounds.slice(from / recordsPerRound, to / recordsPerRound);
    return rounds.reduce((sum, { bytes }) => sum + bytes[topic], 0);
  }
}
