// What a restore needs to know about the JSON entries of a Streams app's topic `<app>-metadata`.

/** The value of every entry's `format` field. */
export const streamsEntryFormat = "sordini-streams";

/** The only fields of an entry that hold topic ids. */
export interface EntryTopicIds {
  /** The ids of the internal topics that a revision adds, by name. */
  readonly topicIds: Readonly<Record<string, string>>;
  readonly sourceStarts: readonly { readonly topicId: string }[];
}

/** Returns the name of the topic that has an app's entries. */
export function metadataTopicOf(app: string): string {
  return `${app}-metadata`;
}

/** Whether a topic's first record is the header with which an app has marked it as its own. */
export function isAppHeader(text: string, { topic }: { readonly topic: string }): boolean {
  const entry = parseEntry(text);
  if (entry?.kind !== "header" || typeof entry.app !== "string") return false;
  return metadataTopicOf(entry.app) === topic;
}

/** Replaces an entry's topic ids, given the new ids by the old. Returns null for other text. */
export function replaceEntryTopicIds(
  text: string,
  newIds: ReadonlyMap<string, string>,
): string | null {
  const entry = parseEntry(text);
  if (entry === null) return null;
  const { topicIds, sourceStarts } = entry;
  if (!topicIds || !Array.isArray(sourceStarts)) return text;
  const newIdOf = (id: string) => newIds.get(id) ?? id;
  const replaced: EntryTopicIds = {
    topicIds: Object.fromEntries(Object.entries(topicIds).map(([name, id]) => [name, newIdOf(id)])),
    sourceStarts: sourceStarts.map((start) => ({ ...start, topicId: newIdOf(start?.topicId) })),
  };
  return JSON.stringify({ ...entry, ...replaced });
}

function parseEntry(text: string): (Partial<EntryTopicIds> & Record<string, unknown>) | null {
  try {
    const entry = Object(JSON.parse(text));
    return entry.format === streamsEntryFormat ? entry : null;
  } catch {
    return null;
  }
}
