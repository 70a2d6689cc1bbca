// What the metadata log knows about the object store (docs/design/object-storage.md#uploads).

import type { Millis, NodeId, TopicId, Uuid } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import { PersistentMap } from "./persistent-map.ts";

/** The cluster's store and its newest backups (docs/design/object-storage.md#ownership). */
export interface StoreState {
  /** A random id, which lasts until an operator makes the cluster forget the store. */
  readonly storeId: Uuid;
  /** The setting of the broker `writerId`. A URL cannot contain credentials. */
  readonly url: string;
  /** Counts the changes of this state from 1, so that a late copy of a change has no effect. */
  readonly revision: number;
  /** The newest generation. Its object is written only after this state has been committed. */
  readonly generation: number;
  /** Distinguishes the generation from one with the same number that a clone has announced. */
  readonly token: Uuid;
  /** The broker that has announced the generation. */
  readonly writerId: NodeId;
  /**
   * The first generation since the store was last adopted, moved, rolled back or emptied, or 1 if
   * none of that has happened.
   */
  readonly validFrom: number;
  /** When the newest backup was created, and how many problems it has. */
  readonly backupAtMs: Millis | null;
  readonly problemCount: number;
  /** When the newest complete backup was created. */
  readonly completeAtMs: Millis | null;
  /** Set by a quorum recovery, which may have lost pointers into this store. */
  readonly isRecovered?: boolean | undefined;
}

/** Replaces the state of the store. Null forgets the store, and removes all pointers into it. */
export interface ObjectStoreSet {
  readonly kind: "objectStoreSet";
  readonly v: 1;
  readonly state: StoreState | null;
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
  /** Null while the cluster has no store. */
  readonly state: StoreState | null;
  /** The store that the pointers refer to, as in `state`. */
  readonly storeId: Uuid | null;
  readonly pointers: PersistentMap<TopicId, PersistentMap<number, RemotePointerSet>>;
}

export const emptyRemoteImage: RemoteImage = {
  state: null,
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
  if (record.kind === "objectStoreSet") {
    const { state } = record;
    return state === null ? emptyRemoteImage : { ...remote, state, storeId: state.storeId };
  }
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
  const { state, pointers } = remote;
  if (state !== null) yield { kind: "objectStoreSet", v: 1, state };
  for (const [, topic] of [...pointers].sort((a, b) => (a[0] < b[0] ? -1 : 1))) {
    yield* topic.values().toSorted((a, b) => a.partition - b.partition);
  }
}
