import { existsSync } from "node:fs";
import { checkLoopDisks } from "../disks/loop-disk.ts";
import { checkSystemFaults } from "../disks/system-faults.ts";
import type { FaultKind, Requirement } from "../faults/fault.ts";

export interface Skipped {
  readonly fault: string;
  readonly reason: string;
}

export interface SupportedFaults {
  readonly kinds: readonly FaultKind[];
  readonly skipped: readonly Skipped[];
}

export interface ProbeOptions {
  /** A scratch directory for testing what the machine supports. */
  readonly directory: string;
  readonly durability: "fsync" | "page-cache";
}

/** Splits `wanted` into the faults that this machine and run support, and those to skip. */
export async function supportedFaults(
  wanted: readonly FaultKind[],
  { directory, durability }: ProbeOptions,
): Promise<SupportedFaults> {
  const isWanted = (need: Requirement) => wanted.some(({ needs }) => needs.includes(need));
  const reasons: Record<Requirement, string | null> = {
    disks: isWanted("disks") ? await checkLoopDisks(directory) : null,
    fsync: durability === "fsync" ? null : "page-cache durability does not survive this fault",
    preload: isWanted("preload") ? checkSystemFaults() : null,
    procfs: hasProcfs() ? null : "this fault needs /proc to inspect sockets and processes",
  };
  const kinds: FaultKind[] = [];
  const skipped: Skipped[] = [];
  for (const kind of wanted) {
    const reason = kind.needs.map((need) => reasons[need]).find((text) => text !== null);
    if (reason === undefined) kinds.push(kind);
    else skipped.push({ fault: kind.name, reason });
  }
  return { kinds, skipped };
}

/** Returns true if /proc is available. The proxies need it to find the source of a connection. */
export function hasProcfs(): boolean {
  return existsSync("/proc/net/tcp");
}
