/**
 * Formats a table whose first row holds the titles. The first column is aligned left and the others
 * right. A column without any value is left out.
 */
export function markdownTable(rows: readonly (readonly string[])[]): string {
  const [titles = [], ...body] = rows;
  const columns = titles
    .map((title, index) => ({ title, cells: body.map((row) => row[index] ?? "") }))
    .filter(({ cells }) => cells.some((cell) => cell !== ""))
    .map(({ title, cells }, index) => {
      const width = Math.max(3, title.length, ...cells.map((cell) => cell.length));
      const align = (cell: string) => (index === 0 ? cell.padEnd(width) : cell.padStart(width));
      const rule = index === 0 ? "-".repeat(width) : ":".padStart(width, "-");
      return [align(title), rule, ...cells.map(align)];
    });
  const lines = Array.from({ length: rows.length + 1 }, (_, line) =>
    columns.map((column) => column[line]),
  );
  return lines.map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
