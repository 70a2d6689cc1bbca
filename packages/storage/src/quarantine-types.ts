import type { Offset, TopicId } from "@sordini/base";

/** The reason for a quarantine. It becomes the suffix of the directory's name. */
export type QuarantineReason = "stray" | "damaged";

export interface QuarantineRequest {
  /** The copy starts with the batch that contains this offset, which must be below the log end. */
  readonly from: Offset;
  /** "committed" if some of the records are known to be, and "unconfirmed" if they may be. */
  readonly status: "committed" | "unconfirmed";
}

/** What the name of a quarantined directory of segment files says. */
export interface QuarantinedLog {
  readonly id: { readonly topicId: TopicId; readonly partition: number };
  readonly kind:
    | `${QuarantineRequest["status"]}-records`
    | "stray-log"
    | "corrupt-log"
    | "unfinished-repair";
}
