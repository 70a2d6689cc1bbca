import { eachInParallel } from "@sordini/base";
import { counted } from "@sordini/base/counted";
import { freshCopyAdvice } from "./advice.ts";
import { checkTopics } from "./checks.ts";
import { Comparison } from "./comparison.ts";
import type { Operator } from "./operator.ts";
import type { Clusters } from "./side.ts";
import { partitionsOf, surveySome, unpaired } from "./survey.ts";

export interface VerifiedTopic {
  readonly name: string;
  /** The records that are the same on both sides. */
  records: number;
  /** The source's offsets that had not been copied yet, and were therefore not compared. */
  lag: number;
  problem: string | null;
}

/** Compares the offsets that both sides have, and for a promoted topic those before its cut. */
export async function verify(
  operator: Operator,
  clusters: Clusters,
  options: { readonly topics?: RegExp },
): Promise<VerifiedTopic[]> {
  const found = await surveySome(clusters, options.topics);
  const topics: VerifiedTopic[] = unpaired(found).map((each) => ({ ...each, records: 0, lag: 0 }));
  const promoted = await checkTopics(clusters, found.promoted);
  const checks = [...found.mirrors, ...found.promoted].flatMap((pair) => {
    const problem = promoted.find(({ name }) => name === pair.name)?.problem ?? null;
    const result: VerifiedTopic = { name: pair.name, records: 0, lag: 0, problem };
    topics.push(result);
    if (!pair.copy.isMirror) clusters.warn(`${pair.name} is compared up to its promotion.`);
    return partitionsOf(pair.original).map(({ partition }) => ({ pair, partition, result }));
  });
  let doneCount = 0;
  await eachInParallel(checks, async (check) => {
    const difference = await new Comparison(clusters, check, check.result).findDifference();
    doneCount += 1;
    operator.showProgress(() => `${doneCount} of ${counted(checks.length, "partition")}`);
    if (difference === null) return;
    const advice = check.pair.copy.isMirror ? ` ${freshCopyAdvice}` : "";
    check.result.problem ??= `In partition ${check.partition}, ${difference}.${advice}`;
  });
  return topics;
}
