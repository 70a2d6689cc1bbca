import { crc32c, shuffled, viewOf } from "@sordini/base";
import { partitionOf, partitionsOf, topicsOf } from "@sordini/metadata";
import { attributesAtByte, batchOverheadBytes, crcAtByte } from "@sordini/records";
import { defaultLimits, logDirectoryName, type PartitionLog } from "@sordini/storage";
import type { FileOperation } from "@sordini/storage-testing";
import { readCheckpoint, type ScannedGroup, scanJournal } from "@sordini/storage/journal-readers";
import type { Chance } from "@sordini/toolkit/chance";
import {
  inspectSegments,
  intactBatchesIn,
  misdirectedMark,
  type StoredBatch,
} from "../checkers/segment-files.ts";
import { logDirectory, type SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { type BitFlip, drawBitFlip, drawBitFlipIn, logPathOf } from "./segment-bits.ts";

/**
 * Cuts the power of up to three machines and flips a bit in a durable journal group, whose records
 * may not be in the segments yet (F15). The corruption budget limits which machines are hit.
 */
export const journalRot: Fault = {
  name: "journal rot",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const countMax = chance.pick([1, 1, 2, 3]);
    const corrupted: SimNode[] = [];
    for (const node of shuffled(chance.rng, cluster.nodes())) {
      if (corrupted.length === countMax || !budget.allowsLogs(node)) continue;
      corrupted.push(node);
      node.losePower("silent");
      cluster.ended(node);
      budget.spendLogs(node);
      node.disk.onJournalCorrupted();
      // No process is attached to the disk, so this completes before the next event.
      void flipInJournal(node, { chance, fileCount: cluster.shape.storage.journalFileCount });
      nemesis.startLater(node, nemesis.pickDownMs(chance));
    }
    return corrupted.length === 0 ? null : corrupted.map(({ nodeId }) => `n${nodeId}`).join(" ");
  },
};

/**
 * Flips a bit of a segment while the process is down (F15). Recovery does not read that segment, so
 * the replica stays in sync and may lead before a read or the scrubber finds the batch. Sometimes
 * an operator salvages the log first, although another replica still has the batch.
 */
export const silentRot: Fault = {
  name: "silent rot",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const nodes = cluster.nodes().filter((node) => budget.allowsLogs(node));
    if (nodes.length === 0) return null;
    const node = chance.pick(nodes);
    const flip = drawBitFlip(node, chance);
    if (flip === null) return null;
    const downMs = nemesis.pickDownMs(chance);
    const log = logOfSegment(node, flip);
    const isOnlyCopy = hitsUnreplicatedBatch(nemesis, node, flip);
    cluster.kill(node);
    if (log !== undefined && chance.isHit(0.3) && !isOnlyCopy) {
      node.logToSalvage = log.id;
      budget.spendLogs(node);
    }
    nemesis.startLater(node, downMs);
    return corrupt(nemesis, node, flip);
  },
};

/**
 * Returns true if no other replica has synced the batch yet. A repair would drop it for good, and
 * the checkers would report it as lost once the high watermark had passed its offsets.
 */
function hitsUnreplicatedBatch({ cluster }: Nemesis, node: SimNode, flip: BitFlip): boolean {
  const log = logOfSegment(node, flip);
  if (log === undefined) return false;
  const others = cluster.nodes().filter((each) => each !== node);
  const ends = others.map((each) => each.logDirectory?.get(log.id)?.durableEnd ?? 0);
  const committedEnd = cluster.replicaAt(node.nodeId, log.id)?.replica.highWatermark ?? 0;
  return hitsBatchBeyond(node, flip, Math.max(committedEnd, ...ends));
}

/** Returns true if the flipped bit is in or after a batch that ends beyond this offset. */
function hitsBatchBeyond({ disk }: SimNode, flip: BitFlip, offset: number): boolean {
  return intactBatchesIn(disk.files, flip.path).some(
    ({ position, nextOffset }) => position <= flip.position && nextOffset > offset,
  );
}

/** Flips a bit of a segment while the broker runs and may be reading or cleaning it (F15). */
export const liveRot: Fault = { name: "live rot", weight: 3, inject: flipWhileRunning(corrupt) };

/** Like `liveRot`, but reads of that page fail with EIO until the process ends. */
export const badSector: Fault = {
  name: "bad sector",
  weight: 2,
  inject: flipWhileRunning((nemesis, node, flip) => {
    if (hitsIrreplaceableSnapshot(nemesis, node, flip)) return null;
    node.disk.files.makeUnreadable(flip.path, flip.position);
    return corrupt(nemesis, node, flip);
  }),
};

/**
 * A crash can leave only one file of a producer snapshot. If records were deleted or compacted,
 * nothing else may remember their producers, and the loss of that file is beyond the guarantees.
 */
function hitsIrreplaceableSnapshot({ cluster }: Nemesis, node: SimNode, { path }: BitFlip) {
  const hasCopy = node.disk.files.paths().includes(`${path}-copy`);
  if (hasCopy || !path.endsWith(".producers")) return false;
  // The node is usually still starting, so the other replicas have to tell.
  const logs = cluster.nodes().flatMap((each) => logOfFile(each, path) ?? []);
  if (logs.length === 0) return true;
  return logs.some(({ logStart, config }) => logStart > 0 || config.compaction !== null);
}

