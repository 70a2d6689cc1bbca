import { getEventListeners } from "node:events";
import { expect, test, vi } from "vitest";
import { sleep } from "../src/index.ts";

test.each(["timer", "signal"])("a sleep that its %s ends leaves nothing behind", async (cause) => {
  const controller = new AbortController();
  const cancel = vi.fn<() => void>();
  const after = vi.fn((_delayMs: number, _callback: () => void) => ({ cancel }));
  const slept = sleep({ after }, 10, controller.signal);
  if (cause === "signal") controller.abort();
  else after.mock.lastCall?.[1]();
  await slept;
  expect(cancel).toHaveBeenCalledTimes(cause === "signal" ? 1 : 0);
  expect(getEventListeners(controller.signal, "abort")).toEqual([]);
});

test("a sleep with an aborted signal starts no timer", async () => {
  const after = vi.fn(() => ({ cancel: () => undefined }));
  await sleep({ after }, 10, AbortSignal.abort());
  expect(after).not.toHaveBeenCalled();
});
