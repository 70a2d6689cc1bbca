// How the console shows characters that would be hidden. A search must find the same spellings.
// This file also runs in the browser, so it imports nothing.

/** Control, formatting and bidirectional characters, and the stand-ins for invalid bytes. */
const invisible = /([\p{C}\p{Zl}\p{Zp}])/u;
const invisibleExceptLayout = /((?![\n\t])[\p{C}\p{Zl}\p{Zp}])/u;

/** Splits text so that each part at an odd index is the escape of one invisible character. */
export function visibleParts(text: string, { multiline }: { multiline: boolean }): string[] {
  const parts = text.split(multiline ? invisibleExceptLayout : invisible);
  return parts.map((part, index) => (index % 2 === 0 ? part : escapeOf(part)));
}

function escapeOf(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const hex = (value: number) => value.toString(16).toUpperCase();
  if (code >= 0xdc80 && code <= 0xdcff) return `\\x${hex(code - 0xdc00)}`;
  return { "\n": "\\n", "\r": "\\r", "\t": "\\t" }[character] ?? `U+${hex(code).padStart(4, "0")}`;
}
