import { quoted } from "@sordini/base";
import type { Keyed } from "../contracts/operator.ts";
import type { InputRecord, KeyGroup, SourceNode } from "../contracts/plan.ts";
import type { KeyCheck, KeyPin, PlacedKey } from "../contracts/task.ts";
import { listed, StreamsError } from "../errors.ts";
import { bufferOf, copied, haveSameBytes, serializeKey } from "../operators/codecs.ts";
import { isPlainObject } from "../operators/property-order.ts";
import { hashOf } from "./hashes.ts";
import { KeyConventions } from "./key-conventions.ts";
import { KeyPlacements, type PlacementOptions } from "./key-placements.ts";
import { partitionerNames, partitioners, unknownPartitioner } from "./partitioners.ts";

/** Bounds the metadata of an app whose keys are maps, with ever new property names. */
const conventionsMax = 256;

/** Verifies that equal keys meet in the state. All tasks of an instance share this object. */
export class KeyChecker implements KeyCheck {
  readonly conventions = new KeyConventions();
  readonly placements: KeyPlacements;
  readonly onKeylessRow: KeyCheck["onKeylessRow"];
  readonly #subjects = new Map<KeyGroup, number>();
  /** The subjects that have passed `#checkStoredKeys`. */
  readonly #joined = new Set<number>();

  constructor(options: PlacementOptions & Pick<KeyCheck, "onKeylessRow">) {
    this.onKeylessRow = options.onKeylessRow;
    this.placements = new KeyPlacements(this.conventions, options);
  }

  /**
   * Continues from the recorded pins of all instances. Returns false if these contradict a key that
   * this instance may have accepted. Its uncommitted work must then be discarded.
   */
  adopt(recorded: readonly KeyPin[]): boolean {
    const isCompatible = this.conventions.adopt(recorded) && this.placements.isConsistent;
    if (isCompatible) return true;
    this.placements.discard({ keepsStrays: this.conventions.pending.length > 0 });
    // A finding may rest on a pin that has just been dropped, and that no other instance knows.
    this.placements.forgetFindings();
    return false;
  }

