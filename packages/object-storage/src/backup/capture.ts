// A backup is what a power failure at one instant would have left (docs/design/backup-cut.md).

import { type Millis, sleep } from "@sordini/base";
import { internalTimeoutMs } from "@sordini/broker/feature";
import {
  type Image,
  isImporting,
  partitionsOf,
  remotePointerOf,
  type TopicImage,
  topicsOf,
} from "@sordini/metadata";
import type { Backup, BackupPartition } from "../format/index.ts";
import { type BackupContext, BackupError, copyOf, stepLimitMs } from "./context.ts";
import { exportCluster, exportTopic } from "./export-metadata.ts";
import { gapsOf, restoringGapOf, shardsOf } from "./gaps.ts";
import { type CutParts, readCut } from "./read-cut.ts";
import { discardCut, findParticipants, holdLimitMs, takeCut } from "./take-cut.ts";

export type Captured = Pick<
  Backup,
  "problems" | "gaps" | "topics" | "groups" | "configs" | "users" | "acls" | "quotas"
>;

const retryPauseMs = 250;
const backoffMsMin = 25;
const backoffMsMax = 10_000;
/** By then the hold has doubled up to its bound. */
const voidCutsMax = 7;
/** How many cuts are tried before a backup does without a topic that was deleted meanwhile. */
const cutsForDeletedTopics = 3;
/** These take about two seconds, which covers a failover, while a deletion is waiting. */
const partialCutsMax = 7;

/**
 * Takes a cut, and waits for its uploads. A cut with gaps is repeated for the time limit of a step.
 * Throws a BackupError if the metadata is unavailable, or if even the longest holds expire.
 */
export async function capture(context: BackupContext): Promise<Captured> {
  const { clock, timers, log } = context;
  const deadlineMs = clock.monotonicMs() + stepLimitMs(context);
  let voidCount = 0;
  for (let attempt = 1; ; attempt++) {
    if (attempt > 1) await sleep(timers, Math.min(backoffMsMax, backoffMsMin * 3 ** (attempt - 2)));
    const isLast = clock.monotonicMs() >= deadlineMs;
    await refreshMetadata(context);
    const participants = await findParticipants(context);
    const holdMs = holdLimitMs(participants, voidCount);
    const cut = await takeCut(context, participants, holdMs);
    if (typeof cut === "string") {
      log.info("The cut for a backup is void", { reason: cut, holdMs });
      if (++voidCount < voidCutsMax) continue;
      throw new BackupError(
        `Cannot pause the commits of all brokers at once within ${holdMs} ms: ${cut}. ` +
          "Check for an overloaded node or a slow network.",
      );
    }
    let parts = await readCut(context, cut);
    discardCut(context, cut);
    if (context.onlyTopics !== undefined) {
      const partial = partialContentOf(context, cut.image, parts);
      // Once a deletion has stopped waiting, another cut would lack its topics.
      const isLate = partial.topics.some(({ topicId }) => !context.view.image.topics.has(topicId));
      if (partial.gaps.length === 0 || isLate || attempt >= partialCutsMax) return partial;
      continue;
    }
    if (isLast || attempt >= cutsForDeletedTopics) {
      parts = withoutDeleted(parts, context.view.image);
    }
    const gaps = gapsOf(cut.image, parts);
    if (gaps.length > 0 && !isLast) {
      await waitForLeaders(context, deadlineMs);
      continue;
    }
    for (const { name } of topicsOf(cut.image)) {
      if (isImporting(cut.image, name)) gaps.push(restoringGapOf(name));
    }
    const problems = gaps.map(({ problem }) => problem);
    return { problems, gaps, ...contentOf(context, cut.image, parts) };
  }
}

/** Leaves out the topics that were deleted before their records had been uploaded. */
function withoutDeleted(parts: CutParts, current: Image): CutParts {
  const all = [...parts.uploads];
  const failed = new Set(all.flatMap(([{ topicId }, result]) => ("copy" in result ? [] : topicId)));
  const kept = all.filter(([{ topicId }]) => !failed.has(topicId) || current.topics.has(topicId));
  return { ...parts, uploads: new Map(kept) };
}

function contentOf({ view }: BackupContext, image: Image, parts: CutParts) {
  const topics = topicsOf(image).flatMap((topic) => {
    const partitions = copiesOf(topic, image, parts);
    return partitions.length === 0 ? [] : { ...exportTopic(view, image, topic), partitions };
  });
  const groups = shardsOf(parts).flatMap((shard) => shard.groups);
  return { topics, groups, ...exportCluster(image) };
}

function partialContentOf(context: BackupContext, image: Image, parts: CutParts) {
  const { topics, groups: allGroups } = contentOf(context, image, parts);
  const isWanted = ({ topicId }: { topicId: string }) => context.onlyTopics?.has(topicId);
  const groups = allGroups
    .map(({ groupId, offsets, shares }) => {
      return { groupId, offsets: offsets.filter(isWanted), shares: shares.filter(isWanted) };
    })
    .filter(({ offsets, shares }) => offsets.length + shares.length > 0);
  const gaps = gapsOf(image, parts);
  const problems = gaps.map(({ problem }) => problem);
  return { problems, gaps, topics, groups, configs: [], users: [], acls: [], quotas: [] };
}

/** Returns nothing for a topic that the backup leaves out. */
function copiesOf(topic: TopicImage, image: Image, parts: CutParts): BackupPartition[] {
  return partitionsOf(topic).flatMap((state) => {
    const result = parts.uploads.get(state);
    if (result === undefined) return [];
    // A pointer from after the cut could have records whose causes the backup lacks.
    if (!("copy" in result)) return copyOf(remotePointerOf(image, state));
    const { copy, unfinished } = result;
    const committed = parts.decisions.committedIn({
      topic: topic.name,
      partition: state.partition,
    });
    const aborted = unfinished
      .filter(({ producerId }) => !committed.includes(producerId))
      .map(({ producerId, firstOffset }) => ({ producerId, from: firstOffset, to: copy.end }));
    if (aborted.length === 0) return copy;
    return { ...copy, omitted: [...(copy.omitted ?? []), ...aborted] };
  });
}

/** Each cut delays producers and costs uploads, which is pointless while a leader is missing. */
async function waitForLeaders(context: BackupContext, deadlineMs: Millis): Promise<void> {
  const { view, clock, timers } = context;
  while (clock.monotonicMs() < deadlineMs) {
    const { nodeIds } = await findParticipants(context);
    const partitions = topicsOf(view.image).flatMap(partitionsOf);
    if (partitions.every(({ leader }) => nodeIds.includes(leader))) return;
    await sleep(timers, retryPauseMs);
  }
}

/** Waits until the metadata is current. Throws a BackupError if that takes too long. */
async function refreshMetadata(context: BackupContext): Promise<void> {
  if (await context.sync.barrier(Math.max(internalTimeoutMs, stepLimitMs(context)))) return;
  throw new BackupError("The active controller is unreachable");
}
