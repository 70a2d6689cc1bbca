/** Up to this length, a loop converts ASCII text faster than a call of the UTF-8 codec does. */
export const shortTextMax = 24;
/** An array of each short length, in which `asciiText` collects its characters. */
const characterCodes = Array.from({ length: shortTextMax + 1 }, (_, length) =>
  Array.from({ length }, () => 0),
);

/** Returns null unless the bytes are a short ASCII text. */
export function asciiText(bytes: Uint8Array, start: number, length: number): string | null {
  if (length > shortTextMax) return null;
  const codes = characterCodes[length] as number[];
  for (let index = 0; index < length; index++) {
    const byte = bytes[start + index] as number;
    if (byte >= 0x80) return null;
    codes[index] = byte;
  }
  return String.fromCharCode(...codes);
}
