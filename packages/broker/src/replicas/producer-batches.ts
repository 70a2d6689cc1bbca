import { int32At } from "@sordini/base";
import { producerBatchesMax } from "@sordini/model";
import {
  attributesAt,
  baseSequenceAtByte,
  controlBit,
  type LocatedBatch,
  producerIdAt,
  readBatchHeader,
  recordCountAt,
  transactionalBit,
} from "@sordini/records";

interface SeenProducer {
  /** A ring with the positions of the producer's last five batches. */
  readonly recent: number[];
  count: number;
  /** True if a selected batch has opened a transaction, and no marker has followed it. */
  isInTransaction: boolean;
}

/**
 * Selects the batches of a record set that the producer state depends on: each producer's last
 * five, the first batch and the marker of each transaction, and the last batch of all. Replaying
 * these gives the same state as replaying every batch (I28).
 *
 * For example, if a transaction has batches at offsets 100 to 699 and its marker at 700, the state
 * depends only on 100, 695 to 699, and 700. No object is created for the others.
 */
export class ProducerBatchSelector {
  readonly #bytes: Uint8Array;
  readonly #selected: number[] = [];
  #producers: Map<number, SeenProducer> | null = null;
  #lastPosition = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Call this for every batch, in order. Throws MalformedError at an invalid producer id. */
  add(position: number): void {
    // Selecting too many batches is harmless, and spares the usual small push the map.
    if (this.#selected.length < producerBatchesMax) {
      this.#selected.push(position);
      return;
    }
    const bytes = this.#bytes;
    this.#lastPosition = position;
    this.#producers ??= new Map();
    const producerId = producerIdAt(bytes, position);
    let producer = this.#producers.get(producerId);
    if (producer === undefined) {
      producer = { recent: [], count: 0, isInTransaction: false };
      this.#producers.set(producerId, producer);
    }
    const attributes = attributesAt(bytes, position);
    const isControl = (attributes & controlBit) !== 0;
    if (producerId === -1 && !isControl) return;
    if (isControl || int32At(bytes, position + baseSequenceAtByte) === -1) {
      producer.isInTransaction = false;
      this.#selected.push(position);
      return;
    }
    producer.recent[producer.count++ % producerBatchesMax] = position;
    if (producer.isInTransaction || (attributes & transactionalBit) === 0) return;
    producer.isInTransaction = recordCountAt(bytes, position) > 0;
    this.#selected.push(position);
  }

  /** Parses the selected batches, in log order. Throws MalformedError at an invalid header. */
  batches(): LocatedBatch[] {
    let positions = this.#selected;
    if (this.#producers !== null) {
      const all = new Set(positions).add(this.#lastPosition);
      for (const { recent } of this.#producers.values()) for (const each of recent) all.add(each);
      positions = Array.from(Uint32Array.from(all).sort());
    }
    const bytes = this.#bytes;
    return positions.map((position) => ({ position, header: readBatchHeader(bytes, position) }));
  }
}
