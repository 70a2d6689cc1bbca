import * as fc from "fast-check";
import { type StepName, steps } from "./steps.ts";

const timedSteps: readonly StepName[] = [
  "tumbling",
  "hopping",
  "sessions",
  "timers",
  "silence",
  "join",
  "leftJoin",
  "leftJoinRekeyed",
  "fixedTable",
  "latestTable",
  "changingTable",
  "rekeyedTable",
  "windowTable",
  "sessionTable",
  "timerTable",
  "mergedTable",
  "loopedTable",
];

/** Every operator that depends on time after zero, one and two repartitions, and some mixtures. */
export const namedChains: readonly (readonly StepName[])[] = [
  ...timedSteps.flatMap((step): StepName[][] => [
    [step],
    ["keyBy", step],
    ["keyBy", "keyBy", step],
  ]),
  ["filter", "keyBy", "tumbling"],
  ["keyBy", "merge", "tumbling"],
  ["mapAsync", "keyBy", "mapAsync", "tumbling"],
  ["merge", "silence"],
  ["merge", "keyBy", "silence"],
  ["hopping", "tumbling"],
  ["keyBy", "hopping", "keyBy", "tumbling"],
  ["sessions", "keyBy", "sessions"],
  ["leftJoin", "keyBy", "tumbling"],
  ["timers", "keyBy", "tumbling"],
  ["tumbling", "changingTable"],
  ["sessions", "keyBy", "changingTable"],
  ["leftJoin", "rekeyedTable"],
  ["timers", "mapAsync", "changingTable", "silence"],
  ["hopping", "silence"],
  ["leftJoinRekeyed", "leftJoinRekeyed", "loopedTable"],
  ["keyBy", "merge", "silence"],
];

export const anyStep = fc.oneof(
  { arbitrary: fc.constant("keyBy"), weight: 1 },
  { arbitrary: fc.constantFrom(...(Object.keys(steps) as StepName[])), weight: 3 },
);

export const anyChain = fc.array(anyStep, { minLength: 1, maxLength: 5 });
