import { afterEach, expect, test, vi } from "vitest";
import { systemTimers } from "../src/system.ts";

afterEach(() => void vi.useRealTimers());

// `log.retention.check.interval.ms` may be Java's Long.MAX_VALUE, which means "never".
test("timers support a delay of 40 days and an unlimited delay", () => {
  vi.useFakeTimers();
  const dayMs = 86_400_000;
  const onTime = vi.fn<() => void>();
  const never = vi.fn<() => void>();
  systemTimers.after(40 * dayMs, onTime);
  systemTimers.after(Number.MAX_SAFE_INTEGER, never);
  vi.advanceTimersByTime(39 * dayMs);
  expect(onTime).not.toHaveBeenCalled();
  vi.advanceTimersByTime(dayMs);
  expect(onTime).toHaveBeenCalledOnce();
  expect(never).not.toHaveBeenCalled();
});
