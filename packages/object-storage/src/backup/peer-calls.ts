// The calls with which the broker that creates a backup reaches coordinators and leaders.

import { type Failure, failure, isFailure, type Millis, type NodeId, quoted } from "@sordini/base";
import {
  findLeaderReplica,
  highWatermarkNotKnown,
  internalTimeoutMs,
  type LeaderReplica,
  type OffsetsCut,
  partitionFields,
  type PeerCallRow,
  peerMethod,
  type PeerMethod,
  serving,
} from "@sordini/broker/feature";
import type { CoordinatorState } from "@sordini/coordinators";
import { partitionsOf, topicByName } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";
import { isNamedAfterApp } from "@sordini/model/internal-topics";
import {
  backupGroupSchema,
  type BackupPartition,
  backupPartitionSchema,
  backupProducerSchema,
  quantity,
} from "../format/index.ts";
import * as v from "valibot";
import { isUploadedTopic } from "../remote-storage.ts";
import { appTopicsOf } from "./app-topics.ts";
import type { BackupContext } from "./context.ts";
import { exportGroups } from "./export-groups.ts";

export const uploadsPerCallMax = 1_000;

const uploadSchema = v.object({
  ...partitionFields,
  /** The epoch keeps a deposed leader from reporting its old high watermark. */
  leaderEpoch: quantity,
  /** Null stands for the present high watermark. */
  end: v.nullable(quantity),
});

const shardSchema = v.object({
  groups: v.array(backupGroupSchema),
  producers: v.array(backupProducerSchema),
  openGroups: v.array(v.string()),
});

const historySchema = v.object({
  leaderEpoch: quantity,
  cleanerReadEnd: quantity,
  version1CommitEnd: quantity,
});

/** A retry passes `end` again, so that it does not chase a partition that keeps growing. */
const resultSchema = v.union([
  v.object({ copy: backupPartitionSchema, history: historySchema }),
  v.object({ end: v.nullable(quantity), problem: v.string() }),
]);

export type ShardExport = v.InferOutput<typeof shardSchema>;
export type Upload = v.InferOutput<typeof uploadSchema>;

const readShard = peerMethod({
  name: "exportGroups",
  route: "stream",
  request: v.object({ shard: quantity }),
  response: shardSchema,
});

const uploadPartitions = peerMethod({
  name: "uploadPartitions",
  route: "stream",
  request: v.pipe(v.array(uploadSchema), v.maxLength(uploadsPerCallMax)),
  response: v.array(resultSchema),
});

const reupload = peerMethod({
  name: "reupload",
  route: "stream",
  request: v.object(partitionFields),
  response: v.null(),
});

/** Reads the groups of one partition of `__consumer_offsets` from its leader. */
export function requestGroups(context: BackupContext, brokerId: NodeId, shard: number) {
  return call(context, readShard, { brokerId, request: { shard } });
}

/** Makes a leader upload partitions, and waits a few seconds for that. */
export function requestUploads(context: BackupContext, brokerId: NodeId, uploads: Upload[]) {
  return call(context, uploadPartitions, { brokerId, request: uploads });
}

/** Makes the leaders of a topic replace its copies, which may have corrupt or missing objects. */
export async function requestReupload(
  context: BackupContext,
  name: string,
): Promise<Failure | null> {
  const topic = topicByName(context.view.image, name);
  if (topic === undefined || !isUploadedTopic(name)) {
    return failure("INVALID_REQUEST", `No uploaded topic is named ${quoted(name)}`);
  }
  for (const { topicId, partition, leader: brokerId } of partitionsOf(topic)) {
    const failed = await call(context, reupload, { brokerId, request: { topicId, partition } });
    if (failed === null) continue;
    return failure(
      "INVALID_REQUEST",
      `Cannot upload ${name}-${partition} again: ${failed.message}`,
    );
  }
  return null;
}

async function call<Request, Response>(
  { callPeer, limits }: BackupContext,
  method: PeerMethod<Request, Response>,
  { brokerId, request }: { readonly brokerId: NodeId; readonly request: Request },
): Promise<Response | Failure> {
  if (brokerId < 0) return failure("LEADER_NOT_AVAILABLE", "It has no leader");
  const timeoutMs = Math.min(internalTimeoutMs / 2, limits.backupWaitMs);
  return callPeer(method, request, { nodeId: brokerId, timeoutMs });
}

/** Returns the handlers of these calls. `context` is undefined on a broker without a store. */
export function backupCalls(context: BackupContext | undefined): PeerCallRow[] {
  if (context === undefined) {
    const handle = () => failure("INVALID_CONFIG", "Its leader has no sordini.object.store.url");
    return [readShard, uploadPartitions, reupload].map((method) => ({ method, handle }));
  }
  return [
    serving(readShard, ({ shard }, timeoutMs) => exportShard(context, shard, timeoutMs)),
    serving(uploadPartitions, (uploads, timeoutMs) =>
      Promise.all(uploads.map((each) => upload(context, each, timeoutMs))),
    ),
    serving(reupload, (partition) => context.remote.reupload(partition)),
  ];
}

async function exportShard(
  { groups, view }: BackupContext,
  shard: number,
  timeoutMs: Millis,
): Promise<ShardExport | Failure> {
  const state = await groups.readShard(shard, timeoutMs);
  if (isFailure<CoordinatorState>(state)) return state;
  const isApp = (groupId: string) =>
    appTopicsOf(view.image).some((topic) => isNamedAfterApp(topic, groupId));
  const cut = await groups.cutShard(shard, isApp, timeoutMs / 2);
  if (isFailure<OffsetsCut>(cut)) return cut;
  const { offsets, ...transactions } = cut;
  const exported = exportGroups({ ...state.image, offsets }, view.image);
  // Nothing else validates the shards of the broker that writes the backup.
  const parsed = v.safeParse(shardSchema, { groups: exported, ...transactions });
  if (parsed.success) return parsed.output;
  return failure("INVALID_REQUEST", `A backup cannot store a group: ${parsed.issues[0].message}`);
}

async function upload(
  context: BackupContext,
  request: Upload,
  timeoutMs: Millis,
): Promise<v.InferOutput<typeof resultSchema>> {
  const leader = findLeaderReplica(context, request);
  if (isFailure<LeaderReplica>(leader)) return { end: request.end, problem: leader.message };
  const end = request.end ?? leader.visibleHighWatermark;
  if (end === undefined) return { end: null, problem: highWatermarkNotKnown(leader).message };
  const cut = context.remote.retain(leader.ref, { retainMs: timeoutMs });
  const copy = isFailure(cut) ? cut : await cut.upload(timeoutMs);
  if (isFailure(copy)) return { end, problem: copy.message };
  const history = {
    leaderEpoch: request.leaderEpoch,
    cleanerReadEnd: context.partitions.get(request)?.cleanerReadEnd ?? leader.logEnd,
    version1CommitEnd: leader.version1CommitEnd,
  };
  return { copy, history };
}

/** Returns what a backup stores of a pointer. */
export function copyOf(pointer: RemotePointer | undefined): BackupPartition {
  const { manifest = null, logStart = 0, end = 0, bytes = 0 } = pointer ?? {};
  return { manifest, logStart, end: Math.max(logStart, end), bytes };
}
