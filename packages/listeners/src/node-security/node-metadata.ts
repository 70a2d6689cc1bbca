import type { Image } from "@sordini/metadata";

/** A node's copy of the metadata. It changes while the node runs. */
export interface NodeMetadata {
  readonly image: Image;
  /** False until the node has replayed what was committed when it first reached the quorum. */
  readonly isCaughtUp: boolean;
  /** Only the copy of a broker has this. */
  readonly clusterId?: string;
}
