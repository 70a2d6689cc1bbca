import type { Epoch, Millis, Offset, TopicId } from "@sordini/base";

/** The position of a group in one partition. */
export interface CommittedOffset {
  /** The offset of the next record to consume. */
  readonly offset: Offset;
  /** The leader epoch of the last consumed record, or -1 if unknown. */
  readonly leaderEpoch: Epoch;
  /** Arbitrary text that the client stored with the offset. */
  readonly metadata: string;
  /** The wall-clock time of the commit. */
  readonly committedAt: Millis;
  /** The wall-clock time of expiry, or null for the default. Only old clients set it. */
  readonly expiresAt: Millis | null;
  /** The topic id, or null if unknown. It distinguishes a recreated topic from the original. */
  readonly topicId: TopicId | null;
}
