import { expect, test } from "vitest";
import { warmUp } from "../../src/versus-kafka/warm-up.ts";

/** Each round takes 10 s. A plain number is the rate of a round's only load. */
function warmUpWith(rounds: (number | (number | null)[])[], limits = {}) {
  let nowMs = 0;
  return warmUp({
    secondsMin: 0,
    secondsMax: 600,
    ...limits,
    nowMs: () => nowMs,
    runRound() {
      nowMs += 10_000;
      return Promise.resolve([rounds.shift()!].flat());
    },
  });
}

test("the warm-up ends when two rounds were no faster than two earlier ones", async () => {
  const result = await warmUpWith([100, 200, 300, 310, 290, 320, 900]);
  expect(result).toEqual({ seconds: 60, hasSettled: true, speeds: [1, 2, 3, 3.1, 2.9, 3.2] });
});

test("a pause in the rise does not end the warm-up before its minimum", async () => {
  const result = await warmUpWith([1, 1, 1, 1, 2, 2, 2, 2], { secondsMin: 50 });
  expect(result).toMatchObject({ seconds: 80, hasSettled: true });
});

test("the warm-up ends unsettled at its maximum, even if the rise is slow", async () => {
  const result = await warmUpWith([100, 104, 108, 112, 116], { secondsMax: 45 });
  expect(result).toMatchObject({ seconds: 50, hasSettled: false });
  expect(await warmUpWith([], { secondsMax: 0 })).toMatchObject({ seconds: 0, hasSettled: false });
});

test("all loads weigh the same, and one that has failed is left out", async () => {
  const first = [1, 1000, 5];
  const { speeds } = await warmUpWith([first, [4, 1000, null]], { secondsMax: 20 });
  expect(speeds).toEqual([1, 2]);
  await expect(warmUpWith([[null]])).rejects.toThrow("Every load of the warm-up has failed");
});
