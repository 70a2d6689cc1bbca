// What a restore needs to know about the JSON entries of a Streams app's topic `<app>-metadata`.

/** The value of every entry's `format` field. */
export const streamsEntryFormat = "sordini-streams";

/** The only fields of an entry that hold topic ids. */
export interface EntryTopicIds {
  /** The ids of the internal topics that a revision adds, by name. */
  readonly topicIds: Readonly<Record<string, string>>;
  readonly sourceStarts: readonly { readonly topicId: string }[];
}

/** Replaces an entry's topic ids, given the new ids by the old. Returns null for other text. */
export function replaceEntryTopicIds(
  text: string,
  newIds: ReadonlyMap<string, string>,
): string | null {
  let entry: Partial<EntryTopicIds> & { readonly format?: unknown };
  try {
    entry = Object(JSON.parse(text));
  } catch {
    return null;
  }
  const { format, topicIds, sourceStarts } = entry;
  if (format !== streamsEntryFormat) return null;
  if (!topicIds || !Array.isArray(sourceStarts)) return text;
  const newIdOf = (id: string) => newIds.get(id) ?? id;
  const replaced: EntryTopicIds = {
    topicIds: Object.fromEntries(Object.entries(topicIds).map(([name, id]) => [name, newIdOf(id)])),
    sourceStarts: sourceStarts.map((start) => ({ ...start, topicId: newIdOf(start?.topicId) })),
  };
  return JSON.stringify({ ...entry, ...replaced });
}
