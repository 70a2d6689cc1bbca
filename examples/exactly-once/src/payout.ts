export interface Flight {
  readonly origin: string;
  /** The delay in minutes. */
  readonly delay: number;
}

/** The compensation for one late flight. */
export interface Payout {
  readonly origin: string;
  readonly euros: number;
}

const freeMinutes = 60;
const eurosPerMinute = 5;

/** Returns null for a flight that is not late enough. Throws if the record is not a flight. */
export function payoutFor(flight: Partial<Flight> | null): Payout | null {
  const { origin, delay } = flight ?? {};
  if (typeof origin !== "string" || typeof delay !== "number") {
    throw new Error('A flight needs a string "origin" and a number "delay"');
  }
  return delay > freeMinutes ? { origin, euros: (delay - freeMinutes) * eurosPerMinute } : null;
}
