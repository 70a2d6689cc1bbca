/** Quotes text so that a POSIX shell reads it as one word, unless it needs no quotes. */
export function shellWord(text: string): string {
  return /^[\w.:=,@/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
