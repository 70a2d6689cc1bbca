import type { Offset, TopicId } from "@sordini/base";
import { restorePendingKey, restoreSourceKey } from "./backups.ts";

/**
 * Says where a mirror comes from (docs/design/mirroring.md). It is stored in the topic setting
 * `restoreSourceKey` as `mirror:<cluster id>/<topic id>[+<starts>][@<cuts>]`. The topic is a mirror
 * for as long as it also has `restorePendingKey`.
 */
export interface MirrorMark {
  readonly clusterId: string;
  readonly topicId: TopicId;
  /** The offset at which each partition's copy begins, if `--since` has left records out. */
  readonly starts?: readonly Offset[] | undefined;
  /** The log end offset of each partition at the promotion. */
  readonly cuts?: readonly Offset[] | undefined;
}

const markPattern = /^mirror:(.+)\/([\w-]+)(?:\+([\d,]+))?(?:@([\d,]+))?$/;

/** Returns whether a value of `restoreSourceKey` claims to be a mirror's, even if malformed. */
export function isMirrorMark(value: string | null | undefined): boolean {
  return value?.startsWith("mirror:") === true;
}

/** Parses a value of `restoreSourceKey`. Returns null if it is not the valid mark of a mirror. */
export function parseMirrorMark(value: string | null | undefined): MirrorMark | null {
  const [, clusterId, topicId, starts, cuts] = markPattern.exec(value ?? "") ?? [];
  if (clusterId === undefined || topicId === undefined) return null;
  return { clusterId, topicId, starts: offsetsIn(starts), cuts: offsetsIn(cuts) };
}

/** Returns the source of the topic with these settings, or null unless it is still a mirror. */
export function mirrorSourceOf(
  settings: readonly { readonly key: string; readonly value: string | null }[],
): Pick<MirrorMark, "clusterId" | "topicId"> | null {
  const values = new Map(settings.map(({ key, value }) => [key, value]));
  const mark = parseMirrorMark(values.get(restoreSourceKey));
  if (mark === null || values.get(restorePendingKey) !== "true") return null;
  return { clusterId: mark.clusterId, topicId: mark.topicId };
}

/** Returns the value of `restoreSourceKey` for a mirror. */
export function formatMirrorMark({ clusterId, topicId, starts, cuts }: MirrorMark): string {
  const startsText = starts === undefined ? "" : `+${starts.join(",")}`;
  const cutsText = cuts === undefined ? "" : `@${cuts.join(",")}`;
  return `mirror:${clusterId}/${topicId}${startsText}${cutsText}`;
}

function offsetsIn(list: string | undefined): Offset[] | undefined {
  return list?.split(",").map(Number);
}
