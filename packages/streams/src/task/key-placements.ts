// A store that reads one topic works with any partitioner, so a key is refused only while another
// partition has state for it (docs/design/streams.md#partitioners).

import { parseScheduledKey, scheduledKeys } from "../contracts/operator.ts";
import type { KeyGroup, SourceNode, StoreDefinition } from "../contracts/plan.ts";
import type { KeyPin, PlacedKey } from "../contracts/task.ts";
import { parseStateKey, stateKeys } from "../operators/codecs.ts";
import { keyCodecOf } from "../operators/keys.ts";
import { hashOf } from "./hashes.ts";
import type { KeyConventions } from "./key-conventions.ts";
import { partitioners, partitionersOf, unknownPartitioner } from "./partitioners.ts";

export interface PlacementOptions {
  /** Gets a topic that has more keys with an unusual partition than can be pinned. */
  readonly onUnchecked?: (topic: string) => void;
  /** Whether a pin is so old that the record which has caused it must have been committed. */
  readonly isOld?: (pin: KeyPin) => boolean;
  /** Says at once whether a key has state elsewhere. All keys are then kept in memory. */
  readonly hasStateElsewhere?: (suspect: Suspect) => boolean;
}

/** A key that may have state in another partition than that of its record. */
export interface Suspect {
  readonly topic: string;
  readonly stores: KeyGroup["stores"];
  /** The key as the stores encode it. */
  readonly encodedKey: string;
  readonly partition: number;
  /** Whether the record has failed, because an earlier search had found such state. */
  readonly isRefused: boolean;
  /** Set if the key was pinned to another partition. Otherwise it is a new stray. */
  readonly isMove?: true;
  /** The partition of a new pin. Its state may be uncommitted, so only a deletion ends it. */
  readonly claimedBy?: number | undefined;
  /** Returns the pin that binds the key to a partition. */
  readonly pinTo: (partition: number) => KeyPin;
}

/** What a search has shown. It takes precedence over the key's recorded pin. */
interface Finding {
  readonly pin: KeyPin;
  /** Whether the key had state in that partition. Otherwise it has just moved there. */
  readonly hasState: boolean;
  /** The partition of the pin that it replaces, if there was one. */
  readonly replaces?: number | undefined;
}

/** Finds the keys of single topics that are in two partitions. */
export class KeyPlacements {
  /** The suspects of the checkpoints that have been taken, until they are settled. */
  readonly suspects = new Map<string, Suspect>();
  readonly #nextSuspects = new Map<string, Suspect>();
  /** The partitions in which known keys have been accepted during the current search. */
  readonly #accepted = new Map<number, number>();
  readonly #findings = new Map<number, Finding>();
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

