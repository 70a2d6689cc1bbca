import { type Failure, failure } from "@sordini/base";
import { storedValue } from "@sordini/configs";
import { isMirrorMark, parseMirrorMark, restorePendingKey, restoreSourceKey } from "@sordini/model";
import type { ConfigPair } from "../records.ts";

/** Returns whether a pair from a request would be stored as the mark of a mirror. */
export function setsMirrorMark({ key, value }: ConfigPair): boolean {
  if (key !== restoreSourceKey || value === null) return false;
  return isMirrorMark(storedValue("topic", { key, value }));
}

/** Returns INVALID_CONFIG if the pair sets a malformed mark. */
export function checkMirrorMark(pair: ConfigPair): Failure | null {
  if (!setsMirrorMark(pair) || parseMirrorMark(pair.value) !== null) return null;
  return invalid(`A mirror's ${restoreSourceKey} must have the form mirror:CLUSTER_ID/TOPIC_ID`);
}

/**
 * Returns INVALID_CONFIG unless the changes follow the life of a mirror, which is created as one,
 * keeps its source, and is promoted once. For example, a second `promote` would record a later cut,
 * and `back` would skip the records that clients have written in between.
 */
export function checkMirrorChange(
  changes: readonly ConfigPair[],
  current: { get(key: string): string | undefined },
): Failure | null {
  const changed = new Map(changes.map(({ key, value }) => [key, value]));
  const after = (key: string) => (changed.has(key) ? changed.get(key) : current.get(key));
  const [oldMark, mark] = [current.get(restoreSourceKey), after(restoreSourceKey)];
  if (!isMirrorMark(oldMark)) {
    return isMirrorMark(mark) ? invalid("Only a new topic can become a mirror") : null;
  }
  const isPending = after(restorePendingKey) === "true";
  if (mark === null && !isPending) return null;
  if (current.get(restorePendingKey) !== "true") {
    if (mark === oldMark && !isPending) return null;
    return invalid("The mirror has already been promoted, which cannot be changed or undone");
  }
  const [from, to] = [parseMirrorMark(oldMark), parseMirrorMark(mark)];
  if (from?.clusterId === to?.clusterId && from?.topicId === to?.topicId) return null;
  return invalid("A mirror must keep its source. To mirror another topic, delete this one first.");
}

function invalid(message: string): Failure {
  return failure("INVALID_CONFIG", message);
}
