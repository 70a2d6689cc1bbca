// A commit has no field for the epochs that the group has read, and in older versions none for the
// topic id. They follow the application's metadata, and the SDK hides them (docs/adr/0093).

import { type EpochStart, groupTextLengthMax } from "@sordini/base";
import * as v from "valibot";
import { SordiniError } from "../errors.ts";
import { isRealTopicId } from "./topic-ids.ts";

const separator = "\nsordini:";
/** How many epochs a commit stores. */
const epochsMax = 8;

/** The log that a committed offset refers to. */
export type CommitOrigin = v.InferOutput<typeof originSchema>;

const natural = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const originSchema = v.object({
  // Tools copy metadata to other clusters and offsets, where the other fields do not apply.
  clusterId: v.string(),
  offset: natural,
  topicId: v.optional(v.string()),
  /** Each leader epoch, with the offset from which the group has read it. */
  epochs: v.array(v.tuple([natural, natural])),
});
const encodedOrigin = v.pipe(v.string(), v.parseJson(), originSchema);

interface CommittedPosition {
  readonly topicId: string;
  readonly offset: number;
  readonly leaderEpoch: number;
  readonly epochs?: readonly EpochStart[];
  readonly metadata: string;
}

interface CommitTarget {
  readonly clusterId: string;
  /** Whether the request names its topics, so that the coordinator cannot check their ids. */
  readonly namesTopics: boolean;
}

/**
 * Calls `send` with each offset's origin in its metadata. If that exceeds the brokers'
 * offset.metadata.max.bytes, it calls `send` again with only the application's metadata.
 */
export async function sendWithOrigins<Position extends CommittedPosition>(
  offsets: readonly Position[],
  target: CommitTarget,
  send: (offsets: readonly Position[]) => Promise<void>,
): Promise<void> {
  const extended = offsets.map((each) => withOrigin(each, target));
  try {
    await send(extended);
  } catch (error) {
    const isTooLarge = error instanceof SordiniError && error.code === "OFFSET_METADATA_TOO_LARGE";
    if (!isTooLarge || extended.every((each, index) => each === offsets[index])) throw error;
    await send(offsets);
  }
}

function withOrigin<Position extends CommittedPosition>(
  position: Position,
  { clusterId, namesTopics }: CommitTarget,
): Position {
  const { offset, leaderEpoch, epochs: history = [] } = position;
  const topicId = namesTopics && isRealTopicId(position.topicId) ? position.topicId : undefined;
  // Epoch 0 begins at offset 0, so it needs no history.
  const read =
    leaderEpoch > 0 ? history.filter(({ epoch, start }) => epoch >= 0 && start < offset) : [];
  if (offset <= 0 || (topicId === undefined && read.length === 0)) return position;
  const epochs = latestEpochs(read, epochsMax).map(({ epoch, start }) => [epoch, start]);
  const metadata =
    position.metadata + separator + JSON.stringify({ clusterId, offset, topicId, epochs });
  return metadata.length <= groupTextLengthMax ? { ...position, metadata } : position;
}

/** Splits stored metadata into the application's part and the origin, if it has one. */
export function splitMetadata(stored: string | null): {
  metadata: string;
  origin: CommitOrigin | null;
} {
  const text = stored ?? "";
  const index = text.lastIndexOf(separator);
  const parsed =
    index < 0 ? null : v.safeParse(encodedOrigin, text.slice(index + separator.length));
  if (!parsed?.success) return { metadata: text, origin: null };
  return { metadata: text.slice(0, index), origin: parsed.output };
}

/**
 * Keeps the last `count` epochs. The first of them takes over the offsets of the dropped ones, so
 * that its loss makes a consumer repeat those records instead of skipping their replacements.
 */
export function latestEpochs(epochs: readonly EpochStart[], count: number): EpochStart[] {
  const start = epochs[0]?.start ?? 0;
  return epochs.slice(-count).map((each, index) => (index === 0 ? { ...each, start } : each));
}
