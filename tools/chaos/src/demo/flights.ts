import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { json, string } from "@sordini/client";

/** A flight within the United States in 2001, as in `flights-20k.json` of vega-datasets. */
export interface Flight {
  /** The local departure time, such as "2001/01/10 18:20". */
  readonly date: string;
  /** The delay in minutes. It is negative if the flight was early. */
  readonly delay: number;
  /** The distance in miles. */
  readonly distance: number;
  /** Airport codes. */
  readonly origin: string;
  readonly destination: string;
}

/** The topic is keyed by origin, so all flights from one airport share a partition. */
export const flightsTopic = { name: "flights", key: string, value: json<Flight>() } as const;

/** The output of the demo's workers: the distance of each flight, keyed by its origin. */
export const milesTopic = { name: "miles", key: string, value: json<number>() } as const;

/** Returns the 20,000 flights of the data set in their original order. */
export function loadFlights(): readonly Flight[] {
  // The package exports only its code, so the data is located relative to the entry point.
  const entry = createRequire(import.meta.url).resolve("vega-datasets");
  const path = join(dirname(entry), "../data/flights-20k.json");
  return JSON.parse(readFileSync(path, "utf8")) as Flight[];
}

/** Returns true if a record has the key and all the fields of `flight`. */
export function isFlight(flight: Flight, key: string | null, value: Flight | null): boolean {
  return key === flight.origin && isDeepStrictEqual(value, flight);
}
