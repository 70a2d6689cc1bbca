import { expect, test } from "vitest";
import { InvariantViolation } from "../../src/checkers/cluster-view.ts";
import {
  checkPipelinedRequests,
  type PipelinedRequests,
  type RequestOutcome,
} from "../../src/checkers/kafka-requests.ts";

const served = { error: "NONE", wasAbleToWait: true } as const;

function produce(acks: -1 | 0 | 1, baseOffset = -1): RequestOutcome {
  return { ...served, api: "Produce", acks, recordCount: 2, baseOffset };
}

function read(highWatermark: number): RequestOutcome {
  return { ...served, api: "ListOffsets", highWatermark };
}

/** Returns the name of the violated invariant, or null. */
function check(outcomes: RequestOutcome[], options: Partial<PipelinedRequests> = {}) {
  try {
    checkPipelinedRequests({
      name: "t-0",
      isNew: true,
      isOnlyReplica: false,
      outcomes,
      ...options,
    });
    return null;
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
    return error.invariant;
  }
}

test("requests that took effect in order pass", () => {
  const outcomes = [read(0), produce(0), produce(1, 2), produce(-1, 4), read(6)];
  expect(check(outcomes, { isOnlyReplica: true })).toBeNull();
});

test("a leader may deny its partition only when it could not wait", () => {
  const denied = { ...read(-1), error: "NOT_LEADER_OR_FOLLOWER" } as const;
  expect(check([denied])).toBe("FirstRecord");
  expect(check([{ ...denied, wasAbleToWait: false }])).toBeNull();
});

test("reordered appends and reads are reported", () => {
  expect(check([produce(1, 2), produce(1, 0)], { isNew: false })).toBe("RequestOrder");
  expect(check([produce(0), produce(1, 0)])).toBe("RequestOrder");
  expect(check([produce(-1, 0), read(0)])).toBe("RequestOrder");
  expect(check([read(2), produce(-1, 0)])).toBe("RequestOrder");
});

test("a Produce request that failed may have been appended", () => {
  const failed = { ...produce(-1), error: "REQUEST_TIMED_OUT" } as const;
  expect(check([failed, produce(-1, 2)])).toBeNull();
  expect(check([failed, produce(-1, 0)])).toBeNull();
});

test("acks=1 and acks=0 must be visible only on the only replica", () => {
  for (const outcomes of [
    [produce(1, 0), read(0)],
    [produce(0), read(0)],
  ]) {
    expect(check(outcomes)).toBeNull();
    expect(check(outcomes, { isOnlyReplica: true })).toBe("AcksOneVisible");
  }
});
