type Cells = readonly string[];

/** Formats a table of text, without a trailing newline. */
export function markdownTable(titles: Cells, rows: readonly Cells[]): string {
  const lines = [titles, titles.map(() => "---"), ...rows];
  return lines.map((cells) => lineOf(cells.map(escapeCell))).join("\n");
}

/**
 * Formats a table of figures, padded so that it is also readable in a terminal. The first column is
 * aligned left and the others right. A column without any value is left out.
 */
export function figureTable(titles: Cells, rows: readonly Cells[]): string {
  const columns = titles
    .map((title, index) => [title, ...rows.map((row) => row[index] ?? "")].map(escapeCell))
    .filter(([, ...cells]) => cells.some((cell) => cell !== ""))
    .map(([title = "", ...cells], index) => {
      const width = Math.max(3, title.length, ...cells.map((cell) => cell.length));
      const align = (cell: string) => (index === 0 ? cell.padEnd(width) : cell.padStart(width));
      const rule = index === 0 ? "-".repeat(width) : ":".padStart(width, "-");
      return [align(title), rule, ...cells.map(align)];
    });
  const lines = Array.from({ length: rows.length + 2 }, (_, line) =>
    lineOf(columns.map((column) => column[line] ?? "")),
  );
  return lines.join("\n");
}

function lineOf(cells: Cells): string {
  return `| ${cells.join(" | ")} |`;
}

function escapeCell(text: string): string {
  return text.replaceAll("|", "\\|").replaceAll(/\s*\n\s*/g, " ");
}
