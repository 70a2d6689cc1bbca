import { MemoryTopic } from "../../src/driver/memory-topic.ts";
import type { Episode, History } from "./histories.ts";
import { type Event, keyAt, type Step, steps } from "./steps.ts";
import { named, profileTopics } from "./versions.ts";

interface Source extends Pick<Step, "reads"> {
  readonly topic: string;
}

/** The topics of a history, with their producers. These also write topics that no version reads. */
export class HistoryInput {
  readonly topics = new Map<string, MemoryTopic>();
  readonly sent: (Event & { readonly topic: string })[] = [];
  /** The last profile of each key. Only some have the new field, whichever version is running. */
  readonly profiles = new Map<string, string>();
  nowMs = 100;
  /** The streams have no records from before this event time any more. */
  expiredMs = 0;
  readonly #sources: readonly Source[];
  readonly #delayOf: (drawnMs: number) => number;

  constructor(history: History) {
    const { trunk, branches, follower, graceMs, partitions, keyCount = 5 } = history;
    const all = [
      ...named("trunk", trunk),
      ...branches.flatMap(({ chain }, index) => named(`branch${index}`, chain)),
      ...named("follower", follower),
    ];
    const others = all.map(({ step, name }): Source => ({ ...steps[step], topic: name }));
    this.#sources = [{ topic: "in", reads: "stream" }, ...others.filter(({ reads }) => reads)];
    const disorderMs = all.some(({ step }) => steps[step].needsOrder) ? 0 : graceMs;
    this.#delayOf = (ms) => (history.hasLateRecords ? 3 * ms : Math.min(ms, disorderMs));
    for (const topic of [...this.#sources.map((each) => each.topic), ...profileTopics]) {
      this.topics.set(topic, new MemoryTopic(topic, partitions));
    }
    for (const { topic, reads } of this.#thatRead("fixed table", "latest table")) {
      for (let index = 0; index < keyCount; index++) {
        const timeMs = reads === "fixed table" ? 0 : 60 * index;
        this.#append(topic, { key: keyAt(index), value: `row${index}`, timeMs });
      }
    }
  }

  send(draws: Episode["draws"]): void {
    const sources = this.#thatRead("stream", "changing table");
    for (const { source, key, advanceMs, delayMs } of draws) {
      const { topic, reads } = sources[source % sources.length] as Source;
      this.nowMs += advanceMs === "pause" ? 25 : advanceMs;
      // A join cannot wait for an update of its own millisecond that has not been sent yet.
      if (reads === "changing table") this.nowMs += 1;
      const timeMs = this.nowMs - this.#delayOf(delayMs);
      this.#append(topic, { key, value: `r${this.sent.length}`, timeMs });
    }
    const id = this.sent.length;
    const key = keyAt(id % 5);
    const value = JSON.stringify(id % 3 === 0 ? { id } : { id, discount: id });
    this.profiles.set(key, value);
    for (const topic of profileTopics) this.#append(topic, { key, value, timeMs: this.nowMs });
  }

  /** Deletes all records of the first app's streams and of the given repartition topics. */
  expire(repartitionTopics: readonly string[]): void {
    const streams = this.#thatRead("stream").map(({ topic }) => topic);
    for (const topic of [...streams, ...repartitionTopics]) {
      if (topic.startsWith("follower")) continue;
      for (const log of this.topicNamed(topic).partitions) log.deleteBefore(log.endOffset);
    }
    // Timers give results a later time than their records.
    this.expiredMs = this.nowMs + 500;
    this.nowMs += 1_000;
  }

  /** Returns the input of an app whose stores were all built after the expiry at `sinceMs`. */
  sentSince(sinceMs: number): HistoryInput["sent"] {
    const streams = this.#thatRead("stream").map(({ topic }) => topic);
    const expires = (topic: string) => streams.includes(topic) && !topic.startsWith("follower");
    return this.sent.filter(({ topic, timeMs }) => timeMs >= sinceMs || !expires(topic));
  }

  /** Writes the rows of each latest table again, and keeps only those, which follow all events. */
  compact(): boolean {
    const tables = this.#thatRead("latest table");
    for (const { topic } of tables) {
      const log = this.topicNamed(topic);
      for (const row of this.sent.filter((each) => each.topic === topic)) {
        log.append({ ...row, timestampMs: this.nowMs + 1 });
      }
      log.compact();
    }
    return tables.length > 0;
  }

  topicNamed(name: string): MemoryTopic {
    return this.topics.get(name) as MemoryTopic;
  }

  #thatRead(...kinds: Step["reads"][]): Source[] {
    return this.#sources.filter(({ reads }) => kinds.includes(reads));
  }

  #append(topic: string, event: Event): void {
    this.sent.push({ ...event, topic });
    this.topicNamed(topic).append({ ...event, timestampMs: event.timeMs });
  }
}
