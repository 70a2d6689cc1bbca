import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import { wideEntriesPerCallerMax, wideStepsPerTurnMax } from "../src/limits.ts";
import { type WideTurn, WideWork } from "../src/admission/wide-work.ts";
import { VirtualTime } from "./virtual-time.ts";

function start() {
  const time = new VirtualTime();
  return { time, wide: new WideWork({ clock: time, timers: time }), log: [] as string[] };
}

/** Works at `steps` things and notes when it has begun and ended. */
async function work(
  { wide, log }: { readonly wide: WideWork; readonly log: string[] },
  caller: string,
  steps = 10,
): Promise<void> {
  const turn = await wide.enter(caller, steps);
  if (isFailure<WideTurn>(turn)) {
    log.push(`${caller} refused`);
    return;
  }
  log.push(`${caller} begins`);
  for (let i = 0; i < steps; i++) if (turn.isOver) await turn.pause();
  log.push(`${caller} ends`);
  turn.leave();
}

test("a request that takes long leaves turns to the others", async () => {
  const { time, wide, log } = start();
  void work({ wide, log }, "long", 5 * wideStepsPerTurnMax);
  void work({ wide, log }, "short");
  await time.advance(100);
  expect(log).toEqual(["long begins", "short begins", "short ends", "long ends"]);
});

test("no turn is longer than it may be, whoever works", async () => {
  const { time, wide } = start();
  const turn = await Promise.race([wide.enter("a", 1), time.advance(10).then(() => null)]);
  if (turn === null || isFailure<WideTurn>(turn)) throw new Error("did not begin");
  let steps = 0;
  while (!turn.isOver) steps += 1;
  expect(steps).toBe(wideStepsPerTurnMax);
});

test("one of each caller is at work, and callers take turns", async () => {
  const { time, wide, log } = start();
  for (const caller of ["a", "a", "a", "b"]) void work({ wide, log }, caller);
  await time.advance(100);
  expect(log.filter((line) => line.endsWith("begins"))).toEqual([
    "a begins",
    "b begins",
    "a begins",
    "a begins",
  ]);
});

test("what waits is bounded: who asks for too much is refused, the others are not", async () => {
  const { time, wide, log } = start();
  const large = wideEntriesPerCallerMax / 2;
  for (let i = 0; i < 3; i++) void work({ wide, log }, "greedy", large);
  void work({ wide, log }, "modest");
  await time.advance(10_000);
  expect(log.filter((line) => !line.endsWith("begins")).toSorted()).toEqual([
    "greedy ends",
    "greedy ends",
    "greedy refused",
    "modest ends",
  ]);
});

test("who has waited for as long as it may is told, and does not begin any more", async () => {
  const { time, wide, log } = start();
  const turn = await Promise.race([wide.enter("a", 1), time.advance(10).then(() => null)]);
  if (turn === null || isFailure<WideTurn>(turn)) throw new Error("did not begin");
  const answers: unknown[] = [];
  void wide.enter("a", 1, 50).then((answer) => answers.push(answer));
  void work({ wide, log }, "a");
  await time.advance(60);
  expect(answers).toMatchObject([{ error: "REQUEST_TIMED_OUT" }]);
  turn.leave();
  await time.advance(10);
  expect(log).toEqual(["a begins", "a ends"]);
});
