import { describe, expect, test } from "vitest";
import type { Case, InputRecord, Output, Trace } from "../src/streams/cases.ts";
import { checkExample, compare } from "../src/streams/compare.ts";
import { Coverage } from "../src/streams/coverage.ts";
import { type Difference, differences } from "../src/streams/differences.ts";
import { generateCase } from "../src/streams/generate.ts";
import { recordedCases, replayRecording } from "../src/streams/recording.ts";
import { shrink } from "../src/streams/shrink.ts";
import { runInSordini } from "../src/streams/sordini.ts";

describe("@sordini/streams and the recorded results of Kafka Streams", () => {
  const runners = { kafka: replayRecording(), sordini: runInSordini };

  test("agree in generated cases that cover every operator", async () => {
    const coverage = new Coverage();
    for (let seed = 1; seed <= recordedCases; seed++) {
      const testCase = generateCase(seed);
      const verdict = await compare(testCase, runners);
      expect({ seed, mismatch: verdict.mismatch }).toEqual({ seed, mismatch: null });
      coverage.add(testCase, verdict.compared);
    }
    expect(coverage.operators.size).toBe(27);
    const poorlyCovered = [...coverage.operators].filter(([operator, counts]) => {
      const hasWindows = /^(tumbling|hopping|session|streamJoin)/.test(operator);
      const edgeCases = hasWindows ? [counts.late, counts.boundary] : [];
      return Math.min(counts["with output"], ...edgeCases) < 10;
    });
    expect(poorlyCovered).toEqual([]);
  });

  test.each(differences)("show the difference $name in its example", async (difference) => {
    expect(await checkExample(difference, runners)).toBeNull();
  });
});

describe("the comparison of a left join", () => {
  const { example } = differences.find(({ name }) => name === "unmatched-order") as Difference;
  const first: Output = [2, "a", "0?out", 0];
  const second: Output = [2, "c", "1?out", 1];
  const matched: Output = [2, "b", "2&1", 3];
  const runnerOf = (out: readonly Output[]) => async (): Promise<Trace> => ({ out });
  const mismatchOf = async (sordini: readonly Output[]) => {
    const runners = { kafka: runnerOf([first, second, matched]), sordini: runnerOf(sordini) };
    return (await compare(example, runners)).mismatch;
  };

  test("accepts unmatched records after the other results of the step", async () => {
    expect(await mismatchOf([matched, first, second])).toBeNull();
  });

  test.each<[string, Output[]]>([
    ["is missing", [matched, first]],
    ["is duplicated", [matched, first, second, second]],
    ["overtakes another", [matched, second, first]],
    ["comes a step later", [matched, first, [3, "c", "1?out", 1]]],
    ["has another time", [matched, first, [2, "c", "1?out", 2]]],
  ])("fails if an unmatched record %s", async (_title, outputs) => {
    expect(await mismatchOf(outputs)).toContain("The outputs of out differ in step 2.");
  });
});

test("shrinking leaves only the node and the record that make a case fail", async () => {
  const testCase = generateCase(1);
  const culprit = testCase.records[7] as InputRecord;
  const smallest = await shrink(testCase, async ({ records }: Case) => records.includes(culprit));
  expect(smallest.records).toEqual([culprit]);
  expect(smallest.nodes.map(({ id }) => id)).toEqual([culprit[0]]);
});
