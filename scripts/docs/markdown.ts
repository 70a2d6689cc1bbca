// Markdown helpers for the generated pages.

export function generatedNote(source: string): string {
  return `<!-- Generated from ${source} by \`npm run gen\`; do not edit. -->\n`;
}

export function code(text: string): string {
  return text === "" ? "" : `\`${text}\``;
}

/** Escapes Markdown syntax in `text`, except inside backticks. */
export function prose(text: string): string {
  return text.replaceAll(/`[^`]*`|[<*\\]/g, (found) => (found.length > 1 ? found : `\\${found}`));
}
