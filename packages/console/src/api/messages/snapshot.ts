import type { Admin, Isolation } from "@sordini/client";
import { EndpointError } from "../failures.ts";
import type { UnavailablePartition } from "./model.ts";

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

/** Looks up the bounds of the selected partitions. It does not wait for those without a leader. */
export async function takeSnapshot(admin: Admin, selection: Selection): Promise<Snapshot> {
  const { topic, isolation } = selection;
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
  const online = selected
    .filter(({ leader }) => leader !== null)
    .map(({ partition }) => ({ topic, partition }));
  const [starts, highWatermarks, ends] = await Promise.all([
    admin.listOffsets(online, "earliest"),
    admin.listOffsets(online, "latest"),
    admin.listOffsets(online, "latest", { isolation }),
  ]);
  return {
    topicId,
    partitions: selected.map(({ partition }) => partition),
    bounds: online.map(({ partition }, index) => {
      const start = starts[index]?.offset ?? 0;
      return { partition, start, end: Math.max(start, ends[index]?.offset ?? 0) };
    }),
    unavailable: selected
      .filter(({ leader }) => leader === null)
      .map(({ partition }) => ({ partition, reason: "It has no leader." })),
    heldBackOffsets: highWatermarks.reduce(
      (sum, { offset }, index) => sum + Math.max(0, (offset ?? 0) - (ends[index]?.offset ?? 0)),
      0,
    ),
  };
}

/** Moves a position into the bounds, because records may have been deleted since it was taken. */
export function clamp(position: number, { start, end }: Bounds): number {
  return Math.min(Math.max(position, start), end);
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

/** The inverse of `formatCursor`. Partitions that were added since then have no position. */
export function parseCursor({ topicId, partitions }: Snapshot, cursor: string): Positions {
  const [id, ...numbers] = cursor.split(".");
  if (id !== topicId.slice(0, topicIdLength)) {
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
