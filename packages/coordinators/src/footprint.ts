// Estimates of the memory that is kept for what members say. They are used to bound it
// (member-bytes.ts), so they are cheap and rather too high.

/** Of a member or a promised member id, whatever it says: its objects and its places in maps. */
export const entryBytes = 1_024;
/** Of a string or a byte array, beside its content. */
const fieldBytes = 64;

/** In bytes, of a member with all its strings and byte arrays; 0 where there is none. */
export function footprintOf(member: object | undefined): number {
  return member === undefined ? 0 : entryBytes + contentBytesOf(member);
}

function contentBytesOf(value: unknown): number {
  if (typeof value === "string") return fieldBytes + 2 * value.length;
  if (value instanceof Uint8Array) return fieldBytes + value.length;
  if (typeof value !== "object" || value === null) return 0;
  return Object.values(value).reduce((sum: number, field) => sum + contentBytesOf(field), 0);
}
