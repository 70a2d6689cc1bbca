import { expect, test } from "vitest";
import { warmUp } from "../../src/versus-kafka/warm-up.ts";
import { warmUpLoads } from "../../src/versus-kafka/workloads.ts";

/** Each round takes 6 s. The first load has the given rates, and the second has a constant rate. */
function warmUpWith(rates: number[], secondsMax: number) {
  const loads = warmUpLoads.slice(0, 2);
  let nowMs = 0;
  return warmUp({
    loads,
    secondsMax,
    nowMs: () => nowMs,
    rateOf(load, seconds) {
      nowMs += seconds * 1000;
      return Promise.resolve(load === loads[0] ? rates.shift()! : 1000);
    },
  });
}

test("the warm-up ends after two rounds in a row in which no rate rose", async () => {
  const result = await warmUpWith([100, 200, 190, 300, 250, 310, 900], 600);
  expect(result).toEqual({ seconds: 36, hasSettled: true });
});

test("the warm-up ends at its maximum while a rate still rises", async () => {
  expect(await warmUpWith([100, 200, 300, 400], 14)).toEqual({ seconds: 15, hasSettled: false });
  expect(await warmUpWith([], 0)).toEqual({ seconds: 0, hasSettled: false });
});
