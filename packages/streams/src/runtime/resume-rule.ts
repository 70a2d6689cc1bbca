// Decides whether a task may start at its group's offset. Tools and restores can change that
// offset. They cannot change the copy of the last commit, which is written in the same transaction
// as the state. So the copy says where the state ends (docs/design/streams.md#moved-offsets).

import { type CommitMetadata, originOf } from "../contracts/commit-metadata.ts";

/** What is known about one source partition. */
export interface ResumeFacts {
  /** Whether the app has stores. */
  readonly hasState: boolean;
  /** Whether the app has begun to read the partition since its last reset. */
  readonly isStarted: boolean;
  /** The group's offset. */
  readonly offset: number;
  /** The commit that the offset comes from, perhaps through a backup. Null if a tool has set it. */
  readonly commit: CommitMetadata | null;
  /** The last copy, and what has become of its topic since. Null if there is no copy. */
  readonly last: { readonly copy: CommitMetadata; readonly topic: TopicChange } | null;
}

export type TopicChange =
  /** The log still has the records that the app has read below `survivingEnd`. */
  | { readonly kind: "same"; readonly survivingEnd: number }
  | { readonly kind: "recreated" }
  | { readonly kind: "restored" };

export type Decision =
  /** The task starts with this metadata, which is null if the partition is new to it. */
  | { readonly kind: "resume"; readonly metadata: CommitMetadata | null }
  /** The task may start only once the group's offset has been set to `required`. */
  | { readonly kind: "refuse"; readonly cause: "rewind" | "restore"; readonly required: number };

/**
 * | The topic is     | An app with stores resumes if                                           |
 * | ---------------- | ----------------------------------------------------------------------- |
 * | new to the state | a tool has set the offset, or it is 0                                   |
 * | the same         | the offset is not below the copy's, or below where a truncation began   |
 * | recreated        | always, because all records are new                                     |
 * | restored         | the offset equals the copy's, and is not known to follow other records  |
 *
 * An app without stores always resumes, like any other consumer.
 */
export function decideResume({ hasState, isStarted, offset, commit, last }: ResumeFacts): Decision {
  if (last === null) {
    // Only the first stored format can lack a copy here, because its keys have a former topic id.
    if (isStarted) return resume(commit);
    return hasState && commit !== null && offset > 0 ? refuse("restore", 0) : resume(null);
  }
  const { copy, topic } = last;
  if (topic.kind === "recreated") return resume(null);
  const reached = copy.fields.offset ?? 0;
  // A version without stores copies only the commits in which the positions of its parts change.
  if (!hasState || (copy.fields.hasState === 0 && offset >= reached)) {
    return resume({ address: "", fields: {}, ...commit, parts: copy.parts });
  }
  if (topic.kind === "same") {
    // The state may include lost records, but not those that have replaced them.
    const required = Math.min(reached, topic.survivingEnd);
    if (offset < required) return refuse("rewind", required);
    // The first stored format has no copies of the commits that only passed markers or time.
    return resume(commit !== null && commit.topicId === undefined ? commit : copy);
  }
  const isEqual = (commit?.fields.offset ?? offset) === reached;
  // Offset 5 of a recreated topic follows other records than offset 5 of the one before it.
  const followsOtherRecords = commit !== null && originOf(commit) !== originOf(copy);
  if (!isEqual || followsOtherRecords) return refuse("restore", reached);
  // The leader epochs of a restored topic begin again.
  return resume({ ...copy, lastEpoch: undefined });
}

function resume(metadata: CommitMetadata | null): Decision {
  return { kind: "resume", metadata };
}

function refuse(cause: "rewind" | "restore", required: number): Decision {
  return { kind: "refuse", cause, required };
}
