// A cluster writes and deletes only names that contain its own id:
//
//   clusters/<cluster id>                                  lets a restore find the cluster
//   <cluster id>/stores/<store id>                         the marker that all its brokers must see
//   <cluster id>/claims/<store id>.<directory id>          keeps out a new cluster with this id
//   <cluster id>/heartbeats/<incarnation id>               reveals a cluster on copied disks
//   <cluster id>/backups/...                               the backups
//   <cluster id>/topics/<topic id>/<partition>/<file>      data objects, pages and manifests

import { type Epoch, hexEncode, type Rng, type TopicId, type Uuid } from "@sordini/base";

export const markersPrefix = "clusters/";

/** Identifies the objects of one partition. */
export interface RemotePartition {
  readonly clusterId: Uuid;
  readonly topicId: TopicId;
  readonly partition: number;
}

/** Identifies the pointer commit for which a file was written. No other commit can add the file. */
export interface FileOrigin {
  readonly sequence: number;
  readonly leaderEpoch: Epoch;
}

export type FileKind = "data" | "page" | "manifest";

export const filePattern = /^(\d{12})-(\d+)-[\da-f]{24}\.(data|page|manifest)$/;

export function backupsPrefixOf(clusterId: Uuid): string {
  return `${clusterId}/backups/`;
}

export function topicsPrefixOf(clusterId: Uuid): string {
  return `${clusterId}/topics/`;
}

export function partitionPrefixOf({ clusterId, topicId, partition }: RemotePartition): string {
  return `${topicsPrefixOf(clusterId)}${topicId}/${partition}/`;
}

/** Returns a name below a partition's prefix that has never been used. Names sort by sequence. */
export function newFileName(
  kind: FileKind,
  { sequence, leaderEpoch }: FileOrigin,
  rng: Rng,
): string {
  const random = hexEncode(Uint8Array.from({ length: 12 }, () => rng.uint32()));
  return `${String(sequence).padStart(12, "0")}-${leaderEpoch}-${random}.${kind}`;
}

/** Parses a name from `newFileName`. Returns null for any other name. */
export function parseFileName(file: string): (FileOrigin & { readonly kind: FileKind }) | null {
  const [, sequence, leaderEpoch, kind] = filePattern.exec(file) ?? [];
  if (kind === undefined) return null;
  return { sequence: Number(sequence), leaderEpoch: Number(leaderEpoch), kind: kind as FileKind };
}