  checkPartition(source: SourceNode, placed: PlacedKey): void {
    const group = source.keyGroup as KeyGroup;
    const { record, partitionCount } = placed;
    const { rawKey: key, partition } = record;
    if (key === null) return;
    if (group.partitioner !== undefined) {
      const expected = group.partitioner({ topic: group.topics[0] as string, key, partitionCount });
      if (expected === partition) return;
      throw wrongPartition(group, record, `the partitioner option chooses partition ${expected}`);
    }
    if (partitionCount === 1) return;
    if (group.topics.length === 1) {
      // These pins have their own subject, because they do not bind the topic to a partitioner.
      if (this.placements.accepts(this.#subjectOf(group) + partitionCount, source, placed)) return;
      throw wrongPartition(group, record, "its key has state in another partition");
    }
    const explains = (name: string) => partitioners[name]?.(key, partitionCount) === partition;
    // The keys that were pinned before a topic gained partitions no longer apply.
    const subject = this.#subjectOf(group) - partitionCount;
    if (!this.#joined.has(subject))
      this.#checkStoredKeys(group, record, { subject, partitionCount });
    const rule = group.hasRepartition ? "murmur2" : this.conventions.ruleOf(subject);
    if (rule !== null) {
      if (explains(rule)) return;
      throw wrongPartition(group, record, `the other keys are partitioned by ${rule}`);
    }
    const rules = partitionerNames.filter(explains);
    if (rules.length === partitionerNames.length) return;
    if (rules.length === 0) {
      throw wrongPartition(group, record, "no default partitioner chooses that partition");
    }
    if (this.conventions.propose({ subject, key: hashOf(key), value: partition, rules })) return;
    throw wrongPartition(group, record, "earlier records place its key in another partition");
  }

  checkPropertyOrder({ keyGroup, keys }: SourceNode, { key, keyBytes }: Keyed): void {
    const serde = keys.comparingSerde;
    if (serde === null || keyGroup === undefined || keyBytes === null) return;
    if (typeof key !== "object") return;
    const sorted = reordered(key, (names) => names.sort());
    const subject = hashOf(`${this.#subjectOf(keyGroup)} ${shapeOf(sorted)}`);
    const value = hashOf(shapeOf(key));
    if (this.conventions.ruleOf(subject) === String(value)) return;
    if (!this.conventions.has(subject) && this.conventions.size >= conventionsMax) return;
    const sortedBytes = copied(serializeKey(serde, sorted, "keep"));
    const pin = { subject, key: hashOf(sortedBytes), value, rules: [String(value)] };
    if (this.conventions.propose(pin)) return;
    // The order has no effect in a format such as Protobuf.
    const reversed = reordered(sorted, (names) => names.reverse());
    if (haveSameBytes(sortedBytes, serializeKey(serde, reversed, "keep"))) return;
    throw new TypeError(
      `The key ${quoted(bufferOf(keyBytes).toString())} has its properties in another order than ` +
        `earlier keys, so it could miss an equal key in ${listed(keyGroup.topics)}. Call keyBy ` +
        "on each input, and build the new keys as strings or with the same order of properties.",
    );
  }

  /** A new join must also fit the rows that a table stored while its topic was read alone. */
  #checkStoredKeys(
    group: KeyGroup,
    record: InputRecord,
    { subject, partitionCount }: { readonly subject: number; readonly partitionCount: number },
  ): void {
    for (const topic of group.topics) {
      for (const pin of this.conventions.pinsOf(hashOf(topic) + partitionCount).values()) {
        // A few later strays must not make the join refuse every record.
        if (pin.overridesRule) continue;
        const fits = group.hasRepartition
          ? pin.rules.includes("murmur2")
          : !pin.rules.includes(unknownPartitioner) &&
            this.conventions.propose({ ...pin, subject });
        if (!fits) throw wrongPartition(group, record, `"${topic}" has another partitioner`);
      }
    }
    this.#joined.add(subject);
  }

  #subjectOf(group: KeyGroup): number {
    const known = this.#subjects.get(group);
    if (known !== undefined) return known;
    const subject = hashOf(group.topics.join());
    this.#subjects.set(group, subject);
    return subject;
  }
}

function wrongPartition(group: KeyGroup, record: InputRecord, reason: string): StreamsError {
  const { topics, tables } = group;
  const { topic, partition, offset } = record;
  // The failed record need not be the misplaced one, so the advice covers all topics.
  const fixes = tables.map((name) => `use table("${name}", { repartition: true, name })`);
  if (tables.length < topics.length) {
    fixes.push("call keyBy on each stream before its first stateful operator");
  }
  return new StreamsError(
    "WRONG_PARTITION",
    `The record at offset ${offset} of ${topic}-${partition} could miss the other records with ` +
      `its key in ${listed(topics)}, because ${reason}. If producers partition differently ` +
      "(librdkafka uses CRC-32, whereas Java, the SDK and keyBy use murmur2), or a partition " +
      `count has changed, ${fixes.join(", and ")}, in one deployment. If all producers use ` +
      "one custom partitioner, pass it as the partitioner option of the source. In both cases, " +
      "give the stores new names. If the app has already committed input, it may also need new " +
      "sink topics or a reset, which plan() tells you.",
  );
}

/** Returns a copy in which the properties of each plain object have another order. */
function reordered(value: unknown, order: (names: string[]) => string[]): unknown {
  if (Array.isArray(value)) return value.map((item) => reordered(item, order));
  if (!isPlainObject(value)) return value;
  const names = order(Object.keys(value));
  return Object.fromEntries(names.map((name) => [name, reordered(value[name], order)]));
}

/** Returns the names of the properties at every depth, in their order. */
function shapeOf(value: unknown): string {
  if (Array.isArray(value)) {
    const shapes = value.map(shapeOf);
    return shapes.some(Boolean) ? `[${shapes.join()}]` : "";
  }
  if (!isPlainObject(value)) return "";
  const properties = Object.keys(value).map((name) => JSON.stringify(name) + shapeOf(value[name]));
  return `{${properties.join()}}`;
}
