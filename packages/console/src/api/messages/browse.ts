import type { Admin, ClientApi } from "@sordini/client";
import { readFrame } from "@sordini/schemas/wire";
import { EndpointError } from "../failures.ts";
import { Inspection, type MessagesWorker } from "./inspection.ts";
import { progressIntervalMs } from "./limits.ts";
import type {
  Conditions,
  Decoders,
  Direction,
  LowerBound,
  PageUpdate,
  RecordAddress,
  Rendering,
  Renderings,
} from "./model.ts";
import { Scan } from "./scan.ts";
import {
  type Bounds,
  clamp,
  deletedAfter,
  formatCursor,
  parseCursor,
  type Positions,
  type Selection,
  type Snapshot,
  takeSnapshot,
} from "./snapshot.ts";
import type { Content } from "./worker/encode.ts";

/** What every request of the Messages page works with. */
export interface MessagesContext {
  /** The client that acts as the user. */
  readonly client: ClientApi;
  readonly worker: MessagesWorker;
  readonly signal: AbortSignal;
}

/** Which records the user wants to see, and how. A page, a tail and an export take the same. */
export interface View extends Selection {
  readonly decoders: Decoders;
  readonly search?: string | undefined;
  readonly filter?: string | undefined;
  readonly from?: LowerBound | undefined;
  /** Only records with this key. */
  readonly key?: Content | undefined;
  /** The fields that each preview must have among its cells, however wide its value is. */
  readonly columns?: readonly string[] | undefined;
}

/** Where a page starts. "newest" and "before" read backward, and the others read forward. */
export type Start =
  | { readonly at: "newest" | "oldest" }
  | { readonly at: "before" | "after"; readonly cursor: string };

export interface PageRequest<Form extends Rendering> {
  readonly view: View;
  readonly start: Start;
  readonly limit: number;
  readonly rendering: Form;
  readonly timeLimitMs: number;
}

/**
 * Reads one page, and reports its rows and its progress as it goes. Every event has the cursors
 * that continue exactly after it, so the user may stop at any time.
 */
export async function* readPage<Form extends Rendering>(
  { client, worker, signal }: MessagesContext,
  { view, start, limit, rendering, timeLimitMs }: PageRequest<Form>,
): AsyncGenerator<PageUpdate<Renderings[Form]>> {
  const endsAtMs = performance.now() + timeLimitMs;
  const admin = client.admin();
  const inspection = new Inspection(worker, client, view.topic);
  const { selection, conditions } = await resolveView(inspection, view);
  const whole = await takeSnapshot(admin, selection);
  const snapshot = await narrow(admin, whole, view);
  const starts = new Map(snapshot.bounds.map((each) => [each.partition, each.start]));
  const beforeStart = view.from ? cursorIfAnyBeyond(whole, starts, "start") : null;
  const direction = start.at === "newest" || start.at === "before" ? "backward" : "forward";
  const origin =
    "cursor" in start ? parseCursor(snapshot, start.cursor) : new Map<number, number>();
  const ranges = snapshot.bounds.map((bounds) => {
    const [near, far] = endsOf(bounds, direction);
    const { partition } = bounds;
    return { partition, from: clamp(origin.get(partition) ?? near, bounds), to: far };
  });
  const { decoders, columns } = view;
  const reading = { direction, ranges, conditions, decoders, columns, rendering, limit } as const;
  const scan = new Scan({ ...selection, ...reading, admin, inspection });
  // The cursors keep the positions of offline partitions, which the scan does not have.
  const first = new Map([...origin, ...scan.positions]);
  const overtaken = direction === "forward" ? deletedAfter(whole, origin) : [];
  let reportedAtMs = -Infinity;
  for (let status: PageUpdate["status"] = "scanning"; status === "scanning";) {
    signal.throwIfAborted();
    const rows = await scan.step();
    status = statusOf(scan, { isLate: performance.now() >= endsAtMs });
    const isOnlyProgress = rows.length === 0 && status === "scanning";
    if (isOnlyProgress && performance.now() < reportedAtMs + progressIntervalMs) continue;
    // The caller may stop after any event, so none may have the rows of a later topic.
    if (!isOnlyProgress) await checkSameTopic(admin, view.topic, snapshot);
    reportedAtMs = performance.now();
    const last = new Map([...origin, ...scan.positions]);
    const [low, high] = direction === "forward" ? [first, last] : [last, first];
    yield {
      topicId: snapshot.topicId,
      rows,
      direction,
      older: cursorIfAnyBeyond(snapshot, low, "start"),
      newer: cursorIfAnyBeyond(snapshot, high, "end"),
      beforeStart,
      deleted: [...overtaken, ...scan.deleted],
      scannedOffsets: scan.scannedOffsets,
      totalOffsets: scan.totalOffsets,
      status,
      unavailable: [...snapshot.unavailable, ...scan.unavailable],
      heldBackOffsets: snapshot.heldBackOffsets,
      filterError: scan.filterError,
      schemaProblem: inspection.schemaProblem,
    };
  }
}

