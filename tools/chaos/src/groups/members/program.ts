// What the member programs in TypeScript share.

import { finished } from "node:stream/promises";
import type { MemberReport } from "../events.ts";
import type { MemberOptions } from "./options.ts";

const leaveMsMax = 30_000;

export const options = JSON.parse(process.argv[2] ?? "") as MemberOptions;

/** A line of the history. */
export function report(what: MemberReport): void {
  process.stdout.write(`${JSON.stringify({ ...what, atMs: Date.now() })}\n`);
}

/** Resolves when the run asks this member to leave, or is gone. */
export async function untilDismissed(): Promise<void> {
  await finished(process.stdin.resume());
  // Without a run there may be no cluster to take leave of.
  setTimeout(() => {
    throw new Error(`the member has not ended ${leaveMsMax} ms after it was asked to leave`);
  }, leaveMsMax).unref();
}
