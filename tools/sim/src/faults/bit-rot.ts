import { type Millis, shuffled } from "@sordini/base";
import { defaultLimits, type PartitionLog, storageErrorOr } from "@sordini/storage";
import {
  type FileOperation,
  readCheckpoint,
  type ScannedGroup,
  scanJournal,
} from "@sordini/storage/testing";
import type { Chance } from "../chance.ts";
import { logDirectory, type SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { type BitFlip, drawBitFlip, logPathOf } from "./segment-bits.ts";

/**
 * F15: machines lose power, and when they come back a bit is wrong in a group of the journal that
 * was durable, while the segments may lack what it holds. On as many as the partitions survive.
 */
export const rot: Fault = {
  name: "rot",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const countMax = chance.pick([1, 1, 2, 3]);
    const rotten: SimNode[] = [];
    for (const node of shuffled(chance.rng, cluster.nodes())) {
      if (rotten.length === countMax || !budget.allowsLogs(node)) continue;
      rotten.push(node);
      node.losePower("silent");
      cluster.ended(node);
      budget.spendLogs(node);
      // Nothing waits for a device, so it is over before the next event.
      void flipInJournal(node, { chance, fileCount: cluster.shape.storage.journalFileCount });
      nemesis.startLater(node, nemesis.pickDownMs(chance));
    }
    return rotten.length === 0 ? null : rotten.map(({ nodeId }) => `n${nodeId}`).join(" ");
  },
};

/**
 * F15: a bit of a segment is wrong when the process is back, and nothing at its start looks there.
 * The replica is in sync, leads perhaps, until somebody reads that batch: `readThrough` at the
 * latest, as a consumer would that begins anew.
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

/** F15: a bit of a segment flips while the broker runs, and may be reading or cleaning it. */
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
 * F10, F15: one file operation of a log's job takes very long, and meanwhile the log turns out to
 * be corrupt. The broker then wants to replace a log whose job is still running (docs/adr/0028).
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
    // Other jobs are rare in most clusters, so a read is often started to be the one that is held.
    if (chance.isHit(0.5)) node.process?.run(() => void readThrough(node));
    return `n${node.nodeId} for ${forMs} ms`;
  },
};

/** Leaves out what the group commit does to a segment, because that would stall every log. */
function belongsToJob({ kind, path }: FileOperation): boolean {
  if (logPathOf(path) === undefined) return false;
  const isAppendedTo = /\/\d{20}\.log$/.test(path);
  return !isAppendedTo || kind === "read" || kind === "remove" || kind === "truncate";
}

/** Flips the bit, has the node's logs read later, and describes the fault. */
function corrupt(
  nemesis: Nemesis,
  node: SimNode,
  { flip, readAfterMs }: { readonly flip: BitFlip; readonly readAfterMs: Millis },
): string {
  const { path, position, value } = flip;
  node.disk.files.corrupt(path, flip);
  nemesis.budget.spendByte(node, { path, at: position, wrong: value });
  nemesis.later(readAfterMs, `n${node.nodeId} is read through`, () => {
    node.process?.run(() => void readThrough(node));
  });
  return `n${node.nodeId}, ${path}, byte ${position}`;
}

/** Reads all that the node's logs hold, as far as it is sound. */
export async function readThrough({ broker }: SimNode): Promise<void> {
  for (const { log } of [...(broker?.replicas ?? [])]) {
    if (log !== null) await readLog(log).catch((error: unknown) => storageErrorOr(error));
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

/** Spares the last group, which would look like one that was torn: that nobody can notice. */
async function flipInJournal(
  { disk: { files } }: SimNode,
  of: { readonly chance: Chance; readonly fileCount: number | undefined },
): Promise<void> {
  const { chance, fileCount = defaultLimits.journalFileCount } = of;
  const checkpoint = await readCheckpoint(files, logDirectory);
  if ("damage" in checkpoint || checkpoint.isClean) return;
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
