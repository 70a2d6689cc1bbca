// Names what a backup lacks, so that everything else can be restored.

import { coordinatorPartitionOf, isFailure, partitionKey, quoted } from "@sordini/base";
import { offsetsTopic } from "@sordini/broker/feature";
import {
  type Image,
  type PartitionRef,
  remotePointerOf,
  scheduledRecordsTopic,
  topicsOf,
} from "@sordini/metadata";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { BackupGap } from "../format/index.ts";
import { copyOf } from "./context.ts";
import type { CutGroups } from "./cut-calls.ts";
import type { CutParts } from "./read-cut.ts";

const namesInSentenceMax = 5;

/** Returns the gaps that the missing parts of a cut cause. `image` is the metadata of the cut. */
export function gapsOf(image: Image, parts: CutParts): BackupGap[] {
  return [...groupGaps(parts), ...transactionGaps(image, parts), ...recordGaps(image, parts)];
}

/** Returns the gap of a topic that is left out because its restore has not finished. */
export function restoringGapOf(topic: string): BackupGap {
  const problem = `Topic ${topic} is still being restored`;
  return { kind: "records", problem, topics: [topic], groups: [], transactions: [] };
}

/** Only the missing partition itself has the names of its groups. */
function* groupGaps({ groups, decisions }: CutParts): Generator<BackupGap> {
  for (const [partition, shard] of groups.entries()) {
    if (!isFailure<CutGroups>(shard)) continue;
    const commits = decisions.commitsIn({ topic: offsetsTopic, partition });
    const transactions = commits.map(({ transactionalId }) => transactionalId);
    const cause = `The groups of ${offsetsTopic}-${partition} are missing: ${shard.message}`;
    const problem = cause + affected({ transactions });
    yield { kind: "groups", problem, topics: [], groups: [], transactions };
  }
}

/** A missing coordinator matters only for the transactions that lack a marker somewhere. */
function* transactionGaps(image: Image, parts: CutParts): Generator<BackupGap> {
  const { decisions, uploads } = parts;
  const isUnknown = ({ producerId }: { producerId: number }) => decisions.isUnknown(producerId);
  const records = [...uploads].flatMap(([partition, result]) => {
    const unknown = "copy" in result ? result.unfinished.filter(isUnknown) : [];
    return unknown.map(({ producerId }) => ({ producerId, topic: topicOf(image, partition) }));
  });
  const offsets = shardsOf(parts).flatMap(({ unfinished }) => unfinished.filter(isUnknown));
  const producers = unique([...records, ...offsets].map(({ producerId }) => `${producerId}`));
  if (producers.length === 0) return;
  // If only its offsets lack the marker, an application would process its input a second time.
  const topics = unique([...records, ...offsets].map(({ topic }) => topic));
  const groups = unique(offsets.map(({ groupId }) => groupId));
  const cause = `Transactions may be incomplete, because ${decisions.missing}`;
  const problem = cause + affected({ topics, groups, producers });
  yield { kind: "transactions", problem, topics, groups, transactions: [] };
}

function* recordGaps(image: Image, parts: CutParts): Generator<BackupGap> {
  let positions: ReturnType<typeof positionsOf> | undefined;
  for (const [state, result] of parts.uploads) {
    if ("copy" in result) continue;
    positions ??= positionsOf(parts);
    const topic = topicOf(image, state);
    const { partition } = state;
    const { end } = copyOf(remotePointerOf(image, state));
    const groups = positions.get(partitionKey(state))?.map(({ groupId }) => groupId) ?? [];
    const commits = parts.decisions.commitsIn({ topic, partition });
    const transactions = commits.map(({ transactionalId }) => transactionalId);
    const cause = `${topic}-${partition} ends at offset ${end}: ${result.problem}`;
    const topics = topic === scheduledRecordsTopic ? topicsScheduledBy(image, state) : [];
    const problem = cause + affected({ topics, groups, transactions });
    yield { kind: "records", problem, topics: [topic, ...topics], groups, transactions };
  }
}

/** Returns the topics whose jobs belong to one partition of the scheduler. */
function topicsScheduledBy(image: Image, shard: PartitionRef): string[] {
  const count = image.topics.get(shard.topicId)?.partitions.size ?? 1;
  return topicsOf(image)
    .filter(({ topicId }) => coordinatorPartitionOf(topicId, count) === shard.partition)
    .flatMap(({ name }) => (isInternalTopic(name) ? [] : name));
}

/** Returns the groups that have a position in each partition. */
function positionsOf(parts: CutParts) {
  const groups = shardsOf(parts).flatMap((shard) => shard.groups);
  const positions = groups.flatMap(({ groupId, offsets, shares }) =>
    [...offsets, ...shares].map((each) => ({ groupId, key: partitionKey(each) })),
  );
  return Map.groupBy(positions, ({ key }) => key);
}

/** Returns the partitions of `__consumer_offsets` that could be read. */
export function shardsOf({ groups }: CutParts): CutGroups[] {
  return groups.flatMap((shard) => (isFailure<CutGroups>(shard) ? [] : shard));
}

/** Returns, for example, ` (affected groups: "a", "b"; transactions: "t")`, or nothing. */
function affected(namesByKind: Readonly<Record<string, readonly string[]>>): string {
  const lists = Object.entries(namesByKind).flatMap(([kind, names]) => {
    if (names.length === 0) return [];
    const shown = names.slice(0, namesInSentenceMax).map((name) => quoted(name));
    const rest = names.length > shown.length ? ` and ${names.length - shown.length} more` : "";
    return `${kind}: ${shown.join(", ")}${rest}`;
  });
  return lists.length === 0 ? "" : ` (affected ${lists.join("; ")})`;
}

function topicOf(image: Image, { topicId }: PartitionRef): string {
  return image.topics.get(topicId)?.name ?? topicId;
}

function unique(names: readonly string[]): string[] {
  return [...new Set(names)];
}
