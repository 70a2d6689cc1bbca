import { hash } from "node:crypto";
import { isTooLargeToParse, utf8Decode } from "@sordini/base";
import { replaceEntryTopicIds } from "@sordini/model";
import type { RecordView } from "@sordini/records";
import { hasSameContent, readBatches, readRecords } from "./read.ts";
import type { Clusters, Role } from "./side.ts";
import { findNewIds, hasAppEntries } from "./streams.ts";
import { cutOf, hasPolicy, type Pair, partitionOf } from "./survey.ts";

interface Check {
  readonly pair: Pair;
  readonly partition: number;
}

const roles = ["source", "target"] as const;

/** How many offsets `hasDiverged` searches for a record that both sides have. */
const searchedOffsetsMax = 65_536;

/**
 * Reads one partition on both sides. They compact at different times, so a record of a compacted
 * topic may be on one side only, if it is a tombstone or a later record has the same key.
 */
export class Comparison {
  readonly #clusters: Clusters;
  readonly #check: Check;
  readonly #counts: { records: number; lag: number };
  /** For each side, the offsets of the last values that the other lacks, by a hash of the key. */
  readonly #unmatched = { source: new Map<string, number>(), target: new Map<string, number>() };

  constructor(clusters: Clusters, check: Check, counts = { records: 0, lag: 0 }) {
    this.#clusters = clusters;
    this.#check = check;
    this.#counts = counts;
  }

