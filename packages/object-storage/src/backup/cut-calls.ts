// The calls with which the broker that creates a backup takes a cut, and reads it afterwards.

import { partitionFields, peerMethod } from "@sordini/broker/feature";
import * as v from "valibot";
import { readGrace } from "../collect/grace.ts";
import { backupGroupSchema, backupPartitionSchema, quantity } from "../format/index.ts";

export const uploadsPerCallMax = 1_000;

const cutId = v.string();
/** A partition, with its leader epoch in the metadata of the cut. */
const cutPartitionSchema = v.object({ ...partitionFields, leaderEpoch: quantity });

/** A transaction that had begun and was not complete at the cut. */
const transactionSchema = v.object({
  transactionalId: v.string(),
  producerId: quantity,
  /** Its partitions if its coordinator had decided to commit it, and otherwise none. */
  committedIn: v.array(v.object({ topic: v.string(), partition: quantity })),
});

const groupsSchema = v.object({
  groups: v.array(backupGroupSchema),
  /** The transactions whose offsets were left out. */
  unfinished: v.array(v.object({ producerId: quantity, groupId: v.string(), topic: v.string() })),
});

const uploadedSchema = v.object({
  copy: backupPartitionSchema,
  /** The transactions that have records in the copy, but no marker. */
  unfinished: v.array(v.object({ producerId: quantity, firstOffset: quantity })),
});

/** Unless the upload `isRunning`, only another cut can help. */
const notUploadedSchema = v.object({
  problem: v.string(),
  isRunning: v.boolean(),
  /** Whether it is running without an error, and so only needs more time. */
  isSlow: v.optional(v.boolean()),
});

export type CutPartition = v.InferOutput<typeof cutPartitionSchema>;
export type CutTransaction = v.InferOutput<typeof transactionSchema>;
export type CutGroups = v.InferOutput<typeof groupsSchema>;
export type Uploaded = v.InferOutput<typeof uploadedSchema>;
export type UploadResult = Uploaded | v.InferOutput<typeof notUploadedSchema>;

export const cutCalls = {
  /** Opens the stream to a broker before any producer waits. Returns its number of replicas. */
  probe: peerMethod({ name: "probeCut", route: "stream", request: v.null(), response: quantity }),
  hold: peerMethod({
    name: "holdCut",
    route: "stream",
    request: v.object({ cutId, holdMs: quantity }),
    response: v.null(),
  }),
  /** Fails if the hold has expired. */
  release: peerMethod({
    name: "releaseCut",
    route: "stream",
    request: v.object({ cutId }),
    response: v.null(),
  }),
  readTransactions: peerMethod({
    name: "readCutTransactions",
    route: "stream",
    request: v.object({ cutId, shard: cutPartitionSchema }),
    response: v.array(transactionSchema),
  }),
  /** The pending offsets of the `committed` producer ids take effect. */
  readGroups: peerMethod({
    name: "readCutGroups",
    route: "stream",
    request: v.object({ cutId, shard: cutPartitionSchema, committed: v.array(quantity) }),
    response: groupsSchema,
  }),
  upload: peerMethod({
    name: "uploadCut",
    route: "stream",
    request: v.object({
      cutId,
      partitions: v.pipe(v.array(cutPartitionSchema), v.maxLength(uploadsPerCallMax)),
    }),
    response: v.array(v.union([uploadedSchema, notUploadedSchema])),
  }),
  readGrace,
  /** Ends the hold if necessary, and lets cleaning and retention continue. */
  discard: peerMethod({
    name: "discardCut",
    route: "stream",
    request: v.object({ cutId }),
    response: v.null(),
  }),
};
