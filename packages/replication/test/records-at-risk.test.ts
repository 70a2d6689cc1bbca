import { EpochHistory } from "@sordini/base";
import { expect, test } from "vitest";
import { recordsAtRisk } from "../src/index.ts";

const losses = { recoveryEpoch: 8, intactEpochs: { from: 3, to: 6 }, salvageEpoch: 0 };

/** Returns a log of ten records of `epoch`, which may have begun a later epoch as a leader. */
function logOf({ epoch = 0, begun = 0, committedEnd = 5, endedEpoch = -1 }) {
  let epochs = EpochHistory.empty.assign({ epoch, start: 0 });
  if (begun > 0) epochs = epochs.assign({ epoch: begun, start: 10 });
  return { logStart: 0, logEnd: 10, durableEnd: 10, committedEnd, endedEpoch, epochs };
}

test.each([
  [{ epoch: 2 }, "unconfirmed"],
  [{ epoch: 3 }, undefined],
  [{ epoch: 5 }, undefined],
  [{ epoch: 5, committedEnd: 6 }, "committed"],
  [{ epoch: 5, begun: 7 }, "unconfirmed"],
  [{ epoch: 6 }, "unconfirmed"],
  [{ epoch: 6, endedEpoch: 6 }, undefined],
  [{ epoch: 6, endedEpoch: 6, committedEnd: 6 }, "committed"],
  [{ epoch: 5, begun: 6, endedEpoch: 6 }, "unconfirmed"],
  [{ epoch: 2, endedEpoch: 2 }, "unconfirmed"],
  [{ epoch: 7 }, "unconfirmed"],
  [{ epoch: 8 }, undefined],
])("the tail of %j is kept as %s (I80)", (log, status) => {
  expect(recordsAtRisk(logOf(log), 5, losses)?.status).toBe(status);
});

test("a truncation at the log end puts no record at risk", () => {
  expect(recordsAtRisk(logOf({}), 10, losses)).toBeNull();
});

test.each([
  [
    "a later epoch",
    [
      { epoch: 0, start: 0 },
      { epoch: 1, start: 5 },
    ],
    null,
  ],
  ["a gap before the first epoch", [{ epoch: 1, start: 7 }], null],
  ["an earlier epoch", [{ epoch: 0, start: 0 }], { from: 5, status: "unconfirmed" }],
])("the first truncated offset decides, if it is in %s", (_, entries, expected) => {
  const log = { ...logOf({}), epochs: new EpochHistory(entries) };
  expect(recordsAtRisk(log, 5, { recoveryEpoch: 1, salvageEpoch: 0 })).toEqual(expected);
});
