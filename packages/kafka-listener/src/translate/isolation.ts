import type { Isolation } from "@sordini/broker";

/** Converts the `isolation_level` of a Fetch or ListOffsets request (KIP-98). */
export function isolationOf(isolationLevel: number): Isolation {
  return isolationLevel === 1 ? "readCommitted" : "readUncommitted";
}
