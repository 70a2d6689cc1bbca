import { expect, test } from "vitest";
import { timingsOf } from "../../../src/workloads/groups/timings.ts";
import { historyOf } from "./history-of.ts";

function timingsAfter(text: string) {
  const start = "log ends 9 9 9; a assigned 0 1; a assigned 1 1; b assigned 2 1";
  return timingsOf(historyOf(`${start}; ${text}`));
}

test("a takeover ends when other members have processed all of the victim's partitions", () => {
  const timings = timingsAfter(`step crash a; a killed; a processed 1 0; b assigned 0 2;
    b assigned 1 2; b processed 0 0; b processed 2 0; b processed 1 0; b processed 1 1`);
  expect(timings).toMatchObject([{ crashes: 1, takeoverP50Ms: 70, stoppedMsMax: 0, gapMsMax: 60 }]);
});

test("stopped time counts a revoked partition only if it returns to the same member", () => {
  const timings = timingsAfter(`step join; a released 0; a released 1; b processed 2 0;
    a assigned 1 2; c assigned 0 2`);
  expect(timings).toMatchObject([{ crashes: 0, takeoverP50Ms: null, stoppedMsMax: 20 }]);
});

test("calm steps are reported separately, and broker kills are excluded", () => {
  const timings = timingsAfter(`step calm; a processed 0 0; a processed 1 0; b processed 2 0;
    step broker; a released 0; a assigned 0 2`);
  expect(timings).toMatchObject([{ calmGapMsMax: 30, gapMsMax: null, stoppedMsMax: null }]);
});

test("a member's step is excluded if it overlaps with a fault of the cluster", () => {
  const history = historyOf("a assigned 0 1; step crash a; a killed; b assigned 0 2");
  const fault = { kind: "broker", lineup: "sordini", victim: null, fromMs: 0, toMs: 15 } as const;
  expect(timingsOf({ ...history, steps: [fault, ...history.steps] })).toEqual([]);
});
