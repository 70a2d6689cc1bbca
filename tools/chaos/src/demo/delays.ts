// The direct computation of the demo. It shares no code with the example, whose results it checks.

import { json, string } from "@sordini/client";
import type { Flight } from "./flights.ts";

export interface HourlyDelays {
  readonly hour: string;
  readonly flights: number;
  readonly totalMinutes: number;
  readonly worstMinutes: number;
}

/** The example's output, keyed by airport. */
export const delaysTopic = {
  name: "hourly-delays",
  key: string,
  value: json<HourlyDelays>(),
} as const;

export function windowName(airport: string | null, hour: string | undefined): string {
  return `${airport} at ${hour}`;
}

/** Returns the result for each airport and hour, by the name of its window. */
export function delaysOf(flights: readonly Flight[]): Map<string, HourlyDelays> {
  const results = new Map<string, HourlyDelays>();
  const windows = Map.groupBy(flights, (flight) => windowName(flight.origin, hourOf(flight)));
  for (const [name, members] of windows) {
    const minutes = members.map(({ delay }) => Math.max(delay, 0));
    results.set(name, {
      hour: hourOf(members[0] as Flight),
      flights: members.length,
      totalMinutes: minutes.reduce((sum, each) => sum + each),
      worstMinutes: Math.max(...minutes),
    });
  }
  return results;
}

function hourOf({ date }: Flight): string {
  return date.replace(/^(\d+)\/(\d+)\/(\d+) (\d+):\d+$/, "$1-$2-$3T$4:00");
}