/** Like `liveRot`, but the broker has to replace the whole log. */
export const unrepairableRot: Fault = {
  name: "unrepairable rot",
  weight: 2,
  inject: flipWhileRunning(corruptBeyondRepair),
};

function flipWhileRunning(
  apply: (...args: Parameters<typeof corrupt>) => string | null,
): Fault["inject"] {
  return (nemesis, chance) => {
    const nodes = nemesis.cluster.nodes().filter((node) => nemesis.budget.allowsLogs(node));
    if (nodes.length === 0) return null;
    const node = chance.pick(nodes);
    const flip = drawBitFlip(node, chance);
    if (flip === null || mayHitLastCopy(nemesis, node, flip)) return null;
    return apply(nemesis, node, flip);
  };
}

/**
 * An intact in-sync replica may lack an uncommitted batch. If that replica then leaves the ISR, two
 * faulty disks could hold the only copies, which is beyond the guarantees.
 */
function mayHitLastCopy({ cluster, budget }: Nemesis, node: SimNode, flip: BitFlip): boolean {
  const log = logOfSegment(node, flip);
  const replica = [...(node.broker?.replicas ?? [])].find((each) => each.log === log)?.replica;
  if (log === undefined || replica === undefined) return false;
  if (budget.isOnlyFaultyDisk(node, partitionOf(cluster.image, log.id)?.replicas)) return false;
  return hitsBatchBeyond(node, flip, replica.highWatermark);
}

/**
 * Flips a bit on every in-sync replica of a partition, each in a different committed batch (F15).
 * No log is then intact, but every record still has an intact copy.
 */
export const scatteredRot: Fault = {
  name: "scattered rot",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const states = topicsOf(cluster.image).flatMap((topic) => partitionsOf(topic));
    if (states.length === 0) return null;
    const state = chance.pick(states);
    const chosen = new Map<SimNode, StoredBatch>();
    for (const node of state.isr.map((nodeId) => cluster.node(nodeId))) {
      const log = node.logDirectory?.get(state);
      const replica = [...(node.broker?.replicas ?? [])].find((each) => each.log === log)?.replica;
      if (log === undefined || replica === undefined || !budget.allowsLogs(node)) return null;
      const { batches, corruptRanges } = inspectSegments(node.disk.files, log);
      const candidates = batches.filter(
        (batch) =>
          batch.nextOffset <= replica.highWatermark &&
          [...chosen.values()].every((other) => !overlaps(batch, other)),
      );
      if (corruptRanges.length > 0 || candidates.length === 0) return null;
      chosen.set(node, chance.pick(candidates));
    }
    if (chosen.size < 2) return null;
    return [...chosen]
      .map(([node, batch]) => corrupt(nemesis, node, drawBitFlipIn(node, chance, batch)))
      .join("; ");
  },
};

/**
 * Replaces a committed batch of a sealed, indexed segment with a valid one that has other content
 * (F15). Half of the time, a bit of the next batch flips too. Only a focus draws this fault,
 * because nothing could reveal the batch once another fault has destroyed the index.
 */
export const misdirectedWrite: Fault = {
  name: "misdirected write",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const node = chance.pick(cluster.nodes());
    if (!budget.allowsLogs(node)) return null;
    const { files } = node.disk;
    const paths = new Set(files.paths());
    const batches = [...(node.broker?.replicas ?? [])].flatMap(({ log, replica }) => {
      if (log === null) return [];
      return inspectSegments(files, log).batches.filter(
        ({ path, nextOffset, sizeBytes }) =>
          nextOffset <= Math.min(replica.highWatermark, log.activeSegmentBase) &&
          sizeBytes > batchOverheadBytes &&
          paths.has(path.replace(/log$/, "index")),
      );
    });
    if (batches.length === 0) return null;
    const batch = chance.pick(batches);
    const { path, position, sizeBytes } = batch;
    const bytes = new Uint8Array(files.bytesOf(path).subarray(position, position + sizeBytes));
    const at = sizeBytes - misdirectedMark.length;
    bytes.set(misdirectedMark, at);
    viewOf(bytes).setUint32(crcAtByte, crc32c(bytes.subarray(attributesAtByte)));
    for (let i = crcAtByte; i < sizeBytes; i++) {
      files.corrupt(path, { position: position + i, value: bytes[i] as number });
    }
    const flips = [{ path, position: position + at, value: bytes[at] as number }];
    const next = batches[batches.indexOf(batch) + 1];
    if (next?.path === path && chance.isHit(0.5)) flips.push(drawBitFlipIn(node, chance, next));
    return flips.map((flip) => corrupt(nemesis, node, flip)).join("; ");
  },
};

/**
 * Flips bits in up to three committed batches of one segment (F15). One of them also becomes a bad
 * sector half of the time, so that the repair has to write a new segment.
 */
