import { topology, tumbling } from "@sordini/streams";
import { type Delays, type Flight, flights, type HourlyDelays, hourlyDelays } from "./topics.ts";

const minuteMs = 60_000;

/** Adds up the delays of each airport in each hour, and writes one final result for the hour. */
export const flightDelays = topology("flight-delays", ({ stream }) => {
  // The topic is already keyed by airport. To group by anything else, add a `keyBy`.
  const hours = stream(flights, { time: departureMs })
    .window(tumbling({ sizeMs: 60 * minuteMs, graceMs: 15 * minuteMs }))
    .aggregate("hours", noDelays, addFlight);

  // Only a later flight in the same partition closes an hour, so the newest hours stay open.
  hours
    .closed()
    .map((delays, _airport, { startMs }) => withHour(delays, startMs))
    .to(hourlyDelays);

  // Returning the table makes its open hours available to queries.
  return { hours };
});

export function withHour(delays: Delays, startMs: number): HourlyDelays {
  return { hour: new Date(startMs).toISOString().slice(0, 16), ...delays };
}

/** Reads the date as UTC, so that the result does not depend on the machine's time zone. */
function departureMs({ date }: Flight): number {
  return Date.parse(`${date.replaceAll("/", "-").replace(" ", "T")}Z`);
}

function noDelays(): Delays {
  return { flights: 0, totalMinutes: 0, worstMinutes: 0 };
}

function addFlight(delays: Delays, { delay }: Flight): Delays {
  if (typeof delay !== "number") throw new Error('A flight needs a number "delay"');
  return {
    flights: delays.flights + 1,
    totalMinutes: delays.totalMinutes + Math.max(delay, 0),
    worstMinutes: Math.max(delays.worstMinutes, delay),
  };
}
