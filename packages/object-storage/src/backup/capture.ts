// A backup is what a power failure at one instant would have left (docs/design/backup.md#the-cut).

import { isFailure, type Millis, partitionKey, sleep } from "@sordini/base";
import { internalTimeoutMs, offsetsTopic, transactionStateTopic } from "@sordini/broker/feature";
import {
  type Image,
  isImporting,
  partitionsOf,
  type PartitionState,
  remotePointerOf,
  topicByName,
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
/** A backup fails only after so many void cuts, and once the hold has doubled up to its bound. */
const voidCutsMin = 7;
/** These take about three seconds, which covers the failover after a crash. */
const partialCutsMax = 6;

/**
 * Takes a cut, and waits for its uploads. A cut with gaps is repeated for the time limit of a step.
 * Throws a BackupError if the metadata is unavailable, or if even the longest holds expire.
 * @param outages The partitions and restores that the previous backup has waited for in vain. They
 * cause no further cut, unless a partition's leader epoch changes. This function updates the set.
 */
export function capture(context: BackupContext, outages: Set<string>): Promise<Captured> {
  return (context.onlyTopics === undefined ? captureWhole : capturePartial)(context, outages);
}

async function captureWhole(context: BackupContext, outages: Set<string>): Promise<Captured> {
  const deadlineMs = context.clock.monotonicMs() + stepLimitMs(context);
  if (hasNewRestore(context.view.image, outages)) {
    await waitForLeadersAndRestores(context, outages, deadlineMs);
  }
  const cuts = cutsOf(context);
  for (;;) {
    const { image, parts, startMs } = (await cuts.next()).value;
    const restoring = topicsOf(image).filter(({ name }) => isImporting(image, name));
    const gaps = [...gapsOf(image, parts), ...restoring.map(({ name }) => restoringGapOf(name))];
    const missing = new Set([...outagesOf(image, parts), ...restoring.map((each) => each.topicId)]);
    const isKnown = [...missing].every((key) => outages.has(key));
    if (gaps.length > 0 && !isKnown && startMs < deadlineMs) {
      await waitForLeadersAndRestores(context, outages, deadlineMs);
      continue;
    }
    for (const key of outages) if (!missing.has(key)) outages.delete(key);
    if (gaps.length > 0) for (const key of missing) outages.add(key);
    const problems = gaps.map(({ problem }) => problem);
    return { problems, gaps, ...contentOf(context, image, parts) };
  }
}

async function capturePartial(context: BackupContext, outages: Set<string>): Promise<Captured> {
  const cuts = cutsOf(context);
  let earlier: Captured | undefined;
  for (let count = 1; ; count++) {
    const { image, parts } = (await cuts.next()).value;
    // Once a deletion has stopped waiting, a later cut lacks its topics.
    if (earlier !== undefined && hasDeletedTopic(earlier, image)) return earlier;
    const partial = partialContentOf(context, image, parts);
    if (partial.gaps.length === 0) return partial;
    if (hasDeletedTopic(partial, context.view.image)) return earlier ?? partial;
    const isKnown = [...outagesOf(image, parts)].every((key) => outages.has(key));
    if (isKnown || count >= partialCutsMax) return partial;
    earlier = partial;
  }
}

/** Takes and reads one valid cut after another, with growing pauses. */
async function* cutsOf(
  context: BackupContext,
): AsyncGenerator<{ image: Image; parts: CutParts; startMs: Millis }, never> {
  const { clock, timers, log, limits } = context;
  let voidCount = 0;
  for (let attempt = 1; ; attempt++) {
    if (attempt > 1) await sleep(timers, Math.min(backoffMsMax, backoffMsMin * 3 ** (attempt - 2)));
    const startMs = clock.monotonicMs();
    await refreshMetadata(context);
    const participants = await findParticipants(context);
    const holdMs = holdLimitMs(context, participants, voidCount);
    const cut = await takeCut(context, participants, holdMs);
    if (typeof cut === "string") {
      log.info("The cut for a backup is void", { reason: cut, holdMs });
      if (++voidCount < voidCutsMin || holdMs < limits.holdMsMax) continue;
      throw new BackupError(
        `Cannot pause the commits of all brokers at once within ${holdMs} ms: ${cut}. ` +
          "Check for an overloaded node or a slow network.",
      );
    }
    const parts = await readCut(context, cut);
    discardCut(context, cut);
    yield { image: cut.image, parts, startMs };
  }
}

function hasDeletedTopic({ topics }: Captured, image: Image): boolean {
  return topics.some(({ topicId }) => !image.topics.has(topicId));
}

/** Returns the keys of the partitions that a cut lacks. */
function outagesOf(image: Image, { uploads, groups, transactions }: CutParts): Set<string> {
  const failedShards = (topic: string, results: readonly object[]) => {
    const shards = topicByName(image, topic)?.partitions.values() ?? [];
    return shards.filter((_, index) => isFailure(results[index] as object));
  };
  const missing = [
    ...[...uploads].flatMap(([state, result]) => ("copy" in result ? [] : state)),
    ...failedShards(offsetsTopic, groups),
    ...failedShards(transactionStateTopic, transactions),
  ];
  return new Set(missing.map(outageKeyOf));
}

function outageKeyOf(state: PartitionState): string {
  return `${partitionKey(state)}/${state.leaderEpoch}`;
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

/**
 * Waits until every partition has a leader and no topic is being restored, apart from `outages`. An
 * earlier cut would delay producers and cost uploads, only to be repeated.
 */
async function waitForLeadersAndRestores(
  context: BackupContext,
  outages: ReadonlySet<string>,
  deadlineMs: Millis,
): Promise<void> {
  const { view, clock, timers } = context;
  while (clock.monotonicMs() < deadlineMs) {
    const { nodeIds } = await findParticipants(context);
    const partitions = topicsOf(view.image).flatMap(partitionsOf);
    const leaderless = partitions.filter(({ leader }) => !nodeIds.includes(leader));
    const hasNewOutage = leaderless.some((each) => !outages.has(outageKeyOf(each)));
    if (!hasNewOutage && !hasNewRestore(view.image, outages)) return;
    await sleep(timers, retryPauseMs);
  }
}

function hasNewRestore(image: Image, outages: ReadonlySet<string>): boolean {
  return topicsOf(image).some(
    ({ name, topicId }) => isImporting(image, name) && !outages.has(topicId),
  );
}

/** Waits until the metadata is current. Throws a BackupError if that takes too long. */
async function refreshMetadata(context: BackupContext): Promise<void> {
  if (await context.sync.barrier(Math.max(internalTimeoutMs, stepLimitMs(context)))) return;
  throw new BackupError("The active controller is unreachable");
}