  /** Returns false if the key is known to have state in another partition. */
  accepts(subject: number, source: SourceNode, placed: PlacedKey): boolean {
    const conventions = this.#conventions;
    const { record, partitionCount } = placed;
    const { partition } = record;
    const key = record.rawKey as Uint8Array;
    const mayTrustRule = this.#options.hasStateElsewhere === undefined && this.#findings.size === 0;
    const rule = mayTrustRule ? conventions.ruleOf(subject) : null;
    if (rule !== null && partitioners[rule]?.(key, partitionCount) === partition) {
      this.#trusted.add(subject);
      return true;
    }
    const hash = hashOf(key);
    const [next, last] = this.#recent;
    const id = idOf({ subject, key: hash });
    const earlier =
      this.#findings.get(id)?.pin ??
      conventions.pinsOf(subject).get(hash) ??
      next.get(id) ??
      last.get(id);
    if (earlier !== undefined) {
      if (last.has(id)) next.set(id, last.get(id) as KeyPin);
      if (earlier.value !== partition) return this.#acceptsMove(earlier, source, placed);
      if (this.suspects.size > 0) this.#accepted.set(id, partition);
      return true;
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
    for (const [name, suspect] of this.#nextSuspects) this.suspects.set(name, suspect);
    this.#nextSuspects.clear();
    this.#accepted.clear();
  }

  /**
   * Takes the other partition in which each of the searched suspects has state, if any. Returns
   * those whose records were wrongly accepted or wrongly refused.
   */
  settle(searched: readonly Suspect[], found: ReadonlyMap<Suspect, number>): Suspect[] {
    const decided = new Set<number>();
    return searched.filter((suspect) => {
      const id = idOf(suspect.pinTo(suspect.partition));
      const accepted = this.#accepted.get(id) ?? suspect.partition;
      const pin = suspect.pinTo(found.get(suspect) ?? accepted);
      const hasState = pin.value !== suspect.partition;
      this.suspects.delete(nameOf(suspect));
      // Two suspects with one key may each have found the other's state.
      if (decided.has(id)) return false;
      if (hasState) decided.add(id);
      const replaces = this.#conventions.pinsOf(pin.subject).get(pin.key)?.value;
      if (hasState || suspect.isMove) this.#findings.set(id, { pin, hasState, replaces });
      return hasState !== suspect.isRefused;
    });
  }

  /** Returns the pin to record instead of a pending one, whose key may have state elsewhere. */
  corrected(pin: KeyPin): KeyPin {
    const finding = this.#findings.get(idOf(pin));
    return finding?.hasState ? { ...pin, value: finding.pin.value, rules: finding.pin.rules } : pin;
  }

  /** Forgets the results of all searches, unless there are at most `kept`. */
  forgetFindings(kept = 0): void {
    if (this.#findings.size > kept) this.#findings.clear();
  }

  /** Whether the adopted pins certainly allow all keys that have been accepted without a pin. */
  get isConsistent(): boolean {
    const conventions = this.#conventions;
    const isAllowed = ({ subject, key, value }: KeyPin) =>
      (conventions.pinsOf(subject).get(key)?.value ?? value) === value;
    const holds = ({ pin, replaces = pin.value }: Finding) =>
      isAllowed(pin) || isAllowed({ ...pin, value: replaces });
    return (
      [...this.#findings.values()].every(holds) &&
      [...this.#trusted].every((subject) => conventions.ruleOf(subject) !== null) &&
      this.#recent.every((pins) => [...pins.values()].every(isAllowed))
    );
  }

  /** Forgets the keys of work that is being discarded. A stray is needed while its pin is. */
  discard({ keepsStrays = true } = {}): void {
    for (const suspects of [this.suspects, this.#nextSuspects]) {
      for (const [name, { isMove }] of suspects) if (isMove || !keepsStrays) suspects.delete(name);
    }
    this.#accepted.clear();
    this.#trusted.clear();
    for (const pins of this.#recent) pins.clear();
  }

  #acceptsMove(earlier: KeyPin, source: SourceNode, placed: PlacedKey): boolean {
    const isRefused = this.#findings.get(idOf(earlier))?.hasState === true;
    const claimedBy = this.#options.isOld?.(earlier) ? undefined : earlier.value;
    const suspect: Suspect = {
      ...suspectOf(earlier, source, placed),
      isMove: true,
      isRefused,
      claimedBy,
    };
    // The buffer of a join has no entries by key, so it cannot be searched.
    if (suspect.stores.some(({ format }) => format === undefined)) return false;
    const { hasStateElsewhere } = this.#options;
    if (hasStateElsewhere === undefined) {
      this.#nextSuspects.set(nameOf(suspect), suspect);
      return !isRefused;
    }
    if (hasStateElsewhere(suspect)) return false;
    this.#findings.set(idOf(earlier), { pin: suspect.pinTo(suspect.partition), hasState: false });
    return true;
  }

  #pinStray(seen: KeyPin, source: SourceNode, placed: PlacedKey): void {
    const pin = { ...seen, overridesRule: true };
    const isAccepted = this.#conventions.propose(pin);
    if (!isAccepted) return this.#options.onUnchecked?.(placed.record.topic);
    if (this.#conventions.pending.at(-1) !== pin) return;
    const suspect = suspectOf(pin, source, placed);
    this.#nextSuspects.set(nameOf(suspect), suspect);
  }
}

/** Returns the encoded key whose state an entry holds, or null if it holds something else. */
export function recordKeyOf({ format }: StoreDefinition, storeKey: string): string | null {
  if (format?.entries === "windows") {
    return storeKey.startsWith(scheduledKeys.from) ? parseScheduledKey(storeKey).id : null;
  }
  return storeKey.startsWith(stateKeys.from) ? parseStateKey(storeKey) : null;
}

function suspectOf(
  pin: KeyPin,
  source: SourceNode,
  { record, keyed, partitionCount }: PlacedKey,
): Suspect {
  const key = new Uint8Array(record.rawKey as Uint8Array);
  return {
    topic: record.topic,
    stores: (source.keyGroup as KeyGroup).stores,
    encodedKey: keyCodecOf(source.keys.serde).encode(keyed),
    partition: record.partition,
    isRefused: false,
    pinTo: (partition) => {
      const rules = partitionersOf(key, { partition, partitionCount });
      return { ...pin, value: partition, rules };
    },
  };
}

function nameOf({ topic, partition, encodedKey }: Suspect): string {
  return `${topic} ${partition} ${encodedKey}`;
}

/** The two hashes have 53 bits, so their difference is exact. */
export function idOf({ subject, key }: Pick<KeyPin, "subject" | "key">): number {
  return key - subject;
}
