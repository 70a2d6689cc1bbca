import { setTimeout as delay } from "node:timers/promises";
import type { Admin, Isolation } from "@sordini/client";
import { EndpointError } from "../failures.ts";
import { pageLeaderMs } from "./limits.ts";
import type { Range, UnavailablePartition } from "./model.ts";

/** The partitions that the user has selected. */
export interface Selection {
  readonly topic: string;
  /** Default: all. */
  readonly partitions?: readonly number[] | undefined;
  readonly isolation: Isolation;
}

/** The readable offsets of a partition: from `start` up to, but excluding, `end`. */
export interface Bounds {
  readonly partition: number;
  readonly start: number;
  readonly end: number;
}

/** Maps each partition to a position between two offsets. Offline partitions may be missing. */
export type Positions = ReadonlyMap<number, number>;

/** The selected partitions at one moment. */
export interface Snapshot {
  readonly topicId: string;
  /** All selected partitions in ascending order, including those without a leader. */
  readonly partitions: readonly number[];
  readonly bounds: readonly Bounds[];
  readonly unavailable: readonly UnavailablePartition[];
  readonly heldBackOffsets: number;
}

/** The bounds of a partition, and the offsets beyond them that an open transaction hides. */
export type Measured = Bounds & { readonly heldBackOffsets: number };

/** Runs the lookup of one leader's partitions. It returns null to continue without them. */
export type LeaderWait = (
  name: string,
  lookUp: () => Promise<Measured[]>,
) => Promise<Measured[] | null>;

/** Without a quorum, a dead broker stays the leader, and must not hide the other partitions. */
function waitAfterFirstResponse(): LeaderWait {
  const first = Promise.withResolvers<void>();
  const timeout = first.promise.then(() => delay(pageLeaderMs, null, { ref: false }));
  return (_, lookUp) => Promise.race([lookUp().finally(first.resolve), timeout]);
}

/** Looks up the bounds of the selected partitions. It does not wait for those without a leader. */
export async function takeSnapshot(
  admin: Admin,
  selection: Selection,
  wait: LeaderWait = waitAfterFirstResponse(),
): Promise<Snapshot> {
  const { topic } = selection;
  const [described] = await admin.describeTopics([topic]);
  const { topicId = "", partitions: all = [] } = described ?? {};
  const wanted = new Set(selection.partitions ?? all.map(({ partition }) => partition));
  for (const partition of wanted) {
    if (partition < all.length) continue;
    throw new EndpointError(
      `Topic "${topic}" has no partition ${partition}; its partitions are 0 to ${all.length - 1}.`,
    );
  }
  const selected = all.filter(({ partition }) => wanted.has(partition));
  const online = selected.filter(({ leader }) => leader !== null);
  const lookups = Array.from(
    Map.groupBy(online, ({ leader }) => leader),
    ([leader, ofLeader]) => {
      const partitions = ofLeader.map(({ partition }) => partition);
      const name = [topicId, leader, ...partitions].join();
      return wait(name, () => measure(admin, selection, partitions));
    },
  );
  const measured = (await Promise.all(lookups)).filter((each) => each !== null).flat();
  const known = new Set(measured.map(({ partition }) => partition));
  return {
    topicId,
    partitions: selected.map(({ partition }) => partition),
    bounds: measured
      .map(({ partition, start, end }) => ({ partition, start, end }))
      .sort((a, b) => a.partition - b.partition),
    unavailable: selected
      .filter(({ partition }) => !known.has(partition))
      .map(({ partition, leader }) => ({
        partition,
        reason: leader === null ? "It has no leader." : `Broker ${leader} does not respond.`,
      })),
    heldBackOffsets: measured.reduce((sum, each) => sum + each.heldBackOffsets, 0),
  };
}

async function measure(
  admin: Admin,
  { topic, isolation }: Selection,
  partitions: readonly number[],
): Promise<Measured[]> {
  const sources = partitions.map((partition) => ({ topic, partition }));
  const [starts, highWatermarks, ends] = await Promise.all([
    admin.listOffsets(sources, "earliest"),
    admin.listOffsets(sources, "latest"),
    admin.listOffsets(sources, "latest", { isolation }),
  ]);
  return partitions.map((partition, index) => {
    const start = starts[index]?.offset ?? 0;
    const end = ends[index]?.offset ?? 0;
    const heldBackOffsets = Math.max(0, (highWatermarks[index]?.offset ?? 0) - end);
    return { partition, start, end: Math.max(start, end), heldBackOffsets };
  });
}

/** Moves a position into the bounds, because records may have been deleted since it was taken. */
export function clamp(position: number, { start, end }: Bounds): number {
  return Math.min(Math.max(position, start), end);
}

/** Returns the offsets after `positions` that were deleted since those were taken. */
export function deletedAfter({ bounds }: Snapshot, positions: Positions): Range[] {
  return bounds
    .map(({ partition, start: to }) => ({ partition, from: positions.get(partition) ?? to, to }))
    .filter(({ from, to }) => from < to);
}

const topicIdLength = 6;

/**
 * Encodes positions for a URL: the start of the topic's id, and then one number in base 36 for each
 * selected partition.
 */
export function formatCursor({ topicId, partitions }: Snapshot, positions: Positions): string {
  const numbers = partitions.map((partition) => positions.get(partition)?.toString(36) ?? "");
  return [topicId.slice(0, topicIdLength), ...numbers].join(".");
}

/** Returns false if the cursor belongs to an earlier topic with the same name. */
export function isOfTopic({ topicId }: Snapshot, cursor: string): boolean {
  return cursor.split(".", 1)[0] === topicId.slice(0, topicIdLength);
}

/** The inverse of `formatCursor`. Partitions that were added since then have no position. */
export function parseCursor(snapshot: Snapshot, cursor: string): Positions {
  const { partitions } = snapshot;
  const numbers = cursor.split(".").slice(1);
  if (!isOfTopic(snapshot, cursor)) {
    throw new EndpointError("This link belongs to a deleted topic. Start at the newest records.");
  }
  if (
    numbers.length > partitions.length ||
    !numbers.every((each) => /^[\da-z]{0,11}$/.test(each))
  ) {
    throw new EndpointError("The position in this link is malformed. Start at the newest records.");
  }
  const positions = new Map<number, number>();
  for (const [index, partition] of partitions.entries()) {
    if (numbers[index]) positions.set(partition, Number.parseInt(numbers[index], 36));
  }
  return positions;
}
