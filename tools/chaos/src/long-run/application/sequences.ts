import type { RunLog } from "../run-log.ts";
import type { Numbered } from "../topics.ts";

export interface NumberedRecord {
  readonly topic: string;
  readonly offset: number;
  readonly key: string | null;
  readonly value: Numbered | null;
}

/** Finds each lost, repeated, reordered or changed record of a topic, with one number per key. */
export class Sequences {
  readonly #next = new Map<string | null, number>();
  readonly #log: Pick<RunLog, "violation">;
  readonly #contentOf: ((number: number) => string) | undefined;

  constructor(log: Pick<RunLog, "violation">, contentOf?: (number: number) => string) {
    this.#log = log;
    this.#contentOf = contentOf;
  }

  /** The number of records so far, over all keys. */
  get count(): number {
    return [...this.#next.values()].reduce((sum, next) => sum + next, 0);
  }

  check({ topic, offset, key, value }: NumberedRecord): void {
    const expected = this.#next.get(key) ?? 0;
    this.#next.set(key, (value?.number ?? expected) + 1);
    if (value?.number === expected && value.content === this.#contentOf?.(expected)) return;
    const found = JSON.stringify(value).slice(0, 200);
    this.#log.violation(
      `Offset ${offset} of ${topic} is not record ${expected} of ${key}: ${found}`,
    );
  }
}
