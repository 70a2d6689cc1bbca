// Code that the TypeScript member programs share.

import { finished } from "node:stream/promises";
import type { MemberReport } from "../events.ts";
import type { MemberOptions } from "./options.ts";

const leaveMsMax = 30_000;

export const options = JSON.parse(process.argv[2] ?? "") as MemberOptions;

/** Prints one event for the group's history. */
export function report(what: MemberReport): void {
  process.stdout.write(`${JSON.stringify({ ...what, atMs: Date.now() })}\n`);
}

/**
 * Resolves when stdin closes, which means that the parent process has died or wants the member to
 * leave.
 */
export async function untilAskedToLeave(): Promise<void> {
  await finished(process.stdin.resume());
  // If the parent has died, the cluster may be gone too, and leaving could hang.
  setTimeout(() => {
    throw new Error(`The member did not exit within ${leaveMsMax} ms of being asked to leave`);
  }, leaveMsMax).unref();
}
