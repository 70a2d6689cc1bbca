/** The totals of one airport. */
export interface Airport {
  flights: number;
  /** The total delay of all its flights, in minutes. */
  delay: number;
}

/**
 * The totals of one partition and the offset that they reflect. Both are saved together, so no
 * flight is counted twice or skipped after a crash or rebalance.
 */
export interface State {
  /** The offset of the next record to count. */
  nextOffset: number;
  readonly airports: Record<string, Airport>;
  /** The number of records that were not valid flights. */
  skipped: number;
}

export interface Flight {
  readonly origin: string;
  readonly delay: number;
}

/** Validates a record, because other applications may also write to the topic. */
export function isFlight(value: Partial<Flight> | null): value is Flight {
  if (typeof value?.origin !== "string") return false;
  return /^[A-Z]{3}$/.test(value.origin) && Number.isFinite(value.delay);
}

export function emptyState(): State {
  return { nextOffset: 0, airports: {}, skipped: 0 };
}

export function count({ airports }: State, { origin, delay }: Flight): void {
  airports[origin] ??= { flights: 0, delay: 0 };
  airports[origin].flights++;
  airports[origin].delay += delay;
}

/** Merges the partitions' totals into each airport's average delay, sorted by airport code. */
export function averagesOf(states: readonly State[]) {
  const totals = new Map<string, Airport>();
  for (const [code, airport] of states.flatMap(({ airports }) => Object.entries(airports))) {
    const { flights = 0, delay = 0 } = totals.get(code) ?? {};
    totals.set(code, { flights: flights + airport.flights, delay: delay + airport.delay });
  }
  const rows = [...totals].sort(([a], [b]) => (a < b ? -1 : 1));
  const skipped = states.reduce((sum, state) => sum + state.skipped, 0);
  const flights = rows.reduce((sum, [, airport]) => sum + airport.flights, 0);
  const averages = rows.map(([code, airport]) => {
    const averageDelay = Math.round((airport.delay / airport.flights) * 100) / 100;
    return [code, { flights: airport.flights, averageDelay }] as const;
  });
  return { flights, skipped, airports: Object.fromEntries(averages) };
}
