import { counted } from "@sordini/base/counted";
import { eachConcurrently } from "@sordini/object-storage/restore";
import { checkTopics } from "./checks.ts";
import { Comparison } from "./comparison.ts";
import type { CheckOptions, Invocation } from "./invocation.ts";
import { freshCopyAdvice, partitionsOf, surveySome, unpaired } from "./survey.ts";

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
  const promoted = await checkTopics(clusters, found.promoted);
  const checks = [...found.mirrors, ...found.promoted].flatMap((pair) => {
    const problem = promoted.find(({ name }) => name === pair.name)?.problem ?? null;
    const result: TopicResult = { name: pair.name, records: 0, lag: 0, problem };
    topics.push(result);
    if (!pair.copy.isMirror) clusters.warn(`${pair.name} is compared up to its promotion.`);
    return partitionsOf(pair.original).map(({ partition }) => ({ pair, partition, result }));
  });
  let doneCount = 0;
  await eachConcurrently(checks, async (check) => {
    const difference = await new Comparison(clusters, check, check.result).findDifference();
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
