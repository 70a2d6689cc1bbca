import type { Assignment } from "./assignment.ts";

// Estimates of the memory that member metadata occupies. They enforce a limit (member-bytes.ts), so
// they are cheap to compute and err on the high side.

/** The fixed cost of a member or a pending member id: its objects and its map entries. */
export const entryBytes = 1_024;
/** The fixed cost of a string or a byte array. */
const fieldBytes = 64;

/** Returns the estimated bytes of a member with all its strings and byte arrays, or 0 for none. */
export function footprintOf(member: object | undefined): number {
  return member === undefined ? 0 : entryBytes + contentBytesOf(member);
}

/** Estimates the bytes of an assignment, without the topic ids, which the metadata shares. */
export function footprintOfAssignment(assignment: Assignment): number {
  return [...assignment.values()].reduce((sum, { length }) => sum + 4 * fieldBytes + 8 * length, 0);
}

function contentBytesOf(value: unknown): number {
  if (typeof value === "string") return fieldBytes + 2 * value.length;
  if (value instanceof Uint8Array) return fieldBytes + value.length;
  if (typeof value !== "object" || value === null) return 0;
  return Object.values(value).reduce((sum: number, field) => sum + contentBytesOf(field), 0);
}
