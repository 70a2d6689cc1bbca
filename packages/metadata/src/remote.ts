// What the metadata log knows about the object store (docs/adr/0109).

import type { TopicId, Uuid } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import { PersistentMap } from "./persistent-map.ts";

/** Makes a store the cluster's, and removes all pointers into the previous one. */
export interface ObjectStoreSet {
  readonly kind: "objectStoreSet";
  readonly v: 1;
  readonly storeId: Uuid;
}

export interface RemotePointerSet {
  readonly kind: "remotePointerSet";
  readonly v: 1;
  readonly topicId: TopicId;
  readonly partition: number;
  /** Counts all changes of the pointer from 1, so that a late copy of a change has no effect. */
  readonly revision: number;
  readonly pointer: RemotePointer;
}

export type RemoteRecord = ObjectStoreSet | RemotePointerSet;

export interface RemoteImage {
  /** Names the marker object that every broker must see. Null until a store has been used. */
  readonly storeId: Uuid | null;
  readonly pointers: PersistentMap<TopicId, PersistentMap<number, RemotePointerSet>>;
}

export const emptyRemoteImage: RemoteImage = {
  storeId: null,
  pointers: PersistentMap.empty(),
};

type WithRemote = { readonly remote: RemoteImage };
type Ref = Pick<RemotePointerSet, "topicId" | "partition">;

/** Returns a partition's remote pointer, or undefined until its first upload is committed. */
export function remotePointerOf({ remote }: WithRemote, ref: Ref): RemotePointer | undefined {
  return remote.pointers.get(ref.topicId)?.get(ref.partition)?.pointer;
}

/** Returns how often the partition's pointer has changed. */
export function pointerRevisionOf({ remote }: WithRemote, ref: Ref): number {
  return remote.pointers.get(ref.topicId)?.get(ref.partition)?.revision ?? 0;
}

/** Returns true if some records may exist only in the store. It visits every pointer. */
export function hasTieredPartitions({ remote }: WithRemote): boolean {
  const topics = remote.pointers.values();
  return topics.some((topic) => topic.values().some(({ pointer }) => pointer.isTiered));
}

/** Returns the image after one record. */
export function replayRemote(remote: RemoteImage, record: RemoteRecord): RemoteImage {
  if (record.kind === "objectStoreSet") return { ...emptyRemoteImage, storeId: record.storeId };
  const { topicId, partition } = record;
  const topic = remote.pointers.get(topicId) ?? PersistentMap.empty<number, RemotePointerSet>();
  return { ...remote, pointers: remote.pointers.set(topicId, topic.set(partition, record)) };
}

/** Removes the pointers of a deleted topic. */
export function withoutPointers(remote: RemoteImage, topicId: TopicId): RemoteImage {
  if (!remote.pointers.has(topicId)) return remote;
  return { ...remote, pointers: remote.pointers.delete(topicId) };
}

/** Yields the records of a snapshot, in an order that does not depend on the history. */
export function* remoteRecords(remote: RemoteImage): Generator<RemoteRecord, void, undefined> {
  const { storeId, pointers } = remote;
  if (storeId !== null) yield { kind: "objectStoreSet", v: 1, storeId };
  for (const [, topic] of [...pointers].sort((a, b) => (a[0] < b[0] ? -1 : 1))) {
    yield* topic.values().toSorted((a, b) => a.partition - b.partition);
  }
}
