// A store that reads one topic works with any partitioner, so a key is refused only once it has
// been seen in two partitions (docs/design/streams.md#partitioners).

import type { KeyGroup, SourceNode } from "../contracts/plan.ts";
import type { KeyPin, PlacedKey } from "../contracts/task.ts";
import { keyCodecOf } from "../operators/keys.ts";
import { hashOf } from "./hashes.ts";
import type { KeyConventions } from "./key-conventions.ts";
import { partitioners, partitionersOf, unknownPartitioner } from "./partitioners.ts";

export interface PlacementOptions {
  /** Gets a topic that has more keys with an unusual partition than can be pinned. */
  readonly onUnchecked?: (topic: string) => void;
  /** Whether to keep every key in memory, so that no stray has to be looked up in the state. */
  readonly remembersAll?: boolean;
}

/** A key that the usual partitioner does not explain. It may have state in another partition. */
export interface Stray {
  readonly stores: KeyGroup["stores"];
  /** The key as the stores encode it. */
  readonly encodedKey: string;
  readonly partition: number;
  /** Returns the pin that binds the key to another partition instead. */
  readonly pinTo: (partition: number) => KeyPin;
}

/** Finds the keys of single topics that are in two partitions. */
export class KeyPlacements {
  /** The strays whose pins are pending. */
  readonly strays = new WeakMap<KeyPin, Stray>();
  readonly #conventions: KeyConventions;
  readonly #options: PlacementOptions;
  /** The subjects whose keys have been accepted by their rule, without being remembered. */
  readonly #trusted = new Set<number>();
  /** The keys of the next commit and of the last one, which the changelogs may not show yet. */
  #recent = [new Map<number, KeyPin>(), new Map<number, KeyPin>()] as const;

  constructor(conventions: KeyConventions, options: PlacementOptions) {
    this.#conventions = conventions;
    this.#options = options;
  }

  /** Returns false if an earlier record had the key in another partition. */
  accepts(subject: number, source: SourceNode, placed: PlacedKey): boolean {
    const conventions = this.#conventions;
    const { record, partitionCount } = placed;
    const { partition } = record;
    const key = record.rawKey as Uint8Array;
    const rule = this.#options.remembersAll ? null : conventions.ruleOf(subject);
    if (rule !== null && partitioners[rule]?.(key, partitionCount) === partition) {
      this.#trusted.add(subject);
      return true;
    }
    const hash = hashOf(key);
    const [next, last] = this.#recent;
    // The two hashes have 53 bits, so their difference is exact.
    const id = hash - subject;
    const earlier = conventions.pinsOf(subject).get(hash) ?? next.get(id) ?? last.get(id);
    if (earlier !== undefined) {
      if (last.has(id)) next.set(id, earlier);
      return earlier.value === partition;
    }
    const rules = partitionersOf(key, { partition, partitionCount });
    const pin = { subject, key: hash, value: partition, rules };
    const usual = conventions.usualRuleOf(subject);
    if (usual === null) return conventions.propose(pin);
    next.set(id, pin);
    if (usual === unknownPartitioner || !rules.includes(usual)) this.#pinStray(pin, source, placed);
    return true;
  }

  /** Must be called whenever the tasks' checkpoints have been taken. */
  onCommit(): void {
    this.#recent = [new Map(), this.#recent[0]];
  }

  /** Whether the adopted pins certainly allow all keys that have been accepted without a pin. */
  get isConsistent(): boolean {
    const conventions = this.#conventions;
    const isAllowed = ({ subject, key, value }: KeyPin) =>
      (conventions.pinsOf(subject).get(key)?.value ?? value) === value;
    return (
      [...this.#trusted].every((subject) => conventions.ruleOf(subject) !== null) &&
      this.#recent.every((pins) => [...pins.values()].every(isAllowed))
    );
  }

  /** Forgets the keys of work that is being discarded. */
  discard(): void {
    this.#trusted.clear();
    for (const pins of this.#recent) pins.clear();
  }

  #pinStray(seen: KeyPin, source: SourceNode, { record, keyed, partitionCount }: PlacedKey): void {
    const pin = { ...seen, overridesRule: true };
    const isAccepted = this.#conventions.propose(pin);
    if (!isAccepted) return this.#options.onUnchecked?.(record.topic);
    if (this.#conventions.pending.at(-1) !== pin) return;
    const key = new Uint8Array(record.rawKey as Uint8Array);
    this.strays.set(pin, {
      stores: (source.keyGroup as KeyGroup).stores,
      encodedKey: keyCodecOf(source.keys.serde).encode(keyed),
      partition: record.partition,
      pinTo: (partition) => {
        const rules = partitionersOf(key, { partition, partitionCount });
        return { ...pin, value: partition, rules };
      },
    });
  }
}
