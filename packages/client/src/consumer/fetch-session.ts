import { partitionKey } from "@sordini/base";
import {
  type FetchedPartition,
  type FetchResponse,
  fetchVersionMax,
} from "../cluster/fetch-responses.ts";
import type { TopicPartition } from "../types/topic.ts";

/** Where the next fetch of a partition starts. A seek replaces the object. */
export interface FetchPosition extends TopicPartition {
  readonly topicId: string;
  readonly currentLeaderEpoch: number;
  fetchOffset: number;
  /** The leader epoch of the batch before `fetchOffset`, or -1. */
  lastFetchedEpoch: number;
  partitionMaxBytes: number;
}

/** A partition as the broker's session has it. */
interface Sent<P> {
  readonly position: P;
  /** The latest successful result, without its records. The broker does not repeat its offsets. */
  latest: FetchedPartition | null;
}

const epochMax = 0x7fff_ffff;

/**
 * The client's side of a fetch session (KIP-227). After a full request, requests and responses list
 * only the partitions that have changed. If the broker keeps no session, every request is full.
 */
export class FetchSession<P extends FetchPosition> {
  /** The partitions to fetch. The one that has waited longest for batches is first. */
  readonly #wanted = new Map<string, P>();
  readonly #sent = new Map<string, Sent<P>>();
  readonly #changed = new Set<string>();
  /** The partitions whose position the latest request replaced. */
  readonly #replaced = new Set<Sent<P>>();
  /** Topic ids by name, for versions whose responses have only names. */
  readonly #topicIds = new Map<string, string>();
  #id = 0;
  #epoch = 0;
  /** The highest version of Fetch that the latest request may use. */
  maxVersion: number | undefined;

  get isIncremental(): boolean {
    return this.#epoch > 0;
  }

  get isEmpty(): boolean {
    return this.#wanted.size === 0;
  }

  /** Notes a partition's new size limit, and keeps the order. */
  resize(position: P): void {
    this.#changed.add(partitionKey(position));
  }

  /** Adds a partition or notes its new offset, and moves it to the back of a full request. */
  put(position: P): void {
    this.remove(position);
    this.#wanted.set(partitionKey(position), position);
  }

  remove(position: P): void {
    const key = partitionKey(position);
    this.#wanted.delete(key);
    this.#changed.add(key);
  }

  /** Makes the next request a full one, which also closes the broker's session. */
  restart(): void {
    this.#epoch = 0;
  }

  /** Returns the session's fields of the next request. `accept` or `restart` must follow. */
  nextRequest() {
    if (this.#hasRecreatedTopic()) this.restart();
    if (!this.isIncremental) {
      this.#sent.clear();
      this.#topicIds.clear();
    }
    const updated: P[] = [];
    const forgotten: P[] = [];
    this.#replaced.clear();
    for (const key of this.isIncremental ? this.#changed : this.#wanted.keys()) {
      const position = this.#wanted.get(key);
      const before = this.#sent.get(key);
      if (position !== undefined) {
        updated.push(position);
        if (before?.position !== position) this.#replace(position, before?.latest ?? null);
      } else if (before !== undefined) {
        forgotten.push(before.position);
        this.#sent.delete(key);
      }
    }
    this.#changed.clear();
    if (!this.isIncremental) this.maxVersion = fetchVersionMax([...this.#topicIds.values()]);
    return {
      sessionId: this.#id,
      sessionEpoch: this.#epoch,
      topics: toTopics(updated, (position) => {
        const { partition, currentLeaderEpoch, fetchOffset, lastFetchedEpoch, partitionMaxBytes } =
          position;
        return { partition, currentLeaderEpoch, fetchOffset, lastFetchedEpoch, partitionMaxBytes };
      }),
      forgottenTopicsData: toTopics(forgotten, ({ partition }) => partition),
    };
  }

  /** Takes a response without a top-level error, and returns each result with its position. */
  accept({ sessionId, responses, throttleTimeMs }: FetchResponse): [P, FetchedPartition][] {
    this.#id = sessionId;
    this.#epoch = sessionId === 0 ? 0 : (this.#epoch % epochMax) + 1;
    const results: [P, FetchedPartition][] = [];
    for (const ofTopic of responses) {
      const topicId = this.#topicIds.get(ofTopic.topic) ?? ofTopic.topicId;
      for (const result of ofTopic.partitions) {
        const sent = this.#sent.get(partitionKey({ topicId, partition: result.partitionIndex }));
        if (sent === undefined) continue;
        sent.latest = isServed(result) ? { ...result, records: null } : null;
        this.#replaced.delete(sent);
        results.push([sent.position, result]);
      }
    }
    // An omitted partition is unchanged, unless Kafka has emptied the response to throttle it.
    if (throttleTimeMs > 0) return results;
    for (const { position, latest } of this.#replaced) if (latest) results.push([position, latest]);
    return results;
  }

  #replace(position: P, latest: FetchedPartition | null): void {
    const sent = { position, latest };
    this.#sent.set(partitionKey(position), sent);
    this.#replaced.add(sent);
    this.#topicIds.set(position.topic, position.topicId);
  }

  /** A request that names topics would add and forget the same partition of a recreated topic. */
  #hasRecreatedTopic(): boolean {
    for (const key of this.#changed) {
      const wanted = this.#wanted.get(key);
      const knownId = wanted && this.#topicIds.get(wanted.topic);
      if (knownId !== undefined && knownId !== wanted?.topicId) return true;
    }
    return false;
  }
}

/** Returns false for an error, a diverging epoch and a redirect to a follower. */
export function isServed(result: FetchedPartition): boolean {
  const { errorCode, divergingEpoch, preferredReadReplica } = result;
  return errorCode === 0 && divergingEpoch.endOffset < 0 && preferredReadReplica < 0;
}

/** Keeps the order, which decides what fits into a response. A topic may be listed repeatedly. */
function toTopics<P extends FetchPosition, Entry>(
  positions: readonly P[],
  toEntry: (position: P) => Entry,
) {
  const topics: { topic: string; topicId: string; partitions: Entry[] }[] = [];
  for (const position of positions) {
    const { topic, topicId } = position;
    const last = topics.at(-1);
    if (last?.topicId === topicId) last.partitions.push(toEntry(position));
    else topics.push({ topic, topicId, partitions: [toEntry(position)] });
  }
  return topics;
}
