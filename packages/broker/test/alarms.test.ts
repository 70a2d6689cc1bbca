import { expect, test } from "vitest";
import { DeadlineWheel } from "../src/admission/deadlines.ts";
import { Alarms } from "../src/groups/alarms.ts";
import { VirtualTime } from "./virtual-time.ts";

test.each([50, 60_000])("no plan puts off the retry of a lost one (alarm in %i ms)", async (ms) => {
  const time = new VirtualTime();
  const wheel = new DeadlineWheel({ clock: time, timers: time });
  const woken: string[] = [];
  const alarms = new Alarms({ clock: time, wheel, wake: (groupId) => void woken.push(groupId) });
  const now = time.monotonicMs();
  alarms.set("readers", now + ms);
  alarms.within("readers", 100);
  alarms.set("readers", now + 40);
  alarms.set("readers", now + 60_000);
  await time.advance(200);
  expect(woken).toEqual(["readers"]);
});
