import type { Clock } from "@sordini/base";
import { heldRecordOverheadBytes } from "../limits.ts";
import { checkIterable } from "../options/options.ts";
import { contentOf, copyOf, keepsMarkKey, nameOf, timestampOf } from "../producer/content.ts";
import { SendTrace } from "../producer/send-trace.ts";
import {
  copyOfOrigin,
  originKey,
  partitionOriginOf,
  type RecordOrigin,
} from "../preparation/record-origin.ts";
import { sendChannel } from "../runtime/channels.ts";
import { bytes } from "../serdes/serializers.ts";
import { invalidState } from "../transactions/failures.ts";
import type { HandlerTransaction } from "../types/group.ts";
import type { OutgoingRecord, RecordFor } from "../types/producer.ts";
import type { Bytes, Serde } from "../types/serde.ts";
import type { Topic } from "../types/topic.ts";

/** A serialized record that is waiting for its transaction. */
export interface HeldRecord {
  /** Its serdes only frame the record, once the producer has prepared them. */
  readonly topic: Topic;
  readonly record: OutgoingRecord & { readonly [originKey]: RecordOrigin | undefined };
  /** An estimate of the memory that the record occupies. */
  readonly sizeBytes: number;
}

/**
 * Implements `HandlerTransaction` for one attempt at one record. It only collects records, because
 * a record that has been sent cannot be taken out of its transaction again.
 */
export class Outbox implements HandlerTransaction {
  readonly #clock: Clock;
  readonly #transactionalId: string;
  readonly #records: HeldRecord[] = [];
  #isClosed = false;

  constructor(clock: Clock, transactionalId: string) {
    this.#clock = clock;
    this.#transactionalId = transactionalId;
  }

  send<const T extends Topic>(topic: T, record: RecordFor<T>): void {
    this.#throwIfClosed();
    this.#records.push(this.#hold(topic, record));
  }

  sendMany<const T extends Topic>(topic: T, records: Iterable<RecordFor<T>>): void {
    this.#throwIfClosed();
    checkIterable(records, "records");
    const held = Array.from(records, (record) => this.#hold(topic, record));
    for (const record of held) this.#records.push(record);
  }

  /** Refuses further records, and returns those that were sent. Handlers cannot call this. */
  static close(outbox: Outbox): readonly HeldRecord[] {
    outbox.#isClosed = true;
    return outbox.#records;
  }

  #hold<T extends Topic>(topic: T, record: RecordFor<T>): HeldRecord {
    let content = contentOf(topic, record);
    const timestampMs = timestampOf(record, this.#clock);
    if (sendChannel.hasSubscribers) {
      // This is the last moment at which the handler's async context is known.
      const transactionalId = this.#transactionalId;
      const trace = new SendTrace({ topic: nameOf(topic), record, transactionalId });
      content = trace.withAddedHeaders(content);
      trace.end({});
    }
    const { key, value, headers } = copyOf(content);
    let sizeBytes = heldRecordOverheadBytes + (key?.length ?? 0) + (value?.length ?? 0);
    for (const header of headers ?? []) {
      sizeBytes += header.key.length + (header.value?.length ?? 0);
    }
    return {
      topic: forSerialized(topic),
      record: {
        partition: record.partition,
        [originKey]: copyOfOrigin(partitionOriginOf(record)),
        ...(keepsMarkKey in record && { [keepsMarkKey]: true }),
        timestampMs,
        key,
        value,
        // The cast is safe because `contentOf` accepts only strings as header names.
        headers: headers?.map((header) => [header.key as string, header.value] as const),
      },
      sizeBytes,
    };
  }

  #throwIfClosed(): void {
    if (!this.#isClosed) return;
    throw invalidState(
      "Cannot send after the handler has returned, because its record may already be committed. " +
        "Await all work that sends before you return.",
    );
  }
}

/** Returns a topic that takes serialized keys and values, and keeps the serdes' preparations. */
function forSerialized(topic: Topic): Topic {
  if (typeof topic === "string") return topic;
  const { name, key, value } = topic;
  if (key?.preparation === undefined && value?.preparation === undefined) return name;
  return { name, key: framingOnly(key), value: framingOnly(value) };
}

function framingOnly(serde: Serde<never, unknown> | undefined): Serde<Bytes, unknown> {
  return { ...bytes, serialize: (serialized) => serialized, preparation: serde?.preparation };
}