  /**
   * Compares the last record before `end` that both sides have, and the offsets after it. It
   * searches backward, because markers, aborted records and compaction leave offsets empty.
   */
  async hasDiverged({ start, end }: { readonly start: number; readonly end: number }) {
    // The topic ids in a Streams app's entry may be those of mirrors that no longer exist.
    const isOfApp = await hasAppEntries(this.#clusters.source, this.#check.pair.original);
    const first = Math.max(start, end - searchedOffsetsMax);
    let from = end;
    for (let count = 2; from > first && this.#counts.records === 0; count *= 8) {
      // Every pass reads up to the end, because a key's later records explain its earlier ones.
      from = Math.max(first, end - count);
      if ((await this.#compare(from, end, () => isOfApp)) !== null) return true;
    }
    if (!this.#hasUnmatched) return false;
    // The source may have compacted our records, but that leaves no marker or aborted record.
    const ours = new Set(this.#unmatched.target.values());
    const range = {
      ...partitionOf(this.#check.pair.original, this.#check.partition),
      from,
      to: end,
    };
    for await (const { header, isVisible } of readBatches(this.#clusters.source, range)) {
      if (isVisible || header.recordCount === 0) continue;
      for (let at = header.baseOffset; at < header.nextOffset; at++) if (ours.has(at)) return true;
    }
    this.#unmatched.target.clear();
    return (await this.#findLastValueDifference(end, ["target"])) !== null;
  }

  /** Compares all that has been copied, and describes the first difference. */
  async findDifference(): Promise<string | null> {
    const { pair, partition } = this.#check;
    const { source, target } = this.#clusters;
    const named = partitionOf(pair.copy, partition);
    if (partition >= pair.copy.partitions) {
      const first = await source.offset(named, "start");
      const last = await source.offset(named, "stable");
      this.#counts.lag += last - first;
      return null;
    }
    const end = pair.copy.isMirror ? await target.offset(named, "end") : cutOf(pair, partition);
    const sourceEnd = await source.offset(named, "stable");
    if (sourceEnd < end) return `the source ends at offset ${sourceEnd}, and the copy at ${end}`;
    const start = await this.#commonStart();
    const since = pair.mark.starts?.[partition] ?? 0;
    if (pair.copy.isMirror && start > Math.max(since, await source.offset(named, "start"))) {
      return `the records before offset ${start} were deleted only on Sordini`;
    }
    if (pair.copy.isMirror) this.#counts.lag += Math.max(0, sourceEnd - Math.max(start, end));
    const newIds = (await hasAppEntries(source, pair.original)) ? await findNewIds(target) : null;
    const difference = await this.#compare(start, end, (a, b) => hasNewIds(a, b, newIds));
    return difference ?? this.#findLastValueDifference(end);
  }

  async #compare(from: number, to: number, isRewritten: typeof hasSameContent) {
    const { pair } = this.#check;
    const isCompacted = hasPolicy(pair.original, "compact") || hasPolicy(pair.copy, "compact");
    const [originals, copies] = [this.#read("source", from, to), this.#read("target", from, to)];
    let original = (await originals.next()).value;
    let copy = (await copies.next()).value;
    let start = from;
    while (original !== undefined || copy !== undefined) {
      const offset = Math.min(original?.offset ?? Infinity, copy?.offset ?? Infinity);
      const role = original?.offset === offset ? "source" : "target";
      if (original?.offset === offset && copy?.offset === offset) {
        const hasSameTime = original.timestamp === copy.timestamp;
        const isSame = hasSameContent(original, copy) || isRewritten(original, copy);
        if (!hasSameTime || !isSame) return `the records at offset ${offset} differ`;
        this.#counts.records += 1;
        this.#forgetKeyOf(copy);
      } else if (isCompacted) {
        const record = (role === "source" ? original : copy) as RecordView;
        // Compaction also removes a record without a key.
        if (record.key && record.value) this.#unmatched[role].set(keyOf(record), offset);
        else this.#unmatched[role].delete(keyOf(record));
      } else if (offset >= start) {
        // Retention may have deleted the record since the comparison began.
        start = await this.#commonStart();
        if (offset >= start) return `only ${this.#clusters[role].name} has offset ${offset}`;
      }
      if (original?.offset === offset) original = (await originals.next()).value;
      if (copy?.offset === offset) copy = (await copies.next()).value;
    }
    return null;
  }

  /** A record after the compared range may be the reason why one side lacks an earlier one. */
  async #findLastValueDifference(end: number, sides: readonly Role[] = roles) {
    const named = partitionOf(this.#check.pair.copy, this.#check.partition);
    for (const role of sides) {
      if (!this.#hasUnmatched) return null;
      const to = await this.#clusters[role].offset(named, "stable");
      for await (const record of this.#read(role, end, to)) this.#forgetKeyOf(record);
    }
    const start = await this.#commonStart();
    for (const role of roles) {
      const offset = [...this.#unmatched[role].values()].find((each) => each >= start);
      if (offset === undefined) continue;
      return `only ${this.#clusters[role].name} has the last value of the key at offset ${offset}`;
    }
    return null;
  }

  get #hasUnmatched(): boolean {
    return this.#unmatched.source.size + this.#unmatched.target.size > 0;
  }

  #forgetKeyOf(record: RecordView): void {
    if (!this.#hasUnmatched) return;
    const key = keyOf(record);
    for (const role of roles) this.#unmatched[role].delete(key);
  }

  async #commonStart(): Promise<number> {
    const { pair, partition } = this.#check;
    const named = partitionOf(pair.copy, partition);
    const ours = await this.#clusters.target.offset(named, "start");
    return Math.max(ours, await this.#clusters.source.offset(named, "start"));
  }

  #read(role: Role, from: number, to: number) {
    const { pair, partition } = this.#check;
    const topic = role === "source" ? pair.original : pair.copy;
    return readRecords(this.#clusters[role], { ...partitionOf(topic, partition), from, to });
  }
}

function hasNewIds(original: RecordView, copy: RecordView, newIds: Map<string, string> | null) {
  if (newIds === null || original.value === null || copy.value === null) return false;
  if (isTooLargeToParse(original.value.length)) return false;
  return replaceEntryTopicIds(utf8Decode(original.value), newIds) === utf8Decode(copy.value);
}

function keyOf({ key }: RecordView): string {
  return key === null ? "" : hash("sha1", key, "base64");
}
