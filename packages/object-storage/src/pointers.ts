import { assert } from "@sordini/base";
import type { ClusterView, ColdLog } from "@sordini/broker/feature";
import { type Image, type PartitionRef, remotePointerOf } from "@sordini/metadata";
import type { RemotePointer } from "@sordini/model";

/** Returns a replica's pointer in the latest metadata, even if this broker has no store. */
export function pointerOf({ cold }: { readonly cold: ColdLog }): RemotePointer | undefined {
  assert(cold instanceof PointerCache, "the broker must have the object storage feature");
  return cold.pointer;
}

/** Returns a replica's pointer if its partition is tiered, otherwise null. */
export function tieredPointerOf(replica: { readonly cold: ColdLog }): RemotePointer | null {
  return ifTiered(pointerOf(replica));
}

/** Returns null for a copy that serves only backups. */
export function ifTiered(pointer: RemotePointer | undefined): RemotePointer | null {
  return pointer?.isTiered === true ? pointer : null;
}

/** Saves a lookup in the metadata for each produce and fetch, which need the log start. */
export class PointerCache {
  readonly #view: ClusterView;
  readonly #ref: PartitionRef;
  #source: Image["remote"] | undefined;
  #pointer: RemotePointer | undefined;

  constructor(view: ClusterView, ref: PartitionRef) {
    this.#view = view;
    this.#ref = ref;
  }

  get pointer(): RemotePointer | undefined {
    const { image } = this.#view;
    if (image.remote !== this.#source) {
      this.#source = image.remote;
      this.#pointer = remotePointerOf(image, this.#ref);
    }
    return this.#pointer;
  }
}
