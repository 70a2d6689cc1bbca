// A pattern from a Kafka client may match internal topics, but a RegExp from the SDK must not. RE2
// has no lookahead that could express this, so a prefix marks such patterns. As part of the
// pattern, the mark is stored in Kafka's record format and reaches the next coordinator.

/** Valid RE2 that matches only the empty string, so a marked pattern is still valid. */
const prefix = "(?:sordini-no-internal-topics){0}";

/** Marks an RE2 pattern so that it matches no internal topic. An empty pattern stays empty. */
export function excludeInternalTopics(pattern: string): string {
  return pattern === "" ? "" : prefix + pattern;
}

/** Splits a member's pattern into the expression that the client sent and its mark. */
export function parsePattern(pattern: string): {
  readonly expression: string;
  readonly excludesInternalTopics: boolean;
} {
  const excludesInternalTopics = pattern.startsWith(prefix);
  const expression = excludesInternalTopics ? pattern.slice(prefix.length) : pattern;
  return { expression, excludesInternalTopics };
}
