import type { PersistentMap } from "@sordini/metadata";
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

/** Estimates the bytes of an offset, with an update that has yet to commit, or 0 for none. */
export function footprintOfOffset(offset: { readonly metadata: string } | undefined): number {
  return offset === undefined ? 0 : 4 * fieldBytes + 2 * offset.metadata.length;
}

/** Estimates the bytes of a share group's page, with an update that has yet to commit. */
export function footprintOfPage(page: { readonly content: Uint8Array } | undefined): number {
  return page === undefined ? 0 : 8 * fieldBytes + 2 * page.content.length;
}

/** The estimated bytes of each group that has any. */
export type BytesByGroup = PersistentMap<string, number>;

/** Adds to a group's bytes, or subtracts a negative number from them. */
export function addBytes(sums: BytesByGroup, groupId: string, added: number): BytesByGroup {
  if (added === 0) return sums;
  const bytes = (sums.get(groupId) ?? 0) + added;
  return bytes === 0 ? sums.delete(groupId) : sums.set(groupId, bytes);
}
