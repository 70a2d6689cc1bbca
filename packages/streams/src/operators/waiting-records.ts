// A record that waits for a processor's watermark is a scheduled key of that processor's store, so
// the task handles records and timers in one order.

import {
  type Message,
  type ScheduledEntry,
  type Store,
  scheduledKey,
} from "../contracts/operator.ts";
import { type Codec, decodeTimed, encodeTimed } from "./codecs.ts";
import { asBytes, decodeHeaders, encodeHeaders } from "./headers.ts";
import type { KeyCodec } from "./keys.ts";

/** No encoded key begins with this prefix or sorts after it, so timers come first on a tie. */
const idPrefix = "\u{10ffff}~";
const countKey = "waiting";
const numberDigits = 16;

/** Holds the records that are ahead of an operator's watermark. Ties keep their order. */
export class WaitingRecords {
  readonly #store: Store;
  readonly #keys: KeyCodec;
  readonly #values: Codec;

  constructor(store: Store, keys: KeyCodec, values: Codec) {
    this.#store = store;
    this.#keys = keys;
    this.#values = values;
  }

  add(message: Message): void {
    const { value, meta } = message;
    const number = Number(this.#store.get(countKey) ?? 0);
    const id = idPrefix + String(number).padStart(numberDigits, "0") + this.#keys.encode(message);
    const bytes = { key: this.#keys.serialize(message), value: asBytes(value) };
    const headers = meta.headers.size === 0 ? "" : `\n${encodeHeaders(meta.headers, bytes)}`;
    const timed = encodeTimed(this.#values, meta.timeMs, value);
    this.#store.put(scheduledKey(meta.timeMs, id), timed + headers);
    this.#store.put(countKey, String(number + 1));
  }

  /** Returns the record in a due entry, or null if the entry is a timer. */
  read(entry: ScheduledEntry): Message | null {
    if (!entry.id.startsWith(idPrefix)) return null;
    const keyed = this.#keys.decode(entry.id.slice(idPrefix.length + numberDigits));
    const [timed = "", headers = ""] = entry.value.split("\n");
    const { timeMs, value } = decodeTimed(this.#values, timed);
    const bytes = { key: this.#keys.serialize(keyed), value: asBytes(value) };
    return { ...keyed, value, meta: { timeMs, headers: decodeHeaders(headers, bytes) } };
  }
}
