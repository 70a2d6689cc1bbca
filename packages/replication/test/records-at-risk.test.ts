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
