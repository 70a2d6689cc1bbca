import { expect, test } from "vitest";
import { takeTurns } from "../../src/versus-kafka/take-turns.ts";
import { variants, workloads } from "../../src/versus-kafka/workloads.ts";

/** Asks for two runs on Kafka and on Sordini. The runs with the given numbers fail. */
async function turnsWith(...failing: number[]) {
  const events: string[] = [];
  let count = 0;
  const both = variants.filter(({ name }) => name === "kafka" || name === "sordini");
  const runs = await takeTurns(
    { workload: workloads[0]!, variants: both },
    { runs: 2, onProgress: () => undefined, onFailure: ({ message }) => events.push(message) },
    ({ name }) => ({
      run() {
        if (failing.includes(++count)) return Promise.reject(new Error(`${name} failed`));
        return Promise.resolve({ mbPerS: count });
      },
      [Symbol.asyncDispose]: () => Promise.resolve(void events.push(`${name} closed`)),
    }),
  );
  return { events, runs: runs.map(({ variant, metrics }) => `${variant} ${metrics.mbPerS}`) };
}

test("the variants alternate, and a failed run is reported and repeated", async () => {
  expect(await turnsWith(2)).toEqual({
    runs: ["kafka 1", "kafka 4", "sordini 3", "sordini 5"],
    events: ["sordini failed", "kafka closed", "sordini closed"],
  });
});

test("a variant that fails twice has no results, and the others continue", async () => {
  expect(await turnsWith(3, 4)).toEqual({
    runs: ["sordini 2", "sordini 5"],
    events: ["kafka failed", "kafka failed", "kafka closed", "sordini closed"],
  });
});
