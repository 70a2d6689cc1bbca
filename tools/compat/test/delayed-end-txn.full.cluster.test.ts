import { expect, test } from "vitest";
import { startSordini } from "../src/diff/nodes.ts";
import { readRecording } from "../src/diff/recordings.ts";
import { runScenario } from "../src/diff/run.ts";
import { delayedEndTxn } from "../src/diff/scenarios/delayed-end-txn.ts";
import type { Observation } from "../src/diff/session.ts";

test("on Kafka, a delayed EndTxn decides the first half of the next transaction", () => {
  expect(markersOf(readRecording(delayedEndTxn.name))).toEqual({
    "delayed commit, previous": ["commit"],
    "delayed commit, firstHalf": ["commit"],
    "delayed commit, secondHalf": ["abort"],
    "delayed abort, previous": ["abort"],
    "delayed abort, firstHalf": ["abort"],
    "delayed abort, secondHalf": ["commit"],
  });
});

test("a delayed EndTxn has no effect on the next transaction (I34)", async () => {
  await using node = await startSordini();
  const observations = await runScenario(delayedEndTxn, node);
  expect(markersOf(observations)).toEqual({
    "delayed commit, previous": ["commit"],
    "delayed commit, firstHalf": ["abort"],
    "delayed commit, secondHalf": ["abort"],
    "delayed abort, previous": ["abort"],
    "delayed abort, firstHalf": ["commit"],
    "delayed abort, secondHalf": ["commit"],
  });
});

/** Returns the markers in each Fetch response, by the request's label. */
function markersOf(observations: readonly Observation[]): Record<string, unknown> {
  const fetches = observations.filter(({ api }) => api === "Fetch");
  return Object.fromEntries(
    fetches.map(({ label, response }) => {
      return [label, JSON.stringify(response).match(/(commit|abort)(?= marker)/g)];
    }),
  );
}
