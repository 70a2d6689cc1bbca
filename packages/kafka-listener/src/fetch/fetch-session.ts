import { type Failure, isFailure } from "@sordini/base";
import type {
  CursorResult,
  FetchCursor,
  FetchedPartition,
  FetchPartition,
  FetchRound,
  PartitionFailure,
} from "@sordini/broker";

/** A partition as a request names it, by its topic's name or by the id; the other one is empty. */
export interface Named {
  readonly name: string;
  readonly topicId: string;
  readonly partition: number;
}

export interface Wanted extends Named, Omit<FetchPartition, keyof Named> {}

/** The same in the form in which the core is asked; `wanted` is what the client said. */
export interface Asked extends FetchPartition {
  readonly wanted: Wanted;
}

export interface FetchResult {
  readonly wanted: Wanted;
  readonly result: FetchedPartition | PartitionFailure;
}

export interface Change {
  readonly wanted: readonly Wanted[];
  readonly forgotten: readonly Named[];
}

export type TopicIdOf = (topic: Omit<Named, "partition">) => string | Failure;

/**
 * The partitions of one reader, over a cursor of the core. A session of KIP-227 lives from request
 * to request, which then name only what changes; a fetch without one is a session of one round.
 *
 * The cursor goes on behind what it has answered, and forgets what failed. To Kafka's clients a
 * partition stays where they have put it: so whatever was answered, and is not named in the next
 * request, begins again at the same place.
 */
export class FetchSession {
  readonly #cursor: FetchCursor<Asked>;
  readonly #topicIdOf: TopicIdOf;
  /** Null: there is no such topic, as it seems. */
  readonly #places = new Map<string, { readonly wanted: Wanted; readonly asked: Asked | null }>();
  /** Those that the last round has answered. */
  readonly #answered = new Set<string>();
  #missing: FetchResult[] = [];
  #isFirst = true;
  /** Of the round that is under way. */
  #answer: ((results: readonly FetchResult[]) => void) | null = null;

  constructor(cursor: FetchCursor<Asked>, topicIdOf: TopicIdOf) {
    this.#cursor = cursor;
    this.#topicIdOf = topicIdOf;
  }

  get size(): number {
    return this.#places.size;
  }

  get isUnderWay(): boolean {
    return this.#answer !== null;
  }

  /** False: more partitions than this client, or all together, may read. */
  change({ wanted, forgotten }: Change): boolean {
    for (const each of forgotten) this.#forget(keyOf(each));
    const moved = new Map(wanted.map((each) => [keyOf(each), each]));
    for (const key of this.#answered) {
      const place = this.#places.get(key);
      if (place !== undefined && !moved.has(key)) moved.set(key, place.wanted);
    }
    this.#answered.clear();
    this.#missing = [];
    for (const [key, each] of moved) {
      if (!this.#cursor.hasRoom) return false;
      this.#assign(key, each);
    }
    return true;
  }

  /**
   * What there is to read, within the round's time; in the first one also where the other
   * partitions stand. All that is answered counts as held until `sent`.
   */
  next(round: FetchRound): Promise<readonly FetchResult[]> {
    const maxWaitMs = this.#missing.length > 0 ? 0 : round.maxWaitMs;
    return new Promise((resolve) => {
      this.#answer = resolve;
      this.#cursor.next({ ...round, maxWaitMs }, (found) => this.#endRound(this.#toResults(found)));
    });
  }

  sent(results: readonly FetchResult[]): void {
    let bytes = 0;
    for (const { result } of results)
      if (!isFailure<FetchedPartition>(result)) bytes += result.sizeBytes;
    this.#cursor.sent(bytes);
  }

  /** A round that is under way ends with nothing: later answers of its connection wait for it. */
  close(): void {
    this.#cursor.close();
    this.#endRound([]);
  }

  #endRound(results: readonly FetchResult[]): void {
    this.#answer?.(results);
    this.#answer = null;
  }

  #assign(key: string, wanted: Wanted): void {
    const topicId = this.#topicIdOf(wanted);
    const before = this.#places.get(key)?.asked;
    const asked = typeof topicId === "string" ? { ...wanted, topicId, wanted } : null;
    // A name may stand for another topic than it did.
    if (before && before.topicId !== topicId) this.#cursor.forget(before);
    if (asked !== null) this.#cursor.assign(asked);
    else this.#missing.push({ wanted, result: topicId as Failure });
    this.#places.set(key, { wanted, asked });
  }

  #forget(key: string): void {
    const asked = this.#places.get(key)?.asked;
    if (asked) this.#cursor.forget(asked);
    this.#places.delete(key);
  }

  #toResults(results: readonly CursorResult<Asked>[]): readonly FetchResult[] {
    const found = results.map(({ asked: { wanted }, result }) => ({ wanted, result }));
    const all = [...this.#missing, ...found];
    for (const { wanted } of all) this.#answered.add(keyOf(wanted));
    if (!this.#isFirst) return all;
    this.#isFirst = false;
    for (const [key, { wanted, asked }] of this.#places) {
      if (asked === null || this.#answered.has(key)) continue;
      all.push({ wanted, result: this.#cursor.standing(asked) });
    }
    return all;
  }
}

function keyOf({ name, topicId, partition }: Named): string {
  return `${name}/${topicId}/${partition}`;
}
