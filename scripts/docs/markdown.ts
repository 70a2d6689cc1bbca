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

export function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string) => text.replaceAll("|", "\\|").replaceAll(/\s*\n\s*/g, " ");
  const line = (cells: readonly string[]) => `| ${cells.map(cell).join(" | ")} |\n`;
  return [titles, titles.map(() => "---"), ...rows].map(line).join("");
}
