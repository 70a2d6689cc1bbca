/** Quotes text (RFC 4180). An apostrophe keeps a spreadsheet from running it as a formula. */
export function toCsvCell(text: string | undefined): string {
  if (text === undefined) return "";
  const isFormula = /^(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/.test(text);
  return `"${isFormula ? "'" : ""}${text.replaceAll('"', '""')}"`;
}
