import { hash } from "node:crypto";
import { utf8Decode } from "@sordini/base";
import { replaceEntryTopicIds } from "@sordini/model";
import { eachConcurrently } from "@sordini/object-storage/restore";
import type { RecordView } from "@sordini/records";
import { counted } from "../output/amounts.ts";
import type { CheckOptions, Invocation } from "./invocation.ts";
import { hasSameContent, readRecords } from "./read.ts";
import type { Clusters, Role } from "./side.ts";
import { findNewIds, hasAppEntries } from "./streams.ts";
import {
  cutOf,
  freshCopyAdvice,
  hasPolicy,
  type Pair,
  partitionOf,
  partitionsOf,
  surveySome,
  unpaired,
} from "./survey.ts";

interface TopicResult {
  readonly name: string;
  /** The records that are the same on both sides. */
  records: number;
  /** The source's offsets that had not been copied yet, and were therefore not compared. */
  lag: number;
  problem: string | null;
}

/** Compares the offsets that both sides have, and for a promoted topic those before its cut. */
export async function verify(invocation: Invocation, options: CheckOptions): Promise<void> {
  const clusters = await invocation.connect(options.from);
  const found = await surveySome(clusters, options.topics);
  const topics: TopicResult[] = unpaired(found).map((each) => ({ ...each, records: 0, lag: 0 }));
  const checks = [...found.mirrors, ...found.promoted].flatMap((pair) => {
    const result: TopicResult = { name: pair.name, records: 0, lag: 0, problem: null };
    topics.push(result);
    if (!pair.copy.isMirror)
      clusters.warn("Promoted topics are compared only up to the promotion.");
    const common = partitionsOf(pair.copy).slice(0, pair.original.partitions);
    return common.map(({ partition }) => ({ pair, partition, result }));
  });
  let doneCount = 0;
  await eachConcurrently(checks, async (check) => {
    const difference = await new Comparison(clusters, check).findDifference();
    doneCount += 1;
    invocation.progress.update(() => `${doneCount} of ${counted(checks.length, "partition")}`);
    if (difference === null) return;
    const advice = check.pair.copy.isMirror ? ` ${freshCopyAdvice}` : "";
    check.result.problem ??= `In partition ${check.partition}, ${difference}.${advice}`;
  });
  if (options.output === "table") {
    await invocation.printTable(topics, [
      { title: "TOPIC", value: ({ name }) => name },
      { title: "RESULT", value: ({ problem }) => (problem === null ? "same" : "problem") },
      { title: "RECORDS", value: ({ records }) => records, align: "right" },
      { title: "NOT-COPIED-YET", value: ({ lag }) => lag, align: "right" },
    ]);
  }
  await invocation.finishCheck(options.output, { topics });
}

interface Check {
  readonly pair: Pair;
  readonly partition: number;
  readonly result: TopicResult;
}

const roles = ["source", "target"] as const;

/**
 * Reads one partition on both sides. They compact at different times, so a record of a compacted
 * topic may be on one side only, if it is a tombstone or a later record has the same key.
 */
class Comparison {
  readonly #clusters: Clusters;
  readonly #check: Check;
  /** For each side, the offsets of the last values that the other lacks, by a hash of the key. */
  readonly #unmatched = { source: new Map<string, number>(), target: new Map<string, number>() };

  constructor(clusters: Clusters, check: Check) {
    this.#clusters = clusters;
    this.#check = check;
  }

  async findDifference(): Promise<string | null> {
    const { pair, partition, result } = this.#check;
    const { source, target } = this.#clusters;
    const named = partitionOf(pair.copy, partition);
    const end = pair.copy.isMirror ? await target.offset(named, "end") : cutOf(pair, partition);
    const sourceEnd = await source.offset(named, "stable");
    if (sourceEnd < end) return `the source ends at offset ${sourceEnd}, and the copy at ${end}`;
    const start = await this.#commonStart();
    const since = pair.mark.starts?.[partition] ?? 0;
    if (pair.copy.isMirror && start > Math.max(since, await source.offset(named, "start"))) {
      return `the records before offset ${start} were deleted only on Sordini`;
    }
    if (pair.copy.isMirror) result.lag += Math.max(0, sourceEnd - Math.max(start, end));
    return (await this.#compare(start, end)) ?? this.#findLastValueDifference(end);
  }

  async #compare(from: number, to: number): Promise<string | null> {
    const { pair, result } = this.#check;
    const { source, target } = this.#clusters;
    const newIds = (await hasAppEntries(source, pair.original)) ? await findNewIds(target) : null;
    const isCompacted = hasPolicy(pair.original, "compact") || hasPolicy(pair.copy, "compact");
    const [originals, copies] = [this.#read("source", from, to), this.#read("target", from, to)];
    let original = (await originals.next()).value;
    let copy = (await copies.next()).value;
    let start = from;
    while (original !== undefined || copy !== undefined) {
      const offset = Math.min(original?.offset ?? Infinity, copy?.offset ?? Infinity);
      const role = original?.offset === offset ? "source" : "target";
      if (original?.offset === offset && copy?.offset === offset) {
        if (!isCopyOf(original, copy, newIds)) return `the records at offset ${offset} differ`;
        result.records += 1;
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
  async #findLastValueDifference(end: number): Promise<string | null> {
    const named = partitionOf(this.#check.pair.copy, this.#check.partition);
    for (const role of roles) {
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

function isCopyOf(original: RecordView, copy: RecordView, newIds: Map<string, string> | null) {
  if (original.timestamp !== copy.timestamp) return false;
  if (hasSameContent(original, copy)) return true;
  if (newIds === null || original.value === null || copy.value === null) return false;
  return replaceEntryTopicIds(utf8Decode(original.value), newIds) === utf8Decode(copy.value);
}

function keyOf({ key }: RecordView): string {
  return key === null ? "" : hash("sha1", key, "base64");
}
