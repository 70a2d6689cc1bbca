/** The most characters of client input that a message repeats. Any valid topic name fits. */
export const quotedLengthMax = 250;

/**
 * Shortens untrusted text for use in an error or a log message. Otherwise a client could make a
 * response or a log line as long as its whole request.
 */
export function bounded(text: string): string {
  if (text.length <= quotedLengthMax) return text;
  // The slice may split a surrogate pair.
  return `${text.slice(0, quotedLengthMax).toWellFormed()}...`;
}

/** Shortens untrusted text like `bounded`, and quotes it so that it stays on one line. */
export function quoted(text: string): string {
  return JSON.stringify(bounded(text));
}

/** Only 48 of the 128 bits of a directory id are revealed outside the quorum. */
const publicPrefixLength = 8;

/**
 * Returns the public prefix of a directory id. It is long enough to distinguish a node's new disk
 * from its old one, but too short to impersonate the node (docs/design/requests.md#nodes).
 */
export function abbreviateDirectoryId(directoryId: string): string {
  return directoryId.slice(0, publicPrefixLength);
}