export const clusteredRot: Fault = {
  name: "clustered rot",
  weight: 3,
  inject(nemesis, chance) {
    const node = chance.pick(nemesis.cluster.nodes());
    if (!nemesis.budget.allowsLogs(node)) return null;
    const { files } = node.disk;
    const committed = [...(node.broker?.replicas ?? [])].flatMap(({ log, replica }) => {
      const batches = log === null ? [] : inspectSegments(files, log).batches;
      return batches.filter(({ nextOffset }) => nextOffset <= replica.highWatermark);
    });
    if (committed.length === 0) return null;
    const { path } = chance.pick(committed);
    const inSegment = committed.filter((batch) => batch.path === path);
    const chosen = shuffled(chance.rng, inSegment).slice(0, 3);
    const flips = chosen.map((batch) => drawBitFlipIn(node, chance, batch));
    if (chance.isHit(0.5)) files.makeUnreadable(path, chance.pick(flips).position);
    return flips.map((flip) => corrupt(nemesis, node, flip)).join("; ");
  },
};

function overlaps(a: StoredBatch, b: StoredBatch): boolean {
  return a.baseOffset < b.nextOffset && b.baseOffset < a.nextOffset;
}

/**
 * Delays one file operation of a log's job and corrupts that log in the meantime (F10, F15). The
 * broker then has to replace a log whose job is still running
 * (docs/design/storage.md#closing-a-log).
 */
export const slowJobAndRot: Fault = {
  name: "slow job and rot",
  weight: 3,
  inject(nemesis, chance) {
    const nodes = nemesis.cluster.nodes().filter(({ roles }) => roles.broker);
    if (nodes.length === 0) return null;
    const node = chance.pick(nodes);
    const forMs = chance.pick([300, 1_500, 3_000]);
    const corruptLogOf = ({ path }: FileOperation): void => {
      if (!node.isRunning || !nemesis.budget.allowsLogs(node)) return;
      const flip = drawBitFlip(node, chance, logPathOf(path));
      if (flip === null) return;
      nemesis.cluster.world.note(`ROT ${corruptBeyondRepair(nemesis, node, flip)}`);
    };
    const onHeld = (held: FileOperation) => nemesis.later(0, "rot", () => corruptLogOf(held));
    node.disk.holdNext({ matches: belongsToJob, forMs, onHeld });
    return `n${node.nodeId} for ${forMs} ms`;
  },
};

/** Excludes the group commit's operations, because delaying one would stall every log. */
function belongsToJob({ kind, path }: FileOperation): boolean {
  if (logPathOf(path) === undefined) return false;
  const isAppendedTo = /\/\d{20}\.log$/.test(path);
  return !isAppendedTo || kind === "read" || kind === "remove" || kind === "truncate";
}

/** Flips the bit, and returns a description. */
function corrupt(nemesis: Nemesis, node: SimNode, flip: BitFlip): string {
  const { path, position, value } = flip;
  node.disk.files.corrupt(path, flip);
  // The other files can be rebuilt, so they put no record at risk.
  if (path.endsWith(".log")) nemesis.budget.spendByte(node, { path, at: position, wrong: value });
  return `n${node.nodeId}, ${path}, byte ${position}`;
}

/** A repair rarely fails, so this makes the broker give up on the segment's log right away. */
function corruptBeyondRepair(nemesis: Nemesis, node: SimNode, flip: BitFlip): string {
  const description = corrupt(nemesis, node, flip);
  const log = logOfSegment(node, flip);
  node.process?.run(() => log?.integrity.markCorrupt(`${flip.path} cannot be repaired`));
  return description;
}

/** Returns the open log whose records the flip corrupts, if there is one. */
function logOfSegment(node: SimNode, { path }: BitFlip): PartitionLog | undefined {
  return path.endsWith(".log") ? logOfFile(node, path) : undefined;
}

function logOfFile(node: SimNode, path: string): PartitionLog | undefined {
  const logs = [...(node.logDirectory?.logs() ?? [])];
  return logs.find(({ id }) => path.includes(`/${logDirectoryName(id)}/`));
}

/** Spares the last group, because corruption there is indistinguishable from a torn write. */
async function flipInJournal(
  { disk: { files } }: SimNode,
  of: { readonly chance: Chance; readonly fileCount: number | undefined },
): Promise<void> {
  const { chance, fileCount = defaultLimits.journalFileCount } = of;
  const checkpoint = await readCheckpoint(files, logDirectory);
  if ("corruption" in checkpoint || checkpoint.isClean) return;
  const journal = { files, directory: logDirectory, fileCount };
  const { groups } = await scanJournal(journal, checkpoint);
  if (groups.length < 2) return;
  const group = chance.pick(groups.slice(0, -1));
  const { path, payloadPosition } = group;
  const at = chance.between(payloadPosition - 8, payloadPosition + payloadBytesOf(group) - 1);
  const bytes = files.bytesOf(path);
  bytes[at] = (bytes[at] as number) ^ (1 << chance.between(0, 7));
  files.plant(path, bytes);
}

function payloadBytesOf({ entries }: ScannedGroup): number {
  return entries.reduce((sum, entry) => sum + (entry.kind === "append" ? entry.length : 0), 0);
}