/** Batches are read by the topic's name, so they could come from a later topic. */
async function checkSameTopic(admin: Admin, topic: string, { topicId }: Snapshot): Promise<void> {
  const [described] = await admin.describeTopics([topic]);
  if (described?.topicId === topicId) return;
  throw new EndpointError(
    `Topic "${topic}" was deleted and created again while it was being read. Start again.`,
  );
}

interface RecordRequest<Form> extends Omit<Selection, "partitions">, RecordAddress {
  /** The id from an earlier read, so that the same offset of a later topic is not taken for it. */
  readonly topicId?: string | undefined;
  readonly decoders: Decoders;
  readonly rendering: Form;
}

/** Reads one record. Rejects with an explanation if there is none at that offset. */
export async function readRecord<Form extends Rendering>(
  context: MessagesContext,
  request: RecordRequest<Form>,
): Promise<{ record: Renderings[Form]; topicId: string }> {
  const { topic, partition, offset, isolation } = request;
  const admin = context.client.admin();
  const snapshot = await takeSnapshot(admin, { topic, partitions: [partition], isolation });
  const missing = (reason: string) =>
    new EndpointError(`Cannot read offset ${offset} of ${topic}-${partition}. ${reason}`);
  const { topicId } = snapshot;
  if (topicId !== (request.topicId ?? topicId)) {
    throw missing("Its topic was deleted and created again after you opened the record.");
  }
  const [bounds] = snapshot.bounds;
  if (bounds === undefined) throw missing("The partition has no leader.");
  if (offset < bounds.start) throw missing(`The offsets below ${bounds.start} have been deleted.`);
  if (offset >= bounds.end) throw missing(`The readable offsets end before ${bounds.end}.`);
  const scan = new Scan({
    ...request,
    admin,
    inspection: new Inspection(context.worker, context.client, topic),
    direction: "forward",
    ranges: [{ partition, from: offset, to: offset + 1 }],
    conditions: {},
    limit: 1,
  });
  while (!scan.isDone) {
    const [record] = await scan.step();
    if (record === undefined) continue;
    await checkSameTopic(admin, topic, snapshot);
    return { record, topicId };
  }
  if (scan.deleted.length > 0) throw missing("It has been deleted.");
  throw missing(
    scan.unavailable[0]?.reason ??
      "It is a transaction marker, or its record was aborted or removed by compaction.",
  );
}

/**
 * Encodes the key of a lookup. It may be in any partition, because producers choose partitions in
 * different ways, and a topic can grow.
 */
export async function resolveView(
  inspection: Inspection,
  { topic, partitions, isolation, search, filter, from, key: content }: View,
): Promise<{ selection: Selection; conditions: Conditions }> {
  const selection = { topic, partitions, isolation };
  if (content === undefined) return { selection, conditions: { search, filter, from } };
  const draft = { key: content, value: { encoding: "none", text: "" }, headers: [] } as const;
  const { key } = (await inspection.encode(draft)).record;
  if (key === null) throw new EndpointError("A lookup needs a key.");
  const keyText = ["text", "json", "schema"].includes(content.encoding) ? content.text : undefined;
  const frame = content.encoding === "schema" ? readFrame(key) : null;
  const keyPayload = frame
    ? { bytes: frame.payload, schemas: await inspection.versionsOf(frame.id, topic) }
    : undefined;
  return { selection, conditions: { search, filter, from, key, keyText, keyPayload } };
}

/** Moves the start of each partition to its first record that is not below the view's bound. */
export async function narrow(admin: Admin, snapshot: Snapshot, view: View): Promise<Snapshot> {
  const { topic, isolation, from = 0 } = view;
  const online = snapshot.bounds.map(({ partition }) => ({ topic, partition }));
  const found =
    typeof from === "number"
      ? online.map(() => ({ offset: from }))
      : await admin.listOffsets(online, from, { isolation });
  const bounds = snapshot.bounds.map((each, index) => {
    return { ...each, start: clamp(found[index]?.offset ?? Infinity, each) };
  });
  return { ...snapshot, bounds };
}

function endsOf({ start, end }: Bounds, direction: Direction): [near: number, far: number] {
  return direction === "forward" ? [start, end] : [end, start];
}

function statusOf(scan: Scan<Rendering>, { isLate }: { isLate: boolean }): PageUpdate["status"] {
  if (scan.isAtEnd) return "end";
  if (scan.isFull) return "full";
  // A scan that stopped without any progress could never be continued.
  return isLate && scan.scannedOffsets > 0 ? "timeLimit" : "scanning";
}

/** Returns the cursor for `positions`, unless each of them is at this edge of its partition. */
function cursorIfAnyBeyond(
  snapshot: Snapshot,
  positions: Positions,
  edge: "start" | "end",
): string | null {
  const isAtEdge = snapshot.bounds.every((each) => positions.get(each.partition) === each[edge]);
  return isAtEdge && snapshot.unavailable.length === 0 ? null : formatCursor(snapshot, positions);
}
