import type { QuarantineListing } from "@sordini/model";
import type { SordiniError } from "../errors.ts";

export type { QuarantinedItem, QuarantineKind, QuarantineListing } from "@sordini/model";

/** Options for `listQuarantine`. */
export interface QuarantineFilter {
  /** The brokers and controllers to query. Default: all. */
  readonly nodeIds?: readonly number[] | undefined;
}

/** A result of `listQuarantine`. */
export interface NodeQuarantineListing extends QuarantineListing {
  readonly nodeId: number;
  /** Why the node could not be queried, or null. */
  readonly error: SordiniError | null;
}

/** The item that `deleteQuarantined` deletes. */
export interface QuarantinedPath {
  readonly nodeId: number;
  /** The path exactly as `listQuarantine` has returned it. */
  readonly path: string;
}
