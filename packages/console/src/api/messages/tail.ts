import { setTimeout as delay } from "node:timers/promises";
import { type MessagesContext, narrow, resolveView, type View } from "./browse.ts";
import { Inspection } from "./inspection.ts";
import {
  tailIntervalMs,
  tailLeaderMs,
  tailRowsMax,
  tailSampledPartitionsMax,
  tailScanMsMax,
  tailSchemasMs,
} from "./limits.ts";
import type { Range, Row, TailUpdate } from "./model.ts";
import { Scan } from "./scan.ts";
import {
  clamp,
  deletedAfter,
  formatCursor,
  isOfTopic,
  type LeaderWait,
  type Measured,
  parseCursor,
  type Positions,
  takeSnapshot,
} from "./snapshot.ts";

/**
 * Follows the end of a topic until the signal is aborted. At each interval it compares the end
 * offsets with the previous ones, and reads the new records backward until it has enough rows. The
 * rest is only counted, so the cost does not grow with the topic's rate.
 *
 * Without a cursor, the first event has the newest records that already exist. So does the first
 * event after the topic was deleted and created again.
 */
export async function* tail(
  { client, worker, signal }: MessagesContext,
  { view, cursor }: { readonly view: View; readonly cursor?: string | undefined },
): AsyncGenerator<TailUpdate> {
  const admin = client.admin();
  let inspection = new Inspection(worker, client, view.topic);
  let inspectionAtMs = performance.now();
  const { selection, conditions } = await resolveView(inspection, view);
  const hasConditions = Boolean(view.search || view.filter || view.key);
  const nextWait = impatientWaits();
  let previousAtMs: number | null = null;
  for (let round = 0, previous = cursor; ; round++) {
    const startedAtMs = performance.now();
    if (startedAtMs - inspectionAtMs > tailSchemasMs) {
      inspection = new Inspection(worker, client, view.topic);
      inspectionAtMs = startedAtMs;
    }
    const snapshot = await takeSnapshot(admin, selection, nextWait());
    const snapshotAtMs = performance.now();
    const isRecreated = previous !== undefined && !isOfTopic(snapshot, previous);
    if (isRecreated) previous = undefined;
    const seen: Positions = previous === undefined ? new Map() : parseCursor(snapshot, previous);
    const isLive = previous !== undefined;
    const fresh = (isLive ? snapshot : await narrow(admin, snapshot, view)).bounds
      .map((bounds) => {
        const { partition, start, end } = bounds;
        return { partition, from: end, to: clamp(seen.get(partition) ?? start, bounds) };
      })
      .filter(({ from, to }) => from > to);
    const newOffsets = fresh.reduce((sum, { from, to }) => sum + from - to, 0);
    const isSampled = isLive && !hasConditions && newOffsets > tailRowsMax;
    const scan = new Scan({
      ...selection,
      admin,
      inspection,
      direction: "backward",
      ranges: isSampled ? sampleOf(fresh, round) : fresh,
      conditions,
      decoders: view.decoders,
      columns: view.columns,
      rendering: "preview",
      limit: tailRowsMax,
    });
    const rows = await readUntilDone(scan, signal);
    const ends = snapshot.bounds.map(({ partition, end }) => [partition, end] as const);
    previous = formatCursor(snapshot, new Map([...seen, ...ends]));
    yield {
      topicId: snapshot.topicId,
      rows,
      deleted: deletedAfter(snapshot, seen),
      newOffsets: isLive ? newOffsets : 0,
      periodMs: previousAtMs === null ? null : snapshotAtMs - previousAtMs,
      skippedOffsets: isLive ? newOffsets - scan.scannedOffsets : 0,
      olderOffsets: isLive ? 0 : newOffsets - scan.scannedOffsets,
      isRecreated,
      cursor: previous,
      unavailable: [...snapshot.unavailable, ...scan.unavailable],
      heldBackOffsets: snapshot.heldBackOffsets,
      filterError: scan.filterError,
    };
    previousAtMs = snapshotAtMs;
    await delay(Math.max(0, startedAtMs + tailIntervalMs - performance.now()), null, { signal });
  }
}

/**
 * Makes the wait of each round, which keeps one leader from stalling the other partitions. An
 * overdue lookup keeps running. The next rounds neither repeat it nor wait for it, but take its
 * result once it has one. It is forgotten when a round does not want it, as after an election.
 */
export function impatientWaits(): () => LeaderWait {
  let overdue = new Map<string, { result: Measured[] | "pending" | "failed" }>();
  return () => {
    const earlier = overdue;
    overdue = new Map();
    return async (name, lookUp) => {
      const late = earlier.get(name);
      if (Array.isArray(late?.result)) return late.result;
      if (late?.result === "pending") {
        overdue.set(name, late);
        return null;
      }
      const lookup = lookUp();
      const timeout = Promise.withResolvers<null>();
      const timer = setTimeout(timeout.resolve, tailLeaderMs, null);
      const measured = await Promise.race([lookup, timeout.promise]).finally(() =>
        clearTimeout(timer),
      );
      if (measured !== null) return measured;
      const entry: NonNullable<typeof late> = { result: "pending" };
      overdue.set(name, entry);
      // The partitions are reported as unavailable meanwhile, and a failed lookup is repeated.
      lookup.then(
        (result) => (entry.result = result),
        () => (entry.result = "failed"),
      );
      return null;
    };
  };
}

/** Chooses a few partitions, and different ones in the next round. */
function sampleOf(ranges: readonly Range[], round: number): Range[] {
  const first = (round * tailSampledPartitionsMax) % ranges.length;
  return [...ranges.slice(first), ...ranges.slice(0, first)].slice(0, tailSampledPartitionsMax);
}

/** Returns the rows that it finds in time, even if some partitions have not been read by then. */
async function readUntilDone(scan: Scan<"preview">, signal: AbortSignal): Promise<Row[]> {
  const rows: Row[] = [];
  let endsAtMs: number | undefined;
  do {
    signal.throwIfAborted();
    rows.push(...(await scan.step()));
    // The first step may wait for the worker thread to start, so it does not count.
    endsAtMs ??= performance.now() + tailScanMsMax;
  } while (!scan.isDone && performance.now() < endsAtMs);
  return [...rows, ...scan.takeHeldRows()];
}
