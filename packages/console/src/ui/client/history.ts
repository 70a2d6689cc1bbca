import { useMemo, useRef } from "preact/hooks";
import type { Input } from "./calls.ts";
import { useQuery } from "./hooks.ts";

export interface Sample<Value> {
  /** When the value arrived, in milliseconds since 1970. */
  readonly timeMs: number;
  readonly value: Value;
}

/** Returns the latest results of a query, oldest first. Results are compared by identity. */
export function useHistory<Value>(
  value: Value | undefined,
  lengthMax: number,
): readonly Sample<Value>[] {
  const history = useRef<readonly Sample<Value>[]>([]);
  if (value !== undefined && value !== history.current.at(-1)?.value) {
    history.current = [...history.current, { timeMs: Date.now(), value }].slice(-lengthMax);
  }
  return history.current;
}

/** Reads the last hour of traffic or lag, from its first known value on. */
export function useLastHour(input: Input<"history.read">, refreshMs = 2500) {
  const query = useQuery("history.read", input, { refreshMs });
  const hour = useMemo(() => {
    const { agesMs = [], series = [] } = query.data ?? {};
    const first = agesMs.findIndex((_, at) => series.some(({ values }) => values[at] !== null));
    const nowMs = Date.now();
    const timesMs = agesMs.slice(first).map((ageMs) => nowMs - ageMs);
    const byName = new Map(series.map(({ name, values }) => [name, values.slice(first)]));
    return { timesMs, valuesOf: (name: string) => byName.get(name) ?? timesMs.map(() => null) };
  }, [query.data]);
  return { query, ...hour };
}

/** Returns the pause between queries whose cost to the brokers grows with the number of items. */
export function refreshMsFor(itemCount: number): number {
  if (itemCount < 500) return 3000;
  return itemCount < 2000 ? 10_000 : 30_000;
}
