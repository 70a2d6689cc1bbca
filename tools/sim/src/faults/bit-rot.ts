import { type Millis, shuffled } from "@sordini/base";
import { defaultLimits, type PartitionLog, asStorageError } from "@sordini/storage";
import type { FileOperation } from "@sordini/storage-testing";
import { readCheckpoint, type ScannedGroup, scanJournal } from "@sordini/storage/journal-readers";
import type { Chance } from "../chance.ts";
import { logDirectory, type SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { type BitFlip, drawBitFlip, logPathOf } from "./segment-bits.ts";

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
      // No process is attached to the disk, so this completes before the next event.
      void flipInJournal(node, { chance, fileCount: cluster.shape.storage.journalFileCount });
      nemesis.startLater(node, nemesis.pickDownMs(chance));
    }
    return corrupted.length === 0 ? null : corrupted.map(({ nodeId }) => `n${nodeId}`).join(" ");
  },
};

/**
 * Flips a bit of a segment while the process is down (F15). Recovery does not read that segment, so
 * the replica stays in sync and may lead until the batch is read, at the latest by `readAllLogs`.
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
    cluster.kill(node);
    nemesis.startLater(node, downMs);
    return corrupt(nemesis, node, { flip, readAfterMs: downMs + chance.pick([50, 300, 1_500]) });
  },
};

/** Flips a bit of a segment while the broker runs and may be reading or cleaning it (F15). */
export const liveRot: Fault = {
  name: "live rot",
  weight: 3,
  inject(nemesis, chance) {
    const nodes = nemesis.cluster.nodes().filter((node) => nemesis.budget.allowsLogs(node));
    if (nodes.length === 0) return null;
    const node = chance.pick(nodes);
    const flip = drawBitFlip(node, chance);
    if (flip === null) return null;
    return corrupt(nemesis, node, { flip, readAfterMs: chance.pick([0, 50, 300, 1_500]) });
  },
};

/**
 * Delays one file operation of a log's job and corrupts that log in the meantime (F10, F15). The
 * broker then has to replace a log whose job is still running (docs/adr/0028).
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
      nemesis.cluster.world.note(`ROT ${corrupt(nemesis, node, { flip, readAfterMs: 0 })}`);
    };
    const onHeld = (held: FileOperation) => nemesis.later(0, "rot", () => corruptLogOf(held));
    node.disk.holdNext({ matches: belongsToJob, forMs, onHeld });
    // Other jobs are rare in most clusters, so this often starts a read for the fault to delay.
    if (chance.isHit(0.5)) node.process?.run(() => void readAllLogs(node));
    return `n${node.nodeId} for ${forMs} ms`;
  },
};

/** Excludes the group commit's operations, because delaying one would stall every log. */
function belongsToJob({ kind, path }: FileOperation): boolean {
  if (logPathOf(path) === undefined) return false;
  const isAppendedTo = /\/\d{20}\.log$/.test(path);
  return !isAppendedTo || kind === "read" || kind === "remove" || kind === "truncate";
}

/** Flips the bit, schedules a read of the node's logs, and returns a description. */
function corrupt(
  nemesis: Nemesis,
  node: SimNode,
  { flip, readAfterMs }: { readonly flip: BitFlip; readonly readAfterMs: Millis },
): string {
  const { path, position, value } = flip;
  node.disk.files.corrupt(path, flip);
  nemesis.budget.spendByte(node, { path, at: position, wrong: value });
  nemesis.later(readAfterMs, `n${node.nodeId} reads all its logs`, () => {
    node.process?.run(() => void readAllLogs(node));
  });
  return `n${node.nodeId}, ${path}, byte ${position}`;
}

/** Reads each of the node's logs up to its end or its first corrupt batch. */
export async function readAllLogs({ broker }: SimNode): Promise<void> {
  for (const { log } of [...(broker?.replicas ?? [])]) {
    if (log !== null) await readLog(log).catch((error: unknown) => asStorageError(error));
  }
}

async function readLog(log: PartitionLog): Promise<void> {
  let offset = log.logStart;
  while (log.online && offset < log.logEnd) {
    const { nextOffset } = await log.read({ offset, bytesMax: 1 << 20, end: log.logEnd });
    const next = Math.max(nextOffset, log.logStart);
    if (next <= offset) return; // The log was truncated meanwhile.
    offset = next;
  }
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
