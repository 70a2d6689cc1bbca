import type {
  Message,
  Operator,
  OperatorContext,
  Schedule,
  ScheduledEntry,
  Store,
} from "../contracts/operator.ts";
import { dropsNullKey, dropsNullValue } from "./checks.ts";
import type { Codec, KeyCodec } from "./codecs.ts";
import { JoinBuffer } from "./join-buffer.ts";
import type { Joiner } from "./tables.ts";

export interface StreamJoin {
  readonly store: string;
  readonly keys: KeyCodec;
  readonly leftValues: Codec;
  readonly rightValues: Codec;
  /** How much earlier than a left record a right record may be. */
  readonly beforeMs: number;
  readonly afterMs: number;
  readonly graceMs: number;
  readonly joiner: Joiner;
  readonly isLeftJoin: boolean;
}

// A list in the buffer is named by one of these letters and the encoded key.
const leftSide = "L";
const rightSide = "R";

/** Joins a left stream (input 0) and a right stream (input 1) within a time window. */
export class StreamJoinOperator implements Operator {
  readonly schedule: Schedule;
  readonly #context: OperatorContext;
  readonly #join: StreamJoin;
  readonly #store: Store;
  readonly #buffer: JoinBuffer;

  constructor(context: OperatorContext, join: StreamJoin) {
    this.#context = context;
    this.#join = join;
    this.#store = context.store(join.store);
    this.#buffer = new JoinBuffer(this.#store);
    const delayMs = join.beforeMs + join.afterMs + join.graceMs + 1;
    this.schedule = { delayMs, onDue: (entry) => this.#expire(entry) };
  }

  process(message: Message, input: number): void {
    const isLeft = input === 0;
    const keepsNullKey = isLeft && this.#join.isLeftJoin;
    if (!keepsNullKey && dropsNullKey(this.#context, message)) return;
    if (dropsNullValue(this.#context, message)) return;
    if (message.key === null) return this.#emitUnmatched(message);
    this.#store.advanceTime(message.meta.timeMs);
    if (isLeft) this.#processLeft(message);
    else this.#processRight(message);
  }

  #processLeft(message: Message): void {
    const { keys, leftValues, rightValues, beforeMs, afterMs, graceMs, joiner } = this.#join;
    const { key, value } = message;
    const { timeMs } = message.meta;
    const encodedKey = keys.encode(key);
    const range = { fromMs: timeMs - beforeMs, toMs: timeMs + afterMs };
    const partners = this.#buffer.find(rightSide + encodedKey, range);
    const isUnmatched = this.#join.isLeftJoin && partners.length === 0;
    const hasClosed = range.toMs + graceMs < this.#store.timeMs;
    if (this.#admits(timeMs)) {
      const text = leftValues.encode(value);
      const record = { timeMs, isUnmatched: isUnmatched && !hasClosed, text };
      this.#buffer.add(leftSide + encodedKey, record);
    }
    if (isUnmatched && hasClosed) this.#emitUnmatched(message);
    for (const partner of partners) {
      const result = joiner(value, rightValues.decode(partner.text), key);
      const meta = { timeMs: Math.max(timeMs, partner.timeMs) };
      this.#context.emit({ key, value: result, meta });
    }
  }

  #processRight({ key, value, meta: { timeMs } }: Message): void {
    const { keys, leftValues, rightValues, beforeMs, afterMs, joiner } = this.#join;
    const encodedKey = keys.encode(key);
    if (this.#admits(timeMs)) {
      const text = rightValues.encode(value);
      this.#buffer.add(rightSide + encodedKey, { timeMs, isUnmatched: false, text });
    }
    const range = { fromMs: timeMs - afterMs, toMs: timeMs + beforeMs };
    for (const partner of this.#buffer.find(leftSide + encodedKey, range)) {
      this.#buffer.markMatched(partner);
      const result = joiner(leftValues.decode(partner.text), value, key);
      const meta = { timeMs: Math.max(timeMs, partner.timeMs) };
      this.#context.emit({ key, value: result, meta });
    }
  }

  /** Returns whether a record is recent enough to be buffered. Otherwise it is counted as late. */
  #admits(timeMs: number): boolean {
    if (timeMs + this.schedule.delayMs > this.#store.timeMs) return true;
    this.#context.drop("late");
    return false;
  }

  #expire({ id }: ScheduledEntry): void {
    const { list, record } = this.#buffer.remove(id);
    if (!record.isUnmatched) return;
    const key = this.#join.keys.decode(list.slice(leftSide.length));
    const value = this.#join.leftValues.decode(record.text);
    this.#emitUnmatched({ key, value, meta: { timeMs: record.timeMs } });
  }

  #emitUnmatched({ key, value, meta: { timeMs } }: Message): void {
    const { joiner } = this.#join;
    this.#context.emit({ key, value: joiner(value, null, key), meta: { timeMs } });
  }
}
