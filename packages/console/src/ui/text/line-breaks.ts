// A text area turns every CR LF and every CR into LF, so its value differs from the given text.

/** Returns text as a text area holds it. */
export function withLineFeeds(text: string): string {
  return text.replaceAll(/\r\n?/g, "\n");
}

/**
 * Applies to `text` the edit after which its text area holds `shown`, with the caret at the end of
 * what was inserted. Line breaks outside the edit stay as they are. New ones are CR LF if all
 * existing ones are, and otherwise LF.
 */
export function applyShownEdit(text: string, shown: string, caret: number): string {
  if (!text.includes("\r")) return shown;
  const before = withLineFeeds(text);
  const shortest = Math.min(before.length, shown.length);
  let [prefix, suffix] = [0, 0];
  const extendSuffix = (lengthMax: number) => {
    while (suffix < lengthMax && before.at(-1 - suffix) === shown.at(-1 - suffix)) suffix++;
  };
  // The caret decides which of several equal characters was inserted or deleted.
  extendSuffix(Math.min(shortest, shown.length - caret));
  while (prefix < shortest - suffix && before[prefix] === shown[prefix]) prefix++;
  extendSuffix(shortest - prefix);
  const inserted = shown.slice(prefix, shown.length - suffix);
  const lineBreak = /\r(?!\n)|(?<!\r)\n/.test(text) ? "\n" : "\r\n";
  return [
    text.slice(0, indexIn(text, prefix)),
    inserted.replaceAll("\n", lineBreak),
    text.slice(indexIn(text, before.length - suffix)),
  ].reduce(joinKeepingLines);
}

/** An LF after a lone CR would form one line break with it, so that LF becomes a CR LF. */
function joinKeepingLines(left: string, right: string): string {
  return left.endsWith("\r") && right.startsWith("\n") ? `${left}\r${right}` : left + right;
}

function indexIn(text: string, shownIndex: number): number {
  let index = 0;
  for (let count = 0; count < shownIndex; count++) index += text.startsWith("\r\n", index) ? 2 : 1;
  return index;
}
