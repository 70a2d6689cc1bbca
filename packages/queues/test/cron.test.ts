import { expect, test, vi } from "vitest";
import { nextTickOf } from "../src/scheduler/cron.ts";

test.each([
  ["* * * * * *", "UTC", "2026-01-01T00:00:00Z", "2026-01-01T00:00:01Z"],
  ["0 7 * * MON-FRI", "Europe/Berlin", "2026-01-02T06:00Z", "2026-01-05T06:00Z"],
  ["@daily", "UTC", "2026-01-01T23:59:59.999Z", "2026-01-02T00:00Z"],
  ["0 0 29 2 *", "UTC", "2026-01-01T00:00Z", "2028-02-29T00:00Z"],
  // In Berlin, 02:30 does not exist on 29 March, and exists twice on 25 October.
  ["30 2 * * *", "Europe/Berlin", "2026-03-28T12:00Z", "2026-03-29T01:00Z"],
  ["30 2 * * *", "Europe/Berlin", "2026-10-25T00:30Z", "2026-10-26T01:30Z"],
  ["*/30 * * * *", "Europe/Berlin", "2026-10-25T00:30Z", "2026-10-25T01:00Z"],
])("the tick of %s in %s after %s is %s", (...[cron, timeZone, after, next]) => {
  expect(nextTickOf({ cron, timeZone }, Date.parse(after))).toBe(Date.parse(next));
});

test.each([
  ["0 7 * *", "UTC", "five standard fields"],
  ["0 0 0 1 1 * 2030", "UTC", "five standard fields"],
  ["2030-01-01T00:00:00", "UTC", "five standard fields"],
  ["0 0 1 * +1#5", "UTC", "five standard fields"],
  ["1,".repeat(200), "UTC", "255 characters"],
  ["61 * * * *", "UTC", "minute: 61"],
  ["0 0 31 2 *", "UTC", "no future date"],
  ["* * * * *", "+01:07", "not an IANA time zone"],
  ["* * * * *", "Berlin", "not an IANA time zone"],
])("bad expression %# is refused", (cron, timeZone, reason) => {
  const message = expect.stringContaining(reason) as string;
  expect(nextTickOf({ cron, timeZone }, 0)).toMatchObject({ error: "INVALID_CONFIG", message });
});

test("the spellings of a time zone share one formatter, which the library never frees", () => {
  const tickIn = (timeZone: string) => nextTickOf({ cron: "@daily", timeZone }, 0);
  const tickMs = tickIn("Asia/Tokyo");
  using created = vi.spyOn(Intl, "DateTimeFormat");
  expect(["aSia/Tokyo", "asIa/tokyO"].map(tickIn)).toEqual([tickMs, tickMs]);
  expect(created).not.toHaveBeenCalled();
});
