import { expect, test } from "vitest";
import type { DetailedEvent, EventUpdate } from "../src/api/endpoints/events.ts";
import { addUpdate, eventsMax } from "../src/ui/pages/cluster/timeline.ts";

function updateAt(timesMs: readonly number[], fields: Partial<EventUpdate> = {}): EventUpdate {
  const events = timesMs.map((timeMs) => ({ timeMs }) as DetailedEvent);
  return { events, omittedCount: 0, cursor: [], unreachable: [], nodesWithGaps: [], ...fields };
}

test("events that arrive late take their place by time, with the newest first", () => {
  const { events } = addUpdate(addUpdate(null, updateAt([10, 30])), updateAt([20, 40]));
  expect(events.map(({ timeMs }) => timeMs)).toEqual([40, 30, 20, 10]);
});

test("a full timeline counts the events that it omits, and keeps its ids unique", () => {
  const timesMs = Array.from({ length: eventsMax }, (_, index) => index);
  let timeline = addUpdate(null, updateAt(timesMs, { omittedCount: 7 }));
  for (const timeMs of [1000, 1001]) timeline = addUpdate(timeline, updateAt([timeMs]));
  expect(timeline.omittedCount).toBe(9);
  expect(timeline.events.at(-1)?.timeMs).toBe(2);
  expect(new Set(timeline.events.map(({ id }) => id)).size).toBe(eventsMax);
});

test("a gap is remembered, but an unreachable node only until it responds", () => {
  const unreachable = [{ nodeId: 2, message: "It is down." }];
  const before = addUpdate(null, updateAt([], { unreachable, nodesWithGaps: [3] }));
  expect(addUpdate(before, updateAt([]))).toMatchObject({ unreachable: [], nodesWithGaps: [3] });
});
